package lms

// This file reads the names and identifiers in a roster's row.

import (
	"regexp"
	"slices"
	"strings"
)

// label is a name or an identifier by which someone is known.
type label struct {
	text    string
	columns []int // the columns of the roster that it comes from
	isID    bool
	// isPartial is set if the text is too weak to identify anyone alone, such as a family name. It counts only when
	// a student has typed both a name and an ID, and the other one matches the same row.
	isPartial bool
	// isAlias is set if the text is from a column that the instructor has named with --match-column.
	isAlias bool
}

// rowLabels returns a row's names, then its identifiers, and then its aliases.
func (r *Roster) rowLabels(row []string) []label {
	var labels []label
	if r.worksheet != nil {
		labels = r.worksheetLabels(row)
	} else {
		labels = r.nameLabels(row)
		hasName := len(labels) > 0
		for _, l := range cellLabels(row, r.idColumns) {
			l.isID = true
			// A number under an unknown heading may be a partner's or a locker's. If the row has a name, the number
			// only tells namesakes apart.
			l.isPartial = hasName && r.kinds[l.columns[0]] == unknown
			labels = append(labels, l)
		}
	}
	// A match column may have nicknames or IDs, so each of its cells is added as both.
	for _, name := range cellLabels(row, r.matchColumns) {
		name.isAlias = true
		id := name
		id.isID = true
		labels = append(labels, name, id)
	}
	return labels
}

// nameLabels returns a row's names. There are two if it has both a full name, and a first and a last name.
func (r *Roster) nameLabels(row []string) []label {
	full, hasFull := r.firstLabel(row, fullName)
	if !hasFull {
		full, hasFull = r.firstLabel(row, studentName)
	}
	first, hasFirst := r.firstLabel(row, firstName)
	last, hasLast := r.firstLabel(row, lastName)
	// German lists have "Name;Vorname", where "Name" is only the family name.
	isFamilyName := hasFull && hasFirst && r.headings[full.columns[0]] == "name" && !hasFirstName(full.text, first.text)

	switch {
	case hasFirst && hasLast && hasFull:
		return []label{full, joinName(first, last)}
	case hasFirst && hasLast:
		return []label{joinName(first, last)}
	case isFamilyName:
		return []label{joinName(first, full)}
	case hasFull:
		return []label{full}
	case hasLast:
		last.isPartial = true // one student's family name can be another's given name
		return []label{last}
	case hasFirst:
		return []label{first}
	}
	return nil
}

// firstLabel returns a row's cell in the leftmost column of a kind. It reports false if there is no such column, or
// if the cell is blank.
func (r *Roster) firstLabel(row []string, k kind) (label, bool) {
	column := slices.Index(r.kinds, k)
	if column < 0 {
		return label{}, false
	}
	text := strings.TrimSpace(row[column])
	return label{text: text, columns: []int{column}}, text != ""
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

// hasFirstName reports whether name consists of the words in first and at least one more.
func hasFirstName(name, first string) bool {
	all, some := plainWords(name), plainWords(first)
	return len(all) > len(some) && containsAll(all, some)
}

var chineseName = regexp.MustCompile(`^\p{Han}+$`)

// joinName makes a full name. A Chinese one has the family name first, and no space.
func joinName(first, last label) label {
	name := label{text: first.text + " " + last.text, columns: slices.Concat(first.columns, last.columns)}
	if chineseName.MatchString(last.text + first.text) {
		name.text = last.text + first.text
	}
	return name
}

// personWith returns the person in a row with these labels. The first label is their name, even if it is an ID,
// because a roster need not have names.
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
