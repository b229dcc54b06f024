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

const (
	namesSegment = "*"
	memberPrefix = "="
)

// Part returns the path of a field within a leaf that is a record or a JSON object.
func Part(leaf state.Node, fields ...string) state.Path { return slices.Concat(leaf.Path, fields) }

// NamesOf returns a path that stands for the keys of a map of leaves or of a record, without their values.
func NamesOf(node state.Node) state.Path { return Part(node, namesSegment) }

// MemberOf returns a path that stands for whether a list has an element, whatever else is in it.
func MemberOf(list state.Path, element string) state.Path {
	return Part(state.Node{Path: list}, memberPrefix+element)
}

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
	}
	before, after := d.Before, d.After
	for _, segment := range path[min(len(d.Path), len(path)):] {
		before, after = partOf(before, segment), partOf(after, segment)
	}
	return !reflect.DeepEqual(before, after)
}

// partOf returns what a path segment selects from a value. A value without fields counts as a whole.
func partOf(value any, segment string) any {
	if element, ok := strings.CutPrefix(segment, memberPrefix); ok {
		if list, isList := value.([]any); isList {
			return slices.ContainsFunc(list, func(v any) bool { return fmt.Sprint(v) == element })
		}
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
