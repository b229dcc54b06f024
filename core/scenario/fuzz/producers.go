package fuzz

// This file generates the producers of a random script, and the faults that put records at risk.

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

const maxProducers = 3

// producerMix is added to commandMix. Lost storage is rare, because it excuses any later loss.
var producerMix = []weightedCommand{
	{4, (*builder).startProducer},
	{3, (*builder).produce},
	{2, (*builder).toggleIsolation},
	{2, (*builder).toggleLink},
	{2, (*builder).lag},
	{1, (*builder).loseStorage},
	{1, func(b *builder) bool {
		topic, ok := b.pickTopic()
		if ok {
			b.emit("config set topics/%s min.insync.replicas=%d", topic, 1+b.intN(2))
		}
		return ok
	}},
}

// pickPartition returns one of the partitions that reassign can move.
func (b *builder) pickPartition() (kafka.TopicPartition, bool) {
	topic, ok := b.pickTopic()
	partitions := max(1, min(2, b.run.Simulation().PartitionCount(topic)))
	return kafka.TopicPartition{Topic: topic, Partition: int32(b.intN(partitions))}, ok
}

func (b *builder) pickAcks() string { return []string{"all", "all", "all", "1", "0"}[b.intN(5)] }

func (b *builder) startProducer() bool {
	tp, ok := b.pickPartition()
	running := len(b.run.Simulation().Producers())
	if ok = ok && running < maxProducers; ok {
		b.emit("producer start p%d %s every=%ds acks=%s", running, tp, 2+b.intN(6), b.pickAcks())
	}
	return ok
}

// produce writes to the leader or, sometimes, to any broker, which finds stale leaders.
func (b *builder) produce() bool {
	tp, ok := b.pickPartition()
	if !ok {
		return false
	}
	line := fmt.Sprintf("produce %s %d acks=%s", tp, 1+b.intN(3), b.pickAcks())
	if b.intN(3) > 0 || !b.onBroker(line+" broker=%d", b.canStop) {
		b.emit("%s", line)
	}
	return true
}

func (b *builder) toggleIsolation() bool {
	return b.onBroker("broker reconnect %d", b.run.Simulation().Isolated) || b.onBroker("broker isolate %d", b.canStop)
}

func (b *builder) toggleLink() bool {
	if b.healLinks() {
		return true
	}
	first, ok := b.pickBroker(b.canStop)
	return ok && b.onBroker(fmt.Sprintf("net cut %d %%d", first), func(id kafka.BrokerID) bool { return id != first })
}

// healLinks heals all cut links and reports whether there were any.
func (b *builder) healLinks() (healed bool) {
	simulation := b.run.Simulation()
	for _, first := range simulation.Brokers() {
		for _, second := range simulation.Brokers() {
			if simulation.LinkCut(first, second) && b.err == nil {
				b.emit("net heal %d %d", first, second)
				healed = true
			}
		}
	}
	return healed
}

func (b *builder) lag() bool {
	tp, ok := b.pickPartition()
	return ok && b.onBroker("lag %d "+tp.String(), func(id kafka.BrokerID) bool {
		if !b.canStop(id) {
			return false
		}
		replica, _ := b.run.Simulation().Server(id).Broker().Hosted(tp)
		return replica.Role == state.RoleFollower
	})
}

func (b *builder) loseStorage() bool {
	if b.intN(3) > 0 {
		return false
	}
	return b.onBroker("broker wipe %d", b.canStart) || b.onBroker("broker power-loss %d 2", b.canStop)
}

// undoRecordFaults undoes the faults in this file.
func (b *builder) undoRecordFaults() {
	simulation := b.run.Simulation()
	b.healLinks()
	for _, id := range simulation.Brokers() {
		if simulation.Isolated(id) {
			b.emit("broker reconnect %d", id)
		}
	}
	b.catchUp()
}

// catchUp ends the lag of all running brokers and reports whether there was any.
func (b *builder) catchUp() (wasLagging bool) {
	simulation := b.run.Simulation()
	for _, id := range simulation.Brokers() {
		if b.canStop(id) && len(simulation.Server(id).Broker().Lagging()) > 0 {
			b.emit("catch-up %d", id)
			wasLagging = true
		}
	}
	return wasLagging
}

// stopProducers gives every record a result.
func (b *builder) stopProducers() {
	running := b.run.Simulation().Producers()
	for _, name := range running {
		b.emit("producer stop %s", name)
	}
	if len(running) > 0 {
		b.emit("until idle")
	}
}
