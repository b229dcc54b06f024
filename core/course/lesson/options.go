// This file puts the answer options of a question in display order.

package lesson

import (
	"slices"

	"controllerscope/core/course/exercise"
)

// Option is an answer option with its text in one language.
type Option struct {
	Choice
	Text     string
	Feedback string // shown after answering
}

// Options returns the options of a step's question in display order, or nil if it has no question.
//
// Authors tend to write the correct option first, so everything that shows options gets them from
// here. The shuffle is seeded by the lesson and step IDs: option B is the same on the projector, on
// the handout and in every language. An ordering question never starts out solved.
func (l *Lesson) Options(s Step, lang string) []Option {
	if s.Question == nil {
		return nil
	}
	isSolution := func(choices []Choice) bool {
		return s.Question.Kind == "order" && len(choices) > 1 &&
			slices.EqualFunc(choices, s.Question.Correct, func(c Choice, id string) bool { return c.ID == id })
	}
	for seed := exercise.Seed(l.ID, s.ID, "ask"); ; seed++ {
		if choices := exercise.Shuffle(s.Question.Choices, seed); !isSolution(choices) {
			return withText(choices, l.Texts[lang].Steps[s.ID].Choices)
		}
	}
}

// PracticeOptions is like Options for the step's "Another one like this" question.
func (l *Lesson) PracticeOptions(s Step, lang string) []Option {
	if s.Question == nil || s.Question.Practice == nil {
		return nil
	}
	choices := exercise.Shuffle(s.Question.Practice.Choices, exercise.Seed(l.ID, s.ID, "again"))
	return withText(choices, l.Texts[lang].Steps[s.ID].Practice.Choices)
}

// withText pairs each choice with its text, which Validate guarantees to exist.
func withText(choices []Choice, texts []ChoiceText) []Option {
	options := make([]Option, len(choices))
	for i, c := range choices {
		text := texts[slices.IndexFunc(texts, func(t ChoiceText) bool { return t.ID == c.ID })]
		options[i] = Option{Choice: c, Text: text.Text, Feedback: text.Feedback}
	}
	return options
}
