package grading

// This file keeps a run from replacing a gradebook in which the instructor has typed something, such as a penalty.
//
// Each run puts a checksum of its gradebooks at the end of the report. A gradebook that still has that checksum is
// unedited, and the next run may replace it. Any other may be replaced only by one that has all of its cells.

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"

	"controllerscope/headless/internal/grading/lms"
)

// checksumTag returns the line of the report that has a gradebook's checksum.
func checksumTag(name string, data []byte) []byte {
	return fmt.Appendf(nil, "<!-- %s sha256:%x -->\n", name, sha256.Sum256(data))
}

// readIfEdited returns a gradebook that an earlier run wrote to dir, if it may have been edited since. It returns nil
// if there is no such gradebook, or if the report has its checksum.
func readIfEdited(dir, name string) []byte {
	data, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil || !wasWritten(dir, name) {
		return nil
	}
	report, _ := os.ReadFile(filepath.Join(dir, reportFile))              // without it, the cells are compared
	if bytes.Contains(report, bytes.TrimSpace(checksumTag(name, data))) { // Git may have changed its line end
		return nil
	}
	return data
}

// checksums returns the tags for the gradebooks that will be written to dir. If the roster is an edited gradebook
// there, its replacement inherits the edits. It gets no checksum, so that a later run with the original roster stops.
func (o Output) checksums(dir, roster string) (tags []byte) {
	for _, name := range o.Gradebooks() {
		inheritsEdits := isSameFile(filepath.Join(dir, name), roster) && readIfEdited(dir, name) != nil
		if !inheritsEdits {
			tags = append(tags, checksumTag(name, o[name])...)
		}
	}
	return tags
}

func isSameFile(a, b string) bool {
	infoA, errA := os.Stat(a)
	infoB, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(infoA, infoB)
}

// LostEdit is a gradebook whose changes a run would lose.
type LostEdit struct {
	Path string
	Row  *lms.Loss // the first that would be lost, or nil if the files cannot be compared
}

// FindLostEdit returns nil if writing o to dir loses nothing that the instructor has typed in a gradebook there.
// roster is the path of the roster, or "".
func (o Output) FindLostEdit(dir, roster string) *LostEdit {
	for _, name := range []string{workbookFile, gradebookFile} {
		path, edited := filepath.Join(dir, name), readIfEdited(dir, name)
		if edited == nil || isSameFile(path, roster) {
			continue
		}
		if row, err := lms.LostRow(edited, o[name]); row != nil || err != nil {
			return &LostEdit{Path: path, Row: row}
		}
	}
	return nil
}
