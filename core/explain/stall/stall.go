// Package stall remembers why steady producers have had to wait. An incident.Tracker only moves forward, but the
// frames of a diagram are drawn in any order.
package stall

import (
	"maps"
	"sort"

	"controllerscope/core/explain/incident"
	"controllerscope/core/trace"
)

// Log is a tracker that keeps the stalls that it has passed.
type Log struct {
	*incident.Tracker
	changes []change `clone:"shadowcopy"` // in event order, starting with the initial state
}

// change holds the obstacle of each stalled producer from an event on.
type change struct {
	event int
	links map[string]incident.Link
}

// NewLog returns a log that is positioned before the first event of t.
func NewLog(t *trace.Trace) *Log {
	return &Log{Tracker: incident.NewTracker(t), changes: []change{{event: -1}}}
}

// Next is like Tracker.Next. It notes the stalls as it leaves an event, because one can begin between that event and
// the next.
func (l *Log) Next() *trace.Event {
	l.note()
	return l.Tracker.Next()
}

// Stall returns the link that holds for a producer's stall after an event, or else the zero value. It reads on to that
// event if necessary.
func (l *Log) Stall(producer string, event int) incident.Link {
	for l.Now().Event < event && l.Next() != nil {
	}
	l.note()
	next := sort.Search(len(l.changes), func(i int) bool { return l.changes[i].event > event })
	return l.changes[next-1].links[producer]
}

func (l *Log) note() {
	now, before := l.Now().Event, l.changes[len(l.changes)-1].links
	links := map[string]incident.Link{}
	for _, producer := range l.Stalled() {
		link, isKnown := before[producer]
		if !isKnown || l.LastChange().Event == now {
			link = l.Obstacle(producer)
		}
		links[producer] = link
	}
	saysSame := func(a, b incident.Link) bool { return a.Reason == b.Reason && a.Broker == b.Broker }
	if !maps.EqualFunc(links, before, saysSame) {
		l.changes = append(l.changes, change{now, maps.Clone(links)}) // links itself can then stay on the stack
	}
}
