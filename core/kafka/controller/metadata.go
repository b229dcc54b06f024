package controller

import (
	"maps"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file presents the controller cache as a broker's metadata cache. Kafka has no counterpart:
// it serves a controller that is not also a broker, and so sends itself no UpdateMetadata requests.

// Metadata is a read-only view of the controller cache. It is empty on an inactive controller.
type Metadata struct{ ctx *controllerContext }

// Metadata returns a view that follows later changes.
func (c *Controller) Metadata() Metadata { return Metadata{c.ctx} }

// AliveBrokers returns the brokers that UpdateMetadata requests list, sorted by ID.
func (m Metadata) AliveBrokers() []kafka.Broker { return m.ctx.liveOrShuttingDownBrokers() }

// HasTopic reports whether the topic exists and its deletion has not started.
func (m Metadata) HasTopic(topic string) bool {
	return m.ctx.allTopics.has(topic) && !m.ctx.topicsWithDeletionStarted.has(topic)
}

// TopicNames maps topic IDs to names.
func (m Metadata) TopicNames() map[kafka.UUID]string { return maps.Clone(m.ctx.topicNames) }

// CachedPartitions returns the partitions that have a state, sorted.
func (m Metadata) CachedPartitions() []kafka.TopicPartition { return m.ctx.partitionsWithLeaders() }

// CachedPartition returns the replicas, leader and ISR of a partition.
func (m Metadata) CachedPartition(tp kafka.TopicPartition) (request.UpdateMetadataPartition, bool) {
	state, found := m.ctx.leadership(tp)
	return request.UpdateMetadataPartition{
		TopicPartition:  tp,
		TopicID:         m.ctx.topicIDs[tp.Topic],
		ControllerEpoch: state.ControllerEpoch,
		LeaderAndIsr:    state.LeaderAndIsr,
		Replicas:        m.ctx.assignment(tp).Replicas,
	}, found
}
