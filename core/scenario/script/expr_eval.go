package script

import (
	"encoding/json"
	"path"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// This file evaluates script expressions against the state of the simulated cluster and the current
// trace event.

// Scope is the input to an expression: a trace event and the state documents after and before it.
// Any field may be nil, in which case its paths evaluate to nil.
type Scope struct {
	Now    state.Reader
	Before state.Reader
	Event  *trace.Event
	// History returns the availability of partitions, at least up to Event. It is called only when an
	// expression reads writes[...].
	History func() *availability.History
	// IsPublic reports that the state is known to hold no secret, so that Expr.Explain need hide nothing.
	IsPublic bool
	// Hide, if set, removes further secrets from a value that Expr.Explain has redacted.
	Hide func(path state.Path, value any) any

	snapshot bool
}

// Snapshot returns the scope of a state whose past is unknown. It has no event and no previous state,
// and the lengths of outages are none. doc must not change while the scope is in use.
func Snapshot(doc *trace.Document) *Scope {
	var measured *availability.History
	history := func() *availability.History {
		if measured == nil {
			measured = availability.Measure(&trace.Trace{Initial: doc})
		}
		return measured
	}
	return &Scope{Now: doc, History: history, snapshot: true}
}

// document returns the document that a path reads, or nil.
func (s *Scope) document(n *pathNode) state.Reader {
	doc, event := s.Now, -1
	if s.Event != nil {
		event = s.Event.Index
	}
	if n.from == fromBefore {
		doc, event = s.Before, event-1
	}
	if doc != nil && s.History != nil && n.segments[0] == writesRoot {
		return writes{s.History(), doc, event, s.snapshot}
	}
	return doc
}

// True reports whether the expression evaluates to anything other than none, false, 0 or "".
func (e *Expr) True(scope *Scope) bool { return truthy(e.root.eval(scope)) }

// Eval returns the value of the expression: nil, string, bool, int64, float64, []any,
// map[string]any, or Subtree.
func (e *Expr) Eval(scope *Scope) any { return e.root.eval(scope) }

// Subtree is the value of a path that names an interior node of the state document.
type Subtree struct {
	doc  state.Reader
	path []string
}

// Has reports whether the subtree has a child with the given name.
func (s Subtree) Has(name string) bool {
	return s.doc.Has(append(slices.Clone(s.path), name)...)
}

// Names returns the sorted names of the subtree's children.
func (s Subtree) Names() []string { return s.doc.Names(s.path...) }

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
	orNode      []node
	andNode     []node
	notNode     struct{ inner node }
	compareNode struct {
		op                  string
		left, right         node
		leftSpan, rightSpan span
	}
	callNode struct {
		name string
		path *pathNode
	}
	literal struct {
		span
		value any
		items []*literal // the elements of a list
		bare  bool       // an unquoted string
	}
)

// children returns the operands of a node.
func children(n node) []node {
	switch n := n.(type) {
	case orNode:
		return n
	case andNode:
		return n
	case *notNode:
		return []node{n.inner}
	case *compareNode:
		return []node{n.left, n.right}
	case *callNode:
		return []node{n.path}
	}
	return nil
}

// elements returns the items of a list, or else the literal itself.
func (n *literal) elements() []*literal {
	if n.items != nil {
		return n.items
	}
	return []*literal{n}
}

func (n orNode) eval(scope *Scope) any {
	return slices.ContainsFunc(n, func(term node) bool { return truthy(term.eval(scope)) })
}
func (n andNode) eval(scope *Scope) any {
	return !slices.ContainsFunc(n, func(term node) bool { return !truthy(term.eval(scope)) })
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
		if len(x.path) == len(anyZnode.Path) && anyZnode.Matches(x.path) {
			return countChildren(x.doc, anyZnode.Keys(x.path)[0])
		}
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

var anyZnode = state.Znode(state.Any)

// countChildren counts the children of a znode. In the state document, they are its siblings.
func countChildren(doc state.Reader, parent string) (n int64) {
	for _, znode := range state.Znodes.Names(doc) {
		if znode != "/" && path.Dir(znode) == parent {
			n++
		}
	}
	return n
}

// The parts of a Scope that a path can refer to.
const (
	fromNow = iota
	fromBefore
	fromEvent
)

// pathNode looks up a path. Segments that remain after reaching a leaf select within its value.
type pathNode struct {
	from     int
	segments []string // without event, before or after
	spans    []span   // of the segments
	span     span
	text     string

	json   string // json and parsed are the cache of decodeJSON
	parsed any
}

func (n *pathNode) isEventName() bool { return n.from == fromEvent && n.segments[0] == "name" }

func (n *pathNode) eval(scope *Scope) any {
	if n.from == fromEvent {
		if scope.Event == nil {
			return nil
		}
		v, rest := eventField(scope.Event, n.segments)
		return n.descend(v, rest)
	}
	doc := scope.document(n)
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
		case state.Record:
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
	case state.Record:
		fields := make(map[string]any, len(x))
		for _, field := range x {
			fields[field.Name] = recordsToMaps(field.Value)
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
	if text != n.json {
		n.json, n.parsed = text, nil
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

// eventField returns the field of an event that the first segment names, and the other segments.
func eventField(event *trace.Event, segments []string) (value any, rest []string) {
	switch segments[0] {
	case "index":
		value = event.Index
	case "id":
		value = event.ID
	case "timeMs":
		value = event.TimeMS
	case "thread":
		value = event.Thread
	case "name":
		value = event.Name()
	case "entity":
		value = event.Entity
	case "causes":
		value = event.Causes
	case "violations":
		value = event.Violations
	case "args":
		value = events.Args(event.Data)
	case "ids":
		value = event.IDs
	}
	return state.Encode(value), segments[1:]
}
