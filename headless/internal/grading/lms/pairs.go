package lms

// This file matches a name and an ID that are not both as the roster has them. The homework page asks for both, but
// a student may go by a nickname or mistype the ID, and a roster may list only one of the two.

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"controllerscope/core/scenario/spelling"
)

// pair is a typed text, split into a name and an ID.
type pair struct {
	name, id string
	// mayBeOneName is set if id is only the last word, which is a username or else a part of the name.
	mayBeOneName bool
}

// idInText matches a word that has a digit or an @, and so is no part of a name.
var idInText = regexp.MustCompile(`[\w.+#/-]*[\d@][\w.+#/@-]*`)

// splitPair reports false if a text lacks the name or the ID.
func splitPair(text string) (pair, bool) {
	text = strings.TrimSpace(norm.NFKC.String(text))
	var p pair
	if ids := idInText.FindAllStringIndex(text, -1); ids != nil {
		start, end := ids[len(ids)-1][0], ids[len(ids)-1][1]
		p.name, p.id = text[:start]+text[end:], text[start:end]
	} else if space := strings.LastIndex(text, " "); space >= 0 {
		p = pair{name: text[:space], id: text[space+1:], mayBeOneName: true}
	}
	// A comma beside the ID is not the one in "Lovelace, Ada".
	p.name, p.id = strings.Trim(p.name, " ,()"), strings.Trim(p.id, "-_.")
	return p, len(words(p.name)) > 0 && len(words(p.id)) > 0
}

// SplitName returns the name and the ID in a typed text. If no word is certainly an ID, all of it is the name.
func SplitName(text string) (name, id string) {
	if p, ok := splitPair(text); ok && !p.mayBeOneName {
		return p.name, p.id
	}
	return text, ""
}

// matchPair finds the author of a text that match does not find. A name never decides against an ID, because it may
// be that of a namesake who is not in the class.
func (d *Directory) matchPair(p pair) matches {
	byName, byID := d.matchName(p.name).best(asWritten), d.matchID(p.id)
	switch {
	case len(byID) > 0:
		return slices.DeleteFunc(byID, func(id match) bool { return !d.agreesWithID(p, id) })
	case len(byName) == 0, p.mayBeOneName, d.hasIDsLike(p.id, byName.numbers()):
		return nil
	}
	return byName
}

// agreesWithID reports whether the name in a pair shows that its ID was not mistyped as another person's. It must
// share a word with the name of the ID's owner, and fit nobody else better.
func (d *Directory) agreesWithID(p pair, id match) bool {
	owner := d.people[id.number]
	if p.mayBeOneName && (id.isAlias || owner.sharedWords(plainWords(p.id)) > 0) {
		return false // in "Ann Marie Lee", the last word is not the username lee
	}
	if named := d.Named(p.name); len(named) > 0 {
		return slices.Contains(named, id.number)
	}
	typed := plainWords(p.name)
	shared := owner.sharedWords(typed)
	for _, other := range d.people {
		if other.sharedWords(typed) > shared {
			return false
		}
	}
	return shared > 0 || len(owner.nameWords) == 0
}

// isNickname reports whether a person has a name, and the one in a pair is another.
func (d *Directory) isNickname(p pair, number int) bool {
	return len(d.people[number].nameWords) > 0 && !slices.Contains(d.Named(p.name), number)
}

// rivals returns the others who may have typed a pair. If Robert and Anna Smith have the IDs 101 and 102,
// "Bob Smith 102" may be Robert's typo.
func (d *Directory) rivals(p pair, owner int) []int {
	typed := plainWords(p.name)
	isNearID := func(l label) bool { return l.isID && spelling.Distance(l.text, p.id) <= 1 }
	var rivals []int
	for number, other := range d.people {
		isAsAlike := other.sharedWords(typed) == d.people[owner].sharedWords(typed)
		if number != owner && isAsAlike && slices.ContainsFunc(other.labels, isNearID) {
			rivals = append(rivals, number)
		}
	}
	slices.Sort(rivals)
	return rivals
}

// sharedWords counts the typed words that are in the person's name. An initial is too common to count.
func (p *profile) sharedWords(typed []string) (count int) {
	for _, word := range typed {
		if len(word) > 1 && slices.Contains(p.nameWords, word) {
			count++
		}
	}
	return count
}

// hasIDsLike reports whether an ID would be in the directory if it belonged to one of some people. That is so if
// one of them has an ID of that form, or if half of the class does. A few IDs may only tell namesakes apart.
func (d *Directory) hasIDsLike(id string, people []int) bool {
	count := 0
	for number, person := range d.people {
		if !slices.ContainsFunc(person.labels, func(l label) bool { return l.isIDLike(id) }) {
			continue
		}
		if slices.Contains(people, number) {
			return true
		}
		count++
	}
	return 2*count >= len(d.people)
}

// roundedNumber matches what is left of a long ID after Excel has saved it as CSV, as in 2.027E+11.
var roundedNumber = regexp.MustCompile(`^\d([.,]\d+)?E\+\d+$`)

// isIDLike reports whether a label is an ID of the same form as a typed one. A list of email addresses, for example,
// cannot show that a student number is wrong.
func (l label) isIDLike(id string) bool {
	switch {
	case !l.isID, roundedNumber.MatchString(l.text), formOf(l.text) != formOf(id):
		return false
	case l.isAlias: // which may also be a nickname or a file's path
		return studentNumber.MatchString(l.text) || formOf(id) == emailForm
	case l.isPartial: // which may also be a phone number
		return len(l.text) == len(id)
	}
	return true
}

type idForm int

const (
	usernameForm idForm = iota // asmith2
	numberForm                 // 20270108, s1815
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

// Named returns the sorted numbers of those who have a name.
func (d *Directory) Named(name string) []int { return d.matchName(name).best(reordered).numbers() }

// WithID returns the sorted numbers of those who have an ID.
func (d *Directory) WithID(id string) []int { return d.matchID(id).numbers() }

// Namesakes returns the sorted numbers of everyone who could rightly have typed a text. It is for checking a
// file whose owner is known already, so an ID that is mistyped or unknown does not rule anyone out.
func (d *Directory) Namesakes(text string) []int {
	if found := d.match(text).best(reordered); len(found) > 0 {
		return found.numbers()
	}
	name, id := SplitName(text)
	byName := d.matchName(name).best(reordered)
	if len(byName) == 0 {
		return nil
	}
	return append(byName, d.matchID(id)...).numbers()
}

// HasNameOrID reports whether either half of a typed text is a person's. That is enough to confirm who has uploaded a
// file, but not to find them.
func (d *Directory) HasNameOrID(number int, text string) bool {
	p, ok := splitPair(text)
	return ok && (slices.Contains(d.Named(p.name), number) || slices.Contains(d.WithID(p.id), number))
}

// IsShortName reports whether a typed text, with or without an ID, has two or more of the words in fullName and no
// others, as when a middle name is left out. That is enough to confirm an identity, but not to establish one.
func IsShortName(text, fullName string) bool {
	isShort := func(name string) bool {
		short := slices.Compact(plainWords(name))
		return len(short) >= 2 && containsAll(plainWords(fullName), short)
	}
	p, isPair := splitPair(text)
	return isShort(text) || isPair && isShort(p.name)
}
