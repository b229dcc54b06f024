package broker

import "controllerscope/core/kafka/env"

// This file records a broker's actions and state changes as trace events.

// traceWriter emits the broker's trace events. State document changes made with set and unset are
// attached to the next event.
type traceWriter struct {
	env    env.Env
	tracer env.Tracer
	id     string // the broker ID, as used in state document paths
}

func newTraceWriter(e env.Env, id string) traceWriter { return traceWriter{e, env.Tracer{Sink: e}, id} }

func (t *traceWriter) tracing() bool { return t.tracer.Enabled() }

func (t *traceWriter) set(after any, path ...string) { t.tracer.Set(after, path...) }

func (t *traceWriter) unset(path ...string) { t.tracer.Unset(path...) }

func (t *traceWriter) emit(kind env.Kind, entity, key string, args ...env.Field) {
	t.tracer.Emit(kind, entity, key, env.IDs{}, nil, args)
}

// emitDecision is like emit, but also lists the state document paths that the decision depended on.
func (t *traceWriter) emitDecision(kind env.Kind, entity, key string, reads []env.Path, args ...env.Field) {
	t.tracer.Emit(kind, entity, key, env.IDs{}, reads, args)
}
