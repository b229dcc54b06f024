package motiontest

// These tests check the order of a few scenes by hand, and then that Check notices when it is upset.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

const withOrders = "start 0; run; start 1; start 2; run; topic create orders [1,0,2]; run; "

// record runs commands that are separated by semicolons.
func record(t *testing.T, setup, script string) (*trace.Trace, *diagram.Builder) {
	lines := strings.NewReplacer("; ", "\n")
	run, err := scenario.Start(scenario.Inputs{Setup: lines.Replace(setup), Script: lines.Replace(script)},
		scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	text, err := locale.Load("en")
	require.NoError(t, err)
	return run.Trace(), diagram.NewBuilder(run.Trace(), text)
}

// oneWrite returns the scene of a single record, and its legs by the kind of flow.
func oneWrite(t *testing.T, acks string) (*trace.Trace, Step, map[string]*diagram.Leg) {
	recorded, b := record(t, withOrders+"producer start app orders-0 acks="+acks+"; clock +500ms", "clock +700ms")
	step := Step{From: -1, To: len(recorded.Events) - 1}
	step.Scene = b.Scene(step.From, step.To, diagram.Show{Partitions: []string{"orders-0"}})
	require.NoError(t, Check(recorded, diagram.Scene{}, step))
	legs := map[string]*diagram.Leg{}
	for _, flow := range step.Scene.Flows {
		require.Len(t, flow.Legs, 1)
		legs[flow.Kind] = &flow.Legs[0]
	}
	return recorded, step, legs
}

func TestAcksAllWaitsForTheCopies(t *testing.T) {
	recorded, step, legs := oneWrite(t, "all")
	assert.Less(t, legs["write"].EndMS, legs["fetch"].StartMS)
	assert.Less(t, legs["fetch"].EndMS, legs["acknowledgment"].StartMS)

	*legs["acknowledgment"] = *legs["write"]
	err := Check(recorded, diagram.Scene{}, step)
	assert.ErrorContains(t, err, "rule 1: acknowledgment from broker:1 to producer:app leaves before write B")
	assert.ErrorContains(t, err, "rule 1: acknowledgment from broker:1 to producer:app leaves before fetch B")
	assert.ErrorContains(t, err, "rule 3: acknowledgment")
}

func TestAcksOneWaitsForNothing(t *testing.T) {
	recorded, step, legs := oneWrite(t, "1")
	assert.Less(t, legs["write"].EndMS, legs["acknowledgment"].StartMS)
	assert.Equal(t, legs["fetch"].StartMS, legs["acknowledgment"].StartMS)

	legs["acknowledgment"].StartMS = legs["fetch"].EndMS + 1
	assert.ErrorContains(t, Check(recorded, diagram.Scene{}, step),
		"rule 2: acknowledgment from broker:1 to producer:app waits for fetch B")
}

func TestRaceGoesOnInTheNextStep(t *testing.T) {
	recorded, b := record(t, withOrders, "broker kill 0; run")
	applied := slices.IndexFunc(recorded.Events, func(e *trace.Event) bool { return events.Is[events.ZkMulti](e.Data) })
	show := diagram.Show{Znodes: []string{"/controller"}, Messages: []string{"write /controller request"}}
	sent := b.Scene(-1, applied-1, show)
	require.Len(t, sent.InFlight, 2)

	show.Messages = []string{"write /controller response"}
	step := Step{From: applied - 1, To: len(recorded.Events) - 1}
	step.Scene = b.Scene(step.From, step.To, show)
	assert.ErrorContains(t, Check(recorded, sent, step),
		`rule 4: "create /controller (on its way)" from broker:1 vanishes`)

	show.InFlight = sent.InFlight
	step.Scene = b.Scene(step.From, step.To, show)
	require.NoError(t, Check(recorded, sent, step))
	winner, loser := step.Scene.Messages[0], step.Scene.Messages[1]
	assert.Equal(t, []string{"broker:1", "broker:2"}, []string{winner.From, loser.From})
	assert.Equal(t, winner.Legs[0].EndMS, step.Scene.Stages[0].AtMS)
	assert.Equal(t, "broker 1", step.Scene.Stages[0].Frame.ZooKeeper.Znodes[0].Value)
	assert.Nil(t, step.Scene.Stages[0].Frame.Nodes[1].Controller, "the response has not arrived")
	assert.Less(t, winner.Legs[0].EndMS, loser.Legs[0].StartMS)

	loser.Legs[0] = winner.Legs[0]
	assert.ErrorContains(t, Check(recorded, sent, step), "on which its result depends")
}

func TestWritesResumeAfterALookup(t *testing.T) {
	recorded, b := record(t,
		withOrders+"producer start app orders-0 acks=all; clock +500ms; broker crash 1; clock +17s", "clock +1400ms")
	step := Step{From: -1, To: len(recorded.Events) - 1}
	step.Scene = b.Scene(step.From, step.To, diagram.Show{Partitions: []string{"orders-0"}, Messages: []string{}})
	require.NoError(t, Check(recorded, diagram.Scene{}, step))
	var order []string
	for i, flow := range step.Scene.Flows[:5] {
		order = append(order, flow.Kind+" "+flow.Label)
		assert.Equal(t, i+1, flow.Number)
	}
	assert.Equal(t,
		[]string{"metadata who leads?", "metadata leader is 0", "write ×18", "fetch ×18", "acknowledgment "}, order)
}
