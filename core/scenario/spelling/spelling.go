// Package spelling finds the name that someone probably meant to type.
package spelling

import (
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/locale"
)

// Distance returns the number of bytes that must be inserted, deleted, replaced or swapped with a
// neighbor to turn a into b. This is the optimal string alignment distance.
func Distance(a, b string) int {
	twoBack, previous, row := make([]int, len(b)+1), make([]int, len(b)+1), make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		twoBack, previous, row = previous, row, twoBack
		row[0] = i + 1
		for j := range len(b) {
			substitution := previous[j]
			if a[i] != b[j] {
				substitution++
			}
			row[j+1] = min(substitution, previous[j+1]+1, row[j]+1)
			if i > 0 && j > 0 && a[i] == b[j-1] && a[i-1] == b[j] {
				row[j+1] = min(row[j+1], twoBack[j-1]+1)
			}
		}
	}
	return row[len(b)]
}

// Nearest returns the name that is most like word, ignoring case and separators. It reports whether
// they are close: word is a misspelling of the name, a part of it, or an abbreviation such as ctx. Putting the
// first word last, as in BrokerResume for ResumeBroker, counts as one typo.
func Nearest(word string, names []string) (nearest string, isClose bool) {
	const maxTypos = 3
	word, swapped := fold(word), fold(lastWord.ReplaceAllString(word, "$2$1"))
	var best []int
	for _, name := range names {
		folded := fold(name)
		distance, rank := min(Distance(word, folded), Distance(swapped, folded)+1), 2
		switch {
		case distance <= min(maxTypos, (len(word)+1)/3):
			rank = 0
		case len(word) >= 3 && (strings.Contains(folded, word) || abbreviates(word, folded)):
			rank = 1
		}
		if score := []int{rank, distance}; best == nil || slices.Compare(score, best) < 0 {
			nearest, isClose, best = name, rank < 2, score
		}
	}
	return nearest, isClose
}

// Hint returns the end of an error message about an unknown word: the name that it is close to, or
// else the names to choose from.
func Hint(word string, names []string) *locale.Message {
	const maxListed = 40
	switch nearest, isClose := Nearest(word, names); {
	case isClose:
		return DidYouMean(nearest)
	case len(names) == 0:
		return locale.NewMessage("script.hintNone")
	case len(names) > maxListed:
		return locale.NewMessage("script.hintNearest", "name", nearest)
	}
	return OneOf(names)
}

// DidYouMean returns the hint that suggests one of the names.
func DidYouMean(names ...string) *locale.Message {
	return locale.NewMessage("script.hintDidYouMean", "names", locale.Or(names))
}

// OneOf returns the hint that lists all valid names.
func OneOf(names []string) *locale.Message {
	return locale.NewMessage("script.hintOneOf", "names", locale.Or(names))
}

var lastWord = regexp.MustCompile(`^(.+)([A-Z][a-z]+)$`)

var separators = strings.NewReplacer(".", "", "_", "", "-", "")

// fold normalizes a name for comparison. It cuts a huge word short, to bound the work.
func fold(name string) string {
	const maxLength = 100
	return strings.ToLower(separators.Replace(name[:min(len(name), maxLength)]))
}

// abbreviates reports whether word is name with some letters after the first left out.
func abbreviates(word, name string) bool {
	if !strings.HasPrefix(name, word[:1]) {
		return false
	}
	for i := 0; i < len(name) && word != ""; i++ {
		if name[i] == word[0] {
			word = word[1:]
		}
	}
	return word == ""
}
