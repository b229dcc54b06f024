package core_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"regexp"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// These tests enforce two rules for the packages under core: imports follow the layering, and
// nothing uses I/O, the clock or goroutines, which would make simulations unrepeatable.

// layers lists the top-level folders of core. A package may import its own layer and earlier ones.
var layers = []string{
	"locale", "input", "zk", "kafka", "trace", "kafkalog", "dump", "sim",
	"explain", "scenario", "diagnosis", "course",
}

// nondeterministic lists the standard packages that do I/O, read the clock, draw random numbers or
// imply concurrency. Components get these services from env.Env instead.
var nondeterministic = []string{
	"crypto/rand", "log", "log/slog", "math/rand", "math/rand/v2", "net", "net/http", "os",
	"os/exec", "os/signal", "sync", "sync/atomic", "syscall", "syscall/js", "time",
}

// sourceFiles parses every non-test file of the layers, regardless of build tags, keyed by path.
func sourceFiles(t *testing.T) map[string]*ast.File {
	files := map[string]*ast.File{}
	err := fs.WalkDir(os.DirFS("."), ".", func(path string, _ fs.DirEntry, err error) error {
		isSource := strings.HasSuffix(path, ".go") && !strings.HasSuffix(path, "_test.go")
		if err != nil || !isSource || path == "doc.go" {
			return err
		}
		files[path], err = parser.ParseFile(token.NewFileSet(), path, nil, 0)
		return err
	})
	require.NoError(t, err)
	require.NotEmpty(t, files)
	return files
}

// layerOf returns the index of the layer that contains a path below core, or -1 if there is none.
func layerOf(path string) int {
	folder, _, _ := strings.Cut(path, "/")
	return slices.Index(layers, folder)
}

func modulePath(t *testing.T) string {
	info, ok := debug.ReadBuildInfo()
	require.True(t, ok)
	require.NotEmpty(t, info.Main.Path)
	return info.Main.Path
}

func TestImportsFollowLayers(t *testing.T) {
	module := modulePath(t)
	for path, file := range sourceFiles(t) {
		require.NotEqual(t, -1, layerOf(path), "%s is not in a layer", path)
		for _, spec := range file.Imports {
			imported := strings.Trim(spec.Path.Value, `"`)
			if below, ok := strings.CutPrefix(imported, module+"/core/"); ok {
				assert.LessOrEqual(t, layerOf(below), layerOf(path), "%s imports %s", path, imported)
			} else {
				assert.NotRegexp(t, `^(`+regexp.QuoteMeta(module)+`|github\.com/go-zookeeper)/`, imported, path)
			}
		}
	}
}

func TestNoIOClockOrGoroutines(t *testing.T) {
	for path, file := range sourceFiles(t) {
		for _, spec := range file.Imports {
			imported := strings.Trim(spec.Path.Value, `"`)
			if path == "locale/locale.go" && imported == "sync" {
				continue // it only memoizes the parsing of embedded files
			}
			assert.NotContains(t, nondeterministic, imported, path)
		}
		for node := range ast.Preorder(file) {
			if _, ok := node.(*ast.GoStmt); ok {
				t.Errorf("%s starts a goroutine; use env.Env.Go", path)
			}
		}
	}
}
