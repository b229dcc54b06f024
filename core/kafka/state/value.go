package state

import (
	"slices"
	"strings"
)

// This file defines the values that the state document and trace files hold. A value is a string, a
// bool, an int64, a Record, or a []any of values.

// Field is a named value: an argument of a trace event, or a member of a [Record].
type Field struct {
	Name  string
	Value any
}

// Record is a structured value that is always replaced as a whole. Its fields must have unique
// names and be sorted by name, so that equal records serialize identically.
type Record []Field

// NewField returns a field that holds the encoded form of value; see [Encode].
func NewField(name string, value any) Field { return Field{name, Encode(value)} }

// NewRecord returns a record with a sorted copy of fields.
func NewRecord(fields ...Field) Record { return append(Record(nil), fields...).Sorted() }

// Get returns the value of the named field, or nil.
func (r Record) Get(name string) any {
	for i := range r {
		if r[i].Name == name {
			return r[i].Value
		}
	}
	return nil
}

// Sorted sorts r in place by field name and returns it.
func (r Record) Sorted() Record {
	slices.SortStableFunc(r, func(a, b Field) int { return strings.Compare(a.Name, b.Name) })
	return r
}

// MapStrings returns a copy of value with f applied to every string, including field names.
func MapStrings(value any, f func(string) string) any {
	switch value := value.(type) {
	case string:
		return f(value)
	case []any:
		list := make([]any, len(value))
		for i, element := range value {
			list[i] = MapStrings(element, f)
		}
		return list
	case Record:
		record := make(Record, len(value))
		for i, field := range value {
			record[i] = Field{f(field.Name), MapStrings(field.Value, f)}
		}
		return record.Sorted()
	}
	return value
}
