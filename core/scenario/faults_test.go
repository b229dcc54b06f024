// This file tests what faults do to sessions, connections and producers, where a simpler model would
// do something that Kafka cannot.

package scenario_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// payCluster has the controller on broker 1, and pay-0 on brokers 2 and 3.
const payCluster = `cluster brokers=1,2,3
broker start 1
until idle
broker start 2
broker start 3
until idle
topic create pay [2,3]
until idle
`

const payState = "zk[/brokers/topics/pay/partitions/0/state].data"

func runOnPayCluster(t *testing.T, script string) *scenario.Run {
	t.Helper()
	return runToEnd(t, scenario.Inputs{Name: t.Name(), Script: payCluster + script})
}

func TestNoSessionEndsWithoutQuorum(t *testing.T) {
	for _, fault := range []string{"broker kill 2", "broker crash 2", "broker stop 2", "broker pause 2", "zk cut 2"} {
		r := runOnPayCluster(t, "zk lose-quorum\n"+fault+"\nclock +5m\nexpect zk[/brokers/ids/2]\n")
		assert.Empty(t, findEvents[events.SessionExpired](r), fault)
		assert.Empty(t, findEvents[events.SessionClosed](r), fault)
	}
	runOnPayCluster(t, `zk lose-quorum
broker kill 2
clock +1m
zk regain-quorum
clock +17s
expect zk[/brokers/ids/2]
clock +2s
expect not zk[/brokers/ids/2] and `+payState+".leader = 3")

	for _, command := range []string{"zk expire 2", "broker bounce 2"} {
		r := start(t, scenario.Inputs{Script: payCluster + "zk lose-quorum\n" + command}, scenario.Options{})
		require.ErrorContains(t, r.Finish(), "cannot end a session without a quorum")
		assert.True(t, r.Simulation().Started(2), "a refused command must change nothing")
	}
}

func TestRequestEndsWithItsChannel(t *testing.T) {
	const held = "hold net.1>3\ntopic delete pay\nclock +2s\n"
	const cut = "net cut 1 3\ntopic delete pay\nclock +2s\n"
	for name, c := range map[string]struct {
		script  string
		arrives bool
	}{
		"recipient restarts":  {held + "broker kill 3\nclock +1m\nrelease net.1>3\nbroker start 3", false},
		"recipient expires":   {held + "zk expire 3\nclock +1m\nrelease net.1>3", false},
		"controller resigns":  {held + "zk delete /controller\nclock +1m\nrelease net.1>3", false},
		"controller crashes":  {held + "broker crash 1\nclock +1s\nrelease net.1>3", false},
		"link is cut":         {cut + "zk expire 3\nclock +1m\nnet heal 1 3", false},
		"channel stays open":  {held + "hold 1\nbroker kill 3\nbroker start 3\nclock +1s\nrelease net.1>3", true},
		"in a socket buffer":  {"broker pause 3\ntopic delete pay\nclock +1m\nbroker resume 3", true},
		"buffer is discarded": {"broker pause 3\ntopic delete pay\nclock +1m\nbroker kill 3\nbroker start 3", false},
	} {
		r := runOnPayCluster(t, c.script+"\nuntil idle\n")
		deletion := findEvents[events.SendAdminRequest](r)[1]
		all := r.Trace().Events[deletion.Index:]
		sent := slices.IndexFunc(all, func(e *trace.Event) bool { return e.Thread == "1>3" })
		require.GreaterOrEqual(t, sent, 0, name)
		assert.Equal(t, c.arrives, slices.ContainsFunc(all, func(e *trace.Event) bool {
			return e.Thread == "1>3" && e.Entity == all[sent].Entity &&
				events.Is[events.ControlRequestDelivered](e.Data)
		}), name)
	}
}

// The producer asks for a missing topic every retry.backoff.ms, and each request may create it.
func TestWaitingProducerRecreatesTopic(t *testing.T) {
	r := runOnPayCluster(t, `broker kill 3
until idle
topic delete pay
until idle
producer start till pay-0
clock +70s
until idle
broker start 3
until not zk[/brokers/topics/pay]
clock +200ms
expect zk[/brokers/topics/pay]`)
	assert.Len(t, findEvents[events.TopicAutoCreated](r), 1)
}

func TestTopicIsAssignedToLiveBrokers(t *testing.T) {
	r := runOnPayCluster(t, `broker kill 2
until idle
topic create two 2x2
topic create three 1x3
until idle
expect zk[/brokers/topics/two].data.partitions[0] = [1,3] and zk[/brokers/topics/two].data.partitions[1] = [3,1]
expect not zk[/brokers/topics/three]`)
	assert.Equal(t, "INVALID_REPLICATION_FACTOR", r.Simulation().Refusal())

	for _, fault := range []string{"broker pause 2", "broker isolate 2"} { // before it has registered again
		runOnPayCluster(t, "broker kill 2\nuntil idle\nbroker start 2\n"+fault+
			"\ntopic create three 1x3\nclock +1s\nexpect not zk[/brokers/topics/three]")
	}

	// Kafka doesn't know of a crash until the session expires.
	runOnPayCluster(t, "broker crash 2\ntopic create three 1x3\nclock +1s\n"+
		"expect zk[/brokers/topics/three].data.partitions[0] = [1,2,3]")
}

func TestSlowCatchUpAfterRestart(t *testing.T) {
	const slowRestart = `broker stop 3
until idle
produce pay-0 5
lag 3 pay-0
broker start 3
clock +1m
expect broker[3].replica[pay-0].role = follower and ` + payState + ".isr = [2]\n"
	const nextBroker = "broker stop 2\nuntil idle\n"
	runOnPayCluster(t, slowRestart+nextBroker+"expect "+payState+".leader = -1")
	runOnPayCluster(t, slowRestart+"catch-up 3\nuntil idle\n"+nextBroker+"expect "+payState+".leader = 3")

	const inSync = "broker start 3\nuntil idle\nexpect 3 in " + payState + ".isr"
	runOnPayCluster(t, slowRestart+"broker stop 3\nuntil idle\n"+inSync)
	runOnPayCluster(t, "lag 3 pay-0\nbroker kill 3\nuntil idle\n"+inSync)
	runOnPayCluster(t, "broker kill 3\nuntil idle\nlag 3 pay-0\ncatch-up 3\n"+inSync)

	// The first start fails, because the old session still holds the broker's ID.
	runOnPayCluster(t, "broker crash 3\nlag 3 pay-0\nbroker start 3\nclock +20s\nexpect not broker[3].up\n"+
		"broker start 3\nclock +1m\nexpect "+payState+".isr = [2]")

	const outOfSync = "broker start 3\nclock +1m\nexpect " + payState + ".isr = [2]"
	runOnPayCluster(t, "broker stop 3\nlag 3 pay-0\nuntil idle\n"+outOfSync)
	runOnPayCluster(t, "broker kill 3\nbroker wipe 3\nlag 3 pay-0\nuntil idle\n"+outOfSync)

	r := start(t, scenario.Inputs{Script: payCluster + "broker kill 1\nlag 1 pay-0"}, scenario.Options{})
	require.ErrorContains(t, r.Finish(), "broker 1 has no replica of pay-0")
}

func TestCutOutlastsOtherRecoveries(t *testing.T) {
	for _, faults := range []string{
		"broker isolate 2\nzk cut 2\nbroker reconnect 2",
		"zk lose-quorum\nzk cut 2\nzk regain-quorum",
		"broker pause 2\nclock 30s\nzk cut 2\nbroker resume 2",
	} {
		runOnPayCluster(t, faults+"\nclock 1m\nexpect not zk[/brokers/ids/2]\n"+
			"zk heal 2\nuntil idle\nexpect zk[/brokers/ids/2]\n")
	}
}

func TestLatencyAppliesInBothDirections(t *testing.T) {
	waitedMS := func(latency string) int64 {
		r := runOnPayCluster(t, latency+"\nproduce pay-0\nuntil idle\n")
		acknowledged := findEvents[events.RecordsAcknowledged](r)
		require.Len(t, acknowledged, 1)
		return acknowledged[0].Data.(events.RecordsAcknowledged).WaitedMS
	}
	usual := waitedMS("")
	assert.Equal(t, usual+2*7, waitedMS("latency 2 0ms 7ms"))
	assert.Equal(t, usual, waitedMS("latency 2 7ms 0ms\nlatency 3 7ms 7ms"), "acks=1 involves only the leader")
}
