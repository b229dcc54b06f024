package main

// This file bundles the TypeScript and CSS in site/src with esbuild.

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"controllerscope/site/generator"
)

// These are the entry points other than the page scripts, src/pages/*.ts.
const (
	workerEntry        = "src/engine/worker.ts"
	serviceWorkerEntry = "src/features/offline/service-worker.ts"
	appStyleEntry      = "src/app/index.css"
	staticStyleEntry   = "src/pages/static.css"
)

// metafile is the part of esbuild's report that maps sources to outputs.
type metafile struct {
	Outputs map[string]struct {
		EntryPoint, CSSBundle string
		Imports               []struct{ Path, Kind string }
	}
}

// appendImports adds an output's direct and indirect imports to list, except those that load on demand.
func (m metafile) appendImports(list []string, output string) []string {
	for _, imported := range m.Outputs[output].Imports {
		if imported.Kind != "dynamic-import" && !slices.Contains(list, imported.Path) {
			list = m.appendImports(append(list, imported.Path), imported.Path)
		}
	}
	return list
}

// bundle builds the scripts and style sheets. With testHooks, the entry points in
// src/testing/pages replace those of the same name in src/pages.
func bundle(site string, testHooks bool) (*generator.Assets, error) {
	options, err := esbuildOptions(site, testHooks)
	if err != nil {
		return nil, err
	}
	result := api.Build(options)
	if len(result.Errors) > 0 {
		text := api.FormatMessages(result.Errors, api.FormatMessagesOptions{Kind: api.ErrorMessage})
		return nil, fmt.Errorf("esbuild: %s", strings.Join(text, ""))
	}
	var meta metafile
	if err := json.Unmarshal([]byte(result.Metafile), &meta); err != nil {
		return nil, fmt.Errorf("parse esbuild metafile: %w", err)
	}
	a := &generator.Assets{Scripts: map[string]generator.Script{}, Files: generator.Files{}}
	for _, file := range result.OutputFiles {
		name := path.Join(options.Outdir, filepath.Base(file.Path))
		switch output := meta.Outputs[name]; output.EntryPoint {
		case "": // a shared chunk, a page's CSS or a font
			if strings.HasPrefix(path.Base(name), "inter-") {
				a.Font = name
			}
		case serviceWorkerEntry:
			a.ServiceWorker = string(file.Contents)
			continue
		case workerEntry:
			a.Worker = name
		case appStyleEntry:
			a.AppStyle = name
		case staticStyleEntry:
			a.StaticStyle = name
		default:
			a.Scripts[strings.TrimSuffix(path.Base(output.EntryPoint), ".ts")] = generator.Script{
				File:    name,
				Style:   output.CSSBundle,
				Imports: meta.appendImports(nil, name),
			}
		}
		a.Files[name] = file.Contents
	}
	return a, nil
}

func esbuildOptions(site string, testHooks bool) (api.BuildOptions, error) {
	goroot, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return api.BuildOptions{}, fmt.Errorf("go env GOROOT: %w", err)
	}
	root, err := filepath.Abs(site)
	if err != nil {
		return api.BuildOptions{}, err
	}
	pages, err := filepath.Glob(filepath.Join(root, "src", "pages", "*.ts"))
	if err != nil {
		return api.BuildOptions{}, err
	}
	entries := []string{workerEntry, serviceWorkerEntry, appStyleEntry, staticStyleEntry}
	for _, entry := range pages {
		withHooks := filepath.Join(root, "src", "testing", "pages", filepath.Base(entry))
		if _, err := os.Stat(withHooks); testHooks && err == nil {
			entry = withHooks
		}
		entries = append(entries, entry)
	}
	wasmExec := filepath.Join(strings.TrimSpace(string(goroot)), "lib", "wasm", "wasm_exec.js")
	return api.BuildOptions{
		AbsWorkingDir:     root,
		EntryPoints:       entries,
		Outdir:            "a", // only names the outputs; esbuild returns them in memory
		EntryNames:        "[name]-[hash]",
		ChunkNames:        "chunk-[hash]",
		AssetNames:        "[name]-[hash]",
		Loader:            map[string]api.Loader{".woff2": api.LoaderFile},
		Bundle:            true,
		Splitting:         true,
		Metafile:          true,
		Format:            api.FormatESModule,
		Target:            api.ES2022,
		Conditions:        []string{"production"},
		MinifyWhitespace:  true,
		MinifyIdentifiers: true,
		MinifySyntax:      true,
		Charset:           api.CharsetUTF8,
		LegalComments:     api.LegalCommentsEndOfFile,
		Alias:             map[string]string{"wasm_exec": wasmExec},
	}, nil
}
