package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file traces broker membership changes, broker responses and controlled shutdown.

func (t *tracer) brokersChanged(
	ctx *controllerContext, change env.BrokerChange, current map[kafka.BrokerID]liveBroker,
) {
	if !t.Enabled() {
		return
	}
	cached, stored := map[string]string{}, map[string]string{}
	for _, id := range ctx.liveOrShuttingDownBrokerIDs() {
		cached[id.String()] = state.TagZxid(ctx.liveBrokerEpochs[id])
		t.Read(t.cache.LiveBrokerEpoch(id.String()).Path)
	}
	for _, id := range sortedKeys(current) {
		stored[id.String()] = state.TagZxid(current[id].epoch)
		t.Read(state.Znode(zkdata.BrokerIDPath(id)).Czxid().Path)
	}
	t.Emit(zkdata.BrokerIDsPath, events.BrokersChanged{
		New: change.New, Dead: change.Dead, Bounced: change.Bounced, CachedEpochs: cached, StoredEpochs: stored,
	})
}

func (t *tracer) liveBrokersAdded(ids []kafka.BrokerID) {
	t.Emit(zkdata.BrokerIDsPath, events.LiveBrokersAdded{Brokers: ids})
}

func (t *tracer) liveBrokersRemoved(ids []kafka.BrokerID) {
	t.Emit(zkdata.BrokerIDsPath, events.LiveBrokersRemoved{Brokers: ids})
}

func (t *tracer) brokersShutDown(ids []kafka.BrokerID) {
	t.Emit(zkdata.BrokerIDsPath, events.BrokersShutDown{Brokers: ids})
}

func (t *tracer) replicasOffline(replicas []kafka.PartitionReplica, leaderless []kafka.TopicPartition) {
	t.Emit(zkdata.BrokerIDsPath, events.ReplicasWentOffline{Replicas: replicas, Leaderless: leaderless})
}

func (t *tracer) brokerModified(id kafka.BrokerID) {
	t.Read(state.Znode(zkdata.BrokerIDPath(id)).Data().Path)
	t.Emit(zkdata.BrokerIDPath(id), events.BrokerRegistrationUpdated{Broker: id})
}

func (t *tracer) offlineDirsCleared(ids []kafka.BrokerID) {
	t.emitIfChanged(zkdata.BrokerIDsPath, events.OfflineDirsCleared{Brokers: ids})
}

func (t *tracer) offlineDirsUpdated(id kafka.BrokerID) {
	t.emitIfChanged(brokerEntity(id), events.OfflineDirsUpdated{Broker: id})
}

func (t *tracer) logDirsFailed(ids []kafka.BrokerID) {
	t.Emit(zkdata.LogDirEventNotificationPath, events.LogDirFailureReceived{Brokers: ids})
}

func (t *tracer) responseError(ev controlResponse) {
	t.Emit(brokerEntity(ev.broker),
		events.ErrorResponseReceived{Broker: ev.broker, ID: ev.requestID, Error: ev.response.Error})
}

func (t *tracer) controlledShutdownStarted(id kafka.BrokerID, led, followed []kafka.TopicPartition) {
	t.Emit(brokerEntity(id), events.ControlledShutdownStarted{Broker: id, Led: led, Followed: followed})
}

func (t *tracer) controlledShutdownResponse(
	id kafka.BrokerID, resp request.ControlledShutdownResponse, err error,
) {
	answer := events.ControlledShutdownAnswered{Broker: id, Error: resp.Error, Remaining: resp.Remaining}
	if err != nil {
		answer.Reason = err.Error()
	}
	t.Emit(brokerEntity(id), answer)
}
