// Package wasmbuild compiles the WebAssembly module that the site ships. The site build and the
// tests share it, so the tests run the same module as users do.
package wasmbuild

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
)

// Build compiles the module into dir and returns the path of the file. The working directory must
// be inside the repository.
func Build(ctx context.Context, dir string) (string, error) {
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path == "" {
		return "", errors.New("build WebAssembly module: no module path in the build information")
	}
	file := filepath.Join(dir, "core.wasm")
	// Without inlining, our packages compile in half the time, and the module is a sixth smaller and no slower.
	cmd := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-gcflags=all=-dwarf=false",
		"-gcflags="+info.Main.Path+"/...=-dwarf=false -l", "-buildvcs=false", "-o", file, info.Main.Path+"/wasm")
	cmd.Env = append(os.Environ(), "GOOS=js", "GOARCH=wasm")
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build WebAssembly module: %w\n%s", err, out)
	}
	return file, nil
}
