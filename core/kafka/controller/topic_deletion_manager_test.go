package controller

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// These tests cover topic deletion. Several are ported from Kafka's TopicDeletionManagerTest.

// deletionFixture caches each topic with two online partitions on brokers 1, 2 and 3. No leader or
// ISR is cached.
func deletionFixture(t *testing.T, topics ...string) (*testCluster, *testBroker) {
	cluster, p := stateMachineFixture(t, 1, 2, 3)
	p.controller.config.DeleteTopic = true
	p.controller.activeControllerID = 5
	ctx := p.controller.ctx
	ctx.setAllTopics(setOf(topics...))
	for _, topic := range topics {
		cluster.apply(zk.Op{Kind: zk.Create, Path: "/brokers/topics/" + topic})
		for i, list := range [][]kafka.BrokerID{ids(1, 2, 3), ids(2, 3, 1)} {
			tp := topicPartition(topic, int32(i))
			require.NoError(t, ctx.putAssignment(tp, replicas(list...)))
			ctx.putPartitionState(tp, kafka.OnlinePartition)
			for _, b := range list {
				ctx.putReplicaState(kafka.PartitionReplica{TopicPartition: tp, Replica: b}, kafka.OnlineReplica)
			}
		}
	}
	cluster.clearLogs()
	return cluster, p
}

// transitionTargets returns the target states of the traced transitions, without consecutive
// repeats.
func (cluster *testCluster) transitionTargets() (partitions []kafka.PartitionState, replicas []kafka.ReplicaState) {
	for _, e := range traced[events.PartitionStateChanged](cluster) {
		partitions = append(partitions, e.To)
	}
	for _, e := range traced[events.ReplicaStateChanged](cluster) {
		replicas = append(replicas, e.To)
	}
	return slices.Compact(partitions), slices.Compact(replicas)
}

func TestInitMarksOnlyQueuedTopicsIneligible(t *testing.T) {
	cluster, p := deletionFixture(t, "foo", "bar", "baz")
	for _, path := range []string{
		"/admin",
		"/admin/delete_topics",
		"/admin/delete_topics/foo",
		"/admin/delete_topics/bar",
	} {
		cluster.apply(zk.Op{Kind: zk.Create, Path: path})
	}
	p.controller.ctx.markReassigning(topicPartition("bar", 0), true) // makes the topic ineligible
	p.controller.ctx.markReassigning(topicPartition("baz", 1), true)
	p.runOnThread(func() { require.NoError(t, p.controller.deletionManager.init()) })
	require.Equal(t, setOf("foo", "bar"), p.controller.ctx.topicsToBeDeleted)
	require.Equal(t, setOf("bar"), p.controller.ctx.topicsIneligibleForDeletion)
}

func TestTopicsAreDeletedInOneBatch(t *testing.T) {
	cluster, p := deletionFixture(t, "foo", "bar")
	ctx := p.controller.ctx
	p.runOnThread(func() {
		ctx.queueTopicDeletion([]string{"foo", "bar"})
		require.NoError(t, p.controller.deletionManager.resumeDeletions())
	})
	var all []kafka.PartitionReplica
	for _, topic := range []string{"foo", "bar"} {
		for _, tp := range ctx.partitionsForTopic(topic) {
			require.Equal(t, kafka.NonExistentPartition, ctx.partitionState(tp))
		}
		all = append(all, ctx.replicasForTopic(topic)...)
	}
	require.Len(t, all, 12)
	for _, r := range all {
		require.Equal(t, kafka.ReplicaDeletionStarted, ctx.replicaState(r))
	}
	require.Equal(t, setOf("foo", "bar"), ctx.topicsToBeDeleted)
	require.Equal(t, setOf("foo", "bar"), ctx.topicsWithDeletionStarted)
	require.Empty(t, ctx.topicsIneligibleForDeletion)
	for _, id := range ids(1, 2, 3) {
		stop := func(end string) string {
			return "StopReplica>" + id.String() + " " + strings.Join([]string{
				"bar-0" + end,
				"bar-1" + end,
				"foo-0" + end,
				"foo-1" + end,
			}, "; ")
		}
		stops := filter(cluster.sentTo(id), func(s string) bool {
			return strings.HasPrefix(s, "StopReplica")
		})
		require.Equal(t, []string{stop(" epoch=-2 delete=false"), stop(" epoch=-2 delete=true")}, stops)
	}
	metadata := filter(traced[events.RequestQueued](cluster), func(e events.RequestQueued) bool {
		return e.Owner == state.OwnedByController
	})
	require.Len(t, metadata, 3, "metadata is sent once, one request per broker")

	p.runOnThread(func() {
		require.NoError(t, p.controller.replicaStateMachine.handleStateChanges(all, kafka.ReplicaDeletionSuccessful))
		require.NoError(t, p.controller.deletionManager.resumeDeletions())
	})
	require.Empty(t, ctx.allPartitions())
	for _, r := range all {
		require.Zero(t, ctx.replicaState(r), "%s has a state", r)
	}
	for _, s := range []set[string]{ctx.topicsToBeDeleted, ctx.topicsWithDeletionStarted,
		ctx.topicsIneligibleForDeletion} {
		require.Empty(t, s)
	}
	partitionTargets, replicaTargets := cluster.transitionTargets()
	require.Equal(t, []kafka.PartitionState{kafka.OfflinePartition, kafka.NonExistentPartition}, partitionTargets)
	require.Equal(t, []kafka.ReplicaState{
		kafka.OfflineReplica, kafka.ReplicaDeletionStarted, kafka.ReplicaDeletionSuccessful, kafka.NonExistentReplica,
	}, replicaTargets, "no replica becomes ReplicaDeletionIneligible")
}

func TestDeletionSendsLeaderDuringDelete(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.start(1)
	cluster.createTopic("foo", ids(1), ids(1))
	cluster.createTopic("bar", ids(1), ids(1))
	cluster.clearLogs()
	cluster.apply(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/foo"})
	cluster.apply(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/bar"})
	cluster.run()
	require.Equal(t,
		"UpdateMetadata>1 live=[1]; bar-0 -2/[1]/0 offline=[]; bar-1 -2/[1]/0 offline=[]; foo-0 "+
			"-2/[1]/0 offline=[]; foo-1 -2/[1]/0 offline=[]", cluster.sent[0])
}

func TestDeleteAndRecreateTopic(t *testing.T) {
	cluster, one := sixBrokers(t)
	cluster.do(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/a"})
	require.Equal(t, []string{
		"set /brokers/topics/a/partitions/0/state -1/[2 3]/1",
		"set /brokers/topics/a/partitions/0/state -1/[3]/2",
		"set /brokers/topics/a/partitions/0/state -1/[3]/3",
	}, filter(cluster.stateWrites(), func(s string) bool { return strings.HasPrefix(s, "set") }))
	require.Equal(t, []string{
		"UpdateMetadata>2 live=[1 2 3 4 5 6]; a-0 -2/[1 2 3]/0 offline=[]",
		"StopReplica>2 a-0 epoch=-2 delete=false",
		"StopReplica>2 a-0 epoch=-2 delete=true",
	}, cluster.sentTo(2))
	for _, path := range []string{"/brokers/topics/a", "/admin/delete_topics/a"} {
		_, _, found := cluster.store.Node(path)
		require.False(t, found, path)
	}
	require.Empty(t, one.controller.ctx.allTopics)
	require.Zero(t, one.controller.ctx.offlinePartitionCount)
	cluster.createTopic("a", ids(1, 2, 3))
	require.Equal(t, "1/[1 2 3]/0", cluster.state("a-0"), "created again")
}

func TestDeletionWaitsForADeadBroker(t *testing.T) {
	cluster, _, _, three := threeBrokers(t, "a", ids(1, 3))
	cluster.kill(three)
	cluster.do(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/a"})
	_, _, found := cluster.store.Node("/brokers/topics/a")
	require.True(t, found)
	cluster.start(3)
	_, _, found = cluster.store.Node("/brokers/topics/a")
	require.False(t, found)
	_, _, found = cluster.store.Node("/admin/delete_topics/a")
	require.False(t, found)
}

func TestDeletionRequestsAreDiscardedWhenDisabled(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.start(1, func(c *Config) { c.DeleteTopic = false })
	cluster.createTopic("a", ids(1))
	for _, topic := range []string{"a", "ghost"} {
		cluster.do(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/" + topic})
		_, _, found := cluster.store.Node("/admin/delete_topics/" + topic)
		require.False(t, found, "the deletion request is removed")
	}
	require.Equal(t, "1/[1]/0", cluster.state("a-0"))
}
