package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file traces the controller election, failover and resignation.

func (t *tracer) controllerExists(id kafka.BrokerID) {
	t.Emit(zkdata.ControllerPath, events.ControllerElectionSkipped{Controller: id})
}

func (t *tracer) electionWon(id kafka.BrokerID, epoch int32) {
	t.Emit(zkdata.ControllerPath, events.ControllerElected{Controller: id, Epoch: epoch})
}

func (t *tracer) electionLost(winner kafka.BrokerID, err error) {
	if winner == kafka.NoBroker {
		t.Emit(zkdata.ControllerPath, events.ControllerElectionVoid{Error: err.Error()})
	} else {
		t.Emit(zkdata.ControllerPath, events.ControllerElectionLost{Controller: winner, Error: err.Error()})
	}
}

func (t *tracer) failoverFailed(err error) { t.Emit("", events.FailoverFailed{Failure: describe(err)}) }

func (t *tracer) moveSkipped(id kafka.BrokerID) {
	t.Emit("", events.ControllerMoveSkipped{Controller: id})
}

func (t *tracer) moveFenced(err error) {
	t.Emit(zkdata.ControllerPath, events.ControllerMoveFenced{Error: err.Error()})
}

func (t *tracer) illegalState(err error) {
	t.Emit("", events.BatchIllegalState{Failure: describe(err)})
}

func (t *tracer) controllerObserved(id kafka.BrokerID) {
	t.Emit("", events.ActiveControllerUpdated{Controller: id})
}

func (t *tracer) brokersLoaded(ids []kafka.BrokerID) {
	t.Emit(zkdata.BrokerIDsPath, events.BrokersLoaded{Brokers: ids})
}

func (t *tracer) topicsLoaded(topics set[string]) {
	if t.Enabled() {
		t.Emit(zkdata.TopicsPath, events.TopicsLoaded{Topics: sortedKeys(topics)})
	}
}

func (t *tracer) assignmentsLoaded() { t.emitIfChanged(zkdata.TopicsPath, events.AssignmentsLoaded{}) }

func (t *tracer) leadershipLoaded(partitions []kafka.TopicPartition) {
	t.emitIfChanged("", events.LeadershipLoaded{Partitions: partitions})
}

func (t *tracer) contextInitialized(ctx *controllerContext) {
	t.Emit("", events.ContextInitialized{Brokers: ctx.liveOrShuttingDownBrokerIDs(), Topics: len(ctx.allTopics)})
}

func (t *tracer) controllerReady(epoch int32) { t.Emit("", events.FailoverCompleted{Epoch: epoch}) }

func (t *tracer) resigning(epoch int32) { t.Emit("", events.ResignationStarted{Epoch: epoch}) }

func (t *tracer) metricsReset() { t.emitIfChanged("", events.MetricsReset{}) }

func (t *tracer) resigned() { t.Emit("", events.ResignationCompleted{}) }

func (t *tracer) setActiveController(c *Controller) { t.Stage(c.activeControllerChanges()...) }

func (c *Controller) activeControllerChanges() state.Changes {
	var activeCount int64
	if c.IsActive() {
		activeCount = 1
	}
	path := state.Controller(c.trace.id)
	return state.Changes{
		path.ActiveControllerID().Set(c.activeControllerID),
		path.IsActive().Set(c.IsActive()),
		state.Metric(c.trace.id, "ActiveControllerCount").Set(activeCount),
	}
}
