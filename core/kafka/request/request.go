// Package request defines the requests and responses exchanged by the controller, brokers and
// clients, and the [Transport] that carries them. The controller's requests follow Kafka 2.8.2 with
// inter.broker.protocol.version 2.8-IV1, while Fetch and the client requests are simplified. The
// types are plain values; this package does not implement the wire encoding.
package request

import "controllerscope/core/kafka"

// Request is a Kafka API request. This package has one implementation per supported API key.
type Request interface {
	// Kind returns the name of the API, such as "LeaderAndIsr".
	Kind() string
}

// Response is the response to a Request of the same Kind.
type Response interface {
	Kind() string
	// TopLevelError returns the error code that applies to the whole request.
	TopLevelError() kafka.Error
}

// The values of Request.Kind that other packages test for.
const (
	LeaderAndIsrAPI                = "LeaderAndIsr"
	UpdateMetadataAPI              = "UpdateMetadata"
	StopReplicaAPI                 = "StopReplica"
	AlterIsrAPI                    = "AlterIsr"
	ControlledShutdownAPI          = "ControlledShutdown"
	FetchAPI                       = "Fetch"
	ProduceAPI                     = "Produce"
	ElectLeadersAPI                = "ElectLeaders"
	AlterPartitionReassignmentsAPI = "AlterPartitionReassignments"
)

// APIs returns all the values of Request.Kind.
func APIs() []string {
	return []string{
		LeaderAndIsrAPI, UpdateMetadataAPI, StopReplicaAPI, AlterIsrAPI, ControlledShutdownAPI, FetchAPI, ProduceAPI,
		ElectLeadersAPI, AlterPartitionReassignmentsAPI, "AlterClientQuotas", "AlterConfigs",
		"AlterUserScramCredentials", "CreatePartitions", "CreateTopics", "DeleteTopics", "DescribeClientQuotas",
		"DescribeCluster", "DescribeConfigs", "DescribeLogDirs", "DescribeUserScramCredentials",
		"IncrementalAlterConfigs", "ListOffsets", "ListPartitionReassignments", "Metadata", "UpdateFeatures",
	}
}

// Transport sends requests to brokers. The simulation implements it with pending actions, and a
// live process implements it with Kafka's wire protocol.
type Transport interface {
	// Send sends r on c without blocking. Requests on one connection are delivered in order.
	//
	// Unless c is dropped, done is called exactly once, outside any thread, with the response or a
	// connection error. After an error, the request may or may not have been processed.
	//
	// The id, such as "r17", must be unique within the process. Send emits a RequestSent trace event
	// that sets the request's state to "flight" (see DocumentChanges).
	Send(c Conn, id string, r Request, done func(Response, error))
	// Drop closes c and discards its callbacks. A request in flight may still arrive, but not at a
	// later process of the recipient.
	Drop(c Conn)
}

// Partitionable is a Transport whose network can be cut.
type Partitionable interface {
	// CanConnect reports whether the packets that open c would get through.
	CanConnect(c Conn) bool
}

// Conn identifies an outgoing connection. Each controller channel has its own, as do fetchers,
// AlterIsr, controlled shutdown and admin clients. Ordinal distinguishes a new connection from the
// one it replaces.
type Conn struct {
	To      kafka.BrokerID
	Address kafka.Endpoint
	Purpose string // "control", "alterisr", "fetch", "shutdown", "api", "produce" or "metadata"
	Ordinal int64
}

// Handler receives requests. Receive runs outside any thread and must not block. It calls reply
// once, possibly after returning: a broker that is still starting queues its requests.
type Handler interface {
	Receive(from string, r Request, reply func(Response))
}
