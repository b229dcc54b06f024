package serve

import (
	"io/fs"
	"os"
	"path/filepath"
	"strings"
)

// This file restricts what the web server can read: no dotfiles, and no symlinks that lead out of
// the site's directory.

// Dir is a directory on disk that is safe to serve. Unlike os.DirFS, it follows a symlink only if
// the target is inside the directory and is not hidden. The directory itself may be a symlink, and
// it is looked up on every Open, so the site can be rebuilt while it is being served.
type Dir string

// Open implements fs.FS. It opens only regular files and directories.
func (d Dir) Open(name string) (fs.File, error) {
	notFound := &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	local, err := filepath.Localize(name)
	if err != nil {
		return nil, notFound
	}
	root, err := filepath.Abs(string(d))
	if err != nil {
		return nil, err
	}
	if root, err = filepath.EvalSymlinks(root); err != nil {
		return nil, err
	}
	target, err := filepath.EvalSymlinks(filepath.Join(root, local))
	if err != nil {
		return nil, err
	}
	relative, err := filepath.Rel(root, target)
	if err != nil || !filepath.IsLocal(relative) || hidden(filepath.ToSlash(relative)) {
		return nil, notFound
	}
	// Opening a named pipe would block.
	if info, err := os.Stat(target); err != nil || !info.IsDir() && !info.Mode().IsRegular() {
		return nil, notFound
	}
	// OpenInRoot stays inside root even if a symlink was swapped in after the checks above.
	file, err := os.OpenInRoot(root, relative)
	if err != nil {
		return nil, err
	}
	return file, nil
}

// withoutDotfiles hides the dotfiles and dot directories of a file system.
type withoutDotfiles struct{ fs.FS }

func (f withoutDotfiles) Open(name string) (fs.File, error) {
	if hidden(name) {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrNotExist}
	}
	return f.FS.Open(name)
}

// hidden reports whether any element of a slash-separated path starts with a dot.
func hidden(name string) bool {
	return name != "." && strings.Contains("/"+name, "/.")
}
