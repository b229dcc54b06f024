package sim

import "slices"

// This file finds the action behind a message in the trace, so that a user can go back to the moment
// before the message arrived and delay or drop it.

// Delivery describes an action, and how to reach a moment at which it is pending.
type Delivery struct {
	ID        string
	Process   string // the recipient, or "" for ZooKeeper
	Droppable bool
	// After is the index of the last trace event before the action runs.
	After int
	// Prerequisites lists the actions to run after that event, in order, to make this one pending.
	// They emit no trace events, so a replay that stops at the event has not run them yet.
	Prerequisites []string
}

// executedAction is an entry in the log of a recorded simulation.
type executedAction struct {
	action     *Action
	start, end int // it emitted the trace events in [start, end)
}

// matches reports whether a trace event stands for the message that the action delivered. A message
// from ZooKeeper is known by its departure, and any other by its arrival.
func (e *executedAction) matches(event int) bool {
	if kind := e.action.Kind; kind == ResponseToClient || kind == WatchToClient {
		return e.action.cause == event
	}
	return e.start == event && e.end > event
}

// logAction adds an action that is about to run to the log. The caller must call finishAction.
func (sim *Simulation) logAction(action *Action) {
	if sim.tracing() {
		sim.executing = &executedAction{action: action, start: len(sim.config.Recorder.Events())}
		sim.executed = append(sim.executed, sim.executing)
	}
}

func (sim *Simulation) finishAction() {
	if e := sim.executing; e != nil {
		e.end, sim.executing = len(sim.config.Recorder.Events()), nil
		e.action.run = nil // the log must not keep the closure's data alive
	}
}

// ActionCount returns the number of actions that have run since tracing began.
func (sim *Simulation) ActionCount() int { return len(sim.executed) }

// FindDelivery returns the action of one of the given kinds that delivers a message. The trace event
// is the message's arrival or, if it comes from ZooKeeper or has yet to arrive, its departure. FindDelivery
// reports false if the message was lost or is still queued behind another one.
func (sim *Simulation) FindDelivery(event int, kinds ...ActionKind) (Delivery, bool) {
	if !sim.tracing() || event < 0 {
		return Delivery{}, false
	}
	for _, e := range sim.executed {
		if slices.Contains(kinds, e.action.Kind) && e.matches(event) {
			return newDelivery(e.action, e.start), true
		}
	}
	for _, action := range slices.Concat(sim.queue, sim.blockedActions) {
		if !action.done && action.cause == event && slices.Contains(kinds, action.Kind) {
			delivery := newDelivery(action, len(sim.config.Recorder.Events()))
			delivery.Prerequisites = nil // it is pending already
			return delivery, true
		}
	}
	return Delivery{}, false
}

// newDelivery describes an action that runs when the trace has the given number of events.
func newDelivery(action *Action, events int) Delivery {
	d := Delivery{ID: action.ID(), Process: action.Process(), Droppable: action.Droppable(), After: events - 1}
	if action.exchange != nil {
		d.Process = action.exchange.conn.To.String() // it may have exited since
	}
	for e := action.scheduledBy; e != nil && e.start == events; e = e.action.scheduledBy {
		d.Prerequisites = append(d.Prerequisites, e.action.ID())
	}
	slices.Reverse(d.Prerequisites)
	return d
}
