package grading

// This file puts the scores in the roster, and reports whatever could make them wrong in the LMS.

import (
	"fmt"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

// compareWithRoster decides which scores go in the gradebook, and reports those that the instructor may
// not want to count in full.
func (r *Results) compareWithRoster() {
	roster := r.options.Roster
	isHidden := roster != nil && roster.IsHidden(*r.Column)
	if isHidden {
		message := r.text("hiddenGrades", "column", r.Column.Name())
		r.Problems = append(r.Problems, Problem{Kind: HiddenGrades, File: gradebookFile, Message: oneLine(message)})
	}
	if roster != nil && r.options.IsSaved && roster.IsCalculatedManually() {
		r.note("manualCalculation")
	}
	if roster != nil {
		r.findOwnScores()
	}
	for i, s := range r.Students {
		if s.Status != Graded {
			continue
		}
		enrolled := roster != nil && i < len(roster.Students)
		lateFile := s.lateFile()
		isLateInRoster := enrolled && roster.IsLate(i)
		if lateFile != "" || isLateInRoster {
			s.report(Late, lateFile, r.text("late"))
		}
		if enrolled && roster.IsDraft(i) {
			s.report(Draft, "", r.text("draft"))
		}
		if enrolled && !isHidden {
			r.claimCell(i)
		}
		s.Status = Graded // reporting a problem has changed it, but none of these takes the score away
	}
}

// claimCell marks a student's score to go in their cell of the gradebook. If the cell records a decision of the
// instructor's, such as a penalty, it reports a problem instead.
func (r *Results) claimCell(index int) {
	s := r.Students[index]
	score := r.Column.Format(*s.Points, s.MaxPoints)
	cell, conflict := r.options.Roster.Conflict(*r.Column, index, *s.Points, s.MaxPoints)
	switch conflict {
	case lms.NoConflict:
		s.isInGradebook = true
	case lms.Mark:
		s.report(Excused, "", r.text("excused", "mark", cell))
	case lms.Formula:
		s.report(OtherScore, "", r.text("formula", "score", score))
	case lms.OtherScore:
		switch {
		case r.options.Overwrite:
			s.isInGradebook = true
			r.note("overwritten", "student", s.Label(), "old", oneLine(cell), "score", score)
		case r.raisesOwnScore(index):
			s.isInGradebook = true
			r.note("raised", "student", s.Label(), "old", oneLine(cell), "score", score)
		default:
			s.report(OtherScore, "", r.text("otherScore", "kept", cell, "score", score))
		}
	}
}

// raisesOwnScore reports whether a student has earned more than an earlier run wrote in their cell. A note on the cell
// may be the instructor's decision that the score stands.
func (r *Results) raisesOwnScore(index int) bool {
	s, roster := r.Students[index], r.options.Roster
	old, _ := roster.Score(*r.Column, index)
	return s.hasOwnScore && r.Column.Scale(*s.Points, s.MaxPoints) > old && !roster.HasNote(*r.Column, index)
}

// countScores returns how many of the roster's students have a score in the gradebook, and how many of those scores
// were in the roster already, and are not from this run.
func (r *Results) countScores() (all, kept int) {
	for i := range r.options.Roster.Students {
		switch _, hasScore := r.options.Roster.Score(*r.Column, i); {
		case r.Students[i].isInGradebook:
			all++
		case hasScore:
			all++
			kept++
		}
	}
	return all, kept
}

// lateFile returns the path of the student's first submission that Canvas has marked as late, or "".
func (s *Student) lateFile() string {
	for _, u := range s.uploads {
		if u.submission != nil && u.Owner != nil && u.Owner.Upload.Late {
			return u.Path
		}
	}
	return ""
}

// RosterSummary says which part of the roster's file was read, and lists what was not. It is empty without a roster.
func (r *Results) RosterSummary() []string {
	if r.Roster == nil {
		return nil
	}
	key := "roster"
	if r.Roster.Sheet != "" {
		key = "rosterSheet"
	}
	lines := []string{r.text(key, "count", len(r.options.Roster.Students), "sheet", r.Roster.Sheet,
		"row", r.Roster.HeaderRow)}
	if columns := r.Roster.Columns; len(columns) > 0 {
		lines = append(lines, r.text("identityColumns", "columns", quoteAll(columns)))
	}
	if others := r.Roster.OtherSheets; len(others) > 0 {
		lines = append(lines, r.text("otherSheets", "sheets", quoteAll(others)))
	}
	for _, skipped := range r.Roster.Skipped {
		lines = append(lines, r.text("skippedRow", "row", skipped.Number, "text", skipped.Text))
	}
	for i, line := range lines {
		lines[i] = oneLine(line)
	}
	return lines
}

func quoteAll(names []string) string { return "“" + strings.Join(names, "”, “") + "”" }

// ColumnSummary says which column of the gradebook has the scores, and on what scale. It is empty
// without a roster.
func (r *Results) ColumnSummary() string {
	if r.Column == nil {
		return ""
	}
	scaleKey := "scaled"
	if r.Column.Maximum == float64(r.MaxPoints) {
		scaleKey = "unscaled"
	}
	scale := r.text(scaleKey, "max", r.MaxPoints, "outOf", fmt.Sprint(r.Column.Maximum))
	key := "existingColumn"
	if r.Column.New {
		key = "newColumn"
	}
	return r.text(key, "column", oneLine(r.Column.Name()), "scale", scale)
}

// gradebook returns the roster with the totals filled in. Without a roster, it is the score table.
func (r *Results) gradebook() ([]byte, error) {
	if r.options.Roster == nil {
		return r.scoreTable()
	}
	return r.options.Roster.Gradebook(*r.Column, r.gradebookScores())
}

// workbook returns nil unless the roster is a workbook.
func (r *Results) workbook() ([]byte, error) {
	if r.options.Roster == nil {
		return nil, nil
	}
	return r.options.Roster.Workbook(*r.Column, r.gradebookScores())
}

func (r *Results) gradebookScores() lms.Scores {
	scores := lms.Scores{Title: r.Title, MaxPoints: r.MaxPoints, Points: map[int]int{}, Comments: map[int]string{}}
	for i, s := range r.Students {
		if s.isInGradebook {
			scores.Points[i] = *s.Points
			scores.Comments[i] = r.comment(s)
		}
	}
	return scores
}

// comment returns a student's points per exercise, on one line.
func (r *Results) comment(s *Student) string {
	var exercises []string
	for i, score := range s.Exercises {
		exercises = append(exercises, fmt.Sprintf("%s %d/%d", r.exerciseTitle(i), score.Points, score.MaxPoints))
	}
	return fmt.Sprintf("%d/%d (%s)", *s.Points, s.MaxPoints, strings.Join(exercises, " · "))
}
