package trace

import (
	"cmp"
	"slices"
	"sort"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
)

// This file builds a trace from the events that a running cluster reports, and tracks the state
// that results from them.

// Recorder builds a trace from the events that components report, and maintains the state document
// as it goes. Its hooks are optional and run in the order in which they are declared. A Recorder is
// not safe for concurrent use.
type Recorder struct {
	// Deduce returns further facts that an event reveals, such as that a broker runs in another
	// process. It is called once the event's own changes have been applied.
	Deduce func(event *Event) []state.Change
	// Check returns the names of the invariants that are violated after an event.
	Check func(event *Event, doc *Document) []string
	// Sink receives each completed event.
	Sink func(event *Event)
	// DiscardEvents drops events after passing them to Sink, for runs of unbounded length.
	DiscardEvents bool
	// Earlier holds the events of another run with the same initial state. For as long as the two agree, the
	// recorder keeps those instead of its own, so that a branch shares the events before it. See [SharedEvents].
	Earlier []*Event

	initial *Document
	doc     *Document
	events  []*Event
	count   int // includes discarded events
	ids     idSequence
	hash    runningHash
	diffs   []Diff // a buffer, so that each event allocates its diffs once
}

// NewRecorder returns a recorder with an empty state document.
func NewRecorder() *Recorder {
	return &Recorder{initial: NewDocument(), doc: NewDocument(), ids: idSequence{}, hash: newRunningHash()}
}

// Begin applies changes to the initial state. It panics if called after Record.
func (r *Recorder) Begin(changes ...state.Change) {
	if r.count > 0 {
		panic("trace: Begin called after Record")
	}
	for _, change := range changes {
		r.initial.Change(change, nil)
		r.doc.Change(change, nil)
	}
}

// Doc returns the current state document. Callers must not change its contents.
func (r *Recorder) Doc() *Document { return r.doc }

// Events returns the events recorded so far, or nil if they are being discarded.
func (r *Recorder) Events() []*Event { return r.events }

// Trace returns header completed with the initial state and the events recorded so far.
func (r *Recorder) Trace(header Trace) *Trace {
	header.Initial, header.Events = r.initial, r.events
	return &header
}

// Hash returns the hash of the trace so far, like Trace.Hash but in constant time.
func (r *Recorder) Hash() Hash { return r.hash.sum() }

// LastWriter returns the index of the last event that set or removed a leaf at or below path.
func (r *Recorder) LastWriter(path ...string) (index int, ok bool) {
	n := r.doc.root.find(path)
	if n == nil || n.lastWriter == noEvent {
		return 0, false
	}
	return n.lastWriter, true
}

// Record appends an event and returns its index. The event belongs to thread unless report names
// another. Its causes are the given ones followed by the last writers of the paths it read.
//
// The caller must not modify report afterward.
func (r *Recorder) Record(timeMS int64, thread string, causes []int, report env.TraceEvent) int {
	r.shareLast()
	thread = cmp.Or(report.Thread, thread)
	event := &Event{
		Index:  r.count,
		ID:     r.ids.next(thread),
		TimeMS: timeMS,
		Thread: thread,
		Data:   report.Data,
		Entity: report.Entity,
		Causes: r.allCauses(causes, report.Reads),
		Reads:  report.Reads,
		IDs:    report.IDs,
	}

	r.doc.writer = event.Index
	r.apply(event, report.Changes)
	if r.Deduce != nil {
		r.apply(event, r.Deduce(event))
	}
	event.Hash = r.doc.Hash()
	r.hash.add(event)
	if r.Check != nil {
		event.Violations = r.Check(event, r.doc)
	}

	r.count++
	if !r.DiscardEvents {
		r.events = append(r.events, event)
	}
	if r.Sink != nil {
		r.Sink(event)
	}
	return event.Index
}

// shareLast replaces the last event, which can no longer change, with its equal in Earlier. The last event of
// Earlier still can, so it is never shared.
func (r *Recorder) shareLast() {
	switch last := len(r.events) - 1; {
	case last < 0 || r.Earlier == nil:
	case last < len(r.Earlier)-1 && r.events[last].equal(r.Earlier[last]):
		r.events[last] = r.Earlier[last]
	default:
		r.Earlier = nil
	}
}

// ShareWith replaces Earlier with the events of t, or with nil if the recorder has not shared them so far.
func (r *Recorder) ShareWith(t *Trace) {
	r.Earlier = nil
	if shared := len(r.events) - 1; SharedEvents(&Trace{Events: r.events}, t) >= shared {
		r.Earlier = t.Events
	}
}

// SharedEvents returns the number of events that two traces share; see [Recorder.Earlier].
func SharedEvents(a, b *Trace) int {
	return sort.Search(min(len(a.Events), len(b.Events)), func(i int) bool { return a.Events[i] != b.Events[i] })
}

// allCauses returns the direct causes and then the last writers of reads, without duplicates.
func (r *Recorder) allCauses(direct []int, reads []state.Path) []int {
	var causes []int
	seen := map[int]bool{}
	add := func(cause int) {
		if !seen[cause] {
			seen[cause] = true
			causes = append(causes, cause)
		}
	}
	for _, cause := range direct {
		add(cause)
	}
	for _, path := range reads {
		if writer, ok := r.LastWriter(path...); ok {
			add(writer)
		}
	}
	return causes
}

func (r *Recorder) apply(event *Event, changes []state.Change) {
	r.diffs = r.diffs[:0]
	for _, change := range changes {
		r.diffs = r.doc.Change(change, r.diffs)
	}
	event.Diff = append(event.Diff, r.diffs...)
}

// AddViolations adds violated invariants to the last event. It serves invariants that can only be
// checked once the simulation is idle, which is not yet known when that event is recorded.
func (r *Recorder) AddViolations(names ...string) {
	if len(r.events) > 0 && len(names) > 0 {
		last := r.events[len(r.events)-1]
		last.Violations = slices.Concat(last.Violations, names)
	}
}

// SetIdle records in the last event whether the simulation is idle or retrying, which only its scheduler
// knows: the state document has neither quiet timers nor messages to and from ZooKeeper.
func (r *Recorder) SetIdle(idle, retrying bool) {
	if len(r.events) > 0 {
		last := r.events[len(r.events)-1]
		last.Idle, last.Retrying = idle, retrying
	}
}
