package diagram

// This file recovers ZooKeeper's messages from a trace. The trace records only the moment at which
// the server applies a request or fires a watch, so the client's side is inferred: a request leaves
// at its first cause, and a reply arrives when the client reacts or else one millisecond later.

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// epochCheckFailed is the failure of a multi whose check of /controller_epoch was rejected.
const epochCheckFailed = "epochCheck"

// zooKeeperCall describes a ZooKeeper request or watch event.
type zooKeeperCall struct {
	operation string   // such as "create", "children" or "NodeDeleted"
	znode     string   // the path of the main operation
	prefix    string   // the requested path, if ZooKeeper appended a sequence number
	paths     []string // every path that a selector can match
	result    znodeValue
	setsWatch bool
	handled   bool // whether the client reacted
}

type clientZnode struct{ client, znode string }

func (x *indexer) addZooKeeperEvent(event *trace.Event) {
	client := plain(event.Arg("client"))
	switch event.Msg {
	case "zk.get", "zk.exists", "zk.children", "zk.sync", "zk.check":
		x.addCall(event, client, "read")
	case "zk.create", "zk.set", "zk.delete", "zk.multi":
		x.addCall(event, client, "write")
	case "outside.create", "outside.set", "outside.delete":
		x.addOutsideWrite(event, operatorProcess, strings.TrimPrefix(event.Msg, "outside."))
	case "outside.claim":
		x.addOutsideWrite(event, plain(event.Arg("broker")), "create")
	case "zk.watch.fire":
		znode := plain(event.Arg("path"))
		call := zooKeeperCall{operation: plain(event.Arg("event")), znode: znode, paths: []string{znode}}
		x.addReply(event, "watch", client, &exchange{verb: "watch", zooKeeperCall: call})
	case "zk.watch.arm":
		if response := x.fromZooKeeper[firstCause(event)]; response != nil {
			response.setsWatch = true
		}
	case "world.reply-lost":
		if response := x.lastResponses[clientZnode{client, plain(event.Arg("path"))}]; response != nil {
			response.arrives, response.lost = event.Index, true
		}
	case "zk.session.cut", "zk.session.expire":
		for _, reply := range x.undelivered[client] {
			if reply.arrives == never || !remote.IsLive(x.doc) {
				reply.arrives, reply.lost = event.Index, true
			}
		}
		delete(x.undelivered, client)
	default:
		x.addReaction(event)
	}
}

// firstCause returns the index of an event's direct cause, or else of the previous event.
func firstCause(event *trace.Event) int {
	if len(event.Causes) == 0 {
		return event.Index - 1
	}
	return max(-1, min(event.Causes[0], event.Index-1))
}

func (x *indexer) addCall(event *trace.Event, client, verb string) {
	call := &exchange{verb: verb}
	call.operation = strings.TrimPrefix(event.Msg, "zk.")
	call.znode = cmp.Or(plain(event.Arg("created")), plain(event.Arg("path")))
	if requested := plain(event.Arg("path")); requested != call.znode {
		call.prefix = requested
	}
	call.paths = []string{call.znode}
	code := plain(event.Arg("code"))
	if code != "OK" && (verb == "write" || code != "NONODE") {
		call.failure = code
	}
	call.nameMulti(plainAll(as[[]any](event.Arg("ops"))))

	// The trace does not say what data a lagging server returned.
	server := plain(x.doc.Get("session", event.IDs.Session, "server"))
	call.result = x.readZnode(call.znode)
	call.result.unknown = x.doc.Has("hold", "zk.server."+server)
	call.result.exists = code == "OK"
	call.result.children = plainAll(as[[]any](event.Arg("children")))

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
	x.transfers = append(x.transfers, request)
	x.addReply(event, "response", client, call)
	if remote.IsLive(x.doc) {
		x.retimeLiveCall(request, x.fromZooKeeper[event.Index])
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
func (x *indexer) addOutsideWrite(event *trace.Event, client, operation string) {
	znode := plain(event.Arg("path"))
	call := zooKeeperCall{operation: operation, znode: znode, paths: []string{znode}, result: x.readZnode(znode)}
	x.transfers = append(x.transfers, &transfer{
		kind: "request", from: client, to: zooKeeperProcess,
		queued: event.Index, sent: event.Index, arrives: event.Index,
		exchange: &exchange{verb: "write", outside: client == operatorProcess, zooKeeperCall: call},
	})
}

// nameMulti names a multi after its first write, given outcomes such as "create /controller OK".
func (e *exchange) nameMulti(outcomes []string) {
	for _, outcome := range slices.Backward(outcomes) {
		words := strings.Fields(outcome)
		switch {
		case len(words) != 3:
		case words[0] != "check":
			e.operation, e.znode = words[0], words[1]
			e.paths = append(e.paths, e.znode)
		case words[1] == zkdata.ControllerEpochPath && words[2] == "BADVERSION":
			e.failure = epochCheckFailed
			e.paths = append(e.paths, words[1])
		}
	}
}

func (x *indexer) addReply(event *trace.Event, kind, client string, call *exchange) {
	reply := &transfer{
		kind: kind, from: zooKeeperProcess, to: client,
		queued: event.Index, sent: event.Index, arrives: never, exchange: call,
	}
	x.transfers = append(x.transfers, reply)
	x.fromZooKeeper[event.Index] = reply
	x.undelivered[client] = append(x.undelivered[client], reply)
}

// addReaction moves the arrival of a reply to the first event of its client that it caused.
func (x *indexer) addReaction(event *trace.Event) {
	for _, cause := range event.Causes {
		reply := x.fromZooKeeper[cause]
		if reply == nil || reply.handled || reply.to != processOf(event) {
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
	if isCommand(next) || next.TimeMS > x.timeAt(previous)+1 {
		x.deliverAll(previous, next.TimeMS)
	} else {
		x.deliverAll(next.Index, next.TimeMS)
	}
}

// deliverAll delivers, at the given event, the replies sent before a time, unless they are held.
func (x *indexer) deliverAll(event int, beforeMS int64) {
	for client, replies := range x.undelivered { // clients are independent, so order is irrelevant
		if x.repliesHeld(client) {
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

func (x *indexer) repliesHeld(client string) bool {
	return x.doc.Has("hold", client) || x.doc.Has("hold", "client."+client)
}

// assumeArrivals lets the replies that are on their way arrive at the end of the trace.
func (x *indexer) assumeArrivals() {
	for client, replies := range x.undelivered { // order is irrelevant
		for _, reply := range replies {
			if reply.arrives == never && !x.repliesHeld(client) {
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
