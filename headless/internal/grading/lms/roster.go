package lms

// This file parses class rosters and finds the row of an LMS account.

import (
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/input"
)

// Roster is a class list: a Canvas or Blackboard gradebook, a Moodle grading worksheet, or any table
// with a column of names or identifiers.
type Roster struct {
	Students []Person

	dialect        dialect
	header         []string
	headings       headings // parallel to header
	idColumns      []int
	pointsPossible []string   // Canvas's second header row, or nil
	worksheet      *worksheet // nil unless the roster is a Moodle grading worksheet
	rows           [][]string // parallel to Students
	directory      Directory
	keyPrefix      string // canvasKey or moodleKey if the rows have account keys
	byKey          index  // by Account.ID
}

// ReadRoster reads the first sheet of an Excel workbook, or text in UTF-8 or UTF-16 that is separated by
// commas, semicolons or tabs. It skips any titles above the headings.
func ReadRoster(file io.Reader) (*Roster, error) {
	data, err := input.Roster.ReadBytes(file)
	if err != nil {
		return nil, err
	}
	read := readCSV
	if isZip(data) {
		read = readWorkbook
	}
	rows, dialect, err := read(data)
	if err != nil {
		return nil, err
	}
	if !slices.ContainsFunc(rows, hasText) {
		return nil, errors.New("the file is empty")
	}
	header, _ := findHeader(rows)
	r := &Roster{dialect: dialect, header: rows[header], headings: newHeadings(rows[header])}
	var body [][]string
	for i := header + 1; i < len(rows); i++ {
		if row := rows[i]; len(row) > len(r.header) && hasText(row[len(r.header):]) {
			return nil, fmt.Errorf(
				"row %d has more cells than the headings in row %d (quote names that contain a comma)", i+1, header+1)
		} else if hasText(row) && !slices.Equal(row, r.header) {
			body = append(body, pad(row, len(r.header)))
		}
	}
	switch r.idColumns, r.worksheet = r.headings.idColumns(body), r.findWorksheet(body); {
	case r.worksheet != nil:
		r.keyPrefix = moodleKey
	case len(r.identityColumns()) == 0:
		return nil, errors.New(`there is no heading such as "Name", "Last name", "Student ID" or "Email"`)
	case r.headings.column("id") >= 0 && r.headings.column("sisloginid", "sisuserid") >= 0:
		r.keyPrefix = canvasKey
	}
	for _, row := range body {
		r.addRow(row)
	}
	if len(r.Students) == 0 {
		return nil, errors.New("the file lists no students")
	}
	r.directory = r.NewDirectory()
	return r, nil
}

// pad returns a copy of row that has the given number of cells.
func pad(row []string, cells int) []string {
	padded := make([]string, cells)
	copy(padded, row)
	return padded
}

func (r *Roster) addRow(row []string) {
	person := r.person(row)
	switch {
	case person.Name == "Points Possible":
		if r.pointsPossible = row; r.headings.column("id") >= 0 {
			r.keyPrefix = canvasKey
		}
		return
	case r.keyPrefix == canvasKey:
		// Rows without an ID hold posting policies. The test student is Canvas's Student View.
		if r.accountID(row) == "" || person.Name == "Student, Test" || person.Name == "Test Student" {
			return
		}
	case r.worksheet != nil:
		person = r.worksheetPerson(row)
	case person.Name == "":
		return
	}
	r.byKey.add(len(r.Students), []string{r.accountID(row)})
	r.Students, r.rows = append(r.Students, person), append(r.rows, row)
}

func (r *Roster) accountID(row []string) string {
	if r.worksheet != nil {
		return participant.FindStringSubmatch(row[0])[1]
	}
	return r.headings.cell(row, "id")
}

func (r *Roster) person(row []string) Person {
	first, last := r.headings.cell(row, firstNameHeadings...), r.headings.cell(row, lastNameHeadings...)
	p := Person{Name: r.headings.cell(row, fullNameHeadings...)}
	switch {
	case p.Name == "":
		p.Name = joinName(first, last)
	case last == "" && p.Name == r.headings.cell(row, "name") && !hasFirstName(p.Name, first):
		p.Name = joinName(first, p.Name) // German lists have "Name;Vorname"
	}
	for _, column := range r.idColumns {
		if id := strings.TrimSpace(row[column]); id != "" {
			p.IDs = append(p.IDs, id)
		}
	}
	if p.Name == "" && len(p.IDs) > 0 {
		p.Name = p.IDs[0]
	}
	return p
}

func hasFirstName(name, first string) bool {
	all, some := plain.words(name), plain.words(first)
	return len(all) > len(some) && containsAll(all, some)
}

var chineseName = regexp.MustCompile(`^\p{Han}+$`)

func joinName(first, last string) string {
	if chineseName.MatchString(last + first) {
		return last + first
	}
	return strings.TrimSpace(first + " " + last)
}

// NewDirectory returns a directory of the students, by their indexes.
func (r *Roster) NewDirectory() Directory {
	var d Directory
	for i, person := range r.Students {
		d.Add(i, person)
	}
	for column := range r.header {
		if r.listsClassmates(&d, column) {
			continue
		}
		for i, row := range r.rows {
			d.byCell.add(i, cellKeys(row[column]))
		}
	}
	return d
}

// listsClassmates reports whether at least half of a column's entries are the names of other students, as in a
// column of lab partners. The rest are then no names for the students in whose rows they are either.
func (r *Roster) listsClassmates(d *Directory, column int) bool {
	entries, classmates := 0, 0
	for i, row := range r.rows {
		if keys := plain.nameKeys(row[column]); len(keys) > 0 {
			entries++
			if named := d.byName[plain].find(keys); len(named) > 0 && !slices.Contains(named, i) {
				classmates++
			}
		}
	}
	return 2*classmates >= entries
}

// ColumnThatMatched returns the heading of the column through which a text was matched with a student. It
// reports false if the text is their name or ID.
func (r *Roster) ColumnThatMatched(text string, student int) (string, bool) {
	if len(r.directory.findByNameOrID(text)) > 0 {
		return "", false
	}
	keys := cellKeys(text)
	for column, cell := range r.rows[student] {
		if slices.ContainsFunc(cellKeys(cell), func(key string) bool { return slices.Contains(keys, key) }) {
			return r.header[column], true
		}
	}
	return "", false
}

// FindName returns the indexes of the students that a typed name may mean. See [Directory.Find].
func (r *Roster) FindName(text string) []int { return r.directory.Find(text) }

// Find returns the indexes of the students that an account may belong to.
func (r *Roster) Find(account *Account) []int {
	if r.IsFromSameLMS(account) {
		return r.byKey[account.ID()]
	}
	return r.directory.findPerson(account.Person)
}

// IsFromSameLMS reports whether the roster lists accounts of this kind by ID, so that names do not matter.
func (r *Roster) IsFromSameLMS(account *Account) bool {
	return r.keyPrefix != "" && strings.HasPrefix(account.Key, r.keyPrefix)
}

// AccountKey returns a student's Account.Key, or "" if the roster does not have it.
func (r *Roster) AccountKey(student int) string {
	if r.keyPrefix == "" {
		return ""
	}
	return r.keyPrefix + r.accountID(r.rows[student])
}

func (r *Roster) identityColumns() []int {
	return append(r.headings.columns(identityHeadings...), r.idColumns...)
}
