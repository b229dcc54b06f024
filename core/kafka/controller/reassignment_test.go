package controller

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// These tests cover partition reassignment through the AlterPartitionReassignments API.

func TestReassignmentToNewBrokers(t *testing.T) {
	cluster, one := sixBrokers(t)
	var results []request.PartitionResult
	one.controller.AlterPartitionReassignments([]request.PartitionReassignment{{TopicPartition: topicPartition("a", 0),
		Replicas: ids(4, 5, 6)}}, func(r []request.PartitionResult, topLevel kafka.Error) {
		require.Equal(t, kafka.NONE, topLevel)
		results = r
	})
	cluster.run()
	require.Equal(t, []request.PartitionResult{{TopicPartition: topicPartition("a", 0)}}, results,
		"accepted, not finished")
	require.Equal(t, kafka.ReplicaAssignment{
		Replicas: ids(4, 5, 6, 1, 2, 3),
		Adding:   ids(4, 5, 6),
		Removing: ids(1, 2, 3),
	}, cluster.assignment("a")[0])
	require.Equal(t, "1/[1 2 3]/1", cluster.state("a-0"))
	require.Equal(t, []string{
		"LeaderAndIsr>5 a-0 1/[1 2 3]/1 new=true",
		"UpdateMetadata>5 live=[1 2 3 4 5 6]; a-0 1/[1 2 3]/1 offline=[]",
		"UpdateMetadata>5 live=[1 2 3 4 5 6]; a-0 1/[1 2 3]/1 offline=[]",
		"LeaderAndIsr>5 a-0 1/[1 2 3]/1 new=true",
		"UpdateMetadata>5 live=[1 2 3 4 5 6]; a-0 1/[1 2 3]/1 offline=[]",
		"UpdateMetadata>5 live=[1 2 3 4 5 6]; a-0 1/[1 2 3]/1 offline=[]",
	}, cluster.sentTo(5), "the leader epoch update, then one batch per adding replica")

	var listed []request.OngoingReassignment
	one.controller.ListPartitionReassignments(nil, func(l []request.OngoingReassignment, _ kafka.Error) {
		listed = l
	})
	cluster.run()
	require.Len(t, listed, 1)

	cluster.clearLogs()
	cluster.alterIsr(one, 1, "a-0", 1, ids(1, 2, 3, 4, 5, 6), 1)
	require.Equal(t, []string{
		"set /brokers/topics/a/partitions/0/state 1/[1 2 3 4 5 6]/1",
		"set /brokers/topics/a/partitions/0/state 4/[1 2 3 4 5 6]/2",
		"set /brokers/topics/a/partitions/0/state 4/[2 3 4 5 6]/3",
		"set /brokers/topics/a/partitions/0/state 4/[3 4 5 6]/4",
		"set /brokers/topics/a/partitions/0/state 4/[4 5 6]/5",
	}, cluster.stateWrites())
	require.Equal(t, ids(4, 5, 6), cluster.assignment("a")[0].Replicas)
	require.False(t, cluster.assignment("a")[0].IsReassigning())
	stops := filter(cluster.sent, func(s string) bool {
		return strings.HasPrefix(s, "StopReplica")
	})
	require.ElementsMatch(t, []string{
		"StopReplica>1 a-0 epoch=2 delete=false", "StopReplica>2 a-0 epoch=3 delete=false",
		"StopReplica>3 a-0 epoch=4 delete=false",
		"StopReplica>1 a-0 epoch=5 delete=true", "StopReplica>2 a-0 epoch=5 delete=true",
		"StopReplica>3 a-0 epoch=5 delete=true",
	}, stops)
	require.Empty(t, one.controller.ctx.partitionsBeingReassigned)
}

func TestInvalidReassignmentsAreRejected(t *testing.T) {
	cluster, one := sixBrokers(t)
	for _, c := range []struct {
		reassignment request.PartitionReassignment
		want         kafka.Error
	}{
		{
			request.PartitionReassignment{
				TopicPartition: topicPartition("a", 0),
				Replicas:       []kafka.BrokerID{},
			},
			kafka.INVALID_REPLICA_ASSIGNMENT,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("a", 0), Replicas: ids(1, 1)},
			kafka.INVALID_REPLICA_ASSIGNMENT,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("a", 0), Replicas: ids(-1)},
			kafka.INVALID_REPLICA_ASSIGNMENT,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("a", 0), Replicas: ids(9)},
			kafka.INVALID_REPLICA_ASSIGNMENT,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("a", 0), Replicas: nil},
			kafka.NO_REASSIGNMENT_IN_PROGRESS,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("b", 0), Replicas: nil},
			kafka.NO_REASSIGNMENT_IN_PROGRESS,
		},
		{
			request.PartitionReassignment{TopicPartition: topicPartition("b", 0), Replicas: ids(1)},
			kafka.UNKNOWN_TOPIC_OR_PARTITION,
		},
	} {
		var got []request.PartitionResult
		one.controller.AlterPartitionReassignments([]request.PartitionReassignment{c.reassignment},
			func(r []request.PartitionResult, _ kafka.Error) { got = r })
		cluster.run()
		require.Equal(t, c.want, got[0].Error, c.reassignment)
	}
	require.Equal(t, "1/[1 2 3]/0", cluster.state("a-0"))
}

func TestNoOpReassignmentAndCancellation(t *testing.T) {
	cluster, one := sixBrokers(t)
	send := func(to []kafka.BrokerID) {
		one.controller.AlterPartitionReassignments(
			[]request.PartitionReassignment{{TopicPartition: topicPartition("a", 0),
				Replicas: to}}, func([]request.PartitionResult, kafka.Error) {})
		cluster.run()
	}
	send(ids(1, 2, 3))
	require.Equal(t, "1/[1 2 3]/1", cluster.state("a-0"))
	send(ids(3, 4, 2))
	require.Equal(t, ids(3, 4, 2, 1), cluster.assignment("a")[0].Replicas)
	send(nil)
	require.Equal(t, ids(3, 2, 1), cluster.assignment("a")[0].Replicas, "the original order is not restored")
	require.Equal(t, "1/[1 2 3]/3", cluster.state("a-0"), "each request increments the leader epoch")
}
