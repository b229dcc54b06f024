package lms

// This file lists the files in a folder or a zip archive, before files.go reads them.

import (
	"archive/zip"
	"bytes"
	"errors"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// entry is a file that has not been read yet.
type entry struct {
	path     string
	size     int64
	open     func() (io.ReadCloser, error)
	err      error // why it must not be opened
	owner    *Account
	isHidden bool // it, or a folder within the input, has a name that starts with a dot
	isPipe   bool // it can be opened only once
}

// mayHoldSubmission reports whether the entry starts like a JSON object, or like the archive that it claims to be.
func (e entry) mayHoldSubmission() bool {
	if e.isPipe {
		return true // looking at its start would consume it
	}
	if e.err != nil {
		return false
	}
	file, err := e.open()
	if err != nil {
		return false
	}
	defer file.Close()
	if isArchive(e.path) {
		start, _ := io.ReadAll(io.LimitReader(file, 64))
		return isZip(start)
	}
	start, _ := io.ReadAll(io.LimitReader(input.Submission.NewReader(file), 64))
	return bytes.HasPrefix(bytes.TrimSpace(start), []byte("{"))
}

// isClutter reports whether the entry is something like .DS_Store, which is not worth a mention.
func (e entry) isClutter() bool { return e.isHidden && !e.mayHoldSubmission() }

// read returns the entry's text, or the bytes of an archive.
func (e entry) read(kind input.Kind) ([]byte, error) {
	if e.err != nil {
		return nil, e.err
	}
	file, err := e.open()
	if err != nil {
		return nil, err
	}
	defer file.Close()
	if isArchive(e.path) {
		return kind.ReadBytes(file)
	}
	return kind.Read(file)
}

// listFolder lists the files in a folder and its subfolders, without following links. isHidden says whether the folder
// itself counts as hidden.
func (r Reader) listFolder(dir string, isHidden bool) ([]entry, error) {
	children, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	var entries []entry
	for _, child := range children {
		name := filepath.Join(dir, child.Name())
		e := entry{path: filepath.ToSlash(name), open: func() (io.ReadCloser, error) { return os.Open(name) }}
		e.isHidden = isHidden || isHiddenName(child.Name())
		switch info, err := child.Info(); {
		case err != nil:
			e.err = err
		case r.Skip != nil && r.Skip(name):
			continue
		case info.IsDir():
			nested, err := r.listFolder(name, e.isHidden)
			if err == nil {
				entries = append(entries, nested...)
				continue
			}
			e.err = err // list the folder itself, so that it is reported
		case info.Mode().IsRegular():
			e.size = info.Size()
		default:
			e.err = errNotRegular
		}
		if !e.isClutter() {
			entries = append(entries, e)
		}
	}
	return entries, nil
}

// listArchive lists a zip archive. The declared sizes can be trusted, because archive/zip refuses
// to read beyond them.
func listArchive(name string, data io.ReaderAt, size int64) ([]entry, error) {
	archive, err := zip.NewReader(data, size)
	if errors.Is(err, zip.ErrFormat) {
		return nil, locale.NewMessage("grade.notZip")
	} else if err != nil && !errors.Is(err, zip.ErrInsecurePath) {
		return nil, err
	}
	var entries []entry
	for _, file := range archive.File {
		inner := file.Name
		if utf8.ValidString(inner) { // in a legacy code page, the byte for \ can be half of a character
			inner = strings.ReplaceAll(inner, `\`, "/")
		}
		segments := strings.Split(inner, "/")
		e := entry{path: name + "/" + inner, size: int64(min(file.UncompressedSize64, maxInputBytes)), open: file.Open}
		switch {
		case file.Mode().IsDir():
			continue
		case path.IsAbs(inner) || slices.Contains(segments, ".."):
			e.err = errPathEscape
		case !file.Mode().IsRegular():
			e.err = errNotRegular
		}
		e.isHidden = slices.ContainsFunc(segments, isHiddenName)
		if !e.isClutter() {
			entries = append(entries, e)
		}
	}
	slices.SortStableFunc(entries, func(a, b entry) int { return strings.Compare(a.path, b.path) })
	return entries, nil
}

func isHiddenName(name string) bool {
	return name == "__MACOSX" || name != "." && name != ".." && strings.HasPrefix(name, ".")
}

func isZip(data []byte) bool { return bytes.HasPrefix(data, []byte("PK\x03\x04")) }

func isArchive(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

// isJSON also accepts names like ada.json.txt, which some browsers produce.
func isJSON(name string) bool { return strings.Contains(strings.ToLower(path.Base(name)), ".json") }
