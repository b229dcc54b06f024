package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkclient"
)

// This file reproduces the iteration order of Scala's collections.
//
// Kafka iterates over hash maps and sets, so hash codes determine the order of its ZooKeeper writes
// and of the partitions in a request. The protocol does not rely on that order, and by default this
// package uses sorted order, which is easier to follow. With Config.Order set to kafka.Scala it
// uses Kafka's, so that a run can be compared with a recording request by request.

// hashMapKeys returns the keys of m in the order of a mutable.HashMap.
func hashMapKeys[V any](order kafka.Order, m map[kafka.TopicPartition]V) []kafka.TopicPartition {
	return kafka.PartitionKeys(order, m, nil)
}

// orderTopicReads orders topics as Kafka reads their znodes during failover.
func (ctx *controllerContext) orderTopicReads(topics []string) []string {
	return ctx.order.TopicReads(ctx.order.MutableNameSet(topics))
}

// orderedTopicsToBeDeleted returns topicsToBeDeleted as an immutable copy of a mutable.Set.
func (ctx *controllerContext) orderedTopicsToBeDeleted() []string {
	return ctx.order.NameSet(ctx.order.MutableNameSet(sortedKeys(ctx.topicsToBeDeleted)))
}

// orderAssigned orders sorted partitions as a Set built from partitionAssignments.
func (ctx *controllerContext) orderAssigned(partitions []kafka.TopicPartition) []kafka.TopicPartition {
	return ctx.order.PartitionSet(ctx.order.AssignedPartitions(partitions))
}

// stateUpdates is a list of writes to partition state znodes.
type stateUpdates = []zkclient.PartitionLeaderAndIsr

// orderElectedUpdates orders election results, which Kafka holds in an immutable Map.
func (ctx *controllerContext) orderElectedUpdates(updates stateUpdates) stateUpdates {
	return ctx.reorder(updates, ctx.order.PartitionSet)
}

// orderProposedUpdates orders AlterIsr proposals, which Kafka holds in a mutable.HashMap.
func (ctx *controllerContext) orderProposedUpdates(updates stateUpdates) stateUpdates {
	return ctx.reorder(updates, func(partitions []kafka.TopicPartition) []kafka.TopicPartition {
		return kafka.PartitionOrder(ctx.order, partitions, nil)
	})
}

// orderShrinkUpdates orders ISR shrinks, which Kafka filters from an immutable copy of a
// mutable.HashMap. That map also holds those of the attempted partitions that are done without a write.
func (ctx *controllerContext) orderShrinkUpdates(
	updates stateUpdates, attempted []kafka.TopicPartition, done map[kafka.TopicPartition]kafka.Leadership,
) stateUpdates {
	return ctx.reorder(updates, func(partitions []kafka.TopicPartition) []kafka.TopicPartition {
		mapSize := len(updates)
		for _, tp := range attempted {
			if _, ok := done[tp]; ok {
				mapSize++
			}
		}
		return ctx.order.PartitionSubset(mapSize, kafka.PartitionOrder(ctx.order, partitions, nil))
	})
}

func (ctx *controllerContext) reorder(
	updates stateUpdates, order func([]kafka.TopicPartition) []kafka.TopicPartition,
) stateUpdates {
	if ctx.order != kafka.Scala {
		return updates
	}
	byPartition := map[kafka.TopicPartition]zkclient.PartitionLeaderAndIsr{}
	var partitions []kafka.TopicPartition
	for _, u := range updates {
		byPartition[u.TopicPartition] = u
		partitions = append(partitions, u.TopicPartition)
	}
	var ordered stateUpdates
	for _, tp := range order(partitions) {
		ordered = append(ordered, byPartition[tp])
	}
	return ordered
}

// partitionMap holds the entries of one pending request. The zero value is an empty map.
type partitionMap[E any] struct {
	entries map[kafka.TopicPartition]E

	// reserved is the size that Scala's mutable.HashMap would have grown to hold. It grows before
	// it looks up the key, so even replacing an entry can change the iteration order.
	reserved int
}

func (m *partitionMap[E]) put(tp kafka.TopicPartition, entry E) {
	if m.entries == nil {
		m.entries = map[kafka.TopicPartition]E{}
	}
	m.reserved = len(m.entries) + 1
	m.entries[tp] = entry
}

// values returns the entries in the order in which a request lists them. table carries the
// capacity of a map that Kafka clears and reuses; it is nil for a new map.
func (m *partitionMap[E]) values(order kafka.Order, table *kafka.HashTable) []E {
	if table == nil {
		table = &kafka.HashTable{}
	}
	table.Grow(m.reserved)
	values := make([]E, 0, len(m.entries))
	for _, tp := range order.RequestPartitions(kafka.PartitionKeys(order, m.entries, table)) {
		values = append(values, m.entries[tp])
	}
	return values
}
