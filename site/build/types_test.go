package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// TestGeneratedTypesAreUpToDate checks the committed TypeScript types against their Go sources.
func TestGeneratedTypesAreUpToDate(t *testing.T) {
	files, err := generateTypes("..")
	require.NoError(t, err)
	for name, want := range files {
		got, err := os.ReadFile(filepath.Join("..", typesDir, name))
		require.NoError(t, err)
		require.Equal(t, want, string(got), `%s is stale; run "go run ./site/build -types"`, name)
	}
}
