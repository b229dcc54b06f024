package trace

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file finds the first difference between two traces, allowing for values that vary between
// runs, such as ZooKeeper transaction IDs.

// Compare returns the first difference between two traces, or nil if they are equivalent.
//
// Events are matched by ID. Tagged strings may differ as long as one bijection maps those of a to
// those of b throughout, so the traces need not be normalized. Hashes and inputs are not compared.
func Compare(a, b *Trace, order Order) *Divergence {
	c := &comparison{a: a, b: b, aToB: map[string]string{}, bToA: map[string]string{}}
	if d := c.compareInitial(); d != nil {
		return d
	}
	unmatched := make(map[string]*Event, len(b.Events))
	for _, event := range b.Events {
		unmatched[event.ID] = event
	}
	for i, eventA := range a.Events {
		eventB := unmatched[eventA.ID]
		delete(unmatched, eventA.ID)
		if order == TotalOrder && i < len(b.Events) && b.Events[i] != eventB {
			return c.locate(diverge("order", eventA.ID, b.Events[i].ID), eventA, b.Events[i])
		}
		if eventB == nil {
			return c.locate(diverge("missing", eventA.ID, "none"), eventA, nil)
		}
		if d := c.compareEvents(eventA, eventB); d != nil {
			return c.locate(d, eventA, eventB)
		}
	}
	for _, eventB := range b.Events {
		if unmatched[eventB.ID] != nil {
			return c.locate(diverge("missing", "none", eventB.ID), nil, eventB)
		}
	}
	return nil
}

// Order selects how strictly Compare treats the order of events.
type Order int

const (
	// TotalOrder requires the same events in the same sequence.
	TotalOrder Order = iota
	// PerThread requires the same sequence within each thread but allows any interleaving.
	PerThread
)

// Divergence describes the first difference between two traces.
type Divergence struct {
	EventID          string // ID of the event; empty if the initial states differ
	Field            string // for example "name", "diff context[0].epoch", "order" or "missing"
	ValueA, ValueB   string // the field in each trace, formatted
	A, B             *Event // nil if that trace lacks the event
	CausesA, CausesB []*Event

	textA, textB string
}

func diverge(field, valueA, valueB string) *Divergence {
	return &Divergence{Field: field, ValueA: valueA, ValueB: valueB}
}

// String returns a report that shows the differing field, both events and their causes.
func (d *Divergence) String() string {
	if d.EventID == "" {
		return fmt.Sprintf("initial states differ: %s: %s | %s", d.Field, d.ValueA, d.ValueB)
	}
	var b strings.Builder
	fmt.Fprintf(&b, "traces diverge at %s: %s: %s | %s", d.EventID, d.Field, d.ValueA, d.ValueB)
	fmt.Fprintf(&b, "\na: %s\nb: %s", cmp.Or(d.textA, "no such event"), cmp.Or(d.textB, "no such event"))
	writeCauses := func(side string, causes []*Event) {
		for _, e := range causes {
			fmt.Fprintf(&b, "\ncause in %s: #%d %s %s", side, e.Index, e.ID, strings.TrimSpace(e.Name()+" "+e.Entity))
		}
	}
	writeCauses("a", d.CausesA)
	writeCauses("b", d.CausesB)
	return b.String()
}

// comparison holds two traces and the bijection between the tagged strings seen so far.
type comparison struct {
	a, b       *Trace
	aToB, bToA map[string]string
}

// locate completes d with the events at which it occurred. One of them may be nil.
func (c *comparison) locate(d *Divergence, a, b *Event) *Divergence {
	d.EventID, d.A, d.B = cmp.Or(a, b).ID, a, b
	if a != nil {
		d.textA, d.CausesA = c.a.Text(a), causesOf(c.a, a)
	}
	if b != nil {
		d.textB, d.CausesB = c.b.Text(b), causesOf(c.b, b)
	}
	return d
}

func causesOf(t *Trace, event *Event) []*Event {
	var causes []*Event
	for _, index := range event.Causes {
		causes = append(causes, t.Events[index])
	}
	return causes
}

func (c *comparison) compareInitial() *Divergence {
	// Session IDs occur in paths and so affect the order of leaves. Pair them up first, then sort
	// the leaves of b as if they had the IDs of a.
	sessionsA, sessionsB := c.a.initialSessions(), c.b.initialSessions()
	for i := range min(len(sessionsA), len(sessionsB)) {
		c.pairTags(sessionsA[i], sessionsB[i])
	}
	compareSegments := func(x, y string) int {
		return cmp.Compare(cmp.Or(c.bToA[x], x), cmp.Or(c.bToA[y], y))
	}
	leavesB := c.b.initialLeaves()
	slices.SortStableFunc(leavesB, func(x, y Diff) int {
		return slices.CompareFunc(x.Path, y.Path, compareSegments)
	})
	return c.compareDiffs(c.a.initialLeaves(), leavesB)
}

func (c *comparison) compareEvents(a, b *Event) *Divergence {
	for _, field := range []struct {
		name string
		a, b any
	}{
		{"name", a.Name(), b.Name()},
		{"entity", a.Entity, b.Entity},
		{"args", events.Args(a.Data), events.Args(b.Data)},
		{"timeMs", a.TimeMS, b.TimeMS},
		{"causes", causeValues(c.a, a), causeValues(c.b, b)},
		{"reads", state.Encode(a.Reads), state.Encode(b.Reads)},
	} {
		if d := c.compareField(field.name, field.a, field.b); d != nil {
			return d
		}
	}
	if d := c.compareDiffs(a.Diff, b.Diff); d != nil {
		d.Field = "diff " + d.Field
		return d
	}
	if d := c.compareField("ids", idValues(a.IDs), idValues(b.IDs)); d != nil {
		return d
	}
	return c.compareField("violations", state.Encode(a.Violations), state.Encode(b.Violations))
}

func (c *comparison) compareField(name string, a, b any) *Divergence {
	if c.equivalent(a, b) {
		return nil
	}
	return diverge(name, ValueText(a), ValueText(b))
}

func (c *comparison) compareDiffs(a, b []Diff) *Divergence {
	for i := range max(len(a), len(b)) {
		switch {
		case i >= len(a):
			return diverge(PathText(b[i].Path), "unchanged", b[i].Text())
		case i >= len(b):
			return diverge(PathText(a[i].Path), a[i].Text(), "unchanged")
		case !slices.EqualFunc(a[i].Path, b[i].Path, c.equivalentText),
			!c.equivalent(a[i].Before, b[i].Before),
			!c.equivalent(a[i].After, b[i].After):
			return diverge(PathText(a[i].Path), a[i].Text(), b[i].Text())
		}
	}
	return nil
}

// equivalent reports whether two document values are equal under the bijection, which it extends
// with any tagged strings that it sees for the first time.
func (c *comparison) equivalent(a, b any) bool {
	switch a := a.(type) {
	case string:
		b, ok := b.(string)
		return ok && c.equivalentText(a, b)
	case []any:
		b, ok := b.([]any)
		return ok && slices.EqualFunc(a, b, c.equivalent)
	case state.Record:
		b, ok := b.(state.Record)
		return ok && slices.EqualFunc(a, b, func(x, y state.Field) bool {
			return c.equivalentText(x.Name, y.Name) && c.equivalent(x.Value, y.Value)
		})
	}
	return a == b
}

func (c *comparison) equivalentText(a, b string) bool {
	for {
		beforeA, tagA, afterA := cutTag(a)
		beforeB, tagB, afterB := cutTag(b)
		if tagA == "" || tagB == "" {
			return a == b
		}
		if beforeA != beforeB || !c.pairTags(tagA, tagB) {
			return false
		}
		a, b = afterA, afterB
	}
}

// pairTags adds a pair to the bijection. It returns false if the tags are of different kinds or if
// either is already paired with another.
func (c *comparison) pairTags(a, b string) bool {
	if tagKind(a) == tagKind(b) && c.aToB[a] == "" && c.bToA[b] == "" {
		c.aToB[a], c.bToA[b] = b, a
	}
	return c.aToB[a] == b
}

func idValues(ids env.IDs) []any { return []any{ids.Zxid, ids.Session, ids.Event, ids.Correlation} }

// causeValues returns the IDs of an event's causes, sorted because their recorded order depends on
// how threads were interleaved.
func causeValues(t *Trace, event *Event) any {
	ids := t.causeIDs(event)
	slices.Sort(ids)
	return state.Encode(ids)
}
