package lesson

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/course/exercise"
)

// These tests check that errors in a lesson point to the right line of its source file.

// Validation errors start with the line of the offending field, or of the nearest enclosing one.
func TestValidateReportsLine(t *testing.T) {
	for _, c := range []struct {
		name   string
		mutate func(l *Lesson)
		want   string
	}{
		{"act", func(l *Lesson) { l.Sections[0].Charts = "x" },
			`x/lesson.yaml:3: section one: charts: unknown value "x"; want one of closed, open, first, age`},
		{"anchor", func(l *Lesson) { l.Runs[0].Steps[1].Anchor = "= 3" },
			"x/lesson.yaml:11: step end: at: 1:1: expected a path, a value, 'not' or '('\n    = 3\n    ^"},
		{"stop", func(l *Lesson) {
			l.Runs[0].Steps[1].Section = "two"
		}, `x/lesson.yaml:10: step end: section "two" is not listed under acts`},
		{"key", func(l *Lesson) { l.Runs[0].Steps[0].Question.Choices[1].Key = "= 3" },
			"x/lesson.yaml:9: step start: choice b: 1:1: expected a path, a value, 'not' or '('\n    = 3\n    ^"},
		{"question", func(l *Lesson) { l.Runs[0].Steps[0].Question.Kind = "order" },
			"x/lesson.yaml:7: step start: right puts 1 of 2 choices in order; it must list all of them (at least 2)"},
		{"script", func(l *Lesson) { l.Runs[0].Script = "until idle\nbroker\n" },
			"x/lesson.yaml:21:11: expected start, stop, kill, crash, bounce, pause, resume, config " +
				"or set-listener after broker\n" +
				"        broker\n              ^"},
		{"criterion", func(l *Lesson) {
			l.Exercise = &exercise.Exercise{ID: "E", Version: 1, Parts: []exercise.Part{{ID: "a", Kind: exercise.Value,
				Criteria: []exercise.Criterion{{ID: "c", Points: 1, Value: "step.i"},
					{ID: "d", Points: 1, Value: "= 3"}}}}}
		}, "x/lesson.yaml:32: exercise E: part a: criterion d: 1:1: expected a path, a value, 'not' or '('\n" +
			"    = 3\n    ^"},
		{"part", func(l *Lesson) {
			l.Exercise = &exercise.Exercise{ID: "E", Version: 1, Parts: []exercise.Part{{ID: "a", Kind: "x"}}}
		}, `x/lesson.yaml:31: exercise E: part a: unknown kind "x" (want drive, value or detect)`},
		{"exercise", func(l *Lesson) { l.Exercise = &exercise.Exercise{ID: "E"} },
			`x/lesson.yaml:30: exercise "E" needs an id, a version of 1 or more, and parts`},
	} {
		t.Run(c.name, func(t *testing.T) {
			l := sampleLesson(t)
			l.Positions = map[string]Position{
				"acts[0]":                         {Line: 3},
				"runs[0].stops[0].ask":            {Line: 7},
				"runs[0].stops[0].ask.choices[1]": {Line: 9},
				"runs[0].stops[1]":                {Line: 10},
				"runs[0].stops[1].at":             {Line: 11},
				"runs[0].script":                  {Line: 20, Indent: 4},
				"exercise":                        {Line: 30},
				"exercise.parts[0]":               {Line: 31},
				"exercise.parts[0].criteria[1]":   {Line: 32},
			}
			c.mutate(l)
			assert.EqualError(t, l.Validate(), c.want)
		})
	}
}

func TestResolveReportsLine(t *testing.T) {
	l := &Lesson{
		ID: "x",
		Runs: []Run{
			{ID: "other"},
			{ID: "main", Steps: []Step{{ID: "s", Anchor: "step.i = 1", Question: sampleQuestions()["stop"]}}},
		},
		Positions: map[string]Position{
			"runs[1].stops[0].ask.choices[0].key": {Line: 8},
			"runs[1].stops[0].at":                 {Line: 5},
		},
	}
	l.Runs[1].Steps[0].Question.Correct = []string{"continue"}
	_, err := l.Resolve(l.Runs[1], sampleTrace(t))
	assert.EqualError(t, err,
		"x/lesson.yaml:8: step s: choice continue: key is false, but right implies true: not "+
			"exists(hold[1.controller])")
	l.Runs[1].Steps[0].Anchor = "step.i = 99"
	_, err = l.Resolve(l.Runs[1], sampleTrace(t))
	assert.EqualError(t, err,
		"x/lesson.yaml:5: step s: anchor matches no event after the start: step.i = 99")
}

func TestLocateError(t *testing.T) {
	l := &Lesson{
		ID:        "x",
		Runs:      []Run{{ID: "other"}, {ID: "main"}},
		Positions: map[string]Position{"runs[1].script": {Line: 20}, "runs[1].setup": {Line: 10}},
	}
	for message, want := range map[string]string{
		"x/main:3: until false: never true":  "x/lesson.yaml:22: until false: never true",
		"x/main setup:1: broker start 7: no": "x/lesson.yaml:10: broker start 7: no",
		"x/other:3: no place":                "x/other:3: no place",
		"ZooKeeper is not available":         "ZooKeeper is not available",
	} {
		err := errors.New(message)
		got := l.LocateError(l.Runs[1], err)
		assert.EqualError(t, got, want)
		assert.ErrorIs(t, got, err)
	}
	assert.EqualError(t, l.LocateError(l.Runs[0], errors.New("x/other:3: no place")), "x/other:3: no place")
}
