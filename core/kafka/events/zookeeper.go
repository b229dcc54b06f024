package events

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// This file declares the events of ZooKeeper: requests, watches and sessions. The entity is the znode
// path or, for a session, "session CLIENT".

// ZkCreate reports that ZooKeeper has handled a request to create a znode.
//
// Kafka: ZooKeeperClient.send
type ZkCreate struct {
	event
	ZkCall
	Created string `json:",omitempty"` // the full name of the new znode
}

// ZkDelete reports that ZooKeeper has handled a request to delete a znode.
//
// Kafka: ZooKeeperClient.send
type ZkDelete struct {
	event
	ZkCall
}

// ZkSetData reports that ZooKeeper has handled a request to write a znode.
//
// Kafka: ZooKeeperClient.send
type ZkSetData struct {
	event
	ZkCall
}

// ZkMulti reports that ZooKeeper has handled a transaction of several operations.
//
// Kafka: KafkaZkClient.retryRequestsUntilConnected
type ZkMulti struct {
	event
	ZkCall
	Ops []zk.Outcome // such as "create /controller OK"
}

// ZkExists reports that ZooKeeper has handled a check of whether a znode exists.
//
// Kafka: ZooKeeperClient.send
type ZkExists struct {
	event
	ZkCall
}

// ZkGetData reports that ZooKeeper has handled a request to read a znode.
//
// Kafka: ZooKeeperClient.send
type ZkGetData struct {
	event
	ZkCall
}

// ZkGetChildren reports that ZooKeeper has handled a request to list a znode's children.
//
// Kafka: ZooKeeperClient.send
type ZkGetChildren struct {
	event
	ZkCall
	Children []string
}

// ZkCheck reports that ZooKeeper has handled a check of a znode's version.
//
// Kafka: ZooKeeperClient.send
type ZkCheck struct {
	event
	ZkCall
}

// ZkSync reports that a ZooKeeper server has caught up with the leader at a client's request.
type ZkSync struct {
	event
	ZkCall
}

// ZkMessageDelivered reports that a response or watch event has reached its client. Its first cause is
// the event that sent it. A real-time cluster has none, because it records both only when they arrive.
type ZkMessageDelivered struct {
	event
	Client      string
	Description string // such as "get /controller OK"
}

// ZkMessageLost reports that a response or watch event was still on its way when the client's
// connection ended. Its first cause is the event that sent it.
type ZkMessageLost struct {
	event
	Client      string
	Description string
}

// ZkResponseLost reports that a client's connection broke after its request was handled and before the
// response arrived. The request is one of its causes.
type ZkResponseLost struct {
	event
	Client string
	Path   string
}

// WatchSet reports that a read has set a one-time watch.
//
// Kafka: ZooKeeperClient.shouldWatch
type WatchSet struct {
	event
	Client string
	Path   string
	Kind   zk.WatchKind
}

// WatchFired reports that a change has triggered and removed a watch.
//
// Kafka: ZooKeeperClientWatcher.process
type WatchFired struct {
	event
	Client string
	Type   zk.EventType
	Path   string
}

// ChangeMissed reports that a znode changed while a client had a handler for it but no watch.
type ChangeMissed struct {
	event
	Client string
	Path   string
	Kind   zk.WatchKind
}

// SessionOpened reports that ZooKeeper has opened a session.
//
// Kafka: ZooKeeperClient
type SessionOpened struct {
	event
	Client    string
	TimeoutMS int32
}

// SessionClosed reports that a client has closed its session, which deletes its ephemeral znodes.
//
// Kafka: ZooKeeperClient.close
type SessionClosed struct {
	event
	Client string
}

// SessionExpired reports that ZooKeeper has expired a session and deleted its ephemeral znodes.
type SessionExpired struct {
	event
	Client string
}

// SessionExpiryReceived reports that a client has learned that its session expired.
//
// Kafka: ZooKeeperClient.reinitialize
type SessionExpiryReceived struct {
	event
	Client string
}

// SessionDisconnected reports that a client has lost its connection to ZooKeeper.
type SessionDisconnected struct {
	event
	Client string
}

// SessionReconnected reports that a client has reconnected with the same session.
type SessionReconnected struct {
	event
	Client string
}

// HeartbeatsStopped reports that a client has stopped sending heartbeats, so its session starts to
// time out.
type HeartbeatsStopped struct {
	event
	Client string
}

// HeartbeatsResumed reports that a client has resumed its heartbeats before its session timed out.
type HeartbeatsResumed struct {
	event
	Client string
}

// SessionTimeoutSuspended reports that a session has stopped timing out because ZooKeeper has no
// quorum.
type SessionTimeoutSuspended struct {
	event
	Client string
}

// ZkCall holds what the events for ZooKeeper requests have in common.
type ZkCall struct {
	Client string // a broker ID, "admin" or the name of a standalone client
	Path   string // for a multi, that of its main operation
	Code   zk.Code
	Owner  state.Owner `json:",omitempty"` // set if a controller made the request
}

// Call implements [ZkRequest].
func (c ZkCall) Call() ZkCall { return c }

// ZkRequest is the event for any ZooKeeper request.
type ZkRequest interface {
	Event
	Call() ZkCall
	Op() zk.Kind
}

// Op implements [ZkRequest].
func (ZkCreate) Op() zk.Kind { return zk.Create }

// Op implements [ZkRequest].
func (ZkDelete) Op() zk.Kind { return zk.Delete }

// Op implements [ZkRequest].
func (ZkSetData) Op() zk.Kind { return zk.Set }

// Op implements [ZkRequest].
func (ZkMulti) Op() zk.Kind { return zk.Multi }

// Op implements [ZkRequest].
func (ZkExists) Op() zk.Kind { return zk.Exists }

// Op implements [ZkRequest].
func (ZkGetData) Op() zk.Kind { return zk.Get }

// Op implements [ZkRequest].
func (ZkGetChildren) Op() zk.Kind { return zk.Children }

// Op implements [ZkRequest].
func (ZkCheck) Op() zk.Kind { return zk.Check }

// Op implements [ZkRequest].
func (ZkSync) Op() zk.Kind { return zk.Sync }

// NewZkRequest returns the event for a request and its result. It returns nil for requests that are
// not traced, which are those about ACLs and authentication.
func NewZkRequest(client string, op zk.Op, result zk.Result) Event {
	call := ZkCall{Client: client, Path: op.PrimaryPath(), Code: result.Err, Owner: state.Owner(op.Caller)}
	switch op.Kind {
	case zk.Create:
		return ZkCreate{ZkCall: call, Created: result.Path}
	case zk.Delete:
		return ZkDelete{ZkCall: call}
	case zk.Set:
		return ZkSetData{ZkCall: call}
	case zk.Multi:
		return ZkMulti{ZkCall: call, Ops: op.Outcomes(result)}
	case zk.Exists:
		return ZkExists{ZkCall: call}
	case zk.Get:
		return ZkGetData{ZkCall: call}
	case zk.Children:
		return ZkGetChildren{ZkCall: call, Children: slices.Clone(result.Children)}
	case zk.Check:
		return ZkCheck{ZkCall: call}
	case zk.Sync:
		return ZkSync{ZkCall: call}
	}
	return nil
}
