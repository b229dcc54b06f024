package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file defines the tracer, which records the controller's actions and state changes for later
// display.

// tracer records what the controller does as trace events, and keeps the state document in sync
// with the controller's memory. Its methods are spread over the trace_*.go files, and are of two
// kinds:
//
//   - Methods named set* and unset* buffer a change to the state document.
//   - Methods named after an occurrence emit a trace event, which carries the buffered changes.
//
// A thread must not block between a change and its event, or other threads would see an outdated
// document. The tests compare the document with [Controller.Dump] after each event.
//
// Methods that run once per partition, request or event do nothing when tracing is off.
type tracer struct {
	env.Tracer
	id     string // this broker's ID, as used in document paths
	cache  state.ControllerContextPath
	bodies request.BodyCache
}

func newTracer(sink env.TraceSink, id string) *tracer {
	return &tracer{Tracer: env.Tracer{Sink: sink}, id: id, cache: state.Context(id)}
}

// emitIfChanged emits an event only if any changes are buffered.
func (t *tracer) emitIfChanged(entity string, data events.Event) {
	if t.Pending() {
		t.Emit(entity, data)
	}
}

func brokerEntity(id kafka.BrokerID) string { return "broker " + id.String() }
