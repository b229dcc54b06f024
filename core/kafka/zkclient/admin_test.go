package zkclient

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover the reassignment and preferred replica election znodes under /admin.

func TestPreferredReplicaElection(t *testing.T) {
	h, c := clusterFixture(t)
	got, err := c.GetPreferredReplicaElection()
	require.NoError(t, err)
	require.Empty(t, got)
	e := []kafka.TopicPartition{tp("topic1", 0), tp("topic1", 1)}
	require.NoError(t, c.CreatePreferredReplicaElection(e))
	require.ErrorIs(t, c.CreatePreferredReplicaElection(e), zk.NodeExists)
	require.ErrorIs(t, c.DeletePreferredReplicaElection(1), ErrControllerMoved)
	got, err = c.GetPreferredReplicaElection()
	require.NoError(t, err)
	require.Equal(t, e, got)
	h.takeLog()
	require.NoError(t, c.DeletePreferredReplicaElection(0))
	require.NoError(t, c.DeletePreferredReplicaElection(0), "deleting a missing znode succeeds")
	require.Equal(t, []string{
		"1 multi[check /controller_epoch v0, delete /admin/preferred_replica_election v-1] OK",
		"1 multi[check /controller_epoch v0, delete /admin/preferred_replica_election v-1] OK NONODE",
	}, h.takeLog())
}

// The expected requests match the recording 28-reassign-znode.
func TestPartitionReassignment(t *testing.T) {
	h, c := clusterFixture(t)
	busy, err := c.ReassignPartitionsInProgress()
	require.NoError(t, err)
	require.False(t, busy)
	two := []zkdata.PartitionReplicas{
		{TopicPartition: tp("t", 0), Replicas: ids(3, 4)},
		{TopicPartition: tp("ghost", 0), Replicas: ids(1, 2)},
	}
	require.NoError(t, c.CreatePartitionReassignment(two))
	require.ErrorIs(t, c.CreatePartitionReassignment(two), zk.NodeExists)
	busy, err = c.ReassignPartitionsInProgress()
	require.NoError(t, err)
	require.True(t, busy)
	got, err := c.GetPartitionReassignment()
	require.NoError(t, err)
	require.Equal(t, two, got)
	h.takeLog()
	require.NoError(t, c.SetOrCreatePartitionReassignment(two[:1], 0))
	require.NoError(t, c.DeletePartitionReassignment(0))
	require.NoError(t, c.SetOrCreatePartitionReassignment(two[:1], 0))
	fence := "1 multi[check /controller_epoch v0, "
	require.Equal(t, []string{
		fence + "set /admin/reassign_partitions v-1] OK",
		"1 children /admin/reassign_partitions OK",
		fence + "delete /admin/reassign_partitions v-1] OK",
		fence + "set /admin/reassign_partitions v-1] OK NONODE",
		fence + "create /admin/reassign_partitions] OK",
	},
		h.takeLog())
	require.ErrorIs(t, c.SetOrCreatePartitionReassignment(two, 1), ErrControllerMoved)
	require.ErrorIs(t, c.DeletePartitionReassignment(1), ErrControllerMoved)
	data, _, _ := h.store.Node("/admin/reassign_partitions")
	require.Equal(t, `{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[3,4]}]}`, string(data))
}

func TestMalformedReassignmentIsIgnored(t *testing.T) {
	h, c := clusterFixture(t)
	h.put("/admin/reassign_partitions", "not json")
	traced := len(h.traced)
	got, err := c.GetPartitionReassignment()
	require.NoError(t, err)
	require.Empty(t, got)
	require.Equal(t, events.ReassignmentMalformed{Error: "/admin/reassign_partitions: invalid JSON"},
		h.traced[traced].Data)
}
