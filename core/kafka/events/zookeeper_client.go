package events

import "controllerscope/core/zk"

// This file declares the events of Kafka's ZooKeeper client, and of the standalone clients that scripts
// open. The entity is the znode path, if there is one.

// HandlerRegistered reports that a process has registered a handler, so its next read sets a watch.
//
// Kafka: ZooKeeperClient.registerZNodeChangeHandler
type HandlerRegistered struct {
	event
	Path string
	Kind zk.WatchKind
}

// HandlerUnregistered reports that a process has unregistered a handler.
//
// Kafka: ZooKeeperClient.unregisterZNodeChangeHandler
type HandlerUnregistered struct {
	event
	Path string
	Kind zk.WatchKind
}

// HandlersCleared reports that a process has unregistered all of its handlers.
//
// Kafka: ZooKeeperClient.close
type HandlersCleared struct{ event }

// ZkClientConnected reports that Kafka's ZooKeeper client has seen the connected state.
//
// Kafka: ZooKeeperClient.ZooKeeperClientWatcher.process
type ZkClientConnected struct {
	event
	Client string
}

// ZkClientDisconnected reports that Kafka's ZooKeeper client has seen the disconnected state.
//
// Kafka: ZooKeeperClient.ZooKeeperClientWatcher.process
type ZkClientDisconnected struct {
	event
	Client string
}

// ZkClientExpired reports that Kafka's ZooKeeper client has seen the expired state and scheduled a new
// session.
//
// Kafka: ZooKeeperClient.ZooKeeperClientWatcher.process
type ZkClientExpired struct {
	event
	Client string
}

// ZkClientReinitialized reports that Kafka's ZooKeeper client is opening a session to replace an
// expired one.
//
// Kafka: ZooKeeperClient.reinitialize
type ZkClientReinitialized struct {
	event
	Client string
}

// ZkClientWaiting reports that a request is waiting for the connection to ZooKeeper.
//
// Kafka: ZooKeeperClient.waitUntilConnected
type ZkClientWaiting struct {
	event
	Client string
}

// ClientNotified reports that a standalone client has received a watch event.
//
// Kafka: ZooKeeperClientWatcher.process
type ClientNotified struct {
	event
	Client string
	Type   zk.EventType
	Path   string
}

// ClientRead reports that a standalone client has received a znode's data or children.
//
// Kafka: KafkaZkClient.retryRequestsUntilConnected
type ClientRead struct {
	event
	Client string
	Path   string
	Value  any // the data, or the sorted names of the children
}

// ClientFoundNoZnode reports that a standalone client has learned that a znode does not exist.
//
// Kafka: KafkaZkClient.pathExists
type ClientFoundNoZnode struct {
	event
	Client string
	Path   string
}

// ClientRequestFailed reports that a standalone client's request failed for lack of a session.
//
// Kafka: ZooKeeperClientExpiredException
type ClientRequestFailed struct {
	event
	Client string
	Path   string
}

// ClientExited reports that a standalone client has exited.
//
// Kafka: ZooKeeperClient.close
type ClientExited struct {
	event
	Client string
}
