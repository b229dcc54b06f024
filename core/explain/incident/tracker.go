package incident

// This file follows a trace, and opens and closes its incidents.

import (
	"maps"
	"slices"
	"sort"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// settleMS is the time without a change after which a burst of activity is over. Within one, the cluster
// passes through many states that would be a problem only if they lasted.
const settleMS = 50

// Tracker finds the incidents of a trace, one event at a time. It is not safe for concurrent use.
type Tracker struct {
	events       []*trace.Event  `clone:"shadowcopy"`
	doc          *trace.Document // the state after the event with the index position
	position     int
	dropped      int // how many events a trace.Window has dropped
	availability *availability.History
	current      string              // see Tracker.controller
	role         view.ControllerRole // of current, or "" if an event may have changed it
	isLoaded     bool                // whether the trace starts with the znodes of an existing cluster

	stored    map[string]kafka.LeaderAndIsr      // by partition; see decodeZnode
	assigned  map[string]kafka.ReplicaAssignment // likewise
	corrupted map[string]bool                    // the topic znodes that have no valid assignment

	past    past
	writers map[string]*writer // by producer
	open    map[Key]*record
	ended   []*record // in the order of record.closed
	lastID  int

	// changed is the last event that can have changed a condition. They are up to date if isSettled.
	changed   Moment
	isSettled bool
	settled   int // the event at which they were last brought up to date
	// Whether a real-time cluster has been unable to check the conditions of the controller, or the others.
	missedController, missedOthers bool
}

// condition is a problem that holds now.
type condition struct {
	Key
	cause Cause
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
		events: t.Events, doc: trace.NewCursor(t).Doc(), position: -1, availability: availability.Measure(t),
		writers: map[string]*writer{}, open: map[Key]*record{},
		changed: Moment{Event: -1}, settled: -1,
		stored: map[string]kafka.LeaderAndIsr{}, assigned: map[string]kafka.ReplicaAssignment{},
		corrupted: map[string]bool{}, past: past{
			requests: map[string]*trace.Event{}, sent: map[string]Cause{}, faults: map[string]Cause{},
			answered: map[string]int{}, written: map[string]Cause{}, edited: map[string]Cause{},
			notifications: map[string]notification{}, announced: map[string]string{},
		},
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
	t.events, t.dropped, t.position = slid.Events, t.dropped+t.position, 0
	t.doc, t.role = trace.NewCursor(slid).Doc(), ""
	t.prune()
	t.availability.Slide(slid)
}

// Forget discards the incidents that have ended, for a cluster that runs indefinitely. It keeps those whose
// totals another election can still correct.
func (t *Tracker) Forget() {
	t.ended = slices.DeleteFunc(t.ended, func(r *record) bool {
		return r.Kind != LostRecords && r.Kind != Duplicates || r.Records == 0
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
	if event.IsCommand() || event.TimeMS-t.changed.TimeMS >= settleMS {
		t.settle()
	}
	t.openStalls(event.TimeMS)
	t.position++
	if t.role != "" && (t.isLive() || slices.ContainsFunc(view.ControllerInputs, event.Changes)) {
		t.role = ""
	}
	t.doc.Apply(event)
	if availability.AffectsProposal(event) || t.availability.IsDiscovery(t.position) || changesConditions(event) {
		t.unsettle()
	}
	t.remember(event)
	t.observeWrites(event)
	t.observeRefusals(event)
	t.observeMalfunctions(event)
	if events.Is[events.FailoverFailed](event.Data) { // a loop of elections never pauses
		t.settle()
	}
	return event
}

func (t *Tracker) unsettle() { t.changed, t.isSettled = t.Now(), false }

// routine lists the parts of the state that change all the time, and that no condition depends on.
var routine = []state.Node{
	state.Producers.Node, state.Timers.Node, state.Requests.Node, anyLog.Node, state.Broker(state.Any).Tails().Node,
	anyReplica.LogEndOffset().Node, anyReplica.HighWatermark().Node,
}

func changesConditions(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.ProducerMetadataUpdated, events.StopProducer, events.IsrShrinkFailed,
		events.ControlledShutdownAttempted, events.LeaderAndIsrRejected:
		return true // these change a cause, but at most the routine parts of the state
	}
	return IsBlamable(event) || slices.ContainsFunc(event.Diff, func(diff trace.Diff) bool {
		return view.ChangesOperatorRequest(diff) || anyAwaited.Matches(diff.Path) ||
			!slices.ContainsFunc(routine, func(node state.Node) bool { return node.Matches(diff.Path) })
	})
}

// Since returns the incidents that continue, or have ended or been corrected after an event, the worst first.
func (t *Tracker) Since(event int) []Incident {
	t.settle()
	var incidents []Incident
	for _, r := range t.open { // they are sorted below
		incident := r.Incident
		incident.End = t.Now()
		// Every change takes a moment. While the cluster is at work on one, a young condition is part of that.
		isPassing := r.isLasting && !incident.Cause.IsKnown() && incident.DurationMS() < view.StallMS
		if !r.isIntended && (!isPassing || t.position >= 0 && t.events[t.position].Idle) {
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

// settle brings the open incidents up to date.
func (t *Tracker) settle() {
	if t.isSettled || remote.IsUnchecked(t.doc) {
		return
	}
	t.isSettled = true
	holds, isInformed := map[Key]bool{}, !state.Unverified.Get(t.doc) && !remote.IsOutdated(t.doc)
	if isInformed {
		t.update(holds, t.missedOthers, slices.Concat(t.partitionConditions(), t.configConditions(),
			t.pendingDeletions(), t.pendingReassignments(), t.blockedShutdowns(), t.blockedRequests(),
			t.invariantConditions()))
	}
	t.update(holds, t.missedController, t.controllerConditions())
	t.update(holds, false, t.stallConditions())
	for _, key := range slices.SortedFunc(maps.Keys(t.open), compareKeys) {
		switch r := t.open[key]; {
		case holds[key] || !r.isLasting && t.mayRecur(r):
		case !r.isLasting:
			t.close(r, r.End)
		case isInformed:
			t.close(r, t.boundary(key, t.missedOthers))
		default: // nobody knows whether it has ended
			delete(t.open, key)
		}
	}
	t.missedController, t.missedOthers = !t.knowsController(), !isInformed
	t.settled = t.Now().Event
}

// update begins or explains the incident of each condition, and adds its key to holds.
func (t *Tracker) update(holds map[Key]bool, startUnseen bool, conditions []condition) {
	slices.SortFunc(conditions, func(a, b condition) int { return compareKeys(a.Key, b.Key) })
	for _, c := range conditions {
		holds[c.Key] = true
		if t.open[c.Key] == nil && !t.resumePartialOutage(c.Key) {
			r := t.begin(c.Key, t.boundary(c.Key, startUnseen))
			r.isLasting, r.Idle = true, c.Kind == StalledWrites && c.Producer == "" && !t.hasBacklog(c.Subject)
			r.StartUnseen = startUnseen || c.Kind == Outage && t.wasFoundDown(c.Subject)
			r.isIntended = c.Kind == Outage
		}
		r := t.open[c.Key]
		if r.isIntended = r.isIntended && t.isBeingDeleted(c.Subject); !r.isIntended {
			t.rememberCondition(c)
		}
		t.explain(r, c.cause)
		if c.Kind == PartialOutage || c.Kind == Outage && r.Spared == "" {
			r.Spared = t.servedProducer(c.Subject, c.Broker)
		}
	}
}

// resumePartialOutage lets a partition's PartialOutage go on under a new key, if a change of leader has interrupted
// it only for a moment. It reports whether it has.
func (t *Tracker) resumePartialOutage(key Key) bool {
	r := t.past.partition(key.Subject).partialOutage
	if key.Kind != PartialOutage || r == nil {
		return false
	}
	switch i := slices.Index(t.ended, r); {
	case t.open[r.Key] == r:
		delete(t.open, r.Key)
	case i >= 0 && t.boundary(key, false).TimeMS-r.End.TimeMS < view.StallMS:
		t.ended = slices.Delete(t.ended, i, i+1)
	default:
		return false
	}
	r.Key, r.Continuing, t.open[key] = key, true, r
	return true
}

// endGap drops the lasting incidents after a long gap, in which they may have ended or been interrupted.
// Those that hold now begin anew.
func (t *Tracker) endGap(sinceMS int64) {
	if remote.IsLongGap(sinceMS, t.Now().TimeMS) {
		maps.DeleteFunc(t.open, func(_ Key, r *record) bool { return r.isLasting })
		t.missedController, t.missedOthers = true, true
	}
}

// wasFoundDown reports whether a partition has had its present interruption since a real-time cluster first read it.
func (t *Tracker) wasFoundDown(partition string) bool {
	began := t.availability.Began(partition, availability.Leaderless, t.position)
	return t.availability.At(partition, began).StartUnseen && !t.availability.At(partition, began-1).Exists
}

// boundary returns when a condition has just begun or ended. For an interruption of writes, that is the exact event,
// unless a real-time cluster has missed it. Otherwise it is the end of the burst.
func (t *Tracker) boundary(key Key, wasMissed bool) Moment {
	kind, isInterruption := interruptions[key.Kind]
	if !isInterruption || key.Producer != "" || wasMissed {
		return t.changed
	}
	// A misinformed broker is discovered after the fact. No other interruption can have begun unnoticed.
	began := t.availability.Began(key.Subject, kind, t.position)
	if at := t.momentAt(began); at.Event > t.settled || key.Kind == PartialOutage && began >= 0 {
		return at
	}
	return t.changed
}

func (t *Tracker) begin(key Key, start Moment) *record {
	t.lastID++
	t.open[key] = &record{Incident: Incident{ID: t.lastID, Key: key, Start: start, End: start, Continuing: true}}
	if key.Producer != "" {
		t.writer(key.Producer).latest[key.Kind] = t.open[key]
	} else if key.Kind == PartialOutage {
		t.past.partition(key.Subject).partialOutage = t.open[key]
	}
	return t.open[key]
}

// add counts the current event as part of an incident, which it begins if necessary.
func (t *Tracker) add(key Key, cause Cause) *record {
	r := t.open[key]
	if r == nil {
		r = t.begin(key, t.Now())
		t.unsettle()
	}
	r.End = t.Now()
	t.explain(r, cause)
	return r
}

func (t *Tracker) close(r *record, end Moment) {
	delete(t.open, r.Key)
	r.End, r.Continuing, r.closed = end, false, t.Now().Event
	if r.isLasting {
		r.summarize()
	}
	isDeleted := r.isIntended && !t.availability.At(r.Subject, end.Event-t.dropped).IsPresent()
	if !r.isLasting || r.DurationMS() >= view.StallMS && !isDeleted {
		t.ended = append(t.ended, r)
	}
}

// link returns a link at the present moment.
func (t *Tracker) link(reason Reason, broker string, peers ...string) Link {
	return Link{Reason: reason, Moment: t.Now(), Broker: broker, Peers: peers}
}

func (l Link) withValue(value int64) Link {
	l.Value = value
	return l
}

func (l Link) withName(name string) Link {
	l.Name = name
	return l
}
