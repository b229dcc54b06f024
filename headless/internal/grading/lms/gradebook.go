package lms

// This file fills scores into a roster, producing a file that its LMS can import.

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"controllerscope/headless/internal/grading/workbook"
)

// Scores are the results of one assignment. Its maps are indexed like Roster.Students.
type Scores struct {
	Title     string
	MaxPoints int
	Points    map[int]int
	Comments  map[int]string // one line each, for a Moodle worksheet
}

// Gradebook returns the roster as CSV with the scores in a column, in the roster's own encoding and dialect.
// Students without a score keep the value they had.
func (r *Roster) Gradebook(target Column, scores Scores) ([]byte, error) {
	columns := r.gradebookColumns(target)
	var dependents map[int]string
	if r.sheet != nil {
		// The scores, names and IDs have been loaded already. Other cells are copied as the workbook displays them.
		isLoaded := func(column int) bool {
			return column == target.index || slices.Contains(r.namingColumns(), column)
		}
		r.loadCells(slices.DeleteFunc(slices.Clone(columns), isLoaded), r.sheet.Displayed)
		var err error
		if dependents, err = r.sheet.Dependents(r.edit(target, scores)); err != nil {
			return nil, r.Refusal(err)
		}
	}

	var table [][]string
	for i, row := range r.filledRows(target, scores, dependents) {
		var cells []string
		for _, column := range columns {
			// Only the instructor writes headings, scores and comments, and the LMS would show an escape.
			// Any other cell may have come from a student.
			cell := row[column]
			isTrusted := i == 0 || column == target.index || r.worksheet.isComment(column)
			if !isTrusted {
				cell = escapeFormulas(cell)
			}
			cells = append(cells, cell)
		}
		table = append(table, cells)
	}
	return r.dialect.format(table)
}

// gradebookColumns returns the indexes of the roster's columns that the CSV gradebook has, in order.
func (r *Roster) gradebookColumns(target Column) []int {
	columns := append(r.keptColumns(), target.index)
	slices.Sort(columns)
	return slices.Compact(columns)
}

// MovedLetter returns the letter that a column has in the CSV gradebook, if it was chosen by another letter.
func (r *Roster) MovedLetter(target Column) (letter string, hasMoved bool) {
	letter = columnLetter(slices.Index(r.gradebookColumns(target), target.index))
	return letter, target.letter != "" && target.letter != letter
}

// filledRows returns copies of the header and of the rows that go in the CSV gradebook, with the scores filled in.
// Each has all of its columns, and one more in case the target is new.
func (r *Roster) filledRows(target Column, scores Scores, dependents map[int]string) [][]string {
	header := append(slices.Clone(r.header), "")
	header[target.index] = target.Heading
	rows := [][]string{header}
	for i := r.Source.HeaderRow; i < len(r.table); i++ {
		row := append(slices.Clone(r.table[i]), "")
		student, isStudent := slices.BinarySearch(r.rowIndexes, i)
		switch {
		case isStudent:
			r.fillRow(row, student, target, scores, dependents)
		case i == r.pointsPossible:
			if target.New {
				row[target.index] = target.formatNumber(target.Maximum)
			}
		case !r.isCopied(i):
			continue
		}
		rows = append(rows, row)
	}
	return rows
}

// isCopied reports whether a row without a student goes in the CSV gradebook. Further headings and statistics do, if
// the roster is the instructor's own CSV file. An LMS would try to import them, and a workbook has its own copy.
func (r *Roster) isCopied(index int) bool {
	isOwnCSV := r.sheet == nil && r.keyPrefix == ""
	isHeading := index < r.rowIndexes[0] && r.isInBody(index)
	return isOwnCSV && (isHeading || slices.Contains(r.statisticsRows, index))
}

// fillRow puts a student's score in a copy of their row. dependents has the new values of formulas, by row.
func (r *Roster) fillRow(row []string, student int, target Column, scores Scores, dependents map[int]string) {
	isUncalculated := r.sheet != nil && strings.HasPrefix(row[target.index], "=")
	if isUncalculated || target.New { // a workbook's footer may reach into a new column
		row[target.index] = ""
	}
	if value, ok := dependents[r.rowIndexes[student]]; ok {
		row[target.index] = value
	}
	points, ok := scores.Points[student]
	if !ok {
		return
	}
	if !r.hasFormula(target, student) {
		row[target.index] = target.Format(points, scores.MaxPoints)
	}
	if r.worksheet != nil {
		r.worksheet.setComment(row, scores.Title, scores.Comments[student])
	}
}

// Workbook returns the instructor's workbook with the scores in a column, or nil if the roster is not one.
func (r *Roster) Workbook(target Column, scores Scores) ([]byte, error) {
	if r.sheet == nil {
		return nil, nil
	}
	data, err := r.sheet.Save(r.edit(target, scores))
	return data, r.Refusal(err)
}

// IsCalculatedManually reports whether the roster is a workbook whose totals do not follow new scores on their own.
func (r *Roster) IsCalculatedManually() bool { return r.sheet != nil && r.sheet.IsCalculatedManually() }

// edit returns the change to a workbook that puts the scores in a column.
func (r *Roster) edit(target Column, scores Scores) workbook.Edit {
	values := map[int]any{}
	if target.New && r.pointsPossible > 0 {
		values[r.pointsPossible] = target.Maximum
	}
	for student, points := range scores.Points {
		score := target.Scale(points, scores.MaxPoints)
		// Leave a cell alone if it has the score already, because it may have it with more digits.
		old, isNumber := r.parseNumber(r.cell(target, student))
		hasSameScore := isNumber && round(old) == score
		if !hasSameScore && !r.hasFormula(target, student) {
			values[r.rowIndexes[student]] = score
		}
	}
	return workbook.Edit{
		Column: target.index, Values: values, IsNew: target.New, Heading: target.Heading,
		HeaderRow: r.Source.HeaderRow - 1, Rows: r.rowIndexes, Labels: append(r.namingColumns(), r.labelColumns()...),
	}
}

func (r *Roster) hasFormula(c Column, student int) bool {
	return r.sheet != nil && r.sheet.HasFormula(r.rowIndexes[student], c.index)
}

func (r *Roster) cell(c Column, student int) string {
	if c.New {
		return ""
	}
	return strings.TrimSpace(r.rows[student][c.index])
}

// Score returns the number in a student's cell, if it has one, rounded as a new score is.
func (r *Roster) Score(c Column, student int) (score float64, ok bool) {
	value, isNumber := r.parseNumber(r.cell(c, student))
	return round(value), isNumber
}

// IsBlank reports whether a student's cell has neither a score nor a mark.
func (r *Roster) IsBlank(c Column, student int) bool {
	cell := r.cell(c, student)
	return cell == "" || cell == "-"
}

// HasScores reports whether any student's cell has a number.
func (r *Roster) HasScores(c Column) bool {
	for student := range r.Students {
		if _, ok := r.Score(c, student); ok {
			return true
		}
	}
	return false
}

// HasNote reports whether a note is attached to a student's cell.
func (r *Roster) HasNote(c Column, student int) bool {
	return r.sheet != nil && r.sheet.HasNote(r.rowIndexes[student], c.index)
}

// Conflict is what writing a score would destroy.
type Conflict int

// The kinds of conflict.
const (
	NoConflict Conflict = iota // the cell is blank, has a status that the LMS wrote, or has the same score
	OtherScore                 // a different score, which may include a penalty
	Mark                       // text instead of a number, such as Canvas's EX for excused
	Formula                    // a formula with another value, which may apply a penalty
)

// blackboardMark matches the text in a Blackboard cell that is known to be the instructor's.
var blackboardMark = regexp.MustCompile(`(?i)^(ex|excused|exempt(ed)?|[a-f][-+]?)$`)

// Conflict returns a student's cell, and how it conflicts with the given score.
func (r *Roster) Conflict(c Column, student, points, maxPoints int) (string, Conflict) {
	cell := r.cell(c, student)
	value, isNumber := r.parseNumber(cell)
	hasDigit := strings.ContainsFunc(cell, unicode.IsDigit)
	hasLetter := strings.ContainsFunc(cell, unicode.IsLetter)
	// Blackboard fills in statuses of its own, and translates them. "Needs Grading(8.00)" has a score too.
	hasStatus := hasLetter && r.isBlackboard() && !blackboardMark.MatchString(cell)
	switch {
	case isNumber && round(value) == c.Scale(points, maxPoints):
		return cell, NoConflict
	case r.hasFormula(c, student):
		return cell, Formula
	case r.IsBlank(c, student), hasStatus && !hasDigit:
		return cell, NoConflict
	case hasDigit && (hasStatus || !hasLetter):
		return cell, OtherScore
	}
	return cell, Mark
}

// IsExport reports whether the roster is from an LMS that takes one assignment's scores in each file to import.
func (r *Roster) IsExport() bool {
	return r.keyPrefix != "" || r.isBlackboard() || slices.ContainsFunc(r.header, brightspaceMaximum.MatchString)
}

func (r *Roster) isBlackboard() bool {
	return slices.ContainsFunc(r.header, blackboardMaximum.MatchString)
}

// keptColumns returns the columns to copy. Canvas, Blackboard and Brightspace import every assignment
// in a file, so copying the others would undo any grading done since the roster was exported.
func (r *Roster) keptColumns() []int {
	if r.keyPrefix == canvasKey {
		return append(r.identityColumns(), r.headings.columns("integrationid", "rootaccount", "section")...)
	}
	if r.sheet != nil && r.worksheet == nil && !r.isBlackboard() { // the workbook has the rest
		return append(r.namingColumns(), r.headings.columns("endoflineindicator")...) // for Brightspace
	}
	kept := r.identityColumns()
	for i, heading := range r.header {
		if blackboardMaximum.MatchString(heading) { // in any language, the student's details come first
			break
		}
		if !brightspaceMaximum.MatchString(heading) {
			kept = append(kept, i)
		}
	}
	return kept
}
