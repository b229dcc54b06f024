package zkclient

import (
	"fmt"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file manages topic znodes and the markers under /admin/delete_topics.

// GetAllTopicsInCluster returns the topic names, unsorted. It sets a watch if registerWatch is true
// and a child change handler is registered.
func (c *Client) GetAllTopicsInCluster(registerWatch bool) ([]string, error) {
	return c.getChildren(zkdata.TopicsPath, registerWatch)
}

// TopicExists reports whether the topic's znode exists.
func (c *Client) TopicExists(topic string) (bool, error) {
	return c.PathExists(zkdata.TopicPath(topic))
}

// GetReplicaAssignmentAndTopicIDs returns the assignment of each topic, in order. A topic that does
// not exist has no ID or partitions. It mirrors
// KafkaZkClient.getReplicaAssignmentAndTopicIdForTopics.
func (c *Client) GetReplicaAssignmentAndTopicIDs(topics []string) ([]zkdata.TopicAssignment, error) {
	assignments := make([]zkdata.TopicAssignment, len(topics))
	paths := make([]string, len(topics))
	for i, topic := range topics {
		assignments[i] = zkdata.TopicAssignment{Topic: topic, Partitions: map[int32]kafka.ReplicaAssignment{}}
		paths[i] = zkdata.TopicPath(topic)
	}
	err := c.getMany(paths, func(i int, r zk.Result) (err error) {
		assignments[i], err = zkdata.DecodeTopic(topics[i], r.Data)
		return err
	})
	if err != nil {
		return nil, err
	}
	return assignments, nil
}

// GetFullReplicaAssignment returns the assignment of every partition of topics. It mirrors
// KafkaZkClient.getFullReplicaAssignmentForTopics.
func (c *Client) GetFullReplicaAssignment(topics []string) (map[kafka.TopicPartition]kafka.ReplicaAssignment, error) {
	assignments, err := c.GetReplicaAssignmentAndTopicIDs(topics)
	if err != nil {
		return nil, err
	}
	full := map[kafka.TopicPartition]kafka.ReplicaAssignment{}
	for _, t := range assignments {
		for p, a := range t.Partitions {
			full[kafka.TopicPartition{Topic: t.Topic, Partition: p}] = a
		}
	}
	return full, nil
}

// GetTopicIDs returns the IDs of those topics that have one. It mirrors
// KafkaZkClient.getTopicIdsForTopics.
func (c *Client) GetTopicIDs(topics []string) (map[string]kafka.UUID, error) {
	assignments, err := c.GetReplicaAssignmentAndTopicIDs(topics)
	if err != nil {
		return nil, err
	}
	ids := map[string]kafka.UUID{}
	for _, t := range assignments {
		if !t.ID.IsZero() {
			ids[t.Topic] = t.ID
		}
	}
	return ids, nil
}

// GetTopicPartitionCount returns the number of partitions of a topic. found is false if the topic
// does not exist or has no partitions.
func (c *Client) GetTopicPartitionCount(topic string) (n int, found bool, err error) {
	assignments, err := c.GetReplicaAssignmentAndTopicIDs([]string{topic})
	if err != nil {
		return 0, false, err
	}
	n = len(assignments[0].Partitions)
	return n, n > 0, nil
}

// GetAllPartitions returns all partitions that have a znode, sorted. A newly assigned partition is
// not included until the controller creates its znode.
func (c *Client) GetAllPartitions() ([]kafka.TopicPartition, error) {
	topics, err := c.GetAllTopicsInCluster(false)
	if err != nil {
		return nil, err
	}
	ops := make([]zk.Op, len(topics))
	for i, topic := range topics {
		ops[i] = zk.Op{Kind: zk.Children, Path: zkdata.TopicPartitionsPath(topic)}
	}
	results, err := c.RetryRequestsUntilConnected(ops)
	if err != nil {
		return nil, err
	}
	var partitions []kafka.TopicPartition
	for i, r := range results {
		if r.Err == zk.NoNode {
			continue
		}
		if err := codeError(ops[i].Path, r.Err); err != nil {
			return nil, err
		}
		for _, child := range r.Children {
			n, err := strconv.ParseInt(child, 10, 32)
			if err != nil {
				return nil, fmt.Errorf("%s/%s: %q is not a partition number", ops[i].Path, child, child)
			}
			partitions = append(partitions, kafka.TopicPartition{Topic: topics[i], Partition: int32(n)})
		}
	}
	slices.SortFunc(partitions, kafka.ComparePartitions)
	return partitions, nil
}

// CreateTopicAssignment creates a topic's znode. It fails with zk.NodeExists if the topic exists.
func (c *Client) CreateTopicAssignment(
	topic string, id kafka.UUID, partitions map[int32]kafka.ReplicaAssignment,
) error {
	return c.CreateRecursive(zkdata.TopicPath(topic), zkdata.EncodeTopic(id, partitions), true)
}

// SetTopicAssignmentRaw overwrites a topic's znode, regardless of its data version, and returns
// ZooKeeper's result.
func (c *Client) SetTopicAssignmentRaw(topic string, id kafka.UUID, partitions map[int32]kafka.ReplicaAssignment,
	expectedZkVersion int32) (zk.Result, error) {
	return c.retryFenced(setOp(zkdata.TopicPath(topic), zkdata.EncodeTopic(id, partitions), zk.AnyVersion),
		expectedZkVersion)
}

// SetTopicAssignment is like SetTopicAssignmentRaw but converts the result code to an error.
func (c *Client) SetTopicAssignment(topic string, id kafka.UUID, partitions map[int32]kafka.ReplicaAssignment,
	expectedZkVersion int32) error {
	r, err := c.SetTopicAssignmentRaw(topic, id, partitions, expectedZkVersion)
	if err != nil {
		return err
	}
	return codeError(zkdata.TopicPath(topic), r.Err)
}

// SetTopicIDs assigns random IDs to topics, which must not have any yet, and returns the updated
// assignments. As in Kafka, failures of individual writes are ignored.
func (c *Client) SetTopicIDs(
	topics []zkdata.TopicAssignment, expectedZkVersion int32,
) ([]zkdata.TopicAssignment, error) {
	withIDs := slices.Clone(topics)
	ops := make([]zk.Op, len(withIDs))
	for i, t := range withIDs {
		if !t.ID.IsZero() {
			return nil, fmt.Errorf("topic %s already has ID %s", t.Topic, t.ID)
		}
		withIDs[i].ID = c.env.NewUUID()
		ops[i] = setOp(zkdata.TopicPath(t.Topic), zkdata.EncodeTopic(withIDs[i].ID, t.Partitions), zk.AnyVersion)
	}
	if _, err := c.RetryFenced(ops, expectedZkVersion); err != nil {
		return nil, err
	}
	return withIDs, nil
}

// DeleteTopicZNode recursively deletes a topic's znode if it exists.
func (c *Client) DeleteTopicZNode(topic string, expectedZkVersion int32) error {
	_, err := c.DeleteRecursive(zkdata.TopicPath(topic), expectedZkVersion)
	return err
}

// CreateDeleteTopicPath marks a topic for deletion. It fails with zk.NodeExists if the topic is
// already marked.
func (c *Client) CreateDeleteTopicPath(topic string) error {
	return c.CreateRecursive(zkdata.DeleteTopicPath(topic), nil, true)
}

// IsTopicMarkedForDeletion reports whether /admin/delete_topics/TOPIC exists.
func (c *Client) IsTopicMarkedForDeletion(topic string) (bool, error) {
	return c.PathExists(zkdata.DeleteTopicPath(topic))
}

// GetTopicDeletions returns the topics marked for deletion, unsorted.
func (c *Client) GetTopicDeletions() ([]string, error) { return c.GetChildren(zkdata.DeleteTopicsPath) }

// DeleteTopicDeletions removes deletion markers, ignoring failures of individual deletes.
func (c *Client) DeleteTopicDeletions(topics []string, expectedZkVersion int32) error {
	return c.deleteMany(mapStrings(topics, zkdata.DeleteTopicPath), expectedZkVersion)
}
