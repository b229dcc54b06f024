package lms

// This file suggests whom a name that matches nobody may mean.

import (
	"cmp"
	"slices"

	"github.com/gosimple/unidecode"

	"controllerscope/core/scenario/spelling"
)

// Outline is a name prepared for [Closest] and [NamedIn].
type Outline struct {
	words []string // romanized and in lowercase
	keys  []string // the rotations of the words, without spaces
}

// NewOutline romanizes every script, so that 李娜 resembles Li Na. That would be too loose for a match,
// but the instructor decides on a suggestion.
func NewOutline(name string) Outline {
	o := Outline{words: words(unidecode.Unidecode(name))}
	for _, order := range rotations(o.words) {
		o.keys = append(o.keys, withoutSpaces(order))
	}
	return o
}

// distance counts the letters by which two names differ, or the words that one of them leaves out.
// It reports false if they are not alike.
func (o Outline) distance(other Outline) (int, bool) {
	if len(o.words) == 0 || len(other.words) == 0 {
		return 0, false
	}
	if containsAll(o.words, other.words) || containsAll(other.words, o.words) {
		return max(len(o.words)-len(other.words), len(other.words)-len(o.words)), true
	}
	letters := len(o.keys[0]) + len(other.keys[0])
	least := letters
	for _, key := range other.keys {
		least = min(least, spelling.Distance(o.keys[0], key))
	}
	return least, least <= letters/4 // half the average length
}

// Closest returns the keys of up to three candidates that resemble a name, the most similar first.
func Closest(name string, candidates map[int]Outline) []int {
	const maxSuggestions = 3
	outline := NewOutline(name)
	distances := map[int]int{}
	var closest []int
	for number, candidate := range candidates {
		if distance, isAlike := outline.distance(candidate); isAlike {
			closest = append(closest, number)
			distances[number] = distance
		}
	}
	slices.SortFunc(closest, func(a, b int) int { return cmp.Or(distances[a]-distances[b], a-b) })
	return closest[:min(len(closest), maxSuggestions)]
}

// NamedIn returns the sorted keys of the candidates whose whole name is in a text, such as a file's name.
func NamedIn(text string, candidates map[int]Outline) []int {
	all := NewOutline(text).words
	var named []int
	for number, candidate := range candidates {
		if len(candidate.words) > 0 && containsAll(all, candidate.words) {
			named = append(named, number)
		}
	}
	slices.Sort(named)
	return named
}
