package controller

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file handles brokers that join, leave, restart or change their registration.

// processBrokerChange handles brokers joining, leaving and restarting. The watch on /brokers/ids
// reports only that the children changed, so it reads all registrations and compares them with the
// cache. One event can cover any number of changes. It mirrors KafkaController.processBrokerChange.
func (c *Controller) processBrokerChange() error {
	if !c.IsActive() {
		return nil
	}
	current, err := c.readBrokers()
	if err != nil {
		return err
	}
	change := c.compareBrokers(current)
	c.trace.brokersChanged(c.ctx, change, current)

	// Update the channels first, because the steps below send requests. A bounced broker gets a new
	// channel, which discards requests queued for its previous incarnation.
	for _, id := range change.New {
		if err := c.channelManager.addBroker(current[id].Broker); err != nil {
			return err
		}
	}
	for _, id := range change.Bounced {
		if err := c.channelManager.removeBroker(id); err != nil {
			return err
		}
	}
	for _, id := range change.Bounced {
		if err := c.channelManager.addBroker(current[id].Broker); err != nil {
			return err
		}
	}
	for _, id := range change.Dead {
		if err := c.channelManager.removeBroker(id); err != nil {
			return err
		}
	}

	// Dead brokers stay in the cache until the last step. An election in an earlier step can
	// therefore choose one of them, and the last step then has to elect again.
	if len(change.New) > 0 {
		c.addLiveBrokers(change.New, current)
		if err := c.onBrokerStartup(change.New); err != nil {
			return err
		}
	}
	if len(change.Bounced) > 0 {
		// Replay the failure that the controller missed, then the startup.
		c.removeLiveBrokers(change.Bounced)
		if err := c.onBrokerFailure(change.Bounced); err != nil {
			return err
		}
		c.addLiveBrokers(change.Bounced, current)
		if err := c.onBrokerStartup(change.Bounced); err != nil {
			return err
		}
	}
	if len(change.Dead) > 0 {
		c.removeLiveBrokers(change.Dead)
		return c.onBrokerFailure(change.Dead)
	}
	return nil
}

// compareBrokers classifies brokers as new, dead or bounced.
//
// Comparing IDs is not enough. If a broker restarts before the controller reads /brokers/ids, the
// set of IDs is unchanged, yet the new process does not know which partitions it leads or follows
// and would wait indefinitely for a LeaderAndIsr request. KIP-380 solves this with the broker
// epoch, the zxid that created the registration (czxid). Zxids only increase, so an epoch higher
// than the cached one proves that the broker registered again.
func (c *Controller) compareBrokers(current map[kafka.BrokerID]liveBroker) (change env.BrokerChange) {
	// Not in Kafka: a programming task can replace the comparison with the student's own.
	if classify := c.env.Rules().ClassifyBrokers; classify != nil {
		return classify(c.ctx.liveBrokerEpochs, brokerEpochs(current))
	}
	for _, id := range sortedKeys(current) {
		cached, known := c.ctx.liveBrokerEpochs[id]
		switch {
		case !known:
			change.New = append(change.New, id)
		case current[id].epoch > cached:
			change.Bounced = append(change.Bounced, id)
		}
	}
	if !c.env.Guard(env.GuardBrokerEpoch) {
		change.Bounced = nil
	}
	for _, id := range c.ctx.liveOrShuttingDownBrokerIDs() {
		if _, ok := current[id]; !ok {
			change.Dead = append(change.Dead, id)
		}
	}
	return change
}

func brokerEpochs(brokers map[kafka.BrokerID]liveBroker) map[kafka.BrokerID]int64 {
	epochs := make(map[kafka.BrokerID]int64, len(brokers))
	for id, b := range brokers {
		epochs[id] = b.epoch
	}
	return epochs
}

// onBrokerStartup brings brokers that have just registered into the cluster. It does not add them
// back to their ISRs: each partition's leader does that once the replica has caught up. It mirrors
// KafkaController.onBrokerStartup.
func (c *Controller) onBrokerStartup(ids []kafka.BrokerID) error {
	ctx := c.ctx
	c.clearOfflineDirs(ids)

	// Existing brokers need only the new broker list. The new ones need all partitions as well.
	existing := kafka.Without(ctx.liveOrShuttingDownBrokerIDs(), ids)
	if err := c.sendUpdateMetadataRequest(existing, nil); err != nil {
		return err
	}
	if err := c.sendUpdateMetadataRequest(ids, ctx.partitionsWithLeaders()); err != nil {
		return err
	}

	// Send each new broker the leader and ISR of every partition that it hosts.
	replicas := ctx.replicasOnBrokers(ids)
	if err := c.replicaStateMachine.handleStateChanges(replicas, kafka.OnlineReplica); err != nil {
		return err
	}

	// Offline partitions, reassignments and deletions may have been waiting for these brokers.
	if err := c.partitionStateMachine.triggerOnlinePartitionStateChange(); err != nil {
		return err
	}
	if err := c.resumeReassignmentsTo(ids); err != nil {
		return err
	}
	if err := c.deletionManager.resumeDeletionForTopics(topicsOf(replicas)); err != nil {
		return err
	}
	return c.registerBrokerModificationsHandlers(ids)
}

// onBrokerFailure takes the replicas on dead brokers offline. The caller must already have removed
// the brokers from the live set, so that they cannot be elected. It mirrors
// KafkaController.onBrokerFailure.
func (c *Controller) onBrokerFailure(ids []kafka.BrokerID) error {
	c.clearOfflineDirs(ids)
	var shutDown []kafka.BrokerID
	for _, id := range ids {
		if c.ctx.clearShuttingDown(id) {
			shutDown = append(shutDown, id)
		}
	}
	if len(shutDown) > 0 {
		c.trace.brokersShutDown(shutDown)
	}
	if err := c.onReplicasBecomeOffline(c.ctx.replicasOnBrokers(ids)); err != nil {
		return err
	}
	c.unregisterBrokerModificationsHandlers(ids)
	return nil
}

// onReplicasBecomeOffline handles replicas lost to a broker or log directory failure. It elects new
// leaders before it shrinks the remaining ISRs, so that unavailable partitions recover first. It
// mirrors KafkaController.onReplicasBecomeOffline.
func (c *Controller) onReplicasBecomeOffline(replicas []kafka.PartitionReplica) error {
	ctx := c.ctx
	queued := func(r kafka.PartitionReplica) bool {
		return c.deletionManager.isTopicQueuedUpForDeletion(r.Topic)
	}
	leaderless := ctx.partitionsWithOfflineLeader()
	c.trace.replicasOffline(replicas, leaderless)
	needsMetadata := len(leaderless) == 0
	needsMetadata = c.fixMetadataNewOffline(leaderless, needsMetadata)
	if _, err := c.partitionStateMachine.handleStateChanges(leaderless, kafka.OfflinePartition, nil); err != nil {
		return err
	}
	if err := c.partitionStateMachine.triggerOnlinePartitionStateChange(); err != nil {
		return err
	}
	notDeleting := slices.DeleteFunc(slices.Clone(replicas), queued)
	notDeleting = ctx.order.ReplicaSubset(len(replicas), notDeleting)
	if err := c.replicaStateMachine.handleStateChanges(notDeleting, kafka.OfflineReplica); err != nil {
		return err
	}
	if deleting := filter(replicas, queued); len(deleting) > 0 {
		if err := c.deletionManager.failReplicaDeletion(deleting); err != nil {
			return err
		}
	}

	// Brokers must learn of the failure even if no leader changed. Kafka 2.8.2 assumes that any
	// leaderless partition caused an UpdateMetadata request above. That is false for a partition
	// that was already offline, and brokers can then keep a stale broker list (KAFKA-13225).
	if needsMetadata {
		return c.sendUpdateMetadataRequest(ctx.liveOrShuttingDownBrokerIDs(), nil)
	}
	return nil
}

// processBrokerModification handles an update to a live broker's registration, such as a listener
// change. It ignores updates that change neither endpoints nor features. It mirrors
// KafkaController.processBrokerModification and KafkaController.onBrokerUpdate.
func (c *Controller) processBrokerModification(id kafka.BrokerID) error {
	if !c.IsActive() {
		return nil
	}
	updated, exists, err := c.zk.GetBroker(id)
	if err != nil {
		return err
	}
	old, known := c.ctx.liveBrokers[id]
	unchanged := slices.Equal(updated.Endpoints, old.Endpoints) &&
		maps.Equal(updated.Features, c.ctx.brokerFeatures[id])
	if !exists || !known || unchanged {
		return nil
	}
	c.ctx.updateBrokerMetadata(updated)
	c.trace.brokerModified(id)
	return c.sendUpdateMetadataRequest(c.ctx.liveOrShuttingDownBrokerIDs(), nil)
}

// readBrokers returns the registered brokers with their epochs, and sets the watch on /brokers/ids.
func (c *Controller) readBrokers() (map[kafka.BrokerID]liveBroker, error) {
	list, err := c.zk.GetAllBrokerAndEpochsInCluster()
	if err != nil {
		return nil, err
	}
	out := make(map[kafka.BrokerID]liveBroker, len(list))
	for _, b := range list {
		out[b.ID] = liveBroker{b.Broker, b.Epoch, b.Features}
	}
	return out, nil
}

// addLiveBrokers copies the registrations of the given brokers from current into the cache.
func (c *Controller) addLiveBrokers(ids []kafka.BrokerID, current map[kafka.BrokerID]liveBroker) {
	var brokers []liveBroker
	for _, id := range ids {
		brokers = append(brokers, current[id])
	}
	c.ctx.addLiveBrokers(brokers)
	c.trace.liveBrokersAdded(ids)
}

// removeLiveBrokers removes brokers from the cache, which makes them ineligible as leaders.
func (c *Controller) removeLiveBrokers(ids []kafka.BrokerID) {
	c.ctx.removeLiveBrokers(ids)
	c.trace.liveBrokersRemoved(ids)
}

// clearOfflineDirs discards the known log directory failures of brokers. A disk may be repaired
// during a restart; if not, the next LeaderAndIsr response reports it again.
func (c *Controller) clearOfflineDirs(ids []kafka.BrokerID) {
	for _, id := range ids {
		c.ctx.setReplicasOnOfflineDirs(id, nil)
	}
	c.trace.offlineDirsCleared(ids)
}
