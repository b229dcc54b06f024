// Package controlleronly lets our controller manage real Kafka brokers without acting as a broker.
//
// Our brokers store no records, so they must never lead a real partition. But stock brokers expect
// the controller to be one of them: they find its address in /brokers/ids for ControlledShutdown,
// and in UpdateMetadata for AlterIsr. A [Node] sits between an unmodified controller and the rest
// of the cluster, and shows each side what it needs:
//
//   - The controller never sees the node in /brokers/ids (session.go). Every election rule already
//     skips a broker that isn't there, so this alone keeps the node from leading or joining an ISR.
//   - Everyone else sees a broker, but only while the node is the controller (registration.go,
//     transport.go).
//
// Looking like a broker has two side effects. Tools and real brokers assign replicas to the node,
// which assignment.go moves elsewhere. Clients send it requests that any broker should be able to
// serve, which relay.go passes on to a real one. handover.go moves the controller role on request.
//
// Unless noted otherwise, the code runs under the cooperative scheduling described in package env.
package controlleronly

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// Config connects a Node to its process.
type Config struct {
	Env       env.Env
	ZooKeeper zk.Connector
	Network   request.Transport
	// Registration returns the content of the node's znode under /brokers/ids.
	Registration func() zkdata.BrokerInfo
	// Warn reports a notice, given its catalog key and alternating argument names and values.
	Warn func(key string, args ...any)
}

// A Node is the zk.Connector and the request.Transport of a server that has ControllerOnly set.
type Node struct {
	config  Config
	session *session // the latest one, or nil

	lastBrokers []kafka.Broker        // see Brokers
	inFlight    map[request.Conn]bool // controller channels that are waiting for a response
}

// New returns a node that does nothing until its server starts.
func New(config Config) *Node {
	return &Node{config: config, inFlight: map[request.Conn]bool{}}
}

// Env returns the environment for the node's server. It turns on env.FixClearBatchOnResign, without
// which a controller that is deposed in the middle of an event is useless when it is elected again.
// That is rare in production, but hand-overs are what a node is for.
func (n *Node) Env() env.Env { return withBatchFix{n.config.Env} }

type withBatchFix struct{ env.Env }

func (withBatchFix) Fix(name string) bool { return name == env.FixClearBatchOnResign }

// Brokers returns the other brokers as last seen. With refresh, it first tries to read them from
// ZooKeeper, which blocks.
func (n *Node) Brokers(refresh bool) []kafka.Broker {
	if refresh && n.connected() {
		if brokers, code := n.session.readBrokers(); code == zk.OK {
			n.lastBrokers = brokers
		}
	}
	return n.lastBrokers
}

func (n *Node) connected() bool { return n.session != nil && n.session.State() == zk.Connected }
