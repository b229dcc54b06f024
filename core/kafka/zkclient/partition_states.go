package zkclient

import (
	"errors"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file reads and writes the partition state znodes, which hold each partition's leader and
// ISR.

// PartitionLeadership pairs a partition with the content of its state znode.
type PartitionLeadership struct {
	kafka.TopicPartition
	kafka.Leadership
}

// PartitionLeaderAndIsr pairs a partition with its leader and ISR.
type PartitionLeaderAndIsr struct {
	kafka.TopicPartition
	kafka.LeaderAndIsr
}

// GetTopicPartitionStatesRaw reads state znodes in one batch and returns the undecoded results in
// the order of partitions.
func (c *Client) GetTopicPartitionStatesRaw(partitions []kafka.TopicPartition) ([]zk.Result, error) {
	ops := make([]zk.Op, len(partitions))
	for i, p := range partitions {
		ops[i] = getOp(zkdata.TopicPartitionStatePath(p))
	}
	return c.RetryRequestsUntilConnected(ops)
}

// GetTopicPartitionStates returns the states of partitions in order, skipping znodes that are
// missing or are not valid JSON.
func (c *Client) GetTopicPartitionStates(partitions []kafka.TopicPartition) ([]PartitionLeadership, error) {
	results, err := c.GetTopicPartitionStatesRaw(partitions)
	if err != nil {
		return nil, err
	}
	states := make([]PartitionLeadership, 0, len(partitions))
	for i, r := range results {
		p := partitions[i]
		switch r.Err {
		case zk.OK:
		case zk.NoNode:
			continue
		default:
			return nil, codeError(zkdata.TopicPartitionStatePath(p), r.Err)
		}
		l, ok, err := zkdata.DecodeTopicPartitionState(p, r.Data, r.Stat.Version)
		if err != nil {
			return nil, err
		}
		if ok {
			states = append(states, PartitionLeadership{p, l})
		}
	}
	return states, nil
}

// GetTopicPartitionState is GetTopicPartitionStates for one partition.
func (c *Client) GetTopicPartitionState(p kafka.TopicPartition) (l kafka.Leadership, found bool, err error) {
	states, err := c.GetTopicPartitionStates([]kafka.TopicPartition{p})
	if len(states) == 0 {
		return l, false, err
	}
	return states[0].Leadership, true, nil
}

// CreateTopicPartitionStatesRaw creates the state znodes of new partitions. It sends one batch for
// each level of TOPIC/partitions/N/state and returns the results of the last. The other results are
// ignored because the parents may already exist.
func (c *Client) CreateTopicPartitionStatesRaw(
	states []PartitionLeadership, expectedZkVersion int32,
) ([]zk.Result, error) {
	var topicOps, partitionOps, stateOps []zk.Op
	seen := map[string]bool{}
	for _, s := range states {
		if !seen[s.Topic] {
			seen[s.Topic] = true
			topicOps = append(topicOps, createOp(zkdata.TopicPartitionsPath(s.Topic), nil))
		}
		partitionOps = append(partitionOps, createOp(zkdata.TopicPartitionPath(s.TopicPartition), nil))
		stateOps = append(stateOps, createOp(zkdata.TopicPartitionStatePath(s.TopicPartition),
			zkdata.EncodeTopicPartitionState(s.Leadership)))
	}
	for _, ops := range [][]zk.Op{topicOps, partitionOps} {
		if _, err := c.RetryFenced(ops, expectedZkVersion); err != nil {
			return nil, err
		}
	}
	results, err := c.RetryFenced(stateOps, expectedZkVersion)
	if err != nil {
		return nil, err
	}
	if err := c.fixRetriedWrite(stateOps, results, zk.NodeExists, 0); err != nil {
		return results, err
	}
	return results, nil
}

// SetTopicPartitionStatesRaw writes states in one batch. Each write is conditional on the state's
// ZkVersion.
func (c *Client) SetTopicPartitionStatesRaw(
	states []PartitionLeadership, expectedZkVersion int32,
) ([]zk.Result, error) {
	ops := make([]zk.Op, len(states))
	for i, s := range states {
		ops[i] = setOp(zkdata.TopicPartitionStatePath(s.TopicPartition),
			zkdata.EncodeTopicPartitionState(s.Leadership), s.ZkVersion)
	}
	results, err := c.RetryFenced(ops, expectedZkVersion)
	if err != nil {
		return nil, err
	}
	if err := c.fixRetriedWrite(ops, results, zk.BadVersion, 1); err != nil {
		return results, err
	}
	return results, nil
}

// UpdateLeaderAndIsrResult holds the outcome for each partition, in request order.
type UpdateLeaderAndIsrResult struct {
	Finished          []FinishedUpdate
	PartitionsToRetry []kafka.TopicPartition // failed with BADVERSION; reread before retrying
}

// FinishedUpdate is a successful update with its new ZkVersion, or a failure that is not retried.
type FinishedUpdate struct {
	kafka.TopicPartition
	kafka.LeaderAndIsr
	Err error
}

// UpdateLeaderAndIsr conditionally writes new partition states, stamped with controllerEpoch. The
// only error it returns is ErrControllerMoved. Any other failure of the batch is reported for each
// partition in Finished. It mirrors KafkaZkClient.updateLeaderAndIsr.
func (c *Client) UpdateLeaderAndIsr(
	updates []PartitionLeaderAndIsr, controllerEpoch, expectedZkVersion int32,
) (UpdateLeaderAndIsrResult, error) {
	states := make([]PartitionLeadership, len(updates))
	for i, u := range updates {
		states[i] = PartitionLeadership{u.TopicPartition,
			kafka.Leadership{LeaderAndIsr: u.LeaderAndIsr, ControllerEpoch: controllerEpoch}}
	}
	var result UpdateLeaderAndIsrResult
	results, err := c.SetTopicPartitionStatesRaw(states, expectedZkVersion)
	if errors.Is(err, ErrControllerMoved) {
		return result, err
	}
	for i, u := range updates {
		done := FinishedUpdate{TopicPartition: u.TopicPartition, LeaderAndIsr: u.LeaderAndIsr, Err: err}
		if err == nil {
			if results[i].Err == zk.BadVersion {
				result.PartitionsToRetry = append(result.PartitionsToRetry, u.TopicPartition)
				continue
			}
			done.Err = codeError(zkdata.TopicPartitionStatePath(u.TopicPartition), results[i].Err)
			done.ZkVersion = results[i].Stat.Version
		}
		result.Finished = append(result.Finished, done)
	}
	return result, nil
}
