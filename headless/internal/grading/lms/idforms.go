package lms

// This file decides whether a roster lists the kind of ID that a student has typed. If it does, an unknown ID is a
// sign that the author is someone else. If it does not, the ID says nothing: a list of email addresses cannot show
// that a student number is wrong.

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// hasIDsLike reports whether the directory would have an ID if it belonged to one of the candidates. That is so if
// a candidate has an ID of the same form, or if at least half of the class does. Fewer are not enough, because an
// instructor may have entered IDs only to tell some namesakes apart.
func (d *Directory) hasIDsLike(id string, candidates []int) bool {
	withSameForm := 0
	for number, person := range d.people {
		if !slices.ContainsFunc(person.labels, func(l label) bool { return l.isIDLike(id) }) {
			continue
		}
		if slices.Contains(candidates, number) {
			return true
		}
		withSameForm++
	}
	return 2*withSameForm >= len(d.people)
}

// roundedNumber matches what is left of a long ID after Excel has saved it as CSV, as in 2.027E+11.
var roundedNumber = regexp.MustCompile(`^\d([.,]\d+)?E\+\d+$`)

// isIDLike reports whether a label is an ID of the same form as a typed one.
func (l label) isIDLike(id string) bool {
	if !l.isID || roundedNumber.MatchString(l.text) || formOf(l.text) != formOf(id) {
		return false
	}
	switch {
	case l.isAlias:
		// An alias may also be a nickname or a file's path, so it counts only if it is clearly an ID.
		return studentNumber.MatchString(l.text) || formOf(id) == emailForm
	case l.isPartial:
		// A number under an unknown heading may also be a phone number, so it must be as long as the ID.
		return len(l.text) == len(id)
	}
	return true
}

// idForm is the general shape of an ID.
type idForm int

const (
	usernameForm idForm = iota // asmith2
	numberForm                 // at least half digits: 20270108, s1815
	emailForm
)

func formOf(id string) idForm {
	digits := 0
	for _, r := range id {
		if unicode.IsDigit(r) {
			digits++
		}
	}
	switch {
	case strings.Contains(id, "@"):
		return emailForm
	case 2*digits >= len(id):
		return numberForm
	}
	return usernameForm
}
