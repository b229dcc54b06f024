package trace

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/kafka/state"
)

// This file compares and validates the values that a trace records as cluster state.

// equal reports whether two document values are deeply equal.
func equal(a, b any) bool {
	switch a := a.(type) {
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, equal)
	case state.Record:
		b, ok := b.(state.Record)
		return ok && slices.EqualFunc(a, b, func(x, y state.Field) bool {
			return x.Name == y.Name && equal(x.Value, y.Value)
		})
	}
	return a == b
}

// sanitize returns value with invalid UTF-8 replaced. Encoding it as JSON would do that anyway, and
// the saved trace would then no longer match its hashes.
//
// It panics on an unsupported type, which is a bug in the component that wrote to path.
func sanitize(value any, path state.Path) any {
	if isValidUTF8(value, path) {
		return value
	}
	return state.MapStrings(value, toValidUTF8)
}

// sanitizePath is like sanitize for a path.
func sanitizePath(path state.Path) state.Path {
	for i, name := range path {
		if !utf8.ValidString(name) {
			path = slices.Clone(path)
			path[i] = toValidUTF8(name)
		}
	}
	return path
}

func isValidUTF8(value any, path state.Path) bool {
	valid := true
	switch value := value.(type) {
	case nil, bool, int64:
	case string:
		valid = utf8.ValidString(value)
	case []any:
		for _, element := range value {
			valid = isValidUTF8(element, path) && valid
		}
	case state.Record:
		for _, field := range value {
			valid = isValidUTF8(field.Value, path) && utf8.ValidString(field.Name) && valid
		}
	default:
		panic(fmt.Sprintf("trace: %s: unsupported type %T (want string, bool, int64, []any or state.Record)",
			PathText(path), value))
	}
	return valid
}

func toValidUTF8(s string) string { return strings.ToValidUTF8(s, "\ufffd") }
