package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/election"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file traces ISR changes, leader elections and the partition state machine.

func (t *tracer) alterIsrFailed(id kafka.BrokerID, err error) {
	t.emit(env.ContextUpdate, "", "alterIsr.failed",
		env.Arg("broker", env.Int(id)),
		env.Arg("error", err.Error()))
}

func (t *tracer) alterIsrResponse(id kafka.BrokerID, resp request.AlterIsrResponse) {
	if !t.enabled() {
		return
	}
	var verdicts env.Record
	for _, p := range resp.Partitions {
		verdicts = append(verdicts, env.Arg(p.TopicPartition.String(), p.Error.Error()))
	}
	t.emit(env.ContextUpdate, brokerEntity(id), "alterIsr.reply",
		env.Arg("broker", env.Int(id)),
		env.Arg("error", resp.Error.Error()),
		env.Arg("partitions", verdicts.Sorted()))
}

func (t *tracer) isrChangesReceived(partitions []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emit(env.ContextUpdate, zkdata.IsrChangeNotificationPath, "isrChange.take",
		partitionArg("partitions", partitions))
}

func (t *tracer) electionRequested(
	partitions []kafka.TopicPartition, kind electionType, trigger electionTrigger,
) {
	if !t.enabled() {
		return
	}
	t.emit(env.ContextUpdate, "", "preferred.elect",
		env.Arg("election", kind.String()),
		env.Arg("trigger", trigger.String()),
		partitionArg("partitions", partitions))
}

func (t *tracer) pendingElectionsLoaded(listed, pending []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emitDecision(env.ContextUpdate, zkdata.PreferredReplicaElectionPath, "preferred.pending",
		[]env.Path{env.NewPath("zk", zkdata.PreferredReplicaElectionPath, "data")},
		partitionArg("listed", listed),
		partitionArg("pending", pending))
}

func (t *tracer) imbalanceChecked(b kafka.BrokerID, count, total, threshold int, due bool) {
	t.emit(env.ContextUpdate, brokerEntity(b), "rebalance.check",
		env.Arg("broker", env.Int(b)),
		env.Arg("misplaced", env.Int(count)),
		env.Arg("of", env.Int(total)),
		env.Arg("percentage", env.Int(threshold)),
		env.Arg("due", due))
}

func (t *tracer) partitionStatesInitialized() {
	t.emitIfChanged("", "psm.startup")
}

func (t *tracer) partitionChangesFenced(target kafka.PartitionState, err error) {
	t.emit(env.StateChangeFailed, "", "psm.moved",
		env.Arg("target", target.String()),
		env.Arg("error", err.Error()))
}

func (t *tracer) partitionChangesAborted(
	partitions []kafka.TopicPartition, target kafka.PartitionState, err error,
) {
	if !t.enabled() {
		return
	}
	t.emit(env.StateChangeFailed, "", "psm.error",
		env.Arg("target", target.String()),
		partitionArg("partitions", partitions),
		env.Arg("error", err.Error()))
}

func (t *tracer) partitionStatesDefaulted() {
	t.emitIfChanged("", "psm.known")
}

func (t *tracer) partitionTransition(tp kafka.TopicPartition, from, target kafka.PartitionState) {
	if !t.enabled() {
		return
	}
	t.emit(env.StateChange, tp.String(), "psm.move",
		env.Arg("from", from.String()),
		env.Arg("to", target.String()))
}

func (t *tracer) leaderChosen(
	ctx *controllerContext,
	s *electionStrategy,
	c storedState,
	r election.Result,
	unclean uncleanPermission,
) {
	if !t.enabled() {
		return
	}
	key := "election.chosen"
	if r.Unclean {
		key = "election.unclean"
	}
	a := ctx.assignment(c.tp)
	t.emitDecision(env.ContextUpdate, c.tp.String(), key, t.electionInputs(ctx, c.tp),
		env.Arg("strategy", s.kind.String()),
		env.Arg("replicas", env.Ints(a.Replicas)),
		env.Arg("isrBefore", env.Ints(c.state.ISR)),
		env.Arg("leaderBefore", env.Int(c.state.Leader)),
		env.Arg("leader", env.Int(r.Next.Leader)),
		env.Arg("leaderEpoch", env.Int(r.Next.LeaderEpoch)),
		env.Arg("isr", env.Ints(r.Next.ISR)),
		env.Arg("recipients", env.Ints(r.Recipients)),
		env.Arg("permittedBy", unclean.source))
}

func (t *tracer) electionRetried(ctx *controllerContext, tp kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emit(env.StateChangeFailed, tp.String(), "psm.again",
		env.Arg("from", ctx.partitionState(tp).String()),
		env.Arg("to", kafka.OnlinePartition.String()))
}

func (t *tracer) isrProposal(leader kafka.BrokerID, p request.AlterIsrPartition, verdict string) {
	if !t.enabled() {
		return
	}
	name := p.TopicPartition.String()
	t.emitDecision(env.ContextUpdate, name, "alterIsr.decide",
		[]env.Path{env.NewPath("ctx", t.id, "partitionLeadershipInfo", name)},
		env.Arg("broker", env.Int(leader)),
		env.Arg("isr", env.Ints(p.ISR)),
		env.Arg("leaderEpoch", env.Int(p.LeaderEpoch)),
		env.Arg("zkVersion", env.Int(p.ZkVersion)),
		env.Arg("verdict", verdict))
}

func (t *tracer) preferredElectionFinished(tp kafka.TopicPartition, leader, preferred kafka.BrokerID) {
	if !t.enabled() {
		return
	}
	key := "preferred.done"
	if leader != preferred {
		key = "preferred.failed"
	}
	t.emit(env.ContextUpdate, tp.String(), key, env.Arg("leader", env.Int(leader)))
}

func (t *tracer) initialLeaderChosen(
	ctx *controllerContext, tp kafka.TopicPartition, state kafka.LeaderAndIsr,
) {
	if !t.enabled() {
		return
	}
	t.emitDecision(env.ContextUpdate, tp.String(), "psm.first", t.assignmentInputs(ctx, tp),
		env.Arg("leader", env.Int(state.Leader)),
		env.Arg("leaderEpoch", env.Int(state.LeaderEpoch)),
		env.Arg("isr", env.Ints(state.ISR)))
}

func (t *tracer) invalidPartitionTransition(
	ctx *controllerContext, tp kafka.TopicPartition, target kafka.PartitionState,
) {
	if !t.enabled() {
		return
	}
	t.emit(env.StateChangeFailed, tp.String(), "psm.invalid",
		env.Arg("from", ctx.partitionState(tp).String()),
		env.Arg("to", target.String()))
}

func (t *tracer) noLiveReplica(ctx *controllerContext, tp kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emitDecision(env.StateChangeFailed, tp.String(), "psm.noLiveReplica", t.assignmentInputs(ctx, tp),
		env.Arg("from", ctx.partitionState(tp).String()),
		env.Arg("to", kafka.OnlinePartition.String()),
		env.Arg("replicas", env.Ints(ctx.assignment(tp).Replicas)))
}

func (t *tracer) partitionTransitionFailed(ctx *controllerContext, tp kafka.TopicPartition, err error) {
	if !t.enabled() {
		return
	}
	t.emitDecision(env.StateChangeFailed, tp.String(), "psm.failed", t.electionInputs(ctx, tp),
		env.Arg("from", ctx.partitionState(tp).String()),
		env.Arg("to", kafka.OnlinePartition.String()),
		env.Arg("error", err.Error()))
}

// electionInputs returns the document paths that an election for tp depends on.
func (t *tracer) electionInputs(ctx *controllerContext, tp kafka.TopicPartition) []env.Path {
	stateZNode := env.NewPath("zk", zkdata.TopicPartitionStatePath(tp), "data")
	return append(t.assignmentInputs(ctx, tp), stateZNode)
}

// assignmentInputs returns the document paths of tp's assignment and of its brokers' liveness.
func (t *tracer) assignmentInputs(ctx *controllerContext, tp kafka.TopicPartition) []env.Path {
	b, name := t.id, tp.String()
	reads := []env.Path{env.NewPath("ctx", b, "partitionAssignments", name)}
	for _, r := range ctx.assignment(tp).Replicas {
		reads = append(reads, env.NewPath("ctx", b, "liveBrokerEpochs", r.String()))
	}
	return reads
}
