package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests cover the controller cache. Many are ported from Kafka's ControllerContextTest.

func emptyContext(t *testing.T) *controllerContext {
	return newContext(newTracer(&testBroker{cluster: newTestCluster(t), id: 1}, "1"), kafka.Sorted)
}

// populatedContext returns a cache with three live brokers and partitions and B-0.
func populatedContext(t *testing.T) *controllerContext {
	ctx := emptyContext(t)
	for _, id := range ids(1, 2, 3) {
		ctx.addLiveBrokers([]liveBroker{{Broker: kafka.Broker{ID: id}, epoch: 1}})
	}
	for tp, list := range map[kafka.TopicPartition][]kafka.BrokerID{
		topicPartition("A", 0): ids(1, 2, 3),
		topicPartition("A", 1): ids(2, 3, 1),
		topicPartition("B", 0): ids(3, 1, 2),
	} {
		require.NoError(t, ctx.putAssignment(tp, replicas(list...)))
	}
	return ctx
}

func ledBy(leader kafka.BrokerID, isr ...kafka.BrokerID) kafka.Leadership {
	return kafka.Leadership{LeaderAndIsr: kafka.LeaderAndIsr{Leader: leader, ISR: isr}}
}

func liveBrokers(ids ...kafka.BrokerID) []liveBroker {
	var out []liveBroker
	for _, id := range ids {
		out = append(out, liveBroker{Broker: kafka.Broker{ID: id}, epoch: int64(10 + id)})
	}
	return out
}

func TestPutAssignmentReplacesPrevious(t *testing.T) {
	ctx := populatedContext(t)
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), replicas(4)))
	require.Equal(t, kafka.ReplicaAssignment{Replicas: ids(4)}, ctx.assignment(topicPartition("A", 0)))
	odd := kafka.ReplicaAssignment{Replicas: ids(3), Adding: ids(1), Removing: ids(2)}
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), odd))
	require.Equal(t, odd, ctx.assignment(topicPartition("A", 0)))
}

func TestUnknownPartitionHasNoReplicas(t *testing.T) {
	ctx := populatedContext(t)
	require.Empty(t, ctx.assignment(topicPartition("NONEXISTENT", 0)).Replicas)
	require.Empty(t, ctx.assignment(topicPartition("A", 100)).Replicas)
}

func TestUnknownPartitionHasEmptyAssignment(t *testing.T) {
	ctx := populatedContext(t)
	require.Equal(t, kafka.ReplicaAssignment{}, ctx.assignment(topicPartition("NONEXISTENT", 0)))
	require.Equal(t, kafka.ReplicaAssignment{}, ctx.assignment(topicPartition("A", 100)))
	require.False(t, ctx.isAssigned(topicPartition("A", 100)))
}

func TestUnknownTopicHasNoPartitions(t *testing.T) {
	require.Empty(t, populatedContext(t).partitionsForTopic("NONEXISTENT"))
}

func TestPartitionsForTopic(t *testing.T) {
	ctx := populatedContext(t)
	require.Equal(t, []kafka.TopicPartition{topicPartition("A", 0), topicPartition("A", 1)},
		ctx.partitionsForTopic("A"))
	require.Equal(t, ids(1, 2, 3), ctx.assignment(topicPartition("A", 0)).Replicas)
	require.Equal(t, ids(2, 3, 1), ctx.assignment(topicPartition("A", 1)).Replicas)
}

func TestAssignmentTargetAndReassignTo(t *testing.T) {
	for _, c := range []struct {
		a           kafka.ReplicaAssignment
		target      []kafka.BrokerID
		reassigning bool
	}{
		{
			kafka.ReplicaAssignment{
				Replicas: ids(1, 2, 3, 4, 5, 6),
				Adding:   ids(2, 3, 4),
				Removing: ids(1, 5, 6),
			},
			ids(2, 3, 4),
			true,
		},
		{kafka.ReplicaAssignment{Replicas: ids(1, 2, 3, 4), Removing: ids(1, 4)}, ids(2, 3), true},
		{kafka.ReplicaAssignment{Replicas: ids(1, 2, 3, 4), Adding: ids(4), Removing: ids(2)}, ids(1, 3, 4), true},
		{replicas(1, 2, 3, 4, 5, 6), ids(1, 2, 3, 4, 5, 6), false},
	} {
		require.Equal(t, c.target, c.a.Target())
		require.Equal(t, c.reassigning, c.a.IsReassigning())
	}
	for _, c := range []struct{ from, to, replicas, adding, removing []kafka.BrokerID }{
		{ids(1, 2, 3, 4), ids(4, 2, 5, 3), ids(4, 2, 5, 3, 1), ids(5), ids(1)},
		{ids(1, 2, 3), ids(4, 5, 6), ids(4, 5, 6, 1, 2, 3), ids(4, 5, 6), ids(1, 2, 3)},
		{ids(1, 2, 3), ids(3, 1, 2), ids(3, 1, 2), nil, nil},
	} {
		got := replicas(c.from...).ReassignTo(c.to)
		require.True(t,
			got.Equal(kafka.ReplicaAssignment{Replicas: c.replicas, Adding: c.adding, Removing: c.removing}), "%v", got)
		require.Equal(t, c.to, got.Target())
		require.Equal(t, len(c.adding) > 0, got.IsReassigning(), "reordering is not a reassignment")
	}
}

func TestPreferredReplicaImbalanceCount(t *testing.T) {
	ctx := emptyContext(t)
	for _, tp := range []kafka.TopicPartition{topicPartition("A", 0), topicPartition("A", 1), topicPartition("B", 0)} {
		require.NoError(t, ctx.putAssignment(tp, replicas(1, 2, 3)))
		require.Equal(t, 0, ctx.preferredReplicaImbalanceCount, "partitions without a leader are not counted")
	}
	require.NoError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(1, 1, 2, 3)))
	require.NoError(t, ctx.putLeadership(topicPartition("A", 1), ledBy(2, 2, 3, 1)))
	require.NoError(t, ctx.putLeadership(topicPartition("B", 0), ledBy(3, 3, 1, 2)))
	require.Equal(t, 2, ctx.preferredReplicaImbalanceCount)
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), replicas(2, 3, 1)))
	require.NoError(t, ctx.putAssignment(topicPartition("A", 1), replicas(2, 3, 1)))
	require.Equal(t, 2, ctx.preferredReplicaImbalanceCount)
	ctx.queueTopicDeletion([]string{"A"})
	require.Equal(t, 1, ctx.preferredReplicaImbalanceCount)
	ctx.queueTopicDeletion([]string{"A"})
	require.Equal(t, 0, ctx.preferredReplicaImbalanceCount, "queuing twice subtracts twice, as in Kafka")
	ctx.removeTopic("A")
	ctx.removeTopic("B")
	require.Equal(t, -1, ctx.preferredReplicaImbalanceCount)
}

func TestImbalanceDuringReassignment(t *testing.T) {
	ctx := emptyContext(t)
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), kafka.ReplicaAssignment{
		Replicas: []kafka.BrokerID{4, 1},
		Adding:   []kafka.BrokerID{4},
		Removing: []kafka.BrokerID{1},
	}))
	require.NoError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(1, 1)))
	require.Equal(t, 0, ctx.preferredReplicaImbalanceCount)
	require.NoError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(1, 1, 4)))
	require.Equal(t, 1, ctx.preferredReplicaImbalanceCount)
	require.NoError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(4, 1, 4)))
	require.Equal(t, 1, ctx.preferredReplicaImbalanceCount, "still imbalanced while it is being added")
}

func TestEmptyReplicaListHasNoPreferredReplica(t *testing.T) {
	ctx := emptyContext(t)
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), replicas()))
	require.EqualError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(1, 1)),
		"A-0 has an empty replica list, so it has no preferred replica")
}

func TestOfflinePartitionCount(t *testing.T) {
	ctx := emptyContext(t)
	tp := topicPartition("A", 0)
	for _, step := range []struct {
		to   kafka.PartitionState
		want int
	}{{kafka.NewPartition, 0}, {kafka.OfflinePartition, 1}, {kafka.OfflinePartition, 1}, {kafka.OnlinePartition, 0},
		{kafka.OfflinePartition, 1}, {kafka.NonExistentPartition, 0}} {
		ctx.putPartitionState(tp, step.to)
		require.Equal(t, step.want, ctx.offlinePartitionCount, step.to)
	}
	ctx.markDeletionStarted("A", true)
	ctx.putPartitionState(tp, kafka.OfflinePartition)
	require.Equal(t, 0, ctx.offlinePartitionCount, "a topic whose deletion has started is not counted")
}

func TestPartitionsWithOfflineLeader(t *testing.T) {
	ctx := emptyContext(t)
	ctx.addLiveBrokers(liveBrokers(1, 2, 3))
	for i, l := range []kafka.Leadership{ledBy(1, 1, 2), ledBy(2, 1, 2), ledBy(9, 9),
		ledBy(kafka.NoLeader, 1), ledBy(3, 3)} {
		require.NoError(t, ctx.putAssignment(topicPartition("A", int32(i)), replicas(1, 2, 3)))
		require.NoError(t, ctx.putLeadership(topicPartition("A", int32(i)), l))
	}
	require.Equal(t, []kafka.TopicPartition{topicPartition("A", 2), topicPartition("A", 3)},
		ctx.partitionsWithOfflineLeader())
	ctx.setShuttingDown(1)
	ctx.setReplicasOnOfflineDirs(3, setOf(topicPartition("A", 4), topicPartition("A", 1)))
	require.Equal(t, []kafka.TopicPartition{topicPartition("A", 0), topicPartition("A", 2),
		topicPartition("A", 3), topicPartition("A", 4)},
		ctx.partitionsWithOfflineLeader(),
		"a leader that shuts down, or whose directory failed, is not online")
	require.True(t, ctx.isReplicaOnlineOrShuttingDown(1, topicPartition("A", 0)))
	require.False(t, ctx.isReplicaOnline(1, topicPartition("A", 0)))
	require.Equal(t, ids(1, 2, 3), ctx.liveOrShuttingDownBrokerIDs())
	ctx.queueTopicDeletion([]string{"A"})
	require.Empty(t, ctx.partitionsWithOfflineLeader())
	require.Empty(t, ctx.partitionsWithLeaders())
}

func TestRemoveTopicKeepsStates(t *testing.T) {
	ctx := emptyContext(t)
	ctx.setAllTopics(setOf("A"))
	require.NoError(t, ctx.addTopicID("A", kafka.UUID{1}))
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), replicas(1)))
	require.NoError(t, ctx.putLeadership(topicPartition("A", 0), ledBy(1, 1)))
	ctx.putPartitionState(topicPartition("A", 0), kafka.OnlinePartition)
	ctx.putReplicaState(kafka.PartitionReplica{TopicPartition: topicPartition("A", 0), Replica: 1}, kafka.OnlineReplica)
	ctx.markIneligible("A", true)
	ctx.markReassigning(topicPartition("A", 0), true)
	ctx.removeTopic("A")
	require.Empty(t, ctx.allTopics)
	require.Empty(t, ctx.topicIDs)
	require.Empty(t, ctx.topicNames)
	require.Empty(t, ctx.allPartitions())
	require.Zero(t, ctx.leadershipCount)
	require.Empty(t, ctx.replicasOnBrokers(ids(1)))
	require.Empty(t, ctx.partitionsWithOfflineLeader())
	require.True(t, ctx.hasState(topicPartition("A", 0)))
	require.Equal(t, kafka.OnlinePartition, ctx.partitionState(topicPartition("A", 0)))
	require.Equal(t, kafka.OnlineReplica,
		ctx.replicaState(kafka.PartitionReplica{TopicPartition: topicPartition("A", 0), Replica: 1}))
	require.True(t, ctx.topicsIneligibleForDeletion.has("A"))
	require.True(t, ctx.partitionsBeingReassigned.has(topicPartition("A", 0)))
}

func TestTopicIDsStayConsistent(t *testing.T) {
	ctx := emptyContext(t)
	require.ErrorContains(t, ctx.addTopicID("A", kafka.UUID{1}), "illegal state")
	ctx.setAllTopics(setOf("A", "B"))
	require.NoError(t, ctx.addTopicID("A", kafka.UUID{1}))
	require.NoError(t, ctx.addTopicID("A", kafka.UUID{1}))
	require.ErrorContains(t, ctx.addTopicID("A", kafka.UUID{2}), "did not match existing id")
	require.ErrorContains(t, ctx.addTopicID("B", kafka.UUID{1}), "did not match existing name")
}

func TestReplicasOnBrokersUsesFullLists(t *testing.T) {
	ctx := emptyContext(t)
	require.NoError(t,
		ctx.putAssignment(topicPartition("A", 0),
			kafka.ReplicaAssignment{Replicas: ids(4, 1), Adding: ids(4), Removing: ids(1)}))
	require.NoError(t, ctx.putAssignment(topicPartition("A", 1), replicas(2, 4)))
	require.Equal(t, []kafka.PartitionReplica{
		{TopicPartition: topicPartition("A", 0), Replica: 4},
		{TopicPartition: topicPartition("A", 1), Replica: 4},
	}, ctx.replicasOnBrokers(ids(4)))
	require.NoError(t, ctx.putAssignment(topicPartition("A", 0), replicas(1)))
	require.Equal(t, []kafka.PartitionReplica{{TopicPartition: topicPartition("A", 1), Replica: 4}},
		ctx.replicasOnBrokers(ids(4)))
}
