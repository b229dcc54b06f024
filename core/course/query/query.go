// Package query evaluates the expressions of lessons and exercises at the events of a trace.
package query

import (
	"encoding/json"
	"fmt"
	"reflect"

	"controllerscope/core/course/source"
	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// End selects the last event of a trace.
const End = "end"

// Check parses the expression in a YAML field.
func Check(field, text string) error {
	if _, err := script.ParseExpr(text); err != nil {
		return source.FieldErrorf(field, "%w", err)
	}
	return nil
}

// CheckAnchor parses an optional anchor.
func CheckAnchor(field, text string) error {
	if text == "" || text == End {
		return nil
	}
	return Check(field, text)
}

// mustParse parses an expression that has passed Check.
func mustParse(text string) *script.Expr {
	expression, err := script.ParseExpr(text)
	if err != nil {
		panic(fmt.Sprintf("expression was not validated: %v", err))
	}
	return expression
}

// PartitionsIn returns the partitions that an expression uses as keys. It must have passed Check.
func PartitionsIn(text string) []string { return mustParse(text).Partitions() }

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

// Scope returns the input for evaluating an expression after an event.
func (e *Evaluator) Scope(index int) *script.Scope {
	scope := &script.Scope{Now: lazyState{e, index, false}, History: e.history}
	if index >= 0 {
		scope.Event, scope.Before = e.trace.Events[index], lazyState{e, index, true}
	}
	return scope
}

// Partitions returns the sorted names of the partitions that have a leader at any point.
func (e *Evaluator) Partitions() []string { return e.history().Partitions() }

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
		if expression.True(e.Scope(i)) {
			matches = append(matches, i)
		}
	}
	return matches
}

// LastChange returns the last event after from, up to and including to, that changes the value of
// an expression. It returns to if there is none.
func (e *Evaluator) LastChange(text string, from, to int) int {
	expression := mustParse(text)
	final := expression.Eval(e.Scope(to))
	for i := to; i > from; i-- {
		if !reflect.DeepEqual(expression.Eval(e.Scope(i-1)), final) {
			return i
		}
	}
	return to
}

// Holds reports whether a condition is true after an event.
func (e *Evaluator) Holds(condition string, index int) bool {
	return mustParse(condition).True(e.Scope(index))
}

// Find returns the index of the first event that follows index after and matches the anchor.
func (e *Evaluator) Find(anchor string, after int) (index int, found bool) {
	if anchor == End {
		return e.Last(), true
	}
	condition := mustParse(anchor)
	for i := after + 1; i <= e.Last(); i++ {
		if condition.True(e.Scope(i)) {
			return i, true
		}
	}
	return 0, false
}

// Value formats the value of an expression. It returns "" for a missing value or a subtree.
func (e *Evaluator) Value(expression string, index int) string {
	switch value := mustParse(expression).Eval(e.Scope(index)).(type) {
	case nil, script.Subtree:
		return ""
	case string:
		return value
	default:
		text, _ := json.Marshal(value) // cannot fail on an expression's value
		return string(text)
	}
}

// Explain returns an expression followed by the values of its paths after an event.
func (e *Evaluator) Explain(expression string, index int) string {
	return expression + mustParse(expression).Explain(e.Scope(index)).String()
}

// ExplainNoMatch returns a condition for which Find has failed, followed by its last earlier match or
// else by the values at the event that comes closest.
func (e *Evaluator) ExplainNoMatch(condition string, after int) string {
	if earlier := e.Matches(condition, -1, after); len(earlier) > 0 {
		return fmt.Sprintf("%s\n    it last matches event %d", condition, earlier[len(earlier)-1])
	}
	expression := mustParse(condition)
	closest, best, label := e.Last(), 0, "last"
	for i := after + 1; i <= e.Last(); i++ {
		if progress := expression.Progress(e.Scope(i)); progress > best {
			closest, best, label = i, progress, "closest"
		}
	}
	values := expression.Explain(e.Scope(closest))
	return fmt.Sprintf("%s\n    at the %s event, %d:%s", condition, label, closest, values)
}

// lazyState is the state document at one event. It moves the cursor only when it is read, because
// most expressions fail on the event alone.
type lazyState struct {
	evaluator *Evaluator
	index     int
	before    bool // whether this is the state before the event
}

func (s lazyState) document() state.Reader {
	doc := s.evaluator.State(s.index)
	if s.before {
		return trace.PriorState{Doc: doc, Event: s.evaluator.trace.Events[s.index]}
	}
	return doc
}

func (s lazyState) Get(path ...string) any        { return s.document().Get(path...) }
func (s lazyState) Has(path ...string) bool       { return s.document().Has(path...) }
func (s lazyState) Count(path ...string) int      { return s.document().Count(path...) }
func (s lazyState) Names(path ...string) []string { return s.document().Names(path...) }
