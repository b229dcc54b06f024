// Package serve serves the built site over HTTP, with precompressed responses, security headers and
// long-term caching of content-hashed assets.
package serve

import (
	"cmp"
	"fmt"
	"io"
	"io/fs"
	"mime"
	"net"
	"net/http"
	"net/url"
	"path"
	"strconv"
	"strings"
	"time"
)

// Policy is the Content Security Policy of every page. site/render also puts it in a meta tag for
// static hosts. It omits frame-ancestors, which works only in a header.
const Policy = "default-src 'none'; " +
	"script-src 'self' 'wasm-unsafe-eval'; " +
	"style-src 'self'; " +
	"font-src 'self'; " +
	"img-src 'self' data:; " +
	"connect-src 'self'; " +
	"worker-src 'self'; " +
	"manifest-src 'self'; " +
	"base-uri 'none'; " +
	"form-action 'none'; " +
	"require-trusted-types-for 'script'; " +
	"trusted-types lit-html simulator-worker service-worker"

// svgPolicy allows what drawing programs put in an SVG file, and no scripts. Under Policy, a lesson's
// image would lose its colors when the reader opens it in a tab.
const svgPolicy = "default-src 'none'; style-src 'unsafe-inline'; img-src data:; font-src data:; sandbox"

// contentTypes overrides the system's MIME table, which varies between machines.
var contentTypes = map[string]string{
	".html":  "text/html; charset=utf-8",
	".js":    "text/javascript; charset=utf-8",
	".css":   "text/css; charset=utf-8",
	".json":  "application/json",
	".wasm":  "application/wasm",
	".svg":   "image/svg+xml",
	".png":   "image/png",
	".jpg":   "image/jpeg",
	".jpeg":  "image/jpeg",
	".webp":  "image/webp",
	".woff2": "font/woff2",
	".txt":   "text/plain; charset=utf-8",
}

// StallTimeout is how long a client may accept nothing of a response. There is no limit on a
// download's total time, because on a crowded network the WASM can take more than five minutes.
const StallTimeout = 5 * time.Minute

// NewServer returns a server on which a client cannot hold memory by never finishing a request, or
// by never reading the response.
func NewServer(handler http.Handler) *http.Server {
	return &http.Server{
		Handler:        handler,
		ReadTimeout:    10 * time.Second,
		WriteTimeout:   StallTimeout, // Handler renews it
		MaxHeaderBytes: 64 << 10,
	}
}

// Handler serves the files of site, except dotfiles. For a directory on disk, pass a Dir.
func Handler(site fs.FS) http.Handler {
	site = withoutDotfiles{site}
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			http.Error(w, "method not allowed", http.StatusMethodNotAllowed)
			return
		}
		name := strings.TrimPrefix(path.Clean("/"+r.URL.Path), "/")
		switch lower := strings.ToLower(name); {
		case isDir(site, name) && strings.HasSuffix(r.URL.Path, "/"):
			name = path.Join(name, "index.html")
		case isDir(site, name):
			redirect(w, r, path.Base(r.URL.Path)+"/")
			return
		case lower != name && isDir(site, lower): // People type short links, such as l/3/Race, from a projector.
			toRoot := strings.Repeat("../", strings.Count(strings.TrimPrefix(r.URL.Path, "/"), "/"))
			redirect(w, r, toRoot+lower+"/")
			return
		}
		serveFile(w, r, site, name)
	})
}

func isDir(site fs.FS, name string) bool {
	info, err := fs.Stat(site, cmp.Or(name, "."))
	return err == nil && info.IsDir()
}

// redirect sends the client to a path relative to the request's. http.Redirect would make it absolute, and lose
// a prefix that a proxy has removed.
func redirect(w http.ResponseWriter, r *http.Request, relative string) {
	target := url.URL{Path: relative, RawQuery: r.URL.RawQuery}
	w.Header().Set("Location", target.String())
	w.WriteHeader(http.StatusMovedPermanently)
}

func serveFile(w http.ResponseWriter, r *http.Request, site fs.FS, name string) {
	header := w.Header()
	header.Set("Content-Security-Policy", Policy+"; frame-ancestors "+frameAncestors(r))
	header.Set("X-Content-Type-Options", "nosniff")
	header.Set("Referrer-Policy", "no-referrer")
	header.Set("Vary", "Accept-Encoding")
	status := http.StatusOK
	file, encoding, err := openEncoded(site, name, r)
	if err != nil {
		status, name = http.StatusNotFound, "404.html"
		file, encoding, err = openEncoded(site, name, r)
	}
	if err != nil {
		http.Error(w, "page not found: "+r.URL.Path, http.StatusNotFound)
		return
	}
	defer file.Close()
	contentType := contentTypes[path.Ext(name)]
	if contentType == "" {
		contentType = mime.TypeByExtension(path.Ext(name))
	}
	header.Set("Content-Type", contentType)
	if path.Ext(name) == ".svg" {
		header.Set("Content-Security-Policy", svgPolicy)
	}
	if encoding != "" {
		header.Set("Content-Encoding", encoding)
	}
	if path.Dir(name) == "a" { // These files have a content hash in their name.
		header.Set("Cache-Control", "public, max-age=31536000, immutable")
	} else {
		header.Set("Cache-Control", "no-cache")
	}
	header.Set("Content-Length", strconv.FormatInt(file.size, 10))
	w.WriteHeader(status)
	if r.Method == http.MethodGet {
		file.send(renewingWriter{w})
	}
}

// frameAncestors returns the origins that may frame the response. Any site may frame a URL with
// embed=1, because an embedded lesson has no controls worth clickjacking.
func frameAncestors(r *http.Request) string {
	if r.URL.Query().Get("embed") == "1" {
		return "*"
	}
	return "'self'"
}

// Accepts reports whether a request's Accept-Encoding header names an encoding without refusing it.
func Accepts(r *http.Request, encoding string) bool {
	for item := range strings.SplitSeq(r.Header.Get("Accept-Encoding"), ",") {
		if name, parameters, _ := mime.ParseMediaType(item); name == encoding {
			weight, _ := strconv.ParseFloat(cmp.Or(parameters["q"], "1"), 64)
			return weight > 0
		}
	}
	return false
}

// openEncoded opens a precompressed copy of a file if the client accepts one, and otherwise the
// file itself with an empty encoding.
func openEncoded(site fs.FS, name string, r *http.Request) (file sizedFile, encoding string, err error) {
	for _, format := range []struct{ name, ext string }{{"br", ".br"}, {"gzip", ".gz"}} {
		if Accepts(r, format.name) {
			if file, err := openSized(site, name+format.ext); err == nil {
				return file, format.name, nil
			}
		}
	}
	file, err = openSized(site, name)
	return file, "", err
}

// sizedFile is an open file, other than a directory, with its size in bytes.
type sizedFile struct {
	fs.File
	size int64
}

func openSized(site fs.FS, name string) (sizedFile, error) {
	file, err := site.Open(name)
	if err != nil {
		return sizedFile{}, err
	}
	info, err := file.Stat()
	if err != nil || info.IsDir() {
		file.Close()
		return sizedFile{}, cmp.Or(err, fs.ErrNotExist)
	}
	return sizedFile{file, info.Size()}, nil
}

// send streams the file. If reading fails, the response is shorter than its Content-Length, which clients
// treat as an error. The last byte waits for the end of the file, where a zip file verifies its checksum.
func (f sizedFile) send(w io.Writer) {
	if _, err := io.CopyN(w, f.File, max(0, f.size-1)); err != nil {
		return
	}
	if last, err := io.ReadAll(f.File); err == nil {
		w.Write(last)
	}
}

// renewingWriter gives each write its own StallTimeout.
type renewingWriter struct{ response http.ResponseWriter }

func (w renewingWriter) Write(p []byte) (int, error) {
	http.NewResponseController(w.response).SetWriteDeadline(time.Now().Add(StallTimeout))
	return w.response.Write(p)
}

// Listen listens on the loopback interface, or on all interfaces if lan is set. If the port is
// unavailable, it picks a free one and returns a warning for the user.
func Listen(port int, lan bool) (listener net.Listener, warning string, err error) {
	host := "127.0.0.1"
	if lan {
		host = ""
	}
	listener, err = net.Listen("tcp", net.JoinHostPort(host, strconv.Itoa(port)))
	if err == nil {
		return listener, "", nil
	}
	listener, fallbackErr := net.Listen("tcp", net.JoinHostPort(host, "0"))
	if fallbackErr != nil {
		return nil, "", err
	}
	return listener, fmt.Sprintf("port %d is unavailable; using a free port instead", port), nil
}

// Addresses returns the URLs of a listener: the loopback URL and, if lan is set, one for each of
// the machine's other IPv4 addresses.
func Addresses(listener net.Listener, lan bool) []string {
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	urls := []string{"http://" + net.JoinHostPort("127.0.0.1", port) + "/"}
	if !lan {
		return urls
	}
	addrs, _ := net.InterfaceAddrs() // On failure, the loopback URL still works.
	for _, a := range addrs {
		if ip, ok := a.(*net.IPNet); ok && ip.IP.To4() != nil && !ip.IP.IsLoopback() {
			urls = append(urls, "http://"+net.JoinHostPort(ip.IP.String(), port)+"/")
		}
	}
	return urls
}
