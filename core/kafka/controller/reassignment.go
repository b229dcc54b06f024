package controller

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file carries out partition reassignments, which move a partition's replicas to other
// brokers.

// onPartitionReassignment starts, resumes or completes the move of a partition to new replicas. It
// mirrors KafkaController.onPartitionReassignment.
//
// To preserve durability, the replica set first grows to the union of the old and new replicas
// (phase A), and shrinks only when every target replica is in the ISR (phase B). Moving a partition
// from brokers 1,2,3 to 4,5,6 goes through these states in ZooKeeper:
//
//	replicas     adding  removing  leader  ISR
//	1,2,3                          1       1,2,3        initial state
//	4,5,6,1,2,3  4,5,6   1,2,3     1       1,2,3        phase A
//	4,5,6,1,2,3  4,5,6   1,2,3     1       1,2,3,4,5,6  the new replicas catch up
//	4,5,6,1,2,3  4,5,6   1,2,3     4       1,2,3,4,5,6  phase B: move the leader
//	4,5,6,1,2,3  4,5,6   1,2,3     4       4,5,6        phase B: stop the old replicas
//	4,5,6                          4       4,5,6        phase B: store the result
//
// Copying can take hours, so the method returns after phase A and is called again when the ISR is
// complete, a target broker starts, or the controller fails over. It derives the phase from the
// assignment and the ISR each time, so a new controller needs no other record of progress.
func (c *Controller) onPartitionReassignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) error {
	if err := c.fixUnsafeReassignment(tp, a); err != nil {
		return err
	}
	c.deletionManager.markTopicIneligibleForDeletion([]string{tp.Topic}, events.ReassignmentInProgress)
	if err := c.updateCurrentReassignment(tp, a); err != nil {
		return err
	}
	complete, err := c.isReassignmentComplete(tp, a)
	if err != nil {
		return err
	}
	c.trace.reassignmentChecked(tp, a, complete)
	if complete {
		return c.completeReassignment(tp, a)
	}

	// Phase A: announce the enlarged replica set and start the new replicas.
	if err := c.updateLeaderEpochAndSendRequest(tp, a); err != nil {
		return err
	}
	for _, b := range a.Adding {
		added := replicasOf(tp, []kafka.BrokerID{b})
		if err := c.replicaStateMachine.handleStateChanges(added, kafka.NewReplica); err != nil {
			return err
		}
	}
	return nil
}

// completeReassignment is phase B of onPartitionReassignment.
func (c *Controller) completeReassignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) error {
	if err := c.replicaStateMachine.handleStateChanges(replicasOf(tp, a.Adding), kafka.OnlineReplica); err != nil {
		return err
	}

	// Update only the cache for now. The requests below then list just the target replicas, which
	// keeps the leader from adding the old ones back to the ISR.
	completed := a.Completed()
	err := c.ctx.putAssignment(tp, completed)
	c.trace.reassignmentTargetCached(tp, completed)
	if err != nil {
		return err
	}
	if err := c.moveReassignedPartitionLeaderIfRequired(tp, completed); err != nil {
		return err
	}
	if err := c.stopRemovedReplicas(tp, a.Removing); err != nil {
		return err
	}

	// The topic znode is the only durable record of the old replicas, so it is overwritten only
	// now. Had the controller died earlier, its successor would still know what to remove.
	if err := c.updateReplicaAssignmentForPartition(tp, completed); err != nil {
		return err
	}
	if err := c.removePartitionFromReassigningPartitions(tp, completed); err != nil {
		return err
	}
	brokers := c.ctx.liveOrShuttingDownBrokerIDs()
	if err := c.sendUpdateMetadataRequest(brokers, []kafka.TopicPartition{tp}); err != nil {
		return err
	}
	return c.deletionManager.resumeDeletionForTopics([]string{tp.Topic})
}

// updateCurrentReassignment stores the assignment a in ZooKeeper and then in the cache. If it
// replaces a reassignment in progress, replicas that only the earlier one needed are deleted. It
// mirrors KafkaController.updateCurrentReassignment.
func (c *Controller) updateCurrentReassignment(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) error {
	if err := c.fixRetargetShrinksFirst(tp, a); err != nil {
		return err
	}
	current := c.ctx.assignment(tp)
	if !current.Equal(a) {
		if err := c.updateReplicaAssignmentForPartition(tp, a); err != nil {
			return err
		}
		err := c.ctx.putAssignment(tp, a)
		c.trace.reassignmentAccepted(tp, a)
		if err != nil {
			return err
		}
		unneeded := kafka.Without(current.Replicas, a.Replicas)
		if err := c.stopRemovedReplicas(tp, unneeded); err != nil {
			return err
		}
	}
	c.registerReassignmentIsrChangeHandler(tp)
	c.ctx.markReassigning(tp, true)
	c.trace.reassignmentStarted(tp)
	return nil
}

// updateReplicaAssignmentForPartition stores the assignment of tp. All partitions of a topic share
// one znode, so the others are rewritten from the cache. It mirrors
// KafkaController.updateReplicaAssignmentForPartition.
func (c *Controller) updateReplicaAssignmentForPartition(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) error {
	all := map[int32]kafka.ReplicaAssignment{}
	for number, p := range c.ctx.partitions[tp.Topic] {
		if p.hasAssignment {
			all[number] = p.assignment
		}
	}
	all[tp.Partition] = a
	r, err := c.zk.SetTopicAssignmentRaw(tp.Topic, c.ctx.topicIDs[tp.Topic], all, c.ctx.epochZkVersion)
	switch {
	case err != nil:
		return err
	case r.Err == zk.NoNode:
		return illegalState("failed to update the assignment of " + tp.String() + " since the topic doesn't exist")
	case r.Err != zk.OK:
		return &zkclient.Error{Code: r.Err, Path: zkdata.TopicPath(tp.Topic)}
	}
	return nil
}

// isReassignmentComplete reports whether every target replica is in the ISR. It reads ZooKeeper,
// because the cache lags when leaders write the ISR themselves. It mirrors
// KafkaController.isReassignmentComplete.
func (c *Controller) isReassignmentComplete(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) (bool, error) {
	if !a.IsReassigning() {
		return true, nil
	}
	if c.fixOfflineTarget(tp, a) {
		return false, nil
	}
	info, found, err := c.zk.GetTopicPartitionState(tp)
	return found && len(kafka.Without(a.Target(), info.ISR)) == 0, err
}

// updateLeaderEpochAndSendRequest sends a changed assignment to its replicas. Brokers ignore a
// partition state whose leader epoch is not newer than their own, so the epoch must grow even
// though the leader stays the same. It mirrors KafkaController.updateLeaderEpochAndSendRequest.
func (c *Controller) updateLeaderEpochAndSendRequest(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) error {
	info, err := c.updateLeaderEpoch(tp)
	if err != nil {
		return err
	}
	if err := c.batch.newBatch(); err != nil {
		return c.handleIllegalState(err)
	}
	c.batch.addLeaderAndIsr(a.Origin(), tp, info, a, false)
	c.batch.addLeaderAndIsr(a.Adding, tp, info, a, true)
	if err := c.batch.sendRequestsToBrokers(c.ctx.epoch); err != nil {
		return c.handleIllegalState(err)
	}
	return nil
}

// updateLeaderEpoch increments the leader epoch in the state znode, retrying on version conflicts.
// It mirrors KafkaController.updateLeaderEpoch.
func (c *Controller) updateLeaderEpoch(tp kafka.TopicPartition) (kafka.Leadership, error) {
	for {
		info, found, err := c.zk.GetTopicPartitionState(tp)
		switch {
		case err != nil:
			return info, err
		case !found:
			return info, missingLeaderEpoch(tp)
		case info.ControllerEpoch > c.ctx.epoch:
			return info,
				stateChangeFailed("the state of %s was written by another controller: its epoch is %d, ours is %d",
					tp, info.ControllerEpoch, c.ctx.epoch)
		}
		next := info.LeaderAndIsr
		next.LeaderEpoch++
		updates := []zkclient.PartitionLeaderAndIsr{{TopicPartition: tp, LeaderAndIsr: next}}
		written, err := c.zk.UpdateLeaderAndIsr(updates, c.ctx.epoch, c.ctx.epochZkVersion)
		if err != nil {
			return info, err
		}
		for _, f := range written.Finished {
			if f.Err != nil {
				return info, f.Err
			}
			info = kafka.Leadership{LeaderAndIsr: f.LeaderAndIsr, ControllerEpoch: c.ctx.epoch}
			err := c.ctx.putLeadership(tp, info)
			c.trace.leaderEpochIncremented(tp, info.LeaderEpoch)
			return info, err
		}
	}
}

// moveReassignedPartitionLeaderIfRequired elects a leader among the target replicas, unless the
// current leader is one of them and is online. The leader epoch grows either way. It mirrors
// KafkaController.moveReassignedPartitionLeaderIfRequired.
func (c *Controller) moveReassignedPartitionLeaderIfRequired(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) error {
	info, ok := c.ctx.leadership(tp)
	if !ok {
		return missingLeadership(tp)
	}
	if slices.Contains(a.Replicas, info.Leader) && c.ctx.isReplicaOnline(info.Leader, tp) {
		return c.updateLeaderEpochAndSendRequest(tp, a)
	}
	s := &electionStrategy{kind: events.ReassignStrategy}
	_, err := c.partitionStateMachine.handleStateChanges([]kafka.TopicPartition{tp}, kafka.OnlinePartition, s)
	return err
}

// stopRemovedReplicas stops and deletes replicas that are no longer assigned. Unlike topic
// deletion, it does not wait for confirmation, so a broker that is down keeps its copy of the log.
// It mirrors KafkaController.stopRemovedReplicasOfReassignedPartition.
func (c *Controller) stopRemovedReplicas(tp kafka.TopicPartition, removed []kafka.BrokerID) error {
	for _, target := range []kafka.ReplicaState{
		kafka.OfflineReplica,
		kafka.ReplicaDeletionStarted,
		kafka.ReplicaDeletionSuccessful,
		kafka.NonExistentReplica,
	} {
		if err := c.replicaStateMachine.handleStateChanges(replicasOf(tp, removed), target); err != nil {
			return err
		}
	}
	return nil
}

// removePartitionFromReassigningPartitions ends the tracking of a completed reassignment. Its entry
// in /admin/reassign_partitions is removed only if it names the same replicas. It mirrors
// KafkaController.removePartitionFromReassigningPartitions.
func (c *Controller) removePartitionFromReassigningPartitions(
	tp kafka.TopicPartition, a kafka.ReplicaAssignment,
) error {
	if !c.ctx.partitionsBeingReassigned.has(tp) {
		return illegalState("cannot remove the reassigning partition " + tp.String() +
			": it is not in the set of reassigning partitions")
	}
	c.unregisterReassignmentIsrChangeHandler(tp)
	err := c.maybeRemoveFromZkReassignment(func(e zkdata.PartitionReplicas) bool {
		return e.TopicPartition == tp && slices.Equal(e.Replicas, a.Replicas)
	})
	if err != nil {
		return err
	}
	c.ctx.markReassigning(tp, false)
	c.trace.reassignmentCompleted(tp, a)
	return nil
}

// processPartitionReassignmentIsrChange handles a change to the state znode of a partition under
// reassignment. It mirrors KafkaController.processPartitionReassignmentIsrChange.
func (c *Controller) processPartitionReassignmentIsrChange(tp kafka.TopicPartition) error {
	if !c.IsActive() {
		return nil
	}
	return c.maybeCompleteReassignment(tp)
}

// maybeCompleteReassignment runs phase B if tp is being reassigned and its target replicas have
// caught up. It mirrors KafkaController.maybeCompleteReassignment.
func (c *Controller) maybeCompleteReassignment(tp kafka.TopicPartition) error {
	if !c.ctx.partitionsBeingReassigned.has(tp) {
		return nil
	}
	a := c.ctx.assignment(tp)
	complete, err := c.isReassignmentComplete(tp, a)
	if err != nil || !complete {
		return err
	}
	return c.onPartitionReassignment(tp, a)
}

// maybeResumeReassignments resumes the reassignments in progress that shouldResume selects. It
// mirrors KafkaController.maybeResumeReassignments.
func (c *Controller) maybeResumeReassignments(
	shouldResume func(kafka.TopicPartition, kafka.ReplicaAssignment) bool,
) error {
	for _, tp := range hashMapKeys(c.ctx.order, c.ctx.partitionsBeingReassigned) {
		if a := c.ctx.assignment(tp); shouldResume(tp, a) {
			if err := c.onPartitionReassignment(tp, a); err != nil {
				return err
			}
		}
	}
	return nil
}

// resumeReassignmentsTo resumes the reassignments that target one of the started brokers.
func (c *Controller) resumeReassignmentsTo(started []kafka.BrokerID) error {
	return c.maybeResumeReassignments(func(_ kafka.TopicPartition, a kafka.ReplicaAssignment) bool {
		return slices.ContainsFunc(a.Target(), func(b kafka.BrokerID) bool {
			return slices.Contains(started, b)
		})
	})
}
