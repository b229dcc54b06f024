package workbook

// This file finds where a list of students ends. A spreadsheet sorts only as far as the list's table or filter or,
// without one, the first empty column. Scores beyond that would end up beside other students.

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/locale"
)

// list is the part of a sheet from the students' headings down to the last student.
type list struct {
	sheet       *Sheet
	top, bottom int
	students    []int  // their rows
	left        int    // the first column that identifies them
	reserved    []area // the ranges whose cells are in use even if they are blank
}

func (s *Sheet) list(e Edit) list {
	students := s.withoutFooter(e.Rows, e.Labels)
	return list{
		sheet: s, top: e.HeaderRow, bottom: slices.Max(students), students: students,
		left: slices.Min(e.Labels), reserved: s.reserved(e.HeaderRow),
	}
}

// withoutFooter drops the rows that only look like students, such as a line for a signature. Those come last, after
// a gap, and have fewer names and identifiers than a student.
func (s *Sheet) withoutFooter(rows, labels []int) []int {
	last, most := 0, 0
	for i, row := range rows {
		count := 0
		for _, column := range labels {
			if s.hasText(row, column) {
				count++
			}
		}
		if count >= most || row == rows[last]+1 {
			last, most = i, max(most, count)
		}
	}
	return rows[:last+1]
}

// reserved returns the ranges of array formulas, tables and merged cells. It leaves out titles and dividers, which
// are merged from the first column on, and are often wider than the list.
func (s *Sheet) reserved(headerRow int) []area {
	areas := slices.Clone(s.arrays)
	for _, t := range s.sortables {
		if t.isTable() {
			areas = append(areas, t.Area)
		}
	}
	merged, _ := s.book.GetMergeCells(s.Name, true) // Save reports an error
	for _, cells := range merged {
		var a area
		_ = a.UnmarshalText([]byte(cells.GetStartAxis() + ":" + cells.GetEndAxis()))
		if a.left > 0 || a.hasRows(headerRow, headerRow) {
			areas = append(areas, a)
		}
	}
	return areas
}

func (s *Sheet) hasText(row, column int) bool { return strings.TrimSpace(s.stored(row, column)) != "" }

func (s *Sheet) isFilled(row, column int) bool {
	return s.hasText(row, column) || s.HasFormula(row, column)
}

// NextColumn returns the place for a new column: the first empty one after the students' columns. Those include
// everything in their table or filter. Without either, they also include further scores behind a spacer column.
// The edit's own Column is ignored.
func (s *Sheet) NextColumn(e Edit) int {
	e.Column, e.IsNew = -1, true
	l, sortables, last := s.list(e), s.toJoin(e), slices.Max(e.Labels)
	for _, t := range sortables {
		for column := last + 1; column <= min(t.Area.right, s.width); column++ {
			if l.isUsed(column) {
				last = column
			}
		}
	}
	next := l.firstEmpty(last + 1)
	for len(sortables) == 0 && l.hasScoresAfter(next) {
		next = l.firstEmpty(next + 1)
	}
	return next
}

func (l list) firstEmpty(from int) int {
	for l.isUsed(from) {
		from++
	}
	return from
}

func (l list) isUsed(column int) bool {
	_, ok := l.usedRow(column)
	return ok
}

// usedRow returns the first row in which a column is in use. Titles above the list and totals below it do not count.
func (l list) usedRow(column int) (row int, ok bool) {
	if l.hasUpperHeading(column) {
		return l.top - 1, true
	}
	for row := l.top; row <= l.bottom; row++ {
		isReserved := slices.ContainsFunc(l.reserved, func(a area) bool { return a.hasCell(row, column) })
		if isReserved || l.sheet.isFilled(row, column) {
			return row, true
		}
	}
	return 0, false
}

// hasUpperHeading reports whether a column has a heading in the row above the others. If that row starts with a
// title, then text after a gap in it, such as a date, is not a heading.
func (l list) hasUpperHeading(column int) bool {
	above := l.top - 1
	hasTitle := l.sheet.hasText(above, 0) || l.sheet.hasText(above, l.left)
	return l.sheet.hasText(above, column) && (!hasTitle || l.sheet.hasText(above, column-1))
}

// block describes adjacent columns beside the list.
type block struct {
	width      int
	hasHeading bool
	filledRows int // among the students'
	// labelsItsRows is set if one column has text in each of the filled rows, as a grading scale or statistics do.
	labelsItsRows bool
}

// blockAfter returns the columns between an empty one and the next. Its width may be 0.
func (l list) blockAfter(empty int) block {
	end := l.firstEmpty(empty + 1)
	b, filledRows, mostTexts := block{width: end - empty - 1}, map[int]bool{}, 0
	for column := empty + 1; column < end; column++ {
		b.hasHeading = b.hasHeading || l.sheet.isFilled(l.top, column) || l.hasUpperHeading(column)
		texts := 0
		for _, row := range l.students {
			if l.sheet.isFilled(row, column) {
				filledRows[row] = true
			}
			if l.sheet.hasTypedText(row, column) {
				texts++
			}
		}
		mostTexts = max(mostTexts, texts)
	}
	b.filledRows, b.labelsItsRows = len(filledRows), mostTexts == len(filledRows)
	return b
}

// hasScoresAfter reports whether an empty column is only a spacer: those after it have a heading, and values for most
// students.
func (l list) hasScoresAfter(empty int) bool {
	b := l.blockAfter(empty)
	return b.hasHeading && 2*b.filledRows > len(l.students) && !b.labelsItsRows
}

// checkGap fails if a new column would connect the list to a table of its own, such as a grading scale. Sorting the
// students would then shuffle that too.
func (s *Sheet) checkGap(e Edit) error {
	isSortedApart := slices.ContainsFunc(s.sortables, func(t sortable) bool {
		return t.Area.hasRows(e.HeaderRow, e.HeaderRow) && slices.ContainsFunc(e.Labels, t.Area.hasColumn)
	})
	if !e.IsNew || isSortedApart {
		return nil
	}
	l := s.list(e)
	b := l.blockAfter(e.Column)
	if b.width < 2 || b.filledRows < 2 || !b.labelsItsRows {
		return nil
	}
	row, _ := l.usedRow(e.Column + 1)
	return locale.NewMessage("grade.noGap", "column", columnName(e.Column), "cell", address(row, e.Column+1))
}

// hasTypedText reports whether a cell has something other than a number or a formula.
func (s *Sheet) hasTypedText(row, column int) bool {
	_, err := strconv.ParseFloat(s.stored(row, column), 64)
	return err != nil && s.hasText(row, column) && !s.HasFormula(row, column)
}
