package incident

// This file finds the command behind a fault that is part of the state, such as a cut link.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// faultNodes lists the parts of the state that exist only while a fault is in effect.
var faultNodes = []state.Node{
	state.Holds.Node, state.IsolatedBrokers.Node, state.CutLinks.Node, state.QuorumLost.Node,
	state.LaggingServers.Node, state.ClockSkews.Node, state.Guards.Node,
	state.Context(state.Any).ShuttingDownBrokerIDs().Node,
}

// initialState is the cause of what was already so when the trace began.
var initialState = Link{Reason: InitialState, Moment: Moment{Event: -1}}

// faultKey returns the key in past.faults of a part of the state.
func faultKey(node state.Node) string { return strings.Join(node.Path, " ") }

// fault returns the command that has set a part of the state, or nil if that part does not exist. If a loaded cluster
// has had it from the start, the cause is the initial state, except for a hold.
func (t *Tracker) fault(node state.Node) Cause {
	if !node.Exists(t.doc) {
		return nil
	}
	cause, wasSet := t.past.faults[faultKey(node)]
	if !wasSet && t.isLoaded && !t.isLive() {
		if node.Path[0] == state.Guards.Path[0] {
			return Cause{initialState.withName(GuardOff)}
		}
		if state.Waits.Matches(node.Path) && state.Holds.Has(t.doc, node.Path[1]) {
			t.past.faults[faultKey(node)] = t.initialHold(node.Path[1])
			return t.past.faults[faultKey(node)]
		}
		return Cause{initialState.withName(Fault)}
	}
	return cause
}

// initialHold returns the command behind a hold from a run's setup. The trace lacks it, but the state says all that
// it did.
func (t *Tracker) initialHold(name string) Cause {
	hold := events.Hold{Name: name, Route: state.Wait(name).Get(t.doc)}
	return t.linkTo(&trace.Event{Index: -1, Entity: name, Data: hold})
}

// isInEffect reports whether a link blames a command whose fault is still part of the state.
func (t *Tracker) isInEffect(l Link) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(t.past.faults)), func(key string) bool { // order is irrelevant
		return t.past.faults[key].has(l) && state.Node{Path: strings.Fields(key)}.Exists(t.doc)
	})
}
