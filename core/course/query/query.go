// Package query evaluates the expressions of lessons and exercises at the events of a trace.
package query

import (
	"encoding/json"
	"fmt"
	"reflect"
	"strings"

	"controllerscope/core/course/source"
	"controllerscope/core/explain/availability"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

const (
	// End selects the last event of a trace.
	End = "end"
	// writesRoot is the root of the paths that describe a partition's availability to producers.
	// They are derived from a whole trace, so courses have them but scripts do not.
	writesRoot = "writes"
)

// Check checks the syntax of the expression in a YAML field.
func Check(field, text string) error {
	if _, err := script.ParseExpr(text, writesRoot); err != nil {
		return source.FieldErrorf(field, "%w", err)
	}
	return nil
}

// CheckAnchor checks the syntax of an optional anchor.
func CheckAnchor(field, text string) error {
	if text == "" || text == End {
		return nil
	}
	return Check(field, text)
}

// mustParse parses an expression that has passed Check.
func mustParse(text string) *script.Expr {
	expression, err := script.ParseExpr(text, writesRoot)
	if err != nil {
		panic(fmt.Sprintf("expression was not validated: %v", err))
	}
	return expression
}

// Evaluator evaluates expressions on one trace. The event index -1 is the initial state.
type Evaluator struct {
	trace *trace.Trace
	// These are created on first use, because each copies the initial state.
	cursor   *trace.Cursor
	measured *availability.History
}

// New returns an evaluator for t. Its methods require expressions that have passed Check.
func New(t *trace.Trace) *Evaluator {
	return &Evaluator{trace: t}
}

func (e *Evaluator) history() *availability.History {
	if e.measured == nil {
		e.measured = availability.Measure(e.trace)
	}
	return e.measured
}

func (e *Evaluator) scope(index int) *script.Scope {
	scope := &script.Scope{Now: state{e, index, false}}
	if index >= 0 {
		scope.Event, scope.Before = e.trace.Events[index], state{e, index, true}
	}
	return scope
}

// Last returns the index of the last event.
func (e *Evaluator) Last() int { return len(e.trace.Events) - 1 }

// State returns the state after an event. It is valid until the evaluator is used again.
func (e *Evaluator) State(index int) *trace.Document {
	if e.cursor == nil {
		e.cursor = trace.NewCursor(e.trace)
	}
	e.cursor.Seek(index)
	return e.cursor.Doc()
}

// Matches returns the events after from, up to and including to, at which a condition is true.
func (e *Evaluator) Matches(condition string, from, to int) []int {
	var matches []int
	expression := mustParse(condition)
	for i := from + 1; i <= to; i++ {
		if expression.True(e.scope(i)) {
			matches = append(matches, i)
		}
	}
	return matches
}

// LastChange returns the last event after from, up to and including to, that changes the value of
// an expression. It returns to if there is none.
func (e *Evaluator) LastChange(text string, from, to int) int {
	expression := mustParse(text)
	final := expression.Eval(e.scope(to))
	for i := to; i > from; i-- {
		if !reflect.DeepEqual(expression.Eval(e.scope(i-1)), final) {
			return i
		}
	}
	return to
}

// Holds reports whether a condition is true after an event.
func (e *Evaluator) Holds(condition string, index int) bool {
	return mustParse(condition).True(e.scope(index))
}

// Find returns the index of the first event that follows index after and matches the anchor.
func (e *Evaluator) Find(anchor string, after int) (index int, found bool) {
	if anchor == End {
		return e.Last(), true
	}
	condition := mustParse(anchor)
	for i := after + 1; i <= e.Last(); i++ {
		if condition.True(e.scope(i)) {
			return i, true
		}
	}
	return 0, false
}

// Value formats the value of an expression. It returns "" for a missing value or a subtree.
func (e *Evaluator) Value(expression string, index int) string {
	switch value := mustParse(expression).Eval(e.scope(index)).(type) {
	case nil, script.Subtree:
		return ""
	case string:
		return value
	default:
		text, _ := json.Marshal(value) // cannot fail on an expression's value
		return string(text)
	}
}

// Annotate appends the values of the paths in a condition, to show an author why it failed.
func (e *Evaluator) Annotate(condition string, index int) string {
	lines := []string{condition}
	for word := range strings.FieldsSeq(condition) {
		if !strings.ContainsAny(word, ".[") || Check("", word) != nil {
			continue
		}
		if value := e.Value(word, index); value != "" && value != word {
			lines = append(lines, word+" is "+value)
		}
	}
	return strings.Join(lines, "\n    ")
}

// state is the state document at one event, extended with the leaves writes[PARTITION]. It moves
// the cursor only when it is read, because most expressions fail on the event alone.
type state struct {
	evaluator *Evaluator
	index     int
	before    bool // whether this is the state before the event
}

func (s state) document() script.Doc {
	doc := s.evaluator.State(s.index)
	if s.before {
		return trace.PriorState{Doc: doc, Event: s.evaluator.trace.Events[s.index]}
	}
	return doc
}

func (s state) Has(path ...string) bool  { return s.document().Has(path...) }
func (s state) Count(path ...string) int { return s.document().Count(path...) }

func (s state) Get(path ...string) any {
	if len(path) != 2 || path[0] != writesRoot {
		return s.document().Get(path...)
	}
	if s.before {
		s.index--
	}
	status := s.evaluator.history().At(path[1], s.index)
	if !status.Exists {
		return nil
	}
	return map[string]any{
		"ok":          status.Writable,
		"broker":      int64(status.Broker),
		"reason":      string(status.Reason),
		"downMs":      status.DownMS,
		"downSeconds": (status.DownMS + 500) / 1000, // rounded as in the diagram
	}
}
