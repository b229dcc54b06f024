package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
)

// This file traces the controller election, failover and resignation.

func (t *tracer) controllerExists(id kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.ControllerPath, "elect.taken",
		env.Arg("controller", env.Int(id)))
}

func (t *tracer) failoverFailed(err error) {
	t.emit(env.ContextUpdate, "", "elect.failed", env.Arg("error", err.Error()))
}

func (t *tracer) electionWon(id kafka.BrokerID, epoch int32) {
	t.emit(env.ContextUpdate, zkdata.ControllerPath, "elect.won",
		env.Arg("controller", env.Int(id)),
		env.Arg("epoch", env.Int(epoch)))
}

func (t *tracer) moveSkipped(id kafka.BrokerID) {
	t.emit(env.ContextUpdate, "", "move.notController", env.Arg("controller", env.Int(id)))
}

func (t *tracer) moveFenced(err error) {
	t.emit(env.ContextUpdate, zkdata.ControllerPath, "move.tooLate", env.Arg("error", err.Error()))
}

func (t *tracer) illegalState(err error) {
	t.emit(env.ContextUpdate, "", "controller.illegalState", env.Arg("error", err.Error()))
}

func (t *tracer) controllerObserved(id kafka.BrokerID) {
	t.emit(env.ContextUpdate, "", "controller.known", env.Arg("controller", env.Int(id)))
}

func (t *tracer) controllerReady(epoch int32) {
	t.emit(env.ContextUpdate, "", "failover.ready", env.Arg("epoch", env.Int(epoch)))
}

func (t *tracer) brokersLoaded(ids []kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.BrokerIDsPath, "failover.brokers", brokerArg("brokers", ids))
}

func (t *tracer) topicsLoaded(topics set[string]) {
	t.emit(env.ContextUpdate, zkdata.TopicsPath, "failover.topics",
		env.Arg("topics", env.Strings(sortedKeys(topics))))
}

func (t *tracer) contextInitialized(ctx *controllerContext) {
	t.emit(env.ContextUpdate, "", "failover.context",
		brokerArg("brokers", ctx.liveOrShuttingDownBrokerIDs()),
		env.Arg("topics", env.Int(len(ctx.allTopics))))
}

func (t *tracer) assignmentsLoaded() {
	t.emitIfChanged(zkdata.TopicsPath, "failover.assignments")
}

func (t *tracer) leadershipLoaded(partitions []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emitIfChanged("", "context.leadership", partitionArg("partitions", partitions))
}

func (t *tracer) resigning(epoch int32) {
	t.emit(env.ContextUpdate, "", "resign.begin", env.Arg("epoch", env.Int(epoch)))
}

func (t *tracer) metricsReset() {
	t.emitIfChanged("", "resign.metrics")
}

func (t *tracer) resigned() {
	t.emit(env.ContextUpdate, "", "resign.done")
}

func (t *tracer) electionLost(winner kafka.BrokerID, err error) {
	key := "elect.lost"
	if winner == kafka.NoBroker {
		key = "elect.lostToNobody"
	}
	t.emit(env.ContextUpdate, zkdata.ControllerPath, key,
		env.Arg("controller", env.Int(winner)),
		env.Arg("error", err.Error()))
}

func (t *tracer) setActiveController(c *Controller) {
	if t.enabled() {
		t.set(env.Int(c.activeControllerID), "ctl", t.id, "active")
		t.set(c.IsActive(), "ctl", t.id, "isActive")
		t.set(c.activeCount(), "metric", t.id, "ActiveControllerCount")
	}
}

// activeCount returns the ActiveControllerCount gauge.
func (c *Controller) activeCount() int64 {
	if c.IsActive() {
		return 1
	}
	return 0
}
