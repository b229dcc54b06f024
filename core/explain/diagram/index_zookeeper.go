package diagram

// This file recovers ZooKeeper's messages from a trace. The trace records only the moment at which
// the server applies a request or fires a watch, so the client's side is inferred: a request leaves
// at its first cause, and a reply arrives when the client reacts or else one millisecond later.

import (
	"cmp"
	"slices"
	"strconv"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// epochCheckFailed is the failure of a multi whose check of /controller_epoch was rejected.
const epochCheckFailed = "epochCheck"

// zooKeeperCall describes a ZooKeeper request or watch event.
type zooKeeperCall struct {
	operation   string   // such as "create", "children" or "NodeDeleted"
	znode       string   // the path of the main operation
	prefix      string   // the requested path, if ZooKeeper appended a sequence number
	paths       []string // every path that a selector can match
	result      znodeValue
	setsWatch   bool
	handled     bool        // whether the client reacted
	owner       state.Owner // the part of a controller that made the request, if any
	queuesEvent bool        // whether a watch event reached a controller's queue
}

type clientZnode struct{ client, znode string }

func (x *indexer) addZooKeeperEvent(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.ZkRequest:
		x.addCall(event, e)
	case events.RemoteCreate:
		x.addOutsideWrite(event, operatorProcess, zk.Create)
	case events.RemoteSetData:
		x.addOutsideWrite(event, operatorProcess, zk.Set)
	case events.RemoteDelete:
		x.addOutsideWrite(event, operatorProcess, zk.Delete)
	case events.RemoteEphemeralCreated:
		x.addOutsideWrite(event, e.Broker, zk.Create)
	case events.WatchFired:
		call := zooKeeperCall{operation: e.Type.String(), znode: e.Path, paths: []string{e.Path}}
		x.addReply(event, "watch", e.Client, &exchange{verb: "watch", zooKeeperCall: call})
	case events.WatchSet:
		if response := x.fromZooKeeper[firstCause(event)]; response != nil {
			response.setsWatch = true
		}
	case events.ZkResponseLost:
		if response := x.lastResponses[clientZnode{e.Client, e.Path}]; response != nil {
			response.arrives, response.lost = event.Index, true
		}
	case events.SessionDisconnected:
		x.loseReplies(event, e.Client)
	case events.SessionExpired:
		x.loseReplies(event, e.Client)
	default:
		x.addReaction(event)
	}
}

// loseReplies marks the replies that are on their way to a client as lost with its connection.
func (x *indexer) loseReplies(event *trace.Event, client string) {
	for _, reply := range x.undelivered[client] {
		if reply.arrives == never || !remote.IsLive(x.doc) {
			reply.arrives, reply.lost = event.Index, true
		}
	}
	delete(x.undelivered, client)
}

// firstCause returns the index of an event's direct cause, or else of the previous event.
func firstCause(event *trace.Event) int {
	if len(event.Causes) == 0 {
		return event.Index - 1
	}
	return max(-1, min(event.Causes[0], event.Index-1))
}

func (x *indexer) addCall(event *trace.Event, e events.ZkRequest) {
	op, made := e.Op(), e.Call()
	client, call := made.Client, &exchange{verb: "read"}
	if op.IsWrite() {
		call.verb = "write"
	}
	call.operation, call.znode, call.owner = op.String(), made.Path, made.Owner
	if create, ok := event.Data.(events.ZkCreate); ok && cmp.Or(create.Created, made.Path) != made.Path {
		call.znode, call.prefix = create.Created, made.Path
	}
	call.paths = []string{call.znode}
	if made.Code != zk.OK && (op.IsWrite() || made.Code != zk.NoNode) {
		call.failure = made.Code.Error()
	}
	if multi, ok := event.Data.(events.ZkMulti); ok {
		call.nameMulti(multi.Ops)
	}

	// The trace does not say what data a lagging server returned.
	server := state.Session(event.IDs.Session).Server().Get(x.doc)
	call.result = x.readZnode(call.znode)
	call.result.unknown = state.LaggingServers.Has(x.doc, strconv.Itoa(server))
	call.result.exists = made.Code == zk.OK
	if list, ok := event.Data.(events.ZkGetChildren); ok {
		call.result.children = list.Children
	}

	sent := firstCause(event)
	if previous := x.fromZooKeeper[sent]; previous != nil && previous.to == client {
		previous.handled = true
		previous.arrives = min(previous.arrives, event.Index-1)
		sent = previous.arrives
	}
	request := &transfer{
		kind: "request", from: client, to: zooKeeperProcess,
		queued: sent, sent: sent, arrives: event.Index, exchange: call,
	}
	x.addTransfer(request)
	x.addReply(event, "response", client, call)
	if remote.IsLive(x.doc) {
		x.retimeLiveCall(request, x.fromZooKeeper[event.Index])
	}
	if made.Owner == state.OwnedByController && (op == zk.Children || znodeFamily(call.znode) == "brokers") {
		x.cacheReads[client] = append(x.cacheReads[client], x.fromZooKeeper[event.Index])
	}
	for _, znode := range call.paths {
		x.lastResponses[clientZnode{client, znode}] = x.fromZooKeeper[event.Index]
	}
}

// retimeLiveCall allows for a real-time trace, which records a call when its response arrives. A
// write that lost a race reached ZooKeeper along with the winner.
func (x *indexer) retimeLiveCall(request, response *transfer) {
	response.arrives, response.handled = response.sent, true
	winner := x.znodeWrites[request.znode].latest(response.sent).Index
	if request.failure != "" && winner > request.sent {
		request.arrives = winner
	}
}

// addOutsideWrite adds a request that a real-time trace knows only by its effect.
func (x *indexer) addOutsideWrite(event *trace.Event, client string, op zk.Kind) {
	znode := event.Entity
	call := zooKeeperCall{operation: op.String(), znode: znode, paths: []string{znode}, result: x.readZnode(znode)}
	x.addTransfer(&transfer{
		kind: "request", from: client, to: zooKeeperProcess,
		queued: event.Index, sent: event.Index, arrives: event.Index,
		exchange: &exchange{verb: "write", outside: client == operatorProcess, zooKeeperCall: call},
	})
}

// nameMulti names a multi after its first write.
func (e *exchange) nameMulti(outcomes []zk.Outcome) {
	for _, outcome := range slices.Backward(outcomes) {
		switch {
		case outcome.Kind != zk.Check:
			e.operation, e.znode = outcome.Kind.String(), outcome.Path
			e.paths = append(e.paths, e.znode)
		case outcome.Path == zkdata.ControllerEpochPath && outcome.Code == zk.BadVersion:
			e.failure = epochCheckFailed
			e.paths = append(e.paths, outcome.Path)
		}
	}
}

func (x *indexer) addReply(event *trace.Event, kind, client string, call *exchange) {
	reply := &transfer{
		kind: kind, from: zooKeeperProcess, to: client,
		queued: event.Index, sent: event.Index, arrives: never, exchange: call,
	}
	x.addTransfer(reply)
	x.fromZooKeeper[event.Index] = reply
	x.undelivered[client] = append(x.undelivered[client], reply)
}

// addReaction moves the arrival of a reply to the first event of its client that it caused.
func (x *indexer) addReaction(event *trace.Event) {
	for _, cause := range event.Causes {
		reply := x.fromZooKeeper[cause]
		if reply == nil || reply.to != event.Process() {
			continue
		}
		reply.queuesEvent = reply.queuesEvent || reply.kind == "watch" && events.Is[events.EventQueued](event.Data)
		if reply.handled {
			continue
		}
		// A write is also a cause of much later decisions that depend on the znode.
		if reply.kind == "watch" || reply.arrives == never || !reply.lost && event.TimeMS == x.timeAt(reply.arrives) {
			reply.arrives, reply.handled, reply.lost = event.Index, true, false
		}
	}
}

// deliverDue delivers the replies that were sent in an earlier millisecond than the next event.
func (x *indexer) deliverDue(next *trace.Event) {
	previous := next.Index - 1
	if next.IsCommand() || next.TimeMS > x.timeAt(previous)+1 {
		x.deliverAll(previous, next.TimeMS)
	} else {
		x.deliverAll(next.Index, next.TimeMS)
	}
}

// deliverAll delivers, at the given event, the replies sent before a time, unless they are held.
func (x *indexer) deliverAll(event int, beforeMS int64) {
	for client, replies := range x.undelivered { // clients are independent, so order is irrelevant
		if view.AreRepliesHeld(x.doc, client) {
			continue
		}
		for len(replies) > 0 && x.timeAt(replies[0].sent) < beforeMS {
			replies[0].arrives = min(replies[0].arrives, event)
			replies = replies[1:]
		}
		if x.undelivered[client] = replies; len(replies) == 0 {
			delete(x.undelivered, client)
		}
	}
}

// assumeArrivals lets the replies that are on their way arrive at the end of the trace.
func (x *indexer) assumeArrivals() {
	for client, replies := range x.undelivered { // order is irrelevant
		for _, reply := range replies {
			if reply.arrives == never && !view.AreRepliesHeld(x.doc, client) {
				reply.arrives = x.indexed - 1
				x.assumed = append(x.assumed, reply)
			}
		}
	}
}

// retractArrivals undoes assumeArrivals, because further events show what really happens.
func (x *indexer) retractArrivals() {
	for _, reply := range x.assumed {
		reply.arrives = never
	}
	x.assumed = nil
}
