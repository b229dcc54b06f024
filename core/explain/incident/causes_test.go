package incident_test

// These tests pin causes that are easy to get wrong.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/incident"
	"controllerscope/headless/testkit/testsize"
)

func TestCauses(t *testing.T) {
	const setup = "cluster brokers=0,1,2,3; broker start 0; until idle; broker start 1; broker start 2; " +
		"broker start 3; until idle; topic create t [1,2]; until idle"
	for _, test := range []struct {
		script   string
		kind     incident.Kind
		blamed   []string // the entities of the commands
		decisive incident.Reason
	}{{
		"zk set /brokers/topics/t garbage; until idle; broker kill 0; until idle; broker kill 1; clock 1m",
		incident.Outage, []string{"/brokers/topics/t", "broker 1"}, incident.Unmanaged,
	}, {
		"config set topics/t min.insync.replicas=1; until idle; config delete topics/t min.insync.replicas; " +
			"until idle; broker kill 2; until idle; config set brokers/<default> min.insync.replicas=2; clock 5s",
		incident.RejectedWrites, []string{"broker 2", "brokers/<default>"}, incident.BelowMinISR,
	}, {
		"broker pause 2; zk expire 2; reassign t-0 [1]; until idle; broker resume 2; until idle; topic delete t; " +
			"until idle; topic create t [2]; clock 5s",
		incident.Outage, []string{"t"}, incident.StrayRejects,
	}, {
		"broker pause 2; zk expire 2; reassign t-0 [1]; until idle; broker resume 2; until idle; topic delete t; " +
			"until idle; topic create t [1,2]; clock 1m",
		incident.ReducedRedundancy, []string{"t"}, incident.StrayRejects,
	}, {
		"produce t-0 5; until idle; broker kill 2; until idle; reassign t-0 [1]; until idle; broker start 2; " +
			"until idle; topic delete t; until idle; topic create t [1]; until idle; produce t-0 2 acks=all; " +
			"until idle; reassign t-0 [2]; clock 1m",
		incident.LostRecords, []string{"t"}, incident.StrayInUse,
	}, {
		`zk delete /controller; until idle; zk set /brokers/topics/t {"version":2,"partitions":{"0":[1,2]}}; ` +
			"zk delete /controller; until idle; broker stop 1; clock 1m",
		incident.Outage, []string{"/brokers/topics/t"}, incident.OtherTopicID,
	}, {
		`zk set /brokers/topics/t/partitions/0/state {"controller_epoch":1,"leader":2,"version":1,"leader_epoch":0,` +
			`"isr":[1,2]}; until idle; zk delete /controller; clock 1m`,
		incident.StaleLeader, []string{"/brokers/topics/t/partitions/0/state"}, incident.EpochNotNewer,
	}, {
		"reassign t-0 [0,1]; until idle; elect preferred t-0; until idle; producer start p t-0 acks=all; clock 2s; " +
			"reassign t-0 [0]; until event.name = ControlRequestSent; broker isolate 0; clock 19s",
		incident.LostRecords, []string{"t-0", "broker 0"}, incident.Unassigned,
	}, {
		`topic create u [1,2,3]; until idle; zk set /brokers/topics/u {"version":1,"partitions":{"0":[1,2]}}; ` +
			"until idle; broker stop 0; until idle; broker stop 2; until idle; broker start 2; until idle; " +
			"producer start p u-0 acks=all; lag 2 u-0; clock 1m",
		incident.StalledWrites, []string{"/brokers/topics/u", "broker 2"}, incident.CheckFails,
	}, {
		"zk lose-reply 0 /brokers/topics/t/partitions/0/state; broker kill 1; clock 5s",
		incident.NoController, []string{"broker 0"}, incident.Reconnecting,
	}, { // the leader of the earlier topic serves clients until it is killed
		`deleteall /brokers/topics/t; until idle; ` +
			`zk create /brokers/topics/t {"version":1,"partitions":{"0":[2,1]}}; ` +
			"until idle; broker kill 1; clock 5s",
		incident.Outage, []string{"zookeeper-shell", "broker 1"}, incident.KeptState,
	}, {
		"decide leader t-0 1; broker crash 1; clock 30s",
		incident.Outage, []string{"broker 1"}, incident.CustomRule,
	}, { // the chosen leader returns and leads, and its next failure is not the choice's fault
		"broker kill 2; until idle; decide leader t-0 2; broker kill 1; until idle; broker start 2; until idle; " +
			"hold 0; broker start 1; clock 1s; broker kill 2; clock 30s",
		incident.Outage, []string{"0.controller", "broker 2"}, incident.NeedsControl,
	}, { // the choice was sound, and the chosen leader fails only later
		"decide leader t-0 2; broker kill 1; clock 5s; broker kill 2; clock 30s",
		incident.Outage, []string{"broker 1", "broker 2"}, incident.NoReplica,
	}, {
		"topic delete t; topic create u [1,2,3]; until idle; broker kill 3; until idle; decide leader u-0 3; " +
			"broker crash 1; clock 30s",
		incident.Outage, []string{"broker 3", "broker 1"}, incident.CustomRule,
	}, {
		"zk set /controller_epoch abc; until idle; broker kill 0; clock 1m",
		incident.NoController, []string{"/controller_epoch", "broker 0"}, incident.Error,
	}, {
		"broker crash 1; broker crash 2; clock 30s; broker start 1; broker start 2; clock 5s",
		incident.Outage, []string{"broker 1", "broker 2"}, incident.NoReplica,
	}, {
		"broker isolate 1; clock 25s; broker reconnect 1; clock 5s; broker kill 2; clock 5s",
		incident.ReducedRedundancy, []string{"broker 2"}, incident.LeftISR,
	}, {
		"config set topics/t min.insync.replicas=4; until idle; produce t-0 broker=2; until idle",
		incident.FailedWrites, []string{"t-0"}, incident.WrongBroker,
	}, {
		"broker kill 2; config set topics/t unclean.leader.election.enable=true; until idle; produce t-0 acks=all; " +
			"until idle; broker kill 1; broker start 2; clock 5s",
		incident.LostRecords, []string{"broker 2", "topics/t", "broker 1"}, incident.UncleanEnabled,
	}, {
		"broker stop 2; clock 5s; net cut 1 2; broker start 2; clock 1m; broker kill 1; clock 20s",
		incident.Outage, []string{"broker 2", "broker 1", "broker 1"}, incident.NoneInSync,
	}, {
		"broker kill 2; clock 2s; broker kill 1; clock 2s; broker start 2; clock 2s; broker pause 0; " +
			"config set topics/t unclean.leader.election.enable=true broker=3; clock 10s",
		incident.Outage, []string{"broker 2", "broker 1", "broker 0"}, incident.NeedsControl,
	}, {
		"broker kill 2; config set topics/t min.insync.replicas=1; clock 2s; " +
			"config set brokers/<default> min.insync.replicas=2; clock 2s; " +
			"config delete topics/t min.insync.replicas; clock 5s",
		incident.RejectedWrites, []string{"broker 2", "brokers/<default>", "topics/t"}, incident.BelowMinISR,
	}, {
		"broker stop 2; clock 2s; lag 2 t-0; broker start 2; clock 1m; catch-up 2; clock 5s",
		incident.ReducedRedundancy, []string{"broker 2", "broker 2"}, incident.LeftISR,
	}, {
		"config set topics/t min.insync.replicas=2; broker crash 3; reassign t-0 [0,3]; clock 2s; broker kill 2; " +
			"clock 2s; reassign cancel t-0; clock 5s",
		incident.RejectedWrites, []string{"topics/t", "broker 2", "t-0"}, incident.BelowMinISR,
	}, {
		"config set topics/t min.insync.replicas=2; reassign t-0 [0,3]; until idle; broker kill 3; clock 5s",
		incident.RejectedWrites, []string{"topics/t", "broker 3"}, incident.BelowMinISR,
	}, {
		"zk lose-quorum; broker crash 2; clock 10s; zk regain-quorum; clock 30s",
		incident.StalledWrites, []string{"ZooKeeper", "broker 2"}, incident.AwaitsFollower,
	}, {
		"producer start p t-0 acks=0; clock 2s; zk lose-quorum; topic delete t; clock 20s; zk regain-quorum; clock 20s",
		incident.LostRecords, []string{"t"}, incident.Unconfirmed,
	}, {
		"zk expire 2; clock 10s; broker crash 2; clock 30s",
		incident.ReducedRedundancy, []string{"broker 2"}, incident.LeftISR,
	}, {
		"broker pause 1; clock 5s; broker kill 1; clock 5s",
		incident.Outage, []string{"broker 1"}, incident.AwaitsExpiry,
	}, {
		"net cut 0 1; clock 1s; reassign t-0 [2,3]; clock 20s",
		incident.StalledWrites, []string{"broker 0", "t-0"}, incident.AwaitsFollower,
	}, {
		"zk lose-quorum; topic create u [1]; clock 40s",
		incident.BlockedRequest, []string{"ZooKeeper"}, incident.NoQuorum,
	}, {
		"broker isolate 0; topic create u [1]; clock 40s; broker reconnect 0; clock 5s",
		incident.RefusedRequest, []string{"broker 0", "u"}, incident.Error,
	}, {
		"hold 0; zk create /admin/delete_topics/u; clock 2s; zk lose-quorum; release 0; clock 2s; " +
			"zk regain-quorum; clock 5s",
		incident.RefusedRequest, []string{"/admin/delete_topics/u"}, incident.NoPartition,
	}, {
		"producer start p t-0; clock 6s; zk cut 1; clock 30s; zk lose-quorum; clock 2s; zk regain-quorum; clock 10s",
		incident.LostRecords, []string{"broker 1"}, incident.Unreplicated,
	}, {
		"zk lose-quorum; clock 5s; lag 2 t-0; clock 2s; catch-up 2; clock 3s",
		incident.StalledWrites, []string{"broker 2"}, incident.AwaitsFollower,
	}, {
		"broker pause 2; clock 5s; hold net.2>1.fetch; clock 2s; release net.2>1.fetch; clock 25s",
		incident.StalledWrites, []string{"broker 2"}, incident.AwaitsFollower,
	}, {
		"hold net.2>1.fetch; clock 2s; lag 2 t-0; clock 2s; release net.2>1.fetch; clock 5s",
		incident.StalledWrites, []string{"net.2>1.fetch", "broker 2"}, incident.AwaitsFollower,
	}, {
		"producer start p t-0; clock 2s; net cut 1 2; clock 1s; lag 2 t-0; clock 1s; net heal 1 2; clock 15s; " +
			"broker kill 1; clock 5s",
		incident.LostRecords, []string{"broker 1", "broker 2", "broker 1"}, incident.Unreplicated,
	}, {
		"zk cut 1; clock 10s; broker pause 1; clock 1s; zk heal 1; clock 10s",
		incident.ReducedRedundancy, []string{"broker 1", "broker 1"}, incident.LeftISR,
	}, {
		"broker kill 2; clock 2s; hold 0; broker start 2; clock 5s; net cut 1 2; clock 5s",
		incident.ReducedRedundancy, []string{"broker 2", "0.controller"}, incident.Fenced,
	}, { // the cut keeps the broker from learning that its session has expired
		"broker pause 1; clock 30s; zk cut 1; broker resume 1; clock 30s",
		incident.StaleLeader, []string{"broker 1", "broker 1"}, incident.NotDeposed,
	}, {
		"broker kill 2; until idle; topic delete t; clock 1m; hold 0; clock 2s; release 0; clock 1m",
		incident.BlockedDeletion, []string{"broker 2", "t"}, incident.AwaitsReplicas,
	}, {
		"broker kill 1; broker kill 2; until idle; zk lose-quorum; clock 2s; zk regain-quorum; clock 1m",
		incident.Outage, []string{"broker 1", "broker 2"}, incident.NoReplica,
	}, {
		"broker isolate 2; clock 2s; topic delete t; clock 25s; zk expire 1; clock 1m; broker reconnect 2; clock 30s",
		incident.BlockedDeletion, []string{"broker 2", "t"}, incident.AwaitsReplicas,
	}, {
		"broker kill 2; until idle; topic delete t; clock 1m; hold 0; broker start 2; clock 2s; release 0; clock 5s",
		incident.BlockedDeletion, []string{"broker 2", "t", "0.controller"}, incident.AwaitsReplicas,
	}, {
		"hold 1.zk-reinit; zk expire 1; clock 30s",
		incident.StaleLeader, []string{"1.zk-reinit", "broker 1"}, incident.NotDeposed,
	}, {
		"hold 1.shutdown; broker stop 1; clock 60s",
		incident.BlockedShutdown, []string{"1.shutdown", "broker 1"}, incident.Command,
	}, { // it has closed its sockets, so it is not a stale leader
		"hold 1; broker stop 1; clock 20s",
		incident.BlockedShutdown, []string{"1.controller", "broker 1"}, incident.Command,
	}, {
		"zk lose-quorum; clock 2s; logdir fail 2; clock 20s",
		incident.StalledWrites, []string{"ZooKeeper", "broker 2"}, incident.AwaitsFollower,
	}, {
		"hold net.admin>0.api; topic delete t; clock 20s",
		incident.BlockedRequest, []string{"net.admin>0.api", "t"}, incident.Command,
	}, {
		"broker kill 2; until idle; hold 0; topic delete t; clock 2s; release 0; clock 10m",
		incident.BlockedDeletion, []string{"broker 2", "t"}, incident.AwaitsReplicas,
	}, { // the producer learns of the new leader long before its requests time out
		"producer start p t-0 acks=1 metadata.max.age.ms=5000; clock 2500ms; broker pause 1; clock 45s",
		incident.StalledWrites, []string{"broker 1"}, incident.AwaitsResponse,
	}, { // it asks the paused broker for the new leader
		"topic create u [1,2,3]; until idle; producer start p u-0; clock 2500ms; broker pause 2; clock 5s; " +
			"broker kill 1; clock 30s",
		incident.StalledWrites, []string{"broker 2", "broker 1"}, incident.LeaderUnknown,
	}, { // neither of the next two stalls is any longer for the second command
		"producer start p t-0; clock 2500ms; hold net.producer-p>1.produce; clock 2s; reassign t-0 [2,3]; clock 10s; " +
			"release net.producer-p>1.produce; clock 5s",
		incident.StalledWrites, []string{"net.producer-p>1.produce"}, incident.Command,
	}, {
		"topic create u [1,2,3]; topic delete t; until idle; broker pause 2; clock 3s; broker kill 3; clock 5s",
		incident.StalledWrites, []string{"broker 2"}, incident.AwaitsFollower,
	}, { // the pause is over long before the controller has anything to do
		"broker pause 0; zk lose-quorum; clock 100ms; broker resume 0; clock 10s; zk regain-quorum; clock 30s",
		incident.NoController, []string{"ZooKeeper"}, incident.NoQuorum,
	}, { // the leader of the earlier topic serves clients until it has to wait for its follower
		"deleteall /brokers/topics/t; until idle; kafka-topics --zookeeper localhost:2181 --create --topic t " +
			"--replica-assignment 1:2; clock 5s; broker crash 2; clock 5s",
		incident.Outage, []string{"zookeeper-shell", "broker 2"}, incident.KeptState,
	}} {
		p := plan{setup: strings.ReplaceAll(setup+"; "+test.script, "; ", "\n")}
		isOtherKind := func(i incident.Incident) bool { return i.Kind != test.kind }
		incidents := slices.DeleteFunc(p.run(t).incidents, isOtherKind)
		require.NotEmpty(t, incidents, test.script)
		last := incidents[len(incidents)-1]
		if i := slices.IndexFunc(incidents, func(i incident.Incident) bool { return i.Producer == "p" }); i >= 0 {
			last = incidents[i] // rather than the partition's own stall
		}
		var blamed []string
		for _, link := range last.Cause.Commands() {
			blamed = append(blamed, link.Command.Entity)
		}
		assert.Equal(t, test.blamed, blamed, test.script)
		assert.Equal(t, test.decisive, last.Decisive.Reason, test.script)
	}
}

func TestAcceptedRequestIsBlamedOnlyUntilItsBrokerIsDeposed(t *testing.T) {
	const (
		setup = "cluster brokers=0,1,2; broker start 0; until idle; broker start 1; broker start 2; until idle; " +
			"topic create t [1,2]; until idle; decide request accept; "
		confirm = "request leader-and-isr 1 t-0 [1,2] 0 0; until idle; "
		isolate = "producer start p t-0 acks=1; play 3s; broker isolate 1; play 30s; broker reconnect 1; play 20s"
	)
	for script, isBlamed := range map[string]bool{
		confirm + isolate: false,
		confirm + "topic delete t; until idle; topic create t [1,2]; until idle; " + isolate:     false,
		"request leader-and-isr 2 t-0 [2,1] 0 0; until idle; produce t-0 3 broker=2; until idle": true,
	} {
		incidents := plan{setup: strings.ReplaceAll(setup+script, "; ", "\n")}.run(t).incidents
		i := slices.IndexFunc(incidents, func(i incident.Incident) bool { return i.Kind == incident.LostRecords })
		require.GreaterOrEqual(t, i, 0, script)
		cause := incidents[i].Cause
		isCustom := func(link incident.Link) bool { return link.Reason == incident.CustomRule }
		assert.Equal(t, isBlamed, slices.ContainsFunc(cause, isCustom), script)
		if !isBlamed {
			require.Len(t, cause.Commands(), 1, script)
			assert.Equal(t, "IsolateBroker", cause.Commands()[0].Name, script)
		}
	}
}

func TestEachDirectRequestIsBlamedForItsOwnEffect(t *testing.T) {
	r := plan{setup: `cluster brokers=0
broker start 0
until idle
zk delete /controller
zk create /controller {"version":1,"brokerid":9,"timestamp":"1"}
clock 1m`}.run(t)
	require.Len(t, r.incidents, 1)
	commands := r.incidents[0].Cause.Commands()
	assert.Contains(t, r.trace.Text(commands[len(commands)-1].Command), "create")
}

// A child of /brokers/ids that is not a number makes every BrokerChange event fail.
func TestViolationContinuesWhileItHolds(t *testing.T) {
	const script = "cluster brokers=0\nbroker start 0\nuntil idle\nzk create /brokers/ids/abc x\nuntil idle\nclock 1m\n"
	for repair, continues := range map[string]bool{"": true, "zk delete /brokers/ids/abc\nclock 1s": false} {
		incidents := plan{setup: script + repair}.run(t).incidents
		require.Len(t, incidents, 1)
		assert.Equal(t, incident.Malfunction, incidents[0].Kind)
		assert.Equal(t, continues, incidents[0].Continuing, repair)
	}
}

func TestASingleFaultIsNeverUnexplained(t *testing.T) {
	const setup = "cluster brokers=0,1,2; broker start 0; until idle; broker start 1; broker start 2; until idle; " +
		"topic create t [1,2,0] [0,1,2]; until idle; producer start app t-0 acks=all; clock 2s; "
	var singles []string
	for _, broker := range []string{"0", "1", "2"} {
		for _, fault := range []string{
			"broker crash B", "broker kill B", "broker stop B", "broker pause B", "broker isolate B", "zk cut B",
			"zk expire B", "broker power-loss B 4", "logdir fail B", "hold B", "hold zk.B", "hold client.B",
			"hold net.B>1.fetch", "hold net.0>B", "hold net.producer-app>B.produce", "request shutdown B",
			"zk delete /brokers/ids/B", "request leader-and-isr B t-0 [B] 1 9",
		} {
			singles = append(singles, strings.ReplaceAll(fault, "B", broker))
		}
	}
	singles = append(singles, "net cut 1 2", "lag 2 t-0", "zk lose-quorum", "zk delete /controller",
		"zk set /controller_epoch 9", "zk set /brokers/topics/t/partitions/0/state garbage",
		`zk set /brokers/topics/t/partitions/0/state {"controller_epoch":1,"leader":0,"leader_epoch":1,"isr":[1]}`+
			"; until idle",
		"elect preferred t-0; until event.name = RecordQueued; delay net.producer-app>1.produce 20s")
	for _, fault := range testsize.Sample(singles) {
		p := plan{setup: strings.ReplaceAll(setup+fault+"; clock 70s", "; ", "\n")}
		for _, i := range p.run(t).incidents {
			assert.True(t, i.Cause.IsKnown(), "%s: %s", fault, describe(i))
		}
	}
}

func TestAFaultIsNotBlamedForBeingActive(t *testing.T) {
	r := plan{setup: strings.ReplaceAll("cluster brokers=0,1,2; broker start 0; until idle; broker start 1; "+
		"broker start 2; until idle; topic create t [0,1]; until idle; hold 2.config; "+
		"zk set /controller_epoch 0; until idle; clock 5s", "; ", "\n")}.run(t)
	require.True(t, r.has(incident.Incident{Key: incident.Key{
		Kind: incident.Malfunction, Subject: "controller-epoch-monotonic",
	}}))
	for _, i := range r.incidents {
		assert.NotContains(t, describe(i), "Hold")
	}
}

func TestNothingIsReportedThatDidNotHappen(t *testing.T) {
	const setup = "broker start 0; until idle; broker start 1; broker start 2; topic create t [1,2]; until idle; "
	for script, kind := range map[string]incident.Kind{
		// The records wait for over a second, but acknowledgments keep coming.
		"latency 1 0ms 20ms; latency 2 0ms 20ms; producer start p t-0 acks=all every=10ms; " +
			"clock 3s; hold net.2>1.fetch; clock 300ms; release net.2>1.fetch; clock 3s": incident.StalledWrites,
		// The request has arrived before the hold.
		"hold 0; reassign t-0 [0,1]; clock 5s; hold net.admin>0.api; clock 5s": incident.BlockedRequest,
	} {
		for _, i := range (plan{setup: strings.ReplaceAll(setup+script, "; ", "\n")}).run(t).incidents {
			assert.NotEqual(t, kind, i.Kind, script)
		}
	}
}

func TestAFollowerDoesNotStallWritesWithAcksOne(t *testing.T) {
	r := plan{setup: strings.ReplaceAll("broker start 0; until idle; broker start 1; broker start 2; "+
		"topic create t [1,2]; until idle; producer start p t-0; clock 2500ms; hold net.producer-p>1.produce; "+
		"clock 5s; broker pause 2; clock 2s; broker resume 2; clock 5s", "; ", "\n")}.run(t)
	i := slices.IndexFunc(r.incidents, func(i incident.Incident) bool { return i.Producer == "p" })
	require.GreaterOrEqual(t, i, 0)
	commands := r.incidents[i].Cause.Commands()
	require.Len(t, commands, 1)
	assert.Equal(t, "net.producer-p>1.produce", commands[0].Command.Entity)
}

func TestAHandoverDoesNotSplitAPartialOutage(t *testing.T) {
	// Broker 1 is replaced after 18 s, and names itself as the leader from then on.
	for _, handover := range []string{
		"broker stop 2",
		"config set topics/t min.insync.replicas=2; broker stop 2",
		"producer start p u-0; broker stop 2",
		"hold 0; broker kill 2; clock 300ms; release 0",
	} {
		r := plan{setup: strings.ReplaceAll("broker start 0; until idle; broker start 1; broker start 2; until idle; "+
			"topic create t [1,2,0]; topic create u [0]; until idle; broker isolate 1; clock 60s; "+handover+
			"; clock 10s", "; ", "\n")}.run(t)
		isOther := func(i incident.Incident) bool { return i.Kind != incident.PartialOutage }
		found := slices.DeleteFunc(r.incidents, isOther)
		require.Len(t, found, 1, handover)
		assert.True(t, found[0].Continuing, handover)
		assert.Equal(t, "0", found[0].Broker, handover)
		assert.InDelta(t, 52_000, found[0].DurationMS(), 1000, handover)
	}
}
