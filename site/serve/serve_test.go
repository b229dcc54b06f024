package serve

// These tests cover the site's HTTP server: headers, compression, redirects and port selection.

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"net"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

// site is a minimal built site for testing the HTTP handler.
var site = fstest.MapFS{
	"index.html":                {Data: []byte("home")},
	"404.html":                  {Data: []byte("missing")},
	"lessons/x/index.html":      {Data: []byte("lesson")},
	"a/core-0123456789.wasm":    {Data: []byte("plain")},
	"a/core-0123456789.wasm.br": {Data: []byte("b")},
}

func get(t *testing.T, url, accepts string) *httptest.ResponseRecorder {
	t.Helper()
	r := httptest.NewRequest("GET", url, nil)
	r.Header.Set("Accept-Encoding", accepts)
	w := httptest.NewRecorder()
	Handler(site).ServeHTTP(w, r)
	return w
}

func TestPageHeaders(t *testing.T) {
	w := get(t, "/", "")
	require.Equal(t, 200, w.Code)
	require.Equal(t, "home", w.Body.String())
	require.Equal(t, "text/html; charset=utf-8", w.Header().Get("Content-Type"))
	require.Contains(t, w.Header().Get("Content-Security-Policy"), "require-trusted-types-for 'script'")
	require.Equal(t, "no-cache", w.Header().Get("Cache-Control"))
}

func TestCrossOriginFramingRequiresEmbedParameter(t *testing.T) {
	for url, ancestors := range map[string]string{
		"/lessons/x/":           "'self'",
		"/lessons/x/?embed=1":   "*",
		"/lessons/x/?embed=0":   "'self'",
		"/lessons/x/?q=embed=1": "'self'",
	} {
		require.Equal(t, Policy+"; frame-ancestors "+ancestors,
			get(t, url, "").Header().Get("Content-Security-Policy"), url)
	}
}

func TestPrecompressedFileKeepsContentType(t *testing.T) {
	w := get(t, "/a/core-0123456789.wasm", "gzip, br")
	require.Equal(t, "b", w.Body.String())
	require.Equal(t, "br", w.Header().Get("Content-Encoding"))
	require.Equal(t, "application/wasm", w.Header().Get("Content-Type"))
	require.Equal(t, "public, max-age=31536000, immutable", w.Header().Get("Cache-Control"))
	require.Equal(t, "plain", get(t, "/a/core-0123456789.wasm", "gzip").Body.String())
}

func TestAccepts(t *testing.T) {
	for header, want := range map[string]bool{
		"gzip": true, "br, GZIP": true, "br;q=1.0, gzip; q=0.5": true,
		"": false, "identity": false, "br, gzip;q=0": false, "gzip;q=0.000": false,
	} {
		r := &http.Request{Header: http.Header{"Accept-Encoding": {header}}}
		require.Equal(t, want, Accepts(r, "gzip"), header)
	}
}

// countingFS counts the bytes that are read from its files.
type countingFS struct {
	fs.FS
	read *int
}

func (c countingFS) Open(name string) (fs.File, error) {
	file, err := c.FS.Open(name)
	return countingFile{file, c.read}, err
}

type countingFile struct {
	fs.File
	read *int
}

func (c countingFile) Read(p []byte) (int, error) {
	n, err := c.File.Read(p)
	*c.read += n
	return n, err
}

// goneClient takes the headers of a response, but not its body.
type goneClient struct{ http.ResponseWriter }

func (goneClient) Write([]byte) (int, error) { return 0, io.ErrClosedPipe }

func TestFileIsReadOnlyAsItIsSent(t *testing.T) {
	for method, limit := range map[string]int{"HEAD": 0, "GET": 64 << 10} {
		large := countingFS{fstest.MapFS{"large": {Data: make([]byte, 1_000_000)}}, new(0)}
		w := goneClient{httptest.NewRecorder()}
		Handler(large).ServeHTTP(w, httptest.NewRequest(method, "/large", nil))
		require.Equal(t, "1000000", w.Header().Get("Content-Length"), method)
		require.LessOrEqual(t, *large.read, limit, method)
	}
}

// startServer serves files as the serve command does, and returns the URL.
func startServer(t *testing.T, files fs.FS) string {
	server := httptest.NewUnstartedServer(nil)
	server.Config = NewServer(Handler(files))
	server.Start()
	t.Cleanup(server.Close)
	return server.URL
}

func TestDamagedFileDoesNotLookComplete(t *testing.T) {
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	for name, size := range map[string]uint64{"truncated": 200_000, "wrong-checksum": 100_000} {
		file, err := w.CreateRaw(&zip.FileHeader{
			Name: name, CRC32: 1, CompressedSize64: 100_000, UncompressedSize64: size,
		})
		require.NoError(t, err)
		file.Write(make([]byte, 100_000))
	}
	require.NoError(t, w.Close())
	files, err := zip.NewReader(bytes.NewReader(archive.Bytes()), int64(archive.Len()))
	require.NoError(t, err)
	url := startServer(t, files)
	for _, file := range files.File {
		response, err := http.Get(url + "/" + file.Name)
		require.NoError(t, err)
		_, err = io.ReadAll(response.Body)
		require.ErrorIs(t, err, io.ErrUnexpectedEOF, file.Name)
		response.Body.Close()
	}
}

func TestServerLimitsHeaders(t *testing.T) {
	response, err := http.Get(startServer(t, site) + "/?" + strings.Repeat("x", 100_000))
	require.NoError(t, err)
	defer response.Body.Close()
	require.Equal(t, http.StatusRequestHeaderFieldsTooLarge, response.StatusCode)
}

// A relative path stays on the host, and under any prefix at which a proxy serves the site.
func TestDirectoryRedirectsToTrailingSlash(t *testing.T) {
	for url, want := range map[string]string{
		"/lessons/x":                           "x/",
		"/lessons/x?class=a%20b&path=//c/../d": "x/?class=a%20b&path=//c/../d",
		"//example.org/../lessons/x?a":         "x/?a",
		"//example.org/..?a":                   "../?a",
	} {
		w := get(t, url, "")
		require.Equal(t, 301, w.Code, url)
		require.Equal(t, want, w.Header().Get("Location"), url)
	}
	require.Equal(t, "lesson", get(t, "/lessons/x/", "").Body.String())
}

func TestPageTypedWithCapitals(t *testing.T) {
	for url, want := range map[string]string{
		"/lessons/X":      "../lessons/x/",
		"/LESSONS/X/?a=B": "../../lessons/x/?a=B",
	} {
		w := get(t, url, "")
		require.Equal(t, 301, w.Code, url)
		require.Equal(t, want, w.Header().Get("Location"), url)
	}
	require.Equal(t, 404, get(t, "/lessons/Y", "").Code)
}

func TestNotFoundAndPathTraversal(t *testing.T) {
	require.Equal(t, 404, get(t, "/nothing.js", "").Code)
	require.Equal(t, "missing", get(t, "/nothing/", "").Body.String())
	require.Equal(t, "no-cache", get(t, "/a/gone-0123456789.js", "").Header().Get("Cache-Control"))
	require.Equal(t, 200, get(t, "/../../index.html", "").Code, "a path must not escape the site root")
}

func TestListenFallsBackToFreePort(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	defer taken.Close()
	port := taken.Addr().(*net.TCPAddr).Port
	l, note, err := Listen(port, false)
	require.NoError(t, err)
	defer l.Close()
	require.Contains(t, note, "is unavailable")
	require.NotEqual(t, port, l.Addr().(*net.TCPAddr).Port)
}
