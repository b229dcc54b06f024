package controller

import (
	"maps"

	"controllerscope/core/kafka"
)

// This file handles the brokers' responses to controller requests and their reports of failed log
// directories.

// processControlResponse handles a broker's response to a LeaderAndIsr, UpdateMetadata or
// StopReplica request.
func (c *Controller) processControlResponse(ev controlResponse) error {
	if !c.IsActive() {
		return nil
	}
	switch ev.eventState {
	case StateLeaderAndIsrResponseReceived:
		return c.processLeaderAndIsrResponse(ev)
	case StateUpdateMetadataResponseReceived:
		if ev.response.Error != kafka.NONE {
			c.trace.responseError(ev)
		}
		return nil
	default:
		return c.processTopicDeletionStopReplicaResponse(ev)
	}
}

// processLeaderAndIsrResponse updates the set of replicas on failed log directories.
// KAFKA_STORAGE_ERROR adds a replica, success removes it, and other errors leave it unchanged.
// Newly failed replicas are treated like those of a dead broker. It mirrors
// KafkaController.processLeaderAndIsrResponseReceived.
func (c *Controller) processLeaderAndIsrResponse(ev controlResponse) error {
	if ev.response.Error != kafka.NONE {
		c.trace.responseError(ev)
		return nil
	}
	previous := c.ctx.replicasOnOfflineDirs[ev.broker]
	current := maps.Clone(previous)
	var newlyOffline []kafka.PartitionReplica
	for _, p := range ev.response.Errors {
		if _, known := c.ctx.topicIDs[p.Topic]; !known && c.config.Protocol >= kafka.V2_8_IV1 {
			continue // the response identifies topics by ID, and this one is unknown
		}
		switch {
		case p.Error == kafka.NONE:
			delete(current, p.TopicPartition)
		case p.Error == kafka.KAFKA_STORAGE_ERROR && !previous.has(p.TopicPartition):
			if current == nil {
				current = set[kafka.TopicPartition]{}
			}
			current.add(p.TopicPartition)
			newlyOffline = append(newlyOffline, kafka.PartitionReplica{
				TopicPartition: p.TopicPartition,
				Replica:        ev.broker,
			})
		}
	}
	c.ctx.setReplicasOnOfflineDirs(ev.broker, current)
	c.trace.offlineDirsUpdated(ev.broker)
	if len(newlyOffline) == 0 {
		return nil
	}
	return c.onReplicasBecomeOffline(newlyOffline)
}

// processLogDirEventNotification handles a log directory failure (KIP-112). The notification names
// only the broker, so the controller sends it a LeaderAndIsr request for all its replicas and
// learns from the response which ones failed. It mirrors
// KafkaController.processLogDirEventNotification.
func (c *Controller) processLogDirEventNotification() error {
	if !c.IsActive() {
		return nil
	}
	sequences, err := c.zk.GetAllLogDirEventNotifications()
	if err != nil {
		return err
	}
	ids, err := c.zk.GetBrokerIDsFromLogDirEvents(sequences)
	if err == nil {
		ids = sortedKeys(setOf(ids...))
		c.trace.logDirsFailed(ids)
		err = c.onBrokerLogDirFailure(ids)
	}
	if deleteErr := c.zk.DeleteLogDirEventNotifications(sequences, c.ctx.epochZkVersion); deleteErr != nil {
		return deleteErr
	}
	return err
}

// onBrokerLogDirFailure asks brokers about their replicas, as a side effect of the transition to OnlineReplica.
// That misses the replicas that a reassignment is adding, because the transition from NewReplica sends no request.
// It mirrors KafkaController.onBrokerLogDirFailure.
func (c *Controller) onBrokerLogDirFailure(ids []kafka.BrokerID) error {
	replicas := c.ctx.replicasOnBrokers(ids)
	if handled, err := c.fixNewReplicaLogDir(replicas); handled {
		return err
	}
	return c.replicaStateMachine.handleStateChanges(replicas, kafka.OnlineReplica)
}

// processTopicDeletionStopReplicaResponse reports the outcome of replica deletions to the deletion
// manager. It mirrors KafkaController.processTopicDeletionStopReplicaResponseReceived.
func (c *Controller) processTopicDeletionStopReplicaResponse(ev controlResponse) error {
	var failed, done []kafka.PartitionReplica
	for _, p := range ev.response.Errors {
		r := kafka.PartitionReplica{TopicPartition: p.TopicPartition, Replica: ev.broker}
		if ev.response.Error != kafka.NONE || p.Error != kafka.NONE {
			failed = append(failed, r)
		} else {
			done = append(done, r)
		}
	}
	if err := c.deletionManager.failReplicaDeletion(failed); err != nil || len(done) == 0 {
		return err
	}
	return c.deletionManager.completeReplicaDeletion(done)
}
