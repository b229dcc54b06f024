package request

import "controllerscope/core/kafka"

// This file defines the requests exchanged between the controller and the brokers.

// Control is the header of every request that the controller sends. ControllerEpoch lets a broker
// reject requests from a former controller, and BrokerEpoch lets it reject requests that were meant
// for its previous registration (KIP-380). It mirrors AbstractControlRequest.
type Control struct {
	ControllerID    kafka.BrokerID
	ControllerEpoch int32
	BrokerEpoch     int64 // the recipient's epoch, or kafka.UnknownBrokerEpoch
}

// Header implements ControlRequest for the types that embed Control.
func (c Control) Header() Control { return c }

// ControlRequest is a LeaderAndIsr, UpdateMetadata or StopReplica request.
type ControlRequest interface {
	Request
	Header() Control
}

// LeaderAndIsr (v5) instructs a broker to become the leader or a follower of partitions.
type LeaderAndIsr struct {
	Control
	LiveLeaders []kafka.Broker // the leaders named in Partitions that are live or shutting down
	Partitions  []LeaderAndIsrPartition
}

// LeaderAndIsrPartition is the state of one partition. ControllerEpoch identifies the controller
// that last wrote the state and may be older than the epoch in the header.
type LeaderAndIsrPartition struct {
	kafka.TopicPartition
	TopicID         kafka.UUID
	ControllerEpoch int32
	kafka.LeaderAndIsr
	Assignment kafka.ReplicaAssignment
	IsNew      bool
}

// UpdateMetadata (v7) replaces a broker's list of live brokers and merges partition states into its
// metadata cache.
type UpdateMetadata struct {
	Control
	LiveBrokers []kafka.Broker
	Partitions  []UpdateMetadataPartition
}

// UpdateMetadataPartition is the metadata of one partition. If the topic is being deleted, Leader
// is kafka.LeaderDuringDelete and LeaderEpoch and ZkVersion are 0.
type UpdateMetadataPartition struct {
	kafka.TopicPartition
	TopicID         kafka.UUID
	ControllerEpoch int32
	kafka.LeaderAndIsr
	Replicas []kafka.BrokerID
	Offline  []kafka.BrokerID
}

// StopReplica (v3) instructs a broker to stop replicas and optionally delete their logs.
type StopReplica struct {
	Control
	Partitions []StopReplicaPartition
}

// StopReplicaPartition is a replica to stop. LeaderEpoch may be kafka.NoEpoch or
// kafka.EpochDuringDelete.
type StopReplicaPartition struct {
	kafka.TopicPartition
	LeaderEpoch int32
	Delete      bool
}

// PartitionError is the error code for one partition.
type PartitionError struct {
	kafka.TopicPartition
	Error kafka.Error
}

// ControlResponse is the response to a ControlRequest. Errors is in request order, and is empty for
// UpdateMetadata.
type ControlResponse struct {
	RequestKind string
	Error       kafka.Error
	Errors      []PartitionError
}

// These methods implement Request and Response.

func (LeaderAndIsr) Kind() string                    { return LeaderAndIsrAPI }
func (UpdateMetadata) Kind() string                  { return UpdateMetadataAPI }
func (StopReplica) Kind() string                     { return StopReplicaAPI }
func (r ControlResponse) Kind() string               { return r.RequestKind }
func (r ControlResponse) TopLevelError() kafka.Error { return r.Error }

// AlterIsr (v0) is a leader's request that the controller change ISRs (KIP-497).
type AlterIsr struct {
	BrokerID    kafka.BrokerID
	BrokerEpoch int64
	Partitions  []AlterIsrPartition
}

// AlterIsrPartition proposes a new ISR, based on version ZkVersion of the partition state.
type AlterIsrPartition struct {
	kafka.TopicPartition
	LeaderEpoch int32
	ISR         []kafka.BrokerID
	ZkVersion   int32
}

// AlterIsrResponse carries the accepted state per partition, or an error.
type AlterIsrResponse struct {
	Error      kafka.Error
	Partitions []AlterIsrResult
}

// AlterIsrResult is the outcome for one partition.
type AlterIsrResult struct {
	kafka.TopicPartition
	Error kafka.Error
	kafka.LeaderAndIsr
}

// These methods implement Request and Response.

func (AlterIsr) Kind() string                         { return AlterIsrAPI }
func (AlterIsrResponse) Kind() string                 { return AlterIsrAPI }
func (r AlterIsrResponse) TopLevelError() kafka.Error { return r.Error }

// ControlledShutdown (v3) asks the controller to move leaderships away before the broker stops.
type ControlledShutdown struct {
	BrokerID    kafka.BrokerID
	BrokerEpoch int64
}

// ControlledShutdownResponse lists the partitions that the broker still leads.
type ControlledShutdownResponse struct {
	Error     kafka.Error
	Remaining []kafka.TopicPartition
}

// These methods implement Request and Response.

func (ControlledShutdown) Kind() string                         { return ControlledShutdownAPI }
func (ControlledShutdownResponse) Kind() string                 { return ControlledShutdownAPI }
func (r ControlledShutdownResponse) TopLevelError() kafka.Error { return r.Error }
