package lms

// This file fills scores into a roster, producing a file that its LMS can import.

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// Scores are the results of one assignment. Its maps are indexed like Roster.Students.
type Scores struct {
	Title     string
	MaxPoints int
	Points    map[int]int
	Comments  map[int]string // one line each, for a Moodle worksheet
}

// Gradebook returns the roster with the scores in a column, in the roster's own encoding and dialect.
// Students without a score, and those with a [Roster.Mark], keep the value they had.
func (r *Roster) Gradebook(target Column, scores Scores) ([]byte, error) {
	// The new column is always appended, and dropped again below unless it is the target.
	rows := [][]string{append(slices.Clone(r.header), target.Heading)}
	if r.pointsPossible != nil {
		maximum := fmt.Sprint(cmp.Or(target.Maximum, float64(scores.MaxPoints)))
		rows = append(rows, append(slices.Clone(r.pointsPossible), maximum))
	}
	for i, row := range r.rows {
		row = append(slices.Clone(row), "")
		if points, ok := scores.Points[i]; ok && r.Mark(target, i) == "" {
			row[target.index] = target.format(points, scores.MaxPoints)
			if r.worksheet != nil {
				r.worksheet.comment(row, scores.Title, scores.Comments[i])
			}
		}
		rows = append(rows, row)
	}
	columns := append(r.keptColumns(), target.index)
	slices.Sort(columns)
	columns = slices.Compact(columns)
	for i, row := range rows {
		rows[i] = nil
		for _, column := range columns {
			rows[i] = append(rows[i], row[column])
		}
	}
	return r.dialect.format(rows)
}

var excused = regexp.MustCompile(`(?i)^(ex|excused|exempt(ed)?)$`)

// Mark returns the text that a student has in a column instead of a number, such as Canvas's EX for
// excused, or "". It records a decision of the instructor's, which a score must not undo.
func (r *Roster) Mark(c Column, student int) string {
	if c.New {
		return ""
	}
	cell := strings.TrimSpace(r.rows[student][c.index])
	// Blackboard fills in statuses of its own, such as "Needs Grading", and translates them.
	if !strings.ContainsFunc(cell, unicode.IsLetter) || r.isBlackboard() && !excused.MatchString(cell) {
		return ""
	}
	return cell
}

func (r *Roster) isBlackboard() bool {
	return slices.ContainsFunc(r.header, blackboardMaximum.MatchString)
}

// keptColumns returns the columns to copy. Canvas, Blackboard and Brightspace import every assignment
// in a file, so copying the others would undo any grading done since the roster was exported.
func (r *Roster) keptColumns() []int {
	if r.keyPrefix == canvasKey || r.isBlackboard() {
		return append(r.identityColumns(), r.columns("integrationid", "rootaccount", "section")...)
	}
	var kept []int
	for i, heading := range r.header {
		if !brightspaceMaximum.MatchString(heading) {
			kept = append(kept, i)
		}
	}
	return kept
}
