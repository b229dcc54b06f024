package controller

import (
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
)

// This file handles new topics, added partitions and topic deletion requests.

// processTopicChange handles topic creation by comparing the children of /brokers/topics with the
// cache. It mirrors KafkaController.processTopicChange.
//
// The cached names are replaced before the assignments are read. If that read fails, for example on
// one malformed znode, the topics no longer look new and get no leaders until the next failover.
func (c *Controller) processTopicChange() error {
	if !c.IsActive() {
		return nil
	}
	ctx := c.ctx
	names, err := c.zk.GetAllTopicsInCluster(true)
	if err != nil {
		return err
	}
	current, old := setOf(names...), ctx.allTopics
	added := filter(names, func(t string) bool { return !old.has(t) })
	deleted := filter(sortedKeys(old), func(t string) bool { return !current.has(t) })
	ctx.setAllTopics(current)
	c.trace.topicsChanged(added, deleted)
	c.registerPartitionModificationsHandlers(added)
	topics, err := c.zk.GetReplicaAssignmentAndTopicIDs(ctx.order.TopicReads(added))
	if err != nil {
		return err
	}
	for _, t := range deleted {
		ctx.removeTopic(t)
	}
	c.trace.topicsRemoved(deleted)
	if err := c.processTopicIDs(topics); err != nil {
		return err
	}
	var created []kafka.TopicPartition
	for _, t := range topics {
		partitions, err := c.cacheAssignments(t)
		if err != nil {
			return err
		}
		created = append(created, partitions...)
	}
	c.trace.topicsAssigned(created)
	if len(topics) == 0 {
		return nil
	}
	return c.onNewPartitionCreation(created)
}

// cacheAssignments adds a topic's assignments to the cache and returns its partitions.
func (c *Controller) cacheAssignments(t zkdata.TopicAssignment) ([]kafka.TopicPartition, error) {
	var partitions []kafka.TopicPartition
	for _, p := range sortedKeys(t.Partitions) {
		tp := kafka.TopicPartition{Topic: t.Topic, Partition: p}
		if err := c.ctx.putAssignment(tp, t.Partitions[p]); err != nil {
			return nil, err
		}
		partitions = append(partitions, tp)
	}
	return partitions, nil
}

// processTopicIDs caches topic IDs (KIP-516). From protocol 2.8-IV0, it first generates and stores
// an ID for each topic that lacks one. It mirrors KafkaController.processTopicIds.
func (c *Controller) processTopicIDs(topics []zkdata.TopicAssignment) error {
	withID := filter(topics, func(t zkdata.TopicAssignment) bool { return !t.ID.IsZero() })
	missingID := filter(topics, func(t zkdata.TopicAssignment) bool { return t.ID.IsZero() })
	if c.config.Protocol < kafka.V2_8_IV0 {
		missingID = nil
	}
	generated, err := c.zk.SetTopicIDs(missingID, c.ctx.epochZkVersion)
	if err != nil {
		return err
	}
	for _, t := range append(withID, generated...) {
		if err := c.ctx.addTopicID(t.Topic, t.ID); err != nil {
			return err
		}
	}
	c.trace.topicIDsCached()
	return nil
}

// onNewPartitionCreation moves new partitions and their replicas to New and then to Online. The
// transition to OnlinePartition does the real work: it creates the state znodes and notifies the
// brokers. It mirrors KafkaController.onNewPartitionCreation.
func (c *Controller) onNewPartitionCreation(partitions []kafka.TopicPartition) error {
	partitions = c.ctx.order.PartitionSet(partitions)
	if _, err := c.partitionStateMachine.handleStateChanges(partitions, kafka.NewPartition, nil); err != nil {
		return err
	}
	replicas := c.ctx.replicasForPartitions(partitions)
	if err := c.replicaStateMachine.handleStateChanges(replicas, kafka.NewReplica); err != nil {
		return err
	}
	_, err := c.partitionStateMachine.handleStateChanges(partitions, kafka.OnlinePartition, offlineStrategy(false))
	if err != nil {
		return err
	}
	return c.replicaStateMachine.handleStateChanges(replicas, kafka.OnlineReplica)
}

// processPartitionModifications creates the partitions that were added to a topic's znode. Edits to
// existing partitions are ignored until the next failover, and additions to a topic that is being
// deleted are reverted. It mirrors KafkaController.processPartitionModifications.
func (c *Controller) processPartitionModifications(topic string) error {
	if !c.IsActive() {
		return nil
	}
	topics, err := c.zk.GetReplicaAssignmentAndTopicIDs([]string{topic})
	if err != nil {
		return err
	}
	added := zkdata.TopicAssignment{Topic: topic, Partitions: map[int32]kafka.ReplicaAssignment{}}
	for p, a := range topics[0].Partitions {
		if len(c.ctx.assignment(kafka.TopicPartition{Topic: topic, Partition: p}).Replicas) == 0 {
			added.Partitions[p] = a
		}
	}
	deleting := c.deletionManager.isTopicQueuedUpForDeletion(topic)
	c.trace.topicModified(topic, added, deleting)
	switch {
	case len(added.Partitions) == 0:
		return nil
	case deleting:
		return c.restorePartitionReplicaAssignment(topics[0])
	}
	partitions, err := c.cacheAssignments(added)
	if err != nil {
		return err
	}
	c.trace.partitionsAssigned(topic, partitions)
	return c.onNewPartitionCreation(c.ctx.order.PartitionSubset(len(topics[0].Partitions), partitions))
}

// restorePartitionReplicaAssignment rewrites a topic's znode to list only the partitions that
// already have a znode of their own.
func (c *Controller) restorePartitionReplicaAssignment(t zkdata.TopicAssignment) error {
	children, err := c.zk.GetChildren(zkdata.TopicPartitionsPath(t.Topic))
	if err != nil {
		return err
	}
	existing := setOf(children...)
	kept := map[int32]kafka.ReplicaAssignment{}
	for p := range t.Partitions {
		if existing.has(strconv.Itoa(int(p))) {
			kept[p] = c.ctx.assignment(kafka.TopicPartition{Topic: t.Topic, Partition: p})
		}
	}
	return c.zk.SetTopicAssignment(t.Topic, c.ctx.topicIDs[t.Topic], kept, c.ctx.epochZkVersion)
}

// processTopicDeletion queues the topics listed under /admin/delete_topics for deletion. Requests
// for unknown topics are discarded, including a request that is processed before the topic's
// creation. It mirrors KafkaController.processTopicDeletion.
func (c *Controller) processTopicDeletion() error {
	if !c.IsActive() {
		return nil
	}
	marked, err := c.zk.GetTopicDeletions()
	if err != nil {
		return err
	}
	marked = sortedKeys(setOf(marked...))
	unknown := filter(marked, func(t string) bool { return !c.ctx.allTopics.has(t) })
	known := filter(marked, func(t string) bool { return c.ctx.allTopics.has(t) })
	c.trace.deletionRequested(known, unknown)
	if len(unknown) > 0 {
		if err := c.zk.DeleteTopicDeletions(unknown, c.ctx.epochZkVersion); err != nil {
			return err
		}
	}
	if !c.config.DeleteTopic {
		return c.zk.DeleteTopicDeletions(known, c.ctx.epochZkVersion)
	}
	if len(known) == 0 {
		return nil
	}

	// Deletion is meant to wait for reassignments. But only a queued topic can be marked
	// ineligible, and Kafka 2.8.2 marks before it queues, so a new deletion starts regardless.
	reassigning := filter(known, c.ctx.topicsBeingReassigned().has)
	c.deletionManager.markTopicIneligibleForDeletion(reassigning, events.EarlierReassignment)
	c.deletionManager.enqueue(known)
	c.trace.deletionQueued(c.ctx, known)
	return c.deletionManager.resumeDeletions()
}

// IsQueuedUpForDeletion reports whether this controller has accepted a deletion of topic and not
// yet completed it.
func (c *Controller) IsQueuedUpForDeletion(topic string) bool {
	return c.deletionManager.isTopicQueuedUpForDeletion(topic)
}
