package diagram

// This file recovers ZooKeeper's messages from a trace. A request leaves at the first cause of the event
// in which the server applies it. A reply leaves at that event, and another reports its arrival or loss.

import (
	"cmp"
	"slices"
	"strconv"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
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
	reaction    int         // the first event of the client that follows from the reply, or 0
	owner       state.Owner // the part of a controller that made the request, if any
	queuesEvent bool        // whether a watch event reached a controller's queue
}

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
		x.watches[e.Path] = append(x.watches[e.Path], event)
		call := zooKeeperCall{operation: e.Type.String(), znode: e.Path, paths: []string{e.Path}}
		x.addReply(event, "watch", e.Client, &exchange{verb: "watch", zooKeeperCall: call})
	case events.WatchSet:
		x.watches[e.Path] = append(x.watches[e.Path], event)
		if response := x.fromZooKeeper[firstCause(event)]; response != nil {
			response.setsWatch = true
		}
	case events.ZkMessageDelivered:
		x.endReply(firstCause(event), event, false)
	case events.ZkMessageLost:
		x.endReply(firstCause(event), event, true)
	case events.ZkResponseLost:
		for _, cause := range event.Causes {
			x.endReply(cause, event, true)
		}
	default:
		x.addReaction(event)
	}
}

// endReply records that the reply which an event has sent, if any, arrives or is lost at a later one.
func (x *indexer) endReply(sent int, end *trace.Event, lost bool) {
	if reply := x.fromZooKeeper[sent]; reply != nil && reply.arrives == never {
		reply.arrives, reply.lost = end.Index, lost
	}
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
	call.result = readZnode(x.doc, call.znode)
	call.result.unknown = state.LaggingServers.Has(x.doc, strconv.Itoa(server))
	call.result.exists = made.Code == zk.OK
	if list, ok := event.Data.(events.ZkGetChildren); ok {
		call.result.children = list.Children
	}

	sent := firstCause(event)
	if previous := x.fromZooKeeper[sent]; previous != nil && previous.to == client {
		previous.reaction = cmp.Or(previous.reaction, event.Index)
		sent = min(previous.arrives, event.Index-1)
	}
	request := &transfer{
		kind: "request", from: client, to: zooKeeperProcess,
		queued: sent, sent: sent, arrives: event.Index, exchange: call,
	}
	x.addTransfer(request)
	x.addReply(event, "response", client, call)
	if x.isLive {
		x.retimeLiveCall(request)
	}
	if op == zk.Delete && isNotification(call.znode) {
		x.purges[client] = append(x.purges[client], request)
	}
	if n := x.notificationsByPath[call.znode]; n != nil && op == zk.Get && n.deleted == never {
		n.readers = append(n.readers, client)
	}
	if made.Owner == state.OwnedByController && (op == zk.Children || znodeFamily(call.znode) == "brokers") {
		x.cacheReads[client] = append(x.cacheReads[client], x.fromZooKeeper[event.Index])
	}
}

// retimeLiveCall allows for a real-time trace, which records a call when its response arrives. A
// write that lost a race reached ZooKeeper along with the winner.
func (x *indexer) retimeLiveCall(request *transfer) {
	winner := x.znodeWrites[request.znode].latest(request.arrives).Index
	if request.failure != "" && winner > request.sent {
		request.arrives = winner
	}
}

// addOutsideWrite adds a request that a real-time trace knows only by its effect.
func (x *indexer) addOutsideWrite(event *trace.Event, client string, op zk.Kind) {
	znode := event.Entity
	call := zooKeeperCall{operation: op.String(), znode: znode, paths: []string{znode}, result: readZnode(x.doc, znode)}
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
	if x.isLive { // the client has recorded it
		reply.arrives = event.Index
	}
	x.addTransfer(reply)
	x.fromZooKeeper[event.Index] = reply
}

// addReaction notes that an event follows from the replies to its process that are among its causes.
func (x *indexer) addReaction(event *trace.Event) {
	for _, cause := range event.Causes {
		// A write is also a cause of the decisions that depend on the znode, whether or not it was answered.
		reply := x.fromZooKeeper[cause]
		if reply == nil || reply.to != event.Process() || reply.lost || reply.arrives == never {
			continue
		}
		reply.queuesEvent = reply.queuesEvent || reply.kind == "watch" && events.Is[events.EventQueued](event.Data)
		reply.reaction = cmp.Or(reply.reaction, event.Index)
	}
}
