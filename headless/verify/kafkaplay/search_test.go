//go:build slow

package kafkaplay

import (
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests cover the search for a schedule, that is, an order of message deliveries, thread
// wakeups and timers, under which the simulation reproduces a recording of real Kafka.

// In one step of this recording, a request handler's ZooKeeper read falls between those of the
// config listener. The replay's first attempt, which is greedy, misses that order.
const (
	racyRecording = "37-config-coalesce"
	racyStep      = 6 // index in Steps; failedSteps counts from 1
)

func TestSearchFindsTheRecordedOrder(t *testing.T) {
	rec := readRecording(t, racyRecording)
	greedy, progressByStep, err := playTo(rec, Options{}, nil, len(rec.Steps)-1)
	require.NoError(t, err)
	require.Equal(t, []int{racyStep + 1}, failedSteps(greedy))
	require.True(t, progressByStep[racyStep].diverged)
	found, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Empty(t, failedSteps(found))
}

// Real Kafka sometimes handles the last AlterIsr request of this scenario before the watch on the topic
// that the other reassignment has fired. It then rereads the topic only once, at the end.
func TestSearchAdvancesALateISRChange(t *testing.T) {
	const reread, watchEvent = 30, 42 // the entries that are then missing
	rec := readRecording(t, "23-reassign-full")
	last := &rec.Steps[len(rec.Steps)-1]
	last.Zk = slices.Concat(last.Zk[:reread], last.Zk[reread+1:watchEvent], last.Zk[watchEvent+1:])
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Empty(t, failedSteps(report))
}

func TestSearchReportsProgress(t *testing.T) {
	attempts := 0
	_, err := Play(readRecording(t, racyRecording), Options{Progress: func(step, attempt int) {
		attempts++
		require.Equal(t, []int{racyStep + 1, attempts}, []int{step, attempt})
	}})
	require.NoError(t, err)
	require.Positive(t, attempts)
}

// TestSearchGivesUp checks that a mismatch that no schedule explains is still reported.
func TestSearchGivesUp(t *testing.T) {
	rec := readRecording(t, racyRecording)
	rec.Steps[racyStep].Zk[0]["path"] = "/brokers/topics/u"
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Equal(t, []int{racyStep + 1}, failedSteps(report))
}

// Only the actions before the first mismatch count as progress, and the search tries postponing
// each of them, latest first.
func TestProgressStopsAtDivergence(t *testing.T) {
	var replay progress
	for _, s := range []struct {
		id       string
		mismatch bool
	}{{"a#1", false}, {"b#1", false}, {"c#1", true}, {"d#1", false}} {
		replay.addAction(s.id, s.mismatch)
		replay.countMatch()
	}
	var deferredIDs []string
	for _, mutate := range (outcome{progress: replay}).mutations() {
		deferredIDs = append(deferredIDs, slices.Sorted(maps.Keys(hints{}.with(mutate).deferred))...)
	}
	require.Equal(t, []string{"b#1", "a#1"}, deferredIDs)
	require.Equal(t, 2, replay.matched)
	require.True(t, replay.diverged)
}

// When commands were issued without waiting in between, the search tries delaying the later ones,
// individually and then together, before it tries the first.
func TestCommandDelayOrder(t *testing.T) {
	var replay progress
	const first, second, third = 2, 3, 4 // arbitrary consecutive step indexes
	replay.addCommand(first, 0)
	replay.addCommand(second, 0)
	replay.addCommand(third, 0)
	var delays []map[int]int
	for _, mutate := range (outcome{progress: replay}).mutations() {
		delays = append(delays, hints{}.with(mutate).commandDelay)
	}
	require.Equal(t, []map[int]int{
		{second: allActions},
		{third: allActions},
		{second: allActions, third: allActions},
		{first: allActions},
	}, delays)
}

// Consecutive responses from different brokers to one sender are postponed together. An action ID
// that begins with "response.2>1" delivers the response to a request from broker 2 to broker 1.
func TestResponsesAreDeferredInGroups(t *testing.T) {
	var replay progress
	for _, id := range []string{"response.2>1#3", "response.2>2#4", "response.2>3#5", "zk.2#7",
		"response.2>2#8", "net.2>3#2", "response.2>3#9", "response.1>3#6"} {
		replay.addAction(id, false)
	}
	require.Equal(t, [][]string{
		{"response.2>3#9", "response.2>2#8"},
		{"response.2>3#5", "response.2>2#4", "response.2>1#3"},
	}, outcome{progress: replay}.responseGroups())
}
