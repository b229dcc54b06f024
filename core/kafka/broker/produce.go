package broker

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file handles Produce requests: it appends records and decides when to acknowledge them.

// delayedProduce is a write with acks=all that waits for the followers. It mirrors DelayedProduce.
type delayedProduce struct {
	tp        kafka.TopicPartition
	endOffset int64 // what the high watermark must reach
	complete  func(kafka.Error)
}

// HandleProduce appends a batch and calls reply once, with acks=all only after the batch is committed
// or the request times out. It does not block. It mirrors ReplicaManager.appendRecords and
// Partition.appendRecordsToLeader.
func (b *Broker) HandleProduce(r request.Produce, reply func(kafka.Error)) {
	p, err := b.partitionForProduce(r.TopicPartition)
	if err == kafka.NONE && r.Acks == kafka.AcksAll && len(p.isr) < b.config.MinISR(r.Topic) {
		err = kafka.NOT_ENOUGH_REPLICAS
	}
	if err != kafka.NONE {
		reply(err)
		return
	}
	b.appendAsLeader(p, r.Batch)
	if r.Acks == kafka.AcksAll {
		b.delayProduce(p, r.TimeoutMS, reply)
	}
	b.flushSessions()
	if r.Acks != kafka.AcksAll {
		reply(kafka.NONE)
	}
}

// partitionForProduce returns the partition if this broker considers itself its leader. A Produce
// request has no leader epoch, so a leader that has been replaced without knowing it still accepts
// writes. It mirrors ReplicaManager.getPartitionOrError.
func (b *Broker) partitionForProduce(tp kafka.TopicPartition) (*partition, kafka.Error) {
	p := b.partitions[tp]
	switch _, exists := b.CachedPartition(tp); {
	case p == nil && !exists:
		return nil, kafka.UNKNOWN_TOPIC_OR_PARTITION
	case p != nil && p.role == state.RoleOffline:
		return nil, kafka.KAFKA_STORAGE_ERROR
	case p == nil || p.role != state.RoleLeader:
		return nil, kafka.NOT_LEADER_OR_FOLLOWER
	}
	return p, kafka.NONE
}

// appendAsLeader mirrors Partition.appendRecordsToLeader.
func (b *Broker) appendAsLeader(p *partition, batch kafka.Batch) {
	p.log.appendAsLeader(batch)
	b.advanceHighWatermark(p)
	b.stagePartition(p)
	if b.trace.Enabled() {
		b.trace.Emit(p.tp.String(), events.RecordsAppended{
			Producer: batch.Producer, First: batch.First, Records: batch.Records, LogEndOffset: p.log.EndOffset,
		})
	}
	b.wakeFollowers(p)
}

func (b *Broker) delayProduce(p *partition, timeoutMS int64, reply func(kafka.Error)) {
	d := &delayedProduce{tp: p.tp, endOffset: p.log.EndOffset}
	// Whether the wait keeps a simulation busy is up to the producer.
	timer := env.Timer{Name: "produce-timeout", MS: timeoutMS, Periodic: true, Quiet: true}
	cancel := b.env.After(timer, func() { d.complete(kafka.REQUEST_TIMED_OUT) })
	d.complete = func(err kafka.Error) {
		cancel()
		b.delayedProduces = slices.DeleteFunc(b.delayedProduces, func(other *delayedProduce) bool { return other == d })
		reply(err)
	}
	b.delayedProduces = append(b.delayedProduces, d)
}

// completeDelayedProduces responds to the writes that need not wait any longer. If the ISR has shrunk
// below min.insync.replicas, the records are committed, yet the producer gets an error. It mirrors
// DelayedProduce.tryComplete and Partition.checkEnoughReplicasReachOffset.
func (b *Broker) completeDelayedProduces() {
	for _, d := range slices.Clone(b.delayedProduces) {
		switch p, err := b.partitionForProduce(d.tp); {
		case err != kafka.NONE:
			d.complete(err)
		case p.log.HighWatermark < d.endOffset:
		case len(p.maximalISR()) < b.config.MinISR(d.tp.Topic):
			d.complete(kafka.NOT_ENOUGH_REPLICAS_AFTER_APPEND)
		default:
			d.complete(kafka.NONE)
		}
	}
}
