package diagnosis

// These tests check that remedies warn about, or avoid, the loss of records and topic IDs.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/dump"
	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
	"controllerscope/core/zk/zktree"
)

func TestRemediesThatCanLoseDataSaySo(t *testing.T) {
	ghost := string(brokers(4).nodes["/brokers/ids/4"].Data)
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    string // the remedies of all findings; those that can lose data are marked
	}{
		{"dead follower", base().add("t", ids{1, 4}, 1, 1), "start move"},
		{"dead last ISR member", base().add("t", ids{4, 1}, -1, 4), "startWithData! electUnclean!"},
		{"other copy is down too", base().add("t", ids{4, 5}, -1, 4), "startWithData! startThenElect!"},
		{"only copy", base().add("t", ids{4}, -1, 4), "startWithData! replaceEmpty!"},
		{"all down", brokers().add("t", ids{1, 2}, 2, 2), "startAll! startThenElect!"},
		{"failed disk", base().add("t", ids{2, 3}, -1, 2), "checkDisks failoverIfIntact restartIntact! electUnclean!"},
		{"failed disk and dead follower", base().add("t", ids{2, 4}, -1, 2),
			"checkDisks failoverIfIntact restartIntact! startThenElect! startWithData!"},
		{"lagging follower", base().add("t", ids{1, 2}, 1, 1).add("t", ids{3, 2}, 3, 3), "restart failover"},
		{"lagging follower that leads alone elsewhere",
			base().add("t", ids{1, 2}, 1, 1).add("t", ids{3, 2}, 3, 3).add("u", ids{2}, 2, 2), "restart! failover"},
		{"stale registration", base().set("/brokers/ids/4", ghost).add("t", ids{4, 1}, 4, 4, 1), "deregister!"},
		{"empty ISR", base().add("t", ids{1, 2}, -1), "electUnclean!"},
		{"config", withTopic().set("/config/topics/t", redacted), "restore resetConfig!"},
		{"config value", withTopic().config("topics/t", "retention.ms", "x"), "restore removeConfig!"},
	} {
		var got []string
		for _, finding := range c.cluster.diagnose(t).Findings {
			for _, remedy := range finding.Remedies {
				got = append(got, remedy.Kind+map[bool]string{true: "!"}[remedy.LosesData])
			}
		}
		assert.Equal(t, c.want, strings.Join(got, " "), c.name)
	}
}

func TestEmptyDiskWarningSuggestsAnElectionOnlyWithAnotherCopy(t *testing.T) {
	warnings := func(f *fixture) string { return strings.Join(f.diagnose(t).Findings[0].Warnings, "") }
	const want = "If its disk is lost, an unclean election must come before its restart."
	assert.Contains(t, warnings(base().add("t", ids{4, 1}, -1, 4)), want)
	assert.Contains(t, warnings(base().add("t", ids{4, 5}, -1, 4)), want)
	assert.Contains(t, warnings(brokers().add("t", ids{4, 5}, 4, 4)), want)
	only := warnings(base().add("t", ids{4}, -1, 4))
	assert.Contains(t, only, "If broker 4 starts with an empty disk")
	assert.NotContains(t, only, "unclean")
	assert.Empty(t, warnings(base().add("t", ids{4, 1}, 1, 1)))
}

func TestDownBrokerThatMayHoldTheOnlyCopyNeedsItsData(t *testing.T) {
	const warning = "Do not wipe or replace broker 4, which may hold the only surviving copy of t-0 (DATA LOSS)."
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    bool
	}{
		{"the in-sync disk may have failed", base().add("t", ids{2, 4}, -1, 2), true},
		{"the in-sync broker is down", base().add("t", ids{5, 4}, -1, 5), true},
		{"no replica is in sync", base().add("t", ids{2, 4}, -1), true},
		{"there is a leader", base().add("t", ids{2, 4}, 2, 2), false},
		{"an in-sync replica only awaits its election", base().add("t", ids{5, 2, 4}, 5, 5, 2), false},
		{"the topic is being deleted", base().add("t", ids{2, 4}, -1, 2).set(marker, ""), false},
	} {
		findings := c.cluster.diagnose(t).Findings
		finding := filter(findings, func(f Finding) bool { return slices.Contains(f.Brokers, 4) })[0]
		assert.Equal(t, c.want, strings.Contains(strings.Join(finding.Warnings, ""), warning), c.name)
		if c.want {
			assert.Regexp(t, `4 comes? back with all`, finding.Remedies[0].Precondition, c.name)
			assert.True(t, finding.Remedies[0].LosesData, c.name)
		}
	}
}

func TestLostTopicIDRulesOutFailoversAndRestarts(t *testing.T) {
	withoutID := func(f *fixture) *fixture {
		return f.add("old", ids{1}, 1, 1).set("/brokers/topics/old", `{"partitions":{"0":[1]}}`)
	}
	const lost = "missingTopicID: findID"
	checkCases(t, []diagnosisCase{
		{"lagging follower", withoutID(base().add("t", ids{1, 2, 3}, 1, 1)),
			"followerLags[1] underReplicated[t-0]: restoreIDFirst; " + lost},
		{"deletion", withoutID(withTopic().set(marker, "")),
			"deletionPending stuckDeletion[t-0] (loading): restoreIDFirst checkReplicas; " + lost},
		{"no controller", withoutID(base().set("/controller", `{"brokerid":1}`)),
			"controllerPersistent: restoreIDFirst; " + lost},
		{"epoch", withoutID(base().set("/controller_epoch", "x")), lost + "; badEpoch: restoreIDFirst"},
		{"edited assignment", withoutID(base().add("t", ids{2}, 1, 1)),
			"assignmentEdited invalidISR[t-0]: restoreIDFirst; " + lost},
		{"topic removed by hand", withoutID(brokers(1).add("a", ids{1}, 1, 1)).config("topics/t", "retention.ms", "1").
			describe(partitionT), lost + "; topicRemoved: restoreIDFirst; notDescribed:"},
		{"dead broker", withoutID(base().add("t", ids{1, 4}, 1, 1)),
			"brokerDown[4] underReplicated[t-0]: start=worked move=worked; " + lost},
		{"only topic, protocol 2.7", withoutID(brokers(1)), ""},
		{"only topic, protocol 3.3", withoutID(brokers(1)).set("/feature", `{"version":2}`), lost},
		{"only topic, described with an ID", withoutID(brokers(1)).describe(
			"Topic: old TopicId: XNU-HORwSamZnGMpJfB3hA PartitionCount: 1 ReplicationFactor: 1 Configs: ",
			"Topic: old Partition: 0 Leader: 1 Replicas: 1 Isr: 1"), "missingTopicID: restoreID"},
	})
}

func TestCancelWithOnlyAddedReplicasInSync(t *testing.T) {
	// Broker 1, the original replica, died after broker 2 had caught up. Broker 9 never started.
	moving := func() *fixture {
		return brokers(2, 3).add("t", ids{1}, 2, 2).move("t", 2, 9).add("u", ids{3}, 3, 3).move("u", 9)
	}
	report := moving().diagnose(t)
	assert.Contains(t, report.Findings[0].Warnings[0], "Do not cancel the reassignment of t-0 (DATA LOSS).")
	assert.NotContains(t, remedyOf(t, report, "cancel").Commands[0], `"t"`)

	for script, want := range map[string]string{
		"reassign cancel t-0": "problems discardedReplicas offline",
		"reassign cancel u-0": "ok",
	} {
		assert.Equal(t, want, outlinePrediction(moving().predict(t, script)), script)
	}
}

// On real Kafka, this election truncated broker 2 from 20,000 records to the 1,024 that broker 3 had.
func TestUncleanElectionDuringAReassignment(t *testing.T) {
	moving := func() *fixture {
		return brokers(2, 3).add("t", ids{2, 1}, -1, 1).move("t", 3, 2).prop(minISRKey, "1")
	}
	assert.Contains(t, moving().diagnose(t).Findings[0].Warnings[1],
		"t-0 would pick a replica that is still being copied")
	assert.Equal(t, "problems uncleanElection", outlinePrediction(moving().predict(t, "elect unclean t-0")))
	assert.Equal(t, "ok", outlinePrediction(moving().predict(t, "broker start 1")))
}

// On real Kafka 3.9, writes failed from the start of the reassignment until a new replica caught up.
func TestAddingReplicasUnderACappedMinISR(t *testing.T) {
	single := func() *fixture {
		return base().add("t", ids{1}, 1, 1).own(1, "/controller", `{"version":2,"brokerid":1}`)
	}
	const grow = "reassign t-0 [1,2,3]"
	assert.Equal(t, "problems addedReplicas", outlinePrediction(single().prop(minISRKey, "2").predict(t, grow)))
	assert.Equal(t, "cannotTell cappedMinISR", outlinePrediction(single().predict(t, grow)))
	assert.Equal(t, "ok", outlinePrediction(single().prop(minISRKey, "1").predict(t, grow)))
	assert.Equal(t, "awaitingAddedReplicas belowMinISR[t-0]: lowerMinISR=worked watch; "+
		"reassignment reassigning[t-0]: watch cancel=worked",
		outline(single().move("t", 1, 2, 3).prop(minISRKey, "2").diagnose(t)))
	offline := base().add("t", ids{4}, -1, 4).move("t", 4, 2).prop(minISRKey, "2")
	assert.Equal(t, 1, offline.diagnose(t).Problems(), "the dead leader explains everything")
}

func TestDeletionMatchesOnlyItsOwnTopic(t *testing.T) {
	f := base().add("a.b", ids{1, 2}, 1, 1, 2).move("a.b", 1, 3).set("/admin/delete_topics/a.b", "").
		add("a-b", ids{1}, 1, 1)
	remedy := remedyOf(t, f.diagnose(t), "unblockDeletion")
	assert.Contains(t, remedy.Commands[len(remedy.Commands)-1], `--delete --topic 'a\.b'`)
	s, err := decodeCluster(f.dump().Tree, nil).simulate(remedy.Script)
	require.NoError(t, err)
	defer s.Close()
	require.NoError(t, s.Finish())
	assert.Equal(t, []string{"a-b", "healthy"}, sortedKeys(s.observe().topics))
}

func TestRaisedEpochCoversElectionsThatChangedNoPartition(t *testing.T) {
	// Eight elections left epoch 8 at version 8, and the edit that broke the znode made that 9.
	f := base().set("/controller_epoch", "x")
	node := f.nodes["/controller_epoch"]
	node.Version = 9
	f.nodes[node.Path] = node
	assert.Equal(t, `zookeeper-shell.sh "$ZK" set /controller_epoch 10`,
		remedyOf(t, f.diagnose(t), "raiseEpoch").Commands[0])
}

// A broker whose session expires while it creates a log marks the partition offline, and rejects
// StopReplica until it restarts.
func TestStuckDeletionAmongLiveBrokersNeedsARestart(t *testing.T) {
	const stuck = `broker start 0
until idle
broker start 1
broker start 2
until idle
broker pause 1
topic create t 1x3
clock +1s
zk expire 1
broker resume 1
clock +10s
topic delete t
until idle
`
	diagnoseAfter := func(script string) *Report {
		store := zkmem.New(zkmem.Options{})
		run, err := scenario.Start(scenario.Inputs{Script: script}, scenario.Options{Store: store})
		require.NoError(t, err)
		defer run.Close()
		require.NoError(t, run.Finish())
		report, err := Diagnose(dump.Dump{Tree: zktree.FromWalk(store.Walk)}, Options{Language: "en"})
		require.NoError(t, err)
		return report
	}
	const want = "deletionPending stuckDeletion[t-0] (loading): failover checkReplicas"
	assert.Equal(t, want, outline(diagnoseAfter(stuck)))
	assert.Equal(t, want, outline(diagnoseAfter(stuck+"zk delete /controller\nuntil idle\n")))
	assert.Empty(t, outline(diagnoseAfter(stuck+"broker stop 1\nuntil idle\nbroker start 1\nuntil idle\n")))
}
