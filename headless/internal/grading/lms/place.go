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
	c, err := r.existingColumn(index, p.Heading)
	return c, err == nil
}

// ColumnAt returns the column that has a place's letter, whatever its heading is now.
func (r *Roster) ColumnAt(p Place) (c Column, found bool) {
	index, hasLetter := parseColumnLetter(p.Letter)
	if !hasLetter || index >= len(r.header) || r.IsOnOtherSheet(p) {
		return Column{}, false
	}
	c, err := r.existingColumn(index, r.header[index])
	return c, err == nil
}

// Is reports whether two columns of a roster are the same one.
func (c Column) Is(other Column) bool { return c.index == other.index && c.New == other.New }

// Copies reports whether a gradebook that is made from the roster has a column, although its scores go elsewhere.
func (r *Roster) Copies(c Column) bool {
	return r.sheet != nil || slices.Contains(r.keptColumns(), c.index)
}
