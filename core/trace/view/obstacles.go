package view

// This file says which faults keep a thread from running or a message from arriving.

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// Obstacles returns the parts of the state that block a route now: the holds and delays in state.Waits and,
// between two brokers, network partitions. Both directions count, and an empty Purpose stands for any.
func Obstacles(doc *trace.Document, route state.Route) (obstacles []state.Node) {
	for _, name := range state.Waits.Names(doc) {
		wait := state.Wait(name).Get(doc)
		if wait.Kind == route.Kind && wait.Process == route.Process && wait.Peer == route.Peer &&
			(wait.Purpose == route.Purpose || route.Purpose == "") {
			obstacles = append(obstacles, state.Wait(name).Node)
		}
	}
	if from, to := route.Process, route.Peer; from != to && state.Brokers.Has(doc, from) && state.Brokers.Has(doc, to) {
		cuts := []state.Node{
			state.CutLink(from, to).Node, state.IsolatedBroker(from).Node, state.IsolatedBroker(to).Node,
		}
		obstacles = append(obstacles, slices.DeleteFunc(cuts, func(cut state.Node) bool { return !cut.Exists(doc) })...)
	}
	return obstacles
}

// IsBlocked reports whether a route has any Obstacles.
func IsBlocked(doc *trace.Document, route state.Route) bool { return len(Obstacles(doc, route)) > 0 }

// IsCutOff reports whether a network partition lies between two processes, which must be brokers.
func IsCutOff(doc *trace.Document, a, b string) bool {
	return slices.ContainsFunc(Obstacles(doc, state.RequestRoute(a, b, "")), func(obstacle state.Node) bool {
		return !state.Waits.Matches(obstacle.Path)
	})
}

// Holds returns the targets of the command "hold" that something waits for or would, and the others, such
// as a connection that has since been closed. The thread of a broker that has exited is neither.
func Holds(doc *trace.Document) (effective, idle []string) {
	for _, name := range state.Holds.Names(doc) {
		switch route := state.Wait(name).Get(doc); {
		case route.Kind == state.ToThread && state.Brokers.Has(doc, route.Process) && !IsUp(doc, route.Process):
		case state.Waits.Has(doc, name):
			effective = append(effective, name)
		case !state.Brokers.Has(doc, name) && !state.Clients.Has(doc, name): // those are paused
			idle = append(idle, name)
		}
	}
	return effective, idle
}
