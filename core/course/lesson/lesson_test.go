// This file tests the validation of lesson definitions.

package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// sampleLesson returns a valid two-step lesson, which the validation tests then break in various
// ways.
func sampleLesson(t *testing.T) *Lesson {
	t.Helper()
	l := &Lesson{ID: "x", Sections: []Section{{ID: "one"}}, Texts: map[string]*Text{},
		Runs: []Run{{ID: "main", Steps: []Step{
			{
				ID:      "start",
				Section: "one",
				Anchor:  "step.i = 0",
				Question: &Question{
					Kind:             "choice",
					Correct:          []string{"a"},
					Choices:          []Choice{{ID: "a"}, {ID: "b"}},
					NoPracticeReason: "the answer never varies",
				},
			},
			{ID: "end", Section: "one", Anchor: "step.i = 1"},
		}}}}
	for _, lang := range Languages() {
		text, err := ParseText("x/"+lang+".md", sampleMarkdown)
		require.NoError(t, err)
		l.Texts[lang] = text
	}
	require.NoError(t, l.Validate())
	return l
}

func editText(l *Lesson, lang, step string, f func(*StepText)) {
	text := l.Texts[lang].Steps[step]
	f(&text)
	l.Texts[lang].Steps[step] = text
}

func TestValidate(t *testing.T) {
	for _, c := range []struct {
		name   string
		mutate func(l *Lesson)
		want   string
	}{
		{"duplicate section", func(l *Lesson) {
			l.Sections = append(l.Sections, Section{ID: "one"})
		}, "x/lesson.yaml: section one: duplicate id"},
		{"duplicate step", func(l *Lesson) {
			l.Runs[0].Steps[1].ID = "start"
		}, "x/lesson.yaml: step start: duplicate id"},
		{"unknown section", func(l *Lesson) { l.Runs[0].Steps[1].Section = "two" },
			`x/lesson.yaml: step end: section "two" is not listed under acts`},
		{"no anchor", func(l *Lesson) { l.Runs[0].Steps[1].Anchor = " " },
			"x/lesson.yaml: step end: missing anchor; add at: EXPRESSION"},
		{"unknown focus area", func(l *Lesson) { l.Runs[0].Steps[1].Focus = []string{"brokers", "broker"} },
			`x/lesson.yaml: step end: focus[1]: unknown value "broker"; ` +
				"want one of zookeeper, controller, requests, brokers, futures"},
		{"unknown charts", func(l *Lesson) { l.Sections[0].Charts = "closd" },
			`x/lesson.yaml: section one: charts: unknown value "closd"; want one of closed, open, first, age`},
		{"unknown source", func(l *Lesson) { l.Sources = []string{"S5"} },
			`x/lesson.yaml: sources[0]: unknown value "S5"; want one of S0, S1, S2, S3, S4`},
		{"time", func(l *Lesson) { l.Minutes = -3 },
			"x/lesson.yaml: minutes: -3 is negative"},
		{"no run", func(l *Lesson) { l.Runs = nil },
			"x/lesson.yaml: missing runs; a lesson needs at least one"},
		{"duplicate run", func(l *Lesson) { l.Runs = append(l.Runs, Run{ID: "main"}) },
			`x/lesson.yaml: run "main": missing or duplicate id`},
		{"malformed script", func(l *Lesson) { l.Runs[0].Script = "until idle\nbroker begin 1\n" },
			"x/lesson.yaml:2:8: expected start, stop, kill, crash, bounce, pause, resume, config or " +
				"set-listener after broker\n    broker begin 1\n           ^^^^^"},
		{"malformed anchor", func(l *Lesson) { l.Runs[0].Steps[1].Anchor = "= 3" },
			"x/lesson.yaml: step end: at: 1:1: expected a path, a value, 'not' or '('\n    = 3\n    ^"},
		{"malformed key", func(l *Lesson) { l.Runs[0].Steps[0].Question.Choices[1].Key = "= 3" },
			"x/lesson.yaml: step start: choice b: 1:1: expected a path, a value, 'not' or '('\n    = 3\n    ^"},
		{"unknown correct choice", func(l *Lesson) { l.Runs[0].Steps[0].Question.Correct = []string{"c"} },
			"x/lesson.yaml: step start: right lists c, which is not a choice; the choices are [a b]"},
		{"nothing right", func(l *Lesson) { l.Runs[0].Steps[0].Question.Correct = nil },
			"x/lesson.yaml: step start: 0 of 2 choices are correct; want at least one correct and one wrong"},
		{"duplicate choice", func(l *Lesson) { l.Runs[0].Steps[0].Question.Choices[1].ID = "a" },
			"x/lesson.yaml: step start: choice a is defined twice"},
		{"kind of question", func(l *Lesson) { l.Runs[0].Steps[0].Question.Kind = "number" },
			`x/lesson.yaml: step start: unknown question kind "number"; ` +
				"want one of choice, stop, multi, order, value, hotspot, move"},
		{"language missing", func(l *Lesson) { delete(l.Texts, "zh") }, "x/zh.md is missing"},
		{"step missing in one language", func(l *Lesson) { delete(l.Texts["zh"].Steps, "end") },
			"x/zh.md: step end has no text; add a heading: ## end · TITLE"},
		{"section missing in one language", func(l *Lesson) { delete(l.Texts["zh"].Sections, "one") },
			"x/zh.md: section one has no title; add a heading: ## act one · TITLE"},
		{"text without a step", func(l *Lesson) { l.Runs[0].Steps = l.Runs[0].Steps[:1] },
			"x/en.md: step end is not defined in lesson.yaml"},
		{"title without a section", func(l *Lesson) { l.Texts["en"].Sections["two"] = "Second" },
			"x/en.md: section two is not defined in lesson.yaml"},
		{"no recap", func(l *Lesson) { l.Texts["zh"].Recap = nil },
			"x/zh.md: incomplete recap; add ## recap with three items, then **3.9** and **KRaft**"},
		{"no headline", func(l *Lesson) { editText(l, "en", "end", func(s *StepText) { s.Headline = "" }) },
			"x/en.md: step end: missing headline; write one line in **bold** under the heading"},
		{"no sentence", func(l *Lesson) { editText(l, "zh", "end", func(s *StepText) { s.Explanation = "" }) },
			"x/zh.md: step end: missing explanation under the headline"},
		{"question not asked", func(l *Lesson) { l.Runs[0].Steps[0].Question = nil },
			"x/en.md: step start: question is not defined in lesson.yaml"},
		{"question not written", func(l *Lesson) { editText(l, "en", "start", func(s *StepText) { s.Question = "" }) },
			"x/en.md: step start: missing question; add ### ask, the question, and " +
				"one list item per choice"},
		{"choice not written", func(l *Lesson) {
			editText(l, "en", "start", func(s *StepText) { s.Choices = s.Choices[:1] })
		},
			"x/en.md: step start: choice b needs a list item: - **b** ANSWER — FEEDBACK"},
		{"extra choice", func(l *Lesson) {
			editText(l, "en", "start", func(s *StepText) { s.Choices = append(s.Choices, ChoiceText{"c", "C", "no"}) })
		}, "x/en.md: step start: 3 choices found, but lesson.yaml has 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := sampleLesson(t)
			c.mutate(l)
			assert.EqualError(t, l.Validate(), c.want)
		})
	}
}

func TestTextLengthIsUnlimited(t *testing.T) {
	l := sampleLesson(t)
	long := strings.Repeat("长", 1000)
	for _, lang := range Languages() {
		editText(l, lang, "end", func(s *StepText) { s.Headline, s.Explanation = long, long })
		l.Texts[lang].Recap.KRaft = long
	}
	assert.NoError(t, l.Validate())
}
