// This file tests the parsing and validation of practice questions.

package lesson

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// practiceLesson returns sampleLesson with a valid practice question added to its first step.
func practiceLesson(t *testing.T) *Lesson {
	t.Helper()
	l := sampleLesson(t)
	l.Runs[0].Steps[0].Question.NoPracticeReason = ""
	l.Runs[0].Steps[0].Question.Practice = &QuestionVariant{
		Variables: []exercise.VariableGroup{{Names: []string{"b"}, Values: []string{"1", "2"}}},
		Setup:     "cluster brokers=0,1,2\n",
		Script:    "broker start {b}\n",
		Then:      "until idle\n",
		Choices:   []Choice{{"up", "broker[{b}].up"}, {"down", "not broker[{b}].up"}},
	}
	for _, lang := range Languages() {
		editText(l, lang, "start", func(s *StepText) {
			s.Practice = PracticeText{"Is broker {b} up?", []ChoiceText{{"up", "yes", "it was started"},
				{"down", "no", "it was not"}}}
		})
	}
	require.NoError(t, l.Validate())
	return l
}

func TestValidatePracticeQuestion(t *testing.T) {
	for _, c := range []struct {
		name   string
		mutate func(l *Lesson, q *QuestionVariant)
		want   string
	}{
		{"neither", func(l *Lesson, _ *QuestionVariant) { l.Runs[0].Steps[0].Question.Practice = nil },
			"x/lesson.yaml: step start: set exactly one of again (a practice question) and fixed (why there is none)"},
		{"both", func(l *Lesson, _ *QuestionVariant) {
			l.Runs[0].Steps[0].Question.NoPracticeReason = "the answer never varies"
		},
			"x/lesson.yaml: step start: set exactly one of again (a practice question) and fixed (why there is none)"},
		{"kind", func(_ *Lesson, q *QuestionVariant) { q.Kind = "order" },
			`x/lesson.yaml: step start: again: unsupported kind "order"; use any question kind except order`},
		{"nothing varies", func(_ *Lesson, q *QuestionVariant) { q.Variables = nil },
			"x/lesson.yaml: step start: again: missing vary; declare at least one variable"},
		{"nothing follows", func(_ *Lesson, q *QuestionVariant) { q.Then = " " },
			"x/lesson.yaml: step start: again: missing then; add the commands that run " +
				"after the question"},
		{"value in a choice question", func(_ *Lesson, q *QuestionVariant) { q.Value = "broker[{b}].up" },
			"x/lesson.yaml: step start: again: value must be set for kinds value and move, and for no others"},
		{"extra choices", func(_ *Lesson, q *QuestionVariant) { q.Kind, q.Value = "value", "broker[{b}].up" },
			"x/lesson.yaml: step start: again: kind value requires choices: [{id: right}]"},
		{"one choice", func(_ *Lesson, q *QuestionVariant) { q.Choices = q.Choices[:1] },
			"x/lesson.yaml: step start: again: 1 choices; want at least 2"},
		{"no key", func(_ *Lesson, q *QuestionVariant) { q.Choices[1].Key = "" },
			"x/lesson.yaml: step start: again: choice down needs a key"},
		{"malformed script", func(_ *Lesson, q *QuestionVariant) { q.Script = "broker begin {b}\n" },
			`x/lesson.yaml: step start: exercise x/start: part seen: script:1:8:`},
		{"malformed key", func(_ *Lesson, q *QuestionVariant) { q.Choices[0].Key = "broker[{b}" },
			"x/lesson.yaml: step start: again: up: 1:"},
		{"malformed anchor", func(_ *Lesson, q *QuestionVariant) { q.At = "= 3" },
			"x/lesson.yaml: step start: again: at: 1:1:"},
		{"text missing", func(l *Lesson, _ *QuestionVariant) {
			editText(l, "zh", "start", func(s *StepText) { s.Practice = PracticeText{} })
		},
			"x/zh.md: step start: missing practice question; add ### again, the question, and one " +
				"list item per choice"},
		{"choice text missing", func(l *Lesson, _ *QuestionVariant) {
			editText(l, "en", "start", func(s *StepText) { s.Practice.Choices = s.Practice.Choices[:1] })
		}, "x/en.md: step start: again: choice down needs a list item: - **down** ANSWER — FEEDBACK"},
		{"extra choice", func(l *Lesson, _ *QuestionVariant) {
			editText(l, "en", "start", func(s *StepText) {
				s.Practice.Choices = append(s.Practice.Choices, ChoiceText{"c", "C", "no"})
			})
		}, "x/en.md: step start: again: 3 choices found, but lesson.yaml has 2"},
		{"undefined placeholder", func(l *Lesson, _ *QuestionVariant) {
			editText(l, "en", "start", func(s *StepText) { s.Practice.Question = "Is {c} up?" })
		}, "x/en.md: step start: again: {c} is undefined; want one of [value b]"},
		{"text without a template", func(l *Lesson, _ *QuestionVariant) {
			l.Runs[0].Steps[0].Question.Practice, l.Runs[0].Steps[0].Question.NoPracticeReason = nil,
				"the answer never varies"
		}, "x/en.md: step start: practice question is not defined in lesson.yaml"},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := practiceLesson(t)
			c.mutate(l, l.Runs[0].Steps[0].Question.Practice)
			err := l.Validate()
			require.Error(t, err)
			assert.True(t, strings.HasPrefix(err.Error(), c.want), "%s", err)
		})
	}
}

func TestParsePracticeText(t *testing.T) {
	text, err := ParseText("x/en.md",
		sampleMarkdown+"\n## other · Other\n**It is**\nSo.\n### ask\nWhat?\n- **a** A — why a\n### again\n"+
			"And {b}?\nReally?\n- **right** {value} — because\n")
	require.NoError(t, err)
	s := text.Steps["other"]
	assert.Equal(t, "What?", s.Question)
	assert.Equal(t, []ChoiceText{{"a", "A", "why a"}}, s.Choices)
	assert.Equal(t, PracticeText{"And {b}? Really?", []ChoiceText{{"right", "{value}", "because"}}}, s.Practice)
}

// The first part's script is a prefix of the second's, and both have their placeholders filled.
func TestPracticeQuestionAsExercise(t *testing.T) {
	q := practiceLesson(t).Runs[0].Steps[0].Question.Practice
	e := q.Exercise("x/start")
	v := e.Variant(exercise.Seed("", "3", "x/start"))
	b := v.Fill("{b}")
	require.Contains(t, []string{"1", "2"}, b)
	parts := e.Instantiate(v)
	require.Len(t, parts, 2)
	assert.Equal(t, "broker start "+b+"\n", parts[0].Script)
	assert.Equal(t, "broker start "+b+"\nuntil idle\n", parts[1].Script)
}
