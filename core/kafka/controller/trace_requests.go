package controller

import (
	"cmp"
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file traces the request batches and the channels to the brokers.

func (t *tracer) unsetBatch(b *requestBatch) {
	t.unset("batch", t.id, b.owner)
}

func (t *tracer) markMetadataChanged(b *requestBatch) {
	if !t.enabled() {
		return
	}
	for to := range b.metadataBrokers {
		t.markChanged(b, updateMetadataKind, to)
	}
}

func (t *tracer) channelOpened(id kafka.BrokerID) {
	if !t.enabled() {
		return
	}
	t.set(true, "channel", t.id, id.String())
	t.emit(env.ContextUpdate, brokerEntity(id), "channel.open", env.Arg("broker", env.Int(id)))
}

func (t *tracer) channelClosed(id kafka.BrokerID, ch *channel) {
	if !t.enabled() {
		return
	}
	dropped := []any{}
	for _, q := range ch.waiting() {
		dropped = append(dropped, q.id)
	}
	t.unset("channel", t.id, id.String())
	for _, q := range ch.waiting() {
		t.unset("lane", t.channelName(id), q.id)
	}
	t.emit(env.ContextUpdate, brokerEntity(id), "channel.close",
		env.Arg("broker", env.Int(id)),
		env.Arg("dropped", dropped))
}

func (t *tracer) setQueuedRequest(to kafka.BrokerID, q queuedRequest) {
	if !t.enabled() {
		return
	}
	t.bodies.AddChanges(&t.out.Changes, q.request, queuedState, t.channelName(to), q.id)
}

func (t *tracer) requestRetried(to kafka.BrokerID, q queuedRequest) {
	if !t.enabled() {
		return
	}
	t.out.Add(request.DocumentChanges(q.request, queuedState, t.channelName(to), q.id))
	t.emit(env.RequestDrop, brokerEntity(to), "channel.retry",
		env.Arg("broker", env.Int(to)),
		env.Arg("id", q.id),
		env.Arg("request", q.request.Kind()),
		env.Arg("backoffMs", env.Int(retryBackoffMS)))
}

// queuedState is the state document's label for a request that is waiting in a channel.
const queuedState = "queued"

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
	if t.enabled() {
		b.untraced.add(pendingRequest{kind, to})
	}
}

func (t *tracer) batchUpdated(b *requestBatch)     { t.emitBatch(b, "batch.add") }
func (t *tracer) leadershipStored(b *requestBatch) { t.emitBatch(b, "psm.stored") }

// emitBatch emits one event for the changed requests of b and any other buffered changes.
func (t *tracer) emitBatch(b *requestBatch, key string) {
	if !t.enabled() {
		return
	}
	var metadata []any // shared by all recipients
	for _, r := range slices.SortedFunc(maps.Keys(b.untraced), comparePendingRequests) {
		var names []any
		switch r.kind {
		case leaderAndIsrKind:
			names = b.leaderAndIsr[r.to].names()
		case stopReplicaKind:
			names = b.stopReplica[r.to].names()
		case updateMetadataKind:
			if metadata == nil {
				metadata = b.metadata.names()
			}
			names = metadata
		}
		t.set(names, t.pendingPath(b, r.kind, r.to)...)
	}
	clear(b.untraced)
	t.emitIfChanged(b.owner, key, env.Arg("machine", b.owner))
}

// names returns the sorted partition names as a state document value.
func (m *partitionMap[E]) names() []any { return partitionNames(sortedPartitions(m.entries)) }

func (t *tracer) pendingPath(b *requestBatch, kind string, to kafka.BrokerID) env.Path {
	return env.NewPath("batch", t.id, b.owner, kind, to.String())
}

func (t *tracer) unsetPendingRequest(b *requestBatch, kind string, to kafka.BrokerID) {
	t.unset(t.pendingPath(b, kind, to)...)
}

func (t *tracer) requestDropped(b *requestBatch, kind string, to kafka.BrokerID, live bool) {
	key := "batch.notLive"
	if live {
		key = "batch.noChannel"
	}
	t.unsetPendingRequest(b, kind, to)
	t.emitDecision(env.RequestDrop, brokerEntity(to), key,
		[]env.Path{t.pendingPath(b, kind, to)},
		env.Arg("broker", env.Int(to)),
		env.Arg("request", kind),
		env.Arg("machine", b.owner))
}

func (t *tracer) requestQueued(b *requestBatch, kind string, to kafka.BrokerID, id string) {
	t.emitDecision(env.RequestBatch, brokerEntity(to), "batch.send",
		[]env.Path{t.pendingPath(b, kind, to), env.NewPath("ctx", t.id, "liveBrokerEpochs", to.String())},
		env.Arg("broker", env.Int(to)),
		env.Arg("request", kind),
		env.Arg("id", id),
		env.Arg("machine", b.owner))
}
