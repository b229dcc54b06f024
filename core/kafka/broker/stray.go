package broker

// This file implements env.FixStrayReplica. A stray replica is one that a reassignment has removed without its
// broker hearing of it. Deleting the topic does not delete that replica, and in Kafka 2.8.2 nothing else does.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// deleteStrays deletes the local replicas that the topic deletions in a request would leave behind. It cannot wait
// for the lock, so it does nothing while an earlier request is still being handled.
func (b *Broker) deleteStrays(r request.UpdateMetadata) {
	if b.locked {
		return
	}
	for _, x := range r.Partitions {
		if isDeleted(&x) && b.disk.onlineLog(x.TopicPartition) != nil && !slices.Contains(x.Replicas, b.config.ID) {
			b.deleteStray(x.TopicPartition)
			b.flushSessions()
			b.sendFetches()
		}
	}
}

// isOfEarlierTopic reports whether x creates a replica whose log already exists with another topic ID. A topic also
// gets a new ID if its znode is overwritten (KAFKA-14190), so a log that may hold its records does not count.
func (b *Broker) isOfEarlierTopic(x request.LeaderAndIsrPartition) bool {
	l := b.disk.onlineLog(x.TopicPartition)
	hasOtherID := l != nil && !l.TopicID.IsZero() && !x.TopicID.IsZero() && l.TopicID != x.TopicID
	return hasOtherID && x.IsNew && (x.LeaderEpoch == 0 || !slices.Contains(x.ISR, b.config.ID))
}

// deleteStray deletes a replica whose directory is online.
func (b *Broker) deleteStray(tp kafka.TopicPartition) {
	p := b.partitions[tp]
	if p != nil {
		b.stopFetching(p)
	}
	b.deleteReplica(tp, p, events.ReplicaDeleted{LeaderEpoch: kafka.NoEpoch, Stray: true})
}
