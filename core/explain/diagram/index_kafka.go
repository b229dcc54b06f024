package diagram

// This file recovers Kafka's requests and responses from a trace.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// kafkaCall describes a Kafka request.
type kafkaCall struct {
	body                         state.Record
	decoded                      *request.Summary // set on first use
	controllerEpoch, brokerEpoch string
	// ignored holds the partitions of a LeaderAndIsr whose leader epoch the receiver already had.
	// The controller routinely sends such duplicates after a broker failure.
	ignored map[string]bool
	// sameLeader holds the partitions of a LeaderAndIsr whose leader the receiver already knew.
	sameLeader map[string]bool
	// remaining counts the partitions that a broker still leads after a ControlledShutdown.
	remaining int
	// fetched counts the records that a follower appended from the response to a Fetch.
	fetched int64
	// truncatedTo is the offset to which the response to a Fetch made the follower truncate, or "".
	truncatedTo string
}

// summary returns what the request is about. Most requests are never drawn, so it is decoded late.
func (c *kafkaCall) summary() *request.Summary {
	if c.decoded == nil {
		c.decoded = new(request.Summarize(c.body))
	}
	return c.decoded
}

// entries returns what the request says about each of its partitions.
func (c *kafkaCall) entries() []entry { return c.summary().Partitions }

type entry = request.PartitionSummary

func (c *kafkaCall) isDuplicate() bool {
	return len(c.ignored) > 0 && len(c.ignored) == len(c.entries())
}

type requestKey struct{ channel, id string }

// trackRequest handles a request that enters or leaves the state document.
func (x *indexer) trackRequest(event *trace.Event, key requestKey, added bool) {
	if !added {
		if call := x.requests[key]; call != nil && call.arrives == never {
			call.arrives, call.lost = event.Index, true
		}
		delete(x.requests, key)
		return
	}
	path := state.Request(key.channel, key.id)
	channel := view.ChannelRoute(key.channel)
	from, to := channel.Process, channel.Peer
	outside := from == remote.Client
	if !isBrokerID(from) {
		from = operatorProcess
	}
	call := &transfer{
		kind: "request", from: from, to: to, queued: event.Index, sent: event.Index, arrives: never,
		exchange: &exchange{verb: path.API().Get(x.doc), outside: outside, kafkaCall: kafkaCall{
			body:            path.Body().Get(x.doc),
			controllerEpoch: plain(path.ControllerEpoch().Get(x.doc)),
			brokerEpoch:     plain(path.BrokerEpoch().Get(x.doc)),
		}},
	}
	x.requests[key] = call
	x.addTransfer(call)
	if path.State().Get(x.doc) == state.RequestDelivered { // the sender's side is not in the trace
		x.deliverRequest(event, call)
	}
}

func (x *indexer) addKafkaEvent(event *trace.Event) {
	_, id, _ := strings.Cut(event.Entity, " ")
	call := x.requests[requestKey{event.Thread, id}]
	if call == nil {
		x.addVerdict(event)
		return
	}
	switch e := event.Data.(type) {
	case events.RequestSent, events.ControlRequestSent:
		call.sent = event.Index
	case events.RequestDelivered, events.ControlRequestDelivered:
		x.deliverRequest(event, call)
	case events.RequestLost, events.ConnectionRefused:
		call.arrives, call.lost = event.Index, true
	case events.RequestCompleted:
		x.addResponse(event, e, call)
	}
}

func (x *indexer) deliverRequest(event *trace.Event, call *transfer) {
	if call.arrives != never { // the script duplicated it
		call = &transfer{
			kind: "request", from: call.from, to: call.to, queued: call.arrives, sent: call.arrives,
			exchange: new(*call.exchange),
		}
		x.addTransfer(call)
	}
	call.arrives = event.Index
	x.handling[call.to] = call
	if call.verb != request.LeaderAndIsrAPI {
		return
	}
	call.ignored, call.sameLeader = map[string]bool{}, map[string]bool{}
	for _, entry := range call.entries() {
		known, ok := state.Broker(call.to).Replica(entry.Partition).Leader().Lookup(x.doc)
		call.sameLeader[entry.Partition] = ok && known == entry.Leader
	}
}

// addVerdict records the results that a response's top-level error code does not report.
func (x *indexer) addVerdict(event *trace.Event) {
	isFetch := func() bool {
		return x.answered != nil && x.answered.verb == request.FetchAPI && x.answered.to == event.Process()
	}
	switch e := event.Data.(type) {
	case events.AdminResponseReceived:
		if x.answered != nil && x.answered.arrives == firstCause(event) {
			x.answered.fail(e.Error)
		}
	case events.RecordsFailed:
		if x.answered != nil && x.answered.arrives == firstCause(event) {
			x.answered.fail(e.Error)
		}
	case events.FetchApplied:
		if isFetch() {
			x.answered.fetched += e.LogEndOffset - e.From
		}
	case events.LogTruncated:
		if isFetch() {
			x.answered.truncatedTo = plain(e.LogEndOffset)
		}
	case events.LeaderAndIsrRejected:
		x.addRejection(event, e.LeaderEpoch == e.CurrentEpoch, e.Error)
	case events.StopReplicaRejected:
		x.addRejection(event, e.LeaderEpoch == e.CurrentEpoch, e.Error)
	}
}

// addRejection records that a broker has ignored one partition of the request that it is handling.
func (x *indexer) addRejection(event *trace.Event, sameEpoch bool, code kafka.Error) {
	switch call := x.handling[event.Process()]; {
	case call == nil:
	case call.ignored != nil && sameEpoch && code == kafka.STALE_CONTROLLER_EPOCH:
		call.ignored[event.Entity] = true
	case call.ignored != nil, call.verb == request.StopReplicaAPI:
		call.fail(code.Error())
	}
}

func (e *exchange) fail(code string) {
	if code != kafka.NONE.Error() && e.failure == "" {
		e.failure = code
	}
}

func (x *indexer) addResponse(event *trace.Event, completed events.RequestCompleted, call *transfer) {
	if call.lost || completed.ConnectionFailed {
		return
	}
	if call.arrives == never { // the receiver's side is not in the trace
		call.arrives = event.Index
	}
	call.fail(completed.Error)
	sent := max(firstCause(event), call.arrives)
	switch reply := eventLog(x.trace.Events).latest(sent).Data.(type) {
	case events.ControlledShutdownAnswered:
		call.remaining = len(reply.Remaining)
	case events.AlterIsrAnswered:
		for _, partition := range slices.Sorted(maps.Keys(reply.Partitions)) {
			call.fail(reply.Partitions[partition].Error())
		}
	}
	response := &transfer{
		kind: "response", from: call.to, to: call.from,
		queued: sent, sent: sent, arrives: event.Index, exchange: call.exchange,
	}
	isRunning := view.IsUp(x.doc, response.to) || remote.IsBroker(x.doc, response.to)
	response.lost = response.to != operatorProcess && !isRunning
	x.answered = response
	x.addTransfer(response)
}
