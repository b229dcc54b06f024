package grading

// This file compares the record of earlier runs with the roster.

import (
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

// History is what earlier runs have recorded about the columns that a roster may have, and about their flags.
type History struct {
	columns []filledColumn
	used    []usedFlags
	// output has the columns of the gradebook in the output folder, which this run replaces.
	output []filledColumn
	// isOwn is set if the roster is the very gradebook that those runs wrote. Any other may be a copy of it, or an
	// LMS's export after an import, and so have the same columns. Its scores are never taken for ours.
	isOwn bool
}

// ReadHistory takes the paths of the roster and of the output folder. Either may be "". It fails if a record is
// damaged, because the run would then be checked against nothing.
func ReadHistory(roster, dir string) (History, error) {
	var output record
	var err error
	if dir != "" {
		output, err = readRecord(dir)
	}
	h := History{columns: output.columns, used: output.used, output: output.columns}
	if err != nil || !IsGradebook(roster) {
		return h, err
	}
	own, err := readRecord(filepath.Dir(roster))
	h.columns, h.isOwn = own.columns, true
	for _, used := range own.used {
		h.remember(used)
	}
	return h, err
}

// remember adds the flags of an assignment and class, in place of any earlier ones.
func (h *History) remember(used usedFlags) {
	h.used = slices.Clone(h.used)
	if i := slices.IndexFunc(h.used, used.isFor); i >= 0 {
		h.used[i] = used
	} else {
		h.used = append(h.used, used)
	}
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
// preferred. Of a roster that is not our gradebook, it knows only a column that has this assignment's written scores,
// or one that --column names and that has mostly another's.
func (r *Results) recorded(column lms.Column) filledColumn {
	var other, possible filledColumn
	roster, isOwn := r.options.Roster, r.options.History.isOwn
	for _, l := range r.locations {
		earlier, isCertain := l.filledColumn, l.isCertain
		if !slices.ContainsFunc(l.columns, column.Is) {
			continue
		}
		isUnknown := earlier.Assignment == "" // see migrateScaleTag
		switch isSame := earlier.Assignment == r.Assignment; {
		case isCertain && isSame && (isOwn || earlier.compare(roster, column).same > 0):
			return earlier
		case isCertain && isOwn && (earlier.remainsIn(roster, column) || isUnknown || !roster.HasScores(column)):
			other = earlier
		case isCertain && !isOwn && !isUnknown && r.options.Column != "" && earlier.Heading == column.Heading &&
			earlier.compare(roster, column).margin() > 0:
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
	return r.Column != nil && r.earlier.Assignment == r.Assignment && r.earlier.remainsIn(r.options.Roster, *r.Column)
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
