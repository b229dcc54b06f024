package lms

// This file checks the name typed in a file whose student is already known, such as from the LMS account that
// uploaded it. These checks are more lenient than those that have to find the student in the first place.

import "slices"

// Namesakes returns the sorted numbers of everyone who could rightly have typed a text. An ID that is mistyped or
// unknown does not rule anyone out.
func (d *Directory) Namesakes(text string) []int {
	if found := d.match(text).bestInAnyOrder(); len(found) > 0 {
		return found.numbers()
	}
	// Nobody fits the whole text. If its name is someone's, the author is either they or the owner of its ID.
	name, id := SplitName(text)
	byName := d.matchName(name).bestInAnyOrder()
	if len(byName) == 0 {
		return nil
	}
	return append(byName, d.matchID(id)...).numbers()
}

// HasNameOrID reports whether a typed text has a name and an ID, and at least one of them is a given person's.
func (d *Directory) HasNameOrID(number int, text string) bool {
	p, ok := splitPair(text)
	if !ok {
		return false
	}
	return slices.Contains(d.Named(p.name), number) || slices.Contains(d.WithID(p.id), number)
}

// IsShortName reports whether a typed text, with or without an ID, has two or more of the words in fullName and no
// others. "Ada Lovelace" is short for Augusta Ada Lovelace, but "Ada" is not.
func IsShortName(text, fullName string) bool {
	isShort := func(name string) bool {
		short := slices.Compact(plainWords(name))
		return len(short) >= 2 && containsAll(plainWords(fullName), short)
	}
	if isShort(text) {
		return true
	}
	p, ok := splitPair(text)
	return ok && isShort(p.name)
}
