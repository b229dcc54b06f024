package main

// This file builds the assets that every course's site shares.

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"controllerscope/site/render"
	"controllerscope/wasm/wasmbuild"
)

func buildAssets(o options) (*render.Assets, error) {
	fmt.Println("Bundling the scripts and the code listings...")
	assets, err := bundle(o.site, o.testHooks)
	if err != nil {
		return nil, err
	}
	if assets.Files["icon.svg"], err = os.ReadFile(filepath.Join(o.site, "icon.svg")); err != nil {
		return nil, err
	}
	if err := addDetails(assets); err != nil {
		return nil, err
	}
	if err := addCode(assets, os.DirFS(filepath.Join(o.site, ".."))); err != nil {
		return nil, err
	}
	if o.lessons != "" {
		return assets, nil
	}
	if assets.Files[render.PreviewFile], err = previewPicture(filepath.Join(o.site, previewSource)); err != nil {
		return nil, err
	}
	assets.Release = describeRelease(o.site)
	engine, err := readEngine(o.wasm, o.cache)
	if err != nil {
		return nil, err
	}
	assets.Wasm = assets.Files.AddHashed("core.wasm", engine)
	assets.Files[noticesFile], err = thirdPartyNotices(o.site)
	return assets, err
}

// describeRelease names the checkout that dir is in, as "make release" does, or returns "" outside of one.
func describeRelease(dir string) string {
	name, _ := exec.Command("git", "-C", dir, "describe", "--tags", "--always", "--dirty").Output()
	return strings.TrimSpace(string(name))
}

// readEngine returns the WASM engine in file. If file is empty, it compiles the engine into folder, where
// Go can tell whether it is up to date, or else into a temporary one.
func readEngine(file, folder string) (engine []byte, err error) {
	if file != "" {
		return os.ReadFile(file)
	}
	fmt.Println("Compiling the controller to WebAssembly (about half a minute the first time)...")
	if folder == "" {
		if folder, err = os.MkdirTemp("", "controllerscope-core-"); err != nil {
			return nil, err
		}
		defer os.RemoveAll(folder)
	}
	if file, err = wasmbuild.Build(context.Background(), folder); err != nil {
		return nil, err
	}
	return os.ReadFile(file)
}
