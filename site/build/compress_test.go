package main

import (
	"bytes"
	"compress/gzip"
	"io"
	"maps"
	"slices"
	"testing"
	"testing/fstest"

	"github.com/andybalholm/brotli"
	"github.com/stretchr/testify/require"

	"controllerscope/site/render"
)

func TestCompressedCopies(t *testing.T) {
	page, script := bytes.Repeat([]byte("<p>leader</p>"), 200), bytes.Repeat([]byte("elect();"), 300)
	site := render.Files{"index.html": page, "a/app.js": script, "a/font.woff2": page, "robots.txt": page[:20]}

	fast := maps.Clone(site)
	addCompressedCopies(fast, true, nil)
	require.Equal(t, []string{"a/app.js", "a/app.js.gz", "a/font.woff2", "index.html", "index.html.gz", "robots.txt"},
		slices.Sorted(maps.Keys(fast)))

	addCompressedCopies(site, false, nil)
	require.Len(t, site, len(fast)+2)
	for _, name := range []string{"index.html", "a/app.js"} {
		gz, err := gzip.NewReader(bytes.NewReader(site[name+".gz"]))
		require.NoError(t, err)
		for _, r := range []io.Reader{gz, brotli.NewReader(bytes.NewReader(site[name+".br"]))} {
			data, err := io.ReadAll(r)
			require.NoError(t, err)
			require.Equal(t, site[name], data)
		}
	}
}

func TestOnlyCopiesOfUnchangedFilesAreReused(t *testing.T) {
	previous := fstest.MapFS{"a.js": {Data: []byte("old")}, "a.js.gz": {Data: []byte("reused")}}
	require.Equal(t, "reused", string(gzipped("a.js", []byte("old"), previous)))
	require.Equal(t, gzipped("a.js", []byte("new"), nil), gzipped("a.js", []byte("new"), previous))
}
