package kafkaplay

// These tests cover the search for a schedule under which the simulation reproduces a recording of
// real Kafka.

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// TestSearchFindsTheRecordedOrder uses a recording in which a request handler's read is interleaved
// with those of the config listener. The greedy schedule misses that order, and the search finds
// it.
func TestSearchFindsTheRecordedOrder(t *testing.T) {
	rec := readRecording(t, "37-config-coalesce")
	greedy, progressByStep, err := playTo(rec, Options{}, nil, len(rec.Steps)-1)
	require.NoError(t, err)
	require.Equal(t, []int{7}, failedSteps(greedy))
	require.True(t, progressByStep[6].diverged)
	found, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Empty(t, failedSteps(found))
}

// TestSearchGivesUp checks that a mismatch that no schedule explains is still reported.
func TestSearchGivesUp(t *testing.T) {
	rec := readRecording(t, "37-config-coalesce")
	rec.Steps[6].Zk[0]["path"] = "/brokers/topics/u"
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Equal(t, []int{7}, failedSteps(report))
}

func TestProgressStopsAtDivergence(t *testing.T) {
	var x progress
	for _, s := range []struct {
		id       string
		mismatch bool
	}{{"a#1", false}, {"b#1", false}, {"c#1", true}, {"d#1", false}} {
		x.addAction(s.id, s.mismatch)
		x.countMatch()
	}
	var held []string
	for _, c := range (outcome{progress: x}).mutations() {
		held = append(held, slices.Sorted(maps.Keys(hints{}.with(c).deferred))...)
	}
	require.Equal(t, []string{"b#1", "a#1"}, held)
	require.Equal(t, 2, x.matched)
	require.True(t, x.diverged)
}

// TestCommandDelayOrder checks that the later commands of a group are delayed first, individually
// and then together, and the first command last.
func TestCommandDelayOrder(t *testing.T) {
	var x progress
	x.addCommand(2, 0)
	x.addCommand(3, 0)
	x.addCommand(4, 0)
	var ahead []map[int]int
	for _, c := range (outcome{progress: x}).mutations() {
		ahead = append(ahead, hints{}.with(c).commandDelay)
	}
	require.Equal(t, []map[int]int{
		{3: allActions},
		{4: allActions},
		{3: allActions, 4: allActions},
		{2: allActions},
	}, ahead)
}

func TestResponsesAreDeferredInGroups(t *testing.T) {
	var x progress
	for _, id := range []string{"answer.2>1#3", "answer.2>2#4", "answer.2>3#5", "zk.2#7",
		"answer.2>2#8", "net.2>3#2", "answer.2>3#9", "answer.1>3#6"} {
		x.addAction(id, false)
	}
	require.Equal(t, [][]string{
		{"answer.2>3#9", "answer.2>2#8"},
		{"answer.2>3#5", "answer.2>2#4", "answer.2>1#3"},
	}, outcome{progress: x}.responseGroups())
}

// TestElectionStorm reproduces a Kafka 2.8.2 bug: every failover aborts while the preferred replica
// election znode names a partition that never had a leader. The number of rounds depends on timing,
// so the test checks only what happens in each.
func TestElectionStorm(t *testing.T) {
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
		if to < 5 {
			require.Empty(t, reports[to-from].Failures)
		}
		if to == 7 {
			storm = transitionsByEntity(p.observer.transitions)
		}
		from = to + 1
	}
	id, epoch := p.controller()
	require.GreaterOrEqual(t, epoch, 5)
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
