package env

import "slices"

// This file has the helpers with which Kafka components report their actions and state changes to
// the simulation's event log (the trace).

// Tracer builds trace events for a component. The component calls Set or Unset whenever it changes
// its state, and the next Emit attaches those changes to an event. A thread must not yield between
// a change and its Emit, or other threads would see an outdated state document.
type Tracer struct {
	Sink TraceSink
	Changes
	reads []Path
}

// TraceSink receives trace events. Every [Env] is a TraceSink.
type TraceSink interface {
	Tracing() bool
	Trace(TraceEvent)
}

// Enabled reports whether tracing is on. If not, callers can skip building paths and values.
func (t *Tracer) Enabled() bool { return t.Sink.Tracing() }

// Set buffers a change that stores a value at path, if tracing is on.
func (t *Tracer) Set(after any, path ...string) {
	if t.Enabled() {
		t.Changes.Set(after, path...)
	}
}

// Unset buffers a change that removes the subtree at path, if tracing is on.
func (t *Tracer) Unset(path ...string) {
	if t.Enabled() {
		t.Changes.Unset(path...)
	}
}

// Pending reports whether any changes are buffered.
func (t *Tracer) Pending() bool { return len(t.List) > 0 }

// Read records that the next event depends on the value at path.
func (t *Tracer) Read(path ...string) {
	if t.Enabled() {
		t.reads = append(t.reads, slices.Clone(path))
	}
}

// Emit sends an event with the buffered changes and reads, plus the given reads. The event has its
// own slices, so the sink may retain it. Emit does nothing if tracing is off.
func (t *Tracer) Emit(kind Kind, entity, key string, ids IDs, reads []Path, args []Field) {
	if !t.Enabled() {
		return
	}
	for _, r := range reads {
		t.Read(r...)
	}
	t.Sink.Trace(TraceEvent{
		Kind:    kind,
		Entity:  entity,
		Msg:     key,
		Args:    slices.Clone(args),
		Changes: t.List,
		Reads:   t.reads,
		IDs:     ids,
	})
	t.List, t.reads = nil, nil
}

// Changes accumulates changes to the state document. The zero value is ready to use.
type Changes struct {
	List []Change
}

// Set appends a change that stores a value at path.
func (c *Changes) Set(after any, path ...string) {
	c.List = append(c.List, Change{slices.Clone(path), after})
}

// Unset appends a change that removes the subtree at path.
func (c *Changes) Unset(path ...string) {
	c.List = append(c.List, Change{slices.Clone(path), nil})
}

// Add appends changes.
func (c *Changes) Add(changes []Change) { c.List = append(c.List, changes...) }
