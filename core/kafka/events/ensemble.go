package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file declares the events about the servers of a real ZooKeeper ensemble. Server is a key of
// state.ZkServers.

// StopZkServer records the command "zk stop".
type StopZkServer struct {
	command
	Server string
}

// StartZkServer records the command "zk start".
type StartZkServer struct {
	command
	Server string
}

// ZkServerObserved reports a change in what a real ZooKeeper server says about itself.
type ZkServerObserved struct {
	event
	Server string
	Role   state.ServerRole
}

// ZkSessionLocated reports that a real ZooKeeper server has begun to list a broker's session.
type ZkSessionLocated struct {
	event
	Broker kafka.BrokerID
	Server string
}

// ZkSessionUnlisted reports that no real ZooKeeper server lists a broker's session any longer.
type ZkSessionUnlisted struct {
	event
	Broker kafka.BrokerID
}

// ZkQuorumLost reports that no majority of the servers that the cluster started is running.
type ZkQuorumLost struct{ event }

// ZkQuorumRegained reports that those servers have a leader again.
type ZkQuorumRegained struct{ event }
