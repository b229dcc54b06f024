package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file collects, builds and sends the controller's LeaderAndIsr, UpdateMetadata and
// StopReplica requests, and passes on their responses.

// requestBatch accumulates partition changes and sends them as one request of each type per broker,
// so that a failure affecting thousands of partitions costs only a few requests. The controller and
// each state machine have their own batch. It mirrors AbstractControllerBrokerRequestBatch.
//
// A partition's state is captured when it is added. The live brokers and their epochs are looked up
// when the batch is sent.
type requestBatch struct {
	owner          state.Owner
	controllerID   kafka.BrokerID
	protocol       kafka.APIVersion
	ctx            *controllerContext
	trace          *tracer
	channelManager *channelManager
	putEvent       func(event)

	leaderAndIsr map[kafka.BrokerID]*leaderAndIsrMap
	stopReplica  map[kafka.BrokerID]*stopReplicaMap

	// Every recipient of UpdateMetadata gets the same partitions.
	metadataBrokers set[kafka.BrokerID]
	metadata        updateMetadataMap
	metadataTable   kafka.HashTable // see partitionMap.values

	untraced set[pendingRequest] // changed since the batch was last traced
}

type (
	leaderAndIsrMap   = partitionMap[request.LeaderAndIsrPartition]
	stopReplicaMap    = partitionMap[request.StopReplicaPartition]
	updateMetadataMap = partitionMap[request.UpdateMetadataPartition]
)

func newRequestBatch(owner state.Owner, c *Controller) *requestBatch {
	b := &requestBatch{
		owner:          owner,
		controllerID:   c.config.BrokerID,
		protocol:       c.config.Protocol,
		ctx:            c.ctx,
		trace:          c.trace,
		channelManager: c.channelManager,
		putEvent:       c.putEvent,
	}
	b.reset()
	return b
}

func (b *requestBatch) reset() {
	b.leaderAndIsr = map[kafka.BrokerID]*leaderAndIsrMap{}
	b.stopReplica = map[kafka.BrokerID]*stopReplicaMap{}
	b.metadataBrokers = set[kafka.BrokerID]{}
	b.metadata = updateMetadataMap{}
	b.untraced = set[pendingRequest]{}
}

// newBatch returns an error if the previous batch was not sent. It mirrors
// AbstractControllerBrokerRequestBatch.newBatch.
//
// A fenced write can abort a state change with the batch half full. Kafka 2.8.2 never discards a
// state machine's unsent requests, not even on resignation, so if the same process is elected
// again, every transition of that state machine fails here until the broker restarts.
func (b *requestBatch) newBatch() error {
	var unsent string
	switch {
	case len(b.leaderAndIsr) > 0:
		unsent = request.LeaderAndIsrAPI
	case len(b.stopReplica) > 0:
		unsent = request.StopReplicaAPI
	case len(b.metadataBrokers) > 0:
		unsent = request.UpdateMetadataAPI
	default:
		return nil
	}
	return batchNotEmpty(unsent)
}

// clear discards all pending requests.
func (b *requestBatch) clear() {
	b.reset()
	b.trace.unsetBatch(b)
}

// addLeaderAndIsr adds a partition to the LeaderAndIsr request for each of brokers, replacing an
// earlier entry but preserving its isNew flag. Clients may ask any broker for the leader, so it
// also adds the partition to the UpdateMetadata request for all brokers. It mirrors
// AbstractControllerBrokerRequestBatch.addLeaderAndIsrRequestForBrokers.
func (b *requestBatch) addLeaderAndIsr(
	brokers []kafka.BrokerID,
	tp kafka.TopicPartition,
	info kafka.Leadership,
	a kafka.ReplicaAssignment,
	isNew bool,
) {
	for _, to := range brokers {
		if to < 0 {
			continue
		}
		pending := b.leaderAndIsr[to]
		if pending == nil {
			pending = &leaderAndIsrMap{}
			b.leaderAndIsr[to] = pending
		}
		b.trace.markChanged(b, request.LeaderAndIsrAPI, to)
		pending.put(tp, request.LeaderAndIsrPartition{
			TopicPartition:  tp,
			ControllerEpoch: info.ControllerEpoch,
			LeaderAndIsr:    info.LeaderAndIsr,
			Assignment:      a,
			IsNew:           isNew || pending.entries[tp].IsNew,
		})
	}
	b.addUpdateMetadata(b.ctx.liveOrShuttingDownBrokerIDs(), []kafka.TopicPartition{tp})
}

// addStopReplica adds a partition to the StopReplica request for each of brokers, replacing an
// earlier entry but preserving its delete flag. The leader epoch lets brokers reject a stale
// request (KIP-570); topic deletion uses a sentinel that bypasses the check. It mirrors
// AbstractControllerBrokerRequestBatch.addStopReplicaRequestForBrokers.
func (b *requestBatch) addStopReplica(
	brokers []kafka.BrokerID, tp kafka.TopicPartition, deletePartition bool,
) {
	epoch := kafka.NoEpoch
	if info, ok := b.ctx.leadership(tp); ok {
		epoch = info.LeaderEpoch
	}
	if b.ctx.isTopicQueuedUpForDeletion(tp.Topic) {
		epoch = kafka.EpochDuringDelete
	}
	for _, to := range brokers {
		if to < 0 {
			continue
		}
		pending := b.stopReplica[to]
		if pending == nil {
			pending = &stopReplicaMap{}
			b.stopReplica[to] = pending
		}
		pending.put(tp, request.StopReplicaPartition{
			TopicPartition: tp,
			LeaderEpoch:    epoch,
			Delete:         deletePartition || pending.entries[tp].Delete,
		})
		b.trace.markChanged(b, request.StopReplicaAPI, to)
	}
}

// addUpdateMetadata adds recipients and partitions to the UpdateMetadata request. It skips
// partitions that have no cached leader and ISR. It mirrors
// AbstractControllerBrokerRequestBatch.addUpdateMetadataRequestForBrokers.
func (b *requestBatch) addUpdateMetadata(brokers []kafka.BrokerID, partitions []kafka.TopicPartition) {
	for _, to := range brokers {
		if to >= 0 {
			b.metadataBrokers.add(to)
		}
	}
	b.trace.markMetadataChanged(b)
	for _, tp := range partitions {
		info, ok := b.ctx.leadership(tp)
		if !ok {
			continue
		}
		l := info.LeaderAndIsr
		if b.ctx.isTopicQueuedUpForDeletion(tp.Topic) {
			l = kafka.LeaderAndIsr{Leader: kafka.LeaderDuringDelete, ISR: l.ISR}
		}
		a := b.ctx.assignment(tp)
		offline := filter(a.Replicas, func(r kafka.BrokerID) bool {
			return !b.ctx.isReplicaOnline(r, tp)
		})
		b.metadata.put(tp, request.UpdateMetadataPartition{
			TopicPartition:  tp,
			ControllerEpoch: info.ControllerEpoch,
			LeaderAndIsr:    l,
			Replicas:        a.Replicas,
			Offline:         offline,
		})
	}
}

// sendRequestsToBrokers hands the pending requests to the channels and returns without waiting for
// responses. LeaderAndIsr goes first, so a broker assumes its new role before it advertises that
// role to clients. If a request cannot be built, the unsent ones remain in the batch. It mirrors
// AbstractControllerBrokerRequestBatch.sendRequestsToBrokers.
func (b *requestBatch) sendRequestsToBrokers(controllerEpoch int32) error {
	b.trace.batchUpdated(b)
	if err := b.sendLeaderAndIsrRequests(controllerEpoch); err != nil {
		return err
	}
	b.sendUpdateMetadataRequests(controllerEpoch)
	b.sendStopReplicaRequests(controllerEpoch)
	return nil
}

func (b *requestBatch) sendLeaderAndIsrRequests(epoch int32) error {
	for _, to := range sortedKeys(b.leaderAndIsr) {
		pending := b.leaderAndIsr[to]
		if err := b.checkLeaderEndpoints(to, pending); err != nil {
			return illegalState(err.Error())
		}
		delete(b.leaderAndIsr, to)
		b.sendRequest(to, request.LeaderAndIsrAPI, epoch, func(c request.Control) request.ControlRequest {
			return b.leaderAndIsrRequest(pending, c)
		})
	}
	return nil
}

func (b *requestBatch) sendUpdateMetadataRequests(epoch int32) {
	if len(b.metadataBrokers) > 0 {
		partitions := b.metadataPartitions()
		brokers := b.ctx.liveOrShuttingDownBrokers()
		for _, to := range sortedKeys(b.metadataBrokers) {
			delete(b.metadataBrokers, to)
			b.sendRequest(to, request.UpdateMetadataAPI, epoch, func(c request.Control) request.ControlRequest {
				return request.UpdateMetadata{Control: c, LiveBrokers: brokers, Partitions: partitions}
			})
		}
	}
	b.metadata = updateMetadataMap{}
}

func (b *requestBatch) sendStopReplicaRequests(epoch int32) {
	for _, to := range sortedKeys(b.stopReplica) {
		pending := b.stopReplica[to]
		delete(b.stopReplica, to)
		for _, part := range b.splitStopReplica(pending) {
			b.sendRequest(to, request.StopReplicaAPI, epoch, func(c request.Control) request.ControlRequest {
				return b.stopReplicaRequest(part, c)
			})
		}
	}
}

// sendRequest builds a request and queues it on the broker's channel, or drops it if the broker is
// dead. The request carries the recipient's broker epoch, so that a broker that has restarted in
// the meantime rejects it (KIP-380).
func (b *requestBatch) sendRequest(
	to kafka.BrokerID,
	kind string,
	epoch int32,
	newRequest func(request.Control) request.ControlRequest,
) {
	brokerEpoch, live := b.ctx.liveBrokerEpochs[to]
	if !live || b.channelManager.channels[to] == nil {
		b.trace.requestDropped(b, kind, to, live)
		return
	}
	if b.protocol < kafka.V2_2_IV0 {
		brokerEpoch = kafka.UnknownBrokerEpoch
	}
	r := newRequest(request.Control{
		ControllerID:    b.controllerID,
		ControllerEpoch: epoch,
		BrokerEpoch:     brokerEpoch,
	})
	id := b.channelManager.nextRequestID()
	b.trace.unsetPendingRequest(b, kind, to)
	b.channelManager.enqueue(to, queuedRequest{
		id:         id,
		request:    r,
		onResponse: func(resp request.ControlResponse) { b.onResponse(to, id, r, resp) },
	})
	b.trace.requestQueued(b, kind, to, id)
	b.channelManager.sendNext(to)
}

// checkLeaderEndpoints returns an error if a LeaderAndIsr request would name a leader that has no
// endpoint on the inter-broker listener. Kafka throws in sendLeaderAndIsrRequest in that case.
func (b *requestBatch) checkLeaderEndpoints(to kafka.BrokerID, pending *leaderAndIsrMap) error {
	if !b.ctx.isLiveOrShuttingDown(to) {
		return nil
	}
	for _, leader := range b.ctx.liveOrShuttingDownBrokerIDs() {
		_, err := b.channelManager.address(b.ctx.liveBrokers[leader])
		if err == nil {
			continue
		}
		for _, p := range pending.entries {
			if p.Leader == leader {
				return err
			}
		}
	}
	return nil
}

// leaderAndIsrRequest builds a request with the fields that the protocol version supports. It
// includes the endpoints of the live leaders, which followers fetch from.
func (b *requestBatch) leaderAndIsrRequest(
	pending *leaderAndIsrMap, c request.Control,
) request.ControlRequest {
	r := request.LeaderAndIsr{Control: c, Partitions: pending.values(b.ctx.order, nil)}
	leaders := set[kafka.BrokerID]{}
	for i := range r.Partitions {
		e := &r.Partitions[i]
		e.TopicID = b.topicID(e.Topic)
		if b.protocol < kafka.V2_4_IV0 {
			e.Assignment.Adding, e.Assignment.Removing = nil, nil
		}
		e.IsNew = e.IsNew && b.protocol >= kafka.V1_0_IV0
		leaders.add(e.Leader)
	}
	for _, id := range sortedKeys(leaders) {
		if broker, ok := b.ctx.liveBrokers[id]; ok {
			r.LiveLeaders = append(r.LiveLeaders, broker)
		}
	}
	return r
}

// metadataPartitions returns the UpdateMetadata entries with the fields that the protocol version
// supports.
func (b *requestBatch) metadataPartitions() []request.UpdateMetadataPartition {
	partitions := b.metadata.values(b.ctx.order, &b.metadataTable)
	for i := range partitions {
		e := &partitions[i]
		e.TopicID = b.topicID(e.Topic)
		if b.protocol < kafka.V1_0_IV0 {
			e.Offline = nil
		}
	}
	return partitions
}

// topicID returns the ID to send for topic, which is zero before protocol 2.8-IV1.
func (b *requestBatch) topicID(topic string) kafka.UUID {
	if b.protocol < kafka.V2_8_IV1 {
		return kafka.UUID{}
	}
	return b.ctx.topicIDs[topic]
}

// splitStopReplica divides a broker's entries into requests. Before protocol 2.6-IV0, StopReplica
// has no leader epochs and a single delete flag, so deletions need a request of their own.
func (b *requestBatch) splitStopReplica(pending *stopReplicaMap) []*stopReplicaMap {
	if b.protocol >= kafka.V2_6_IV0 {
		return []*stopReplicaMap{pending}
	}
	var toDelete, toStop stopReplicaMap
	for tp, e := range pending.entries {
		e.LeaderEpoch = kafka.NoEpoch
		if e.Delete {
			toDelete.put(tp, e)
		} else {
			toStop.put(tp, e)
		}
	}
	return filter([]*stopReplicaMap{&toDelete, &toStop}, func(m *stopReplicaMap) bool {
		return len(m.entries) > 0
	})
}

func (b *requestBatch) stopReplicaRequest(
	pending *stopReplicaMap, c request.Control,
) request.ControlRequest {
	return request.StopReplica{Control: c, Partitions: pending.values(b.ctx.order, nil)}
}

// onResponse turns a broker's response into an event. It runs outside the event thread and must not
// modify the cache. StopReplica responses matter only for topic deletion; others are ignored.
func (b *requestBatch) onResponse(
	from kafka.BrokerID, id string, r request.ControlRequest, resp request.ControlResponse,
) {
	put := func(name string, state State) {
		b.putEvent(controlResponse{
			eventName:  name,
			eventState: state,
			broker:     from,
			requestID:  id,
			response:   resp,
		})
	}
	switch r := r.(type) {
	case request.LeaderAndIsr:
		put(leaderAndIsrResponse, StateLeaderAndIsrResponseReceived)
	case request.UpdateMetadata:
		put(updateMetadataResponse, StateUpdateMetadataResponseReceived)
	case request.StopReplica:
		deleted := set[kafka.TopicPartition]{}
		for _, p := range r.Partitions {
			if p.Delete && b.ctx.topicsWithDeletionStarted.has(p.Topic) {
				deleted.add(p.TopicPartition)
			}
		}
		resp.Errors = filter(resp.Errors, func(p request.PartitionError) bool {
			return deleted.has(p.TopicPartition)
		})
		if len(resp.Errors) > 0 {
			put(stopReplicaResponse, StateTopicDeletion)
		}
	}
}
