package lms

// This file finds the row of a typed name or an LMS account.

import (
	"slices"
	"strings"
)

// NewDirectory returns a directory of the students, by their indexes.
func (r *Roster) NewDirectory() Directory {
	var d Directory
	for i, person := range r.Students {
		if r.worksheet == nil && !r.headings.has(idHeadings...) && len(person.IDs) > 0 {
			// A number under an unknown heading may be a partner's or a locker's. It only tells namesakes apart.
			d.Add(i, Person{Name: person.Name + " " + person.IDs[0]})
			person.IDs = nil
		}
		d.Add(i, person)
		first, last := r.headings.cell(r.rows[i], firstNameHeadings...), r.headings.cell(r.rows[i], lastNameHeadings...)
		if first != "" && last != "" {
			d.Add(i, Person{Name: joinName(first, last)})
		}
		for _, cell := range filledCellsIn(r.rows[i], r.matchColumns) {
			d.add(i, Person{cell, []string{cell}}, inMatchColumn)
		}
	}
	return d
}

// FindName returns the indexes of the students that a typed name identifies. See [Directory.Find].
func (r *Roster) FindName(text string) []int { return r.directory.Find(text) }

// Find returns the indexes of the students that an account may belong to.
func (r *Roster) Find(account *Account) []int {
	if r.keyPrefix != "" && r.IsFromSameLMS(account) {
		return r.byKey[account.ID()]
	}
	if found := r.directory.findAccount(account.IDs); len(found) > 0 || r.IsFromSameLMS(account) {
		return found
	}
	return r.FindName(account.Name)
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
	Heading string
	Student int // whose row it is in
}

// Mentions returns the cells that have the names in a directory, by the names' numbers. They establish nothing,
// because the column may list lab partners.
func (r *Roster) Mentions(unmatched *Directory) map[int][]Mention {
	mentions := map[int][]Mention{}
	nameParts := r.headings.columns(slices.Concat(firstNameHeadings, lastNameHeadings)...)
	for column, heading := range r.header {
		for i := 0; i < len(r.rows) && r.headings[column] != "" && !slices.Contains(nameParts, column); i++ {
			for number := range unmatched.matchName(r.rows[i][column]) {
				mentions[number] = append(mentions[number], Mention{strings.TrimSpace(heading), i})
			}
		}
	}
	return mentions
}
