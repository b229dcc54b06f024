package controller

// This file holds the package's fixes, which are not in Kafka 2.8.2. See [env.Fixes].

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
)

// fixMissedElection reports whether to run the election, because /controller has turned out to be missing.
func (c *Controller) fixMissedElection() bool {
	return c.env.Fix(env.FixMissedElection) && c.activeControllerID == kafka.NoBroker
}

// fixClearBatchOnResign discards the requests that have not been sent.
func (c *Controller) fixClearBatchOnResign() {
	if !c.env.Fix(env.FixClearBatchOnResign) {
		return
	}
	for _, b := range []*requestBatch{c.batch, c.replicaStateMachine.batch, c.partitionStateMachine.batch} {
		b.clear()
	}
}

// fixMetadataNewOffline reports whether a failure needs an UpdateMetadata request of its own. A partition that
// was already offline causes none, so it does not count.
func (c *Controller) fixMetadataNewOffline(leaderless []kafka.TopicPartition, needsMetadata bool) bool {
	if !c.env.Fix(env.FixMetadataNewOffline) {
		return needsMetadata
	}
	return !slices.ContainsFunc(leaderless, func(tp kafka.TopicPartition) bool {
		return c.ctx.partitionState(tp) != kafka.OfflinePartition
	})
}

// fixNewReplicaLogDir asks brokers about their replicas, in place of onBrokerLogDirFailure, if some are new. Those
// go to OnlineReplica twice, because only the second transition sends a request.
func (c *Controller) fixNewReplicaLogDir(replicas []kafka.PartitionReplica) (handled bool, err error) {
	if !c.env.Fix(env.FixNewReplicaLogDir) {
		return false, nil
	}
	added := filter(replicas, func(r kafka.PartitionReplica) bool { return c.ctx.replicaState(r) == kafka.NewReplica })
	if len(added) == 0 {
		return false, nil
	}
	if err := c.replicaStateMachine.handleStateChanges(replicas, kafka.OnlineReplica); err != nil {
		return true, err
	}
	return true, c.replicaStateMachine.handleStateChanges(added, kafka.OnlineReplica)
}

// fixLeaderlessElection reports whether a preferred election should skip tp, because it has never had a leader.
func (c *Controller) fixLeaderlessElection(tp kafka.TopicPartition) bool {
	_, led := c.ctx.leadership(tp)
	return c.env.Fix(env.FixLeaderlessElection) && !led
}

// fixRebalanceDuringReassignment reports whether the rebalance of tp is blocked. Only its own reassignment counts.
func (c *Controller) fixRebalanceDuringReassignment(tp kafka.TopicPartition, blocked bool) bool {
	if !c.env.Fix(env.FixRebalanceDuringReassignment) {
		return blocked
	}
	return c.ctx.partitionsBeingReassigned.has(tp)
}

// fixUnsafeReassignment refuses an assignment that Kafka would store, and then be unable to carry out safely.
func (c *Controller) fixUnsafeReassignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) error {
	current, led := c.ctx.leadership(tp)
	if c.env.Fix(env.FixLeaderlessReassignment) && !led {
		return missingLeadership(tp)
	}
	if c.env.Fix(env.FixUncleanCancellation) && led && len(kafka.Without(current.ISR, a.Replicas)) == len(current.ISR) {
		return illegalState("the new assignment of " + tp.String() + " has no in-sync replica")
	}
	if c.env.Fix(env.FixRetargetKeepsLeader) && led && c.dropsLeaderWithoutElection(tp, a, current.LeaderAndIsr) {
		return illegalState("the new assignment of " + tp.String() + " drops its leader")
	}
	return nil
}

// dropsLeaderWithoutElection reports whether switching to the assignment a would stop the leader and
// then wait in phase A, which elects no leader. If the target replicas are already in sync, phase B
// follows at once and elects one of them.
func (c *Controller) dropsLeaderWithoutElection(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment, current kafka.LeaderAndIsr,
) bool {
	dropped := kafka.Without(c.ctx.assignment(tp).Replicas, a.Replicas)
	return slices.Contains(dropped, current.Leader) && a.IsReassigning() &&
		len(kafka.Without(a.Target(), current.ISR)) > 0
}

// fixRetargetShrinksFirst switches to an assignment that drops replicas, so that updateCurrentReassignment finds
// it in place. As in phase B, it writes the topic znode last, so that the next controller would still know of the
// unneeded replicas.
func (c *Controller) fixRetargetShrinksFirst(tp kafka.TopicPartition, a kafka.ReplicaAssignment) error {
	if !c.env.Fix(env.FixRetargetShrinksFirst) {
		return nil
	}
	current := c.ctx.assignment(tp)
	unneeded := kafka.Without(current.Replicas, a.Replicas)
	if current.Equal(a) || len(unneeded) == 0 {
		return nil
	}
	err := c.ctx.putAssignment(tp, a)
	c.trace.reassignmentAccepted(tp, a)
	if err != nil {
		return err
	}
	if _, err := c.updateLeaderEpoch(tp); err != nil {
		return err
	}
	if err := c.stopRemovedReplicas(tp, unneeded); err != nil {
		return err
	}
	return c.updateReplicaAssignmentForPartition(tp, a)
}

// fixOfflineTarget reports whether a reassignment must wait, because none of its target replicas could lead.
func (c *Controller) fixOfflineTarget(tp kafka.TopicPartition, a kafka.ReplicaAssignment) bool {
	isOnline := func(b kafka.BrokerID) bool { return c.ctx.isReplicaOnline(b, tp) }
	return c.env.Fix(env.FixOfflineTarget) && !slices.ContainsFunc(a.Target(), isOnline)
}

// fixDeletionWaits postpones the deletion of the topics that are being reassigned, and returns the others.
//
// Pausing such a deletion is not enough. Any broker startup would lift the pause, and a queued topic gets
// no elections, so its reassignment could wait forever for a leader.
func (m *topicDeletionManager) fixDeletionWaits(topics []string) (ready []string) {
	ctx := m.ctx
	var reassigning set[string]
	if m.env.Fix(env.FixDeletionWaits) {
		reassigning = ctx.topicsBeingReassigned()
	}
	var postponed []string
	for _, t := range topics {
		switch {
		case !reassigning.has(t) || ctx.isTopicQueuedUpForDeletion(t):
			ready = append(ready, t)
		case !ctx.topicsWithDeletionPostponed.has(t):
			ctx.topicsWithDeletionPostponed.add(t)
			ctx.markToBeDeleted(t, true)
			ctx.markIneligible(t, true)
			postponed = append(postponed, t)
		}
	}
	if len(postponed) > 0 {
		m.trace.deletionPaused(postponed, events.EarlierReassignment)
	}
	for _, t := range filter(ready, ctx.topicsWithDeletionPostponed.has) {
		delete(ctx.topicsWithDeletionPostponed, t)
		ctx.markIneligible(t, false)
	}
	return ready
}

// fixPostponedDeletions queues those of the topics whose deletion was postponed and no longer has to wait.
func (m *topicDeletionManager) fixPostponedDeletions(topics []string) {
	if postponed := filter(topics, m.ctx.topicsWithDeletionPostponed.has); len(postponed) > 0 {
		m.ctx.queueTopicDeletion(m.fixDeletionWaits(postponed))
	}
}

// fixClearIneligible takes a deleted topic out of topicsIneligibleForDeletion.
func (m *topicDeletionManager) fixClearIneligible(topic string) {
	if m.env.Fix(env.FixClearIneligible) {
		m.ctx.markIneligible(topic, false)
	}
}
