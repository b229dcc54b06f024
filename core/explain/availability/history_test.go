package availability_test

// These tests cover when a partition counts as writable, and how long its outages last.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/availability"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// setup makes broker 0 the controller and broker 1 the leader of orders-0.
const setup = `cluster brokers=0,1,2 logdirs=2,2,2
start 0
run
start 1
start 2
run
topic create orders [1,2]
run
`

func record(t *testing.T, script string) *trace.Trace {
	run, err := scenario.Start(scenario.Inputs{Setup: setup, Script: script},
		scenario.Options{Record: true})
	require.NoError(t, err)
	require.NoError(t, run.Finish())
	t.Cleanup(func() { assert.NoError(t, run.Close()) })
	return run.Trace()
}

func TestStatus(t *testing.T) {
	const loseFollower = "\nrun\nbroker kill 2\nrun"
	for _, test := range []struct {
		name, script string
		broker       int
		reason       string
		delayed      bool
		downSeconds  int64
	}{
		{"healthy", "", 1, "", false, 0},
		{"no controller", "broker crash 0\nclock 5s", 1, "", false, 0},
		{"leader crashed", "broker crash 1\nclock 5s", 1, availability.LeaderDown, false, 5},
		{"leader replaced", "broker crash 1\nclock 60s", 2, "", false, 18},
		{"leader paused", "broker pause 1\nclock 5s", 1, availability.LeaderPaused, false, 5},
		{"second outage", "broker crash 1\nclock 60s\nbroker crash 2\nclock 25s", -1, availability.NoLeader, false, 25},
		{"leader restarted", "hold 0\nbroker kill 1\nstart 1\nclock 2s", 1, availability.NotLeader, false, 2},
		{"follower crashed", "broker crash 2\nclock 5s", 1, "", true, 0},
		{"two leaders", "zk cut 1\nclock 20s", 2, availability.StaleMetadata, false, 2},
		{"only a zombie", "zk cut 1\nclock 20s\nbroker crash 2\nclock 3s", 1, availability.StaleLeader, false, 5},
		{"failed disk", "hold 0\nlogdir fail 1\nclock 1s", 1, availability.LogDirOffline, false, 1},
		{"topic minimum", "config set topics/orders min.insync.replicas=2" + loseFollower,
			1, availability.MinISR, false, 0},
		{"static minimum", "broker config 1 min.insync.replicas=2\nbroker bounce 1" + loseFollower,
			1, availability.MinISR, false, 0},
		{"broker minimum", "config set brokers/1 min.insync.replicas=2" + loseFollower,
			1, availability.MinISR, false, 0},
	} {
		t.Run(test.name, func(t *testing.T) {
			run := record(t, test.script)
			got := availability.Measure(run).At("orders-0", len(run.Events)-1)
			stale := map[string]string{"two leaders": "1", "only a zombie": "1"}
			serving := map[string]string{"two leaders": "2"}
			assert.InDelta(t, test.downSeconds*1000, got.DownMS, 100)
			assert.Equal(t, availability.Status{Exists: true, Writable: test.reason == "", Delayed: test.delayed,
				Broker: test.broker, StaleLeader: stale[test.name], Serving: serving[test.name], Reason: test.reason,
				DownMS: got.DownMS}, got)
		})
	}
}

func TestLeaderThatZooKeeperHasDropped(t *testing.T) {
	const noLeader = `zk set /brokers/topics/orders/partitions/0/state ` +
		`{"controller_epoch":1,"leader":-1,"version":1,"leader_epoch":0,"isr":[1,2]}` + "\nrun\n"
	serving := availability.Status{Exists: true, Writable: true, Broker: 1, StaleLeader: "1", Advertised: "1"}
	failing := availability.Status{Exists: true, Broker: -1, StaleLeader: "1", Reason: availability.NoLeader}
	partial, erased := failing, serving
	partial.Advertised, partial.Serving, erased.Exists = "1", "1", false
	for script, want := range map[string]availability.Status{
		noLeader:                    serving,
		noLeader + "broker pause 2": failing,
		"broker stop 2\nrun\nzk cut 1\nclock 20s":                 partial,
		"broker stop 2\nrun\nzk cut 1\nclock 20s\nbroker pause 0": serving,
		"deleteall /brokers/topics/orders\nrun":                   erased,
	} {
		run := record(t, script)
		got := availability.Measure(run).At("orders-0", len(run.Events)-1)
		got.DownMS = 0
		assert.Equal(t, want, got, script)
	}
	const stall = "lag 2 orders-0\nrun\n"
	record(t, noLeader+stall+"catch-up 2 orders-0\nrun\nexpect writes[orders-0].ok\n"+stall+
		"expect not writes[orders-0].ok and writes[orders-0].outages = 1")
}

// Broker 1 has shrunk the ISR to itself before it lost ZooKeeper, and broker 2 is elected from outside it. Both are
// below the minimum, but the clients that ask broker 1 do not find the leader that ZooKeeper names.
func TestStaleLeaderBelowTheMinimumIsNotServing(t *testing.T) {
	run := record(t, `topic create t [1,2] config min.insync.replicas=2 unclean.leader.election.enable=true
run
broker kill 2
run
zk cut 1
clock 25s
start 2
clock 5s`)
	got := availability.Measure(run).At("t-0", len(run.Events)-1)
	assert.False(t, got.Writable)
	assert.Equal(t, []any{2, availability.MinISR, "1", "2"},
		[]any{got.Broker, got.Reason, got.StaleLeader, got.Serving})
}

func TestDeletedPartition(t *testing.T) {
	run := record(t, "topic delete orders\nrun")
	history := availability.Measure(run)
	assert.True(t, history.At("orders-0", -1).Writable)
	assert.Equal(t, []int{1, 0}, []int{history.Count(-1).Existing, history.Count(len(run.Events) - 1).Existing})
	assert.Equal(t, availability.Status{Broker: -1}, history.At("orders-0", len(run.Events)-1))
}

func TestDowntimeOfGrowingTrace(t *testing.T) {
	run := record(t, "broker pause 1\nclock 2s\nbroker resume 1\nclock 9s\nbroker pause 1\nclock 3s")
	history := availability.Measure(&trace.Trace{Initial: run.Initial})
	for i := range run.Events {
		history.Extend(&trace.Trace{Events: run.Events[:i+1]})
	}
	whole := availability.Measure(run)
	assert.Equal(t, whole.Partitions(), history.Partitions())
	for i := -1; i < len(run.Events); i++ {
		assert.Equal(t, whole.At("orders-0", i), history.At("orders-0", i))
	}
	assert.EqualValues(t, 3000, history.At("orders-0", len(run.Events)-1).DownMS)
}

func TestOutageKeepsItsLengthAcrossWindows(t *testing.T) {
	run := record(t, "broker pause 1\nclock 2s\nclock 3s")
	split := len(run.Events) - 2 // the last command has an event at its start and at its end
	window := trace.Window{Trace: &trace.Trace{Initial: run.Initial}}
	window.Append(run.Events[:split])
	history := availability.Measure(window.Trace)
	window.Slide()
	history.Slide(window.Trace)
	window.Append(run.Events[split:])
	history.Extend(window.Trace)
	assert.EqualValues(t, 5000, history.At("orders-0", len(window.Events)-1).DownMS)
}

func TestOutages(t *testing.T) {
	const offline = "broker stop 2\nrun\nbroker stop 1\nrun\n"
	for script, want := range map[string]int{
		"broker stop 1\nrun":  0,
		"broker crash 1\nrun": 0,
		"lag 2 orders-0\nrun": 1,
		offline:               1,
		offline + "start 2\nrun\nclock 1m\nstart 1\nrun": 1,
		offline + "start 1\nrun\nbroker kill 1\nrun":     2,
	} {
		recorded := record(t, script)
		history := availability.Measure(recorded)
		assert.Equal(t, want, history.Outages("orders-0", len(recorded.Events)-1), script)
		assert.Zero(t, history.Outages("orders-0", 0), script)
	}
	record(t, "never writes[orders-0].outages > 1\n"+offline+"expect writes[orders-0].outages = 1")
}

func TestLeaderWaitsForAProposedFollower(t *testing.T) {
	record(t, `lag 2 orders-0
produce orders-0 1
clock 60s
hold 0
catch-up 2
clock 2s
expect writes[orders-0].ok and not writes[orders-0].delayed
broker pause 2
producer start p orders-0 acks=all
clock 5s
expect broker[1].replica[orders-0].isr = [1] and producer[p].acknowledged = 0
expect writes[orders-0].ok and writes[orders-0].delayed
broker resume 2
clock 5s
expect producer[p].pending <= 1 and not writes[orders-0].delayed`)
}

func TestStaleMetadataOutlastsAHandover(t *testing.T) {
	// Broker 1 is replaced after 18 s, and names itself as the leader from then on.
	record(t, `topic create t [1,2,0]
run
broker isolate 1
clock 60s
never writes[t-0].ok
broker stop 2
clock 10s
expect writes[t-0].broker = 0 and writes[t-0].outages = 1 and writes[t-0].downSeconds = 52`)
}

func TestProposalsAtEarlierEventsAndAcrossWindows(t *testing.T) {
	run := record(t, "lag 2 orders-0\nproduce orders-0 1\nclock 60s\nhold 0\ncatch-up 2\nclock 2s")
	window := trace.Window{Trace: run}
	history := availability.Measure(run)
	assert.False(t, history.ProposalsAt(0).IsUnanswered("1", "orders-0"))
	assert.True(t, history.ProposalsAt(len(run.Events)-1).IsUnanswered("1", "orders-0"))
	window.Slide()
	history.Slide(window.Trace)
	assert.True(t, history.ProposalsAt(0).IsUnanswered("1", "orders-0"))
}
