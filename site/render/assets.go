package render

// This file describes the files that only site/build can produce. Every generated site lists them in
// a manifest, so that a release binary can reuse those of its embedded site for another course.

import (
	"encoding/json"
	"fmt"
	"io/fs"
)

// Assets are the parts of a site that take a compiler or the source code to build. Paths are
// relative to the site root.
type Assets struct {
	Worker, Wasm          string
	AppStyle, StaticStyle string
	LoadGuard             string            // the script that notices when the others fail to load
	Fonts                 []string          // which pages preload
	Scripts               map[string]Script // by page name
	Details               map[string]string // data for the Details view, by language
	Code                  string            // data for the Code view

	// GoFunctions lists the Go functions and types that mirror each Kafka name that the Go code cites.
	GoFunctions map[string][]string

	// Release is the version of Controllerscope that the assets were built from, or empty if it is unknown.
	Release string

	// ServiceWorker holds code, not a path. It is written last, with the site's version.
	ServiceWorker string

	Files Files `json:"-"`
}

// WasmBytes returns the uncompressed size of the WASM engine, or 0 if there is none.
func (a *Assets) WasmBytes() int { return len(a.Files[a.Wasm]) }

// Script is the bundled form of src/pages/NAME.ts.
type Script struct {
	File    string
	Style   string   // the CSS that it imports, if any
	Imports []string // shared chunks, which the page preloads
}

const manifestFile = "assets.json"

type manifest struct {
	Assets
	Names []string // of the files
}

// ReadAssets extracts the assets from a generated site.
func ReadAssets(site fs.FS) (*Assets, error) {
	data, err := fs.ReadFile(site, manifestFile)
	if err != nil {
		return nil, err
	}
	var m manifest
	if err := json.Unmarshal(data, &m); err != nil {
		return nil, fmt.Errorf("parse %s: %w", manifestFile, err)
	}
	m.Files = Files{}
	for _, name := range m.Names {
		if m.Files[name], err = fs.ReadFile(site, name); err != nil {
			return nil, err
		}
	}
	return &m.Assets, nil
}
