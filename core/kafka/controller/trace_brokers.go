package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file traces broker membership changes, broker responses and controlled shutdown.

func (t *tracer) brokersShutDown(shutDown []kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.BrokerIDsPath, "brokers.shutDown",
		brokerArg("brokers", shutDown))
}

func (t *tracer) replicasOffline(replicas []kafka.PartitionReplica, leaderless []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emit(env.ContextUpdate, zkdata.BrokerIDsPath, "replicas.offline",
		replicaArg("replicas", replicas),
		partitionArg("leaderless", leaderless))
}

func (t *tracer) brokerModified(id kafka.BrokerID) {
	t.emitDecision(env.ContextUpdate, zkdata.BrokerIDPath(id), "brokers.modified",
		[]env.Path{env.NewPath("zk", zkdata.BrokerIDPath(id), "data")},
		env.Arg("broker", env.Int(id)))
}

func (t *tracer) liveBrokersAdded(ids []kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.BrokerIDsPath, "brokers.addLive", brokerArg("brokers", ids))
}

func (t *tracer) liveBrokersRemoved(ids []kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.BrokerIDsPath, "brokers.removeLive", brokerArg("brokers", ids))
}

func (t *tracer) offlineDirsCleared(ids []kafka.BrokerID) {
	t.emitIfChanged(zkdata.BrokerIDsPath, "brokers.forgetOfflineDirs", brokerArg("brokers", ids))
}

func (t *tracer) offlineDirsUpdated(id kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(id), "response.offlineDirs", env.Arg("broker", env.Int(id)))
}

func (t *tracer) logDirsFailed(ids []kafka.BrokerID) {
	t.emit(env.ContextUpdate, zkdata.LogDirEventNotificationPath, "logDir.failed",
		brokerArg("brokers", ids))
}

func (t *tracer) controlledShutdownStarted(id kafka.BrokerID, led, followed []kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.emit(env.ContextUpdate, brokerEntity(id), "shutdown.begin",
		env.Arg("broker", env.Int(id)),
		partitionArg("led", led),
		partitionArg("followed", followed))
}

func (t *tracer) brokersChanged(
	ctx *controllerContext, change brokerChange, current map[kafka.BrokerID]liveBroker,
) {
	if !t.enabled() {
		return
	}
	var cached, read env.Record
	reads := []env.Path{}
	for _, id := range ctx.liveOrShuttingDownBrokerIDs() {
		cached = append(cached, env.Arg(id.String(), env.Zxid(ctx.liveBrokerEpochs[id])))
		reads = append(reads, env.NewPath("ctx", t.id, "liveBrokerEpochs", id.String()))
	}
	for _, id := range sortedKeys(current) {
		read = append(read, env.Arg(id.String(), env.Zxid(current[id].epoch)))
		reads = append(reads, env.NewPath("zk", zkdata.BrokerIDPath(id), "czxid"))
	}
	t.emitDecision(env.ContextUpdate, zkdata.BrokerIDsPath, "brokers.changed", reads,
		brokerArg("new", change.new),
		brokerArg("dead", change.dead),
		brokerArg("bounced", change.bounced),
		env.Arg("cached", cached.Sorted()),
		env.Arg("read", read.Sorted()))
}

func (t *tracer) responseError(ev controlResponse) {
	t.emit(env.ContextUpdate, brokerEntity(ev.broker), "response.error",
		env.Arg("broker", env.Int(ev.broker)),
		env.Arg("request", ev.requestID),
		env.Arg("error", ev.response.Error.Error()))
}

func (t *tracer) controlledShutdownResponse(
	id kafka.BrokerID, resp request.ControlledShutdownResponse, err error,
) {
	reason := ""
	if err != nil {
		reason = err.Error()
	}
	t.emit(env.ContextUpdate, brokerEntity(id), "shutdown.reply",
		env.Arg("broker", env.Int(id)),
		env.Arg("error", resp.Error.Error()),
		env.Arg("reason", reason),
		partitionArg("remaining", resp.Remaining))
}
