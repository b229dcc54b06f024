package incident

// This file steps through a trace, and decides when to look for incidents. lifecycle.go opens and closes them.

import (
	"slices"
	"sort"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// settleMS is the time without a change after which a burst of activity is over. Within one, the cluster
// passes through many states that would be a problem only if they lasted.
const settleMS = 50

// Tracker finds the incidents of a trace, one event at a time. It is not safe for concurrent use.
type Tracker struct {
	events       []*trace.Event        `clone:"shadowcopy"`
	position     int                   // the index in events of the current event, or -1 before the first
	doc          *trace.Document       // the state after the current event
	dropped      int                   // how many events a trace.Window has dropped
	availability *availability.History // of all events, including those after position
	isLoaded     bool                  // whether the trace starts with the znodes of an existing cluster

	// The cached result of Tracker.controller. The role is "" if an event may have changed it.
	current string
	role    view.ControllerRole

	stored    map[string]kafka.LeaderAndIsr      // by partition, its state znode; see decodeZnode
	assigned  map[string]kafka.ReplicaAssignment // by partition, its entry in its topic's znode
	corrupted map[string]bool                    // the topic znodes that have no valid assignment

	past    past
	writers map[string]*writer // by producer
	open    map[Key]*record
	ended   []*record // in the order of record.closed
	lastID  int

	changed     Moment // the last event that can have changed a condition
	isSettled   bool   // whether settle has brought the open incidents up to date since then
	lastSettled int    // the event at which it last did
	// Whether a real-time cluster was unable to check the controller's conditions, or the other ones, at that event.
	controllerWasUnknown, znodesWereUnknown bool
}

// Find returns all incidents of a trace, in the order in which they were found.
func Find(t *trace.Trace) []Incident {
	tracker := NewTracker(t)
	for tracker.Next() != nil {
	}
	incidents := tracker.Since(-1)
	slices.SortFunc(incidents, func(a, b Incident) int { return a.ID - b.ID })
	return incidents
}

// NewTracker returns a tracker that is positioned before the first event of t.
func NewTracker(t *trace.Trace) *Tracker {
	tracker := &Tracker{
		events:       t.Events,
		position:     -1,
		doc:          trace.NewCursor(t).Doc(),
		availability: availability.Measure(t),
		stored:       map[string]kafka.LeaderAndIsr{},
		assigned:     map[string]kafka.ReplicaAssignment{},
		corrupted:    map[string]bool{},
		past:         newPast(),
		writers:      map[string]*writer{},
		open:         map[Key]*record{},
		changed:      Moment{Event: -1},
		lastSettled:  -1,
	}
	tracker.isLoaded = state.Znodes.Has(tracker.doc, zkdata.BrokersPath)
	for _, znode := range state.Znodes.Names(tracker.doc) {
		tracker.decodeZnode(znode)
	}
	if tracker.isLoaded {
		tracker.rememberInitialState()
	}
	return tracker
}

// Extend adds the events that have been appended to the tracker's trace.
func (t *Tracker) Extend(extended *trace.Trace) {
	t.events = extended.Events
	t.availability.Extend(extended)
}

// Slide continues in a trace.Window that has dropped its events, all of which the tracker has passed.
func (t *Tracker) Slide(slid *trace.Trace) {
	t.settle()
	// The window starts with one event that stands for the last one passed.
	t.dropped += t.position
	t.position = 0
	t.events = slid.Events
	t.doc = trace.NewCursor(slid).Doc()
	t.role = ""
	t.prune()
	t.availability.Slide(slid)
}

// Forget discards the incidents that have ended, for a cluster that runs indefinitely. It keeps those whose
// totals another election can still correct.
func (t *Tracker) Forget() {
	t.ended = slices.DeleteFunc(t.ended, func(r *record) bool {
		isCorrectable := (r.Kind == LostRecords || r.Kind == Duplicates) && r.Records != 0
		return !isCorrectable
	})
}

// Doc returns the current state. Next updates it in place, and Slide replaces it.
func (t *Tracker) Doc() *trace.Document { return t.doc }

// Availability returns the history of the whole trace.
func (t *Tracker) Availability() *availability.History { return t.availability }

// proposals returns the ISR changes that are pending at the tracker's position.
func (t *Tracker) proposals() availability.Proposals { return t.availability.ProposalsAt(t.position) }

// LastChange returns the last event that has changed more than the routine of producing and replicating records.
func (t *Tracker) LastChange() Moment { return t.changed }

// Now returns the moment of the last event that the tracker has passed.
func (t *Tracker) Now() Moment { return t.momentAt(t.position) }

func (t *Tracker) momentAt(index int) Moment {
	if index < 0 {
		return Moment{Event: -1}
	}
	return Moment{t.dropped + index, t.events[index].TimeMS}
}

// Next passes the next event and returns it. At the end of the trace, it returns nil.
func (t *Tracker) Next() *trace.Event {
	if t.position+1 == len(t.events) {
		return nil
	}
	event := t.events[t.position+1]
	isBurstOver := event.IsCommand() || event.TimeMS-t.changed.TimeMS >= settleMS
	if isBurstOver {
		t.settle()
	}
	t.openStalls(event.TimeMS)
	t.position++
	if t.role != "" && (t.isLive() || slices.ContainsFunc(view.ControllerInputs, event.Changes)) {
		t.role = "" // the controller may change
	}
	t.doc.Apply(event)
	if availability.AffectsProposal(event) || t.availability.IsDiscovery(t.position) || changesConditions(event) {
		t.unsettle()
	}
	t.remember(event)
	t.observeWrites(event)
	t.observeShutdown(event)
	t.observeRefusals(event)
	t.observeMalfunctions(event)
	if events.Is[events.FailoverFailed](event.Data) { // failed elections can repeat without a pause
		t.settle()
	}
	return event
}

// unsettle notes that the current event may have changed a condition.
func (t *Tracker) unsettle() {
	t.changed = t.Now()
	t.isSettled = false
}

// routine lists the parts of the state that change all the time, and that no condition depends on.
var routine = []state.Node{
	state.Producers.Node, state.Timers.Node, state.Requests.Node, anyLog.Node, state.Broker(state.Any).Tails().Node,
	anyReplica.LogEndOffset().Node, anyReplica.HighWatermark().Node,
}

// changesConditions reports whether an event can begin or end a condition, or change its cause.
func changesConditions(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.ProducerMetadataUpdated, events.StopProducer, events.IsrShrinkFailed,
		events.ControlledShutdownAttempted, events.LeaderAndIsrRejected:
		return true // these change a cause, but at most the routine parts of the state
	}
	return IsBlamable(event) || slices.ContainsFunc(event.Diff, func(diff trace.Diff) bool {
		return view.ChangesOperatorRequest(diff) || anyAwaited.Matches(diff.Path) ||
			!state.MatchesAny(routine, diff.Path)
	})
}

// Since returns the incidents that continue, or have ended or been corrected after an event, the worst first.
func (t *Tracker) Since(event int) []Incident {
	t.settle()
	isIdle := t.position >= 0 && t.events[t.position].Idle
	var incidents []Incident
	for _, r := range t.open { // they are sorted below
		incident := r.Incident
		incident.End = t.Now()
		// While the cluster is busy, a new condition without a known cause is probably a step of some ordinary change.
		isPassing := r.isLasting && !incident.Cause.IsKnown() && incident.DurationMS() < view.StallMS
		if !r.isIntended && (!isPassing || isIdle) {
			incidents = append(incidents, incident)
		}
	}
	first := sort.Search(len(t.ended), func(i int) bool { return t.ended[i].closed > event })
	for _, r := range t.ended[first:] {
		incidents = append(incidents, r.Incident)
	}
	slices.SortFunc(incidents, Compare)
	return incidents
}
