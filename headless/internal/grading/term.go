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
	// Example is a student whose score of Titles[0] is blank in the roster, if that has some of the others.
	Example string
}

// FindLostAssignments returns nil unless the gradebook in dir has the scores of several assignments, and the roster
// lacks some. A gradebook with only one may be replaced, as it is when each week starts from a new roster.
// roster is the path of the roster, or "".
func (r *Results) FindLostAssignments(dir, roster string) *LostAssignments {
	lost := &LostAssignments{Path: filepath.Join(dir, gradebookFile)}
	if wasWritten(dir, workbookFile) { // gradebook.csv then has only the latest column
		lost.Path = filepath.Join(dir, workbookFile)
	}
	isEmpty := func(c filledColumn) bool { return !c.HasScores }
	columns := slices.DeleteFunc(slices.Clone(r.options.History.output), isEmpty)
	if len(columns) < 2 || !IsGradebook(lost.Path) || isSameFile(lost.Path, roster) {
		return nil
	}
	isEdited := readIfEdited(dir, filepath.Base(lost.Path)) != nil
	for _, earlier := range columns {
		isKept, blank := r.rosterHas(earlier)
		if isEdited && blank != "" {
			continue // That score may be blank in the gradebook too. FindLostEdit compares the cells.
		}
		if isKept || r.regrades(earlier) {
			continue
		}
		if lost.Titles == nil {
			lost.Example = blank
		}
		lost.Titles = append(lost.Titles, earlier.Title)
	}
	if lost.Titles == nil {
		return nil
	}
	return lost
}

// rosterHas reports whether the roster has an earlier column with its scores. The new gradebook then has them too,
// unless it is a file to import into the LMS that they came from. If only some are there, blank names a student whose
// score is not.
func (r *Results) rosterHas(earlier filledColumn) (hasAll bool, blank string) {
	roster := r.options.Roster
	if roster == nil {
		return false, ""
	}
	if roster.IsOnOtherSheet(earlier.Place) {
		return r.options.History.isOwn, ""
	}
	column, found := earlier.findIn(roster)
	if !found || column.Is(*r.Column) || !roster.HasScores(column) {
		return false, ""
	}
	for i, key := range studentKeys(roster) {
		if _, wasWritten := earlier.Written[key]; wasWritten && roster.IsBlank(column, i) {
			return false, r.Students[i].Label()
		}
	}
	return true, ""
}

// regrades reports whether this run grades the assignment of an earlier column again, for the same sheet.
func (r *Results) regrades(earlier filledColumn) bool {
	roster := r.options.Roster
	isSameAssignment := earlier.Assignment == r.Assignment ||
		earlier.Assignment == "" && roster != nil && earlier.Heading == r.Column.Heading // see migrateScaleTag
	return isSameAssignment && (roster == nil || !roster.IsOnOtherSheet(earlier.Place))
}

// EarlierRun says how this run's assignment was graded into the gradebook in an output folder.
type EarlierRun struct {
	Maximum      float64 // 0 if it is not known
	OmittedFlags []string
	// IsOther is set if the gradebook is known to have only other assignments.
	IsOther bool
}

// EarlierRun looks at the record of the output folder.
func (r *Results) EarlierRun() EarlierRun {
	columns := r.options.History.output
	for _, earlier := range slices.Backward(columns) {
		if r.regrades(earlier) {
			run := EarlierRun{Maximum: earlier.Maximum}
			if earlier.Class == r.Class {
				run.OmittedFlags = r.omittedFlags(earlier.Flags, earlier.OtherHeadings)
			}
			return run
		}
	}
	return EarlierRun{OmittedFlags: r.allOmittedFlags(), IsOther: len(columns) > 0}
}
