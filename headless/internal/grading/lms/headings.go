package lms

// This file recognizes the headings of the columns that identify students.

import (
	"regexp"
	"slices"
	"strings"
)

// kind is what a column holds, going by its heading.
type kind int

const (
	unknown kind = iota
	fullName
	studentName // a full name, under a heading that can also be a student's role
	firstName
	lastName
	identifier
	email
)

var (
	idKinds       = []kind{identifier, email}
	identityKinds = []kind{fullName, studentName, firstName, lastName, identifier, email}
)

// Column headings, in lowercase and without spaces or punctuation.
var (
	identityHeadings = [...][]string{
		fullName: strings.Fields("name fullname studentname nameofstudent nameofthestudent namelastfirst " +
			"hoten hovaten 姓名 全名 学生姓名 氏名 이름"),
		studentName: strings.Fields("student alumno 学生"),
		firstName:   strings.Fields("firstname givenname forename legalfirstname vorname 名 名字"),
		lastName:    strings.Fields("lastname surname familyname legallastname nachname 姓 姓氏"),
		identifier: strings.Fields("id sid uid uin studentid studentnumber studentno studentidnumber idnumber userid " +
			"sisuserid sisloginid orgdefinedid campusid emplid login netid username rollno rollnumber " +
			"regno registrationnumber enrollmentno enrollmentnumber matricno matricnumber matrikelnummer " +
			"benutzername mssv 学号 學號 工号 学生学号 学生id 用户名 学籍番号 학번"),
		email: strings.Fields("email emailaddress studentemail emailadresse 邮箱 电子邮箱 电子邮件 电子邮件地址"),
	}
	statusHeadings = strings.Fields("status 状态 狀態")
)

// headingWord splits Chinese from other text too, as in "姓名Name".
var headingWord = regexp.MustCompile(`\p{Han}+|\P{Han}+`)

// headingWords splits a heading into lowercase words without accents.
func headingWords(cell string) []string {
	if strings.HasSuffix(strings.TrimSpace(cell), "#") { // "Student #" is not "Student"
		cell += "number"
	}
	var all []string
	for _, word := range plainWords(cell) {
		all = append(all, headingWord.FindAllString(word, -1)...)
	}
	return all
}

// normalizeHeading returns a heading in the form of identityHeadings: "Student ID" becomes "studentid".
func normalizeHeading(cell string) string { return strings.Join(headingWords(cell), "") }

// kindOf returns the kind of a known heading, or of one that consists only of known headings of one kind, such as
// "姓名 Name". One known word among unknown ones is not enough: "Father's Name" is not the student's.
func kindOf(cell string) kind {
	const maxWords = 8
	parts := headingWords(cell)
	for _, k := range identityKinds {
		if slices.Contains(identityHeadings[k], strings.Join(parts, "")) {
			return k
		}
	}
	if len(parts) == 0 || len(parts) > maxWords {
		return unknown
	}
	// The kinds in one group may be mixed, as in "ID / Email". The heading then has the group's first kind.
	for _, alike := range [][]kind{{firstName}, {lastName}, {email}, idKinds, {fullName, studentName}} {
		if consistsOf(parts, alike) {
			return alike[0]
		}
	}
	return unknown
}

// consistsOf reports whether some words can be split into known headings of the wanted kinds. A heading may take
// several words, as in "student id" followed by "学号".
func consistsOf(parts []string, wanted []kind) bool {
	if len(parts) == 0 {
		return true
	}
	for end := 1; end <= len(parts); end++ {
		heading := strings.Join(parts[:end], "")
		hasHeading := func(k kind) bool { return slices.Contains(identityHeadings[k], heading) }
		if slices.ContainsFunc(wanted, hasHeading) && consistsOf(parts[end:], wanted) {
			return true
		}
	}
	return false
}

// kinds has the kind of each column.
type kinds []kind

func newKinds(row []string) kinds {
	k := make(kinds, len(row))
	for i, cell := range row {
		k[i] = kindOf(cell)
	}
	return k
}

// columns returns the indexes of the columns that have one of the wanted kinds.
func (k kinds) columns(wanted ...kind) []int { return indexesOf(k, wanted) }

// headings has the normalized heading of each column; see normalizeHeading.
type headings []string

func newHeadings(row []string) headings {
	h := make(headings, len(row))
	for i, cell := range row {
		h[i] = normalizeHeading(cell)
	}
	return h
}

// columns returns the indexes of the columns that have one of the wanted headings.
func (h headings) columns(wanted ...string) []int { return indexesOf(h, wanted) }

func indexesOf[T comparable](all, wanted []T) []int {
	var found []int
	for i, value := range all {
		if slices.Contains(wanted, value) {
			found = append(found, i)
		}
	}
	return found
}

// column returns the index of the first column that has one of the wanted headings, or -1.
func (h headings) column(wanted ...string) int {
	return slices.IndexFunc(h, func(heading string) bool { return slices.Contains(wanted, heading) })
}

func (h headings) has(wanted ...string) bool { return h.column(wanted...) >= 0 }

// cell returns a row's text under the first of the columns that have one of the wanted headings, or "".
func (h headings) cell(row []string, wanted ...string) string {
	if i := h.column(wanted...); i >= 0 {
		return strings.TrimSpace(row[i])
	}
	return ""
}

var (
	studentNumber = regexp.MustCompile(`^#?\pL*\d{4,}\w*$`)
	wholeNumber   = regexp.MustCompile(`^\d+$`)
)

// numberColumn returns the column in which every row has a different student number, whatever its heading. The
// result has one element, or none if there is no such column or there are several.
func numberColumn(header []string, rows [][]string) []int {
	var found []int
	for column, heading := range header {
		numbers := map[string]bool{}
		for _, row := range rows {
			if cell := strings.TrimSpace(row[column]); studentNumber.MatchString(cell) {
				numbers[cell] = true
			}
		}
		if len(numbers) == len(rows) && !studentNumber.MatchString(strings.TrimSpace(heading)) {
			found = append(found, column)
		}
	}
	if len(found) > 1 {
		return nil
	}
	return found
}
