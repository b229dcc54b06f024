package diagram

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// These tests build the panel from simulated runs and compare them with values worked out by hand.

// settledTrace records script on three brokers, of which 0 is the controller. Commands are separated
// by semicolons, and each runs until the cluster is idle.
func settledTrace(t *testing.T, setup, script string) *trace.Trace {
	t.Helper()
	lines := func(commands string) string { return strings.ReplaceAll(commands+";", ";", "\nuntil idle\n") }
	const cluster = "cluster brokers=0,1,2 logdirs=2,2,1 auto.leader.rebalance.enable=false; start 0; start 1; start 2;"
	run, err := scenario.Start(
		scenario.Inputs{Setup: lines(cluster + setup), Script: lines(script), Seed: 1},
		scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { require.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())
	return run.Trace()
}

const ordersOnAll = "topic create orders [2,1,0];"

func TestBrokerStatesPanel(t *testing.T) {
	for script, want := range map[string]string{
		"broker kill 2; start 2": `
			From RUNNING to NOT_RUNNING (process died): broker 2. From NOT_RUNNING to STARTING (started): broker 2.
			From STARTING to RECOVERY (loading logs): broker 2. From RECOVERY to RUNNING (ready): broker 2.
			RUNNING: broker 0, broker 1, broker 2.`,
		"broker stop 2": `
			From RUNNING to PENDING_CONTROLLED_SHUTDOWN (asked to stop): broker 2.
			From PENDING_CONTROLLED_SHUTDOWN to SHUTTING_DOWN (handover ended): broker 2.
			From SHUTTING_DOWN to NOT_RUNNING (exited): broker 2. NOT_RUNNING: broker 2. RUNNING: broker 0, broker 1.`,
	} {
		recorded := settledTrace(t, "", script)
		b := builderFor(t, recorded, "en")
		panel := b.Scene(-1, len(recorded.Events)-1, Show{Panels: words("broker-states")}).Still().Panels[0]
		assert.Equal(t, strings.Join(words(want), " "), strings.Join(panel.Machine.describe(b.text), ". ")+".")
	}
}
