package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
)

// This file implements ISR changes without AlterIsr: the leader writes the partition state znode
// itself and notifies the controller later.

// ISRStore writes ISR changes directly to ZooKeeper, as leaders do before
// inter.broker.protocol.version 2.7-IV2.
type ISRStore interface {
	// UpdateISR writes a partition's state if the znode is still at l.ZkVersion. It also succeeds
	// if the znode already holds that state. It mirrors ReplicationUtils.updateLeaderAndIsr.
	UpdateISR(tp kafka.TopicPartition, l kafka.Leadership) (version int32, updated bool, err error)
	// PropagateIsrChanges notifies the controller that the partitions' ISRs have changed.
	PropagateIsrChanges([]kafka.TopicPartition) error
}

// ISR change notifications are batched. Every isrCheckMS, the broker sends one if no ISR has
// changed for isrLingerMS or none has been sent for isrMaxDelayMS. See IsrChangePropagationConfig.
const (
	isrCheckMS    = 2500
	isrLingerMS   = 5000
	isrMaxDelayMS = 60000
)

// zkISRManager tracks the ISR changes that are in ZooKeeper but of which the controller has not
// been notified. It mirrors ZkIsrManager.
type zkISRManager struct {
	writing      bool // the "isr" thread is running
	changed      map[kafka.TopicPartition]bool
	startedMS    int64
	lastChangeMS int64
	lastSentMS   int64
	cancel       func() // cancels the next check; nil if none is scheduled
}

// writeISRs writes the queued proposals one at a time on the "isr" thread. Kafka's
// ZkIsrManager.submit uses the calling thread, but here the caller may be a callback, which cannot
// block.
func (b *Broker) writeISRs() {
	if b.zkISR.writing || len(b.proposals.unsent) == 0 {
		return
	}
	b.zkISR.writing = true
	b.env.Go("isr", func() {
		for len(b.proposals.unsent) > 0 {
			b.writeISR(b.proposals.unsent[slices.SortedFunc(maps.Keys(b.proposals.unsent), kafka.ComparePartitions)[0]])
		}
		b.zkISR.writing = false
		b.flushSessions()
	})
}

// writeISR writes one proposal. A failure blocks further proposals for the partition until the next
// LeaderAndIsr request.
func (b *Broker) writeISR(item *proposal) {
	tp := item.TopicPartition
	delete(b.proposals.unsent, tp)
	p := b.partitions[tp]
	if p == nil || p.proposal != item {
		return
	}
	next := kafka.LeaderAndIsr{
		Leader:      b.config.ID,
		LeaderEpoch: item.LeaderEpoch,
		ISR:         item.ISR,
		ZkVersion:   item.ZkVersion,
	}
	version, updated, err := b.config.ISRs.UpdateISR(tp,
		kafka.Leadership{LeaderAndIsr: next, ControllerEpoch: p.controllerEpoch})
	result := request.AlterIsrResult{TopicPartition: tp, LeaderAndIsr: next}
	result.ZkVersion = version
	if err != nil || !updated {
		result.Error = kafka.INVALID_UPDATE_VERSION
	} else {
		b.zkISR.changed[tp] = true
		b.zkISR.lastChangeMS = b.env.Now()
		b.scheduleISRPropagation()
	}
	b.handleISRResult(item, result)
}

// scheduleISRPropagation schedules a check at the next multiple of isrCheckMS since startup. It
// does nothing if fetching is disabled, because the recording being replayed then determines when
// AnnounceISRs is called.
func (b *Broker) scheduleISRPropagation() {
	z := &b.zkISR
	if z.cancel != nil || len(z.changed) == 0 || b.stopped || !b.config.Fetching {
		return
	}
	ms := isrCheckMS - (b.env.Now()-z.startedMS)%isrCheckMS
	z.cancel = b.env.After(env.Timer{Name: "isr-change-propagation", MS: ms}, func() {
		z.cancel = nil
		now := b.env.Now()
		if !b.stopped && (z.lastChangeMS+isrLingerMS < now || z.lastSentMS+isrMaxDelayMS < now) {
			b.AnnounceISRs()
		} else {
			b.scheduleISRPropagation()
		}
	})
}

// AnnounceISRs starts a thread that notifies the controller of ISR changes without further delay.
func (b *Broker) AnnounceISRs() { b.env.Go("isr-change-propagation", b.PropagateISRChanges) }

// PropagateISRChanges notifies the controller of the accumulated ISR changes, keeping them for a
// later attempt if that fails. It blocks. It mirrors ZkIsrManager.maybePropagateIsrChanges.
func (b *Broker) PropagateISRChanges() {
	z := &b.zkISR
	tps := slices.SortedFunc(maps.Keys(z.changed), kafka.ComparePartitions)
	clear(z.changed)
	if err := b.config.ISRs.PropagateIsrChanges(tps); err != nil {
		for _, tp := range tps {
			z.changed[tp] = true
		}
	} else {
		z.lastSentMS = b.env.Now()
		if b.trace.Enabled() {
			b.trace.Emit("broker "+b.id, events.IsrChangesPropagated{Partitions: tps})
		}
	}
	b.scheduleISRPropagation()
}

func (z *zkISRManager) stop() {
	if z.cancel != nil {
		z.cancel()
		z.cancel = nil
	}
}
