package request

import "controllerscope/core/kafka"

// This file defines the requests that create, expand and delete topics.

// CreateTopics asks the active controller to create topics. It mirrors CreateTopicsRequest.
type CreateTopics struct {
	Topics       []NewTopic
	ValidateOnly bool
	TimeoutMS    int64 // see DeleteTopics
}

// NewTopic describes a topic to create. Set either Assignment, which is indexed by partition, or
// NumPartitions and ReplicationFactor.
type NewTopic struct {
	Name              string
	NumPartitions     int32
	ReplicationFactor int16
	Assignment        [][]kafka.BrokerID
	Config            []ConfigEntry
}

// ConfigEntry is a topic config override.
type ConfigEntry struct{ Key, Value string }

// DeleteTopics asks the active controller to delete topics. It mirrors DeleteTopicsRequest.
type DeleteTopics struct {
	Topics []string
	IDs    []kafka.UUID // more topics to delete
	// TimeoutMS is how long the broker waits for the deletion before it responds. Zero selects the
	// broker's default.
	TimeoutMS int64
}

// CreatePartitions asks the active controller to add partitions to existing topics. It mirrors
// CreatePartitionsRequest.
type CreatePartitions struct {
	Topics       []NewPartitions
	ValidateOnly bool
	TimeoutMS    int64 // see DeleteTopics
}

// NewPartitions raises the number of a topic's partitions to Count. Assignment, if given, has one
// list per new partition.
type NewPartitions struct {
	Name       string
	Count      int32
	Assignment [][]kafka.BrokerID
}

// TopicResponse is the response to CreateTopics, DeleteTopics and CreatePartitions.
type TopicResponse struct {
	RequestKind string
	Error       kafka.Error
	Topics      []TopicResult
}

// TopicResult holds the error code and error message for one topic.
type TopicResult struct {
	Name    string
	Error   kafka.Error
	Message string
	ID      kafka.UUID    // set if the topic was created, or was requested by ID
	Created *CreatedTopic // set if CreateTopics accepted the topic
}

// CreatedTopic describes a new topic after the broker has applied its defaults (KIP-525).
type CreatedTopic struct {
	NumPartitions     int32
	ReplicationFactor int16
	Configs           []DescribedConfig
}

// These methods implement Request and Response.

func (CreateTopics) Kind() string                  { return "CreateTopics" }
func (DeleteTopics) Kind() string                  { return "DeleteTopics" }
func (CreatePartitions) Kind() string              { return "CreatePartitions" }
func (r TopicResponse) Kind() string               { return r.RequestKind }
func (r TopicResponse) TopLevelError() kafka.Error { return r.Error }
