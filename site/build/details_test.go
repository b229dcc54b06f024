package main

// These tests check that the source code and invariants in the Details view match the engine.

import (
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/sim"
	"controllerscope/site/generator"
)

func TestEveryEventIsEmitted(t *testing.T) {
	details, err := readEventSources(os.DirFS("../.."))
	require.NoError(t, err)
	for _, name := range events.Names() {
		source := details.Events[name]
		require.NotEmpty(t, source.Lines, name)
		require.Contains(t, details.Functions[source.Function].Text, lastPart(source.Function)+"(", name)
	}
	for name, function := range usualEmitters {
		require.Equal(t, function, lastPart(details.Events[name].Function), name)
	}

	_, err = readEventSources(fstest.MapFS{"core/kafka/a": {}, "core/sim/a": {}, "headless/a": {}})
	require.ErrorContains(t, err, events.Name(events.WatchSet{}))
}

func TestSourceShowsTheLogicBehindHelpers(t *testing.T) {
	details, err := readEventSources(os.DirFS("../.."))
	require.NoError(t, err)
	for _, c := range []struct {
		event                  events.Event
		function, line, method string
	}{
		{events.ControllerElectionSkipped{}, "controller.(*Controller).elect", "c.trace.controllerExists(",
			"KafkaController.elect"},
		{events.ZkClientExpired{}, "zkclient.(*Client).StateChanged", "c.traceStateChange(",
			"ZooKeeperClient.ZooKeeperClientWatcher.process"},
		{events.IsrShrinkProposed{}, "broker.(*Broker).maybeShrinkISR", "b.propose(", "Partition.maybeShrinkIsr"},
		{events.ZkCheck{}, "sim.(*Simulation).recordOp", "events.NewZkRequest(", "ZooKeeperClient.send"},
	} {
		source := details.Events[events.Name(c.event)]
		require.Equal(t, c.function, source.Function)
		require.Equal(t, c.method, source.Method)
		require.Len(t, source.Lines, 1)
		require.Contains(t, strings.Split(details.Functions[c.function].Text, "\n")[source.Lines[0]], c.line)
	}
}

func TestInvariantsAreTranslated(t *testing.T) {
	for _, lang := range []string{"en", "zh"} {
		list, err := generator.DescribeInvariants(lang)
		require.NoError(t, err)
		require.Len(t, list, len(sim.Invariants()))
	}
}
