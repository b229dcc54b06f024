package broker

// This file implements env.FixStrayReplica. A stray replica is one that a reassignment has removed without its
// broker hearing of it. Deleting the topic does not delete that replica, and in Kafka 2.8.2 nothing else does.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// Strays returns the local replicas that the topic deletions in a request would leave behind, if
// env.FixStrayReplica is on.
func (b *Broker) Strays(r request.UpdateMetadata) (strays []kafka.TopicPartition) {
	if !b.env.Fix(env.FixStrayReplica) {
		return nil
	}
	for _, x := range r.Partitions {
		if isDeleted(&x) && b.disk.onlineLog(x.TopicPartition) != nil && !slices.Contains(x.Replicas, b.config.ID) {
			strays = append(strays, x.TopicPartition)
		}
	}
	return strays
}

// DeleteStrays deletes the replicas that [Broker.Strays] has returned. It can block, and must run on a thread.
func (b *Broker) DeleteStrays(strays []kafka.TopicPartition) {
	b.lock()
	defer b.unlock()
	for _, tp := range strays {
		b.deleteStray(tp)
	}
	b.flushSessions()
	b.sendFetches()
}

// isOfEarlierTopic reports whether x creates a replica whose log already exists with another topic ID. That finds
// the strays of a broker that has missed the deletion too. The ID alone is not enough: a topic also gets a new one
// if its znode is overwritten (KAFKA-14190).
func (b *Broker) isOfEarlierTopic(x request.LeaderAndIsrPartition) bool {
	l := b.disk.onlineLog(x.TopicPartition)
	return x.IsNew && l != nil && !l.TopicID.IsZero() && !x.TopicID.IsZero() && l.TopicID != x.TopicID
}

// deleteStray deletes a replica, unless its directory is offline. The caller must hold the lock.
func (b *Broker) deleteStray(tp kafka.TopicPartition) {
	p := b.partitions[tp]
	if p != nil {
		b.stopFetching(p)
	}
	b.deleteReplica(tp, p, events.ReplicaDeleted{LeaderEpoch: kafka.NoEpoch, Stray: true})
}
