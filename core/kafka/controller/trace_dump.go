package controller

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file writes a full snapshot of the controller's in-memory state, in the form that traces
// use.

// Dump adds the controller's entire part of the state document to d. Comparing a dump with the
// document built from trace events reveals any change that was not traced.
func (c *Controller) Dump(d *state.Changes) {
	if !c.startedUp {
		return
	}
	d.Add(c.activeControllerChanges()...)
	d.Add(c.stateChanges()...)
	c.eventManager.dump(d)
	c.ctx.dump(d)
	c.channelManager.dump(d)
	for _, b := range []*requestBatch{c.batch, c.partitionStateMachine.batch, c.replicaStateMachine.batch} {
		b.dump(d)
	}
	if c.gaugesPublished {
		for _, g := range c.gauges.list() {
			d.Add(state.Metric(c.trace.id, g.name).Set(int64(g.value)))
		}
	}
}

func (q *eventManager) dump(d *state.Changes) {
	if q.lastID > 0 {
		d.Add(q.trace.queueSize(q.len()))
	}
	for _, item := range q.events {
		d.Add(state.QueuedEvent(q.trace.id, item.id).Set(eventValue(item.event)))
	}
}

func (ctx *controllerContext) dump(d *state.Changes) {
	cache := ctx.trace.cache
	if ctx.epochSet {
		d.Add(cache.Epoch().Set(ctx.epoch), cache.EpochZkVersion().Set(ctx.epochZkVersion))
	}
	if ctx.countsSet {
		d.Add(cache.OfflinePartitionCount().Set(ctx.offlinePartitionCount),
			cache.PreferredReplicaImbalanceCount().Set(ctx.preferredReplicaImbalanceCount))
	}
	for id, broker := range ctx.liveBrokers {
		d.Add(cache.LiveBroker(id.String()).Set(brokerValue(broker)))
	}
	for id, epoch := range ctx.liveBrokerEpochs {
		d.Add(cache.LiveBrokerEpoch(id.String()).Set(state.TagZxid(epoch)))
	}
	for topic, id := range ctx.topicIDs {
		d.Add(cache.TopicID(topic).Set(id.String()))
	}
	dumpSet(d, cache.ShuttingDownBrokerIDs(), ctx.shuttingDownBrokerIDs)
	dumpSet(d, cache.AllTopics(), ctx.allTopics)
	dumpSet(d, cache.TopicsToBeDeleted(), ctx.topicsToBeDeleted)
	dumpSet(d, cache.TopicsWithDeletionStarted(), ctx.topicsWithDeletionStarted)
	dumpSet(d, cache.TopicsIneligibleForDeletion(), ctx.topicsIneligibleForDeletion)
	dumpSet(d, cache.PartitionsBeingReassigned(), ctx.partitionsBeingReassigned)
	for id, partitions := range ctx.replicasOnOfflineDirs {
		dumpSet(d, cache.ReplicasOnOfflineDirs().At(id.String()), partitions)
	}
	for _, partitions := range ctx.partitions {
		for _, p := range partitions {
			p.dump(d, cache)
		}
	}
}

func dumpSet[T comparable](d *state.Changes, path setPath, members set[T]) {
	for member := range members {
		d.Add(path.At(fmt.Sprint(member)).Set(true))
	}
}

func (p *cachedPartition) dump(d *state.Changes, cache state.ControllerContextPath) {
	name := p.String()
	if p.hasAssignment {
		d.Add(cache.Assignment(name).Set(assignmentValue(p.assignment)))
	}
	if p.hasLeadership {
		d.Add(cache.Leadership(name).Set(leadershipValue(p.leadership)))
	}
	if p.hasState {
		d.Add(cache.PartitionState(name).Set(p.state))
	}
	for broker, replicaState := range p.replicaStates {
		d.Add(cache.ReplicaState(kafka.ReplicaName(name, broker.String())).Set(replicaState))
	}
}

func (m *channelManager) dump(d *state.Changes) {
	for to, ch := range m.channels {
		d.Add(state.Channel(m.trace.id, to.String()).Set(true))
		for _, q := range ch.waiting() {
			d.Add(request.DocumentChanges(q.request, state.RequestQueued, m.trace.channelName(to), q.id)...)
		}
	}
}

func (b *requestBatch) dump(d *state.Changes) {
	for to, entries := range b.leaderAndIsr {
		d.Add(b.trace.pendingPath(b, request.LeaderAndIsrAPI, to).Set(sortedPartitions(entries.entries)))
	}
	for to, entries := range b.stopReplica {
		d.Add(b.trace.pendingPath(b, request.StopReplicaAPI, to).Set(sortedPartitions(entries.entries)))
	}
	for to := range b.metadataBrokers {
		d.Add(b.trace.pendingPath(b, request.UpdateMetadataAPI, to).Set(sortedPartitions(b.metadata.entries)))
	}
}
