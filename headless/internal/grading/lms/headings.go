package lms

// This file recognizes the headings of the columns that identify students.

import (
	"regexp"
	"slices"
	"strings"
)

// Column headings, in lowercase and without spaces or punctuation.
var (
	fullNameHeadings  = strings.Fields("name fullname studentname 姓名 全名 学生姓名")
	studentHeadings   = strings.Fields("student 学生")
	firstNameHeadings = strings.Fields("firstname givenname vorname 名 名字")
	lastNameHeadings  = strings.Fields("lastname surname familyname nachname 姓 姓氏")
	idHeadings        = strings.Fields("id sid studentid studentnumber studentno studentidnumber idnumber userid " +
		"sisuserid sisloginid orgdefinedid login netid username email emailaddress studentemail " +
		"matrikelnummer benutzername emailadresse 学号 學號 学生学号 学生id 用户名 邮箱 电子邮箱 电子邮件 电子邮件地址")
	statusHeadings = strings.Fields("status 状态 狀態")

	identityHeadings = slices.Concat(fullNameHeadings, studentHeadings, firstNameHeadings, lastNameHeadings, idHeadings)
)

// headings holds a row in the form of the lists above.
type headings []string

func newHeadings(row []string) headings {
	h := make(headings, len(row))
	for i, cell := range row {
		if strings.HasSuffix(strings.TrimSpace(cell), "#") { // "Student #" is not "Student"
			cell += "number"
		}
		h[i] = strings.Join(plainWords(cell), "")
	}
	return h
}

// columns returns the indexes of the columns that have one of the wanted headings.
func (h headings) columns(wanted ...string) []int {
	var found []int
	for i, heading := range h {
		if slices.Contains(wanted, heading) {
			found = append(found, i)
		}
	}
	return found
}

// column returns the first result of columns, or -1.
func (h headings) column(wanted ...string) int { return append(h.columns(wanted...), -1)[0] }

func (h headings) has(wanted ...string) bool { return h.column(wanted...) >= 0 }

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

// numberColumn returns the one column in which every row has a student number of its own, whatever its heading.
// The result is empty if there are several.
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
