package lms

// This file collects uploaded files from folders and zip archives.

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
		if r.Skip != nil && r.Skip(source) { // a shell's * names whatever is in a folder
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
	if e.err != nil || e.isPipe {
		return e.isPipe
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
			var nested []entry
			if nested, e.err = r.listFolder(name, e.isHidden); e.err == nil {
				entries = append(entries, nested...)
				continue
			}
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
	case archive.owner == nil:
		return assignOwners(entries, c.Roster), nil
	}
	return entries, nil
}

// read reads an entry and charges it to its owner.
func (c *collector) read(e entry, kind input.Kind) ([]byte, error) {
	if c.remaining <= 0 || e.owner != nil && c.used[e.owner.Key] >= maxOwnerBytes {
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
