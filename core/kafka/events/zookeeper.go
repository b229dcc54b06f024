package events

import (
	"slices"

	"controllerscope/core/zk"
)

// This file declares the events of ZooKeeper: requests, watches and sessions. The entity is the znode
// path or, for a session, "session CLIENT".

// ZkCreate reports that ZooKeeper has handled a request to create a znode.
//
// Kafka: ZooKeeperClient.send
type ZkCreate struct {
	ZkCall
	Created string `json:",omitempty"` // the full name of the new znode
}

// ZkDelete reports that ZooKeeper has handled a request to delete a znode.
//
// Kafka: ZooKeeperClient.send
type ZkDelete struct{ ZkCall }

// ZkSetData reports that ZooKeeper has handled a request to write a znode.
//
// Kafka: ZooKeeperClient.send
type ZkSetData struct{ ZkCall }

// ZkMulti reports that ZooKeeper has handled a transaction of several operations.
//
// Kafka: KafkaZkClient.retryRequestsUntilConnected
type ZkMulti struct {
	ZkCall
	Ops []zk.Outcome // such as "create /controller OK"
}

// ZkExists reports that ZooKeeper has handled a check of whether a znode exists.
//
// Kafka: ZooKeeperClient.send
type ZkExists struct{ ZkCall }

// ZkGetData reports that ZooKeeper has handled a request to read a znode.
//
// Kafka: ZooKeeperClient.send
type ZkGetData struct{ ZkCall }

// ZkGetChildren reports that ZooKeeper has handled a request to list a znode's children.
//
// Kafka: ZooKeeperClient.send
type ZkGetChildren struct {
	ZkCall
	Children []string
}

// ZkCheck reports that ZooKeeper has handled a check of a znode's version.
//
// Kafka: ZooKeeperClient.send
type ZkCheck struct{ ZkCall }

// ZkSync reports that a ZooKeeper server has caught up with the leader at a client's request.
type ZkSync struct{ ZkCall }

// ZkResponseLost reports that a client's connection broke after its write was applied and before the
// response arrived.
type ZkResponseLost struct {
	fact
	Client string
	Path   string
}

// ContainerDeleted reports that ZooKeeper has deleted a container znode whose last child is gone.
type ContainerDeleted struct {
	fact
	Path string
}

// WatchSet reports that a read has set a one-time watch.
//
// Kafka: ZooKeeperClient.shouldWatch
type WatchSet struct {
	fact
	Client string
	Path   string
	Kind   zk.WatchKind
}

// WatchFired reports that a change has triggered and removed a watch.
//
// Kafka: ZooKeeperClientWatcher.process
type WatchFired struct {
	fact
	Client string
	Type   zk.EventType
	Path   string
}

// ChangeMissed reports that a znode changed while a client had a handler for it but no watch.
type ChangeMissed struct {
	fact
	Client string
	Path   string
	Kind   zk.WatchKind
}

// SessionOpened reports that ZooKeeper has opened a session.
//
// Kafka: ZooKeeperClient
type SessionOpened struct {
	fact
	Client    string
	TimeoutMS int32
}

// SessionClosed reports that a client has closed its session, which deletes its ephemeral znodes.
//
// Kafka: ZooKeeperClient.close
type SessionClosed struct {
	fact
	Client string
}

// SessionExpired reports that ZooKeeper has expired a session and deleted its ephemeral znodes.
type SessionExpired struct {
	fact
	Client string
}

// SessionExpiryReceived reports that a client has learned that its session expired.
//
// Kafka: ZooKeeperClient.reinitialize
type SessionExpiryReceived struct {
	fact
	Client string
}

// SessionDisconnected reports that a client has lost its connection to ZooKeeper.
type SessionDisconnected struct {
	fact
	Client string
}

// SessionReconnected reports that a client has reconnected with the same session.
type SessionReconnected struct {
	fact
	Client string
}

// HeartbeatsStopped reports that a client has stopped sending heartbeats, so its session starts to
// time out.
type HeartbeatsStopped struct {
	fact
	Client string
}

// HeartbeatsResumed reports that a client has resumed its heartbeats before its session timed out.
type HeartbeatsResumed struct {
	fact
	Client string
}

// SessionTimeoutSuspended reports that a session has stopped timing out because ZooKeeper has no
// quorum.
type SessionTimeoutSuspended struct {
	fact
	Client string
}

// ZkCall holds what the events for ZooKeeper requests have in common.
type ZkCall struct {
	fact
	Client string // a broker ID, "admin" or the name of a standalone client
	Path   string // for a multi, that of its main operation
	Code   zk.Code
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
	call := ZkCall{Client: client, Path: op.PrimaryPath(), Code: result.Err}
	switch op.Kind {
	case zk.Create:
		return ZkCreate{call, result.Path}
	case zk.Delete:
		return ZkDelete{call}
	case zk.Set:
		return ZkSetData{call}
	case zk.Multi:
		return ZkMulti{call, op.Outcomes(result)}
	case zk.Exists:
		return ZkExists{call}
	case zk.Get:
		return ZkGetData{call}
	case zk.Children:
		return ZkGetChildren{call, slices.Clone(result.Children)}
	case zk.Check:
		return ZkCheck{call}
	case zk.Sync:
		return ZkSync{call}
	}
	return nil
}
