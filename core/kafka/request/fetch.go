package request

import "controllerscope/core/kafka"

// This file defines the Fetch request, with which followers replicate, and its response.

// Fetch is a follower's fetch request. Replication is modeled with offsets, epochs and the
// identities of records. As in an incremental fetch session (KIP-227), the request lists only the
// partitions that changed since the previous fetch.
type Fetch struct {
	ReplicaID  kafka.BrokerID
	Full       bool // starts a new fetch session
	Partitions []FetchPartition
	// Duplicate marks a copy of an earlier request. Kafka recognizes one by its session ID and epoch,
	// which are not modeled.
	Duplicate bool
}

// FetchPartition requests the records starting at Offset. LastEpoch is the leader epoch of the
// preceding record, or kafka.NoEpoch if the log is empty. HighWatermark is the follower's own;
// Kafka 2.8.2's request has no such field.
type FetchPartition struct {
	kafka.TopicPartition
	LeaderEpoch   int32
	Offset        int64
	LastEpoch     int32
	HighWatermark int64
}

// FetchResponse has a result for each partition that changed or failed.
type FetchResponse struct {
	Error      kafka.Error
	Partitions []FetchResult
}

// FetchResult describes the leader's log. If Diverging is set, the follower has records that the
// leader lacks and must truncate to at most DivergingEnd, the leader's end offset for
// DivergingEpoch.
type FetchResult struct {
	kafka.TopicPartition
	Error          kafka.Error
	LeaderEpoch    int32 // copied from the request
	EndOffset      int64
	HighWatermark  int64
	Epochs         []EpochStart        // leader epochs that start at or after the fetch offset
	Batches        []kafka.StoredBatch // those that start at or after the fetch offset
	Diverging      bool
	DivergingEpoch int32
	DivergingEnd   int64
}

// EpochStart is the first offset of a leader epoch.
type EpochStart struct {
	Epoch  int32
	Offset int64
}

// These methods implement Request and Response.

func (Fetch) Kind() string                         { return FetchAPI }
func (FetchResponse) Kind() string                 { return FetchAPI }
func (r FetchResponse) TopLevelError() kafka.Error { return r.Error }
