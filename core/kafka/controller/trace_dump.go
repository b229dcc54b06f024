package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file writes a full snapshot of the controller's in-memory state, in the form that traces
// use.

// Dump writes the controller's entire part of the state document to d. Comparing a dump with the
// document built from trace events reveals any change that was not traced.
func (c *Controller) Dump(d env.Dump) {
	if !c.startedUp {
		return
	}
	d.Set(env.Int(c.activeControllerID), "ctl", c.trace.id, "active")
	d.Set(c.IsActive(), "ctl", c.trace.id, "isActive")
	d.Set(c.activeCount(), "metric", c.trace.id, "ActiveControllerCount")
	d.Set(env.Int(c.state), "ctl", c.trace.id, "state")
	if c.currentEventID != "" {
		d.Set(c.currentEventID, "ctl", c.trace.id, "event")
	}
	c.eventManager.dump(d)
	c.ctx.dump(d)
	c.channelManager.dump(d)
	for _, b := range []*requestBatch{c.batch, c.partitionStateMachine.batch, c.replicaStateMachine.batch} {
		b.dump(d)
	}
	if c.gaugesPublished {
		for _, g := range c.gauges.list() {
			d.Set(env.Int(g.value), "metric", c.trace.id, g.name)
		}
	}
}

func (q *eventManager) dump(d env.Dump) {
	if q.lastID > 0 {
		d.Set(env.Int(q.len()), "metric", q.trace.id, "EventQueueSize")
	}
	for _, item := range q.events {
		d.Set(eventRecord(item.event), "queue", q.trace.id, item.id)
	}
}

func (ctx *controllerContext) dump(d env.Dump) {
	b := ctx.trace.id
	if ctx.epochSet {
		d.Set(env.Int(ctx.epoch), "ctx", b, "epoch")
		d.Set(env.Int(ctx.epochZkVersion), "ctx", b, "epochZkVersion")
	}
	if ctx.countsSet {
		d.Set(env.Int(ctx.offlinePartitionCount), "ctx", b, "offlinePartitionCount")
		d.Set(env.Int(ctx.preferredReplicaImbalanceCount), "ctx", b, "preferredReplicaImbalanceCount")
	}
	for id, br := range ctx.liveBrokers {
		d.Set(brokerRecord(br), "ctx", b, "liveBrokers", id.String())
	}
	for id, e := range ctx.liveBrokerEpochs {
		d.Set(env.Zxid(e), "ctx", b, "liveBrokerEpochs", id.String())
	}
	for id := range ctx.shuttingDownBrokerIDs {
		d.Set(true, "ctx", b, "shuttingDownBrokerIds", id.String())
	}
	for t, id := range ctx.topicIDs {
		d.Set(id.String(), "ctx", b, "topicIds", t)
	}
	for name, s := range map[string]set[string]{
		"allTopics":                   ctx.allTopics,
		"topicsToBeDeleted":           ctx.topicsToBeDeleted,
		"topicsWithDeletionStarted":   ctx.topicsWithDeletionStarted,
		"topicsIneligibleForDeletion": ctx.topicsIneligibleForDeletion,
	} {
		for t := range s {
			d.Set(true, "ctx", b, name, t)
		}
	}
	ctx.dumpPartitions(d)
}

func (ctx *controllerContext) dumpPartitions(d env.Dump) {
	b := ctx.trace.id
	for _, partitions := range ctx.partitions {
		for _, p := range partitions {
			ctx.dumpPartition(d, p)
		}
	}
	for tp := range ctx.partitionsBeingReassigned {
		d.Set(true, "ctx", b, "partitionsBeingReassigned", tp.String())
	}
	for id, s := range ctx.replicasOnOfflineDirs {
		for tp := range s {
			d.Set(true, "ctx", b, "replicasOnOfflineDirs", id.String(), tp.String())
		}
	}
}

func (ctx *controllerContext) dumpPartition(d env.Dump, p *cachedPartition) {
	b, name := ctx.trace.id, p.String()
	if p.hasAssignment {
		d.Set(assignmentRecord(p.assignment), "ctx", b, "partitionAssignments", name)
	}
	if p.hasLeadership {
		d.Set(leadershipRecord(p.leadership), "ctx", b, "partitionLeadershipInfo", name)
	}
	if p.hasState {
		d.Set(p.state.String(), "ctx", b, "partitionStates", name)
	}
	for broker, state := range p.replicaStates {
		r := kafka.PartitionReplica{TopicPartition: p.TopicPartition, Replica: broker}
		d.Set(state.String(), "ctx", b, "replicaStates", r.String())
	}
}

func (m *channelManager) dump(d env.Dump) {
	for to, ch := range m.channels {
		d.Set(true, "channel", m.trace.id, to.String())
		for _, q := range ch.waiting() {
			for _, c := range request.DocumentChanges(q.request, queuedState, m.trace.channelName(to), q.id) {
				d.Set(c.After, c.Path...)
			}
		}
	}
}

func (b *requestBatch) dump(d env.Dump) {
	id := b.trace.id
	for to, entries := range b.leaderAndIsr {
		d.Set(entries.names(), "batch", id, b.owner, leaderAndIsrKind, to.String())
	}
	for to, entries := range b.stopReplica {
		d.Set(entries.names(), "batch", id, b.owner, stopReplicaKind, to.String())
	}
	metadata := b.metadata.names()
	for to := range b.metadataBrokers {
		d.Set(metadata, "batch", id, b.owner, updateMetadataKind, to.String())
	}
}
