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

	dialect        dialect
	sheet          *workbook.Sheet // nil for a CSV file
	table          [][]string      // the whole file; from the header on, the rows with text are equally wide
	header         []string
	headings       headings // parallel to header
	kinds          kinds    // likewise
	idColumns      []int
	matchColumns   []int
	pointsPossible int        // the index in table of Canvas's second header row, or 0
	worksheet      *worksheet // nil unless the roster is a Moodle grading worksheet
	rows           [][]string // parallel to Students
	labels         [][]label  // likewise
	rowIndexes     []int      // where the rows are in table
	statisticsRows []int      // the indexes in table of rows such as "Average"
	directory      Directory
	keyPrefix      string           // canvasKey or moodleKey if the rows have account keys
	byKey          map[string][]int // by Account.ID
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
	r.table, r.Source = r.sheet.Rows, Source{Sheet: r.sheet.Name, OtherSheets: r.sheet.Others}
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

func (r *Roster) parse(options RosterOptions) error {
	if !slices.ContainsFunc(r.table, hasText) {
		return locale.NewMessage("grade.emptyRoster")
	}
	header, err := options.findHeader(r.table)
	if err == nil {
		err = r.setHeader(header, options)
	}
	if err != nil {
		return err
	}
	errNoHeading := locale.NewMessage("grade.noHeading", "row", header+1)
	r.loadCells(r.namingColumns(), r.sheet.Identifier)
	var body [][]string
	for i := header + 1; i < len(r.table); i++ {
		switch row := r.table[i]; {
		case len(row) <= len(r.header) || !hasText(row[len(r.header):]):
		case len(r.namingColumns()) == 0:
			return errNoHeading
		default:
			return locale.NewMessage("grade.extraCells", "row", i+1, "header", header+1)
		}
		if r.isInBody(i) {
			r.table[i] = pad(r.table[i], len(r.header))
			body = append(body, r.table[i])
		}
	}
	if err := r.checkRepeatedHeadings(body, options); err != nil {
		return err
	}
	if r.idColumns == nil && body != nil {
		r.idColumns = numberColumn(r.header, body)
		r.loadCells(r.idColumns, r.sheet.Identifier)
	}
	switch r.worksheet = r.findWorksheet(body); {
	case r.worksheet != nil:
		r.keyPrefix = moodleKey
	case len(r.namingColumns()) == 0:
		return errNoHeading
	case r.headings.areCanvas():
		r.keyPrefix = canvasKey
	}
	for i, row := range r.table {
		if isUsed := i == header || r.isInBody(i) && r.addRow(i); !isUsed && hasText(row) {
			r.Source.Skipped = append(r.Source.Skipped, *newRow(i, row))
		}
	}
	if len(r.Students) == 0 {
		return locale.NewMessage("grade.noStudents", "row", header+1)
	}
	r.directory, r.Source.Columns = r.NewDirectory(), r.columnNames(r.labelColumns())
	return nil
}

func (r *Roster) setHeader(index int, options RosterOptions) error {
	r.header, r.Source.HeaderRow = r.table[index], index+1
	if r.sheet != nil { // a column needs no heading, because no separator can have gone astray
		r.header = r.sheet.Headings(index)
	}
	r.headings, r.kinds = newHeadings(r.header), newKinds(r.header)
	r.idColumns = r.kinds.columns(idKinds...)
	for i, heading := range newHeadings(options.MatchColumns) {
		switch column, isLetter := parseColumnLetter(options.MatchColumns[i]); {
		case isLetter && column < len(r.header):
			r.matchColumns = append(r.matchColumns, column)
		case isLetter:
			return locale.NewMessage("grade.noMatchLetter", "column", options.MatchColumns[i])
		case heading == "" || !r.headings.has(heading):
			return locale.NewMessage("grade.noMatchHeading", "row", index+1,
				"heading", locale.Quoted(options.MatchColumns[i]))
		default:
			r.matchColumns = append(r.matchColumns, r.headings.columns(heading)...)
		}
	}
	return nil
}

// checkRepeatedHeadings fails if a row may have two students. It does not if the later column only repeats the first,
// or has a second email address of someone whom the row names.
func (r *Roster) checkRepeatedHeadings(body [][]string, options RosterOptions) error {
	isNamed := slices.ContainsFunc(r.kinds, func(k kind) bool { return k != unknown && k != email })
	for _, column := range options.candidate(r.header).known {
		first := r.headings.column(r.headings[column])
		differs := func(row []string) bool {
			return hasText(row[column:column+1]) && !slices.Equal(words(row[column]), words(row[first]))
		}
		if column != first && !(r.kinds[column] == email && isNamed) && slices.ContainsFunc(body, differs) {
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

// loadCells fills in some of a workbook's columns below the header. The others keep what the file has stored.
func (r *Roster) loadCells(columns []int, read func(row, column int) string) {
	for i := r.Source.HeaderRow; r.sheet != nil && i < len(r.table); i++ {
		for _, column := range columns {
			if column < len(r.table[i]) {
				r.table[i][column] = read(i, column)
			}
		}
	}
}

// addRow reports whether the row has a student or the points possible.
func (r *Roster) addRow(index int) bool {
	row := r.table[index]
	labels := r.rowLabels(row)
	person := personWith(labels)
	switch {
	case person.Name == "Points Possible" && r.pointsPossible == 0:
		r.pointsPossible = index
		return true
	case r.sheet != nil && r.sheet.IsTotalsRow(index, r.namingColumns()):
		return false
	case r.worksheet != nil:
	case r.isStatistics(labels):
		r.statisticsRows = append(r.statisticsRows, index)
		return false
	case person.Name == "", r.keyPrefix == canvasKey && r.isCanvasOwnRow(person):
		return false
	}
	id := r.accountID(row)
	r.byKey[id] = append(r.byKey[id], len(r.Students))
	r.Students, r.rows, r.rowIndexes = append(r.Students, person), append(r.rows, row), append(r.rowIndexes, index)
	r.labels = append(r.labels, labels)
	return true
}

func (r *Roster) identityColumns() []int {
	return append(r.kinds.columns(identityKinds...), r.idColumns...)
}

// namingColumns adds the instructor's match columns, which no LMS would import, to the identityColumns.
func (r *Roster) namingColumns() []int { return append(r.identityColumns(), r.matchColumns...) }
