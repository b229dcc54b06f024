package lms

// This file parses class rosters.

import (
	"io"
	"slices"
	"strings"

	"controllerscope/core/input"
	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/workbook"
)

// Roster is a class list: a Canvas or Blackboard gradebook, a Moodle grading worksheet, or any table
// with a column of names or identifiers.
//
// Every row with text is the header, the points possible, one student, or listed in Source.Skipped.
type Roster struct {
	Students []Person
	Source   Source

	// The file.
	dialect   dialect
	sheet     *workbook.Sheet // nil for a CSV file
	table     [][]string      // the whole file; from the header on, the rows with text are equally wide
	worksheet *worksheet      // nil unless the roster is a Moodle grading worksheet
	keyPrefix string          // canvasKey or moodleKey if the rows have account keys, or else ""

	// The columns.
	header       []string // as written
	headings     headings // parallel to header, and normalized
	kinds        kinds    // parallel to header
	idColumns    []int    // those with IDs or email addresses
	matchColumns []int    // those that the instructor has named with --match-column

	// The rows. The first three slices are parallel to Students.
	rows           [][]string
	labels         [][]label
	rowIndexes     []int // where each student's row is in table
	pointsPossible int   // the index in table of Canvas's second header row, or 0
	statisticsRows []int // the indexes in table of rows such as "Average"

	// Indexes for finding a student.
	directory Directory
	byKey     map[string][]int // by Account.ID
}

// Source says which part of a file was read. Its rows count from 1.
type Source struct {
	Sheet       string   `json:"sheet,omitempty"`
	OtherSheets []string `json:"otherSheets,omitempty"`
	HeaderRow   int      `json:"headerRow"`
	Columns     []string `json:"columns"`           // those that identify students, by heading or letter
	Skipped     []Row    `json:"skipped,omitempty"` // those that have text, but no student
}

// Row is a row of a file, as a message quotes it.
type Row struct {
	Number int    `json:"row"`
	Text   string `json:"text"`
}

func newRow(index int, cells []string) *Row {
	return &Row{Number: index + 1, Text: strings.Join(filledCells(cells), ", ")}
}

// RosterOptions has what the instructor says about a roster.
type RosterOptions struct {
	Sheet        string   // a workbook's, or "" for the first visible one
	HeaderRow    int      // counting from 1, or 0 to look for it
	MatchColumns []string // further columns that identify students, by heading or as in "C:C"
}

// ReadRoster reads one sheet of an Excel workbook, or text in UTF-8 or UTF-16 that is separated by
// commas, semicolons or tabs.
func ReadRoster(file io.Reader, options RosterOptions) (*Roster, error) {
	data, err := input.Roster.ReadBytes(file)
	if err != nil {
		return nil, err
	}
	r := &Roster{dialect: spreadsheetDialect, byKey: map[string][]int{}}
	if !isZip(data) {
		if options.Sheet != "" {
			return nil, locale.NewMessage("grade.sheetOfText")
		}
		if r.table, r.dialect, err = readCSV(data, options); err != nil {
			return nil, err
		}
		return r, r.parse(options)
	}
	if r.sheet, err = workbook.Read(data, options.Sheet); err != nil {
		return nil, err
	}
	r.table = r.sheet.Rows
	r.Source = Source{Sheet: r.sheet.Name, OtherSheets: r.sheet.Others}
	if err := r.parse(options); err != nil {
		return nil, r.Refusal(err)
	}
	return r, nil
}

// Refusal adds to an error about a workbook which sheet was read, and how to choose another.
func (r *Roster) Refusal(err error) error {
	if r.sheet == nil || err == nil {
		return err
	}
	return r.sheet.Refusal(err)
}

// parse finds the header and the students in r.table.
func (r *Roster) parse(options RosterOptions) error {
	if !slices.ContainsFunc(r.table, hasText) {
		return locale.NewMessage("grade.emptyRoster")
	}
	header, err := options.findHeader(r.table)
	if err != nil {
		return err
	}
	if err := r.setHeader(header, options); err != nil {
		return err
	}

	r.loadCells(r.namingColumns(), r.sheet.Identifier)
	body, err := r.padBody()
	if err != nil {
		return err
	}
	if err := r.checkRepeatedHeadings(body, options); err != nil {
		return err
	}
	if r.idColumns == nil && body != nil { // no heading says "ID", but a column's cells may show that it has IDs
		r.idColumns = numberColumn(r.header, body)
		r.loadCells(r.idColumns, r.sheet.Identifier)
	}

	r.worksheet = r.findWorksheet(body)
	switch {
	case r.worksheet != nil: // its columns are known by position, so it needs no known heading
		r.keyPrefix = moodleKey
	case len(r.namingColumns()) == 0:
		return r.noHeadingError()
	case r.headings.areCanvas():
		r.keyPrefix = canvasKey
	}

	r.addRows()
	if len(r.Students) == 0 {
		return locale.NewMessage("grade.noStudents", "row", r.Source.HeaderRow)
	}
	r.directory = r.NewDirectory()
	r.Source.Columns = r.columnNames(r.labelColumns())
	return nil
}

// noHeadingError says that no column identifies students.
func (r *Roster) noHeadingError() error {
	return locale.NewMessage("grade.noHeading", "row", r.Source.HeaderRow)
}

// padBody makes each row in the body of r.table as wide as the header, and returns those rows. It fails if a row has
// text to the right of the last heading.
func (r *Roster) padBody() ([][]string, error) {
	var body [][]string
	width := len(r.header)
	for i := r.Source.HeaderRow; i < len(r.table); i++ {
		row := r.table[i]
		if len(row) > width && hasText(row[width:]) {
			if len(r.namingColumns()) == 0 { // the likelier mistake is that the wrong row was taken for the header
				return nil, r.noHeadingError()
			}
			return nil, locale.NewMessage("grade.extraCells", "row", i+1, "header", r.Source.HeaderRow)
		}
		if r.isInBody(i) {
			r.table[i] = pad(row, width)
			body = append(body, r.table[i])
		}
	}
	return body, nil
}

// setHeader takes the row at an index of r.table as the header, and finds the columns that identify students.
func (r *Roster) setHeader(index int, options RosterOptions) error {
	r.Source.HeaderRow = index + 1
	r.header = r.table[index]
	if r.sheet != nil {
		// In CSV, a cell beyond the last heading suggests a stray separator. In a workbook, it is only a column
		// without a heading.
		r.header = r.sheet.Headings(index)
	}
	r.headings = newHeadings(r.header)
	r.kinds = newKinds(r.header)
	r.idColumns = r.kinds.columns(idKinds...)
	for _, choice := range options.MatchColumns {
		columns, err := r.findMatchColumns(choice)
		if err != nil {
			return err
		}
		r.matchColumns = append(r.matchColumns, columns...)
	}
	return nil
}

// findMatchColumns returns the columns that a --match-column flag names, by letter or by heading.
func (r *Roster) findMatchColumns(choice string) ([]int, error) {
	if column, isLetter := parseColumnLetter(choice); isLetter {
		if column >= len(r.header) {
			return nil, locale.NewMessage("grade.noMatchLetter", "column", choice)
		}
		return []int{column}, nil
	}
	heading := normalizeHeading(choice)
	if heading == "" || !r.headings.has(heading) {
		return nil, locale.NewMessage("grade.noMatchHeading", "row", r.Source.HeaderRow,
			"heading", locale.Quoted(choice))
	}
	return r.headings.columns(heading), nil
}

// checkRepeatedHeadings fails if two columns have the same name or ID heading but different cells. Students may then
// be listed side by side, two in a row.
func (r *Roster) checkRepeatedHeadings(body [][]string, options RosterOptions) error {
	hasNamesOrIDs := slices.ContainsFunc(r.kinds, func(k kind) bool { return k != unknown && k != email })
	for _, column := range options.candidate(r.header).known {
		first := r.headings.column(r.headings[column])
		if column == first {
			continue
		}
		if r.kinds[column] == email && hasNamesOrIDs {
			continue // a second address of the same student
		}
		differsFromFirst := func(row []string) bool {
			return hasTextAt(row, column) && !slices.Equal(words(row[column]), words(row[first]))
		}
		if slices.ContainsFunc(body, differsFromFirst) {
			return locale.NewMessage("grade.repeatedHeading", "row", r.Source.HeaderRow,
				"heading", locale.Quoted(r.header[column]))
		}
	}
	return nil
}

// isInBody reports whether a row is below the header, has text, and does not repeat the header for another section.
func (r *Roster) isInBody(index int) bool {
	row := r.table[index]
	return index >= r.Source.HeaderRow && hasText(row) && !isSameRow(row, r.table[r.Source.HeaderRow-1])
}

// loadCells replaces the cells of some columns below the header with the results of read. r.table starts out with
// the values that a workbook has stored, but an ID, a score and displayed text must each be read in their own way.
// For a CSV file, loadCells does nothing.
func (r *Roster) loadCells(columns []int, read func(row, column int) string) {
	if r.sheet == nil {
		return
	}
	for i := r.Source.HeaderRow; i < len(r.table); i++ {
		for _, column := range columns {
			if column < len(r.table[i]) {
				r.table[i][column] = read(i, column)
			}
		}
	}
}

// addRows adds the students in r.table, and lists the other rows that have text as skipped.
func (r *Roster) addRows() {
	for i, row := range r.table {
		isHeader := i == r.Source.HeaderRow-1
		if isHeader || !hasText(row) {
			continue
		}
		if r.isInBody(i) {
			r.addRow(i)
		} else { // a title, or a repetition of the header
			r.skipRow(i)
		}
	}
}

// addRow records a row of the body as a student, as the points possible, or as skipped.
func (r *Roster) addRow(index int) {
	labels := r.rowLabels(r.table[index])
	person := personWith(labels)
	switch {
	case person.Name == "Points Possible" && r.pointsPossible == 0:
		r.pointsPossible = index
	case r.sheet != nil && r.sheet.IsTotalsRow(index, r.namingColumns()):
		r.skipRow(index)
	case r.worksheet != nil: // every row has a participant's number
		r.addStudent(index, person, labels)
	case r.isStatistics(labels):
		r.statisticsRows = append(r.statisticsRows, index)
		r.skipRow(index)
	case person.Name == "", r.keyPrefix == canvasKey && r.isCanvasOwnRow(person):
		r.skipRow(index)
	default:
		r.addStudent(index, person, labels)
	}
}

func (r *Roster) skipRow(index int) {
	r.Source.Skipped = append(r.Source.Skipped, *newRow(index, r.table[index]))
}

// addStudent records the row at an index of r.table as a student's.
func (r *Roster) addStudent(index int, person Person, labels []label) {
	row := r.table[index]
	id := r.accountID(row)
	r.byKey[id] = append(r.byKey[id], len(r.Students))
	r.Students = append(r.Students, person)
	r.rows = append(r.rows, row)
	r.labels = append(r.labels, labels)
	r.rowIndexes = append(r.rowIndexes, index)
}

// identityColumns returns the name and ID columns that were recognized without the instructor's help. A column may be
// listed twice.
func (r *Roster) identityColumns() []int {
	return append(r.kinds.columns(identityKinds...), r.idColumns...)
}

// namingColumns returns the identityColumns and the instructor's match columns. The two are kept apart because an LMS
// would not import a match column.
func (r *Roster) namingColumns() []int { return append(r.identityColumns(), r.matchColumns...) }
