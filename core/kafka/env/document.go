package env

import (
	"slices"
	"strings"
)

// This file defines the paths and values of the state document, the tree that describes a cluster
// at one point in a trace.

// Path addresses a value or subtree in the state document. Its first element names the component;
// package trace documents the layout.
type Path []string

// NewPath returns the path with the given elements, as in NewPath("ctx", "0", "epoch").
func NewPath(elements ...string) Path { return elements }

// Change sets the value at Path to After, or removes the subtree at Path if After is nil. A value
// is a string, a bool, an int64, a [Record], or a []any of values.
type Change struct {
	Path  Path
	After any
}

// Set returns a change that stores a value at path.
func Set(after any, path ...string) Change { return Change{path, after} }

// Unset returns a change that removes the subtree at path.
func Unset(path ...string) Change { return Change{path, nil} }

// Dump receives a component's complete state. Comparing a dump with the document built from trace
// events verifies that every change was traced.
type Dump interface {
	// Set stores a value, which must be of a type that Change allows.
	Set(after any, path ...string)
}

// Field is a named value: a message argument or a member of a [Record].
type Field struct {
	Name  string
	Value any // as in Change.After
}

// Arg returns a field with the given name and value.
func Arg(name string, value any) Field { return Field{name, value} }

// Record is a structured value that is always replaced as a whole. Its fields must have unique
// names and be sorted by name, so that equal records serialize identically.
type Record []Field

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

// Len returns the number of fields.
func (r Record) Len() int { return len(r) }

// Field returns the name and value of field i.
func (r Record) Field(i int) (name string, value any) { return r[i].Name, r[i].Value }

// Sorted sorts r in place by field name and returns it.
func (r Record) Sorted() Record {
	slices.SortStableFunc(r, func(a, b Field) int { return strings.Compare(a.Name, b.Name) })
	return r
}

type integer interface {
	~int | ~int8 | ~int16 | ~int32 | ~int64 | ~uint8 | ~uint32
}

// Int converts an integer to a document value.
func Int[N integer](n N) int64 { return int64(n) }

// Ints converts a slice of integers to a document value.
func Ints[N integer](list []N) []any {
	out := make([]any, len(list))
	for i, n := range list {
		out[i] = int64(n)
	}
	return out
}

// Strings converts a slice of strings to a document value.
func Strings(list []string) []any {
	out := make([]any, len(list))
	for i, s := range list {
		out[i] = s
	}
	return out
}
