package input

// This file translates the errors of the operating system that a mistyped path causes.

import (
	"errors"
	"io"
	"io/fs"

	"controllerscope/core/locale"
)

// ErrDirectory is the error for a directory that was given as a file.
var ErrDirectory = locale.NewMessage("file.directory")

// systemError has the words of its message, and the identity of its cause.
type systemError struct {
	*locale.Message
	cause error
}

func (e systemError) Unwrap() error { return e.cause }

// SystemError translates the cause in an [fs.PathError]. It returns an uncommon one, or nil, as it is.
func SystemError(err error) error {
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return systemError{locale.NewMessage("file.missing"), err}
	case errors.Is(err, fs.ErrPermission):
		return systemError{locale.NewMessage("file.denied"), err}
	case err != nil && err.Error() == "not a directory": // package fs has no value for it
		return systemError{locale.NewMessage("file.notDirectory"), err}
	}
	return err
}

// OpenError translates an error of os.Open, which may be nil.
func OpenError(err error) error {
	pathErr, ok := errors.AsType[*fs.PathError](err)
	if !ok {
		return err
	}
	return systemError{locale.NewMessage("file.open", "file", pathErr.Path, "error", SystemError(pathErr.Err)), err}
}

func isDirectory(source io.Reader) bool {
	file, ok := source.(fs.File)
	if !ok {
		return false
	}
	info, err := file.Stat()
	return err == nil && info.IsDir()
}
