package events

import "controllerscope/core/kafka"

// This file declares the events that the trace of a real-time cluster deduces about other processes.

// RemoteCreate reports that a client in another process has created a znode.
type RemoteCreate struct {
	event
	Path string
}

// RemoteSetData reports that a client in another process has written a znode.
type RemoteSetData struct {
	event
	Path string
}

// RemoteDelete reports that a client in another process has deleted a znode.
type RemoteDelete struct {
	event
	Path string
}

// RemoteEphemeralCreated reports that a broker in another process has created /controller or its
// registration.
type RemoteEphemeralCreated struct {
	event
	Path   string
	Broker string
}

// RemoteEphemeralDeleted reports that an ephemeral znode is gone. It is not known whether its session
// ended or a client deleted it.
type RemoteEphemeralDeleted struct {
	event
	Path   string
	Broker string // empty if the owner is unknown
}

// RemoteBrokerListed reports that the controller lists a broker in another process as alive.
type RemoteBrokerListed struct {
	event
	Path   string
	Broker string
}

// RemotePartitionChanged reports that a controller in another process has announced a partition's new
// state.
type RemotePartitionChanged struct {
	event
	Leader kafka.BrokerID
	ISR    []kafka.BrokerID
}

// RemoteTopicDeleted reports that a controller in another process has announced that a topic is being
// deleted.
type RemoteTopicDeleted struct {
	event
	Topic string
}

// RemoteStateChecked reports that an independent ZooKeeper client has found a difference from what the
// brokers saw, or has lost or regained the means to check.
type RemoteStateChecked struct {
	event
	OK bool `key:"ok"` // whether ZooKeeper could be read
}
