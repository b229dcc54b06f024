package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkclient"
)

// This file deletes topics: it has brokers delete the replicas, postpones topics that cannot be
// deleted yet, and finally removes their znodes.

// topicDeletionManager drives topic deletion. It mirrors TopicDeletionManager.
//
// A topic's znodes are the only record of where its data lives, so they are removed only after
// every replica has confirmed that it deleted its log. Otherwise a broker that was down could
// return with an orphaned log that conflicts with a new topic of the same name. The price is that
// one dead broker blocks the deletion until it comes back.
//
// Progress is tracked in three sets in the controllerContext:
//
//   - topicsToBeDeleted: a deletion was requested under /admin/delete_topics.
//   - topicsWithDeletionStarted: the topic's partitions have been taken offline.
//   - topicsIneligibleForDeletion: the deletion is paused because a replica is offline, a replica
//     could not be deleted, or a partition is being reassigned.
//
// There is no retry timer. Each event that could unblock a deletion (a StopReplica response, a
// broker startup, a completed reassignment) calls resumeDeletions. Only the request is persistent,
// so a new controller starts over, which is safe because deleting a replica twice is harmless.
type topicDeletionManager struct {
	config                *Config
	env                   env.Env
	ctx                   *controllerContext
	zk                    *zkclient.Client
	trace                 *tracer
	client                deletionClient
	partitionStateMachine *partitionStateMachine
	replicaStateMachine   *replicaStateMachine
}

// deletionClient is the part of the Controller that the deletion manager calls back into.
type deletionClient interface {
	sendUpdateMetadataRequest(brokers []kafka.BrokerID, partitions []kafka.TopicPartition) error
	unregisterPartitionModificationsHandler(topic string)
}

func newTopicDeletionManager(owner *Controller) *topicDeletionManager {
	return &topicDeletionManager{
		config:                &owner.config,
		env:                   owner.env,
		ctx:                   owner.ctx,
		zk:                    owner.zk,
		trace:                 owner.trace,
		client:                owner,
		partitionStateMachine: owner.partitionStateMachine,
		replicaStateMachine:   owner.replicaStateMachine,
	}
}

// init loads the pending deletions during failover and pauses those that cannot proceed. If
// deletion is disabled, it discards the requests. It combines
// KafkaController.fetchTopicDeletionsInProgress and TopicDeletionManager.init.
func (m *topicDeletionManager) init() error {
	marked, err := m.zk.GetTopicDeletions()
	if err != nil {
		return err
	}
	if !m.config.DeleteTopic {
		return m.zk.DeleteTopicDeletions(marked, m.ctx.epochZkVersion)
	}
	marked = sortedKeys(setOf(marked...))
	m.enqueue(marked)
	reassigning := m.ctx.topicsBeingReassigned()
	ineligible := filter(marked, func(t string) bool {
		return reassigning.has(t) || m.hasOfflineReplica(t)
	})
	for _, t := range ineligible {
		m.ctx.markIneligible(t, true)
	}
	m.trace.deletionsLoaded(marked, ineligible)
	return nil
}

// enqueue queues topics for deletion.
func (m *topicDeletionManager) enqueue(topics []string) {
	topics = m.fixDeletionWaits(topics)
	m.ctx.queueTopicDeletion(topics)
}

// tryTopicDeletion starts the deletions loaded by init. It mirrors
// TopicDeletionManager.tryTopicDeletion.
func (m *topicDeletionManager) tryTopicDeletion() error {
	if !m.config.DeleteTopic {
		return nil
	}
	return m.resumeDeletions()
}

// resumeDeletions advances every queued topic: it completes those whose replicas are all deleted,
// resets failed replicas for another attempt, and starts the topics that are eligible. It mirrors
// TopicDeletionManager.resumeDeletions.
func (m *topicDeletionManager) resumeDeletions() error {
	ctx := m.ctx
	var retry, start []string
	for _, t := range ctx.orderedTopicsToBeDeleted() {
		if err := ctx.checkReplicaStates(t); err != nil {
			return err
		}
		switch {
		case ctx.areAllReplicasInState(t, kafka.ReplicaDeletionSuccessful):
			if err := m.completeDeleteTopic(t); err != nil {
				return err
			}
		case !ctx.isAnyReplicaInState(t, kafka.ReplicaDeletionStarted) &&
			ctx.isAnyReplicaInState(t, kafka.ReplicaDeletionIneligible):
			// No response is outstanding, and at least one replica was not deleted.
			retry = append(retry, t)
		}
		if m.isTopicQueuedUpForDeletion(t) && !ctx.topicsIneligibleForDeletion.has(t) &&
			!ctx.isAnyReplicaInState(t, kafka.ReplicaDeletionStarted) {
			start = append(start, t)
		}
	}
	var failed []kafka.PartitionReplica
	for _, t := range retry {
		failed = append(failed, ctx.replicasInState(t, kafka.ReplicaDeletionIneligible)...)
	}
	failed = ctx.order.MutableReplicaSet(failed)
	if err := m.replicaStateMachine.handleStateChanges(failed, kafka.OfflineReplica); err != nil {
		return err
	}
	if len(start) == 0 {
		return nil
	}
	return m.onTopicDeletion(ctx.order.MutableNameSet(start))
}

// onTopicDeletion starts or retries the deletion of topics. It mirrors
// TopicDeletionManager.onTopicDeletion.
func (m *topicDeletionManager) onTopicDeletion(topics []string) error {
	ctx := m.ctx
	var all, unseen []kafka.TopicPartition
	for _, t := range topics {
		all = append(all, ctx.partitionsForTopic(t)...)
		if !ctx.topicsWithDeletionStarted.has(t) {
			unseen = append(unseen, ctx.partitionsForTopic(t)...)
		}
	}
	for _, target := range []kafka.PartitionState{kafka.OfflinePartition, kafka.NonExistentPartition} {
		if _, err := m.partitionStateMachine.handleStateChanges(unseen, target, nil); err != nil {
			return err
		}
	}
	for _, t := range topics {
		ctx.markDeletionStarted(t, true)
	}
	m.trace.deletionStarted(topics)

	// These partitions are sent with leader -2 (LeaderDuringDelete). Brokers drop them from their
	// metadata caches, so clients stop using the topic before its data disappears.
	if err := m.client.sendUpdateMetadataRequest(ctx.liveOrShuttingDownBrokerIDs(), all); err != nil {
		return err
	}
	return m.onPartitionDeletion(topics)
}

// onPartitionDeletion deletes the online replicas of topics, and pauses each topic that also has an
// offline replica. It mirrors TopicDeletionManager.onPartitionDeletion.
func (m *topicDeletionManager) onPartitionDeletion(topics []string) error {
	ctx := m.ctx
	var dead, remove []kafka.PartitionReplica
	for _, t := range topics {
		replicas := ctx.replicasForTopic(t)
		var retry []kafka.PartitionReplica
		for _, r := range replicas {
			switch {
			case !ctx.isReplicaOnline(r.Replica, r.TopicPartition):
				dead = append(dead, r)
			case ctx.replicaState(r) != kafka.ReplicaDeletionSuccessful:
				retry = append(retry, r)
			}
		}
		remove = append(remove, ctx.order.ReplicaSubset(len(replicas), retry)...)
	}
	if err := m.replicaStateMachine.handleStateChanges(dead, kafka.ReplicaDeletionIneligible); err != nil {
		return err
	}

	// Each transition sends StopReplica: the first stops the replica, the second deletes its log.
	for _, target := range []kafka.ReplicaState{kafka.OfflineReplica, kafka.ReplicaDeletionStarted} {
		if err := m.replicaStateMachine.handleStateChanges(remove, target); err != nil {
			return err
		}
	}
	m.markTopicIneligibleForDeletion(topicsOf(dead), events.OfflineReplicas)
	return nil
}

// completeReplicaDeletion records that brokers have deleted the given replicas. It mirrors
// TopicDeletionManager.completeReplicaDeletion.
func (m *topicDeletionManager) completeReplicaDeletion(replicas []kafka.PartitionReplica) error {
	deleted := filter(replicas, func(r kafka.PartitionReplica) bool {
		return m.isTopicQueuedUpForDeletion(r.Topic)
	})
	if err := m.replicaStateMachine.handleStateChanges(deleted, kafka.ReplicaDeletionSuccessful); err != nil {
		return err
	}
	return m.resumeDeletions()
}

// failReplicaDeletion pauses the topics of replicas that went offline or returned an error. It
// mirrors TopicDeletionManager.failReplicaDeletion.
func (m *topicDeletionManager) failReplicaDeletion(replicas []kafka.PartitionReplica) error {
	failed := filter(replicas, func(r kafka.PartitionReplica) bool {
		return m.isTopicQueuedUpForDeletion(r.Topic)
	})
	if len(failed) == 0 {
		return nil
	}
	if err := m.replicaStateMachine.handleStateChanges(failed, kafka.ReplicaDeletionIneligible); err != nil {
		return err
	}
	m.markTopicIneligibleForDeletion(topicsOf(failed), events.ReplicaDeletionFailure)
	return m.resumeDeletions()
}

// completeDeleteTopic removes a topic from ZooKeeper and from the cache. The deletion request is
// removed last, so that it survives if the controller dies partway through. It mirrors
// TopicDeletionManager.completeDeleteTopic.
func (m *topicDeletionManager) completeDeleteTopic(topic string) error {
	m.client.unregisterPartitionModificationsHandler(topic)
	deleted := m.ctx.replicasInState(topic, kafka.ReplicaDeletionSuccessful)
	if err := m.replicaStateMachine.handleStateChanges(deleted, kafka.NonExistentReplica); err != nil {
		return err
	}
	if err := m.zk.DeleteTopicZNode(topic, m.ctx.epochZkVersion); err != nil {
		return err
	}
	if err := m.zk.DeleteTopicConfigs([]string{topic}, m.ctx.epochZkVersion); err != nil {
		return err
	}
	if err := m.zk.DeleteTopicDeletions([]string{topic}, m.ctx.epochZkVersion); err != nil {
		return err
	}
	m.ctx.removeTopic(topic)
	m.fixClearIneligible(topic)
	if m.config.PruneDeletedPartitions { // not in Kafka; it saves memory and changes no decision
		m.ctx.prunePartitions(topic)
	}
	m.trace.deletionCompleted(topic)
	return nil
}

// markTopicIneligibleForDeletion pauses the deletion of topics. It ignores topics that are not
// queued. It mirrors TopicDeletionManager.markTopicIneligibleForDeletion.
func (m *topicDeletionManager) markTopicIneligibleForDeletion(topics []string, reason events.PauseReason) {
	queued := filter(topics, m.isTopicQueuedUpForDeletion)
	for _, t := range queued {
		m.ctx.markIneligible(t, true)
	}
	if len(queued) > 0 {
		m.trace.deletionPaused(queued, reason)
	}
}

// resumeDeletionForTopics makes topics eligible again, regardless of why they were paused. It
// mirrors TopicDeletionManager.resumeDeletionForTopics.
func (m *topicDeletionManager) resumeDeletionForTopics(topics []string) error {
	m.fixPostponedDeletions(topics)
	queued := filter(topics, m.isTopicQueuedUpForDeletion)
	if len(queued) == 0 {
		return nil
	}
	for _, t := range queued {
		m.ctx.markIneligible(t, false)
	}
	m.trace.deletionResumed(queued)
	return m.resumeDeletions()
}

func (m *topicDeletionManager) isTopicQueuedUpForDeletion(topic string) bool {
	return m.config.DeleteTopic && m.ctx.isTopicQueuedUpForDeletion(topic)
}

func (m *topicDeletionManager) hasOfflineReplica(topic string) bool {
	for _, r := range m.ctx.replicasForTopic(topic) {
		if !m.ctx.isReplicaOnline(r.Replica, r.TopicPartition) {
			return true
		}
	}
	return false
}
