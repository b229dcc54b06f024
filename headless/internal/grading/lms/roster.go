package lms

// This file parses class rosters and finds the row of an LMS account.

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Column headings, in lowercase and without spaces or punctuation.
var (
	fullNameHeadings  = strings.Fields("student name fullname studentname 姓名 全名 学生 学生姓名")
	firstNameHeadings = strings.Fields("firstname givenname vorname 名 名字")
	lastNameHeadings  = strings.Fields("lastname surname familyname nachname 姓 姓氏")
	idHeadings        = strings.Fields("id sid studentid studentnumber idnumber userid sisuserid sisloginid " +
		"login netid username email emailaddress emailadresse 学号 学生id 用户名 邮箱 电子邮件 电子邮件地址")
	statusHeadings = strings.Fields("status 状态")
)

// Roster is a class list: a Canvas or Blackboard gradebook, a Moodle grading worksheet, or any CSV
// file with a column of names or identifiers.
type Roster struct {
	Students []Person

	dialect        dialect
	header         []string
	pointsPossible []string   // Canvas's second header row, or nil
	worksheet      *worksheet // nil unless the roster is a Moodle grading worksheet
	rows           [][]string // parallel to Students
	directory      Directory
	keyPrefix      string           // canvasKey or moodleKey if the rows have account keys
	byKey          map[string][]int // indexes into Students
}

// ParseRoster parses a roster in UTF-8 or UTF-16, separated by commas, semicolons or tabs.
func ParseRoster(data []byte) (*Roster, error) {
	rows, dialect, err := readCSV(data)
	if err != nil {
		return nil, err
	}
	if len(rows) == 0 {
		return nil, errors.New("the file is empty")
	}
	r := &Roster{dialect: dialect, header: rows[0], byKey: map[string][]int{}}
	var body [][]string
	for i, row := range rows[1:] {
		if len(row) > len(r.header) && strings.Join(row[len(r.header):], "") != "" {
			return nil, fmt.Errorf("row %d has more cells than the first row (quote names that contain a comma)", i+2)
		}
		padded := make([]string, len(r.header))
		copy(padded, row)
		if strings.Join(row, "") != "" {
			body = append(body, padded)
		}
	}
	switch r.worksheet = r.findWorksheet(body); {
	case r.worksheet != nil:
		r.keyPrefix = moodleKey
	case len(r.identityColumns()) == 0:
		return nil, errors.New(`the first row has no heading such as "Name", "Last name", "Student ID" or "Email"`)
	case r.column("id") >= 0 && r.column("sisloginid", "sisuserid") >= 0:
		r.keyPrefix = canvasKey
	}
	for _, row := range body {
		r.addRow(row)
	}
	if len(r.Students) == 0 {
		return nil, errors.New("the file lists no students")
	}
	return r, nil
}

func (r *Roster) addRow(row []string) {
	person, key := r.person(row), ""
	switch {
	case person.Name == "Points Possible":
		if r.pointsPossible = row; r.column("id") >= 0 {
			r.keyPrefix = canvasKey
		}
		return
	case r.keyPrefix == canvasKey:
		// Rows without an ID hold posting policies. The test student is Canvas's Student View.
		if key = r.cell(row, "id"); key == "" || person.Name == "Student, Test" || person.Name == "Test Student" {
			return
		}
	case r.worksheet != nil:
		person, key = r.worksheetPerson(row), participant.FindStringSubmatch(row[0])[1]
	case person.Name == "":
		return
	}
	r.byKey[key] = append(r.byKey[key], len(r.Students))
	r.directory.Add(len(r.Students), person)
	r.Students, r.rows = append(r.Students, person), append(r.rows, row)
}

func (r *Roster) person(row []string) Person {
	p := Person{Name: r.cell(row, fullNameHeadings...)}
	if p.Name == "" {
		p.Name = joinName(r.cell(row, firstNameHeadings...), r.cell(row, lastNameHeadings...))
	}
	for _, column := range r.columns(idHeadings...) {
		if id := strings.TrimSpace(row[column]); id != "" {
			p.IDs = append(p.IDs, id)
		}
	}
	if p.Name == "" && len(p.IDs) > 0 {
		p.Name = p.IDs[0]
	}
	return p
}

var chineseName = regexp.MustCompile(`^\p{Han}+$`)

func joinName(first, last string) string {
	if chineseName.MatchString(last + first) {
		return last + first
	}
	return strings.TrimSpace(first + " " + last)
}

// Find returns the indexes of the students that an account may belong to. It compares names only
// if identifiers do not settle the question.
func (r *Roster) Find(account *Account) []int {
	if key, ok := strings.CutPrefix(account.Key, r.keyPrefix); ok && r.keyPrefix != "" {
		return r.byKey[key]
	}
	if found := lookUp(r.directory.byID, idKeys(account.IDs...)); len(found) > 0 {
		return found
	}
	return lookUp(r.directory.byName, nameKeys(account.Name))
}

func (r *Roster) identityColumns() []int {
	return r.columns(slices.Concat(fullNameHeadings, firstNameHeadings, lastNameHeadings, idHeadings)...)
}

// columns returns the indexes of the columns that have one of the headings.
func (r *Roster) columns(headings ...string) []int {
	var found []int
	for i, heading := range r.header {
		if slices.Contains(headings, strings.Join(words(heading), "")) {
			found = append(found, i)
		}
	}
	return found
}

// column returns the first result of columns, or -1.
func (r *Roster) column(headings ...string) int { return append(r.columns(headings...), -1)[0] }

func (r *Roster) cell(row []string, headings ...string) string {
	if i := r.column(headings...); i >= 0 {
		return strings.TrimSpace(row[i])
	}
	return ""
}
