package request

import "controllerscope/core/kafka"

// This file defines the Metadata and DescribeCluster requests and their responses.

// Metadata asks a broker for the live brokers and the given topics in its metadata cache. It
// mirrors MetadataRequest.
type Metadata struct {
	Topics     []string
	AllTopics  bool // ask for every topic instead
	AutoCreate bool // create missing topics, if auto.create.topics.enable allows it
	// Listener is the listener that received the request. It defaults to the inter-broker listener.
	Listener string
}

// MetadataResponse has one entry per requested topic.
type MetadataResponse struct {
	ClusterID  string
	Brokers    []kafka.Broker // each with only its endpoint for the listener
	Controller kafka.BrokerID
	Topics     []MetadataTopic
}

// MetadataTopic describes a topic. Error is UNKNOWN_TOPIC_OR_PARTITION if it is not in the cache.
type MetadataTopic struct {
	Name       string
	ID         kafka.UUID
	Error      kafka.Error
	Partitions []MetadataPartition // ascending by number
}

// MetadataPartition is one partition and its replicas in the order of the assignment.
type MetadataPartition struct {
	Partition   int32
	Error       kafka.Error
	Leader      kafka.BrokerID // kafka.NoLeader unless the leader is alive
	LeaderEpoch int32
	Replicas    []kafka.BrokerID
	ISR         []kafka.BrokerID
	Offline     []kafka.BrokerID
}

// DescribeCluster is like Metadata without topics. It mirrors DescribeClusterRequest.
type DescribeCluster struct{ Listener string }

// DescribeClusterResponse is a MetadataResponse without topics.
type DescribeClusterResponse struct{ MetadataResponse }

// These methods implement Request and Response.

func (Metadata) Kind() string                       { return "Metadata" }
func (MetadataResponse) Kind() string               { return "Metadata" }
func (MetadataResponse) TopLevelError() kafka.Error { return kafka.NONE }
func (DescribeCluster) Kind() string                { return "DescribeCluster" }
func (DescribeClusterResponse) Kind() string        { return "DescribeCluster" }
