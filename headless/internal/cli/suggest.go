package cli

// This file finds "did you mean" suggestions for mistyped flags and lesson names.

import (
	"strings"

	"controllerscope/core/scenario/spelling"
)

// maxTypos is the largest edit distance at which a mistyped name gets a suggestion.
const maxTypos = 2

// similar returns the candidates that contain word or are within maxTypos edits of it.
func similar(word string, candidates []string) []string {
	word = strings.ToLower(word)
	var matches []string
	for _, candidate := range candidates {
		// Any word of maxTypos letters or fewer is that close to every other short word.
		isTypo := len(word) > maxTypos && spelling.Distance(word, candidate) <= maxTypos
		if isTypo || len(word) > 1 && strings.Contains(candidate, word) {
			matches = append(matches, candidate)
		}
	}
	return matches
}

// didYouMean formats suggestions as the tail of an error message. It returns "" if there are none.
func didYouMean(suggestions []string) string {
	if len(suggestions) == 0 {
		return ""
	}
	return "; did you mean " + strings.Join(suggestions, " or ") + "?"
}
