// Package availability works out from a trace when a producer with acks=all could write to each
// partition. It goes by what the brokers are actually doing, which can differ from what ZooKeeper
// and the controller say: a crashed broker is still the recorded leader until its session expires.
package availability

import (
	"maps"
	"slices"
	"sort"

	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// The values of Status.Reason.
const (
	NoLeader      = "no-leader"
	LeaderDown    = "leader-down"
	LeaderPaused  = "leader-paused"
	NotLeader     = "not-leader"     // the elected broker is running but has not taken the role
	StaleLeader   = "stale-leader"   // a deposed or outdated leader accepts records but cannot commit them
	StaleMetadata = "stale-metadata" // there is a working leader, but not every broker names it
	LogDirOffline = "log-dir-offline"
	MinISR        = "min-isr" // the ISR is smaller than min.insync.replicas

	LeaderUnregistered = "leader-unregistered" // only for a leader in another process
)

// Status is the availability of a partition at one moment.
type Status struct {
	// Exists is false before the partition gets its first leader and after it is deleted. If its znodes were
	// deleted by hand, the brokers do not know that, and it can still be writable.
	Exists   bool
	Writable bool
	// Delayed reports that the leader accepts writes, but that acknowledgments wait for a follower that is not
	// fetching to return or to leave the ISR. The partition is then writable, unless Reason is StaleMetadata.
	Delayed bool
	// Remote reports that the leader is in another process. Writable then means only that the leader
	// is registered.
	Remote bool
	// Broker is the broker that a producer would send to, or -1.
	Broker int
	// StaleLeader is a running broker that acts as the leader although ZooKeeper does not name it, if any.
	StaleLeader string
	// Advertised is set to StaleLeader if only that broker acknowledges writes, and a broker's metadata names it.
	// The partition is writable if every broker's does. Otherwise it depends on which one a client asks.
	Advertised string
	// Serving is a leader that commits records, if only some clients find it: those that ask the right broker, or
	// that already know it. It acknowledges writes with acks=all too, unless Reason is MinISR.
	Serving string
	// Stranded is a follower that Broker waits for in vain, because the controller has refused to add it to the ISR.
	Stranded string
	// Reason says why an existing partition is not writable.
	Reason string
	// DownMS is the length of the current outage so far or, if there is none, of the latest one.
	DownMS int64
	// StartUnseen reports that a real-time cluster learned of that outage late, so DownMS is a lower bound.
	StartUnseen bool
}

// Interruption classifies the times at which writes do not simply succeed, by what a producer sees.
type Interruption string

// The kinds of interruptions.
const (
	Leaderless Interruption = "leaderless" // no client finds a leader that commits records
	Partial    Interruption = "partial"    // only some clients do
	Rejecting  Interruption = "rejecting"  // writes with acks=all fail with NOT_ENOUGH_REPLICAS
	Waiting    Interruption = "waiting"    // writes with acks=all wait for a follower
)

// Interruption returns the kind of the current interruption, or "" if there is none. Of two, Partial is the weaker,
// because the other affects even the clients that find the leader.
func (s Status) Interruption() Interruption {
	for _, kind := range [...]Interruption{Leaderless, Rejecting, Waiting, Partial} {
		if s.Has(kind) {
			return kind
		}
	}
	return ""
}

// Has reports whether the partition has an interruption of a kind. A leader that clients have trouble finding can also
// be rejecting or waiting.
func (s Status) Has(kind Interruption) bool {
	switch kind {
	case Leaderless:
		return s.down() && s.Serving == "" && s.Reason != MinISR
	case Partial:
		return s.down() && s.Serving != ""
	case Rejecting:
		return s.down() && s.Reason == MinISR
	}
	return s.Delayed
}

// IsWritableForSome reports whether only some producers with acks=all can write.
func (s Status) IsWritableForSome() bool { return s.Serving != "" && s.Reason != MinISR }

// IsPresent reports whether the partition exists, or producers can write to it as if it did.
func (s Status) IsPresent() bool { return s.Exists || s.Writable }

func (s Status) down() bool { return s.Exists && !s.Writable }

// History holds the status of every partition at every event of a trace.
type History struct {
	cluster *cluster
	events  []*trace.Event      `clone:"shadowcopy"`
	changes map[string][]change // by partition, in event order
	counts  []countChange       `clone:"shadowcopy"` // in event order

	lastDoubt   int          // the latest event that has left the brokers' metadata to be checked
	discoveries map[int]bool // the events at which a check has found a misinformed broker

	outages   map[string][]int // by partition, the first idle event of each interruption that has one
	uncounted map[string]bool  // the partitions whose current interruption has had no idle event
	counted   map[string]bool  // those that have had one, and have not been back to normal since
}

// Counts holds how many partitions are present, and how many of those are not writable or are delayed.
type Counts struct {
	Existing, Down, Delayed int
	Partial                 int // those of Down to which some clients can write
}

func (c *Counts) add(s Status, n int) {
	if s.IsPresent() {
		c.Existing += n
	}
	switch s.Interruption() {
	case Leaderless, Rejecting:
		c.Down += n
	case Partial:
		c.Down, c.Partial = c.Down+n, c.Partial+n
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
		lastDoubt: -1, discoveries: map[int]bool{},
	}
	if !remote.IsLive(h.cluster.doc) {
		h.cluster.doubt("")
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
		// Producers and retries can keep a cluster from ever being idle. A real-time trace has gaps of this length.
		if h.timeMS(i)-h.timeMS(h.lastDoubt) >= view.StallMS && !remote.IsLive(h.cluster.doc) {
			h.checkMetadata(i, h.lastDoubt)
		}
		for _, diff := range t.Events[i].Diff {
			h.cluster.set(diff)
		}
		if h.cluster.proposals.Observe(t.Events[i]) {
			h.cluster.affected = append(h.cluster.affected, t.Events[i].Entity)
		}
		h.record(i, i)
		if h.cluster.hasChanged {
			h.lastDoubt, h.cluster.hasChanged = i, false
		}
		h.observeIdle(i)
	}
}

// checkMetadata records at an event the partitions that have a misinformed broker, which they have had since another.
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
		h.outages[partition], h.counted[partition] = append(h.outages[partition], event), true
	}
	clear(h.uncounted)
}

// Slide continues in a trace.Window that has dropped its events, all of which have been measured.
// An outage that is in progress keeps its length.
func (h *History) Slide(t *trace.Trace) {
	next, last := Measure(t), len(h.events)-1
	for partition, changes := range next.changes { // order is irrelevant
		changes[0].Status = h.At(partition, last)
	}
	next.cluster.proposals = h.cluster.proposals
	*h = *next
}

// record stores at an event the new status of the affected partitions, which has held since the event began.
func (h *History) record(event, began int) {
	before := h.Count(event)
	count := before
	for _, partition := range h.cluster.takeAffected() {
		previous := h.at(partition, event)
		status := h.cluster.status(partition)
		// An election has ended an outage only if the metadata turns out to be right.
		goesOn := status.Reason == StaleMetadata && h.At(partition, previous.event-1).down() &&
			h.timeMS(began)-h.timeMS(previous.event) < view.StallMS
		if status.Exists && (status.Writable || previous.down() || goesOn) {
			status.DownMS, status.StartUnseen = previous.DownMS, previous.StartUnseen
		} else if status.down() && event >= 0 {
			status.StartUnseen = h.cluster.learnsLate(h.events[event], previous.Status, status)
		}
		if status.down() && !previous.down() {
			status.DownMS += h.timeMS(event) - h.timeMS(began)
		}
		if status.Reason == NotLeader && previous.Exists {
			// Producers keep trying the old leader until the new one has taken over.
			status.Broker = previous.Broker
		}
		if status != previous.Status {
			h.changes[partition] = append(h.changes[partition], change{status, event, began})
		}
		if status.Interruption() == "" {
			delete(h.uncounted, partition)
			if !status.Exists || status.Advertised == "" {
				delete(h.counted, partition)
			}
		} else if !h.counted[partition] {
			h.uncounted[partition] = true
		}
		count.add(previous.Status, -1)
		count.add(status, 1)
	}
	if count != before {
		h.counts = append(h.counts, countChange{count, event})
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

// Began returns the event since which a partition has had an interruption of a kind, or has not had it, as after the
// given event. It is -1 for the initial state.
func (h *History) Began(partition string, kind Interruption, event int) int {
	changes, has, began := h.changes[partition], h.At(partition, event).Has(kind), -1
	for i := sort.Search(len(changes), func(i int) bool { return changes[i].event > event }) - 1; i >= 0; i-- {
		if changes[i].Has(kind) != has {
			break
		}
		began = changes[i].began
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
	changes := h.changes[partition]
	next := sort.Search(len(changes), func(i int) bool { return changes[i].event > event })
	if next == 0 {
		return change{Status: Status{Broker: -1}}
	}
	latest := changes[next-1]
	if latest.down() {
		latest.DownMS += h.timeMS(event) - h.timeMS(latest.event)
	}
	return latest
}

// timeMS returns the time of an event. The initial state has the time of the first event.
func (h *History) timeMS(event int) int64 {
	if len(h.events) == 0 {
		return 0
	}
	return h.events[max(0, min(event, len(h.events)-1))].TimeMS
}
