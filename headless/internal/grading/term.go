package grading

// This file keeps a run from dropping an assignment from a gradebook that has several.

import (
	"path/filepath"
	"slices"
)

// LostAssignments names the assignments whose scores a run would drop from a gradebook.
type LostAssignments struct {
	Path   string
	Titles []string
}

// FindLostAssignments returns nil unless the gradebook in dir has the scores of several assignments, and the roster
// lacks some. A gradebook with only one may be replaced, as it is when each week starts from a new roster.
// roster is the path of the roster, or "".
func (r *Results) FindLostAssignments(dir, roster string) *LostAssignments {
	lost := &LostAssignments{Path: filepath.Join(dir, gradebookFile)}
	if wasWritten(dir, workbookFile) { // gradebook.csv then has only the latest column
		lost.Path = filepath.Join(dir, workbookFile)
	}
	columns := slices.DeleteFunc(readRecord(dir), func(c filledColumn) bool { return !c.HasScores })
	if len(columns) < 2 || !IsGradebook(lost.Path) || isSameFile(lost.Path, roster) {
		return nil
	}
	for _, earlier := range columns {
		if !r.regrades(earlier) && !r.rosterHas(earlier) {
			lost.Titles = append(lost.Titles, earlier.Title)
		}
	}
	if lost.Titles == nil {
		return nil
	}
	return lost
}

// rosterHas reports whether the roster has an earlier column with its scores. The new gradebook then has them too,
// unless it is a file to import into the LMS that they came from.
func (r *Results) rosterHas(earlier filledColumn) bool {
	roster := r.options.Roster
	if roster == nil {
		return false
	}
	if roster.IsOnOtherSheet(earlier.Place) {
		return r.options.History.isOwn
	}
	column, found := earlier.findIn(roster)
	return found && !column.Is(*r.Column) && roster.HasScores(column)
}

// regrades reports whether this run grades the assignment of an earlier column again, for the same sheet.
func (r *Results) regrades(earlier filledColumn) bool {
	roster := r.options.Roster
	isSameAssignment := earlier.Assignment == r.Assignment ||
		earlier.Assignment == "" && roster != nil && earlier.Heading == r.Column.Heading // see migrateScaleTag
	return isSameAssignment && (roster == nil || !roster.IsOnOtherSheet(earlier.Place))
}

// EarlierMaximum returns the maximum of the assignment's column in the output folder's gradebook, or 0 if it has none.
func (r *Results) EarlierMaximum(dir string) float64 {
	columns := readRecord(dir)
	if i := slices.IndexFunc(columns, r.regrades); i >= 0 {
		return columns[i].Maximum
	}
	return 0
}
