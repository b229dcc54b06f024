package narration

// This file puts the threads, connections and messages that a script holds up into words.

import (
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// routeOf returns what a command such as hold or delay acts on. It is zero for any other event.
func routeOf(event *trace.Event) state.Route {
	switch e := event.Data.(type) {
	case events.Hold:
		return e.Route
	case events.Release:
		return e.Route
	case events.DelayAction:
		return e.Route
	case events.DropMessage:
		return e.Route
	case events.DuplicateRequest:
		return e.Route
	}
	return state.Route{}
}

// target describes a route, or else quotes the scheduler's name for it.
func (p phrases) target(route state.Route, name string) string {
	key := "target." + string(route.Kind)
	switch {
	case route.IsReply:
		key += ".reply"
	case route.Kind == state.ToBroker && route.IsSingle:
		key += ".single"
	case p.has(key + "." + route.Purpose):
		key += "." + route.Purpose
	}
	if !p.has(key) {
		return "`" + clip(name) + "`"
	}
	return p.format(key, "messages", p.format(pick(route.IsSingle, "target.message", "target.messages")),
		"owner", p.processName(route.Process), "peer", p.processName(route.Peer))
}

func (p phrases) processName(name string) string {
	switch {
	case name == "admin":
		return p.format("process.operator")
	case strings.HasPrefix(name, "producer-"):
		return p.format("process.producer", "name", clip(strings.TrimPrefix(name, "producer-")))
	case strings.Trim(name, "0123456789") == "":
		return p.format("process.broker", "name", clip(name))
	}
	return p.format("process.client", "name", clip(name))
}
