// This file generates the fault commands of a random script (session loss, pauses, and held,
// dropped, delayed or duplicated messages) and the recovery at its end.

package fuzz

import (
	"controllerscope/core/kafka"
	"controllerscope/core/scenario/script"
)

func (b *builder) hasSession(id kafka.BrokerID) bool {
	has, _ := b.run.Simulation().HasSession(id)
	return has
}

func (b *builder) isCut(id kafka.BrokerID) bool {
	_, isCut := b.run.Simulation().HasSession(id)
	return isCut && !b.run.Simulation().Isolated(id)
}

func (b *builder) expire() bool { return b.onBroker("zk expire %d", b.hasSession) }

// toggleConnection reconnects a broker that is cut off from ZooKeeper, or else cuts one off.
func (b *builder) toggleConnection() bool {
	return b.onBroker("zk heal %d", b.isCut) || b.onBroker("zk cut %d", b.hasSession)
}

// togglePause resumes a paused broker, or else pauses one.
func (b *builder) togglePause() bool {
	return b.onBroker("broker resume %d", b.canResume) ||
		b.onBroker("broker pause %d", b.canPause)
}

// hold suspends a pending action or a controller thread.
func (b *builder) hold() bool {
	if pending := b.run.Simulation().PendingActions(); len(pending) > 0 && b.intN(2) == 0 {
		b.emit("hold %s", script.QuoteWord(pending[b.intN(len(pending))].ID()))
		return true
	}
	return b.onBroker("hold %d.controller", b.canStop)
}

func (b *builder) release() bool {
	held := b.run.Simulation().Held()
	if len(held) == 0 {
		return false
	}
	b.emit("release %s", script.QuoteWord(held[b.intN(len(held))]))
	return true
}

// perturb delivers, drops, delays or duplicates a random pending action.
func (b *builder) perturb() bool {
	pending := b.run.Simulation().PendingActions()
	if len(pending) == 0 {
		return false
	}
	c := pending[b.intN(len(pending))]
	id := script.QuoteWord(c.ID())
	switch n := b.intN(8); {
	case n == 0 && c.Droppable():
		b.emit("drop %s", id)
	case n == 1:
		b.emit("delay %s %dms", id, 1+b.intN(50))
	case n == 2 && c.Duplicable():
		b.emit("duplicate %s", id)
	default:
		b.emit("deliver %s", id)
	}
	return true
}

func (b *builder) loseReply() bool {
	path := "/controller_epoch"
	if len(b.topics) > 0 {
		path = "/brokers/topics/" + b.topics[b.intN(len(b.topics))] + "/partitions/0/state"
	}
	return b.onBroker("zk lose-reply %d "+path, b.canStop)
}

// undoFaults undoes every fault, restarts stopped brokers and runs until idle, so that the liveness
// checks apply.
func (b *builder) undoFaults() {
	if b.err != nil {
		return
	}
	simulation := b.run.Simulation()
	b.undoRecordFaults()
	for _, target := range simulation.Held() {
		b.emit("release %s", script.QuoteWord(target))
	}
	for _, id := range simulation.Brokers() {
		if simulation.CanResume(id) == nil {
			b.emit("broker resume %d", id)
		}
	}
	for _, id := range simulation.Brokers() {
		if b.isCut(id) {
			b.emit("zk heal %d", id)
		}
	}
	b.emit("until idle")
	for _, id := range simulation.Brokers() {
		if simulation.CanStart(id) == nil {
			b.emit("broker start %d", id)
		}
	}
	b.emit("until idle")
	if b.catchUp() { // a lag of a broker that was stopping takes effect only after its restart
		b.emit("until idle")
	}
}

func (b *builder) canStop(id kafka.BrokerID) bool { return b.run.Simulation().CanStop(id) == nil }

func (b *builder) canStart(id kafka.BrokerID) bool { return b.run.Simulation().CanStart(id) == nil }

func (b *builder) canPause(id kafka.BrokerID) bool { return b.run.Simulation().CanPause(id) == nil }

func (b *builder) canResume(id kafka.BrokerID) bool { return b.run.Simulation().CanResume(id) == nil }
