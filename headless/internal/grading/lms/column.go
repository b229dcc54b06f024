package lms

// This file decides which column of a roster receives the scores, and on what scale.

import (
	"cmp"
	"math"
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
	// localizedNumber splits numbers like 1,000.00 and 100,00 at the decimal separator.
	localizedNumber = regexp.MustCompile(`^([\d.,]+?)(?:([.,])(\d\d?|\d{4,}))?$`)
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
	if err == nil && r.sheet != nil { // so that nobody waits for the grading to find out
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

// columnAt returns a new column with the title if the one at the index is empty.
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
	heading := r.header[index]
	for _, row := range r.otherHeaders() {
		if strings.TrimSpace(heading) == "" && index < len(row) {
			heading = row[index]
		}
	}
	c, err := r.existingColumn(index, heading)
	isUsed := func(row []string) bool { return index < len(row) && hasText(row[index:index+1]) }
	if err == nil && strings.TrimSpace(heading) == "" && !slices.ContainsFunc(r.table[r.Source.HeaderRow:], isUsed) {
		return r.newColumn(index, title), nil
	}
	return c, err
}

// columnTitled returns a new column if none has the title. A Moodle worksheet cannot take new columns, so there it
// returns the grade column instead.
func (r *Roster) columnTitled(title string) (Column, error) {
	header, matches := r.columnsTitled(title)
	if len(matches) == 0 && r.worksheet != nil {
		header, matches = r.header, []int{r.worksheet.grade}
	}
	if len(matches) == 0 {
		return r.newColumn(r.nextColumn(), title), nil
	}
	var headings, flags []string
	for _, index := range matches {
		headings = append(headings, strconv.Quote(header[index]))
		if !r.identifiesStudents(index) {
			flags = append(flags, "--column "+columnLetter(index))
		}
	}
	if last := len(matches) - 1; last > 0 && len(flags) > 0 {
		return Column{}, locale.NewMessage("grade.severalColumns", "columns", strings.Join(headings[:last], ", "),
			"last", headings[last], "title", locale.Quoted(title), "flags", locale.Or(flags))
	}
	c, err := r.existingColumn(matches[0], header[matches[0]])
	if c.Maximum == 0 && !isTitle(strings.TrimSpace(c.Heading), title) {
		c.Maximum = c.StatedMaximum() // the instructor has not named these points, so another scale would surprise them
	}
	return c, err
}

func (r *Roster) identifiesStudents(column int) bool {
	return slices.Contains(r.namingColumns(), column) || slices.Contains(r.labelColumns(), column)
}

func (r *Roster) newColumn(index int, heading string) Column {
	return Column{Heading: heading, New: true, index: index, decimalComma: r.usesDecimalComma()}
}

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

// otherHeaders returns the rest of a header that takes several rows: those down to the first student, and the
// cells above its blank ones.
func (r *Roster) otherHeaders() [][]string {
	rows := slices.Clone(r.table[r.Source.HeaderRow:r.rowIndexes[0]])
	if r.Source.HeaderRow > 1 {
		above := pad(r.table[r.Source.HeaderRow-2], len(r.header))
		for i := range above {
			if i == 0 || r.headings[i] != "" {
				above[i] = ""
			}
		}
		rows = append(rows, above)
	}
	return rows
}

// usesDecimalComma follows the first decimal number among a column's own cells. Failing that, a semicolon
// between cells implies a decimal comma, unless the roster's numbers have points.
func (r *Roster) usesDecimalComma(own ...string) bool {
	if separators := decimalSeparators(own); separators != "" {
		return separators[0] == ','
	}
	separators := decimalSeparators(slices.Concat(r.table[r.Source.HeaderRow:]...))
	return r.dialect.separator == ';' && (separators == "" || strings.Contains(separators, ","))
}

// decimalSeparators returns the separator of each cell that is a decimal number.
func decimalSeparators(cells []string) string {
	var separators strings.Builder
	for _, cell := range cells {
		// A date such as 5.1.2027 is not a number.
		match := localizedNumber.FindStringSubmatch(strings.TrimSpace(cell))
		if match != nil && !strings.Contains(match[1], match[2]) {
			separators.WriteString(match[2])
		}
	}
	return separators.String()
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

func (r *Roster) parseNumber(text string) (value float64, ok bool) {
	match := localizedNumber.FindStringSubmatch(strings.TrimSpace(text))
	if match == nil {
		return 0, false
	}
	if value, err := strconv.ParseFloat(text, 64); err == nil && r.sheet != nil {
		return value, true // in a workbook, 2.125 is never two thousand
	}
	whole := strings.NewReplacer(",", "", ".", "").Replace(match[1])
	value, err := strconv.ParseFloat(whole+"."+match[3], 64)
	return value, err == nil
}

// Format converts points to the column's scale and decimal separator.
func (c Column) Format(points, maxPoints int) string {
	return c.formatNumber(c.scale(points, maxPoints))
}

func (c Column) scale(points, maxPoints int) float64 {
	return round(c.Maximum * float64(points) / float64(max(maxPoints, 1)))
}

func round(score float64) float64 { return math.Round(100*score) / 100 }

func (c Column) formatNumber(number float64) string {
	text := strconv.FormatFloat(number, 'f', -1, 64)
	if c.decimalComma {
		return strings.Replace(text, ".", ",", 1)
	}
	return text
}
