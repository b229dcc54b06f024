package main

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// This file chooses the directory in which one build leaves results for the next.

// openCache returns the subdirectory of root for this binary, and deletes those of other binaries. The binary
// embeds the catalogs and the site's text, so its hash covers every input of a recording but the lesson itself.
// The Makefile keeps the lessons and the commit out of the binary. Otherwise they would empty the cache too.
func openCache(root string) (string, error) {
	self, err := os.Executable()
	if err != nil {
		return "", err
	}
	binary, err := os.ReadFile(self)
	if err != nil {
		return "", err
	}
	const prefix = "site-builder-"
	name := fmt.Sprintf("%s%x", prefix, sha256.Sum256(binary))
	if err := os.MkdirAll(filepath.Join(root, name), 0o755); err != nil {
		return "", err
	}
	entries, err := os.ReadDir(root)
	for _, entry := range entries {
		if other := entry.Name(); other != name && strings.HasPrefix(other, prefix) {
			err = errors.Join(err, os.RemoveAll(filepath.Join(root, other)))
		}
	}
	return filepath.Join(root, name), err
}
