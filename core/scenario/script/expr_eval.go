package script

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
)

// This file evaluates script expressions against the state of the simulated cluster and the current
// trace event.

// Doc is read access to a state document, such as a *trace.Document.
type Doc interface {
	Get(path ...string) any   // the leaf's value, or nil if path is not a leaf
	Has(path ...string) bool  // whether path is a leaf or a subtree
	Count(path ...string) int // the number of children
}

// record is a leaf value with named fields. It is implemented by env.Record.
type record interface {
	Len() int
	Field(i int) (name string, value any)
	Get(name string) any // nil if there is no such field
}

// Event is read access to a trace event. It is implemented by *trace.Event.
type Event interface {
	// Field returns the field named by the leading path segments, and the remaining segments.
	Field(segments ...string) (value any, rest []string)
}

// Scope is the input to an expression: a trace event and the state documents after and before it.
// Any field may be a nil interface, in which case its paths evaluate to nil.
type Scope struct {
	Now    Doc
	Before Doc
	Event  Event
}

// True reports whether the expression evaluates to anything other than none, false, 0 or "".
func (e *Expr) True(scope *Scope) bool { return truthy(e.root.eval(scope)) }

// Eval returns the value of the expression: nil, string, bool, int64, float64, []any,
// map[string]any, or Subtree.
func (e *Expr) Eval(scope *Scope) any { return e.root.eval(scope) }

// Subtree is the value of a path that names an interior node of the state document.
type Subtree struct {
	doc  Doc
	path []string
}

// Has reports whether the subtree has a child with the given name.
func (s Subtree) Has(name string) bool {
	return s.doc.Has(append(slices.Clone(s.path), name)...)
}

// Path returns the subtree's path in the state document.
func (s Subtree) Path() []string { return slices.Clone(s.path) }

func truthy(v any) bool {
	switch x := v.(type) {
	case nil:
		return false
	case bool:
		return x
	case int64:
		return x != 0
	case float64:
		return x != 0
	case string:
		return x != ""
	}
	return true
}

// node is a node of an expression's syntax tree.
type node interface{ eval(scope *Scope) any }

type (
	orNode      struct{ left, right node }
	andNode     struct{ left, right node }
	notNode     struct{ inner node }
	compareNode struct {
		op          string
		left, right node
	}
	callNode struct {
		name string
		path *pathNode
	}
	literal struct {
		value any
		bare  bool // an unquoted string
	}
)

func (n *orNode) eval(scope *Scope) any {
	return truthy(n.left.eval(scope)) || truthy(n.right.eval(scope))
}
func (n *andNode) eval(scope *Scope) any {
	return truthy(n.left.eval(scope)) && truthy(n.right.eval(scope))
}
func (n *notNode) eval(scope *Scope) any { return !truthy(n.inner.eval(scope)) }
func (n *literal) eval(*Scope) any       { return n.value }

func (n *compareNode) eval(scope *Scope) any {
	l, r := n.left.eval(scope), n.right.eval(scope)
	switch n.op {
	case "=":
		return equal(l, r)
	case "!=":
		return !equal(l, r)
	case "in":
		return contains(r, l)
	case "contains":
		return contains(l, r)
	}
	c, ok := compare(l, r)
	switch n.op {
	case "<":
		return ok && c < 0
	case "<=":
		return ok && c <= 0
	case ">":
		return ok && c > 0
	}
	return ok && c >= 0
}

func (n *callNode) eval(scope *Scope) any {
	v := n.path.eval(scope)
	if n.name == "exists" {
		return v != nil
	}
	switch x := v.(type) {
	case Subtree:
		return int64(x.doc.Count(x.path...))
	case string:
		v = n.path.decodeJSON(x)
	}
	switch x := v.(type) {
	case []any:
		return int64(len(x))
	case map[string]any:
		return int64(len(x))
	}
	return int64(0)
}

// The parts of a Scope that a path can refer to.
const (
	fromNow = iota
	fromBefore
	fromStep
)

// pathNode looks up a path. Segments that remain after reaching a leaf select within its value.
type pathNode struct {
	from     int
	segments []string

	text   string // text and parsed are the cache of decodeJSON
	parsed any
}

func (n *pathNode) eval(scope *Scope) any {
	if n.from == fromStep {
		if scope.Event == nil {
			return nil
		}
		v, rest := scope.Event.Field(n.segments...)
		return n.descend(v, rest)
	}
	doc := scope.Now
	if n.from == fromBefore {
		doc = scope.Before
	}
	if doc == nil {
		return nil
	}
	if v := doc.Get(n.segments...); v != nil {
		return recordsToMaps(v)
	}
	if doc.Has(n.segments...) {
		return Subtree{doc, n.segments}
	}
	for k := len(n.segments) - 1; k > 0; k-- {
		if v := doc.Get(n.segments[:k]...); v != nil {
			return n.descend(v, n.segments[k:])
		}
	}
	return nil
}

// descend selects within a record, list or JSON string. It returns nil if there is no such element.
func (n *pathNode) descend(v any, segments []string) any {
	for _, name := range segments {
		if s, ok := v.(string); ok {
			v = n.decodeJSON(s)
		}
		switch x := v.(type) {
		case map[string]any:
			v = x[name]
		case record:
			v = x.Get(name)
		case []any:
			i, err := strconv.Atoi(name)
			if err != nil || i < 0 || i >= len(x) {
				return nil
			}
			v = x[i]
		default:
			return nil
		}
	}
	return recordsToMaps(v)
}

// recordsToMaps recursively converts records to maps, so that they compare equal to JSON objects.
func recordsToMaps(v any) any {
	switch x := v.(type) {
	case record:
		fields := make(map[string]any, x.Len())
		for i := range x.Len() {
			name, value := x.Field(i)
			fields[name] = recordsToMaps(value)
		}
		return fields
	case []any:
		out := make([]any, len(x))
		for i, e := range x {
			out[i] = recordsToMaps(e)
		}
		return out
	}
	return v
}

// decodeJSON decodes the first JSON value in text, or returns nil if it is invalid. The last result
// is cached because expressions are evaluated after every trace event, while znode data rarely
// changes.
func (n *pathNode) decodeJSON(text string) any {
	if text != n.text {
		n.text, n.parsed = text, nil
		decoder := json.NewDecoder(strings.NewReader(text))
		decoder.UseNumber()
		var v any
		if decoder.Decode(&v) == nil {
			n.parsed = convertNumbers(v)
		}
	}
	return n.parsed
}

// convertNumbers recursively replaces each json.Number with an int64 if possible, or else a
// float64.
func convertNumbers(v any) any {
	switch x := v.(type) {
	case json.Number:
		if i, err := x.Int64(); err == nil {
			return i
		}
		f, _ := x.Float64()
		return f
	case []any:
		for i := range x {
			x[i] = convertNumbers(x[i])
		}
	case map[string]any:
		for k := range x {
			x[k] = convertNumbers(x[k])
		}
	}
	return v
}
