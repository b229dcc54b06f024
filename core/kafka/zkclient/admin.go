package zkclient

import (
	"errors"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file reads and writes the reassignment and preferred replica election znodes under /admin.

// ReassignPartitionsInProgress reports whether /admin/reassign_partitions exists.
func (c *Client) ReassignPartitionsInProgress() (bool, error) {
	return c.PathExists(zkdata.ReassignPartitionsPath)
}

// GetPartitionReassignment returns the plan in /admin/reassign_partitions. A malformed plan is
// traced and treated as empty, except that zkdata.ErrNullInPlan is returned to the caller. Unlike
// in Kafka, a replica ID that is not an integer makes a plan malformed.
func (c *Client) GetPartitionReassignment() ([]zkdata.PartitionReplicas, error) {
	data, _, found, err := c.GetDataAndStat(zkdata.ReassignPartitionsPath)
	if err != nil || !found {
		return nil, err
	}
	entries, err := zkdata.DecodePartitionReassignment(data)
	if err == nil || errors.Is(err, zkdata.ErrNullInPlan) {
		return entries, err
	}
	if c.env.Tracing() {
		c.env.Trace(env.TraceEvent{
			Data:   events.ReassignmentMalformed{Error: err.Error()},
			Entity: zkdata.ReassignPartitionsPath,
		})
	}
	return nil, nil
}

// SetOrCreatePartitionReassignment overwrites or creates /admin/reassign_partitions.
func (c *Client) SetOrCreatePartitionReassignment(entries []zkdata.PartitionReplicas, expectedZkVersion int32) error {
	path, data := zkdata.ReassignPartitionsPath, zkdata.EncodePartitionReassignment(entries)
	r, err := c.retryFenced(setOp(path, data, zk.AnyVersion), expectedZkVersion)
	if err == nil && r.Err == zk.NoNode {
		r, err = c.retryFenced(createOp(path, data), expectedZkVersion)
	}
	if err != nil {
		return err
	}
	return codeError(path, r.Err)
}

// CreatePartitionReassignment creates /admin/reassign_partitions. It fails with zk.NodeExists if a
// plan is already there.
func (c *Client) CreatePartitionReassignment(entries []zkdata.PartitionReplicas) error {
	return c.CreateRecursive(zkdata.ReassignPartitionsPath, zkdata.EncodePartitionReassignment(entries), true)
}

// DeletePartitionReassignment recursively deletes /admin/reassign_partitions if it exists.
func (c *Client) DeletePartitionReassignment(expectedZkVersion int32) error {
	_, err := c.DeleteRecursive(zkdata.ReassignPartitionsPath, expectedZkVersion)
	return err
}

// CreatePreferredReplicaElection creates /admin/preferred_replica_election. It fails with
// zk.NodeExists if an election is already pending.
func (c *Client) CreatePreferredReplicaElection(partitions []kafka.TopicPartition) error {
	return c.CreateRecursive(zkdata.PreferredReplicaElectionPath,
		zkdata.EncodePreferredReplicaElection(partitions), true)
}

// GetPreferredReplicaElection returns the partitions in /admin/preferred_replica_election, or nil
// if the znode does not exist.
func (c *Client) GetPreferredReplicaElection() ([]kafka.TopicPartition, error) {
	data, _, found, err := c.GetDataAndStat(zkdata.PreferredReplicaElectionPath)
	if err != nil || !found {
		return nil, err
	}
	return zkdata.DecodePreferredReplicaElection(data)
}

// DeletePreferredReplicaElection deletes /admin/preferred_replica_election. It reports a failed
// epoch check but ignores the result of the delete.
func (c *Client) DeletePreferredReplicaElection(expectedZkVersion int32) error {
	return c.deleteMany([]string{zkdata.PreferredReplicaElectionPath}, expectedZkVersion)
}
