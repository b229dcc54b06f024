package grading

// This file compares the record of earlier runs with the roster, and brings it up to date.

import (
	"cmp"
	"maps"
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

// recorded returns what is known about a column of the roster. If several assignments share it, this run's is
// preferred. Of a roster that is not our gradebook, it knows only a column that has this assignment's written scores.
func (r *Results) recorded(column lms.Column) filledColumn {
	var other, possible filledColumn
	roster, isOwn := r.options.Roster, r.options.History.isOwn
	for _, earlier := range r.options.History.columns {
		columns, isCertain := r.options.History.locate(earlier, roster)
		if !slices.ContainsFunc(columns, column.Is) {
			continue
		}
		isUnknown := earlier.Assignment == "" // see migrateScaleTag
		switch isSame := earlier.Assignment == r.Assignment; {
		case isCertain && isSame && (isOwn || earlier.compare(roster, column).same > 0):
			return earlier
		case isCertain && isOwn && (earlier.remainsIn(roster, column) || isUnknown || !roster.HasScores(column)):
			other = earlier
		case isSame && isOwn: // by choosing the column, the instructor has said which one it is
			possible = earlier
		}
	}
	if other.exists() {
		return other
	}
	return possible
}

// isRegrade reports whether the column has scores that an earlier run wrote for this assignment.
func (r *Results) isRegrade() bool {
	return r.earlier.Assignment == r.Assignment && r.earlier.remainsIn(r.options.Roster, *r.Column)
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
	earlier := r.earlier
	isComparable := earlier.Assignment == r.Assignment && earlier.Maximum == r.Column.Maximum &&
		earlier.Rules == r.rules()
	if !r.options.History.isOwn || !isComparable {
		return
	}
	for i, key := range studentKeys(r.options.Roster) {
		s := r.Students[i]
		// Without the match column that gave it away, a classmate's file may count for this student again.
		mayHaveOthersFile := slices.Contains(earlier.Reassigned, key) && !s.hasReassignedFile
		s.hasOwnScore = earlier.isUnchanged(r.options.Roster, *r.Column, i, key) &&
			!slices.Contains(earlier.Final, key) && !mayHaveOthersFile
	}
}

// isUnchanged reports whether a student's cell has the written score. key is theirs in studentKeys.
func (earlier filledColumn) isUnchanged(roster *lms.Roster, column lms.Column, student int, key string) bool {
	written, wasWritten := earlier.Written[key]
	score, hasScore := roster.Score(column, student)
	return wasWritten && hasScore && score == written
}

// newRecord returns the record of the new gradebook.
func (r *Results) newRecord() (columns record) {
	roster := r.options.Roster
	current := filledColumn{Assignment: r.Assignment, Title: r.Title, Rules: r.rules(), Flags: r.flags()}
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
	current.Place, current.HasScores = roster.Place(*r.Column), scores > 0
	current.OtherHeadings = roster.OtherHeadings(*r.Column, *r.Column)
	if earlier := r.earlier.Maximum; kept == 0 || earlier == 0 || earlier == r.Column.Maximum {
		current.Maximum = r.Column.Maximum
	}
	changesCells := r.recordScores(&current)
	if r.isRegrade() {
		current.Flags.Column = cmp.Or(current.Flags.Column, r.earlier.Flags.Column)
		if !changesCells && kept > 0 && !r.options.Overwrite { // Any new rules were only tried, and are in no score.
			current.Flags.Withdraw, current.Flags.Attempts = r.earlier.Flags.Withdraw, r.earlier.Flags.Attempts
		}
	}
	return append(columns, current)
}

// recordScores notes the scores in the new gradebook's column that this run or an earlier one has written. It reports
// whether this run writes any.
func (r *Results) recordScores(current *filledColumn) (changesCells bool) {
	roster := r.options.Roster
	current.Written = map[string]float64{}
	for i, key := range studentKeys(roster) {
		s := r.Students[i]
		cell, hasScore := roster.Score(*r.Column, i)
		isChanged := s.isInGradebook && (!hasScore || cell != r.Column.Scale(*s.Points, s.MaxPoints))
		_, wasWritten := r.earlier.Written[key]
		changesCells = changesCells || isChanged
		switch {
		case key == "":
			continue
		case isChanged:
			current.Written[key] = r.Column.Scale(*s.Points, s.MaxPoints)
		case wasWritten && hasScore && r.earlier.Assignment == r.Assignment:
			current.Written[key] = cell
			if !s.hasOwnScore {
				current.Final = append(current.Final, key)
			}
		}
		if s.hasReassignedFile {
			current.Reassigned = append(current.Reassigned, key)
		}
	}
	return changesCells
}

// carryOver returns the record of an earlier column, if the new gradebook copies that from the roster.
func (r *Results) carryOver(earlier filledColumn) (filledColumn, bool) {
	roster, isOwn := r.options.Roster, r.options.History.isOwn
	if roster.IsOnOtherSheet(earlier.Place) {
		return earlier, isOwn // The same sheet of another workbook may be blank.
	}
	columns, isCertain := r.options.History.locate(earlier, roster)
	if !isCertain { // Its next regrade asks whether it is one of those columns.
		earlier.HasScores = false
		earlier.OtherHeadings = append(slices.Clip(earlier.OtherHeadings), roster.Heading(*r.Column))
		return earlier, isOwn && len(columns) > 0 && !r.regrades(earlier)
	}
	column := columns[0]
	isShared := isOwn && !r.regrades(earlier) && earlier.remainsIn(roster, column)
	if column.Is(*r.Column) && !isShared || !roster.Copies(column) {
		return earlier, false
	}

	copied := earlier
	copied.Place, copied.HasScores = roster.Place(column), roster.HasScores(column)
	copied.OtherHeadings = roster.OtherHeadings(column, *r.Column)
	// A changed score stays in Written, because it may show that the column was rescaled.
	copied.Written, copied.Final = maps.Clone(earlier.Written), slices.Clone(earlier.Final)
	for i, key := range studentKeys(roster) {
		_, wasWritten := earlier.Written[key]
		isOurs := isOwn && earlier.isUnchanged(roster, column, i, key)
		switch {
		case roster.IsBlank(column, i):
			delete(copied.Written, key)
		case wasWritten && !isOurs && !slices.Contains(copied.Final, key):
			copied.Final = append(copied.Final, key)
		}
	}
	return copied, true
}
