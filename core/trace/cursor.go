package trace

import "slices"

// This file reconstructs the cluster's state at any event of a trace by applying or undoing the
// recorded changes.

// Cursor reconstructs the state document at any point in a trace by applying and reverting diffs.
type Cursor struct {
	trace *Trace
	doc   *Document
	index int
}

// NewCursor returns a cursor positioned before the first event.
func NewCursor(t *Trace) *Cursor {
	doc := NewDocument()
	if t.Initial != nil {
		doc = t.Initial.fork()
	}
	return &Cursor{trace: t, doc: doc, index: -1}
}

// Extend lets the cursor reach the events of t, which must begin with the cursor's trace.
func (c *Cursor) Extend(t *Trace) { c.trace = t }

// Seek moves to just after the event with the given index, or to the initial state for -1. An index
// out of range is clamped.
func (c *Cursor) Seek(index int) {
	index = max(-1, min(index, len(c.trace.Events)-1))
	for c.index < index {
		c.index++
		c.doc.Apply(c.trace.Events[c.index])
	}
	for c.index > index {
		c.doc.Revert(c.trace.Events[c.index])
		c.index--
	}
}

// Index returns the index of the last applied event, or -1.
func (c *Cursor) Index() int { return c.index }

// Doc returns the document at the cursor. Seek updates it in place.
func (c *Cursor) Doc() *Document { return c.doc }

// Event returns the last applied event, or nil.
func (c *Cursor) Event() *Event {
	if c.index < 0 {
		return nil
	}
	return c.trace.Events[c.index]
}

// PriorState reads the state just before an event, given the document just after it. It backs the
// "before" prefix of script expressions.
type PriorState struct {
	Doc   *Document
	Event *Event
}

// Get is like Document.Get for the state before the event.
func (p PriorState) Get(path ...string) any {
	for _, diff := range p.Event.Diff {
		if slices.Equal(diff.Path, path) {
			return diff.Before
		}
	}
	return p.Doc.Get(path...)
}

// Has is like Document.Has for the state before the event. It temporarily modifies the document.
func (p PriorState) Has(path ...string) bool {
	p.Doc.Revert(p.Event)
	defer p.Doc.Apply(p.Event)
	return p.Doc.Has(path...)
}

// Count is like Document.Count for the state before the event. It temporarily modifies the
// document.
func (p PriorState) Count(path ...string) int {
	p.Doc.Revert(p.Event)
	defer p.Doc.Apply(p.Event)
	return p.Doc.Count(path...)
}

// Names is like Document.Names for the state before the event. It temporarily modifies the
// document.
func (p PriorState) Names(path ...string) []string {
	p.Doc.Revert(p.Event)
	defer p.Doc.Apply(p.Event)
	return p.Doc.Names(path...)
}
