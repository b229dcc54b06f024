package lms

// This file decides which column of a roster receives the scores, and on what scale.

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/locale"
)

var (
	blackboardMaximum  = regexp.MustCompile(`\[[^\[\d]*([\d.,]+)([^\[]*)\] *\|\d+$`)
	brightspaceMaximum = regexp.MustCompile(`<[^<]*MaxPoints:(\d+(?:[.,]\d+)?)[^<]*>$`)
	// notPoints matches the ways in which a Blackboard column can show something other than points.
	notPoints = regexp.MustCompile(`Percentage|Letter|Text|Complete`)
)

// Column is the place of an assignment's scores in a roster.
type Column struct {
	Heading string `json:"heading"`
	New     bool   `json:"new"` // the roster does not have it yet
	// Maximum is the value of a full score. It is 0 if the roster does not say, and the caller must then set it.
	Maximum float64 `json:"maximum"`

	index        int
	letter       string // set if the column was chosen by it
	decimalComma bool
}

// Name returns the heading, with the letter if the heading alone may not tell which column it is.
func (c Column) Name() string {
	if c.letter == "" || strings.TrimSpace(c.Heading) == "" {
		return cmp.Or(c.letter, c.Heading)
	}
	return c.Heading + " (" + c.letter + ")"
}

// Column returns the column that the instructor chose by its heading, its assignment's title or its letter, as in
// "F:F". Without a choice, it looks for the title. It fails if that matches several columns or one that identifies
// students, or if a workbook could not be saved with the column.
func (r *Roster) Column(choice, title string) (c Column, err error) {
	if index, ok := parseColumnLetter(choice); ok {
		c, err = r.columnAt(index, title)
		c.letter = columnLetter(index)
	} else {
		c, err = r.columnTitled(cmp.Or(choice, title))
	}
	if err == nil && r.sheet != nil { // try saving now, so that a failure does not come only after the grading
		_, err = r.sheet.Save(r.edit(c, Scores{}))
	}
	return c, err
}

// nextColumn returns the index for a new column.
func (r *Roster) nextColumn() int {
	if r.sheet == nil {
		return len(r.header)
	}
	return r.sheet.NextColumn(r.edit(Column{}, Scores{}))
}

// columnAt returns the column at an index. If it is empty, or just past the last one, it is a new column with the
// given title.
func (r *Roster) columnAt(index int, title string) (Column, error) {
	switch {
	case r.worksheet != nil && index != r.worksheet.grade:
		return Column{}, locale.NewMessage("grade.worksheetColumn", "column", columnLetter(r.worksheet.grade))
	case index > len(r.header):
		return Column{}, locale.NewMessage("grade.noColumn", "column", columnLetter(index),
			"next", columnLetter(len(r.header)))
	case index == len(r.header):
		return r.newColumn(index, title), nil
	}
	heading := r.headingAt(index)
	c, err := r.existingColumn(index, heading)
	if err != nil {
		return Column{}, err
	}
	isUsed := func(row []string) bool { return hasTextAt(row, index) }
	if strings.TrimSpace(heading) == "" && !slices.ContainsFunc(r.table[r.Source.HeaderRow:], isUsed) {
		return r.newColumn(index, title), nil
	}
	return c, nil
}

// headingAt returns a column's heading. One that is blank may be in another row of the header.
func (r *Roster) headingAt(index int) string {
	heading := r.header[index]
	for _, row := range r.otherHeaders() {
		if strings.TrimSpace(heading) == "" && index < len(row) {
			heading = row[index]
		}
	}
	return heading
}

// columnTitled returns the column that has a title, or a new column if none does. A Moodle worksheet cannot take new
// columns, so there it returns the grade column instead.
func (r *Roster) columnTitled(title string) (Column, error) {
	header, matches := r.columnsTitled(title)
	if len(matches) == 0 && r.worksheet != nil {
		header, matches = r.header, []int{r.worksheet.grade}
	}
	if len(matches) == 0 {
		return r.newColumn(r.nextColumn(), title), nil
	}
	canTakeScores := func(column int) bool { return !r.identifiesStudents(column) }
	if len(matches) > 1 && slices.ContainsFunc(matches, canTakeScores) {
		return Column{}, r.severalColumnsError(header, matches, title)
	}
	c, err := r.existingColumn(matches[0], header[matches[0]])
	if c.Maximum == 0 && !isTitle(strings.TrimSpace(c.Heading), title) {
		// "HW1" has found a heading such as "HW1 (10 pts)". The instructor may not have noticed those points, so treat
		// them like an LMS's maximum, which --out-of must agree with.
		c.Maximum = c.StatedMaximum()
	}
	return c, err
}

// severalColumnsError lists the columns that match a title, and the flags that would choose one.
func (r *Roster) severalColumnsError(header []string, columns []int, title string) error {
	var headings, flags []string
	for _, column := range columns {
		headings = append(headings, strconv.Quote(header[column]))
		if !r.identifiesStudents(column) {
			flags = append(flags, "--column "+columnLetter(column))
		}
	}
	last := len(headings) - 1
	return locale.NewMessage("grade.severalColumns", "columns", strings.Join(headings[:last], ", "),
		"last", headings[last], "title", locale.Quoted(title), "flags", locale.Or(flags))
}

func (r *Roster) identifiesStudents(column int) bool {
	return slices.Contains(r.namingColumns(), column) || slices.Contains(r.labelColumns(), column)
}

func (r *Roster) newColumn(index int, heading string) Column {
	return Column{Heading: heading, New: true, index: index, decimalComma: r.usesDecimalComma()}
}

// existingColumn loads the scores in a column, and returns it with its maximum and its decimal separator. It fails if
// the column identifies students.
func (r *Roster) existingColumn(index int, heading string) (Column, error) {
	if r.identifiesStudents(index) {
		return Column{}, locale.NewMessage("grade.identityColumn",
			"column", locale.Quoted(cmp.Or(heading, columnLetter(index))))
	}
	c := Column{Heading: heading, index: index}
	r.loadCells([]int{index}, r.sheet.Score)
	c.Maximum, _ = r.parseNumber(r.maximum(c.index))
	own := []string{r.maximum(c.index)}
	for _, row := range r.rows {
		own = append(own, row[c.index])
	}
	c.decimalComma = r.usesDecimalComma(own...)
	return c, nil
}

// otherHeaders returns the rest of a header that takes several rows. That is the rows between it and the first
// student, and then the row above it. Of that one, only the cells above blank headings are kept, and never the first.
func (r *Roster) otherHeaders() [][]string {
	rows := slices.Clone(r.table[r.Source.HeaderRow:r.rowIndexes[0]])
	header := r.Source.HeaderRow - 1
	if header == 0 {
		return rows
	}
	above := pad(r.table[header-1], len(r.header))
	for i := range above {
		if i == 0 || r.headings[i] != "" {
			above[i] = ""
		}
	}
	return append(rows, above)
}

// columnsTitled returns the columns that match a title best, and the row with their headings. It prefers whole
// headings, so that any one of several similar columns can be chosen.
func (r *Roster) columnsTitled(title string) (header []string, matches []int) {
	headers := append([][]string{r.header}, r.otherHeaders()...)
	for _, header := range headers {
		if matches := matchingColumns(header, title, isTitle); len(matches) > 0 {
			return header, matches
		}
		if matches := matchingColumns(header, title, isDecoratedTitle); len(matches) > 0 {
			return header, matches
		}
	}
	if r.worksheet != nil { // it has only one column for scores
		return nil, nil
	}
	for _, header := range headers {
		matches := slices.DeleteFunc(matchingColumns(header, title, isLikeTitle), r.identifiesStudents)
		if len(matches) > 0 {
			return header, matches
		}
	}
	return nil, nil
}

func matchingColumns(header []string, title string, isMatch func(heading, title string) bool) []int {
	var columns []int
	for i, heading := range header {
		if isMatch(strings.TrimSpace(heading), title) {
			columns = append(columns, i)
		}
	}
	return columns
}

// maximum returns the full score of a column as the LMS wrote it, or "".
func (r *Roster) maximum(column int) string {
	if r.pointsPossible > 0 {
		return r.table[r.pointsPossible][column]
	}
	if r.worksheet != nil && column == r.worksheet.grade {
		return r.worksheet.maximum
	}
	heading := r.header[column]
	if match := blackboardMaximum.FindStringSubmatch(heading); match != nil && !notPoints.MatchString(match[2]) {
		return match[1]
	}
	if match := brightspaceMaximum.FindStringSubmatch(heading); match != nil {
		return match[1]
	}
	return ""
}
