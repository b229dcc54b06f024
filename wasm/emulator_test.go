//go:build slow && !js

package main_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/need"
)

// TestEmulatorAsWASM runs the ZooKeeper emulator's conformance and differential tests under Node.js,
// because the site runs the emulator in the browser.
func TestEmulatorAsWASM(t *testing.T) {
	need.Program(t, "node")
	root, err := exec.Command("go", "env", "GOROOT").Output()
	require.NoError(t, err)
	wrapper := filepath.Join(strings.TrimSpace(string(root)), "lib", "wasm", "go_js_wasm_exec")
	if _, err := os.Stat(wrapper); err != nil || runtime.GOOS == "windows" {
		t.Skipf("cannot run WebAssembly tests with %s", wrapper)
	}
	// With -trimpath, as in package wasmbuild, the two share Go's build cache.
	cmd := exec.Command("go", "test", "-trimpath", "-vet=off", "-exec", wrapper, "-run",
		"TestSeededHistories|TestRandomHistories$|TestRecordedCases|TestModelPasses|FuzzHistories",
		"-short", "../core/zk/zkmem")
	// wasm_exec.js has only a few KiB for the arguments and the environment.
	cmd.Env = append([]string{"GOOS=js", "GOARCH=wasm"},
		inheritEnv("PATH", "HOME", "GOCACHE", "GOMODCACHE", "GOPATH", "GOFLAGS", "GOPROXY", "TMPDIR")...)
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, string(out))
	require.Contains(t, string(out), "ok")
}

// inheritEnv returns NAME=value for each of the named variables that is set.
func inheritEnv(names ...string) (out []string) {
	for _, name := range names {
		if value, set := os.LookupEnv(name); set {
			out = append(out, name+"="+value)
		}
	}
	return out
}
