package grading

// This file writes the output folder. Whatever is there may have been edited by the instructor, so nothing
// in it is ever changed or deleted: it is moved aside, whole.

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

const (
	previousFolder = "previous"

	// generatorTag in the report shows that a folder holds the output of an earlier run.
	generatorTag = `<meta name="generator" content="controllerscope grade">`
	// workbookTag in the report shows that the run wrote a workbook. Without it, a file of that name is the
	// instructor's, such as gradebook.csv saved by Excel.
	workbookTag = "<!-- written with " + workbookFile + " -->"
)

// outputNames has the top level of an Output. The report is moved in first and out last, so that what
// is left even after a power failure is recognized as output.
var outputNames = []string{
	reportFile, gradebookFile, workbookFile, scoresFile, problemsFile, feedbackFolder, gradescopeFolder,
}

// feedbackName matches the files that an Output has in feedbackFolder.
var feedbackName = regexp.MustCompile(`^([\pL\pM\pN-]*(_\d+)?\.txt|moodle\.zip)$`)

// wasWritten reports whether the report in dir shows that an earlier run wrote name, one of outputNames.
func wasWritten(dir, name string) bool {
	report, err := os.Open(filepath.Join(dir, reportFile))
	if err != nil {
		return false
	}
	defer report.Close()
	// This runs for every student's files, so it reads no further than it must.
	head, _ := io.ReadAll(io.LimitReader(report, 4<<10))
	if !bytes.Contains(head, []byte(generatorTag)) {
		return false
	}
	if name != workbookFile { // every run writes the others
		return true
	}
	rest, _ := io.ReadAll(report)
	return bytes.Contains(append(head, rest...), []byte(workbookTag))
}

// IsOutput reports whether a file was written by an earlier run, whichever folder that wrote to. A numbered
// folder in previousFolder is recognized like any other, by its report. An instructor may put submissions anywhere,
// even in an output folder, so a file's name, its place and its contents must all fit.
func IsOutput(path string) bool {
	if info, err := os.Lstat(path); err != nil || !info.Mode().IsRegular() {
		return false
	}
	// Unlike filepath.Dir, this also finds the parent of ".".
	parent := func(path string) string { return filepath.Join(path, "..") }
	isNamed := func(path, name string) bool {
		absolute, err := filepath.Abs(path)
		return err == nil && filepath.Base(absolute) == name
	}
	switch dir, name := parent(path), filepath.Base(path); {
	case slices.Contains(outputNames, name):
		return wasWritten(dir, name) && findSubmission(lms.Reader{}, path) == ""
	case feedbackName.MatchString(name) && isNamed(dir, feedbackFolder):
		return wasWritten(parent(dir), feedbackFolder) && findSubmission(lms.Reader{}, path) == ""
	case name == "results.json" && isNamed(parent(dir), gradescopeFolder):
		return wasWritten(parent(parent(dir)), gradescopeFolder) && IsGradescopeResults(path)
	}
	return false
}

// IsGradebook reports whether a file is the gradebook of an earlier run.
func IsGradebook(path string) bool {
	name := filepath.Base(path)
	return (name == gradebookFile || name == workbookFile) && IsOutput(path)
}

// CheckRecognized fails if dir has the output of an earlier run that would not be recognized. It does not suggest
// another folder, which would lack the record. roster is the path of the roster, or "".
func CheckRecognized(dir, roster string) error {
	has := func(name string) bool {
		_, err := os.Lstat(filepath.Join(dir, name))
		return !errors.Is(err, fs.ErrNotExist)
	}
	workbook, gradebook := filepath.Join(dir, workbookFile), filepath.Join(dir, gradebookFile)
	switch {
	case !wasWritten(dir, reportFile) && has(scoresFile) && has(problemsFile):
		return locale.NewMessage("grade.missingReport", "path", filepath.Join(dir, reportFile),
			"advice", locale.NewMessage("grade.withoutRecord"))
	case isSameFile(roster, workbook) && wasWritten(dir, reportFile) && !wasWritten(dir, workbookFile):
		return locale.NewMessage("grade.savedAsWorkbook", "workbook", workbook, "gradebook", gradebook)
	}
	return nil
}

// IsGradescopeResults reports whether a regular file has the contents that Results.Gradescope returns.
func IsGradescopeResults(path string) bool {
	if info, err := os.Stat(path); err != nil || !info.Mode().IsRegular() {
		return false // reading a pipe or a terminal would block
	}
	var results gradescopeResults
	data, err := os.ReadFile(path)
	return err == nil && json.Unmarshal(data, &results) == nil && results.OutputFormat != ""
}

// OutputPaths returns the files and folders in dir that Write may replace or move.
func OutputPaths(dir string) []string {
	var paths []string
	for _, name := range outputNames {
		paths = append(paths, filepath.Join(dir, name))
	}
	return paths
}

// FindSubmission returns the path of a file at or below path that Grade would score or list as a problem, or "".
func FindSubmission(path string) string { return findSubmission(lms.Reader{Skip: IsOutput}, path) }

func findSubmission(reader lms.Reader, path string) string {
	files, _ := reader.Read(path) // what cannot be opened cannot be graded either
	for _, f := range files {
		_, err := exercise.ParseSubmission(f.Data)
		isOther := f.IsIncidental && errors.Is(err, exercise.ErrNotSubmission)
		if !isOther && !errors.Is(f.Err, lms.ErrIgnored) {
			return filepath.FromSlash(f.Path)
		}
	}
	return ""
}

// CheckOutput fails if writing o to dir would displace anything but the output of an earlier run. If o is nil,
// it checks the names that every run writes.
func CheckOutput(dir string, o Output) error {
	for _, name := range outputNames {
		willBeWritten := name != workbookFile || o[name] != nil
		if !willBeWritten || wasWritten(dir, name) {
			continue
		}
		path := filepath.Join(dir, name)
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
			return cmp.Or[error](err, locale.NewMessage("grade.wouldOverwrite", "path", path))
		}
	}
	return nil
}

// Write saves the files in dir, readable only by the user. If different output is there, it moves that to a
// new folder, whose path it returns. If it fails or ctx is canceled, dir keeps the output that it had.
// The caller must have called CheckOutput and FindLostEdit with o. roster is the path of the roster, or "".
func (o Output) Write(ctx context.Context, dir, roster string) (previous string, err error) {
	o = o.withTags(dir, roster)
	if o.isIn(dir) {
		return "", nil
	}
	// Write everything to a temporary folder first, so that a failure leaves the earlier output alone.
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return "", err
	}
	staging, err := os.MkdirTemp(dir, ".grade-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(staging)
	if err := o.writeFiles(ctx, staging); err != nil {
		return "", err
	}
	return replaceOutput(dir, staging)
}

// withTags returns a copy of o whose report ends with the tags that a later run in dir will look for.
func (o Output) withTags(dir, roster string) Output {
	tags := o.checksums(dir, roster)
	if o[workbookFile] != nil {
		// This also makes the report differ from that of a run without a workbook, so no stale one stays.
		tags = append(tags, workbookTag+"\n"...)
	}
	tagged := maps.Clone(o)
	tagged[reportFile] = slices.Concat(o[reportFile], tags)
	return tagged
}

// writeFiles writes the files to an empty folder.
func (o Output) writeFiles(ctx context.Context, dir string) error {
	for name, data := range o {
		if err := ctx.Err(); err != nil {
			return err
		}
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o700); err != nil {
			return err
		}
		if err := os.WriteFile(file, data, 0o600); err != nil {
			return err
		}
	}
	return nil
}

// replaceOutput moves the output in staging to dir. It first moves any output that is there to a new folder under
// previousFolder, whose path it returns.
func replaceOutput(dir, staging string) (previous string, err error) {
	hasEarlierOutput := len(movesBetween(dir, "")) > 0
	if hasEarlierOutput {
		if previous, err = makeNumberedFolder(filepath.Join(dir, previousFolder)); err != nil {
			return "", fmt.Errorf("keep the earlier output: %v", err) // with its path, which -o does not show
		}
	}
	moves := movesBetween(dir, previous)
	slices.Reverse(moves) // the report goes out last; see outputNames
	moves = append(moves, movesBetween(staging, dir)...)
	if err := moveAllOrNone(moves); err != nil {
		_ = os.Remove(previous) // these remove only empty folders
		_ = os.Remove(filepath.Join(dir, previousFolder))
		return "", err
	}
	return previous, nil
}

// isIn reports whether dir has all of the files already. Any others there are the instructor's, because
// the report lists every student who has a file.
func (o Output) isIn(dir string) bool {
	for name, data := range o {
		if old, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !bytes.Equal(old, data) {
			return false
		}
	}
	return true
}

// makeNumberedFolder creates a folder in parent whose number is higher than any there.
func makeNumberedFolder(parent string) (string, error) {
	if err := os.MkdirAll(parent, 0o700); err != nil {
		return "", err
	}
	entries, err := os.ReadDir(parent)
	if err != nil {
		return "", err
	}
	last := 0
	for _, entry := range entries {
		if number, err := strconv.Atoi(entry.Name()); err == nil {
			last = max(last, number)
		}
	}
	folder := filepath.Join(parent, strconv.Itoa(last+1))
	return folder, os.Mkdir(folder, 0o700)
}

type move struct{ from, to string }

// movesBetween returns the moves that take the output in one folder to another.
func movesBetween(from, to string) []move {
	var moves []move
	for _, name := range outputNames {
		_, err := os.Lstat(filepath.Join(from, name))
		if !errors.Is(err, fs.ErrNotExist) && wasWritten(from, name) {
			moves = append(moves, move{filepath.Join(from, name), filepath.Join(to, name)})
		}
	}
	return moves
}

// moveAllOrNone undoes the earlier moves if one fails, as it does on Windows while Excel has the gradebook open.
func moveAllOrNone(moves []move) error {
	for i, m := range moves {
		if err := os.Rename(m.from, m.to); err != nil {
			for _, done := range slices.Backward(moves[:i]) {
				err = errors.Join(err, os.Rename(done.to, done.from))
			}
			return err
		}
	}
	return nil
}
