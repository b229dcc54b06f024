package exercise

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/scenario/script"
)

// This file decides whether a student's simulation run or answer meets a grading criterion.

// evaluator evaluates one grading criterion incrementally, as a run emits trace events.
type evaluator struct {
	criterion   *Criterion
	expressions []*script.Expr // in the order of Criterion.expressions
	// firstMatch holds, for each expression, the index of the first event that satisfied it, or -1.
	// An Ever expression can only match after its predecessor has.
	firstMatch []int
	matches    map[int]bool // indexes of the events that satisfied a Count or Mark expression
}

// observe evaluates the criterion at the trace event with the given index.
func (e *evaluator) observe(scope *script.Scope, index int) {
	switch c := e.criterion; {
	case len(c.Ever) > 0:
		if next := slices.Index(e.firstMatch, -1); next >= 0 && e.expressions[next].True(scope) {
			e.firstMatch[next] = index
		}
	case c.Count != "" || c.Mark != "":
		if e.expressions[0].True(scope) {
			e.matches[index] = true
		}
	case c.Never != "" || len(c.Choices) > 0:
		for i, expr := range e.expressions {
			if e.firstMatch[i] < 0 && expr.True(scope) {
				e.firstMatch[i] = index
			}
		}
	}
}

// checkAnswer reports whether got is correct for a run whose final state is end. It records the
// submitted and the expected answer in result.
func (e *evaluator) checkAnswer(result *Result, got string, end *script.Scope) bool {
	result.Got = got
	got = normalizeAnswer(got)
	switch c := e.criterion; {
	case c.Value != "":
		result.Want = formatValue(e.expressions[0].Eval(end))
	case c.Count != "":
		result.Want = strconv.Itoa(len(e.matches))
	case c.Mark != "":
		// Any matching event is accepted; the report shows the first.
		if len(e.matches) > 0 {
			result.EventIndex = slices.Min(slices.Collect(maps.Keys(e.matches)))
			result.Want = strconv.Itoa(result.EventIndex)
		}
		index, err := strconv.Atoi(got)
		return err == nil && e.matches[index]
	default:
		for i, option := range c.Choices {
			if e.firstMatch[i] >= 0 {
				result.Want, result.EventIndex = option.ID, e.firstMatch[i]
				break
			}
		}
	}
	return got != "" && got == normalizeAnswer(result.Want)
}

// formatValue formats an expression's value as a student would type it, such as [0,1] or none.
func formatValue(v any) string {
	switch v := v.(type) {
	case nil:
		return "none"
	case string:
		return v
	case script.Subtree:
		return "null"
	}
	return string(encodeJSON(v))
}

// normalizeAnswer removes differences that do not affect grading: whitespace, letter case, the
// brackets around a list, and yes/no versus true/false.
func normalizeAnswer(s string) string {
	s = strings.ToLower(strings.Join(strings.Fields(s), ""))
	if strings.HasPrefix(s, "[") && strings.HasSuffix(s, "]") {
		s = s[1 : len(s)-1]
	}
	switch s {
	case "yes", "是":
		return "true"
	case "no", "否":
		return "false"
	}
	return s
}
