package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
)

// This file traces the replica state machine.

func (t *tracer) replicaStatesInitialized() {
	t.emitIfChanged("", "rsm.startup")
}

func (t *tracer) replicaChangesFenced(target kafka.ReplicaState, err error) {
	t.emit(env.StateChangeFailed, "", "rsm.moved",
		env.Arg("target", target.String()),
		env.Arg("error", err.Error()))
}

func (t *tracer) replicaChangesAborted(target kafka.ReplicaState, err error) {
	t.emit(env.StateChangeFailed, "", "rsm.error",
		env.Arg("target", target.String()),
		env.Arg("error", err.Error()))
}

func (t *tracer) replicaStatesDefaulted() {
	t.emitIfChanged("", "rsm.known")
}

func (t *tracer) alreadyOutOfIsr(b kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(b), "rsm.notInIsr", env.Arg("broker", env.Int(b)))
}

func (t *tracer) shrunkIsrsStored(b kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(b), "rsm.stored", env.Arg("broker", env.Int(b)))
}

func (t *tracer) replicaTransition(r kafka.PartitionReplica, from, to kafka.ReplicaState) {
	if t.enabled() {
		t.emit(env.StateChange, r.String(), "rsm.move",
			env.Arg("from", from.String()),
			env.Arg("to", to.String()))
	}
}

func (t *tracer) isrShrunk(
	tp kafka.TopicPartition, b kafka.BrokerID, before, after kafka.LeaderAndIsr,
) {
	if t.enabled() {
		t.emitDecision(env.ContextUpdate, tp.String(), "rsm.shrinkIsr",
			[]env.Path{env.NewPath("zk", zkdata.TopicPartitionStatePath(tp), "data")},
			env.Arg("broker", env.Int(b)),
			env.Arg("isrBefore", env.Ints(before.ISR)),
			env.Arg("isr", env.Ints(after.ISR)),
			env.Arg("leader", env.Int(after.Leader)),
			env.Arg("leaderEpoch", env.Int(after.LeaderEpoch)))
	}
}

func (t *tracer) invalidReplicaTransition(
	ctx *controllerContext, r kafka.PartitionReplica, target kafka.ReplicaState,
) {
	t.emitReplicaFailure(ctx, r, target, "rsm.invalid")
}

// leaderCannotBeNew reports OfflineReplica as the target state because Kafka's log message does.
func (t *tracer) leaderCannotBeNew(ctx *controllerContext, r kafka.PartitionReplica) {
	t.emitReplicaFailure(ctx, r, kafka.OfflineReplica, "rsm.leaderCannotBeNew")
}

func (t *tracer) replicaNotAssigned(ctx *controllerContext, r kafka.PartitionReplica) {
	t.emitReplicaFailure(ctx, r, kafka.OnlineReplica, "rsm.notAssigned")
}

func (t *tracer) replicaTransitionFailed(ctx *controllerContext, r kafka.PartitionReplica, err error) {
	t.emitReplicaFailure(ctx, r, kafka.OfflineReplica, "rsm.failed", env.Arg("error", err.Error()))
}

func (t *tracer) emitReplicaFailure(
	ctx *controllerContext,
	r kafka.PartitionReplica,
	target kafka.ReplicaState,
	key string,
	args ...env.Field,
) {
	if t.enabled() {
		states := []env.Field{
			env.Arg("from", ctx.replicaState(r).String()),
			env.Arg("to", target.String()),
		}
		t.emit(env.StateChangeFailed, r.String(), key, append(states, args...)...)
	}
}
