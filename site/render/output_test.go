//go:build slow

package render

// These tests check that writing a site neither destroys other files nor stops halfway.

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestPublishReplacesOnlyItsOwnFiles(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("out", 0o700))
	require.NoError(t, Files{"a/old": nil}.Publish("out"))
	require.NoError(t, Files{"a/new": nil}.Publish("out/"))
	require.NoFileExists(t, "out/a/old")

	require.NoError(t, os.Symlink("out", "link"))
	require.NoError(t, os.WriteFile("out/a/mine", nil, 0o600))
	for _, target := range []string{".", "out", "out/a", "out/a/mine", "link", "link/"} {
		require.ErrorContains(t, Files{"x": nil}.Publish(target), "cannot replace", target)
	}
	require.FileExists(t, "out/a/mine")
}

func TestFailedPublishChangesNothing(t *testing.T) {
	t.Chdir(t.TempDir())
	require.NoError(t, Files{"old": nil}.Publish("out"))
	require.Error(t, Files{"new": nil, "../../escape": nil}.Publish("out"))
	for pattern, want := range map[string][]string{"*": {"out"}, "out/*": {"out/" + inventoryFile, "out/old"}} {
		names, err := filepath.Glob(pattern)
		require.NoError(t, err)
		require.Equal(t, want, names)
	}
}

func TestPublishIntoCheckout(t *testing.T) {
	t.Chdir(t.TempDir())
	checkout := Files{".git/HEAD": nil, ".nojekyll": nil, "CNAME": nil, "README.md": nil}
	require.NoError(t, checkout.write("."))
	require.NoError(t, Files{"a/old": nil, "old": nil}.Publish("."))
	require.NoError(t, os.WriteFile(inventoryFile, []byte("a/old\r\nold"), 0o600))
	require.NoError(t, Files{"a/new": nil}.Publish("."))
	for _, name := range append(checkout.names(), "a/new") {
		require.FileExists(t, name)
	}
	require.NoFileExists(t, "a/old")
	require.NoFileExists(t, "old")
}
