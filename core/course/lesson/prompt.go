package lesson

import (
	"regexp"
	"slices"
	"strings"
	"unicode"

	"controllerscope/core/course/exercise"
)

// This file prepares a question for display, with its text and its options shuffled.

// Prompt is a question as the learner sees it, in one language. Its text is Markdown.
type Prompt struct {
	Kind    string
	Text    string
	Options []OptionText // in display order
	Correct []string     // see Question.Correct
}

// Prompt returns the question of a step, which must have one.
//
// Authors tend to write the correct option first, so everything that shows options gets them from
// here. The shuffle is seeded by the lesson and step IDs: option B is the same on the projector, on
// the handout and in every language. An ordering question never starts out solved.
func (l *Lesson) Prompt(s Step, lang string) Prompt {
	q, text := s.Question, l.Texts[lang].Steps[s.ID].Question
	for seed := exercise.Seed(l.ID, s.ID, "question"); ; seed++ {
		if ids := exercise.Shuffle(q.optionIDs(), seed); q.Kind != Order || !slices.Equal(ids, q.Correct) {
			options := selectOptions(text.Options, ids)
			return Prompt{Kind: q.kind(), Text: text.Text, Options: options, Correct: q.Correct}
		}
	}
}

var numbers = regexp.MustCompile(`-?\d+`)

// Grade checks a typed answer: a value, or the letters of options, from A. An answer is not valid if it has
// a letter that no option has, or too many or too few of them.
func (p Prompt) Grade(typed string) (isCorrect, isValid bool) {
	if p.Kind == Value {
		return slices.ContainsFunc(p.Correct, func(want string) bool {
			// "broker 1" is as good as "1", and "0 1" as "[0,1]".
			values := numbers.FindAllString(want, -1)
			return strings.EqualFold(typed, want) || values != nil && slices.Equal(numbers.FindAllString(typed,
				-1), values)
		}), true
	}
	var chosen []string
	for _, letter := range strings.ToUpper(typed) {
		switch i := int(letter - 'A'); {
		case unicode.IsSpace(letter), unicode.IsPunct(letter):
		case i < 0, i >= len(p.Options), slices.Contains(chosen, p.Options[i].ID):
			return false, false
		default:
			chosen = append(chosen, p.Options[i].ID)
		}
	}
	isWrong := func(id string) bool { return !slices.Contains(p.Correct, id) }
	switch p.Kind {
	case Order:
		return slices.Equal(chosen, p.Correct), len(chosen) == len(p.Options)
	case Multi:
		return len(chosen) == len(p.Correct) && !slices.ContainsFunc(chosen, isWrong), len(chosen) > 0
	}
	return len(chosen) == 1 && !isWrong(chosen[0]), len(chosen) == 1
}

// Solution returns the correct options, in the correct order if there is one, and the others.
func (p Prompt) Solution() (correct, wrong []OptionText) {
	wrong = slices.DeleteFunc(slices.Clone(p.Options), func(o OptionText) bool {
		return slices.Contains(p.Correct, o.ID)
	})
	return selectOptions(p.Options, p.Correct), wrong
}

// selectOptions returns the options with the given IDs, which Validate guarantees to exist.
func selectOptions(options []OptionText, ids []string) []OptionText {
	selected := make([]OptionText, len(ids))
	for i, id := range ids {
		selected[i] = options[slices.IndexFunc(options, func(o OptionText) bool { return o.ID == id })]
	}
	return selected
}
