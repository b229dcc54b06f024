package diagnosis

// These tests check the warnings against harmful reactions.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWarnings(t *testing.T) {
	const (
		erases  = "Starting broker 4 with an empty disk would erase t-0"
		unclean = "An unclean election of t-0 would discard"
		stop    = "Do not stop or restart broker 1, the last in-sync replica of t-0"
	)
	for _, c := range []struct {
		name    string
		cluster *fixture
		want    []string // how each warning begins
	}{
		{"two in sync", base().add("t", ids{1, 2, 4}, 1, 1, 2), nil},
		{"dead follower", base().add("t", ids{1, 4}, 1, 1), []string{stop}},
		{"lagging follower", base().add("t", ids{1, 2}, 1, 1), []string{stop}},
		{"first follower is being added", base().add("t", ids{1}, 1, 1).move("t", 1, 2), []string{stop}},
		{"election is pending", base().add("t", ids{4, 1}, 4, 4, 1), []string{stop}},
		{"leader outside the assignment", base().add("t", ids{2}, 1, 1), []string{stop}},
		{"two in sync outside the assignment", base().add("t", ids{3}, 1, 1, 2), nil},
		{"leader outside its ISR", base().add("t", ids{1, 2, 3}, 2, 1), []string{stop}},
		{"lone leader that follows elsewhere", base().add("t", ids{1, 2}, 1, 1).add("u", ids{3, 1, 2}, 3, 3, 1),
			[]string{"Stopping another broker, .* can move leaders to broker 1\\.", stop}},
		{"not replicated", base().add("t", ids{1}, 1, 1).prop(minISRKey, "2"), nil},
		{"two last replicas", base().add("t", ids{1, 4}, 1, 1).add("t", ids{2, 4}, 2, 2),
			[]string{"Do not stop or restart brokers 1, 2,"}},
		{"dead last ISR member", base().add("t", ids{4, 1}, -1, 4), []string{erases, unclean}},
		{"all down", brokers().add("t", ids{4, 5}, 4, 4), []string{erases, "Do not wipe or replace broker 5", unclean}},
		{"only copy", base().add("t", ids{4}, -1, 4), []string{"If broker 4 starts with an empty disk"}},
		{"only copy on a failed disk", base().add("t", ids{2}, -1, 2), []string{"If broker 2 starts with an empty"}},
		{"dead non-replica", base().add("t", ids{1, 2}, 1, 1, 2, 4), nil},
		{"marked topic", withTopic().set(marker, ""), []string{"A controller failover or a broker restart can set"}},
		{"deletion has begun", base().add("t", ids{1, 4}, -1, 1).set(marker, ""), nil},
		{"malformed state", withTopic().set(state, "{}"), []string{"Do not restart the controller"}},
		{"lost ID", withTopic().set("/brokers/topics/t", `{"partitions":{"0":[1,2]}}`),
			[]string{"Do not restart the controller"}},
	} {
		report := c.cluster.diagnose(t)
		warnings := report.Findings[0].Warnings
		if report.Warning != "" {
			warnings = append(warnings, report.Warning)
		}
		require.Len(t, warnings, len(c.want), c.name)
		for i, want := range c.want {
			assert.Regexp(t, "^"+want, warnings[i], c.name)
		}
	}
}

// On real brokers whose leader was unreachable for replication, restarting it lost 1,000 acknowledged records
// to an unclean election, and stopping another broker blocked the writes of two more partitions.
func TestUnreachableLeaderWhateverTheSettings(t *testing.T) {
	const key = "unclean.leader.election.enable"
	for _, props := range []map[string]string{nil, {key: "false"}, {key: "true"}} {
		report, err := Diagnose(readDump(t, "leader-unreachable-two-topics"), Options{Language: "en", Props: props})
		require.NoError(t, err)
		assertUsable(t, report)
		assert.Regexp(t, `Do not stop or restart broker 1, .*mail-0.* unclean election`, report.Warning)
		assert.Contains(t, report.Findings[0].Warnings[0], "move leaders to broker 1")
	}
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
	}
}

func TestLostTopicID(t *testing.T) {
	withoutID := func(f *fixture) *fixture {
		return f.add("old", ids{1}, 1, 1).set("/brokers/topics/old", `{"partitions":{"0":[1]}}`)
	}
	const lost = "missingTopicID"
	checkCases(t, []diagnosisCase{
		{"beside a topic with an ID", withoutID(base()), lost},
		{"only topic, protocol 2.7", withoutID(brokers(1)), ""},
		{"only topic, protocol 3.3", withoutID(brokers(1)).set("/feature", `{"version":2}`), lost},
		{"only topic, described with an ID", withoutID(brokers(1)).describe(
			"Topic: old TopicId: XNU-HORwSamZnGMpJfB3hA PartitionCount: 1 ReplicationFactor: 1 Configs: ",
			"Topic: old Partition: 0 Leader: 1 Replicas: 1 Isr: 1"), "missingTopicID"},
	})
}

func TestCancelWithOnlyAddedReplicasInSync(t *testing.T) {
	// Broker 1, the original replica, died after broker 2 had caught up. Broker 9 never started.
	f := brokers(2, 3).add("t", ids{1}, 2, 2).move("t", 2, 9).add("u", ids{3}, 3, 3).move("u", 9)
	assert.Contains(t, f.diagnose(t).Findings[0].Warnings[0], "Do not cancel the reassignment of t-0 (DATA LOSS).")
}

// On real Kafka, this election truncated broker 2 from 20,000 records to the 1,024 that broker 3 had.
func TestUncleanElectionDuringAReassignment(t *testing.T) {
	f := brokers(2, 3).add("t", ids{2, 1}, -1, 1).move("t", 3, 2)
	assert.Contains(t, f.diagnose(t).Findings[0].Warnings[2], "t-0 would pick a replica that is still being copied")
}

// On real Kafka 3.9, writes failed from the start of the reassignment until a new replica caught up.
func TestAddingReplicasUnderACappedMinISR(t *testing.T) {
	single := base().add("t", ids{1}, 1, 1).own(1, "/controller", `{"version":2,"brokerid":1}`)
	assert.Equal(t, "awaitingAddedReplicas belowMinISR[t-0]; reassignment reassigning[t-0]",
		outline(single.move("t", 1, 2, 3).prop(minISRKey, "2").diagnose(t)))
	offline := base().add("t", ids{4}, -1, 4).move("t", 4, 2).prop(minISRKey, "2")
	assert.Equal(t, 1, offline.diagnose(t).Problems(), "the dead leader explains everything")
}
