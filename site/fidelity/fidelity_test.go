package fidelity

// These tests cover reading, updating and checking the published conformance results.

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestCheckDetectsStaleResults(t *testing.T) {
	root := t.TempDir()
	require.NoError(t, os.MkdirAll(filepath.Join(root, folder), 0o755))
	a, b := Row{Name: "a", Passed: 3}, Row{Name: "b", Skipped: map[string]int{"retry": 1}}
	require.NoError(t, Check(root, "suite", []Row{a, b}, true))
	for _, rows := range [][]Row{{a}, {a, b, b}, {a, {Name: "b"}}} {
		require.ErrorContains(t, Check(root, "suite", rows, false), "suite.json is stale")
	}
	require.NoError(t, Check(root, "suite", []Row{a, b}, false))
}

func TestReadRejectsMissingOrDamagedResults(t *testing.T) {
	root := t.TempDir()
	_, err := Read[Row](root, "suite")
	require.ErrorIs(t, err, os.ErrNotExist)
	require.NoError(t, os.MkdirAll(filepath.Join(root, folder), 0o755))
	for _, text := range []string{"{", "[]"} {
		require.NoError(t, os.WriteFile(path(root, "suite"), []byte(text), 0o644))
		_, err = Read[Row](root, "suite")
		require.ErrorContains(t, err, "make fidelity")
	}
}
