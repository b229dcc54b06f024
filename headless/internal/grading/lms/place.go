package lms

// This file finds the column that an earlier run has filled, in a roster that may have been edited since.

import (
	"slices"
	"strings"
)

// Place says where a column is.
type Place struct {
	Sheet   string `json:"sheet,omitempty"` // empty in a CSV file
	Heading string `json:"heading"`
	Letter  string `json:"letter,omitempty"` // as in "C:C"; it counts only if the heading is blank or repeated
}

// Place returns the place of one of the roster's columns.
func (r *Roster) Place(c Column) Place {
	return Place{Sheet: r.Source.Sheet, Heading: c.Heading, Letter: columnLetter(c.index)}
}

// IsOnOtherSheet reports whether the roster is a workbook in which a place is on a sheet that was not read.
func (r *Roster) IsOnOtherSheet(p Place) bool {
	return r.sheet != nil && slices.Contains(r.Source.OtherSheets, p.Sheet)
}

// IsDefaultSheet reports whether the roster is a workbook whose sheet the instructor has not chosen.
func (r *Roster) IsDefaultSheet() bool { return r.sheet != nil && r.sheet.IsDefault }

// FindColumn returns the column at a place, if the roster has it.
func (r *Roster) FindColumn(p Place) (c Column, found bool) {
	if r.IsOnOtherSheet(p) {
		return Column{}, false
	}
	heading := strings.TrimSpace(p.Heading)
	_, matches := r.columnsTitled(heading)
	index, hasLetter := parseColumnLetter(p.Letter)
	switch {
	case heading != "" && len(matches) == 1:
		index = matches[0]
	case !hasLetter || !slices.Contains(matches, index):
		return Column{}, false
	}
	c, err := r.existingColumn(index, r.headingAt(index))
	return c, err == nil
}

// ColumnsWithScores returns the columns that have a number for a student, among those with a wanted heading.
func (r *Roster) ColumnsWithScores(isWanted func(heading string) bool) (columns []Column) {
	for index := range r.header {
		if !isWanted(r.columnName(index)) {
			continue
		}
		if c, err := r.existingColumn(index, r.headingAt(index)); err == nil && r.HasScores(c) {
			columns = append(columns, c)
		}
	}
	return columns
}

// Heading returns a column's heading on one line, or its letter if it has no heading.
func (r *Roster) Heading(c Column) string {
	if c.New {
		return strings.Join(strings.Fields(c.Heading), " ")
	}
	return r.columnName(c.index)
}

// UnusedHeadings returns the Heading of each column that would identify students only if --match-column named it.
func (r *Roster) UnusedHeadings() (headings []string) {
	used := r.labelColumns()
	for index := range r.header {
		isFilled := slices.ContainsFunc(r.rows, func(row []string) bool { return hasTextAt(row, index) })
		if isFilled && !slices.Contains(used, index) {
			headings = append(headings, r.columnName(index))
		}
	}
	return headings
}

// OtherHeadings returns the Heading of each column but c, in a gradebook that has its scores in target.
func (r *Roster) OtherHeadings(c, target Column) (headings []string) {
	for index := range r.header {
		if index != c.index && index != target.index && r.Copies(Column{index: index}) {
			headings = append(headings, r.columnName(index))
		}
	}
	if !c.Is(target) {
		headings = append(headings, r.Heading(target))
	}
	return headings
}

// MatchColumns returns the Heading of each column that the instructor has named with --match-column.
func (r *Roster) MatchColumns() []string { return r.columnNames(r.matchColumns) }

// Choice returns an argument for --column that chooses an existing column.
func (r *Roster) Choice(c Column) string {
	if _, matches := r.columnsTitled(r.Heading(c)); slices.Equal(matches, []int{c.index}) {
		return r.Heading(c)
	}
	return columnLetter(c.index)
}

// Is reports whether two columns of a roster are the same one.
func (c Column) Is(other Column) bool { return c.index == other.index && c.New == other.New }

// Copies reports whether a gradebook that is made from the roster has a column, although its scores go elsewhere.
func (r *Roster) Copies(c Column) bool {
	return r.sheet != nil || slices.Contains(r.keptColumns(), c.index)
}
