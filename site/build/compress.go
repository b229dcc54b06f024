package main

// This file adds the precompressed copies that a server sends in place of the originals.

import (
	"bytes"
	"compress/gzip"
	"io/fs"
	"maps"
	"path"
	"runtime"
	"slices"
	"sync"

	"controllerscope/site/render"
	"controllerscope/site/serve"
)

// minCompressedSize is the size in bytes below which a file fits in one packet anyway.
const minCompressedSize = 1024

// addCompressedCopies adds a .gz copy of each file that is worth compressing and, unless fast is set,
// a .br copy. Brotli takes about a hundred times as long, and browsers accept it only over HTTPS and
// on localhost, so it pays only for a site that is published. previous is an earlier build whose copies
// may be reused, or nil.
func addCompressedCopies(files render.Files, fast bool, previous fs.FS) {
	originals := maps.Clone(files)
	// The largest go first, so that the other files are done while one core works on the WASM.
	names := slices.SortedFunc(maps.Keys(originals), func(a, b string) int {
		return len(originals[b]) - len(originals[a])
	})
	queue := make(chan string)
	var workers sync.WaitGroup
	var mu sync.Mutex // guards files
	for range runtime.GOMAXPROCS(0) {
		workers.Go(func() {
			for name := range queue {
				copies := render.Files{name + ".gz": gzipped(name, originals[name], previous)}
				if !fast {
					copies[name+".br"] = serve.Brotli(originals[name])
				}
				mu.Lock()
				maps.Copy(files, copies)
				mu.Unlock()
			}
		})
	}
	for _, name := range names {
		isCompressed := slices.Contains([]string{".woff2", ".png", ".jpg", ".jpeg", ".webp"}, path.Ext(name))
		if !isCompressed && len(originals[name]) >= minCompressedSize {
			queue <- name
		}
	}
	close(queue)
	workers.Wait()
}

func gzipped(name string, data []byte, previous fs.FS) []byte {
	if previous != nil {
		old, _ := fs.ReadFile(previous, name)
		if compressed, err := fs.ReadFile(previous, name+".gz"); err == nil && bytes.Equal(old, data) {
			return compressed
		}
	}
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	_, _ = w.Write(data) // Writing to a bytes.Buffer cannot fail.
	_ = w.Close()
	return b.Bytes()
}
