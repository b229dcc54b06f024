// Package availability works out from a trace when a producer with acks=all could write to each
// partition. It goes by what the brokers are actually doing, which can differ from what ZooKeeper
// and the controller say: a crashed broker is still the recorded leader until its session expires.
//
// [Measure] returns a [History], which holds the [Status] of every partition at every event. To build it, cluster.go
// works out which partitions an event can affect, and decide.go gives each of them its new status.
package availability

import (
	"maps"
	"slices"
	"sort"

	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// History holds the status of every partition at every event of a trace.
type History struct {
	cluster *cluster
	events  []*trace.Event      `clone:"shadowcopy"`
	changes map[string][]change // by partition, in event order
	counts  []countChange       `clone:"shadowcopy"` // in event order

	lastUnchecked int          // the latest event that has marked a partition's metadata as unchecked
	discoveries   map[int]bool // the events at which a check has found a misinformed broker

	// An interruption counts as an outage once the cluster has been idle during it; see Outages.
	outages   map[string][]int // by partition, the event at which each outage was counted
	uncounted map[string]bool  // the partitions whose current interruption has not been counted yet
	counted   map[string]bool  // those whose interruption has been counted, and that are not back to normal
}

// Counts holds how many partitions are present, and how many of those are not writable or are delayed.
type Counts struct {
	Existing, Down, Delayed int
	Partial                 int // those of Down to which some clients can write
}

// add counts a partition with the given status if n is 1, and takes it out of the counts if n is -1.
func (c *Counts) add(s Status, n int) {
	if s.IsPresent() {
		c.Existing += n
	}
	switch s.Interruption() {
	case Leaderless, Rejecting:
		c.Down += n
	case Partial:
		c.Down += n
		c.Partial += n
	case Waiting:
		c.Delayed += n
	}
}

// countChange holds the counts from one event on.
type countChange struct {
	Counts
	event int
}

// change is the status of a partition from one event on.
type change struct {
	Status
	event int
	began int // earlier than event if it took until then to tell that a broker is misinformed
}

// Measure returns the history of t. It takes time proportional to the size of the trace.
func Measure(t *trace.Trace) *History {
	h := &History{
		cluster: newCluster(trace.NewCursor(t).Doc()), changes: map[string][]change{},
		outages: map[string][]int{}, uncounted: map[string]bool{}, counted: map[string]bool{},
		lastUnchecked: -1, discoveries: map[int]bool{},
	}
	if !remote.IsLive(h.cluster.doc) {
		h.cluster.markAllUnchecked()
		h.cluster.checkMetadata()
	}
	h.record(-1, -1)
	h.Extend(t)
	return h
}

// Extend adds the events that have been appended to the measured trace.
func (h *History) Extend(t *trace.Trace) {
	first := len(h.events)
	h.events = t.Events
	h.observeIdle(first - 1) // the simulator marks an event as idle after it has been recorded
	for i := first; i < len(t.Events); i++ {
		h.observe(i)
		h.observeIdle(i)
	}
}

// observe applies an event to the cluster, and records the statuses that it changes.
func (h *History) observe(index int) {
	// Producers and retries can keep a cluster from ever being idle, so it also counts as settled once the metadata has
	// not changed for a while. That does not work for a real-time trace, which has gaps of this length.
	isQuiet := h.timeMS(index)-h.timeMS(h.lastUnchecked) >= view.StallMS
	if isQuiet && !remote.IsLive(h.cluster.doc) {
		h.checkMetadata(index, h.lastUnchecked)
	}

	event := h.events[index]
	for _, diff := range event.Diff {
		h.cluster.apply(diff)
	}
	if AffectsProposal(event) {
		h.cluster.proposals.record(index, event)
		h.cluster.affectPartition(event.Entity)
	}
	h.record(index, index)
	if h.cluster.hasNewUnchecked {
		h.cluster.hasNewUnchecked = false
		h.lastUnchecked = index
	}
}

// checkMetadata looks for misinformed brokers. It records its findings at the given event, backdated to the earlier
// event since.
func (h *History) checkMetadata(event, since int) {
	if h.cluster.checkMetadata() {
		h.discoveries[event] = true
		h.record(event, since)
	}
}

// IsDiscovery reports whether a broker has been found to be misinformed at an event, which need not have changed
// anything itself.
func (h *History) IsDiscovery(event int) bool { return h.discoveries[event] }

// observeIdle checks the brokers' metadata and counts the interruptions that are in progress after the latest event,
// if the cluster is idle.
func (h *History) observeIdle(event int) {
	if event < 0 || !h.events[event].Idle {
		return
	}
	h.checkMetadata(event, event)
	for partition := range h.uncounted { // order is irrelevant
		h.outages[partition] = append(h.outages[partition], event)
		h.counted[partition] = true
	}
	clear(h.uncounted)
}

// Slide continues in a trace.Window that has dropped its events, all of which have been measured.
// An outage that is in progress keeps its length.
func (h *History) Slide(t *trace.Trace) {
	next := Measure(t)
	last := len(h.events) - 1
	for partition, changes := range next.changes { // order is irrelevant
		changes[0].Status = h.At(partition, last)
	}
	next.cluster.proposals = h.cluster.proposals.pending()
	*h = *next
}

// record stores the new status of the affected partitions at an event. The argument began is the event at which
// that status took effect. It is earlier than event if a broker's stale metadata has only now been detected.
func (h *History) record(event, began int) {
	before := h.Count(event)
	count := before
	for _, partition := range h.cluster.takeAffected() {
		previous := h.at(partition, event)
		next := change{Status: h.cluster.reassess(partition), event: event, began: began}
		next.DownMS, next.StartUnseen = h.downtime(partition, previous, next)
		if next.Reason == NotLeader && previous.Exists {
			// Producers keep trying the old leader until the new one has taken over.
			next.Broker = previous.Broker
		}
		if next.Status != previous.Status {
			h.changes[partition] = append(h.changes[partition], next)
		}
		h.trackInterruption(partition, next.Status)
		count.add(previous.Status, -1)
		count.add(next.Status, 1)
	}
	if count != before {
		h.counts = append(h.counts, countChange{count, event})
	}
}

// downtime returns Status.DownMS and Status.StartUnseen for a partition that goes from one status to the next.
func (h *History) downtime(partition string, previous, next change) (downMS int64, startUnseen bool) {
	if !next.Exists {
		return 0, false
	}
	if next.Writable || previous.down() { // the latest outage is still the same one
		return previous.DownMS, previous.StartUnseen
	}

	// The partition has just gone down, or has just been found to be down.
	unnoticedMS := h.timeMS(next.event) - h.timeMS(next.began)
	// An election seems to end an outage. If the metadata turns out to have been wrong since then, it has not.
	resumesOutage := next.Reason == StaleMetadata && h.At(partition, previous.event-1).down() &&
		h.timeMS(next.began)-h.timeMS(previous.event) < view.StallMS
	if resumesOutage {
		return previous.DownMS + unnoticedMS, previous.StartUnseen
	}
	return unnoticedMS, next.event >= 0 && h.cluster.learnsLate(h.events[next.event], previous.Status, next.Status)
}

// trackInterruption notes whether the next idle event has to count an outage of a partition.
func (h *History) trackInterruption(partition string, status Status) {
	if status.Interruption() != "" {
		if !h.counted[partition] {
			h.uncounted[partition] = true
		}
		return
	}
	delete(h.uncounted, partition)
	// While only a stale leader serves the partition, the next interruption still belongs to the same outage.
	isServedByStaleLeader := status.Exists && status.Advertised != ""
	if !isServedByStaleLeader {
		delete(h.counted, partition)
	}
}

// LastDeletion returns the last event after from, and up to to, at which a partition was deleted. If
// there is none, it returns from.
func (h *History) LastDeletion(partition string, from, to int) int {
	for _, c := range slices.Backward(h.changes[partition]) {
		if c.event <= from {
			break
		}
		if c.event <= to && !c.Exists {
			return c.event
		}
	}
	return from
}

// Count counts the partitions just after an event.
func (h *History) Count(event int) Counts {
	next := sort.Search(len(h.counts), func(i int) bool { return h.counts[i].event > event })
	if next == 0 {
		return Counts{}
	}
	return h.counts[next-1].Counts
}

// At returns the status of a partition just after an event. The index -1 is the initial state.
func (h *History) At(partition string, event int) Status { return h.at(partition, event).Status }

// ProposalsAt returns the ISR changes that are pending just after an event. The index -1 is the initial state.
func (h *History) ProposalsAt(event int) Proposals { return Proposals{h.cluster.proposals, event} }

// Began returns the event at which a partition's interruption of a kind began, if it has one just after the given
// event. If it has none, Began returns the event at which the last one ended. The index -1 is the initial state.
func (h *History) Began(partition string, kind Interruption, event int) int {
	isInterrupted := h.At(partition, event).Has(kind)
	began := -1
	for _, c := range slices.Backward(h.changesUpTo(partition, event)) {
		if c.Has(kind) != isInterrupted {
			break
		}
		began = c.began
	}
	return began
}

// Outages returns how many interruptions of a partition, up to an event, have lasted until the cluster was idle.
// That leaves out those that the cluster ends by itself, such as a change of leader. Two count as one if only a
// stale leader has served the partition between them.
func (h *History) Outages(partition string, event int) int {
	return sort.SearchInts(h.outages[partition], event+1)
}

// Partitions returns the sorted names of the partitions that a broker has led, or that exist, at any point.
func (h *History) Partitions() []string { return slices.Sorted(maps.Keys(h.changes)) }

// at returns the change in effect after an event, with its durations brought up to that event.
func (h *History) at(partition string, event int) change {
	changes := h.changesUpTo(partition, event)
	if len(changes) == 0 {
		return change{Status: Status{Broker: -1}}
	}
	latest := changes[len(changes)-1]
	if latest.down() {
		latest.DownMS += h.timeMS(event) - h.timeMS(latest.event)
	}
	return latest
}

// changesUpTo returns the changes of a partition up to and including an event.
func (h *History) changesUpTo(partition string, event int) []change {
	changes := h.changes[partition]
	return changes[:sort.Search(len(changes), func(i int) bool { return changes[i].event > event })]
}

// timeMS returns the time of an event. The initial state has the time of the first event.
func (h *History) timeMS(event int) int64 {
	if len(h.events) == 0 {
		return 0
	}
	return h.events[max(0, min(event, len(h.events)-1))].TimeMS
}
