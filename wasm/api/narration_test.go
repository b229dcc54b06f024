package api

// These tests cover the API methods that narrate and draw a run or a trace file.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/narration"
	"controllerscope/core/explain/timeline"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
)

func TestNarrationFollowsTheCurrentRun(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	end := len(tr.Events) - 1
	narrate := func(language string) (steps []narration.Step) {
		unmarshal(t, a.Call("narrate", encode(narrateRequest{end, language})), &steps)
		return steps
	}
	require.Len(t, narrate("en"), 1)
	require.Empty(t, call(t, a, "act", actRequest{Base: end, Command: "broker crash 1"}).Error)
	assert.Equal(t, "Broker 1 crashes", narrate("en")[1].Title)
	assert.Equal(t, "Broker 1 宕机", narrate("zh")[1].Title)
}

func TestGrowingRunIsPresentedLikeAFinishedOne(t *testing.T) {
	text, err := locale.Load(english)
	require.NoError(t, err)
	random, err := fuzz.Generator{Commands: 6}.Script(1, zkmem.New(zkmem.Options{}))
	require.NoError(t, err)
	// Single steps leave messages on their way at the end of the trace.
	stepwise := setup + sampleScript + "broker start 2\n" +
		strings.Repeat("clock 1ms\n", 12) + "broker kill 0\nuntil idle"
	// The diagram has the reason for a stall from the timeline. Here, that reason changes.
	stalled := setup + "topic create t [1,2,0]\nuntil idle\nproducer start app t-0 acks=all\n" +
		"broker pause 2\nclock 3s\nbroker pause 1\nclock 3s\nclock 20s"

	for _, script := range []string{random, stepwise, stalled} {
		a, lines := New(), strings.Split(strings.TrimSpace(script), "\n")
		require.Empty(t, call(t, a, "load", loadRequest{Script: lines[0], Seed: 1}).Error)
		for _, line := range lines[1:] {
			base := a.current.EventCount() - 1
			require.Empty(t, call(t, a, "act", actRequest{Base: base, Command: line}).Error)
			tr := a.current.Trace()
			steps, scenes := narration.Narrate(tr, -1, text), diagram.NewBuilder(tr, text)
			var narrated []narratedStep
			unmarshal(t, a.Call("narrate", encode(narrateRequest{-1, english})), &narrated)
			require.Len(t, narrated, len(steps), line)
			slots := timeline.NewBuilder(tr, text)
			for i, step := range steps {
				log := logReference().Logged(tr, step.From, step.To)
				want := narratedStep{step, tr.TimeAt(step.MainEvent), slots.Slot(step.From, step.To), log}
				require.Equal(t, encode(want), encode(narrated[i]), line)
			}

			from, to := max(-1, base-5), len(tr.Events)-1
			show := diagram.Show{Znodes: []string{"/brokers/ids/*"}, Partitions: []string{"*"}, Writes: []string{"*"}}
			got := a.Call("scene", encode(sceneRequest{from, to, show, english}))
			require.Equal(t, encode(scenes.Scene(from, to, show)), got, line)
		}
	}
}

func TestInvalidNarrationRequests(t *testing.T) {
	a, _ := loadScript(t, sampleScript)
	assert.Contains(t, New().Call("narrate", `{"language":"en"}`), "no run is loaded")
	assert.Contains(t, a.Call("narrate", `{"language":"fr"}`), "unknown language")
	assert.Contains(t, a.Call("scene", `{"language":"en","from":5,"to":4}`), "invalid event range")
}
