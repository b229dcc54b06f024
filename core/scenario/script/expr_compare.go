// This file implements the comparison operators of the expression language.

package script

import (
	"cmp"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// equal implements the = operator. Lists and records are compared by element, two strings as text,
// and a string with a number or a Boolean by value, because Kafka stores all configs as strings.
func equal(a, b any) bool {
	switch x := a.(type) {
	case []any:
		y, ok := b.([]any)
		return ok && slices.EqualFunc(x, y, equal)
	case map[string]any:
		y, ok := b.(map[string]any)
		return ok && maps.EqualFunc(x, y, equal)
	case Subtree:
		return false
	case string:
		if y, ok := b.(string); ok {
			return x == y
		}
		if _, ok := b.(bool); ok {
			return equal(b, a)
		}
	case bool:
		return b == a || b == strconv.FormatBool(x)
	case nil:
		return b == nil
	}
	c, ok := compare(a, b)
	return ok && c == 0
}

// compare orders two values numerically if both are numeric, or else lexically if both are strings.
// Otherwise ok is false.
func compare(a, b any) (c int, ok bool) {
	x, xok := toNumber(a)
	y, yok := toNumber(b)
	if xok && yok {
		return compareNumbers(x, y), true
	}
	s, aIsString := a.(string)
	t, bIsString := b.(string)
	if aIsString && bIsString {
		return strings.Compare(s, t), true
	}
	return 0, false
}

// compareNumbers compares int64 and float64 values, without rounding if both are integers.
func compareNumbers(a, b any) int {
	x, xok := a.(int64)
	y, yok := b.(int64)
	if xok && yok {
		return cmp.Compare(x, y)
	}
	return cmp.Compare(toFloat(a), toFloat(b))
}

func toFloat(v any) float64 {
	if n, ok := v.(int64); ok {
		return float64(n)
	}
	return v.(float64)
}

// toNumber converts a number, numeric string or tagged number to an int64 or float64.
func toNumber(v any) (any, bool) {
	switch x := v.(type) {
	case int64, float64:
		return x, true
	case string:
		if n, ok := parseTagged(x); ok {
			return n, true
		}
		switch n := constant(x).(type) {
		case int64, float64:
			return n, true
		}
	}
	return nil, false
}

// parseTagged parses a tagged number: zxid:0x7a, session:0x1, time:5, corr:3, or a normalized form
// such as zxid:#3.
func parseTagged(s string) (int64, bool) {
	kind, text, found := strings.Cut(s, ":")
	if !found {
		return 0, false
	}
	base := 10
	switch kind {
	case "zxid", "session":
		if hex, ok := strings.CutPrefix(text, "0x"); ok {
			text, base = hex, 16
		} else if !strings.HasPrefix(text, "#") {
			return 0, false
		}
	case "time", "corr":
	default:
		return 0, false
	}
	n, err := strconv.ParseInt(strings.TrimPrefix(text, "#"), base, 64)
	return n, err == nil && n >= 0
}

// contains implements the "in" and "contains" operators for list elements, keys and substrings.
func contains(container, element any) bool {
	switch x := container.(type) {
	case []any:
		return slices.ContainsFunc(x, func(e any) bool { return equal(e, element) })
	case map[string]any:
		word, ok := toText(element)
		_, found := x[word]
		return ok && found
	case Subtree:
		word, ok := toText(element)
		return ok && x.Has(word)
	case string:
		text, ok := toText(element)
		return ok && strings.Contains(x, text)
	}
	return false
}

// toText converts a string or an integer to a string.
func toText(v any) (string, bool) {
	switch x := v.(type) {
	case string:
		return x, true
	case int64:
		return strconv.FormatInt(x, 10), true
	}
	return "", false
}
