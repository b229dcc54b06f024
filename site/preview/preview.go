// Package preview serves a course while its author edits it. It rebuilds the site when a file
// changes, and open pages then reload themselves or show what is wrong.
package preview

import (
	"bytes"
	"context"
	"crypto/rand"
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing/fstest"
	"time"

	"controllerscope/lessons/load/prose"
	"controllerscope/site/render"
	"controllerscope/site/serve"
)

// client holds the files that a preview adds to the site. They are not inlined, because the site's
// Content Security Policy forbids that.
//
//go:embed client
var client embed.FS

const (
	pollInterval = 200 * time.Millisecond

	clientTags = `<link rel="stylesheet" href="/preview.css">` +
		`<script type="module" src="/preview.js?version=%s"></script></head>`
	blankPage = `<!doctype html><html lang="en"><head><meta charset="utf-8"><title>Preview</title>` +
		`<link rel="icon" href="data:,"></head><body></body></html>`
)

// Server is an HTTP handler for the latest successful build of a course.
type Server struct {
	dir     string
	build   func() (render.Files, error)
	sources string // the fingerprint of dir before the latest build
	files   render.Files
	status  status
	served  atomic.Pointer[fstest.MapFS]
}

// status is what open pages poll for.
type status struct {
	Version  string `json:"version"`  // changes with each successful build
	Problems string `json:"problems"` // empty unless the latest build failed
}

// New builds the course in dir for the first time. If that fails, every page shows the error.
func New(dir string, build func() (render.Files, error)) *Server {
	s := &Server{dir: dir, build: build}
	s.files = render.Files{"index.html": []byte(blankPage), "404.html": []byte(blankPage)}
	s.rebuild()
	return s
}

func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	serve.Handler(*s.served.Load()).ServeHTTP(w, r)
}

// Watch rebuilds the course after each change, until ctx is done. Unlike file system notifications,
// polling works on network drives and with editors that save by renaming.
func (s *Server) Watch(ctx context.Context) {
	for ticks := time.Tick(pollInterval); ; {
		select {
		case <-ctx.Done():
			return
		case <-ticks:
			s.rebuildIfChanged()
		}
	}
}

func (s *Server) rebuildIfChanged() {
	if fingerprint(s.dir) != s.sources {
		s.rebuild()
	}
}

func (s *Server) rebuild() {
	s.sources = fingerprint(s.dir) // first, so that a save during the build causes another
	if files, err := s.build(); err != nil {
		s.status.Problems = err.Error()
	} else {
		s.files, s.status = files, status{Version: rand.Text()}
	}
	s.served.Store(new(withClient(s.files, s.status)))
}

// withClient returns a site whose pages watch its status.
func withClient(files render.Files, current status) fstest.MapFS {
	files = maps.Clone(files)
	// Neither encoding strings nor reading embedded files can fail.
	files["preview.json"], _ = json.Marshal(current)
	for _, name := range []string{"preview.js", "preview.css", "offline.js"} {
		files[name], _ = client.ReadFile("client/" + name)
	}
	site := fstest.MapFS{}
	for name, data := range files {
		if path.Ext(name) == ".html" {
			data = bytes.Replace(data, []byte("</head>"), fmt.Appendf(nil, clientTags, current.Version), 1)
		}
		site[name] = &fstest.MapFile{Data: data}
	}
	return site
}

// fingerprint returns a string that changes when a file of the course is saved, added or removed.
func fingerprint(dir string) string {
	var out strings.Builder
	sources := os.DirFS(dir)
	add := func(name string) {
		if info, err := fs.Stat(sources, name); err == nil {
			fmt.Fprintln(&out, name, info.Size(), info.ModTime().UnixNano())
		}
	}
	folders := map[string]bool{}
	for _, pattern := range []string{"*.yaml", "*/*.yaml", "*/*.md"} {
		names, _ := fs.Glob(sources, pattern) // fails only on a malformed pattern
		for _, name := range names {
			add(name)
			folders[path.Dir(name)] = true
		}
	}
	delete(folders, ".") // it may hold a Git repository or a built site
	for _, folder := range slices.Sorted(maps.Keys(folders)) {
		fs.WalkDir(sources, folder, func(name string, _ fs.DirEntry, _ error) error {
			if prose.IsImage(name) {
				add(name)
			}
			return nil
		})
	}
	return out.String()
}
