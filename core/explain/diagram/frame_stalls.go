package diagram

// This file says why a steady producer has to wait, according to its incidents.

import (
	"sort"

	"controllerscope/core/explain/incident"
	"controllerscope/core/trace"
)

// stallReason says why a producer's records wait, or returns "" if nothing is in their way.
func (s *snapshot) stallReason(producer string) string {
	link := s.stalls.of(producer, s.trace).at(s.trace, s.event)
	switch key := "producer.stall." + string(link.Reason); {
	case link.Reason == "":
		return ""
	case link.Reason == incident.AwaitsExpiry && !s.isUp(link.Broker):
		return s.format("producer.unreachable", "broker", link.Broker)
	case s.text.Has("scene." + key):
		return s.format(key, "broker", link.Broker)
	}
	return s.format("producer.blocked") // the reason takes more than a few words
}

// stallLogs holds a log for each producer that a frame has asked about.
type stallLogs map[string]*stallLog

func (l stallLogs) of(producer string, t *trace.Trace) *stallLog {
	if l[producer] == nil {
		l[producer] = &stallLog{producer: producer, tracker: incident.NewTracker(t)}
	}
	return l[producer]
}

// stallLog remembers why a producer has waited, because a tracker only moves forward and frames are built
// in any order. It follows the trace only as far as a frame asks, so a run without a stall costs nothing.
type stallLog struct {
	producer string
	tracker  *incident.Tracker
	changes  []stallChange `clone:"shadowcopy"`
}

// stallChange holds the decisive link of a stall from an event on. The link is zero if there is no stall.
type stallChange struct {
	event int
	link  incident.Link
}

// at returns the decisive link after an event of t, which may have grown since the last call.
func (l *stallLog) at(t *trace.Trace, event int) incident.Link {
	l.tracker.Extend(t)
	l.update() // an appended event can reveal a stall that begins before it
	for l.tracker.Now().Event < event && l.tracker.Next() != nil {
		l.update()
	}
	next := sort.Search(len(l.changes), func(i int) bool { return l.changes[i].event > event })
	return l.changes[next-1].link
}

func (l *stallLog) update() {
	link, n := l.tracker.Stall(l.producer), len(l.changes)
	if n == 0 || l.changes[n-1].link.Reason != link.Reason || l.changes[n-1].link.Broker != link.Broker {
		l.changes = append(l.changes, stallChange{l.tracker.Now().Event, link})
	}
}
