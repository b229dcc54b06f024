package lms

// This file collects uploaded files from folders and zip archives.

import (
	"bytes"
	"errors"
	"io"
	"os"
	"path"
	"path/filepath"
	"slices"

	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// Limits on uncompressed data.
const (
	maxInputBytes   = 512 << 20 // all files of one input
	maxOwnerBytes   = 16 << 20  // all files of one student
	maxArchiveBytes = 8 << 20   // a zip archive inside an input
	maxArchiveFiles = 100
)

var innerArchive = input.Kind{Name: locale.NewMessage("grade.archive"), MaxBytes: maxArchiveBytes}

// ErrIgnored marks a file that is not a submission and does not claim to be one, such as a screenshot.
var ErrIgnored = errors.New("not a submission")

var (
	errNotRegular  = locale.NewMessage("grade.notRegular")
	errPathEscape  = locale.NewMessage("grade.pathEscape")
	errNested      = locale.NewMessage("grade.nestedArchive")
	errTooMuchData = locale.NewMessage("grade.tooMuchData")
	errArchiveSize = locale.NewMessage("grade.archiveSize", "files", maxArchiveFiles, "limit", maxArchiveBytes>>20)
)

// File is an uploaded file.
type File struct {
	Path  string   // slash-separated, with archives shown as folders
	Owner *Account // who uploaded it, or nil if the file is not from an LMS
	Data  []byte
	Err   error // why there is no Data
	// IsIncidental is set if the file is hidden or not named as JSON. It may be a submission all the same,
	// but nothing is wrong if it is not.
	IsIncidental bool
}

// Latest returns files without those that a later upload by the same owner has replaced.
func Latest(files []File) []File {
	latest := map[string]string{}
	for _, f := range files {
		if f.Owner != nil {
			latest[f.Owner.Key] = max(latest[f.Owner.Key], f.Owner.Upload.Time)
		}
	}
	return slices.DeleteFunc(slices.Clone(files), func(f File) bool {
		return f.Owner != nil && f.Owner.Upload.Time < latest[f.Owner.Key]
	})
}

// Reader collects uploaded JSON files, whatever their names.
type Reader struct {
	Roster *Roster                // which tells whose accounts the names of files refer to; may be nil
	Skip   func(path string) bool // whether to leave out an input, or something in a folder; may be nil
}

// Read returns the files in the inputs, each of which is a folder, a zip archive or a single file. Those of
// one input are ordered by path. It fails only if an input does not exist, or is a folder or archive that cannot
// be opened; all other errors are attached to a File.
func (r Reader) Read(sources ...string) ([]File, error) {
	var files []File
	// Single files are read together, like a folder, because Blackboard's attempts refer to their receipts.
	var single []entry
	for _, source := range sources {
		if r.Skip != nil && r.Skip(source) { // a shell's * may have expanded to earlier output too
			continue
		}
		name := path.Clean(filepath.ToSlash(source))
		if info, err := os.Stat(source); err == nil && !info.IsDir() && !isArchive(name) {
			open := func() (io.ReadCloser, error) { return os.Open(source) }
			single = append(single, entry{path: name, size: info.Size(), open: open, isPipe: !info.Mode().IsRegular()})
			continue
		}
		found, err := r.readCollection(source, name)
		if err != nil {
			return nil, err
		}
		files = append(files, found...)
	}
	return append(files, r.collect(single)...), nil
}

// readCollection reads a folder or a zip archive.
func (r Reader) readCollection(source, name string) ([]File, error) {
	file, err := os.Open(source)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	info, err := file.Stat()
	if err != nil {
		return nil, err
	}
	var entries []entry
	if info.IsDir() {
		entries, err = r.listFolder(source, false)
	} else {
		entries, err = listArchive(name, file, info.Size())
	}
	if err != nil {
		entries = []entry{{path: name, err: err}}
	}
	return r.collect(entries), nil
}

// collect reads the entries of one input.
func (r Reader) collect(entries []entry) []File {
	c := collector{Reader: r, remaining: maxInputBytes, used: map[string]int64{}}
	for _, e := range assignOwners(entries, r.Roster) {
		c.add(e)
	}
	return c.files
}

// collector reads the entries of one input.
type collector struct {
	Reader
	remaining int64            // bytes
	used      map[string]int64 // bytes read, by Account.Key
	files     []File
}

// add reads an entry. Students often zip their file, so it looks one level into archives.
func (c *collector) add(e entry) {
	entries := []entry{e}
	if isArchive(e.path) {
		var err error
		if entries, err = c.expand(e); err != nil {
			entries = []entry{{path: e.path, owner: e.owner, err: err}}
		}
	}
	for _, e := range entries {
		file := File{Path: e.path, Owner: e.owner}
		switch {
		case e.err != nil:
			file.Err = e.err
		case isArchive(e.path):
			file.Err = errNested
		case isJSON(e.path) && !e.isHidden:
			file.Data, file.Err = c.read(e, input.Submission)
		case e.size <= input.Submission.MaxBytes && e.mayHoldSubmission():
			file.IsIncidental = true
			file.Data, file.Err = c.read(e, input.Submission)
		default:
			file.Err = ErrIgnored
		}
		c.files = append(c.files, file)
	}
}

// expand lists an archive found inside an input.
func (c *collector) expand(archive entry) ([]entry, error) {
	data, err := c.read(archive, innerArchive)
	if err != nil {
		return nil, err
	}
	entries, err := listArchive(archive.path, bytes.NewReader(data), int64(len(data)))
	if err != nil {
		return nil, err
	}
	var total int64
	for i := range entries {
		total += entries[i].size
		entries[i].owner = archive.owner
	}
	switch {
	case len(entries) == 0:
		return nil, locale.NewMessage("grade.emptyArchive")
	case len(entries) > maxArchiveFiles || total > maxArchiveBytes:
		return nil, errArchiveSize
	case archive.owner == nil: // it may be an LMS's export
		return assignOwners(entries, c.Roster), nil
	}
	return entries, nil
}

// read reads an entry and charges it to its owner.
func (c *collector) read(e entry, kind input.Kind) ([]byte, error) {
	isOwnerOverLimit := e.owner != nil && c.used[e.owner.Key] >= maxOwnerBytes
	if c.remaining <= 0 || isOwnerOverLimit {
		return nil, errTooMuchData
	}
	data, err := e.read(kind)
	if !isArchive(e.path) { // archives do not stay in memory
		c.remaining -= int64(len(data))
	}
	if e.owner != nil {
		c.used[e.owner.Key] += int64(len(data))
	}
	return data, err
}
