package timeline_test

// These tests cover the rows of the timeline and its scale.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/timeline"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// setup makes broker 0 the controller and the leader of orders-0. A semicolon separates commands.
const setup = "cluster brokers=0,1,2; start 0; run; start 1; start 2; run;" +
	"topic create orders [0,2,1] [1,2,0]; run"

func build(t *testing.T, script string) (*timeline.Builder, *trace.Trace) {
	lines := strings.NewReplacer(";", "\n")
	run, err := scenario.Start(scenario.Inputs{Setup: lines.Replace(setup), Script: lines.Replace(script), Seed: 1},
		scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	text, err := locale.Load("en")
	require.NoError(t, err)
	return timeline.NewBuilder(run.Trace(), text), run.Trace()
}

func TestRows(t *testing.T) {
	const all, one = "producer start app orders-0 acks=all; run;", "producer start app orders-0 acks=1; run;"
	for _, test := range []struct{ script, controller, writes string }{
		{"broker crash 0; run", "broker 0|down|none|broker 1", "available|partly unavailable|available"},
		{all + "broker crash 0; run", "broker 0|down|none|broker 1", "available|acknowledged|waiting|acknowledged"},
		{
			one + "broker isolate 0; run; play 3s", "broker 0|broker 0, isolated|none|broker 1 and a zombie",
			"available|acknowledged|uncommitted|lost",
		},
		{"hold 0; release 0", "broker 0|broker 0, stalled|broker 0", "available"},
	} {
		b, run := build(t, test.script)
		var controller, writes []string
		for i := -1; i < len(run.Events); i++ {
			span := b.Slot(i, i).Spans[0]
			controller, writes = append(controller, span.Controller.Text), append(writes, span.Writes.Text)
		}
		assert.Equal(t, test.controller, strings.Join(slices.Compact(controller), "|"), test.script)
		assert.Equal(t, test.writes, strings.Join(slices.Compact(writes), "|"), test.script)
	}
}

func TestStaleLeaderServesSomeClients(t *testing.T) {
	b, run := build(t, "topic delete orders; run; topic create t [1]; run; zk delete /brokers/ids/1; run")
	last := len(run.Events) - 1
	assert.Equal(t, "partly unavailable", b.Slot(last, last).Spans[0].Writes.Text)
}

func TestWaitsShrink(t *testing.T) {
	for script, want := range map[string]int{"clock 5ms": 100, "clock 1s": 160, "clock 18s": 400, "clock 16m": 700} {
		b, run := build(t, script)
		last := len(run.Events) - 1
		slot := b.Slot(-1, last)
		assert.Equal(t, run.Events[last].TimeMS, slot.TimeMS)
		assert.Equal(t, []timeline.Span{{
			To: last, Width: want,
			Controller: timeline.Status{Text: "broker 0"}, Writes: timeline.Status{Text: "available"},
		}}, slot.Spans, script)
	}
}
