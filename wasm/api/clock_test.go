package api

// These tests check that the sandbox's time does not jump while a leader keeps retrying.

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

func TestRetriesPassAtTheSpeedOfTheClock(t *testing.T) {
	t.Parallel()
	// Each leaves the leader of orders-0 or orders-1 with an ISR change that no controller answers.
	for name, faults := range map[string][]string{
		"isolation":   {"broker isolate 0"},
		"zk cut":      {"zk cut 0", "net cut 0 1", "net cut 0 2"},
		"net cut":     {"net cut 1 0", "net cut 1 2", "producer start second orders-1 acks=all"},
		"lost quorum": {"zk lose-quorum", "broker crash 2"},
		"held":        {"hold 0", "broker pause 2"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			p := openPage(t, sandboxScript)
			now := func() int64 { return p.api.current.Simulation().Now() }
			for _, fault := range faults {
				p.enter(fault)
				p.cursor = p.last()
			}
			require.Less(t, now(), int64(30_000))
			for now() < 70_000 {
				before := p.timeMS
				p.play(1)
				require.Less(t, p.timeMS-before, int64(20_000), "no more than a session timeout")
			}
			p.cursor = p.last()
			require.True(t, p.api.current.Trace().Events[p.last()].Retrying)
			narrated, _ := p.work(func() { p.play(1) })
			assert.Less(t, narrated, 200, "a tick must not narrate all the retries again")

			before := now()
			p.enter("zk get /controller &")
			assert.Less(t, now()-before, int64(3000))
			inputs := p.api.current.Inputs()
			assert.Contains(t, inputs.Script, "&\nuntil quiet\n")
			assert.Equal(t, 1, strings.Count(inputs.Script, "until quiet"), "the others are until idle")
			assert.Contains(t, traceOf(t, scenario.Inputs{Script: inputs.Script, Seed: 1}),
				fmt.Sprintf("%q", p.api.current.Hash()))

			p.call("act", actRequest{Base: p.last(), Command: "until idle"})
			assert.Greater(t, now(), int64(600_000), "stored scripts rely on this")
		})
	}
}

func TestOutcomeTellsStartingFromRunning(t *testing.T) {
	p := openPage(t, "cluster brokers=0,1\n")
	for _, command := range []string{"broker start 0", "until idle", "broker start 1"} {
		p.call("act", actRequest{Base: p.last(), Command: command})
	}
	steps := p.narrate()
	assert.Equal(t, 1, strings.Count(steps, "is now running"))
	assert.Equal(t, 1, strings.Count(steps, "is still starting"))
}
