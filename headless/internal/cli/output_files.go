package cli

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// Permissions of output files. Dumps and traces are private because they describe a cluster in
// detail even when redacted.
const (
	publicMode  fs.FileMode = 0o644
	privateMode fs.FileMode = 0o600
)

// checkWritable verifies that the file named by a flag can be written, so that a mistyped path is
// reported before the work is done. It leaves the file untouched and accepts an unset flag.
func checkWritable(flag, file string) error {
	if file == "" {
		return nil
	}
	file = resolveSymlinks(file)
	switch info, err := os.Stat(file); {
	case err == nil && info.IsDir():
		return outputError(flag, file, errors.New("is a directory"))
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
		err = pathErr.Err
	}
	if err != nil {
		return fmt.Errorf("%s %s: %w", flag, file, err)
	}
	return nil
}

// writeAtomically replaces a file, and its mode, by renaming a temporary file over it. It follows
// symlinks and writes directly to devices and pipes, which a rename would replace.
func writeAtomically(file string, data []byte, mode fs.FileMode) error {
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
	if closeErr := temp.Close(); err == nil {
		err = closeErr
	}
	if err != nil {
		return err
	}
	return os.Rename(temp.Name(), file)
}

// createPrivate is os.Create with privateMode, which it also applies to an existing file. Devices
// and pipes keep their mode.
func createPrivate(file string) (*os.File, error) {
	if info, err := os.Stat(file); err == nil && info.Mode().IsRegular() {
		if err := os.Chmod(file, privateMode); err != nil {
			return nil, err
		}
	}
	return os.OpenFile(file, os.O_RDWR|os.O_CREATE|os.O_TRUNC, privateMode)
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
