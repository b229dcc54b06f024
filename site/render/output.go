package render

// This file holds a generated site in memory and writes it to disk, completely or not at all.

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
)

// Files holds the contents of files by their slash-separated paths, relative to the site root.
type Files map[string][]byte

// AddHashed adds a file under a/ with a content hash in its name, which lets browsers cache it
// forever. It returns the file's path.
func (f Files) AddHashed(name string, data []byte) string {
	sum := sha256.Sum256(data)
	ext := path.Ext(name)
	full := "a/" + strings.TrimSuffix(name, ext) + "-" + hex.EncodeToString(sum[:5]) + ext
	f[full] = data
	return full
}

func (f Files) names() []string { return slices.Sorted(maps.Keys(f)) }

// inventoryFile lists the files that Publish wrote, which are the only ones that it may delete.
const inventoryFile = ".controllerscope-site"

// belongsToHost reports whether a top-level name is part of a Git checkout or a web host's settings.
func belongsToHost(name string) bool {
	return strings.HasPrefix(name, ".") && name != "." && name != inventoryFile ||
		slices.Contains([]string{"CNAME", "README.md", "LICENSE"}, name)
}

// Publish is like Replace, but leaves the host's files in place, and fails if dir holds any other
// file that an earlier Publish did not write.
func (f Files) Publish(dir string) error {
	if err := checkReplaceable(filepath.Clean(dir)); err != nil {
		return err
	}
	all := maps.Clone(f)
	all[inventoryFile] = []byte(strings.Join(f.names(), "\n"))
	return all.install(dir, swapEntries)
}

func checkReplaceable(dir string) error {
	switch info, err := os.Lstat(dir); {
	case errors.Is(err, fs.ErrNotExist):
		return nil
	case err != nil:
		return err
	case !info.IsDir():
		return fmt.Errorf("cannot replace %s: it is a file or a symbolic link", dir)
	}
	inventory, err := os.ReadFile(filepath.Join(dir, inventoryFile))
	published := err == nil
	ours := map[string]bool{".": true, inventoryFile: published}
	for name := range strings.Lines(string(inventory)) {
		name = strings.TrimRight(name, "\r\n") // Git may have converted the line endings
		for ; !ours[name]; name = path.Dir(name) {
			ours[name] = true
		}
	}
	return fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if belongsToHost(name) {
			if entry.IsDir() {
				return fs.SkipDir
			}
			return nil
		}
		// macOS leaves a .DS_Store file in any folder that the user has looked at.
		if err != nil || ours[name] || published && path.Base(name) == ".DS_Store" {
			return err
		}
		return fmt.Errorf("cannot replace %s: %q is not from an earlier build; move it or choose another directory",
			dir, name)
	})
}

// Replace makes the files the only contents of dir. If it fails, dir is unchanged.
func (f Files) Replace(dir string) error { return f.install(dir, swapDirectory) }

// install writes the files to a directory, next, and has swap move dir to previous and next to dir.
func (f Files) install(dir string, swap func(dir, next, previous string) error) error {
	dir, err := filepath.Abs(dir)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	// Renaming works only within a file system, so the staging directory is next to the target.
	staging, err := os.MkdirTemp(filepath.Dir(dir), ".controllerscope-build-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(staging)
	next, previous := filepath.Join(staging, "next"), filepath.Join(staging, "previous")
	if err := f.write(next); err != nil {
		return err
	}
	return swap(dir, next, previous)
}

// swapEntries never moves dir itself or the host's files, so not even a crash can lose a repository.
func swapEntries(dir, next, previous string) error {
	if err := errors.Join(os.MkdirAll(dir, 0o755), os.Mkdir(previous, 0o755)); err != nil {
		return err
	}
	if err := moveEntries(dir, previous); err != nil {
		return errors.Join(err, moveEntries(previous, dir))
	}
	if err := moveEntries(next, dir); err != nil {
		return errors.Join(err, moveEntries(dir, next), moveEntries(previous, dir))
	}
	return nil
}

func moveEntries(from, to string) error {
	entries, err := os.ReadDir(from)
	for _, entry := range entries {
		if name := entry.Name(); !belongsToHost(name) {
			err = errors.Join(err, os.Rename(filepath.Join(from, name), filepath.Join(to, name)))
		}
	}
	return err
}

func swapDirectory(dir, next, previous string) error {
	if err := os.Rename(dir, previous); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.Rename(next, dir); err != nil {
		return errors.Join(err, os.Rename(previous, dir))
	}
	return nil
}

func (f Files) write(dir string) error {
	for name, data := range f {
		local, err := filepath.Localize(name)
		if err != nil {
			return fmt.Errorf("write %q: %w", name, err)
		}
		file := filepath.Join(dir, local)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(file, data, 0o644); err != nil {
			return err
		}
	}
	return nil
}
