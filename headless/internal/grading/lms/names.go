package lms

// This file reduces names and identifiers to keys, which are equal for the usual ways of writing one.

import (
	"slices"
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"
	"golang.org/x/text/unicode/norm"
)

// strictness says which differences a key keeps. No key keeps case or full-width forms.
type strictness int

const (
	exact strictness = iota
	plain            // also without accents, letters such as ł and ß, or an identifier's leading zeros
)

var strictnesses = [...]strictness{exact, plain}

func (s strictness) idKeys(ids ...string) []string {
	var keys []string
	for _, id := range ids {
		key := strings.ToLower(strings.TrimSpace(norm.NFKC.String(id)))
		if s == plain { // spreadsheets drop the zeros, and Brightspace adds # to prevent that
			key = strings.TrimLeft(key, "#0")
		}
		if key != "" {
			keys = append(keys, key)
		}
	}
	return keys
}

// nameKeys returns the rotations of a name's words, without spaces. "Ada Lovelace" thus shares a
// key with "Lovelace, Ada" and with Canvas's "lovelaceada", and "张三" with Moodle's "三 张".
func (s strictness) nameKeys(name string) []string {
	const maxRotations = 10
	parts := s.words(name)
	keys := make([]string, min(len(parts), maxRotations))
	for i := range keys {
		keys[i] = strings.Join(slices.Concat(parts[i:], parts[:i]), "")
	}
	return keys
}

// words splits a name into lowercase words without punctuation.
func (s strictness) words(name string) []string {
	words := strings.FieldsFunc(strings.ToLower(norm.NFKD.String(name)), func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark)
	})
	if s == plain {
		for i, word := range words {
			words[i] = simplifyLatin(word)
		}
	}
	return words
}

// simplifyLatin spells the Latin letters of a decomposed word in ASCII. It leaves other scripts alone,
// because different Chinese names share their pinyin, and the combining marks of some scripts are vowels.
func simplifyLatin(word string) string {
	var simple strings.Builder
	for _, r := range word {
		switch {
		case '\u0300' <= r && r <= '\u036f': // Combining Diacritical Marks
		case r > unicode.MaxASCII && unicode.Is(unicode.Latin, r):
			simple.WriteString(strings.ToLower(unidecode.Unidecode(string(r))))
		default:
			simple.WriteRune(r)
		}
	}
	return simple.String()
}

// IsShortName reports whether name consists of two or more of the words in fullName, as when a
// middle name is left out. That is enough to confirm an identity, but not to establish one.
func IsShortName(name, fullName string) bool {
	short := slices.Compact(plain.words(name))
	return len(short) >= 2 && containsAll(plain.words(fullName), short)
}

func containsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(word string) bool { return !slices.Contains(all, word) })
}
