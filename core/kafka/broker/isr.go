package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// Leader-side maintenance of the in-sync replica set (ISR) and the high watermark.

// maybeExpandISR proposes adding a follower that has reached both the high watermark and the start
// of the current leader epoch. The second condition matters because a new leader's high watermark
// can be behind what the previous leader committed. It mirrors Partition.maybeExpandIsr.
func (b *Broker) maybeExpandISR(p *partition, follower kafka.BrokerID) {
	f := p.followers[follower]
	if p.proposal != nil || slices.Contains(p.isr, follower) || f.endOffset < p.log.HighWatermark ||
		f.endOffset < p.epochStartOffset {
		return
	}
	b.propose(p, append(slices.Clone(p.isr), follower))
}

// maybeShrinkISR proposes removing lagging followers. A follower that has the entire log is never
// lagging, even if it has stopped fetching. It mirrors Partition.maybeShrinkIsr for all partitions.
func (b *Broker) maybeShrinkISR() {
	if b.fullyReplicated {
		return
	}
	b.fullyReplicated = true
	now, shrunk := b.env.Now(), map[kafka.TopicPartition][]kafka.BrokerID{}
	for tp, p := range b.partitions {
		if p.role != state.RoleLeader || !slices.ContainsFunc(p.isr, p.isBehind) {
			continue
		}
		b.fullyReplicated = false
		lags := func(r kafka.BrokerID) bool {
			return p.isBehind(r) && now-p.followers[r].lastCaughtUpMS > b.config.ReplicaLagTimeMaxMS
		}
		if p.proposal == nil && slices.ContainsFunc(p.isr, lags) {
			shrunk[tp] = slices.DeleteFunc(slices.Clone(p.isr), lags)
		}
	}
	if len(shrunk) == 0 {
		return
	}
	failed, unchecked := b.isrCheckFailure()
	for _, tp := range slices.SortedFunc(maps.Keys(shrunk), kafka.ComparePartitions) {
		if unchecked[tp] {
			b.reportFailedShrink(b.partitions[tp], shrunk[tp], failed)
		} else {
			b.propose(b.partitions[tp], shrunk[tp])
		}
	}
}

// isrCheckFailure returns the partition at which Kafka's check for lagging followers throws an
// exception, if any, and the partitions that the check therefore never completes. It mirrors
// Partition.isFollowerOutOfSync.
//
// That method throws for an ISR member that is not assigned (KAFKA-9672). Nothing catches that before
// it ends ReplicaManager.maybeShrinkIsr, so the partitions that come later in the broker's hash table
// keep their lagging followers too. Since that order decides the outcome, it is always Kafka's own.
func (b *Broker) isrCheckFailure() (failed *partition, unchecked map[kafka.TopicPartition]bool) {
	order := kafka.PartitionKeys(kafka.Scala, b.partitions, nil)
	i := slices.IndexFunc(order, func(tp kafka.TopicPartition) bool {
		p := b.partitions[tp]
		return p.proposal == nil && len(p.unassigned()) > 0
	})
	if i < 0 {
		return nil, nil
	}
	unchecked = map[kafka.TopicPartition]bool{}
	for _, tp := range order[i:] {
		unchecked[tp] = true
	}
	return b.partitions[order[i]], unchecked
}

// reportFailedShrink traces that p keeps its ISR, because the check has ended at the partition failed.
// The check fails again at every interval, which is not traced until the high watermark has moved.
func (b *Broker) reportFailedShrink(p *partition, inSync []kafka.BrokerID, failed *partition) {
	if b.trace.Enabled() && !p.shrinkFailed {
		b.trace.Emit(p.tp.String(), events.IsrShrinkFailed{
			Lagging: kafka.Without(p.isr, inSync), Partition: failed.tp.String(),
			Unassigned: failed.unassigned()[0],
		})
	}
	p.shrinkFailed = true
}

// isBehind reports whether a replica is a follower that has not fetched the leader's entire log.
func (p *partition) isBehind(replica kafka.BrokerID) bool {
	f := p.followers[replica]
	return f != nil && f.endOffset != p.log.EndOffset
}

// scheduleISRExpiration checks for lagging followers twice per replica.lag.time.max.ms, like
// ReplicaManager's isr-expiration task.
func (b *Broker) scheduleISRExpiration() {
	b.env.After(env.Timer{
		Name:     "isr-expiration",
		MS:       max(1, b.config.ReplicaLagTimeMaxMS/2),
		Periodic: true,
		Quiet:    true,
	}, func() {
		if b.stopped {
			return
		}
		b.maybeShrinkISR()
		b.proposals.send(b)
		b.scheduleISRExpiration()
	})
}

// advanceHighWatermark raises the high watermark to the lowest log end offset in the maximal ISR
// and reports whether it moved. Recently caught-up followers outside the ISR count too; otherwise
// they might never reach the high watermark and rejoin. It mirrors
// Partition.maybeIncrementLeaderHW.
func (b *Broker) advanceHighWatermark(p *partition) bool {
	b.fullyReplicated = false // every change to a leader's offsets or ISR leads here
	hw, isr, now := p.log.EndOffset, p.maximalISR(), b.env.Now()
	for r, f := range p.followers {
		if f.endOffset < hw && (slices.Contains(isr, r) || now-f.lastCaughtUpMS <= b.config.ReplicaLagTimeMaxMS) {
			hw = f.endOffset
		}
	}
	if hw <= p.log.HighWatermark {
		return false
	}
	p.log.HighWatermark = hw
	p.shrinkFailed = false
	return true
}
