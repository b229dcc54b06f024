package lms

// This file compares the spellings of names and identifiers.

import (
	"slices"
	"strings"
	"unicode"

	"github.com/gosimple/unidecode"
	"golang.org/x/text/unicode/norm"
)

// words splits text at spaces and punctuation, into lowercase words of normal width.
func words(text string) []string {
	return strings.FieldsFunc(strings.ToLower(norm.NFKC.String(text)), func(r rune) bool {
		return !unicode.In(r, unicode.Letter, unicode.Number, unicode.Mark)
	})
}

// plainWords is like words, without accents.
func plainWords(text string) []string { return words(withoutAccents(text)) }

// rotations returns the words in their own order, and then with each of the others first: "a b c", "b c a" and
// "c a b". A family name may have several words, so any of these may be the name with it at the other end.
func rotations(words []string) []string {
	const maxRotations = 10
	orders := make([]string, min(len(words), maxRotations))
	for i := range orders {
		orders[i] = strings.Join(slices.Concat(words[i:], words[:i]), " ")
	}
	return orders
}

// withoutAccents spells Latin letters in ASCII. It does not romanize other scripts, because different Chinese
// names share their pinyin, and the combining marks of some scripts are vowels.
func withoutAccents(text string) string {
	var simple strings.Builder
	for _, r := range norm.NFD.String(text) {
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

func withoutSpaces(text string) string { return strings.ReplaceAll(text, " ", "") }

// withoutZeros removes leading zeros.
func withoutZeros(text string) string { return strings.TrimLeft(text, "0 ") }

// skeleton strips a spelling of everything that areAlike may overlook. Two spellings that are alike have the same
// skeleton, but the reverse is not always true.
func skeleton(spelling string) string { return withoutSpaces(withoutAccents(withoutZeros(spelling))) }

// areAlike reports whether two spellings differ only in accents, spaces or leading zeros that one of them leaves
// out. Keyboards and spreadsheets lose those, but they do not turn Hưng into Hùng, or Lin An into Li Nan.
func areAlike(a, b string) bool {
	a, b = withoutZeros(a), withoutZeros(b)
	differOnOneSide := func(a, b string, simplify func(string) string) bool {
		return isSimplified(a, b, simplify) || isSimplified(b, a, simplify)
	}
	return differOnOneSide(withoutSpaces(a), withoutSpaces(b), withoutAccents) &&
		differOnOneSide(withoutAccents(a), withoutAccents(b), withoutSpaces)
}

// isSimplified reports whether simplifying some of the characters in full gives simple. With withoutAccents, both
// "jose garcia" and "josé garcia" are simplified forms of "josé garcía".
func isSimplified(simple, full string, simplify func(string) string) bool {
	for character := range strings.SplitSeq(full, "") {
		if !strings.HasPrefix(simple, character) {
			character = simplify(character)
		}
		var ok bool
		if simple, ok = strings.CutPrefix(simple, character); !ok {
			return false
		}
	}
	return simple == ""
}

func containsAll(all, some []string) bool {
	return !slices.ContainsFunc(some, func(word string) bool { return !slices.Contains(all, word) })
}
