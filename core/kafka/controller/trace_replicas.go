package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file traces the replica state machine.

func (t *tracer) replicaStatesInitialized() { t.emitIfChanged("", events.ReplicaStatesInitialized{}) }

func (t *tracer) replicaStatesDefaulted() { t.emitIfChanged("", events.ReplicaStatesDefaulted{}) }

func (t *tracer) replicaTransition(r kafka.PartitionReplica, from, to kafka.ReplicaState) {
	if t.Enabled() {
		t.Emit(r.String(), events.ReplicaStateChanged{From: from, To: to})
	}
}

func (t *tracer) invalidReplicaTransition(ctx *controllerContext, r kafka.PartitionReplica, target kafka.ReplicaState) {
	if t.Enabled() {
		t.Emit(r.String(), events.ReplicaStateChangeInvalid{From: ctx.replicaState(r), To: target})
	}
}

// leaderCannotBeNew reports OfflineReplica as the target state because Kafka's log message does.
func (t *tracer) leaderCannotBeNew(ctx *controllerContext, r kafka.PartitionReplica) {
	if t.Enabled() {
		t.Emit(r.String(), events.NewReplicaIsLeader{From: ctx.replicaState(r), To: kafka.OfflineReplica})
	}

}

func (t *tracer) replicaNotAssigned(ctx *controllerContext, r kafka.PartitionReplica) {
	if t.Enabled() {
		t.Emit(r.String(), events.ReplicaNotAssigned{From: ctx.replicaState(r), To: kafka.OnlineReplica})
	}

}

func (t *tracer) replicaTransitionFailed(ctx *controllerContext, r kafka.PartitionReplica, err error) {
	if t.Enabled() {
		t.Emit(r.String(),
			events.ReplicaStateChangeFailed{From: ctx.replicaState(r), To: kafka.OfflineReplica, Error: err.Error()})
	}

}

func (t *tracer) replicaChangesFenced(target kafka.ReplicaState, err error) {
	t.Emit("", events.ReplicaStateChangesFenced{Target: target, Error: err.Error()})
}

func (t *tracer) replicaChangesAborted(target kafka.ReplicaState, err error) {
	t.Emit("", events.ReplicaStateChangesAborted{Target: target, Failure: describe(err)})
}

func (t *tracer) isrShrunk(tp kafka.TopicPartition, b kafka.BrokerID, before, after kafka.LeaderAndIsr) {
	if t.Enabled() {
		t.Read(state.Znode(zkdata.TopicPartitionStatePath(tp)).Data().Path)
		t.Emit(tp.String(), events.IsrRemovalChosen{
			Broker: b, ISRBefore: before.ISR, ISR: after.ISR, Leader: after.Leader, LeaderEpoch: after.LeaderEpoch,
		})
	}
}

func (t *tracer) alreadyOutOfIsr(b kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(b), events.IsrRemovalUnneeded{Broker: b})
}

func (t *tracer) shrunkIsrsStored(b kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(b), events.IsrRemovalsStored{Broker: b})
}
