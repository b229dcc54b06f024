package broker

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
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
	b.propose(p, append(slices.Clone(p.isr), follower), "broker.isr.expand")
}

// maybeShrinkISR proposes removing lagging followers. A follower that has the entire log is never
// lagging, even if it has stopped fetching. It mirrors Partition.maybeShrinkIsr.
func (b *Broker) maybeShrinkISR(p *partition, now int64) {
	if p.role != RoleLeader || p.proposal != nil {
		return
	}
	kept := slices.DeleteFunc(slices.Clone(p.isr), func(r kafka.BrokerID) bool {
		f := p.followers[r]
		return f != nil && f.endOffset != p.log.EndOffset && now-f.lastCaughtUpMS > b.config.ReplicaLagTimeMaxMS
	})
	if len(kept) < len(p.isr) {
		b.propose(p, kept, "broker.isr.shrink")
	}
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
		now := b.env.Now()
		for _, tp := range b.HostedPartitions() {
			b.maybeShrinkISR(b.partitions[tp], now)
		}
		b.proposals.send(b)
		b.scheduleISRExpiration()
	})
}

// advanceHighWatermark raises the high watermark to the lowest log end offset in the maximal ISR
// and reports whether it moved. Recently caught-up followers outside the ISR count too; otherwise
// they might never reach the high watermark and rejoin. It mirrors
// Partition.maybeIncrementLeaderHW.
func (b *Broker) advanceHighWatermark(p *partition) bool {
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
	return true
}
