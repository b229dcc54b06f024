package lesson

import (
	"slices"
	"strings"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
)

// This file checks that the answers a lesson's author marked as correct match what happens in the
// simulation.

// verify checks a question that is asked and answered at the events with the given indexes.
func (q *Question) verify(e *query.Evaluator, asked, answered int) error {
	index, value, err := q.evaluate(e, asked, answered)
	if err != nil {
		return err
	}
	for i, option := range q.Options {
		correct := slices.Contains(q.Correct, option.ID)
		if q.Kind == Value && correct != (normalizeAnswer(option.ID) == normalizeAnswer(value)) {
			return source.FieldErrorf("value", "is %s at event %d, but correct is %v", value, index, q.Correct)
		}
		if option.Key != "" && correct != e.Holds(option.Key, index) {
			return source.FieldErrorf(keyField(i), "%t at event %d, but correct is %v: %s",
				!correct, index, q.Correct, e.Explain(option.Key, index))
		}
	}
	return nil
}

// evaluate returns the index of the event that decides the answer and, for kind Value, the answer.
func (k AnswerKey) evaluate(e *query.Evaluator, asked, answered int) (index int, value string, err error) {
	if k.When != "" {
		var found bool
		if answered, found = e.Find(k.When, asked); !found {
			return 0, "", noMatch(e, "when", k.When, asked)
		}
	}
	if k.Kind == Value {
		if value = e.Value(k.Value, answered); value == "" {
			return 0, "", source.FieldErrorf("value", "missing at event %d: %s",
				answered, e.Explain(k.Value, answered))
		}
	}
	return answered, value, nil
}

// normalizeAnswer lowercases an answer, converts full-width commas, and strips spaces, brackets and
// quotes.
func normalizeAnswer(answer string) string {
	return strings.ToLower(strings.Map(func(r rune) rune {
		if strings.ContainsRune(" []{}\"'", r) {
			return -1
		}
		return r
	}, strings.ReplaceAll(answer, "，", ",")))
}
