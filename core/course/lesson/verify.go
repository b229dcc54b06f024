package lesson

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// This file checks that the answers a lesson's author marked as correct match what happens in the
// simulation.

// verifyAnswers checks that the trace agrees with the answers the author marked as correct. The
// cursor must be at the step's trace event. A nil question is valid.
func (q *Question) verifyAnswers(t *trace.Trace, c *trace.Cursor) error {
	if q == nil {
		return nil
	}
	if err := q.verifyValue(c); err != nil {
		return err
	}
	if q.Kind == "order" {
		return q.verifyOrder(t)
	}
	if q.When != "" {
		when, err := script.ParseExpr(q.When)
		if err != nil {
			return inField("when", fmt.Errorf("when: %w", err))
		}
		from := c.Index()
		c = trace.NewCursor(t)
		if seek(c, from, when) < 0 {
			return inField("when", fmt.Errorf("when: matches no event at or after the step: %s", q.When))
		}
	}
	for i, choice := range q.Choices {
		if choice.Key == "" {
			continue
		}
		key, err := script.ParseExpr(choice.Key)
		if err != nil {
			return keyErrorf(i, "choice %s: %w", choice.ID, err)
		}
		if correct := slices.Contains(q.Correct, choice.ID); key.True(scopeAt(c)) != correct {
			return keyErrorf(i, "choice %s: key is %t, but right implies %t: %s", choice.ID,
				!correct, correct, choice.Key)
		}
	}
	return nil
}

// keyErrorf returns an error attached to the key of choice i.
func keyErrorf(i int, format string, args ...any) error {
	return inField(fmt.Sprintf("choices[%d].key", i), fmt.Errorf(format, args...))
}

// verifyValue checks that exactly the correct choices equal the computed answer.
func (q *Question) verifyValue(c *trace.Cursor) error {
	if q.Value == "" {
		return nil
	}
	value, err := q.valueAt(c)
	if err != nil {
		return inField("value", fmt.Errorf("value: %w", err))
	}
	for _, id := range q.ids() {
		if correct := slices.Contains(q.Correct, id); correct != (normalizeAnswer(id) == normalizeAnswer(value)) {
			return fmt.Errorf("choice %s: the value is %s, but right implies %t: %s", id, value, correct, q.Value)
		}
	}
	return nil
}

// verifyOrder checks that the keys first become true in the order the author gave.
func (q *Question) verifyOrder(t *trace.Trace) error {
	first := map[string]int{}
	for i, choice := range q.Choices {
		key, err := script.ParseExpr(choice.Key)
		if err != nil {
			return keyErrorf(i, "choice %s: %w", choice.ID, err)
		}
		if first[choice.ID] = seek(trace.NewCursor(t), 0, key); first[choice.ID] < 0 {
			return keyErrorf(i, "choice %s: key matches no event: %s", choice.ID, choice.Key)
		}
	}
	for i, id := range q.Correct[1:] {
		if previous := q.Correct[i]; first[id] <= first[previous] {
			return fmt.Errorf("choice %s: occurs at event %d and %s at event %d, but right puts %s first",
				id, first[id], previous, first[previous], previous)
		}
	}
	return nil
}

// valueAt computes the answer at the cursor. For a move question it is "FROM>TO", the expression's
// values before and after the event.
func (q *Question) valueAt(c *trace.Cursor) (string, error) {
	e, err := script.ParseExpr(q.Value)
	if err != nil {
		return "", err
	}
	now := formatValue(e.Eval(scopeAt(c)))
	if now == "" {
		return "", fmt.Errorf("expression has no value: %s", q.Value)
	}
	if q.Kind == "value" {
		return now, nil
	}
	return formatValue(e.Eval(&script.Scope{Now: trace.PriorState{Doc: c.Doc(), Event: c.Event()}})) + ">" + now, nil
}

// formatValue formats a value as an answer. It returns "" for a missing value or a subtree.
func formatValue(v any) string {
	switch x := v.(type) {
	case nil, script.Subtree:
		return ""
	case string:
		return x
	}
	text, err := json.Marshal(v)
	if err != nil {
		return ""
	}
	return string(text)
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
