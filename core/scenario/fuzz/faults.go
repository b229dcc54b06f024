package fuzz

// This file generates the faults of a random script, and the commands that undo them.

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
)

func (b *builder) start() bool { return b.onBroker("broker start %d", b.isStopped) }

func (b *builder) stop() bool {
	return b.onBroker("broker "+pick(&b.rng, "stop", "kill", "kill", "crash")+" %d", b.isRunning)
}

func (b *builder) bounce() bool {
	return b.onBroker("broker bounce %d", func(id kafka.BrokerID) bool { return b.run.CanBounce(id) == nil })
}

func (b *builder) pause() bool {
	return b.onBroker("broker pause %d", func(id kafka.BrokerID) bool { return b.cluster().CanPause(id) == nil })
}

func (b *builder) hasSession(id kafka.BrokerID) bool {
	has, _ := b.cluster().HasSession(id)
	return has
}

func (b *builder) expire() bool {
	return b.cluster().HasQuorum() && b.onBroker("zk expire %d", b.hasSession)
}

func (b *builder) disconnect() bool { return b.onBroker("zk cut %d", b.hasSession) }

func (b *builder) deleteController() bool { return b.emit("zk delete /controller") }

func (b *builder) loseQuorum() bool { return b.cluster().HasQuorum() && b.emit("zk lose-quorum") }

func (b *builder) loseReply() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		statePath := zkdata.TopicPartitionStatePath(tp)
		path := pick(&b.rng, statePath, statePath, zkdata.TopicPath(tp.Topic), zkdata.ControllerEpochPath)
		return b.onBroker("zk lose-reply %d "+path, b.isRunning)
	})
}

// hold suspends a pending action, a controller thread, or one of the controller's channels.
func (b *builder) hold() bool {
	pending, controller := b.cluster().PendingActions(), b.cluster().ActiveController()
	switch n := b.intN(4); {
	case n == 0 && len(pending) > 0:
		return b.emit("hold %s", script.QuoteWord(pick(&b.rng, pending...).ID()))
	case n == 1 && controller != kafka.NoBroker:
		return b.onBroker(fmt.Sprintf("hold net.%d>%%d", controller), b.isRunning)
	}
	return b.onBroker("hold %d.controller", b.isRunning)
}

// perturb delivers, drops, delays or duplicates a random pending action.
func (b *builder) perturb() bool {
	pending := b.cluster().PendingActions()
	if len(pending) == 0 {
		return false
	}
	action := pick(&b.rng, pending...)
	id := script.QuoteWord(action.ID())
	switch n := b.intN(4); {
	case n == 0 && action.Droppable():
		return b.emit("drop %s", id)
	case n == 1 && action.Duplicable():
		return b.emit("duplicate %s", id)
	case n == 2:
		return b.emit("deliver %s", id)
	}
	return b.emit("delay %s %dms", id, b.scaled(8))
}

// partitionNetwork cuts a broker off from another, or from all.
func (b *builder) partitionNetwork() bool {
	first, ok := b.pickBroker(func(id kafka.BrokerID) bool { return b.isRunning(id) && !b.cluster().Isolated(id) })
	if ok && b.oneIn(2) {
		return b.emit("broker isolate %d", first)
	}
	return ok && b.onBroker(fmt.Sprintf("net cut %d %%d", first), func(id kafka.BrokerID) bool {
		return id != first && !b.cluster().LinkCut(first, id)
	})
}

func (b *builder) follows(id kafka.BrokerID, tp kafka.TopicPartition) bool {
	if !b.isRunning(id) {
		return false
	}
	replica, _ := b.cluster().Server(id).Broker().Hosted(tp)
	return replica.Role == state.RoleFollower
}

func (b *builder) lag() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		return b.onBroker("lag %d "+tp.String(), func(id kafka.BrokerID) bool { return b.follows(id, tp) })
	})
}

// leaveProposalUnanswered lets a follower fall out of the ISR and catch up while the controller cannot respond, and
// then stops it again. Independent commands would almost never come in that order.
func (b *builder) leaveProposalUnanswered(tp kafka.TopicPartition) bool {
	controller := b.cluster().ActiveController()
	follower, ok := b.pickBroker(func(id kafka.BrokerID) bool { return id != controller && b.follows(id, tp) })
	if !ok || controller == kafka.NoBroker {
		return false
	}
	b.emit("lag %d %s", follower, tp)
	b.emit("produce %s 1", tp)
	b.emit("clock +60s")
	b.emit("hold %d.controller", controller)
	b.emit("catch-up %d", follower)
	b.emit("clock +2s")
	b.emit(pick(&b.rng, "broker kill %d", "broker crash %d", "broker pause %d", "lag %d "+tp.String()), follower)
	b.emit("until idle")
	return b.waitLong()
}

func (b *builder) failDisk() bool {
	return b.onBroker(fmt.Sprintf("logdir fail %%d %d", b.intN(b.logDirs)), func(id kafka.BrokerID) bool {
		return b.cluster().Started(id) && !b.cluster().HasFailedLogDir(id)
	})
}

func (b *builder) loseStorage() bool {
	return b.onBroker("broker wipe %d", b.isStopped) || b.onBroker("broker power-loss %d 2", b.isRunning)
}

// repair undoes a random fault.
func (b *builder) repair() bool {
	repairs := b.repairs(true)
	return len(repairs) > 0 && b.emit("%s", pick(&b.rng, repairs...))
}

// repairs returns a command for each fault that is in effect. Stopped brokers count only if restarts is set.
func (b *builder) repairs(restarts bool) (lines []string) {
	cluster := b.cluster()
	add := func(applies bool, format string, args ...any) {
		if applies {
			lines = append(lines, fmt.Sprintf(format, args...))
		}
	}
	add(!cluster.HasQuorum(), "zk regain-quorum")
	for _, target := range cluster.Held() {
		add(true, "release %s", script.QuoteWord(target))
	}
	for _, id := range cluster.Brokers() {
		_, isCut := cluster.HasSession(id)
		add(cluster.CanResume(id) == nil, "broker resume %d", id)
		add(cluster.Isolated(id), "broker reconnect %d", id)
		add(isCut && !cluster.Isolated(id), "zk heal %d", id)
		for peer := range id {
			add(cluster.LinkCut(peer, id), "net heal %d %d", peer, id)
		}
		add(b.isRunning(id) && len(cluster.Server(id).Broker().Lagging()) > 0, "catch-up %d", id)
		add(cluster.HasFailedLogDir(id), "broker kill %d", id) // only a restart brings the directory back
		add(restarts && b.isStopped(id), "broker start %d", id)
	}
	return lines
}
