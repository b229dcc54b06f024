package controller

import (
	"cmp"
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file traces the request batches and the channels to the brokers.

func (t *tracer) unsetBatch(b *requestBatch) { t.Stage(state.Batch(t.id, string(b.owner)).Unset()) }

func (t *tracer) markMetadataChanged(b *requestBatch) {
	if !t.Enabled() {
		return
	}
	for to := range b.metadataBrokers {
		t.markChanged(b, request.UpdateMetadataAPI, to)
	}
}

func (t *tracer) channelOpened(id kafka.BrokerID) {
	t.Stage(state.Channel(t.id, id.String()).Set(true))
	t.Emit(brokerEntity(id), events.ChannelOpened{Broker: id})
}

func (t *tracer) channelClosed(id kafka.BrokerID, ch *channel) {
	closed := events.ChannelClosed{Broker: id}
	t.Stage(state.Channel(t.id, id.String()).Unset())
	for _, q := range ch.waiting() {
		closed.Dropped = append(closed.Dropped, q.id)
		t.Stage(state.Request(t.channelName(id), q.id).Unset())
	}
	t.Emit(brokerEntity(id), closed)
}

func (t *tracer) setQueuedRequest(to kafka.BrokerID, q queuedRequest) {
	if t.Enabled() {
		t.Stage(t.bodies.DocumentChanges(q.request, state.RequestQueued, t.channelName(to), q.id)...)
	}
}

func (t *tracer) requestRetried(to kafka.BrokerID, q queuedRequest) {
	if t.Enabled() {
		t.Stage(request.DocumentChanges(q.request, state.RequestQueued, t.channelName(to), q.id)...)
		t.Emit(brokerEntity(to),
			events.RequestRetried{Broker: to, ID: q.id, API: q.request.Kind(), BackoffMS: retryBackoffMS})
	}
}

// channelName returns the state document's name for the channel to a broker, such as "1>2".
func (t *tracer) channelName(to kafka.BrokerID) string { return t.id + ">" + to.String() }

// waiting returns the queued requests that are not in flight. The network traces the one that is.
func (ch *channel) waiting() []queuedRequest {
	if ch.inFlight {
		return ch.queue[1:]
	}
	return ch.queue
}

// pendingRequest identifies a request in a batch by its type and recipient.
type pendingRequest struct {
	kind string
	to   kafka.BrokerID
}

func comparePendingRequests(a, b pendingRequest) int {
	return cmp.Or(cmp.Compare(a.kind, b.kind), cmp.Compare(a.to, b.to))
}

// markChanged includes a request in the next emitBatch. Recording its partition list after every
// addition instead would take quadratic time.
func (t *tracer) markChanged(b *requestBatch, kind string, to kafka.BrokerID) {
	if t.Enabled() {
		b.untraced.add(pendingRequest{kind, to})
	}
}

func (t *tracer) batchUpdated(b *requestBatch) { t.emitBatch(b, events.BatchUpdated{Owner: b.owner}) }

func (t *tracer) leadershipStored(b *requestBatch) {
	t.emitBatch(b, events.LeadersStored{Owner: b.owner})
}

// emitBatch emits one event for the changed requests of b and any other buffered changes.
func (t *tracer) emitBatch(b *requestBatch, data events.Event) {
	if !t.Enabled() {
		return
	}
	var metadata any // encoded once for all recipients
	for _, r := range slices.SortedFunc(maps.Keys(b.untraced), comparePendingRequests) {
		switch path := t.pendingPath(b, r.kind, r.to); r.kind {
		case request.LeaderAndIsrAPI:
			t.Stage(path.Set(sortedPartitions(b.leaderAndIsr[r.to].entries)))
		case request.StopReplicaAPI:
			t.Stage(path.Set(sortedPartitions(b.stopReplica[r.to].entries)))
		case request.UpdateMetadataAPI:
			if metadata == nil {
				metadata = state.Encode(sortedPartitions(b.metadata.entries))
			}
			t.Stage(state.Change{Path: path.Path, After: metadata})
		}
	}
	clear(b.untraced)
	t.emitIfChanged(string(b.owner), data)
}

func (t *tracer) pendingPath(b *requestBatch, kind string, to kafka.BrokerID) state.Leaf[[]kafka.TopicPartition] {
	return state.Batch(t.id, string(b.owner)).Request(kind, to.String())
}

func (t *tracer) unsetPendingRequest(b *requestBatch, kind string, to kafka.BrokerID) {
	if t.Enabled() {
		t.Stage(t.pendingPath(b, kind, to).Unset())
	}

}

func (t *tracer) requestDropped(b *requestBatch, kind string, to kafka.BrokerID, live bool) {
	t.unsetPendingRequest(b, kind, to)
	t.Read(t.pendingPath(b, kind, to).Path)
	if live {
		t.Emit(brokerEntity(to), events.RequestHasNoChannel{Broker: to, API: kind, Owner: b.owner})
	} else {
		t.Emit(brokerEntity(to), events.RequestSkipped{Broker: to, API: kind, Owner: b.owner})
	}
}

func (t *tracer) requestQueued(b *requestBatch, kind string, to kafka.BrokerID, id string) {
	if t.Enabled() {
		t.Read(t.pendingPath(b, kind, to).Path, t.cache.LiveBrokerEpoch(to.String()).Path)
		t.Emit(brokerEntity(to), events.RequestQueued{Broker: to, API: kind, ID: id, Owner: b.owner})
	}

}
