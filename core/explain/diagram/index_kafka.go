package diagram

// This file recovers Kafka's requests and responses from a trace.

import (
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// kafkaCall describes a Kafka request.
type kafkaCall struct {
	body                         env.Record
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

// entries returns the per-partition records of the request.
func (c *kafkaCall) entries() []any { return as[[]any](c.body.Get("partitions")) }

func (c *kafkaCall) isDuplicate() bool {
	return len(c.ignored) > 0 && len(c.ignored) == len(c.entries())
}

// entryField returns a field of a per-partition record.
func entryField(entry any, name string) any { return as[env.Record](entry).Get(name) }

type requestKey struct{ channel, id string }

// trackRequest handles a request that enters or leaves the state document.
func (x *indexer) trackRequest(event *trace.Event, key requestKey, added bool) {
	if !added {
		if request := x.requests[key]; request != nil && request.arrives == never {
			request.arrives, request.lost = event.Index, true
		}
		delete(x.requests, key)
		return
	}
	field := func(name string) any { return x.doc.Get("lane", key.channel, key.id, name) }
	from, to, _ := strings.Cut(key.channel, ">")
	outside := from == remote.Client
	if !isBrokerID(from) {
		from = operatorProcess
	}
	request := &transfer{
		kind: "request", from: from, to: to, queued: event.Index, sent: event.Index, arrives: never,
		exchange: &exchange{verb: plain(field("kind")), outside: outside, kafkaCall: kafkaCall{
			body:            as[env.Record](field("body")),
			controllerEpoch: plain(field("controllerEpoch")),
			brokerEpoch:     plain(field("brokerEpoch")),
		}},
	}
	x.requests[key] = request
	x.transfers = append(x.transfers, request)
	if field("state") == "waiting" { // the sender's side is not in the trace
		x.deliverRequest(event, request)
	}
}

func (x *indexer) addKafkaEvent(event *trace.Event) {
	_, id, _ := strings.Cut(event.Entity, " ")
	request := x.requests[requestKey{event.Thread, id}]
	if request == nil {
		x.addVerdict(event)
		return
	}
	switch event.Kind {
	case env.RequestSend:
		request.sent = event.Index
	case env.RequestDeliver:
		x.deliverRequest(event, request)
	case env.RequestDrop:
		request.arrives, request.lost = event.Index, true
	case env.Response:
		x.addResponse(event, request)
	}
}

func (x *indexer) deliverRequest(event *trace.Event, request *transfer) {
	if request.arrives != never { // the script duplicated it
		request = &transfer{
			kind: "request", from: request.from, to: request.to, queued: request.arrives, sent: request.arrives,
			exchange: new(*request.exchange),
		}
		x.transfers = append(x.transfers, request)
	}
	request.arrives = event.Index
	x.handling[request.to] = request
	if request.verb != "LeaderAndIsr" {
		return
	}
	request.ignored, request.sameLeader = map[string]bool{}, map[string]bool{}
	for _, entry := range request.entries() {
		partition := plain(entryField(entry, "partition"))
		known := x.doc.Get("broker", request.to, "replica", partition, "leader")
		request.sameLeader[partition] = plain(known) == plain(entryField(entry, "leader"))
	}
}

// addVerdict records the results that a response's top-level error code does not report.
func (x *indexer) addVerdict(event *trace.Event) {
	switch event.Msg {
	case "admin.answer":
		if x.answered != nil && x.answered.arrives == firstCause(event) {
			x.answered.fail(event.Arg("result"))
		}
	case "broker.fetched":
		if x.answered != nil && x.answered.verb == "Fetch" && x.answered.to == processOf(event) {
			x.answered.fetched += as[int64](event.Arg("leo")) - as[int64](event.Arg("from"))
		}
	case "broker.truncated":
		if x.answered != nil && x.answered.verb == "Fetch" && x.answered.to == processOf(event) {
			x.answered.truncatedTo = plain(event.Arg("leo"))
		}
	case "broker.refuse", "broker.stopRefused":
		request := x.handling[processOf(event)]
		if request == nil {
			return
		}
		if request.ignored != nil && plain(event.Arg("leaderEpoch")) == plain(event.Arg("own")) {
			request.ignored[event.Entity] = true
		} else if request.ignored != nil || request.verb == "StopReplica" {
			request.fail(event.Arg("error"))
		}
	}
}

func (e *exchange) fail(code any) {
	if code := plain(code); code != "NONE" && e.failure == "" {
		e.failure = code
	}
}

func (x *indexer) addResponse(event *trace.Event, request *transfer) {
	code := plain(event.Arg("error"))
	if request.lost || code != strings.ToUpper(code) { // a connection error is not a response
		return
	}
	if request.arrives == never { // the receiver's side is not in the trace
		request.arrives = event.Index
	}
	request.fail(code)
	sent := max(firstCause(event), request.arrives)
	switch reply := eventLog(x.trace.Events).latest(sent); reply.Msg {
	case "shutdown.reply":
		request.remaining = len(as[[]any](reply.Arg("remaining")))
	case "alterIsr.reply":
		for _, verdict := range as[env.Record](reply.Arg("partitions")) {
			request.fail(verdict.Value)
		}
	}
	response := &transfer{
		kind: "response", from: request.to, to: request.from,
		queued: sent, sent: sent, arrives: event.Index, exchange: request.exchange,
	}
	response.lost = response.to != operatorProcess && !x.isUp(response.to) && !remote.IsBroker(x.doc, response.to)
	x.answered = response
	x.transfers = append(x.transfers, response)
}
