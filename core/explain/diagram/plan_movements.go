package diagram

// This file locates the two ends of each message among the events of a scene, and follows the trace's
// causal links from one message to the next.

import (
	"cmp"

	"controllerscope/core/trace"
)

// position is a place in the order of a trace. Not every departure and arrival has an event of its
// own, so there are also places between events.
type position struct {
	event    int
	side     side
	sequence int // orders the positions that are otherwise equal
}

type side int

const (
	before side = iota - 1
	at
	after
)

func comparePositions(a, b position) int {
	return cmp.Or(cmp.Compare(a.event, b.event), cmp.Compare(a.side, b.side), cmp.Compare(a.sequence, b.sequence))
}

// preceding returns the last event before the position.
func (p position) preceding() int {
	if p.side == after {
		return p.event
	}
	return p.event - 1
}

// movement is an arrow or a flow, as the scheduler sees it.
type movement struct {
	*Motion // the result
	leaves  position
	arrives position // after the scene if it is still on its way
	// through is the last event at which a member of a batch arrives along with the first.
	through int
	// origin is the last event that led to its departure: an arrival or a change of the state.
	origin int
	// kind is equal for the movements that are the same message to or from different processes.
	kind      string
	transfers []*transfer // those of an arrow
	part      string      // of the open controller, if it starts or ends there
	isRoutine bool        // it has no text to read, and can travel faster
	isCarried bool        // the previous scene has left it midway
	isLost    bool
	isReply   bool // it comes from ZooKeeper, so its result is already decided
}

// departure returns where a message leaves that was sent after an event. One that was sent before the
// scene leaves at its start. One whose trace has a single event for both ends leaves just before that.
func (p *planner) departure(sent int, arrives position) position {
	leaves := position{max(sent, p.from), after, arrives.sequence - 1}
	if comparePositions(leaves, arrives) > 0 {
		leaves.event, leaves.side = arrives.event, before
	}
	return leaves
}

// arrival returns where a transfer arrives.
func (p *planner) arrival(t *transfer) position {
	where := position{t.arrives, at, 2*t.number + 1}
	switch {
	case t.arrives <= p.from:
		where.event, where.side = p.from, after
	case t.arrives > p.to && p.outcome(t) != "pending":
		where.event, where.side = p.to, after
	case t.arrives <= p.to && !t.hasOwnArrival():
		where.side = after
	}
	return where
}

// hasOwnArrival reports whether a transfer arrives at an event of its own. In a real-time trace, a reply
// from ZooKeeper has only the event that sends it.
func (t *transfer) hasOwnArrival() bool { return t.from != zooKeeperProcess || t.arrives != t.sent }

// arrowMovement returns the movement of an arrow. It leaves with the last member that is on its way
// when the first arrives. Any later ones are a run of calls that the arrow only counts.
func (p *planner) arrowMovement(a *arrow) *movement {
	m := &movement{
		Motion: &a.motion, arrives: p.arrival(a.transfer), kind: a.kind + " " + a.verb + " " + a.operation,
		isCarried: p.isCarried(a.transfer), isLost: p.outcome(a.transfer) == "lost",
		isReply: a.from == zooKeeperProcess, part: p.partOf(a.transfer), transfers: a.batch,
	}
	sent := p.from
	m.Trips = nil
	for _, t := range a.batch {
		trip := Trip{Key: t.key(), Sent: t.sent, Arrives: t.arrives}
		if t.sent > min(t.arrives, p.to) { // it waits in its channel, or has been sent again
			trip.Sent = t.queued
		}
		m.Trips = append(m.Trips, trip)
		if t == a.transfer || trip.Sent < a.arrives {
			sent, m.origin = max(sent, trip.Sent), max(m.origin, p.causes.changed[p.sender(t)])
			if cause := p.causeOf(t); cause != nil {
				m.origin = max(m.origin, cause.arrives)
			}
			if t.arrives <= p.to && p.timeAt(t.arrives) == p.timeAt(a.arrives) {
				m.through = t.arrives
				if m.isReply && t.reaction > 0 && t.reaction <= p.to && p.timeAt(t.reaction) == p.timeAt(t.arrives) {
					m.through = t.reaction // it is seen as the arrival, and needs no stage of its own
				}
			}
		} else if t.verb == "write" && t.kind == "request" && t.arrives <= p.to {
			m.through = t.arrives // "delete 3" must not seem to delete only one
		}
	}
	m.leaves = p.departure(sent, m.arrives)
	return m
}

// causes knows which of a scene's messages led to each of its events.
type causes struct {
	// delivered holds the messages by the event that later ones cite. For a reply from ZooKeeper, that
	// is the event that sent it.
	delivered map[int][]*transfer
	latest    map[int]*transfer // by event: the last to arrive of the messages that led to it
	changed   map[int]int       // by event: the last to change the state, of it and those that led to it
}

func newCauses(events []*trace.Event, transfers []*transfer) *causes {
	c := &causes{delivered: map[int][]*transfer{}, latest: map[int]*transfer{}, changed: map[int]int{}}
	for _, t := range transfers {
		if t.from == zooKeeperProcess {
			c.delivered[t.sent] = append(c.delivered[t.sent], t)
		} else {
			c.delivered[t.arrives] = append(c.delivered[t.arrives], t)
		}
	}
	for _, event := range events {
		for _, cause := range event.Causes {
			c.latest[event.Index] = later(c.latest[event.Index], c.upTo(cause, event.Index))
			c.changed[event.Index] = max(c.changed[event.Index], c.changed[cause])
		}
		if len(event.Diff) > 0 {
			c.changed[event.Index] = event.Index
		}
	}
	return c
}

// upTo returns the last message that led to an event or that the event stands for, among those that
// have arrived by the event with the index now.
func (c *causes) upTo(event, now int) *transfer {
	latest := c.latest[event]
	for _, t := range c.delivered[event] {
		if t.arrives <= now && (t.from != zooKeeperProcess || event < now) {
			latest = later(latest, t)
		}
	}
	return latest
}

// causeOf returns the last message that led to the sending of t, or nil.
func (p *planner) causeOf(t *transfer) *transfer {
	if t.to == zooKeeperProcess {
		return p.causes.upTo(p.sender(t), t.arrives)
	}
	return p.causes.upTo(t.sent, t.sent)
}

// sender returns the event whose causes are those of a transfer's departure. The trace has only the
// arrival of a request to ZooKeeper, which cites that event.
func (x *index) sender(t *transfer) int {
	if t.to == zooKeeperProcess {
		return firstCause(x.trace.Events[t.arrives])
	}
	return t.sent
}

func later(a, b *transfer) *transfer {
	if a == nil || b != nil && b.arrives > a.arrives {
		return b
	}
	return a
}
