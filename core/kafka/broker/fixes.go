package broker

// This file holds the package's fixes, which are not in Kafka 2.8.2. See [env.Fixes].

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// fixUnassignedIsr adds the ISR members that are no longer assigned to the replicas that a leader waits for.
func (b *Broker) fixUnassignedIsr(p *partition, replicas []kafka.BrokerID) []kafka.BrokerID {
	if !b.env.Fix(env.FixUnassignedIsr) {
		return replicas
	}
	return slices.Concat(replicas, kafka.Without(p.isr, replicas))
}

// fixStraysOfDeletedTopics deletes the local replicas that the topic deletions in a request would leave behind. It
// cannot wait for the lock, so it does nothing while an earlier request is still being handled.
//
// A stray replica is one that a reassignment has removed without its broker hearing of it. Deleting the topic does
// not delete that replica, and in Kafka 2.8.2 nothing else does.
func (b *Broker) fixStraysOfDeletedTopics(r request.UpdateMetadata) {
	if !b.env.Fix(env.FixStrayReplica) || b.locked {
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

// fixStrayOfEarlierTopic deletes the replica that x creates, if its log already exists with another topic ID. A topic
// also gets a new ID if its znode is overwritten (KAFKA-14190), so a log that may hold its records does not count.
func (b *Broker) fixStrayOfEarlierTopic(x request.LeaderAndIsrPartition) {
	if !b.env.Fix(env.FixStrayReplica) {
		return
	}
	l := b.disk.onlineLog(x.TopicPartition)
	hasOtherID := l != nil && !l.TopicID.IsZero() && !x.TopicID.IsZero() && l.TopicID != x.TopicID
	if hasOtherID && x.IsNew && (x.LeaderEpoch == 0 || !slices.Contains(x.ISR, b.config.ID)) {
		b.deleteStray(x.TopicPartition)
	}
}

// deleteStray deletes a replica whose directory is online.
func (b *Broker) deleteStray(tp kafka.TopicPartition) {
	p := b.partitions[tp]
	if p != nil {
		b.stopFetching(p)
	}
	b.deleteReplica(tp, p, events.ReplicaDeleted{LeaderEpoch: kafka.NoEpoch, Stray: true})
}
