package env

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file has the means by which components report their actions and state changes to the trace.

// TraceEvent records one action of a component and its effect on the state document. Its values are
// shared with the receiver and must not be modified afterward.
type TraceEvent struct {
	Data    events.Event
	Thread  string // defaults to the running thread
	Entity  string // the subject, such as "orders-0", "/controller", "broker 2"
	Changes state.Changes
	Reads   []state.Path // inputs to a decision; the events that last wrote them become its causes
	IDs     IDs
}

// IDs holds the identifiers associated with a trace event, formatted by state.TagZxid,
// state.TagSession and state.TagCorrelation. Event is the ID of a controller event. Fields that do not
// apply are empty.
type IDs struct {
	Zxid        string `json:"zxid,omitempty"`
	Session     string `json:"session,omitempty"`
	Event       string `json:"event,omitempty"`
	Correlation string `json:"correlation,omitempty"`
}

// TraceSink receives trace events. Every [Env] is a TraceSink.
type TraceSink interface {
	Tracing() bool
	Trace(TraceEvent)
}

// Tracer builds trace events for a component. The component calls Stage whenever it changes its
// state, and the next Emit attaches those changes to an event. A thread must not yield between a
// change and its Emit, or other threads would see an outdated state document.
type Tracer struct {
	Sink    TraceSink
	changes state.Changes
	reads   []state.Path
}

// Enabled reports whether tracing is on. If not, callers can skip building paths and events.
func (t *Tracer) Enabled() bool { return t.Sink.Tracing() }

// Stage buffers changes for the next event, if tracing is on.
func (t *Tracer) Stage(changes ...state.Change) {
	if t.Enabled() {
		t.changes.Add(changes...)
	}
}

// Pending reports whether any changes are buffered.
func (t *Tracer) Pending() bool { return len(t.changes) > 0 }

// Read records that the next event depends on the values at paths.
func (t *Tracer) Read(paths ...state.Path) {
	if t.Enabled() {
		t.reads = append(t.reads, paths...)
	}
}

// Emit sends an event with the buffered changes and reads, if tracing is on. It copies data, which
// can therefore refer to the component's own slices.
func (t *Tracer) Emit(entity string, data events.Event) { t.EmitWithIDs(entity, data, IDs{}) }

// EmitWithIDs is like Emit for an event that has identifiers.
func (t *Tracer) EmitWithIDs(entity string, data events.Event, ids IDs) {
	if t.Enabled() {
		changes := append(state.Changes(nil), t.changes...) // a copy costs less than growing the buffer anew
		t.Sink.Trace(TraceEvent{Data: events.Clone(data), Entity: entity, Changes: changes, Reads: t.reads, IDs: ids})
		t.changes, t.reads = t.changes[:0], nil
	}
}
