package env_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
)

// This file tests that a sink can retain the events that a Tracer emits.

// recordingSink is a TraceSink that retains the events it receives from a Tracer.
type recordingSink struct{ events []env.TraceEvent }

func (s *recordingSink) Tracing() bool          { return true }
func (s *recordingSink) Trace(e env.TraceEvent) { s.events = append(s.events, e) }

func TestEmittedEventsCanBeRetained(t *testing.T) {
	sink := &recordingSink{}
	tracer := env.Tracer{Sink: sink}
	names := []string{"first", "second"}
	for _, name := range names {
		tracer.Set(true, name)
		tracer.Read(name)
		tracer.Emit(env.Admin, "", name, env.IDs{}, nil, []env.Field{env.Arg(name, true)})
		require.False(t, tracer.Pending())
	}
	for i, name := range names {
		require.Equal(t, []env.Change{env.Set(true, name)}, sink.events[i].Changes)
		require.Equal(t, []env.Path{{name}}, sink.events[i].Reads)
		require.Equal(t, []env.Field{env.Arg(name, true)}, sink.events[i].Args)
	}
}
