package controller

import (
	"errors"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/election"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file traces ISR changes, leader elections and the partition state machine.

func (t *tracer) isrProposal(leader kafka.BrokerID, p request.AlterIsrPartition, decision string) {
	if !t.Enabled() {
		return
	}
	name := p.TopicPartition.String()
	t.Read(t.cache.Leadership(name).Path)
	t.Emit(name, events.IsrProposalChecked{
		Broker: leader, ISR: p.ISR, LeaderEpoch: p.LeaderEpoch, ZkVersion: p.ZkVersion, Decision: decision,
	})
}

func (t *tracer) alterIsrFailed(id kafka.BrokerID, err error) {
	t.Emit("", events.AlterIsrFailed{Broker: id, Error: err.Error()})
}

func (t *tracer) alterIsrResponse(id kafka.BrokerID, resp request.AlterIsrResponse) {
	if !t.Enabled() {
		return
	}
	results := map[string]kafka.Error{}
	for _, p := range resp.Partitions {
		results[p.TopicPartition.String()] = p.Error
	}
	t.Emit(brokerEntity(id), events.AlterIsrAnswered{Broker: id, Error: resp.Error, Partitions: results})
}

func (t *tracer) isrChangesReceived(partitions []kafka.TopicPartition) {
	t.Emit(zkdata.IsrChangeNotificationPath, events.IsrChangesReceived{Partitions: partitions})
}

func (t *tracer) electionRequested(partitions []kafka.TopicPartition, kind electionType, trigger events.Trigger) {
	t.Emit("", events.ReplicaElectionStarted{Election: kind.String(), Trigger: trigger, Partitions: partitions})
}

func (t *tracer) pendingElectionsLoaded(listed, pending []kafka.TopicPartition) {
	t.Read(state.Znode(zkdata.PreferredReplicaElectionPath).Data().Path)
	t.Emit(zkdata.PreferredReplicaElectionPath, events.PendingElectionsLoaded{Listed: listed, Pending: pending})
}

func (t *tracer) preferredElectionFinished(tp kafka.TopicPartition, leader, preferred kafka.BrokerID) {
	switch {
	case !t.Enabled():
	case leader == preferred:
		t.Emit(tp.String(), events.PreferredElectionSucceeded{Leader: leader})
	default:
		t.Emit(tp.String(), events.PreferredElectionFailed{Leader: leader})
	}
}

func (t *tracer) imbalanceChecked(b kafka.BrokerID, count, total, threshold int, exceeded bool) {
	t.Emit(brokerEntity(b), events.LeaderImbalanceChecked{
		Broker: b, NotLed: count, Preferred: total, ThresholdPercent: threshold, Exceeded: exceeded,
	})
}

func (t *tracer) partitionStatesInitialized() {
	t.emitIfChanged("", events.PartitionStatesInitialized{})
}

func (t *tracer) partitionStatesDefaulted() { t.emitIfChanged("", events.PartitionStatesDefaulted{}) }

func (t *tracer) partitionTransition(tp kafka.TopicPartition, from, target kafka.PartitionState) {
	if t.Enabled() {
		t.Emit(tp.String(), events.PartitionStateChanged{From: from, To: target})
	}
}

func (t *tracer) invalidPartitionTransition(
	ctx *controllerContext, tp kafka.TopicPartition, target kafka.PartitionState,
) {
	if t.Enabled() {
		t.Emit(tp.String(), events.PartitionStateChangeInvalid{From: ctx.partitionState(tp), To: target})
	}
}

func (t *tracer) partitionTransitionFailed(ctx *controllerContext, tp kafka.TopicPartition, err error) {
	if !t.Enabled() {
		return
	}
	failed := events.PartitionStateChangeFailed{
		From: ctx.partitionState(tp), To: kafka.OnlinePartition, Failure: describe(err),
	}
	if election, ok := errors.AsType[noEligibleLeaderError](err); ok {
		failed.Strategy = election.strategy
		failed.UncleanEnabled = election.unclean.allowed && election.unclean.source != "request"
	}
	t.readElectionInputs(ctx, tp)
	t.Emit(tp.String(), failed)
}

func (t *tracer) partitionChangesFenced(target kafka.PartitionState, err error) {
	t.Emit("", events.PartitionStateChangesFenced{Target: target, Error: err.Error()})
}

func (t *tracer) partitionChangesAborted(partitions []kafka.TopicPartition, target kafka.PartitionState, err error) {
	t.Emit("", events.PartitionStateChangesAborted{Target: target, Partitions: partitions, Failure: describe(err)})
}

func (t *tracer) initialLeaderChosen(ctx *controllerContext, tp kafka.TopicPartition, first kafka.LeaderAndIsr) {
	if t.Enabled() {
		t.readAssignment(ctx, tp)
		t.Emit(tp.String(),
			events.FirstLeaderChosen{Leader: first.Leader, LeaderEpoch: first.LeaderEpoch, ISR: first.ISR})
	}
}

func (t *tracer) noLiveReplica(ctx *controllerContext, tp kafka.TopicPartition) {
	if t.Enabled() {
		t.readAssignment(ctx, tp)
		t.Emit(tp.String(), events.NoLiveReplica{
			From: ctx.partitionState(tp), To: kafka.OnlinePartition, Replicas: ctx.assignment(tp).Replicas,
		})
	}
}

func (t *tracer) leaderChosen(
	ctx *controllerContext, strategy events.Strategy, c storedState, r election.Result, unclean uncleanPermission,
) {
	if !t.Enabled() {
		return
	}
	result := events.Election{
		Strategy:     strategy,
		Replicas:     ctx.assignment(c.tp).Replicas,
		ISRBefore:    c.state.ISR,
		LeaderBefore: c.state.Leader,
		Leader:       r.Next.Leader,
		LeaderEpoch:  r.Next.LeaderEpoch,
		ISR:          r.Next.ISR,
		Recipients:   r.Recipients,
		PermittedBy:  unclean.source,
	}
	t.readElectionInputs(ctx, c.tp)
	if r.Unclean {
		t.Emit(c.tp.String(), events.UncleanLeaderChosen{Election: result})
	} else {
		t.Emit(c.tp.String(), events.LeaderChosen{Election: result})
	}
}

func (t *tracer) electionRetried(ctx *controllerContext, tp kafka.TopicPartition) {
	if t.Enabled() {
		t.Emit(tp.String(), events.LeaderElectionRetried{From: ctx.partitionState(tp), To: kafka.OnlinePartition})
	}
}

// readElectionInputs records what an election for tp depends on.
func (t *tracer) readElectionInputs(ctx *controllerContext, tp kafka.TopicPartition) {
	t.readAssignment(ctx, tp)
	t.Read(state.Znode(zkdata.TopicPartitionStatePath(tp)).Data().Path)
}

// readAssignment records a dependence on tp's assignment and on its brokers' liveness.
func (t *tracer) readAssignment(ctx *controllerContext, tp kafka.TopicPartition) {
	t.Read(t.cache.Assignment(tp.String()).Path)
	for _, broker := range ctx.assignment(tp).Replicas {
		t.Read(t.cache.LiveBrokerEpoch(broker.String()).Path)
	}
}
