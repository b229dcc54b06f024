// Package timeline summarizes a trace as two rows along the player's scrubber: who was the controller,
// and what happened to writes.
//
// The scale is not linear, because an election takes milliseconds and a session timeout takes seconds.
// Every step gets a slot that is wide enough to click, and which grows with the logarithm of its duration.
package timeline

import (
	"math/bits"
	"slices"
	"sort"

	"controllerscope/core/explain/checkpoint"
	"controllerscope/core/explain/incident"
	"controllerscope/core/explain/stall"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

const (
	stepWidth     = 100
	doublingWidth = 60 // added for the first second, and each time the duration doubles
	// maxSpans limits a slot, which could otherwise have a span for each retry of a producer.
	maxSpans = 8
	// minLeadInMS is the shortest time before a step's first event that gets a span.
	minLeadInMS = 500
)

// Builder builds the slots of one trace in one language. It is not safe for concurrent use.
type Builder struct {
	text      *locale.Catalog
	trace     *trace.Trace
	incidents *stall.Log
	changes   []change          `clone:"shadowcopy"` // in event order, starting with the initial state
	results   map[string]string // by steady producer, what became of its latest acknowledged record
}

// change holds the rows from one event on.
type change struct {
	event              int
	controller, writes Status
}

// NewBuilder returns a builder for t.
func NewBuilder(t *trace.Trace, text *locale.Catalog) *Builder {
	b := &Builder{text: text, trace: t, incidents: stall.NewLog(t), results: map[string]string{}}
	b.changes = []change{{-1, b.controller(), b.writes()}}
	b.Extend(t)
	return b
}

// controllerInputs lists the parts of the state document that the controller row depends on.
var controllerInputs = append([]state.Node{state.IsolatedBrokers.Node}, view.ControllerInputs...)

// Extend adds the events that have been appended to the builder's trace.
func (b *Builder) Extend(t *trace.Trace) {
	b.trace = t
	b.incidents.Extend(t)
	for event := b.incidents.Next(); event != nil; event = b.incidents.Next() {
		b.noteResult(event)
		last := b.changes[len(b.changes)-1]
		next := change{event.Index, last.controller, b.writes()}
		if slices.ContainsFunc(controllerInputs, event.Changes) || remote.IsLive(b.incidents.Doc()) {
			next.controller = b.controller()
		}
		if next.controller != last.controller || next.writes != last.writes {
			b.changes = append(b.changes, next)
		}
	}
}

// Save returns a function that makes the builder forget the events that are added from now on. It can be called
// repeatedly, but not after one that an earlier Save has returned.
func (b *Builder) Save() (restore func()) {
	saved := checkpoint.Copy(b)
	return func() { *b = *checkpoint.Copy(saved) }
}

// Stall implements diagram.Stalls, since the builder has had to find them anyway.
func (b *Builder) Stall(producer string, event int) incident.Link {
	return b.incidents.Stall(producer, event)
}

// Slot returns the slot for the events after index from, up to and including index to.
func (b *Builder) Slot(from, to int) Slot {
	at := func(event int) int {
		return sort.Search(len(b.changes), func(i int) bool { return b.changes[i].event > event }) - 1
	}
	first, last := at(min(from+1, to)), at(to)
	// The state before the step lasts until its first event, which matters only if that is a while.
	if b.trace.TimeAt(min(from+1, to))-b.trace.TimeAt(from) >= minLeadInMS {
		first = at(from)
	}
	slot := Slot{TimeMS: b.trace.TimeAt(to)}
	for i := first; i <= last; i++ {
		c, end, endMS := b.changes[i], to, slot.TimeMS
		if i < last {
			end, endMS = b.changes[i+1].event-1, b.trace.TimeAt(b.changes[i+1].event)
		}
		seconds := (endMS - b.trace.TimeAt(max(c.event, from))) / 1000
		width := doublingWidth * bits.Len64(uint64(max(seconds, 0)))
		slot.Spans = append(slot.Spans, Span{To: end, Width: width, Controller: c.controller, Writes: c.writes})
	}
	for len(slot.Spans) > maxSpans {
		narrowest := slices.MinFunc(slot.Spans[:len(slot.Spans)-1], func(a, b Span) int { return a.Width - b.Width })
		slot.Spans = slices.DeleteFunc(slot.Spans, func(s Span) bool { return s == narrowest })
	}
	for i := range slot.Spans {
		slot.Spans[i].Width += stepWidth / len(slot.Spans)
	}
	return slot
}

func (b *Builder) status(key string, problem bool, args ...any) Status {
	return Status{Text: b.text.Format("timeline."+key, args...), Problem: problem}
}

func (b *Builder) controller() Status {
	doc := b.incidents.Doc()
	broker, role := view.CurrentController(doc)
	switch {
	case broker == "" && !view.LacksController(doc):
		return Status{}
	case view.IsControllerDown(doc):
		return b.status("down", true)
	case broker == "":
		return b.status("none", true)
	case role != view.Active:
		return b.status(string(role), true, "broker", broker)
	case view.IsControllerStalled(doc, broker):
		return b.status("stalled", true, "broker", broker)
	case state.IsolatedBrokers.Has(doc, broker):
		return b.status("isolated", true, "broker", broker)
	case slices.ContainsFunc(view.Controllers(doc), func(other string) bool { return other != broker }):
		return b.status("zombie", true, "broker", broker)
	}
	return b.status("broker", false, "broker", broker)
}

// The statuses of a producer that are not a problem.
const (
	acknowledged = "acknowledged"
	sent         = "sent" // with acks=0
)

// noteResult remembers what became of a producer's latest acknowledged record. A loss at an election is
// over in an instant, but stays on the timeline until a record is safe again.
func (b *Builder) noteResult(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.StartProducer:
		delete(b.results, e.Producer)
	case events.RecordsLost:
		if b.incidents.Affects(incident.LostRecords, e.Producer) {
			b.results[e.Producer] = "lost"
		}
	case events.RecordsAcknowledged:
		partition := b.incidents.Availability().At(event.Entity, event.Index)
		isStale := partition.StaleLeader == e.Broker.String()
		switch {
		case isStale && b.results[e.Producer] == "lost": // so is this record
		case e.Acks == kafka.AcksNone:
			b.results[e.Producer] = sent
		case e.Acks == kafka.AcksLeader && (isStale || partition.Delayed):
			b.results[e.Producer] = "uncommitted"
		default:
			b.results[e.Producer] = acknowledged
		}
	}
}

// writes says what the steady producers see, with a problem taking precedence. If there are none, it
// says what a producer with acks=all would see.
func (b *Builder) writes() (status Status) {
	doc, index := b.incidents.Doc(), b.incidents.Now().Event
	for _, name := range state.Producers.Names(doc) {
		producer := state.Producer(name)
		switch result := b.results[name]; {
		case name == events.SingleWrites || !producer.Running().Get(doc) && producer.Pending().Get(doc) == 0:
		case b.incidents.Affects(incident.StalledWrites, name):
			return b.status("waiting", true)
		case b.incidents.Affects(incident.FailedWrites, name):
			return b.status("failing", true)
		case result == acknowledged || result == sent:
			status = b.status(result, false)
		case result != "":
			return b.status(result, true)
		}
	}
	switch count := b.incidents.Availability().Count(index); {
	case status != Status{} || count.Existing == 0 || remote.IsLive(doc): // real-time brokers store no records
		return status
	case count.Down == count.Existing && count.Partial == 0:
		return b.status("unavailable", true)
	case count.Down > 0:
		return b.status("partlyUnavailable", true)
	case count.Delayed > 0:
		return b.status("delayed", true)
	}
	return b.status("available", false)
}
