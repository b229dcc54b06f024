package cli

// This file writes the files named by flags such as --record and -o.

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// Permissions of output files. Dumps and traces are private because they describe a cluster in
// detail even when redacted.
const (
	publicMode  fs.FileMode = 0o644
	privateMode fs.FileMode = 0o600
)

// source is a file or folder that a command reads.
type source struct {
	role string // the flag that names it, or what it is
	path string // empty if the flag is not set
}

var standardInput = source{role: "standard input"}

func (s source) String() string { return strings.TrimSpace(s.role + " " + s.path) }

// isWithin reports whether the source is the given file or folder, under any name, or is inside that folder.
func (s source) isWithin(target fs.FileInfo) bool {
	if s == standardInput {
		info, err := os.Stdin.Stat()
		return err == nil && os.SameFile(info, target)
	}
	if s.path == "" {
		return false
	}
	path := resolveSymlinks(s.path)
	if dir, err := os.Getwd(); err == nil && !filepath.IsAbs(path) {
		path = filepath.Join(resolveSymlinks(dir), path) // filepath.Abs would apply ".." to a symlink in $PWD
	}
	for ; !isSameFile(path, target); path = filepath.Dir(path) {
		if path == filepath.Dir(path) {
			return false
		}
	}
	return true
}

// sourcesAt returns a source for each path.
func sourcesAt(role string, paths ...string) (sources []source) {
	for _, path := range paths {
		sources = append(sources, source{role, path})
	}
	return sources
}

// withContents adds the files in those sources that are folders.
func withContents(sources []source) []source {
	all := slices.Clone(sources)
	for _, s := range sources {
		// Whatever reads the source reports its errors.
		_ = fs.WalkDir(os.DirFS(s.path), ".", func(name string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() {
				all = append(all, source{s.role, filepath.Join(s.path, name)})
			}
			return nil
		})
	}
	return all
}

// checkKeepsSources fails if replacing or moving a file or folder would affect one of the sources. Writing to a
// device or a pipe replaces nothing, so a terminal may be both input and output.
func checkKeepsSources(target string, sources []source) error {
	info, err := os.Stat(target)
	if err != nil || !info.Mode().IsRegular() && !info.IsDir() {
		return nil
	}
	for _, s := range sources {
		if s.isWithin(info) {
			return locale.NewMessage("cli.replacesInput", "input", s)
		}
	}
	return nil
}

// checkWritable verifies that the file named by a flag can be written and is none of the command's sources, so
// that a mistyped path is reported before the work is done. It leaves the file untouched and accepts an unset flag.
func checkWritable(flag, file string, sources []source) error {
	if file == "" {
		return nil
	}
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		return outputError(flag, file, input.ErrDirectory)
	}
	if err := checkKeepsSources(file, sources); err != nil {
		return outputError(flag, file, err)
	}
	if isInherited(file) {
		return nil
	}
	file = resolveSymlinks(file)
	switch info, err := os.Stat(file); {
	case err == nil && info.Mode()&fs.ModeNamedPipe != 0: // opening it would block until it has a reader
		return nil
	case err == nil && !info.Mode().IsRegular():
		f, err := os.OpenFile(file, os.O_WRONLY, 0)
		if err == nil {
			f.Close()
		}
		return outputError(flag, file, err)
	}
	temp, err := createTempBeside(file)
	if err != nil {
		return outputError(flag, file, err)
	}
	temp.Close()
	return outputError(flag, file, os.Remove(temp.Name()))
}

// writeOutput writes the file named by a flag. The path has passed checkWritable by now, so a
// failure is attributed to the environment.
func writeOutput(flag, file string, data []byte, mode fs.FileMode) error {
	return withExitCode(exitEnvironment, outputError(flag, file, writeAtomically(file, data, mode)))
}

// outputError prefixes err, if not nil, with the flag and its file. It drops the path in err, which
// may be that of a temporary file.
func outputError(flag, file string, err error) error {
	var pathErr *os.PathError
	if errors.As(err, &pathErr) {
		err = input.SystemError(pathErr.Err)
	}
	if err != nil {
		return locale.At(flag+" "+file, err)
	}
	return nil
}

// writeAtomically replaces a file, and its mode, by renaming a temporary file over it. It follows
// symlinks and writes directly to devices, pipes and inherited descriptors.
func writeAtomically(file string, data []byte, mode fs.FileMode) error {
	if isInherited(file) {
		w, err := openInherited(file)
		if err != nil {
			return err
		}
		_, err = w.Write(data)
		return errors.Join(err, w.Close())
	}
	file = resolveSymlinks(file)
	if info, err := os.Stat(file); err == nil && !info.Mode().IsRegular() {
		return os.WriteFile(file, data, mode)
	}
	temp, err := createTempBeside(file)
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name()) // fails harmlessly after the rename
	if _, err = temp.Write(data); err == nil {
		err = temp.Chmod(mode)
	}
	closeErr := temp.Close()
	if err == nil {
		err = closeErr
	}
	if err != nil {
		return err
	}
	return os.Rename(temp.Name(), file)
}

// createPrivate is os.Create with privateMode, which it also applies to an existing file. Devices
// and pipes keep their mode, and inherited descriptors also keep their content.
func createPrivate(file string) (io.WriteCloser, error) {
	if isInherited(file) {
		return openInherited(file)
	}
	if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
		if err := os.Chmod(file, privateMode); err != nil {
			return nil, err
		}
	}
	return os.OpenFile(file, os.O_RDWR|os.O_CREATE|os.O_TRUNC, privateMode)
}

// isInherited reports whether file names an open descriptor, such as /dev/stdout or /dev/fd/3. The
// shell may have redirected it to a regular file, which must not be replaced or truncated.
func isInherited(file string) bool {
	_, err := os.Stat(file)
	dir := filepath.Dir(file)
	return err == nil && (dir == "/dev/fd" || dir == "/proc/self/fd" || standardStream(file) != nil)
}

// openInherited opens a file that satisfies isInherited. A standard stream is not reopened, because
// writes through two descriptors with separate offsets would overwrite each other.
func openInherited(file string) (io.WriteCloser, error) {
	if stream := standardStream(file); stream != nil {
		return nopCloser{stream}, nil
	}
	return os.OpenFile(file, os.O_WRONLY|os.O_APPEND, 0)
}

type nopCloser struct{ io.Writer }

func (nopCloser) Close() error { return nil }

// standardStream returns os.Stdout or os.Stderr if it writes to file, and nil otherwise.
func standardStream(file string) *os.File {
	for _, stream := range []*os.File{os.Stdout, os.Stderr} {
		if info, err := stream.Stat(); err == nil && isSameFile(file, info) {
			return stream
		}
	}
	return nil
}

// isSameFile reports whether file exists and is the one that info describes.
func isSameFile(file string, info fs.FileInfo) bool {
	other, err := os.Stat(file)
	return err == nil && os.SameFile(info, other)
}

func resolveSymlinks(file string) string {
	if target, err := filepath.EvalSymlinks(file); err == nil {
		return target
	}
	return file
}

func createTempBeside(file string) (*os.File, error) {
	return os.CreateTemp(filepath.Dir(file), "."+filepath.Base(file)+"-*")
}
