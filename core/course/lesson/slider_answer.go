package lesson

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/source"
	"controllerscope/core/locale"
)

// This file decides which guesses at a slider are right, for both the site and the terminal.

// SliderAnswer says where the behavior of one variant changes. Its sentences are plain text.
type SliderAnswer struct {
	Correct []int  // the values that are right as a guess
	Text    string // names those values
	Race    string // says that a tie is a race; empty if the variant has no tie
}

// Answer returns the answer for the variant with an index. A boundary with a tie accepts the tie and the next
// value, because "at least" and "more than" are both sound reasoning. Any other accepts the first value beyond it.
func (s *Slider) Answer(runs SliderRuns, variant int, text *SliderText, catalog *locale.Catalog) SliderAnswer {
	list := func(values []int) string {
		var texts []string
		for _, value := range values {
			texts = append(texts, strings.ReplaceAll(text.Format(strconv.Itoa(value)), " ", "\u00a0"))
		}
		return strings.Join(texts, catalog.Format("slider.or"))
	}
	correct, ties := s.boundaries(runs, variant)
	answer := SliderAnswer{Correct: correct, Text: catalog.Format("slider.noChange")}
	if len(correct) > 0 {
		answer.Text = catalog.Format("slider.answer", "values", list(correct))
	}
	if len(ties) > 0 {
		answer.Race = catalog.Format("slider.race", "values", list(ties))
	}
	return answer
}

// boundaries returns the right guesses for a variant, and the ties among them.
func (s *Slider) boundaries(runs SliderRuns, variant int) (correct, ties []int) {
	for _, some := range runs.Ranges(variant)[1:] {
		first := some[0].Value
		if i := slices.IndexFunc(s.Ties, func(tie int) bool { return tie == first-1 || tie == first }); i >= 0 {
			correct, ties = append(correct, s.Ties[i], s.Ties[i]+1), append(ties, s.Ties[i])
		} else {
			correct = append(correct, first)
		}
	}
	return slices.Compact(correct), slices.Compact(ties)
}

// verifyTies checks that each tie is at a boundary of some variant.
func (s *Slider) verifyTies(runs SliderRuns) error {
	var found []int
	for variant := range runs {
		_, ties := s.boundaries(runs, variant)
		found = append(found, ties...)
	}
	for _, tie := range s.Ties {
		if !slices.Contains(found, tie) {
			return source.FieldErrorf("ties", "the region does not change at %d", tie)
		}
	}
	return nil
}

var trailingUnit = regexp.MustCompile(`[\s\pL]+$`)

// Grade judges a typed guess. It is valid if it is a whole number, with or without a unit.
func (a SliderAnswer) Grade(typed string) (isCorrect, isValid bool) {
	guess, err := strconv.Atoi(trailingUnit.ReplaceAllString(typed, ""))
	return err == nil && slices.Contains(a.Correct, guess), err == nil
}
