package env_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file tests that a sink can retain the events that a Tracer emits.

// recordingSink is a TraceSink that retains the events it receives from a Tracer.
type recordingSink struct{ events []env.TraceEvent }

func (s *recordingSink) Tracing() bool          { return true }
func (s *recordingSink) Trace(e env.TraceEvent) { s.events = append(s.events, e) }

func TestEmittedEventsCanBeRetained(t *testing.T) {
	sink := &recordingSink{}
	tracer := env.Tracer{Sink: sink}
	brokers := []kafka.BrokerID{0} // reused, like a component's own slice
	for id := range kafka.BrokerID(2) {
		brokers[0] = id
		up := state.Broker(id.String()).Up()
		tracer.Stage(up.Set(true))
		tracer.Read(up.Path)
		tracer.Emit("", events.LiveBrokersAdded{Brokers: brokers})
		require.False(t, tracer.Pending())
	}
	for id := range kafka.BrokerID(2) {
		up := state.Broker(id.String()).Up()
		require.Equal(t, env.TraceEvent{
			Data:    events.LiveBrokersAdded{Brokers: []kafka.BrokerID{id}},
			Changes: state.Changes{up.Set(true)},
			Reads:   []state.Path{up.Path},
		}, sink.events[id])
	}
}
