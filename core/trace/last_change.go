package trace

import (
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
)

// This file finds the event that last changed a value, which may be only a part of a leaf.

// These end a path that stands for a property of a value. The site's engine/last-change.ts reads them too.
const (
	namesSegment    = "*"
	decreaseSegment = "<"
	includesPrefix  = "="
)

// Part returns the path of a field within a leaf that is a record or a JSON object.
func Part(leaf state.Node, fields ...string) state.Path { return slices.Concat(leaf.Path, fields) }

// NamesOf returns a path that stands for the keys of a map of leaves or of a record, without their values.
func NamesOf(node state.Node) state.Path { return Part(node, namesSegment) }

// Includes returns a path that stands for whether a value is an element or, if it is a list, has it.
func Includes(value state.Path, element string) state.Path {
	return Part(state.Node{Path: value}, includesPrefix+element)
}

// DecreaseOf returns a path that changes only when a number goes down.
func DecreaseOf(number state.Leaf[int64]) state.Path { return Part(number.Node, decreaseSegment) }

// LastChange returns the last event at or before index that changed the value at any of the paths, and which
// one that was. The event is nil if there is none.
func LastChange(t *Trace, index int, paths ...state.Path) (*Event, state.Path) {
	for i := min(index, len(t.Events)-1); i >= 0; i-- {
		if j := slices.IndexFunc(paths, t.Events[i].wrote); j >= 0 {
			return t.Events[i], paths[j]
		}
	}
	return nil, nil
}

func (e *Event) wrote(path state.Path) bool {
	return slices.ContainsFunc(e.Diff, func(diff Diff) bool { return diff.changes(path) })
}

// changes reports whether the value at a path differs after the diff.
func (d Diff) changes(path state.Path) bool {
	last := len(path) - 1
	switch {
	case len(d.Path) == len(path) && last >= 0 && path[last] == namesSegment:
		return slices.Equal(d.Path[:last], path[:last]) && (d.Before == nil || d.After == nil)
	case !overlaps(d.Path, path):
		return false
	case len(d.Path) == last && path[last] == decreaseSegment:
		before, _ := d.Before.(int64)
		after, _ := d.After.(int64)
		return after < before
	}
	before, after := d.Before, d.After
	for _, segment := range path[min(len(d.Path), len(path)):] {
		before, after = partOf(before, segment), partOf(after, segment)
	}
	return !reflect.DeepEqual(before, after)
}

// partOf returns what a path segment selects from a value. A value without fields counts as a whole.
func partOf(value any, segment string) any {
	if element, ok := strings.CutPrefix(segment, includesPrefix); ok {
		list, isList := value.([]any)
		if !isList {
			list = []any{value}
		}
		return slices.ContainsFunc(list, func(v any) bool { return fmt.Sprint(v) == element })
	}
	fields, ok := fieldsOf(value)
	switch {
	case !ok:
		return value
	case segment == namesSegment:
		return slices.Sorted(maps.Keys(fields))
	}
	return fields[segment]
}

// fieldsOf returns the fields of a record, or of a string that holds a JSON object.
func fieldsOf(value any) (fields map[string]any, ok bool) {
	switch value := value.(type) {
	case map[string]any:
		return value, true
	case state.Record:
		fields = map[string]any{}
		for _, field := range value {
			fields[field.Name] = field.Value
		}
		return fields, true
	case string:
		err := json.Unmarshal([]byte(value), &fields)
		return fields, err == nil && fields != nil
	}
	return nil, false
}

// overlaps reports whether one path is a prefix of the other.
func overlaps(a, b state.Path) bool {
	n := min(len(a), len(b))
	return slices.Equal(a[:n], b[:n])
}
