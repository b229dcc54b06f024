package lms

// This file finds the row of a typed name or an LMS account.

import (
	"regexp"
	"slices"
	"strings"
)

// NewDirectory returns a directory of the students, by their indexes.
func (r *Roster) NewDirectory() Directory {
	var d Directory
	for i, labels := range r.labels {
		for _, l := range labels {
			d.add(i, l)
		}
	}
	return d
}

// Match is what a typed text says about a file's author. Its integers are sorted indexes of students.
type Match struct {
	Students []int
	Columns  []string // the names of those that the text is in, if there is one student
	// IsByID is set if the ID has decided, because the name only resembles the student's.
	IsByID bool
	// Rivals are the others whom such a name resembles as much, and whose ID is one typo away.
	Rivals []int
}

// FindName returns the students that a typed text identifies.
func (r *Roster) FindName(text string) Match {
	if found := r.directory.match(text).best(asWritten); len(found) > 0 {
		return r.newMatch(found)
	}
	p, ok := splitPair(text)
	if !ok {
		return Match{}
	}
	m := r.newMatch(r.directory.matchPair(p))
	if len(m.Students) == 1 && r.directory.isNickname(p, m.Students[0]) {
		m.IsByID, m.Rivals = true, r.directory.rivals(p, m.Students[0])
	}
	return m
}

// FindIgnoringID returns the students who have the name in a text, if it also has an ID that is nobody's.
func (r *Roster) FindIgnoringID(text string) Match {
	p, ok := splitPair(text)
	if !ok || len(r.directory.WithID(p.id)) > 0 {
		return Match{}
	}
	return r.newMatch(r.directory.matchName(p.name).best(asWritten))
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
	if r.keyPrefix != "" && r.IsFromSameLMS(account) {
		return r.byKey[account.ID()]
	}
	found := r.directory.matchAccount(account.IDs).best(asWritten).numbers()
	if len(found) == 0 && !r.IsFromSameLMS(account) {
		// Nobody typed this either, so the number in a name such as "Group 2" is not an ID.
		found = r.directory.match(account.Name).best(asWritten).numbers()
	}
	return found
}

// Aliases returns a student's cells in the columns that the instructor has named.
func (r *Roster) Aliases(student int) []string {
	var cells []string
	for _, l := range cellLabels(r.rows[student], r.matchColumns) {
		cells = append(cells, l.text)
	}
	return cells
}

// columnNames returns the headings of some columns from left to right, or the letter of one that has none.
func (r *Roster) columnNames(columns []int) []string {
	names := []string{}
	for _, column := range slices.Sorted(slices.Values(columns)) {
		name := strings.Join(strings.Fields(r.header[column]), " ")
		if r.headings[column] == "" {
			name = columnLetter(column)
		}
		names = append(names, name)
	}
	return slices.Compact(names)
}

// IsFromSameLMS reports whether the roster lists accounts of this kind by ID, so that names do not matter.
func (r *Roster) IsFromSameLMS(account *Account) bool {
	if r.keyPrefix != "" {
		return strings.HasPrefix(account.Key, r.keyPrefix)
	}
	return strings.HasPrefix(account.Key, blackboardKey) && r.isBlackboard() && r.headings.has("username", "用户名")
}

// AccountKey returns a student's Account.Key, or "" if the roster does not have it.
func (r *Roster) AccountKey(student int) string {
	if r.keyPrefix == "" {
		return ""
	}
	return r.keyPrefix + r.accountID(r.rows[student])
}

func (r *Roster) accountID(row []string) string {
	if r.worksheet != nil {
		return participant.FindStringSubmatch(row[0])[1]
	}
	return r.headings.cell(row, "id")
}

// Mention is a cell that has someone's name, in a column that does not identify students.
type Mention struct {
	Column  string // as --match-column takes it
	Student int    // whose row it is in
	Text    string
}

var nameParts = regexp.MustCompile(`\p{Han}|[^\s\p{Han}]+`)

// Mentions returns the cells that have the names in a directory, by the names' numbers. They establish nothing,
// because the column may list lab partners.
func (r *Roster) Mentions(unmatched *Directory) map[int][]Mention {
	mentions := map[int][]Mention{}
	for column, kind := range r.kinds {
		name := r.columnNames([]int{column})[0]
		if len(r.headings.columns(r.headings[column])) > 1 {
			name = columnLetter(column)
		}
		isOneWord := func(row []string) bool { return len(nameParts.FindAllString(row[column], 2)) == 1 }
		if (kind == firstName || kind == lastName) && slices.ContainsFunc(r.rows, isOneWord) {
			continue // unless it has whole names after all
		}
		for i := range r.rows {
			for _, number := range unmatched.matchName(r.rows[i][column]).numbers() {
				mentions[number] = append(mentions[number], Mention{name, i, strings.TrimSpace(r.rows[i][column])})
			}
		}
	}
	return mentions
}
