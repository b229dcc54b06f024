package lms

// This file finds a roster's row of headings. A title can have a heading's word, as in "Name,Prof. King", and so
// can a student, who may be called Sid. Wherever both readings are possible, the instructor is asked.

import (
	"slices"
	"strings"

	"controllerscope/core/locale"
)

// maxTitleRows is how far down the headings are looked for.
const maxTitleRows = 20

// candidate is a row that may have the headings.
type candidate struct {
	headings headings
	kinds    kinds
	cells    []string
	known    []int // the columns with a heading that identifies students
}

func (o RosterOptions) candidate(row []string) candidate {
	c, named := candidate{headings: newHeadings(row), kinds: newKinds(row), cells: row}, newHeadings(o.MatchColumns)
	for i, heading := range c.headings {
		if c.kinds[i] != unknown || heading != "" && named.has(heading) {
			c.known = append(c.known, i)
		}
	}
	return c
}

// isLikeName reports whether a column's heading can be a student's name or role too.
func (c candidate) isLikeName(column int) bool {
	return c.kinds[column] == studentName || c.headings[column] == "sid"
}

// findHeader returns the index of the row of headings. If no row has a known one, it is the first with text.
func (o RosterOptions) findHeader(rows [][]string) (int, error) {
	if o.HeaderRow > len(rows) || o.HeaderRow > 0 && !hasText(rows[o.HeaderRow-1]) {
		return 0, locale.NewMessage("grade.emptyHeader", "row", o.HeaderRow)
	} else if o.HeaderRow > 0 {
		return o.HeaderRow - 1, nil
	}
	index, header, hasStudents := slices.IndexFunc(rows, hasText), candidate{}, false
	for i, row := range rows[:min(len(rows), maxTitleRows+1)] {
		c := o.candidate(row)
		isStudent, isWider := header.readsAsStudent(c), len(filledCells(row)) > len(filledCells(header.cells))
		hasMore, isNamedTable := len(c.known) > len(header.known), isWider && slices.Contains(c.kinds, fullName)
		startsTable := isNamedTable ||
			!isStudent && (len(c.known) > 1 || hasMore || isWider || i > 0 && !hasText(rows[i-1]))
		switch {
		case len(c.known) == 0, c.labelsAddress(), isSameRow(row, header.cells), isStudent && !hasMore && !isNamedTable:
			hasStudents = hasStudents || isStudent
		case header.known == nil && c.mayBeStudent(rows, i):
			return 0, locale.NewMessage("grade.headerOrStudent", "row", i+1)
		case header.known == nil, startsTable && !hasStudents:
			index, header = i, c // any earlier candidate has no students under it, so it is a title
		default:
			return 0, locale.NewMessage("grade.twoHeaders", "first", index+1, "second", i+1)
		}
	}
	return index, nil
}

// readsAsStudent reports whether a later row has a name or an ID under these headings.
func (c candidate) readsAsStudent(later candidate) bool {
	return slices.ContainsFunc(c.known, func(i int) bool {
		return i < len(later.cells) && hasText(later.cells[i:i+1]) &&
			(!slices.Contains(later.known, i) || later.isLikeName(i))
	})
}

// labelsAddress reports whether the row is a title such as "Email,king@example.edu".
func (c candidate) labelsAddress() bool {
	return slices.ContainsFunc(c.known, func(i int) bool {
		return i+1 < len(c.cells) && strings.Contains(c.cells[i+1], "@")
	})
}

// mayBeStudent reports whether the first candidate, in row i, may be a student in a table whose headings are unknown.
// That takes words that students' cells have too, and a student number or a similar row.
func (c candidate) mayBeStudent(rows [][]string, i int) bool {
	if slices.ContainsFunc(c.known, func(k int) bool { return !c.isLikeName(k) && c.headings[k] != "email" }) {
		return false
	}
	isRepeated := i+1 < len(rows) && pad(rows[i+1], len(c.cells))[c.known[0]] == c.cells[c.known[0]]
	isAsWide := func(row []string) bool { return len(filledCells(row)) >= max(2, len(filledCells(c.cells))) }
	return isRepeated || slices.ContainsFunc(rows[:i], isAsWide) ||
		slices.ContainsFunc(c.cells, studentNumber.MatchString)
}

// isSameRow ignores empty cells at the end.
func isSameRow(a, b []string) bool {
	width := max(len(a), len(b))
	return slices.Equal(pad(a, width), pad(b, width))
}

func filledCells(row []string) []string {
	return slices.DeleteFunc(slices.Clone(row), func(cell string) bool { return strings.TrimSpace(cell) == "" })
}

func hasText(row []string) bool {
	return slices.ContainsFunc(row, func(cell string) bool { return strings.TrimSpace(cell) != "" })
}

// pad returns a copy of row that has the given number of cells.
func pad(row []string, cells int) []string {
	padded := make([]string, cells)
	copy(padded, row)
	return padded
}
