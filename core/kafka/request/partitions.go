package request

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file defines the client requests that operate on partitions.

// ElectLeaders asks the active controller to elect partition leaders. A nil Partitions selects
// every partition in the broker's metadata cache. It mirrors ElectLeadersRequest.
type ElectLeaders struct {
	Unclean    bool // run an unclean election instead of a preferred one
	Partitions []kafka.TopicPartition
}

// AlterPartitionReassignments asks the active controller to start or cancel reassignments. It
// mirrors AlterPartitionReassignmentsRequest.
type AlterPartitionReassignments struct {
	Partitions []PartitionReassignment
}

// Cancels reports whether r is an AlterPartitionReassignments request without any target replicas.
func Cancels(r Request) bool {
	alter, ok := r.(AlterPartitionReassignments)
	return ok && !slices.ContainsFunc(alter.Partitions, func(p PartitionReassignment) bool { return p.Replicas != nil })
}

// PartitionReassignment holds a partition's target replicas. A nil Replicas cancels the
// reassignment in progress.
type PartitionReassignment struct {
	kafka.TopicPartition
	Replicas []kafka.BrokerID
}

// PartitionResponse is the response to a request that has one result per partition.
type PartitionResponse struct {
	RequestKind string
	Error       kafka.Error
	Partitions  []PartitionResult
}

// PartitionResult holds the error code and error message for one partition.
type PartitionResult struct {
	kafka.TopicPartition
	Error   kafka.Error
	Message string
}

// ListPartitionReassignments asks the active controller for the reassignments in progress. A nil
// Partitions selects all of them. It mirrors ListPartitionReassignmentsRequest.
type ListPartitionReassignments struct {
	Partitions []kafka.TopicPartition
}

// ListPartitionReassignmentsResponse has one entry per partition under reassignment.
type ListPartitionReassignmentsResponse struct {
	Error      kafka.Error
	Partitions []OngoingReassignment
}

// OngoingReassignment is a partition that is being reassigned, with its current assignment.
type OngoingReassignment struct {
	kafka.TopicPartition
	kafka.ReplicaAssignment
}

// Produce asks a leader to append one batch. Unlike Kafka, a broker responds even with acks=0; an error
// in that response stands for closing the connection. It mirrors ProduceRequest.
type Produce struct {
	kafka.TopicPartition
	kafka.Batch
	Acks      kafka.Acks
	TimeoutMS int64 // how long the leader may wait for the followers
}

// These methods implement Request and Response.

func (ElectLeaders) Kind() string                { return ElectLeadersAPI }
func (AlterPartitionReassignments) Kind() string { return AlterPartitionReassignmentsAPI }
func (ListPartitionReassignments) Kind() string  { return "ListPartitionReassignments" }
func (Produce) Kind() string                     { return ProduceAPI }

// These methods implement Request and Response.

func (r PartitionResponse) Kind() string                                { return r.RequestKind }
func (r PartitionResponse) TopLevelError() kafka.Error                  { return r.Error }
func (ListPartitionReassignmentsResponse) Kind() string                 { return "ListPartitionReassignments" }
func (r ListPartitionReassignmentsResponse) TopLevelError() kafka.Error { return r.Error }
