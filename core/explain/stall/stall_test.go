package stall_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/incident"
	"controllerscope/core/explain/stall"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

func simulate(t *testing.T, script string, seed uint64) *trace.Trace {
	run, err := scenario.Start(scenario.Inputs{Script: script, Seed: seed}, scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	return run.Trace()
}

func TestStallOfCrashedLeader(t *testing.T) {
	run := simulate(t, `cluster brokers=0,1
		broker start 0
		until idle
		broker start 1
		until idle
		topic create t [1,0] [0,1]
		until idle
		producer start app t-0 acks=all
		producer start other t-1 acks=1
		play 2s
		broker crash 1
		play 30s`, 1)
	log := stall.NewLog(run)
	for _, event := range slices.Backward(run.Events) {
		link := log.Stall("app", event.Index)
		switch seconds := event.TimeMS / 1000; {
		case seconds >= 5 && seconds < 12: // the session of broker 1 lasts 18 s from its last heartbeat
			require.Equal(t, []any{incident.AwaitsExpiry, "1"}, []any{link.Reason, link.Broker}, "%d ms", event.TimeMS)
		case seconds < 2 || seconds > 25:
			require.Zero(t, link, "%d ms", event.TimeMS)
		}
		require.Zero(t, log.Stall("other", event.Index))
	}
}

// The log asks for an obstacle only when the tracker reports a change.
func TestLogMissesNoChange(t *testing.T) {
	stalls := 0
	for seed := range testsize.Pick[uint64](15, 60, 600) {
		script, err := fuzz.Generator{Edits: true}.Script(seed, zkmem.New(zkmem.Options{}))
		if err != nil {
			continue // it ends in a livelock
		}
		run := simulate(t, script, seed)
		log, tracker := stall.NewLog(run), incident.NewTracker(run)
		for event := tracker.Next(); event != nil; event = tracker.Next() {
			for _, producer := range tracker.Stalled() {
				got, want := log.Stall(producer, event.Index), tracker.Obstacle(producer)
				require.Equal(t, []any{want.Reason, want.Broker}, []any{got.Reason, got.Broker},
					"seed %d, event %d", seed, event.Index)
				stalls++
			}
		}
	}
	assert.Positive(t, stalls)
}
