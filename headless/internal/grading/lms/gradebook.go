package lms

// This file fills scores into a roster, producing a file that its LMS can import.

import (
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

var (
	// columnSuffix matches what follows an assignment's title in Canvas, "Homework (123)", and in
	// Blackboard, "Homework [Total Pts: 20 Score] |123".
	columnSuffix      = regexp.MustCompile(` \(\d+\)$| *(\[[^\[]*\] *)?\|\d+$`)
	blackboardMaximum = regexp.MustCompile(`\[[^\[\d]*([\d.,]+)[^\[]*\] *\|\d+$`)
)

// Scores are the results of one assignment.
type Scores struct {
	Title     string
	MaxPoints int
	Points    map[int]int // by index into Roster.Students
}

// Gradebook returns the roster with a column of scores, in the roster's own encoding and dialect.
// If the assignment already has a column, scores are scaled to that column's maximum, and students
// without a score keep the value they had.
func (r *Roster) Gradebook(scores Scores) ([]byte, error) {
	target, err := r.scoreColumn(scores.Title)
	if err != nil {
		return nil, err
	}
	// The new column is always appended, and dropped again below unless it is the target.
	rows := [][]string{append(slices.Clone(r.header), scores.Title)}
	if r.pointsPossible != nil {
		rows = append(rows, append(slices.Clone(r.pointsPossible), strconv.Itoa(scores.MaxPoints)))
	}
	for i, row := range r.rows {
		row = append(slices.Clone(row), "")
		if points, ok := scores.Points[i]; ok {
			row[target] = scale(points, scores.MaxPoints, r.maximum(row, target))
		}
		rows = append(rows, row)
	}
	columns := append(r.keptColumns(), target)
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

// scoreColumn returns the index of an assignment's column, or len(r.header) if it has none.
func (r *Roster) scoreColumn(title string) (int, error) {
	if grade := r.column("grade", "成绩"); r.keyPrefix == moodleKey && grade >= 0 {
		return grade, nil
	}
	found := len(r.header)
	for i, heading := range r.header {
		switch {
		case heading != title && !strings.EqualFold(columnSuffix.ReplaceAllString(heading, ""), title):
		case slices.Contains(r.identityColumns(), i):
			return 0, fmt.Errorf("column %q identifies students and cannot hold scores", heading)
		case found < len(r.header):
			return 0, fmt.Errorf("columns %q and %q both match %q", r.header[found], heading, title)
		default:
			found = i
		}
	}
	return found, nil
}

// keptColumns returns the columns to copy. Canvas and Blackboard import every assignment in a file,
// so copying the others would undo any grading done since the roster was exported.
func (r *Roster) keptColumns() []int {
	if r.keyPrefix == canvasKey || slices.ContainsFunc(r.header, blackboardMaximum.MatchString) {
		return append(r.identityColumns(), r.columns("integrationid", "rootaccount", "section")...)
	}
	all := make([]int, len(r.header))
	for i := range all {
		all[i] = i
	}
	return all
}

// maximum returns the full score of a column as the LMS wrote it, or "".
func (r *Roster) maximum(row []string, column int) string {
	if column == len(r.header) {
		return ""
	}
	if r.pointsPossible != nil {
		return r.pointsPossible[column]
	}
	if match := blackboardMaximum.FindStringSubmatch(r.header[column]); match != nil {
		return match[1]
	}
	return r.cell(row, "maximumgrade", "最高成绩", "最高分")
}

// localizedNumber splits numbers like 1,000.00 and 100,00 at the decimal separator.
var localizedNumber = regexp.MustCompile(`^([\d.,]+?)(?:([.,])(\d\d?|\d{4,}))?$`)

// scale converts points to a share of maximum, whose decimal separator it adopts.
func scale(points, maxPoints int, maximum string) string {
	match := localizedNumber.FindStringSubmatch(strings.TrimSpace(maximum))
	if match == nil {
		return strconv.Itoa(points)
	}
	whole := strings.NewReplacer(",", "", ".", "").Replace(match[1])
	full, err := strconv.ParseFloat(whole+"."+match[3], 64)
	if err != nil || full == 0 || maxPoints == 0 {
		return strconv.Itoa(points)
	}
	score := strconv.FormatFloat(math.Round(100*full*float64(points)/float64(maxPoints))/100, 'f', -1, 64)
	if match[2] == "," {
		return strings.Replace(score, ".", ",", 1)
	}
	return score
}
