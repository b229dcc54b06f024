package grading

// This file compares the record of earlier runs with the roster, and brings it up to date.

import (
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

// History is what earlier runs have recorded about the columns that a roster may have.
type History struct {
	columns record
	// isOwn is set if the roster is the very gradebook that those runs wrote. Any other may be a copy of it, or an
	// LMS's export after an import, and so have the same columns. Its scores are never taken for ours.
	isOwn bool
}

// ReadHistory takes the paths of the roster and of the output folder. Either may be "".
func ReadHistory(roster, dir string) History {
	switch {
	case IsGradebook(roster):
		return History{columns: readRecord(filepath.Dir(roster)), isOwn: true}
	case dir == "":
		return History{}
	}
	return History{columns: readRecord(dir)}
}

// studentKeys returns the key in filledColumn.Written of each of a roster's students. It is "" for those who would
// share one, and whose scores are therefore never taken for ours.
func studentKeys(roster *lms.Roster) []string {
	keys, uses := make([]string, len(roster.Students)), map[string]int{}
	for i, person := range roster.Students {
		student := Student{Name: oneLine(person.Name)}
		if len(person.IDs) > 0 {
			// A spreadsheet drops leading zeros when it saves a CSV file.
			student.ID = strings.TrimLeft(oneLine(person.IDs[0]), "0")
		}
		keys[i] = student.Label()
		uses[keys[i]]++
	}
	for i, key := range keys {
		if uses[key] > 1 {
			keys[i] = ""
		}
	}
	return keys
}

// findIn returns the column in a roster. If it was renamed, it is recognized by its letter and its scores.
func (earlier filledColumn) findIn(roster *lms.Roster) (lms.Column, bool) {
	if column, found := roster.FindColumn(earlier.Place); found {
		return column, true
	}
	column, found := roster.ColumnAt(earlier.Place)
	if !found {
		return column, false
	}
	same, changed := earlier.compare(roster, column)
	return column, same > changed
}

// compare counts the written scores that a column still has, and those that have become other numbers. It leaves out
// zeros, which are the same in many columns and on every scale.
func (earlier filledColumn) compare(roster *lms.Roster, column lms.Column) (same, changed int) {
	for i, key := range studentKeys(roster) {
		switch score, hasScore := roster.Score(column, i); {
		case !hasScore || earlier.Written[key] == 0:
		case score == earlier.Written[key]:
			same++
		default:
			changed++
		}
	}
	return same, changed
}

// recorded returns what is known about a column of the roster. That is nothing unless the roster is our gradebook.
func (r *Results) recorded(column lms.Column) filledColumn {
	if !r.options.History.isOwn {
		return filledColumn{}
	}
	for _, earlier := range r.options.History.columns {
		if found, ok := earlier.findIn(r.options.Roster); ok && found.Is(column) {
			return earlier
		}
	}
	return filledColumn{}
}

// recordedMaximum returns the maximum of a column of the roster, or 0 if it is not known.
func (r *Results) recordedMaximum(column lms.Column) float64 {
	earlier := r.recorded(column)
	if same, changed := earlier.compare(r.options.Roster, column); same == 0 && changed > 1 {
		return 0 // The instructor may have rescaled the column.
	}
	return earlier.Maximum
}

func (r *Results) rules() rules {
	current := rules{MaxPoints: r.MaxPoints, Attempts: r.Attempts}
	if r.Withdrawn != nil {
		current.Withdrawn = strings.Join(slices.Sorted(slices.Values(r.Withdrawn.Paths)), " ")
	}
	return current
}

// findOwnScores marks the students whose cell still has the score that an earlier run wrote.
func (r *Results) findOwnScores() {
	earlier := r.recorded(*r.Column)
	if earlier.Assignment != r.Assignment || earlier.Maximum != r.Column.Maximum || earlier.Rules != r.rules() {
		return // A forgotten flag must not change the scores of the whole class.
	}
	for i, key := range studentKeys(r.options.Roster) {
		written, wasWritten := earlier.Written[key]
		score, hasScore := r.options.Roster.Score(*r.Column, i)
		r.Students[i].hasOwnScore = wasWritten && hasScore && score == written
	}
}

// newRecord returns the record of the new gradebook.
func (r *Results) newRecord() (columns record) {
	roster := r.options.Roster
	current := filledColumn{Assignment: r.Assignment, Title: r.Title, Rules: r.rules()}
	if roster == nil {
		current.Heading, current.Maximum = pointsHeading, float64(r.MaxPoints)
		current.HasScores = slices.ContainsFunc(r.Students, func(s *Student) bool { return s.Status == Graded })
		return record{current}
	}
	for _, earlier := range r.options.History.columns {
		if copied, ok := r.carryOver(earlier); ok {
			columns = append(columns, copied)
		}
	}
	scores, kept := r.countScores()
	current.Place, current.HasScores, current.Written = roster.Place(*r.Column), scores > 0, r.writtenScores()
	if earlier := r.recorded(*r.Column).Maximum; kept == 0 || earlier == 0 || earlier == r.Column.Maximum {
		current.Maximum = r.Column.Maximum
	}
	return append(columns, current)
}

// writtenScores returns the scores in the new gradebook's column that this run or an earlier one has written.
func (r *Results) writtenScores() map[string]float64 {
	written := map[string]float64{}
	for i, key := range studentKeys(r.options.Roster) {
		s := r.Students[i]
		cell, hasScore := r.options.Roster.Score(*r.Column, i)
		switch {
		case key == "":
		case s.isInGradebook && (!hasScore || cell != r.Column.Scale(*s.Points, s.MaxPoints)):
			written[key] = r.Column.Scale(*s.Points, s.MaxPoints)
		case s.hasOwnScore:
			written[key] = cell
		}
	}
	return written
}

// carryOver returns the record of an earlier column, if the new gradebook copies that from the roster.
func (r *Results) carryOver(earlier filledColumn) (filledColumn, bool) {
	roster, isOwn := r.options.Roster, r.options.History.isOwn
	if roster.IsOnOtherSheet(earlier.Place) {
		return earlier, isOwn // The same sheet of another workbook may be blank.
	}
	column, found := earlier.findIn(roster)
	if !found || column.Is(*r.Column) || !roster.Copies(column) {
		return earlier, false
	}
	earlier.Place, earlier.HasScores = roster.Place(column), roster.HasScores(column)
	if !isOwn {
		earlier.Written = nil
	}
	return earlier, true
}
