package sim

// This file records which holds and delays are in effect, and what producers wait for, so that a reader of
// the trace need not know how connections are named or which of them are open.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
)

// routeOf describes the thread, connection or action with a name, which need not exist.
func routeOf(target string) state.Route {
	name, _, isAction := strings.Cut(target, "#")
	kind, rest, _ := strings.Cut(name, ".")
	route := state.Route{IsSingle: isAction}
	switch kind {
	case "net", "response":
		connection, _, _ := strings.Cut(rest, "/")
		route.Kind, route.IsReply = state.ToBroker, kind == "response"
		route.Process, route.Peer, _ = strings.Cut(connection, ">")
		route.Peer, route.Purpose, _ = strings.Cut(route.Peer, ".")
		if route.Purpose == "" && !route.IsReply {
			route.Purpose = "control"
		}
	case "zk", "client":
		route.Kind, route.IsReply = state.ToZooKeeper, kind == "client"
		route.Process, _, _ = strings.Cut(rest, "'")
	case "timer":
		route.Kind = state.ToTimer
		route.Process, route.Purpose, _ = strings.Cut(rest, ".")
	case "expiry":
		route.Kind, route.Process = state.ToExpiry, rest
	default:
		route.Kind, route.Process, route.Purpose = state.ToThread, kind, rest
	}
	return route
}

// waitChanges returns the changes that bring the waits in the trace up to date. They become part of whichever
// event comes next, so that recording them renumbers no event.
func (sim *Simulation) waitChanges() []state.Change {
	return append(sim.holdChanges(), sim.awaitedChanges()...)
}

// awaitedChanges updates the requests that producers wait for.
func (sim *Simulation) awaitedChanges() (changes []state.Change) {
	for _, app := range sim.applications { // they are sorted below
		var route state.Route
		if conn, ok := app.Awaited(); ok {
			route = state.RequestRoute(app.proc.name, conn.To.String(), conn.Purpose)
		}
		if route != app.awaited {
			app.awaited = route
			changes = append(changes, app.awaitedChange())
		}
	}
	slices.SortFunc(changes, func(a, b state.Change) int { return slices.Compare(a.Path, b.Path) })
	return changes
}

// holdChanges updates state.Waits.
func (sim *Simulation) holdChanges() (changes []state.Change) {
	if len(sim.held)+len(sim.delayed)+len(sim.waits) == 0 {
		return nil
	}
	sim.delayed = slices.DeleteFunc(sim.delayed, func(a *Action) bool { return a.done })
	waits := map[string]state.Route{}
	for name := range sim.held { // order is irrelevant
		if route := routeOf(name); !route.IsSingle && !sim.staged[name] && sim.isInUse(name, route) {
			waits[name] = route
		}
	}
	for _, action := range slices.Concat(sim.queue, sim.blockedActions) {
		isHeld := sim.held[action.ID()] && !sim.staged[action.ID()]
		if !action.done && (isHeld || slices.Contains(sim.delayed, action)) {
			waits[action.ID()] = action.route()
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sim.waits)) {
		if _, continues := waits[name]; !continues {
			changes = append(changes, state.Wait(name).Unset())
		}
	}
	for _, name := range slices.Sorted(maps.Keys(waits)) {
		if _, isKnown := sim.waits[name]; !isKnown {
			changes = append(changes, state.Wait(name).Set(waits[name]))
		}
	}
	sim.waits = waits
	return changes
}

// route describes the action. Unlike its ID, it has the purpose of a response's connection.
func (a *Action) route() state.Route {
	route := routeOf(a.ID())
	if a.responseTo != nil {
		route.Purpose = a.responseTo.conn.Purpose
	}
	return route
}

// isInUse reports whether the next message on a route would take the connection with a name.
func (sim *Simulation) isInUse(name string, route state.Route) bool {
	switch route.Kind {
	case state.ToZooKeeper:
		if p := sim.processes[route.Process]; p != nil && len(p.sessions) > 0 {
			session := p.sessions[len(p.sessions)-1]
			return name == session.out.name || name == session.in.name
		}
		return !strings.Contains(name, "'") // the first session of the next process
	case state.ToBroker:
		isOpen := false
		for _, c := range sim.connections { // order is irrelevant
			if c.name == name {
				return true
			}
			isOpen = isOpen || routeOf(c.name) == route
		}
		first, _, _ := strings.Cut(name, "/")
		return !isOpen && name == numbered(first, sim.connectionCounts[first]+1)
	}
	return true
}
