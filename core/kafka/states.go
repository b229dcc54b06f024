package kafka

import "slices"

// This file defines the partition and replica states and the valid transitions between them.

// PartitionState is a state of the controller's partition state machine. The numeric values match
// Kafka's PartitionState.state.
type PartitionState uint8

// The partition states.
const (
	NewPartition         PartitionState = iota // has replicas assigned but no leader yet
	OnlinePartition                            // has a leader
	OfflinePartition                           // lost its leader, or is being deleted
	NonExistentPartition                       // never created, or deleted
	numPartitionStates
)

var partitionNames = [numPartitionStates]string{
	"NewPartition", "OnlinePartition", "OfflinePartition", "NonExistentPartition",
}

func (s PartitionState) String() string { return partitionNames[s] }

// validPreviousPartitionStates lists the states from which each state can be entered. It mirrors
// PartitionState.validPreviousStates.
var validPreviousPartitionStates = [numPartitionStates][]PartitionState{
	NewPartition:         {NonExistentPartition},
	OnlinePartition:      {NewPartition, OnlinePartition, OfflinePartition},
	OfflinePartition:     {NewPartition, OnlinePartition, OfflinePartition},
	NonExistentPartition: {OfflinePartition},
}

// CanBecome reports whether the transition from s to target is valid.
func (s PartitionState) CanBecome(target PartitionState) bool {
	return slices.Contains(validPreviousPartitionStates[target], s)
}

// PartitionStates returns all partition states in numeric order.
func PartitionStates() []PartitionState {
	return []PartitionState{NewPartition, OnlinePartition, OfflinePartition, NonExistentPartition}
}

// ReplicaState is a state of the controller's replica state machine. The numeric values match
// Kafka's ReplicaState.state and start at 1.
type ReplicaState uint8

// The replica states.
const (
	NewReplica                ReplicaState = iota + 1 // added by topic creation or a reassignment
	OnlineReplica                                     // can be the leader or a follower
	OfflineReplica                                    // on a failed broker or log directory, or stopped
	ReplicaDeletionStarted                            // its broker has been asked to delete it
	ReplicaDeletionSuccessful                         // its broker confirmed the deletion
	ReplicaDeletionIneligible                         // deletion failed or cannot start
	NonExistentReplica                                // never created, or deleted
	numReplicaStates
)

var replicaNames = [numReplicaStates]string{
	"", "NewReplica", "OnlineReplica", "OfflineReplica", "ReplicaDeletionStarted",
	"ReplicaDeletionSuccessful", "ReplicaDeletionIneligible", "NonExistentReplica",
}

func (s ReplicaState) String() string { return replicaNames[s] }

// validPreviousReplicaStates lists the states from which each state can be entered. It mirrors
// ReplicaState.validPreviousStates.
var validPreviousReplicaStates = [numReplicaStates][]ReplicaState{
	NewReplica:                {NonExistentReplica},
	OnlineReplica:             {NewReplica, OnlineReplica, OfflineReplica, ReplicaDeletionIneligible},
	OfflineReplica:            {NewReplica, OnlineReplica, OfflineReplica, ReplicaDeletionIneligible},
	ReplicaDeletionStarted:    {OfflineReplica},
	ReplicaDeletionSuccessful: {ReplicaDeletionStarted},
	ReplicaDeletionIneligible: {OfflineReplica, ReplicaDeletionStarted},
	NonExistentReplica:        {ReplicaDeletionSuccessful},
}

// CanBecome reports whether the transition from s to target is valid.
func (s ReplicaState) CanBecome(target ReplicaState) bool {
	return slices.Contains(validPreviousReplicaStates[target], s)
}

// ReplicaStates returns all replica states in numeric order.
func ReplicaStates() []ReplicaState {
	return []ReplicaState{
		NewReplica, OnlineReplica, OfflineReplica, ReplicaDeletionStarted,
		ReplicaDeletionSuccessful, ReplicaDeletionIneligible, NonExistentReplica,
	}
}
