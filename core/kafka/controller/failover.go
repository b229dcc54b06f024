package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file initializes a newly elected controller from ZooKeeper and cleans up when it resigns.

// onControllerFailover initializes a newly elected controller. It mirrors
// KafkaController.onControllerFailover.
//
// The previous controller hands nothing over and may have died at any point, so the new one
// rebuilds its cache from ZooKeeper, resends the state of every partition, and resumes unfinished
// operations. No other event is processed meanwhile, and the work grows with the number of
// partitions. This is a main reason why ZooKeeper-based clusters limit their partition count.
func (c *Controller) onControllerFailover() error {
	if err := c.maybeSetupFeatureVersioning(); err != nil {
		return err
	}

	// Register handlers before reading anything. Each read then sets a watch atomically, so a
	// concurrent change is either included in the read or reported by a later event.
	if err := c.registerFailoverHandlers(); err != nil {
		return err
	}

	// Pending notifications are redundant: every ISR is about to be read, and the LeaderAndIsr
	// responses will reveal failed log directories. Deleting them after the read instead could
	// discard a notification about a newer change.
	if err := c.zk.DeleteAllLogDirEventNotifications(c.ctx.epochZkVersion); err != nil {
		return err
	}
	if err := c.zk.DeleteAllIsrChangeNotifications(c.ctx.epochZkVersion); err != nil {
		return err
	}
	if err := c.initializeControllerContext(); err != nil {
		return err
	}

	// Load pending deletions before the state machines start, so that no leaders are elected for
	// topics that are being deleted.
	if err := c.deletionManager.init(); err != nil {
		return err
	}

	// Brokers need the list of live brokers before they can act on the LeaderAndIsr requests that
	// the state machines are about to send.
	if err := c.sendUpdateMetadataRequest(c.ctx.liveOrShuttingDownBrokerIDs(), nil); err != nil {
		return err
	}

	// The replica state machine removes dead brokers from the ISRs, which leaves the partitions
	// they led with leader -1. The partition state machine then elects new leaders. Each write
	// increments the leader epoch, so a partition that gets a new leader this way advances by at
	// least two epochs.
	if err := c.replicaStateMachine.startup(); err != nil {
		return err
	}
	if err := c.partitionStateMachine.startup(); err != nil {
		return err
	}
	c.trace.controllerReady(c.ctx.epoch)

	// Administrative operations come last because they drive both state machines.
	if err := c.initializePartitionReassignments(); err != nil {
		return err
	}
	if err := c.deletionManager.tryTopicDeletion(); err != nil {
		return err
	}
	if err := c.resumePreferredReplicaElections(); err != nil {
		return err
	}
	c.startScheduler()
	return nil
}

// initializeControllerContext loads brokers, topics and partition states from ZooKeeper into the
// cache, and opens a channel to each live broker. It mirrors
// KafkaController.initializeControllerContext.
func (c *Controller) initializeControllerContext() error {
	ctx := c.ctx
	current, err := c.readBrokers()
	if err != nil {
		return err
	}
	var brokers []liveBroker
	for _, id := range sortedKeys(current) {
		brokers = append(brokers, current[id])
	}
	ctx.setLiveBrokers(brokers)
	c.trace.brokersLoaded(ctx.liveOrShuttingDownBrokerIDs())
	names, err := c.zk.GetAllTopicsInCluster(true)
	if err != nil {
		return err
	}
	ctx.setAllTopics(setOf(names...))
	c.trace.topicsLoaded(ctx.allTopics)
	if err := c.loadTopics(ctx.orderTopicReads(names)); err != nil {
		return err
	}
	if err := c.registerBrokerModificationsHandlers(ctx.liveOrShuttingDownBrokerIDs()); err != nil {
		return err
	}
	if err := c.updateLeaderAndIsrCache(ctx.allPartitions()); err != nil {
		return err
	}
	if err := c.channelManager.startup(ctx.liveOrShuttingDownBrokers()); err != nil {
		return err
	}
	c.trace.contextInitialized(ctx)
	return nil
}

// loadTopics caches the IDs and replica assignments of the named topics. An assignment with adding
// or removing replicas reveals a reassignment that the previous controller did not finish.
func (c *Controller) loadTopics(names []string) error {
	c.registerPartitionModificationsHandlers(names)
	topics, err := c.zk.GetReplicaAssignmentAndTopicIDs(names)
	if err != nil {
		return err
	}
	if err := c.processTopicIDs(topics); err != nil {
		return err
	}
	for _, t := range topics {
		for _, p := range sortedKeys(t.Partitions) {
			tp := kafka.TopicPartition{Topic: t.Topic, Partition: p}
			if err := c.ctx.putAssignment(tp, t.Partitions[p]); err != nil {
				return err
			}
			if t.Partitions[p].IsReassigning() {
				c.ctx.markReassigning(tp, true)
			}
		}
	}
	c.trace.assignmentsLoaded()
	return nil
}

// updateLeaderAndIsrCache refreshes the cached leader and ISR of partitions from ZooKeeper. It
// skips state znodes that are missing or not valid JSON. It mirrors
// KafkaController.updateLeaderAndIsrCache.
func (c *Controller) updateLeaderAndIsrCache(partitions []kafka.TopicPartition) error {
	states, err := c.zk.GetTopicPartitionStates(partitions)
	if err != nil {
		return err
	}
	for _, s := range states {
		if err := c.ctx.putLeadership(s.TopicPartition, s.Leadership); err != nil {
			return err
		}
	}
	c.trace.leadershipLoaded(partitions)
	return nil
}

// onControllerResignation unregisters the active controller's handlers, closes its channels and
// clears its cache. It is safe to call on a broker that was never active. It mirrors
// KafkaController.onControllerResignation.
//
// It writes nothing to ZooKeeper, since the session may be gone. The /controller handler stays so
// that the broker can compete again. Queued events stay too, which is why handlers begin by
// checking IsActive.
func (c *Controller) onControllerResignation() {
	c.trace.resigning(c.ctx.epoch)
	c.zk.UnregisterZNodeChildChangeHandler(zkdata.IsrChangeNotificationPath)
	c.zk.UnregisterZNodeChangeHandler(zkdata.ReassignPartitionsPath)
	c.zk.UnregisterZNodeChangeHandler(zkdata.PreferredReplicaElectionPath)
	c.zk.UnregisterZNodeChildChangeHandler(zkdata.LogDirEventNotificationPath)
	c.unregisterBrokerModificationsHandlers(sortedKeys(c.brokerHandlers))
	c.stopScheduler()
	c.publishGauges(gauges{})
	c.trace.metricsReset()
	for _, tp := range sortedPartitions(c.ctx.partitionsBeingReassigned) {
		c.unregisterReassignmentIsrChangeHandler(tp)
	}
	c.zk.UnregisterZNodeChildChangeHandler(zkdata.TopicsPath)
	for _, t := range sortedKeys(c.topicHandlers) {
		c.unregisterPartitionModificationsHandler(t)
	}
	c.zk.UnregisterZNodeChildChangeHandler(zkdata.DeleteTopicsPath)
	c.zk.UnregisterZNodeChildChangeHandler(zkdata.BrokerIDsPath)
	c.channelManager.shutdown()

	// Kafka 2.8.2 does not clear the batches here; see requestBatch.newBatch for the consequence.
	c.fixClearBatchOnResign()
	c.ctx.resetContext()
	c.trace.resigned()
}
