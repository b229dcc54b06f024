package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file defines the tracer, which records the controller's actions and state changes for later
// display.

// tracer records what the controller does as trace events, and keeps the state document in sync
// with the controller's memory. Its methods are spread over the trace_*.go files, and are of two
// kinds:
//
//   - Methods named set* and unset* buffer a change to the state document.
//   - Methods named after an occurrence emit a trace event, which carries the buffered changes.
//     Each event's key must be listed in [Messages].
//
// A thread must not block between a change and its event, or other threads would see an outdated
// document. The tests compare the document with [Controller.Dump] after each event.
//
// Methods that run once per partition, or that list partitions, return early when tracing is off.
type tracer struct {
	out    env.Tracer
	id     string // this broker's ID, as used in document paths
	bodies request.BodyCache
}

func newTracer(sink env.TraceSink, id string) *tracer {
	return &tracer{out: env.Tracer{Sink: sink}, id: id}
}

func (t *tracer) enabled() bool                 { return t.out.Enabled() }
func (t *tracer) set(value any, path ...string) { t.out.Set(value, path...) }
func (t *tracer) unset(path ...string)          { t.out.Unset(path...) }

// emit records a trace event with the buffered changes.
func (t *tracer) emit(kind env.Kind, entity, key string, args ...env.Field) {
	t.out.Emit(kind, entity, key, env.IDs{}, nil, args)
}

// emitDecision is like emit, and also records the document paths that a decision was based on.
func (t *tracer) emitDecision(kind env.Kind, entity, key string, reads []env.Path, args ...env.Field) {
	t.out.Emit(kind, entity, key, env.IDs{}, reads, args)
}

// emitIfChanged emits a cache update if any changes are buffered.
func (t *tracer) emitIfChanged(entity, key string, args ...env.Field) {
	if t.out.Pending() {
		t.emit(env.ContextUpdate, entity, key, args...)
	}
}

func brokerEntity(id kafka.BrokerID) string { return "broker " + id.String() }

func brokerArg(name string, ids []kafka.BrokerID) env.Field { return env.Arg(name, env.Ints(ids)) }

func partitionArg(name string, partitions []kafka.TopicPartition) env.Field {
	return env.Arg(name, partitionNames(partitions))
}

func replicaArg(name string, replicas []kafka.PartitionReplica) env.Field {
	names := make([]any, len(replicas))
	for i, r := range replicas {
		names[i] = r.String()
	}
	return env.Arg(name, names)
}

func partitionNames(partitions []kafka.TopicPartition) []any {
	out := make([]any, len(partitions))
	for i, tp := range partitions {
		out[i] = tp.String()
	}
	return out
}
