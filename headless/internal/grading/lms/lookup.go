package lms

// This file finds a student in a roster, given the name that they typed or their LMS account. Students are referred
// to by their index in Roster.Students.

import (
	"regexp"
	"slices"
	"strings"
)

// NewDirectory returns a directory of the roster's students, in which each one's number is their index.
func (r *Roster) NewDirectory() Directory {
	var d Directory
	for i, labels := range r.labels {
		for _, l := range labels {
			d.add(i, l)
		}
	}
	return d
}

// Match says which students of a roster may have typed a text.
type Match struct {
	Students []int    // sorted; more than one means that the text is ambiguous
	Columns  []string // the names of the columns that matched, if there is exactly one student
	// IsByID is set if the student was found by ID, and the typed name only resembles theirs.
	IsByID bool
	// Rivals is set only with IsByID. It has the other students whom the name fits equally well and whose ID is one
	// typo away, sorted.
	Rivals []int
}

// FindName returns the students that a typed text identifies. The text may be a name, an ID or both.
func (r *Roster) FindName(text string) Match {
	if found := r.directory.match(text).best(); len(found) > 0 {
		return r.newMatch(found)
	}

	// No row fits the whole text, so judge its name and its ID separately.
	p, ok := splitPair(text)
	if !ok {
		return Match{}
	}
	m := r.newMatch(r.directory.matchPair(p))
	if len(m.Students) == 1 && r.directory.isNickname(p, m.Students[0]) {
		m.IsByID = true
		m.Rivals = r.directory.rivals(p, m.Students[0])
	}
	return m
}

// FindIgnoringID matches a text by its name alone. It finds nobody unless the text also has an ID that is not on the
// roster. It is for a class whose students type another kind of ID than the roster lists.
func (r *Roster) FindIgnoringID(text string) Match {
	p, ok := splitPair(text)
	if !ok || len(r.directory.WithID(p.id)) > 0 {
		return Match{}
	}
	return r.newMatch(r.directory.matchName(p.name).best())
}

func (r *Roster) newMatch(found matches) Match {
	m := Match{Students: found.numbers()}
	if len(m.Students) == 1 {
		m.Columns = r.columnNames(found[0].columns)
	}
	return m
}

// Find returns the indexes of the students that an account may belong to.
func (r *Roster) Find(account *Account) []int {
	isSameLMS := r.IsFromSameLMS(account)
	if isSameLMS && r.keyPrefix != "" { // Canvas and Moodle list each account's key
		return r.byKey[account.ID()]
	}
	byID := r.directory.matchAccount(account.IDs).best().numbers()
	if len(byID) > 0 || isSameLMS { // an account that its own LMS does not list is not in the class
		return byID
	}
	// Fall back on the account's name. Unlike FindName, do not split it into a name and an ID: it comes from the LMS,
	// and the number in a name such as "Group 2" is not an ID.
	return r.directory.match(account.Name).best().numbers()
}

// Aliases returns a student's cells in the columns that the instructor has named with --match-column.
func (r *Roster) Aliases(student int) []string {
	var cells []string
	for _, l := range cellLabels(r.rows[student], r.matchColumns) {
		cells = append(cells, l.text)
	}
	return cells
}

// columnNames returns the names of some columns from left to right, without repeats.
func (r *Roster) columnNames(columns []int) []string {
	names := []string{}
	for _, column := range slices.Sorted(slices.Values(columns)) {
		names = append(names, r.columnName(column))
	}
	return slices.Compact(names)
}

// columnName returns a column's heading on one line, or its letter if it has no heading.
func (r *Roster) columnName(column int) string {
	if r.headings[column] == "" {
		return columnLetter(column)
	}
	return strings.Join(strings.Fields(r.header[column]), " ")
}

// IsFromSameLMS reports whether the roster was exported by the account's own LMS. It then lists such accounts by ID,
// and their names do not matter.
func (r *Roster) IsFromSameLMS(account *Account) bool {
	if r.keyPrefix != "" {
		return strings.HasPrefix(account.Key, r.keyPrefix)
	}
	listsBlackboardUsernames := r.isBlackboard() && r.headings.has("username", "用户名")
	return listsBlackboardUsernames && strings.HasPrefix(account.Key, blackboardKey)
}

// AccountKey returns a student's Account.Key, or "" if the roster does not have it.
func (r *Roster) AccountKey(student int) string {
	if r.keyPrefix == "" {
		return ""
	}
	return r.keyPrefix + r.accountID(r.rows[student])
}

// accountID returns the Account.ID in a row of a Moodle worksheet or a Canvas gradebook.
func (r *Roster) accountID(row []string) string {
	if r.worksheet != nil {
		return participant.FindStringSubmatch(row[0])[1]
	}
	return r.headings.cell(row, "id")
}

// Mention is a cell of the roster that has a name or an ID which matched no student. It suggests a column that the
// instructor could pass to --match-column.
type Mention struct {
	Column  string // as --match-column takes it
	Student int    // whose row the cell is in
	Text    string
}

// Mentions searches the roster's cells for the names in unmatched, and returns the cells by those names' numbers.
// A mention is only a hint and never a match, because the column may list something like lab partners.
func (r *Roster) Mentions(unmatched *Directory) map[int][]Mention {
	mentions := map[int][]Mention{}
	for column := range r.kinds {
		if r.hasHalfNames(column) {
			continue
		}
		name := r.columnName(column)
		isHeadingRepeated := len(r.headings.columns(r.headings[column])) > 1
		if isHeadingRepeated {
			name = columnLetter(column)
		}
		for student, row := range r.rows {
			mention := Mention{Column: name, Student: student, Text: strings.TrimSpace(row[column])}
			for _, number := range unmatched.matchName(row[column]).numbers() {
				mentions[number] = append(mentions[number], mention)
			}
		}
	}
	return mentions
}

// nameParts matches a word, or a single Chinese character.
var nameParts = regexp.MustCompile(`\p{Han}|[^\s\p{Han}]+`)

// hasHalfNames reports whether a column has only first names or only last names. The heading is not enough to tell,
// since 名字 can mean either a first name or a whole one, so some cell must also be a single word.
func (r *Roster) hasHalfNames(column int) bool {
	if kind := r.kinds[column]; kind != firstName && kind != lastName {
		return false
	}
	isOneWord := func(row []string) bool { return len(nameParts.FindAllString(row[column], 2)) == 1 }
	return slices.ContainsFunc(r.rows, isOneWord)
}
