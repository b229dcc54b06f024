package kafkalog

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// The conformance tests check that no line is invented. This one checks that none is missed because
// another thread has caused it.
func TestSessionChangesAreLoggedByTheirBroker(t *testing.T) {
	run, err := scenario.Start(scenario.Inputs{
		Setup:  "broker start 0\nbroker start 1\nuntil idle\n",
		Script: "zk lose-quorum\nzk regain-quorum\nuntil idle\nzk expire 1\nuntil idle\n",
	}, scenario.Options{Record: true})
	require.NoError(t, err)
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	require.NoError(t, run.Finish())

	brokers := map[string][]int{}
	for _, line := range Load().Logged(run.Trace(), -1, run.EventCount()-1) {
		brokers[line.ID] = line.Brokers
	}
	assert.Equal(t, []int{0, 1}, brokers["zookeeper-connecting"])
	assert.Equal(t, []int{1}, brokers["session-expired"])
}
