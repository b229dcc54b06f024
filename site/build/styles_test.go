package main

// This test checks the style sheets for syntax that a supported browser drops.

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"
)

// Before version 26.2, Safari accepts only the kind of line in the text-decoration shorthand.
func TestTextDecorationNamesOnlyALine(t *testing.T) {
	sources := os.DirFS("../src")
	shorthand := regexp.MustCompile(`text-decoration: ([^;]+);`)
	require.NoError(t, fs.WalkDir(sources, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".css" {
			return err
		}
		css, err := fs.ReadFile(sources, name)
		for _, match := range shorthand.FindAllStringSubmatch(string(css), -1) {
			require.Contains(t, []string{"none", "underline", "line-through"}, match[1], name)
		}
		return err
	}))
}
