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

// RemotePartitionChanged reports that another process has written a partition's state znode.
type RemotePartitionChanged struct {
	event
	Leader kafka.BrokerID
	ISR    []kafka.BrokerID
}

// RemoteTopicDeleted reports that another process has deleted a topic's znode.
type RemoteTopicDeleted struct {
	event
	Topic string
}

// RemoteCheckDue reports that other processes may have changed ZooKeeper since it was last read.
type RemoteCheckDue struct{ event }

// RemoteStateChecked reports what an independent client has found in ZooKeeper, or that it has lost the
// means to check.
type RemoteStateChecked struct {
	event
	OK bool `key:"ok"` // whether ZooKeeper could be read
}
