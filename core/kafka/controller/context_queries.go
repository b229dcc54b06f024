package controller

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file contains the queries that list partitions and replicas from the controller cache. Most
// have the name of the ControllerContext method that they mirror.

func (ctx *controllerContext) allPartitions() []kafka.TopicPartition {
	var out []kafka.TopicPartition
	for _, t := range sortedKeys(ctx.partitions) {
		out = ctx.appendPartitions(out, t)
	}
	return ctx.orderAssigned(out)
}

func (ctx *controllerContext) partitionsForTopic(topic string) []kafka.TopicPartition {
	return ctx.orderAssigned(ctx.appendPartitions(nil, topic))
}

// appendPartitions appends the assigned partitions of topic to out, in ascending order.
func (ctx *controllerContext) appendPartitions(
	out []kafka.TopicPartition, topic string,
) []kafka.TopicPartition {
	partitions := ctx.partitions[topic]
	for _, number := range sortedKeys(partitions) {
		if p := partitions[number]; p.hasAssignment {
			out = append(out, p.TopicPartition)
		}
	}
	return out
}

// partitionsOnBroker returns the partitions with a replica on b, including replicas that a
// reassignment is adding or removing.
func (ctx *controllerContext) partitionsOnBroker(b kafka.BrokerID) []kafka.TopicPartition {
	return ctx.orderAssigned(partitionsOf(ctx.partitionsByBroker[b]))
}

// partitionsWithLeaders returns the partitions that have a cached leader and ISR, even if the
// leader is kafka.NoLeader. Topics queued for deletion are excluded.
func (ctx *controllerContext) partitionsWithLeaders() []kafka.TopicPartition {
	var all []kafka.TopicPartition
	for topic, partitions := range ctx.partitions {
		for _, p := range partitions {
			if p.hasLeadership && !ctx.isTopicQueuedUpForDeletion(topic) {
				all = append(all, p.TopicPartition)
			}
		}
	}
	slices.SortFunc(all, kafka.ComparePartitions)
	return all
}

// partitionsWithOfflineLeader returns all partitions whose leader is missing, dead, shutting down,
// or on a failed log directory. Topics queued for deletion are excluded.
func (ctx *controllerContext) partitionsWithOfflineLeader() []kafka.TopicPartition {
	var offline []kafka.TopicPartition
	for leader, led := range ctx.partitionsByLeader {
		if !ctx.isLive(leader) {
			for p := range led {
				offline = append(offline, p.TopicPartition)
			}
			continue
		}
		for tp := range ctx.replicasOnOfflineDirs[leader] {
			if led.has(ctx.partition(tp)) {
				offline = append(offline, tp)
			}
		}
	}
	offline = slices.DeleteFunc(offline, func(tp kafka.TopicPartition) bool {
		return ctx.isTopicQueuedUpForDeletion(tp.Topic)
	})
	slices.SortFunc(offline, kafka.ComparePartitions)
	return kafka.PartitionOrder(ctx.order, offline, nil)
}

// partitionLeadersOnBroker returns the partitions that b leads and that have more than one replica.
// Topics queued for deletion are excluded.
func (ctx *controllerContext) partitionLeadersOnBroker(b kafka.BrokerID) []kafka.TopicPartition {
	return filter(partitionsOf(ctx.partitionsByLeader[b]), func(tp kafka.TopicPartition) bool {
		return !ctx.isTopicQueuedUpForDeletion(tp.Topic) && len(ctx.assignment(tp).Replicas) > 1
	})
}

func (ctx *controllerContext) partitionsNewOrOffline() []kafka.TopicPartition {
	return ctx.order.FilteredSet(partitionsOf(ctx.newOrOffline))
}

func (ctx *controllerContext) replicasOnBrokers(ids []kafka.BrokerID) []kafka.PartitionReplica {
	var out []kafka.PartitionReplica
	for _, b := range ids {
		for _, tp := range ctx.order.AssignedPartitions(partitionsOf(ctx.partitionsByBroker[b])) {
			out = append(out, kafka.PartitionReplica{TopicPartition: tp, Replica: b})
		}
	}
	return ctx.order.ReplicaSet(out)
}

func (ctx *controllerContext) replicasForPartitions(
	partitions []kafka.TopicPartition,
) []kafka.PartitionReplica {
	out := make([]kafka.PartitionReplica, 0, len(partitions))
	for _, tp := range partitions {
		for _, b := range ctx.assignment(tp).Replicas {
			out = append(out, kafka.PartitionReplica{TopicPartition: tp, Replica: b})
		}
	}
	return ctx.order.ReplicaSet(out)
}

func (ctx *controllerContext) replicasForTopic(topic string) []kafka.PartitionReplica {
	return ctx.replicasForPartitions(ctx.partitionsForTopic(topic))
}

func (ctx *controllerContext) replicasInState(
	topic string, s kafka.ReplicaState,
) []kafka.PartitionReplica {
	return filter(ctx.replicasForTopic(topic), func(r kafka.PartitionReplica) bool {
		return ctx.replicaState(r) == s
	})
}

func (ctx *controllerContext) isAnyReplicaInState(topic string, s kafka.ReplicaState) bool {
	return ctx.anyReplica(topic, func(r kafka.PartitionReplica) bool {
		return ctx.replicaState(r) == s
	})
}

func (ctx *controllerContext) areAllReplicasInState(topic string, s kafka.ReplicaState) bool {
	return !ctx.anyReplica(topic, func(r kafka.PartitionReplica) bool {
		return ctx.replicaState(r) != s
	})
}

// anyReplica reports whether any replica of topic matches. It visits them in no fixed order.
func (ctx *controllerContext) anyReplica(topic string, match func(kafka.PartitionReplica) bool) bool {
	for _, p := range ctx.partitions[topic] {
		for _, b := range p.assignment.Replicas {
			if match(kafka.PartitionReplica{TopicPartition: p.TopicPartition, Replica: b}) {
				return true
			}
		}
	}
	return false
}

// checkReplicaStates returns the error that ControllerContext.isAnyReplicaInState throws when it
// looks for ReplicaDeletionStarted and first comes to a replica that has no state, or nil. A
// reassignment leaves such replicas behind if it fails between storing the new assignment and
// starting the new replicas.
func (ctx *controllerContext) checkReplicaStates(topic string) error {
	if !ctx.countDeletion(topic).stateless {
		return nil
	}
	for _, r := range ctx.replicasForTopic(topic) {
		switch ctx.replicaState(r) {
		case 0:
			return missingReplicaState(r)
		case kafka.ReplicaDeletionStarted:
			return nil
		}
	}
	return nil
}
