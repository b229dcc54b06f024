//go:build slow

package kafkaplay

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// These tests check the simulation against two recordings in which real Kafka's controller was
// stuck in a retry loop, so that the usual step-by-step comparison does not apply.

// TestElectionStorm reproduces a Kafka 2.8.2 bug: every failover aborts while the preferred replica
// election znode names a partition that never had a leader. The number of rounds depends on timing,
// so the test checks only what happens in each.
func TestElectionStorm(t *testing.T) {
	const (
		stormStart    = 5 // index of the step that deletes /controller
		stormEnd      = 7 // index of the step that deletes the election znode
		minFinalEpoch = 5 // shows that several failovers took place; real Kafka reached 11
	)
	rec := readRecording(t, "divergent/election-storm")
	p, err := newPlayer(rec, Options{})
	require.NoError(t, err)
	defer p.simulation.Close()
	storm := transitionsByEntity(nil)
	for from := 0; from < len(rec.Steps); {
		to := from
		for !rec.Steps[to].settled() {
			to++
		}
		reports, err := p.playGroup(from, to)
		require.NoError(t, err)
		if to < stormStart {
			require.Empty(t, reports[to-from].Failures)
		}
		if to == stormEnd {
			storm = transitionsByEntity(p.observer.transitions)
		}
		from = to + 1
	}
	id, epoch := p.controller()
	require.GreaterOrEqual(t, epoch, minFinalEpoch)
	require.Equal(t, zk.NoNode, p.store.peek(zk.Op{Kind: zk.Get, Path: "/admin/preferred_replica_election"}).Err)
	failed := 0
	for _, k := range []string{"controller 1 x-0", "controller 2 x-0"} {
		for _, m := range storm[k] {
			require.Equal(t, "NewPartition → OnlinePartition (failed)", m)
			failed++
		}
	}
	require.GreaterOrEqual(t, failed, epoch-1, "every controller should try to bring the partition online")
	require.Equal(t, zk.OK, p.store.peek(zk.Op{Kind: zk.Get, Path: "/brokers/topics/v/partitions/0/state"}).Err,
		"topic creation should work again")
	require.Contains(t, []string{"1", "2"}, id.String())
}

// TestRegistrationWithUnfinalizedFeatures checks that such a broker counts as live, both
// immediately and after a failover. The real cluster never became idle, because the controller kept
// trying to connect to the broker, so the test clears Quiet to force a comparison.
func TestRegistrationWithUnfinalizedFeatures(t *testing.T) {
	rec := readRecording(t, "divergent/features-by-hand")
	for i := range rec.Steps {
		rec.Steps[i].Quiet = nil
	}
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Empty(t, failedSteps(report), "%v", report.Steps)
}
