package lms

// This file finds a roster's row of headings, and the columns that identify students.

import (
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
	statusHeadings = strings.Fields("status 状态 狀態")

	identityHeadings = slices.Concat(fullNameHeadings, firstNameHeadings, lastNameHeadings, idHeadings)
)

// maxTitleRows is how far down the headings may be.
const maxTitleRows = 20

// headings holds a row in the form of the lists above.
type headings []string

func newHeadings(row []string) headings {
	h := make(headings, len(row))
	for i, cell := range row {
		h[i] = strings.Join(plain.words(cell), "")
	}
	return h
}

// findHeader returns the row of headings, and how many kinds of identityHeadings it has. Without any, it is the
// first row that has text. There must be a row.
//
// A title may have such headings too, as in "Name,Prof. King,Email,king@example.edu". A later row shows it to
// be a title by having more of them, as many in a wider or separate table, or the same one in the same column.
func findHeader(rows [][]string) (header, known int) {
	header = max(0, slices.IndexFunc(rows, hasText))
	for i, row := range rows[:min(len(rows), maxTitleRows+1)] {
		h := newHeadings(row)
		kinds := headings(slices.Compact(slices.Sorted(slices.Values(h))))
		count := len(kinds.columns(identityHeadings...))
		isRole := count == len(kinds.columns("student", "学生"))
		if known > 0 && (isRole || slices.Equal(row, rows[header])) {
			continue // a student, or the same headings above another section
		}
		startsTable := count == known && known > 0 &&
			(filledCells(row) > filledCells(rows[header]) || !hasText(rows[i-1]))
		if count > known || startsTable || h.repeatsHeading(newHeadings(rows[header])) {
			header, known = i, count
		}
	}
	return header, known
}

// repeatsHeading reports whether h has one of other's identityHeadings in the same column. A different one shows
// nothing, because a student can be called Sid.
func (h headings) repeatsHeading(other headings) bool {
	return slices.ContainsFunc(other.columns(identityHeadings...), func(i int) bool {
		return i < len(h) && h[i] == other[i]
	})
}

func filledCells(row []string) int {
	return len(slices.DeleteFunc(slices.Clone(row), func(cell string) bool { return strings.TrimSpace(cell) == "" }))
}

func hasText(row []string) bool { return filledCells(row) > 0 }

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

func (h headings) cell(row []string, wanted ...string) string {
	if i := h.column(wanted...); i >= 0 {
		return strings.TrimSpace(row[i])
	}
	return ""
}

var studentNumber = regexp.MustCompile(`^#?\pL*\d{4,}\w*$`)

// idColumns returns the columns with one of idHeadings, or else the first one in which every row has a
// student number of its own, whatever its heading.
func (h headings) idColumns(rows [][]string) []int {
	if known := h.columns(idHeadings...); len(known) > 0 {
		return known
	}
	for column, heading := range h {
		numbers := map[string]bool{}
		for _, row := range rows {
			if cell := strings.TrimSpace(row[column]); studentNumber.MatchString(cell) {
				numbers[cell] = true
			}
		}
		if len(numbers) == len(rows) && !studentNumber.MatchString(heading) {
			return []int{column}
		}
	}
	return nil
}
