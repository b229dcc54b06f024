package lms

// This file matches a typed name and ID when no row of the roster has both. The homework page asks for both, but a
// student may go by a nickname or mistype the ID, and a roster may list only one of the two.

import (
	"regexp"
	"slices"
	"strings"

	"golang.org/x/text/unicode/norm"

	"controllerscope/core/scenario/spelling"
)

// pair is a typed text, split into a name and an ID.
type pair struct {
	name, id string
	// mayBeOneName is set if no word looks like an ID, so that id is merely the last word. That may be a username, as
	// in "Ada Lovelace alovelace", or the end of the name, as in "Ann Marie Lee".
	mayBeOneName bool
}

// idInText matches a word that has a digit or an @, and so cannot be part of a name.
var idInText = regexp.MustCompile(`[\w.+#/-]*[\d@][\w.+#/@-]*`)

// splitPair splits a typed text. The ID is the last word that looks like one, or else simply the last word. It
// reports false if that leaves no name or no ID.
func splitPair(text string) (pair, bool) {
	text = strings.TrimSpace(norm.NFKC.String(text))
	var p pair
	if ids := idInText.FindAllStringIndex(text, -1); ids != nil {
		last := ids[len(ids)-1]
		start, end := last[0], last[1]
		p = pair{name: text[:start] + text[end:], id: text[start:end]}
	} else if space := strings.LastIndex(text, " "); space >= 0 {
		p = pair{name: text[:space], id: text[space+1:], mayBeOneName: true}
	}
	// Remove whatever separated the two. The comma in "Ada Lovelace, 1815" must not stay in the name, where it would
	// be read like the one in "Lovelace, Ada".
	p.name = strings.Trim(p.name, " ,()")
	p.id = strings.Trim(p.id, "-_.")
	return p, len(words(p.name)) > 0 && len(words(p.id)) > 0
}

// SplitName returns the name and the ID in a typed text. If no word is certainly an ID, all of it is the name.
func SplitName(text string) (name, id string) {
	if p, ok := splitPair(text); ok && !p.mayBeOneName {
		return p.name, p.id
	}
	return text, ""
}

// matchPair finds the author of a text for which Directory.match has found nobody. It implements rules 6 and 7
// under "Matching files to students" in lessons/docs/teaching.md.
func (d *Directory) matchPair(p pair) matches {
	// If the ID is someone's, only they can match. A name that is another student's does not override the ID,
	// because the author may be a namesake who is not in the class.
	if byID := d.matchID(p.id); len(byID) > 0 {
		return slices.DeleteFunc(byID, func(id match) bool { return !d.agreesWithID(p, id) })
	}

	// The ID is nobody's, so the name has to be enough.
	byName := d.matchName(p.name).best()
	switch {
	case len(byName) == 0:
		return nil
	case p.mayBeOneName: // "Ann Marie Lee" is not Ann Marie with an unknown ID
		return nil
	case d.hasIDsLike(p.id, byName.numbers()): // the roster would list this ID if it were that student's
		return nil
	}
	return byName
}

// agreesWithID reports whether the name in a pair confirms that the author is the owner of the matched ID, and not
// someone who has mistyped their own.
func (d *Directory) agreesWithID(p pair, id match) bool {
	owner := d.people[id.number]
	if p.mayBeOneName {
		// The supposed ID may be the end of a name: in "Ann Marie Lee", the last word is not the username lee. An
		// alias is doubtful too, because it may be a nickname.
		isPartOfName := owner.sharedWords(plainWords(p.id)) > 0
		if isPartOfName || id.isAlias {
			return false
		}
	}

	// If the name is in the directory, it must be the owner's.
	if named := d.Named(p.name); len(named) > 0 {
		return slices.Contains(named, id.number)
	}

	// Otherwise, it may be a nickname, as "Bill Thompson" is for William Thompson. It must fit nobody else better,
	// and share a word with the owner's name, unless the roster has no name for them.
	typed := plainWords(p.name)
	sharedWithOwner := owner.sharedWords(typed)
	for _, other := range d.people {
		if other.sharedWords(typed) > sharedWithOwner {
			return false
		}
	}
	return sharedWithOwner > 0 || !owner.hasName()
}

// isNickname reports whether the name in a pair differs from the one under which a person is listed. It is false if
// they are listed without a name.
func (d *Directory) isNickname(p pair, number int) bool {
	return d.people[number].hasName() && !slices.Contains(d.Named(p.name), number)
}

// rivals returns the sorted numbers of those who may have typed a pair instead of the owner of its ID: the name fits
// them equally well, and their ID is one typo away. If Robert and Anna Smith have the IDs 101 and 102,
// "Bob Smith 102" may be Robert's typo.
func (d *Directory) rivals(p pair, owner int) []int {
	typed := plainWords(p.name)
	sharedWithOwner := d.people[owner].sharedWords(typed)
	isOneTypoAway := func(l label) bool { return l.isID && spelling.Distance(l.text, p.id) <= 1 }
	var rivals []int
	for number, other := range d.people {
		fitsEquallyWell := other.sharedWords(typed) == sharedWithOwner
		if number != owner && fitsEquallyWell && slices.ContainsFunc(other.labels, isOneTypoAway) {
			rivals = append(rivals, number)
		}
	}
	slices.Sort(rivals)
	return rivals
}

func (p *profile) hasName() bool { return len(p.nameWords) > 0 }

// initial matches a single letter or digit, but not a Chinese or Korean character, which can be a whole family name.
var initial = regexp.MustCompile(`^[\p{Ll}\p{Lu}\d]$`)

// sharedWords counts the typed words that are in the person's name. An initial is too common to count.
func (p *profile) sharedWords(typed []string) (count int) {
	for _, word := range typed {
		if !initial.MatchString(word) && slices.Contains(p.nameWords, word) {
			count++
		}
	}
	return count
}
