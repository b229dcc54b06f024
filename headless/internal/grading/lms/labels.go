package lms

// This file reads the names and identifiers in a roster's row.

import (
	"regexp"
	"slices"
	"strings"
)

// label is a text by which someone is known.
type label struct {
	text    string
	columns []int // where a roster has it
	isID    bool
	// isPartial is set if the text identifies nobody on its own, but does in a pair of a name and an identifier.
	isPartial bool
	// isAlias is set if the text is from a column that the instructor has named.
	isAlias bool
}

// rowLabels returns a row's names, then its identifiers, and then its aliases.
func (r *Roster) rowLabels(row []string) []label {
	var labels []label
	if r.worksheet != nil {
		labels = r.worksheetLabels(row)
	} else {
		labels = r.nameLabels(row)
		isNamed := len(labels) > 0
		for _, l := range cellLabels(row, r.idColumns) {
			// A number under an unknown heading may be a partner's or a locker's. It only tells namesakes apart.
			l.isID, l.isPartial = true, isNamed && r.kinds[l.columns[0]] == unknown
			labels = append(labels, l)
		}
	}
	for _, name := range cellLabels(row, r.matchColumns) {
		name.isAlias = true
		id := name
		id.isID = true
		labels = append(labels, name, id)
	}
	return labels
}

// nameLabels returns a row's name, and also the name that its parts make.
func (r *Roster) nameLabels(row []string) []label {
	firstOf := func(k kind) []label {
		columns := r.kinds.columns(k)
		return cellLabels(row, columns[:min(len(columns), 1)])
	}
	full, first, last := slices.Concat(firstOf(fullName), firstOf(studentName)), firstOf(firstName), firstOf(lastName)
	full = full[:min(len(full), 1)]
	switch {
	case first != nil && last != nil:
		return append(full, joinName(first[0], last[0]))
	case first != nil && len(full) > 0 && r.headings[full[0].columns[0]] == "name" &&
		!hasFirstName(full[0].text, first[0].text):
		return []label{joinName(first[0], full[0])} // German lists have "Name;Vorname"
	case len(full) > 0:
		return full
	case last != nil: // one student's family name can be another's given name
		last[0].isPartial = true
		return last
	}
	return first
}

// cellLabels returns a label for each of some cells that is not blank.
func cellLabels(row []string, columns []int) []label {
	var labels []label
	for _, column := range columns {
		if cell := strings.TrimSpace(row[column]); cell != "" {
			labels = append(labels, label{text: cell, columns: []int{column}})
		}
	}
	return labels
}

func hasFirstName(name, first string) bool {
	all, some := plainWords(name), plainWords(first)
	return len(all) > len(some) && containsAll(all, some)
}

var chineseName = regexp.MustCompile(`^\p{Han}+$`)

func joinName(first, last label) label {
	name := label{text: first.text + " " + last.text, columns: slices.Concat(first.columns, last.columns)}
	if chineseName.MatchString(last.text + first.text) {
		name.text = last.text + first.text
	}
	return name
}

// personWith returns someone who is named by the first of their labels.
func personWith(labels []label) Person {
	var p Person
	for i, l := range labels {
		if i == 0 {
			p.Name = l.text
		}
		if l.isID && !l.isAlias {
			p.IDs = append(p.IDs, l.text)
		}
	}
	return p
}

// labelColumns returns the columns that identify a student on their own or as parts of a name, in no order.
func (r *Roster) labelColumns() []int {
	columns := slices.Clone(r.matchColumns)
	for _, l := range slices.Concat(r.labels...) {
		if !l.isPartial {
			columns = append(columns, l.columns...)
		}
	}
	return columns
}
