package main

import "controllerscope/core/course/lesson"

// This file prepares the practice questions, randomized variants of a lesson's questions, for the
// lesson page.

// practiceQuestion is the template for randomized variants of a lesson question ("Another one like
// this"). The page passes Exercise to the engine, which picks the values and runs the scenario. It
// then evaluates Value, or each option's Condition, to find the correct answer.
type practiceQuestion struct {
	Exercise string `json:"exercise"` // JSON
	Kind     string `json:"kind"`
	Question string `json:"question"`
	Value    string `json:"value,omitempty"`
	// At is a condition that selects the trace event to evaluate at. The default is the last one.
	At      string           `json:"at,omitempty"`
	Options []practiceOption `json:"choices"`
}

type practiceOption struct {
	ID          string `json:"id"`
	Condition   string `json:"key,omitempty"`
	Text        string `json:"text"`
	Explanation string `json:"why"`
}

// practiceQuestions returns a lesson's practice questions by step ID.
func practiceQuestions(l *lesson.Lesson, lang string) map[string]practiceQuestion {
	questions := map[string]practiceQuestion{}
	for _, step := range l.Steps() {
		if step.Question == nil || step.Question.Practice == nil {
			continue
		}
		variant := step.Question.Practice
		q := practiceQuestion{
			Exercise: string(toJSON(variant.Exercise(l.ID + "/" + step.ID))),
			Kind:     variant.KindFor(step.Question),
			Question: l.Texts[lang].Steps[step.ID].Practice.Question,
			Value:    variant.Value,
			At:       variant.At,
		}
		for _, o := range l.PracticeOptions(step, lang) {
			q.Options = append(q.Options,
				practiceOption{ID: o.ID, Condition: o.Key, Text: o.Text, Explanation: o.Feedback})
		}
		questions[step.ID] = q
	}
	return questions
}
