package controller

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file maintains what the controller caches about each partition: its replicas, leader and
// states, and the counts and indexes derived from them.

// cachedPartition is the controller cache's entry for one partition. It combines four maps of
// Kafka's ControllerContext: partitionAssignments, partitionLeadershipInfo, partitionStates and
// replicaStates. A partition can be in any subset of those maps, hence the flags.
type cachedPartition struct {
	kafka.TopicPartition

	assignment    kafka.ReplicaAssignment
	hasAssignment bool // the partition exists

	leadership    kafka.Leadership
	hasLeadership bool // true even if the leader is kafka.NoLeader

	state    kafka.PartitionState
	hasState bool

	replicaStates map[kafka.BrokerID]kafka.ReplicaState
}

// partition returns the entry for tp, or nil.
func (ctx *controllerContext) partition(tp kafka.TopicPartition) *cachedPartition {
	return ctx.partitions[tp.Topic][tp.Partition]
}

// getOrCreatePartition returns the entry for tp, adding an empty one if needed.
func (ctx *controllerContext) getOrCreatePartition(tp kafka.TopicPartition) *cachedPartition {
	partitions := ctx.partitions[tp.Topic]
	p := partitions[tp.Partition]
	if p == nil {
		if partitions == nil {
			partitions = map[int32]*cachedPartition{}
			ctx.partitions[tp.Topic] = partitions
		}
		p = &cachedPartition{
			TopicPartition: tp,
			replicaStates:  map[kafka.BrokerID]kafka.ReplicaState{},
		}
		partitions[tp.Partition] = p
	}
	return p
}

// assignment returns the replica assignment of tp, which is empty if tp is unknown. It mirrors
// ControllerContext.partitionFullReplicaAssignment.
func (ctx *controllerContext) assignment(tp kafka.TopicPartition) kafka.ReplicaAssignment {
	if p := ctx.partition(tp); p != nil {
		return p.assignment
	}
	return kafka.ReplicaAssignment{}
}

func (ctx *controllerContext) isAssigned(tp kafka.TopicPartition) bool {
	p := ctx.partition(tp)
	return p != nil && p.hasAssignment
}

// putAssignment caches an assignment. An error comes from updating the imbalance metric; as in
// Kafka, the assignment is stored regardless. It mirrors
// ControllerContext.updatePartitionFullReplicaAssignment.
func (ctx *controllerContext) putAssignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) error {
	p := ctx.getOrCreatePartition(tp)
	old := *p
	p.assignment, p.hasAssignment = a, true
	delete(ctx.deletionCounts, tp.Topic)
	for _, b := range old.assignment.Replicas {
		ctx.partitionsByBroker.remove(b, p)
	}
	for _, b := range a.Replicas {
		ctx.partitionsByBroker.add(b, p)
	}
	ctx.trace.setAssignment(tp, a)
	return ctx.updatePreferredReplicaImbalanceMetric(&old, p)
}

// leadership returns the cached leader and ISR of tp, if any. It mirrors
// ControllerContext.partitionLeadershipInfo.
func (ctx *controllerContext) leadership(tp kafka.TopicPartition) (kafka.Leadership, bool) {
	if p := ctx.partition(tp); p != nil {
		return p.leadership, p.hasLeadership
	}
	return kafka.Leadership{}, false
}

// putLeadership caches a leader and ISR. Errors are as for putAssignment. It mirrors
// ControllerContext.putPartitionLeadershipInfo.
func (ctx *controllerContext) putLeadership(tp kafka.TopicPartition, info kafka.Leadership) error {
	p := ctx.getOrCreatePartition(tp)
	old := *p
	p.leadership, p.hasLeadership = info, true
	if !old.hasLeadership {
		ctx.leadershipCount++
	}
	if !old.hasLeadership || old.leadership.Leader != info.Leader {
		ctx.partitionsByLeader.remove(old.leadership.Leader, p)
		ctx.partitionsByLeader.add(info.Leader, p)
	}
	ctx.trace.setLeadership(tp, info)
	return ctx.updatePreferredReplicaImbalanceMetric(&old, p)
}

// partitionState returns the state of tp, or NonExistentPartition if it has none.
func (ctx *controllerContext) partitionState(tp kafka.TopicPartition) kafka.PartitionState {
	if p := ctx.partition(tp); p != nil && p.hasState {
		return p.state
	}
	return kafka.NonExistentPartition
}

func (ctx *controllerContext) hasState(tp kafka.TopicPartition) bool {
	p := ctx.partition(tp)
	return p != nil && p.hasState
}

// putPartitionState stores a state and updates the offline partition count, which excludes topics
// whose deletion has started. It mirrors ControllerContext.putPartitionState.
func (ctx *controllerContext) putPartitionState(tp kafka.TopicPartition, target kafka.PartitionState) {
	current, p := ctx.partitionState(tp), ctx.getOrCreatePartition(tp)
	p.state, p.hasState = target, true
	if target == kafka.NewPartition || target == kafka.OfflinePartition {
		ctx.newOrOffline.add(p)
	} else {
		delete(ctx.newOrOffline, p)
	}
	ctx.trace.setPartitionState(tp, target)
	if ctx.topicsWithDeletionStarted.has(tp.Topic) ||
		(current == kafka.OfflinePartition) == (target == kafka.OfflinePartition) {
		return
	}
	if target == kafka.OfflinePartition {
		ctx.offlinePartitionCount++
	} else {
		ctx.offlinePartitionCount--
	}
	ctx.publishCounts()
}

// replicaState returns the state of r, or 0 if it has none.
func (ctx *controllerContext) replicaState(r kafka.PartitionReplica) kafka.ReplicaState {
	if p := ctx.partition(r.TopicPartition); p != nil {
		return p.replicaStates[r.Replica]
	}
	return 0
}

func (ctx *controllerContext) putReplicaState(r kafka.PartitionReplica, target kafka.ReplicaState) {
	ctx.getOrCreatePartition(r.TopicPartition).replicaStates[r.Replica] = target
	delete(ctx.deletionCounts, r.Topic)
	ctx.trace.setReplicaState(r, target)
}

func (ctx *controllerContext) removeReplicaState(r kafka.PartitionReplica) {
	if p := ctx.partition(r.TopicPartition); p != nil {
		delete(p.replicaStates, r.Replica)
	}
	delete(ctx.deletionCounts, r.Topic)
	ctx.trace.unsetReplicaState(r)
}

// prunePartitions drops the entries of a removed topic that hold only the state
// NonExistentPartition. That is also the state of an unknown partition, so no decision changes. Any
// other leftover state affects a later topic of the same name and is kept.
func (ctx *controllerContext) prunePartitions(topic string) {
	partitions := ctx.partitions[topic]
	for _, number := range sortedKeys(partitions) {
		p := partitions[number]
		if ctx.partitionState(p.TopicPartition) == kafka.NonExistentPartition &&
			!p.hasLeadership && len(p.replicaStates) == 0 {
			delete(partitions, number)
			ctx.trace.unsetPartitionState(p)
		}
	}
	if len(partitions) == 0 {
		delete(ctx.partitions, topic)
	}
}

// updatePreferredReplicaImbalanceMetric adjusts the imbalance count for a change to one partition.
// It mirrors ControllerContext.updatePreferredReplicaImbalanceMetric.
func (ctx *controllerContext) updatePreferredReplicaImbalanceMetric(
	old, updated *cachedPartition,
) error {
	if ctx.isTopicQueuedUpForDeletion(updated.Topic) {
		return nil
	}
	change := 0
	for _, p := range []*cachedPartition{old, updated} {
		if !p.hasAssignment || !p.hasLeadership {
			continue
		}
		if len(p.assignment.Replicas) == 0 {
			return noPreferredReplica(p.TopicPartition)
		}
		if hasPreferredLeader(p.assignment, p.leadership) {
			continue
		}
		if p == old {
			change--
		} else {
			change++
		}
	}
	if change != 0 {
		ctx.preferredReplicaImbalanceCount += change
		ctx.publishCounts()
	}
	return nil
}

// cleanPreferredReplicaImbalanceMetric subtracts a topic's partitions from the imbalance count. It
// mirrors ControllerContext.cleanPreferredReplicaImbalanceMetric.
func (ctx *controllerContext) cleanPreferredReplicaImbalanceMetric(topic string) {
	before := ctx.preferredReplicaImbalanceCount
	for _, p := range ctx.partitions[topic] {
		if p.hasLeadership && len(p.assignment.Replicas) > 0 && !hasPreferredLeader(p.assignment, p.leadership) {
			ctx.preferredReplicaImbalanceCount--
		}
	}
	if ctx.preferredReplicaImbalanceCount != before {
		ctx.publishCounts()
	}
}

// hasPreferredLeader reports whether a partition counts as balanced. A preferred replica that a
// reassignment is still adding cannot lead before it joins the ISR, so the partition counts as
// balanced until then. It mirrors ControllerContext.hasPreferredLeader.
func hasPreferredLeader(a kafka.ReplicaAssignment, l kafka.Leadership) bool {
	preferred := a.Replicas[0]
	if a.IsAdding(preferred) {
		return !slices.Contains(l.ISR, preferred)
	}
	return l.Leader == preferred
}

func (ctx *controllerContext) publishCounts() {
	ctx.countsSet = true
	ctx.trace.setCounts(ctx)
}

// brokerIndex maps a broker to a non-empty set of partitions.
type brokerIndex map[kafka.BrokerID]set[*cachedPartition]

func (idx brokerIndex) add(b kafka.BrokerID, p *cachedPartition) {
	s, ok := idx[b]
	if !ok {
		s = set[*cachedPartition]{}
		idx[b] = s
	}
	s.add(p)
}

func (idx brokerIndex) remove(b kafka.BrokerID, p *cachedPartition) {
	if s, ok := idx[b]; ok {
		delete(s, p)
		if len(s) == 0 {
			delete(idx, b)
		}
	}
}

// partitionsOf returns the partitions of a set of cache entries, sorted.
func partitionsOf(s set[*cachedPartition]) []kafka.TopicPartition {
	out := make([]kafka.TopicPartition, 0, len(s))
	for p := range s {
		out = append(out, p.TopicPartition)
	}
	slices.SortFunc(out, kafka.ComparePartitions)
	return out
}
