package lms

// This file finds a roster's row of headings. A known heading is not proof enough: it can also appear in a title
// above the table, as in "Name,Prof. King", or in the row of a student called Sid. If a row can be read either way,
// the roster is refused, and the instructor is asked for --header-row.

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

// candidate reads a row as if it were the header.
func (o RosterOptions) candidate(row []string) candidate {
	c := candidate{headings: newHeadings(row), kinds: newKinds(row), cells: row}
	matchHeadings := newHeadings(o.MatchColumns)
	for i, heading := range c.headings {
		isMatchColumn := heading != "" && matchHeadings.has(heading)
		if c.kinds[i] != unknown || isMatchColumn {
			c.known = append(c.known, i)
		}
	}
	return c
}

// isLikeName reports whether a column's heading can be a student's name or role too.
func (c candidate) isLikeName(column int) bool {
	return c.kinds[column] == studentName || c.headings[column] == "sid"
}

// findHeader returns the index of the row of headings.
func (o RosterOptions) findHeader(rows [][]string) (int, error) {
	if o.HeaderRow <= 0 {
		return o.searchForHeader(rows)
	}
	index := o.HeaderRow - 1
	if index >= len(rows) || !hasText(rows[index]) {
		return 0, locale.NewMessage("grade.emptyHeader", "row", o.HeaderRow)
	}
	return index, nil
}

// searchForHeader reads the first rows from the top. The first one with a known heading is taken for the header. A
// later one replaces it if it starts a table before any student was seen, because the earlier one was then a title.
// If no row has a known heading, the header is the first with text.
func (o RosterOptions) searchForHeader(rows [][]string) (int, error) {
	var header candidate // the best so far, if header.known is set
	index := slices.IndexFunc(rows, hasText)
	hasStudents := false // whether any row under header has been read as a student
	for i, row := range rows[:min(len(rows), maxTitleRows+1)] {
		c := o.candidate(row)
		isStudent := header.readsAsStudent(c)
		isWider := len(filledCells(row)) > len(filledCells(header.cells))
		hasMoreHeadings := len(c.known) > len(header.known)
		isWiderWithNames := isWider && slices.Contains(c.kinds, fullName)

		// Most rows are clearly not a new header.
		isOnlyStudent := isStudent && !hasMoreHeadings && !isWiderWithNames
		if len(c.known) == 0 || c.isEmailTitle() || isSameRow(row, header.cells) || isOnlyStudent {
			hasStudents = hasStudents || isStudent
			continue
		}

		if header.known == nil {
			if c.mayBeStudent(rows, i) {
				return 0, locale.NewMessage("grade.headerOrStudent", "row", i+1)
			}
		} else {
			followsBlankRow := !hasText(rows[i-1])
			looksLikeHeader := len(c.known) > 1 || hasMoreHeadings || isWider || followsBlankRow
			startsTable := isWiderWithNames || looksLikeHeader && !isStudent
			if hasStudents || !startsTable {
				return 0, locale.NewMessage("grade.twoHeaders", "first", index+1, "second", i+1)
			}
		}
		index, header = i, c
	}
	return index, nil
}

// readsAsStudent reports whether a later row has something that may be a name or an ID under these headings.
func (c candidate) readsAsStudent(later candidate) bool {
	for _, column := range c.known {
		isClearlyHeading := slices.Contains(later.known, column) && !later.isLikeName(column)
		if hasTextAt(later.cells, column) && !isClearlyHeading {
			return true
		}
	}
	return false
}

// isEmailTitle reports whether the row is a title such as "Email,king@example.edu".
func (c candidate) isEmailTitle() bool {
	return slices.ContainsFunc(c.known, func(i int) bool {
		return i+1 < len(c.cells) && strings.Contains(c.cells[i+1], "@")
	})
}

// mayBeStudent reports whether the first candidate, in row i, may instead be a student in a table whose real headings
// are unknown, as in "Ada,Student,20270108".
func (c candidate) mayBeStudent(rows [][]string, i int) bool {
	// Each of its known headings must be a word that a student's cell can have too.
	for _, column := range c.known {
		if !c.isLikeName(column) && c.headings[column] != "email" {
			return false
		}
	}
	// There must also be some sign that the row is in the middle of a table.
	column := c.known[0]
	isRepeatedBelow := i+1 < len(rows) && pad(rows[i+1], len(c.cells))[column] == c.cells[column]
	isAsWide := func(row []string) bool { return len(filledCells(row)) >= max(2, len(filledCells(c.cells))) }
	hasWideRowAbove := slices.ContainsFunc(rows[:i], isAsWide)
	hasStudentNumber := slices.ContainsFunc(c.cells, studentNumber.MatchString)
	return isRepeatedBelow || hasWideRowAbove || hasStudentNumber
}

// isSameRow reports whether two rows are equal, ignoring empty cells at the end.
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

// hasTextAt reports whether a row reaches a column, and is not blank there.
func hasTextAt(row []string, column int) bool {
	return column < len(row) && strings.TrimSpace(row[column]) != ""
}

// pad returns a copy of row that has the given number of cells.
func pad(row []string, cells int) []string {
	padded := make([]string, cells)
	copy(padded, row)
	return padded
}
