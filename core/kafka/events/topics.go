package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file declares the controller's events for creating, deleting and reassigning topics. The entity
// of a reassignment is its partition.

// TopicsChanged reports that the controller has compared the topics in ZooKeeper with its cache.
//
// Kafka: KafkaController.processTopicChange
type TopicsChanged struct {
	event
	New     []string
	Deleted []string
}

// TopicsRemoved reports that the controller has removed topics from its cache.
//
// Kafka: ControllerContext.removeTopic
type TopicsRemoved struct {
	event
	Topics []string
}

// AssignmentsCached reports that the controller has cached the replica assignments of new partitions.
//
// Kafka: KafkaController.processTopicChange
type AssignmentsCached struct {
	event
	Partitions []kafka.TopicPartition
}

// TopicIdsCached reports that the controller has cached topic IDs.
//
// Kafka: KafkaController.processTopicIds
type TopicIdsCached struct{ event }

// TopicModified reports that the controller has read a topic's changed znode.
//
// Kafka: KafkaController.processPartitionModifications
type TopicModified struct {
	event
	Topic             string
	Added             []int32 // the numbers of the new partitions
	QueuedForDeletion bool
}

// DeletionsLoaded reports that a new controller has read the topics that await deletion.
//
// Kafka: TopicDeletionManager.init
type DeletionsLoaded struct {
	event
	Topics     []string
	Ineligible []string
}

// DeletionRequested reports that the controller has read the topics that are marked for deletion.
//
// Kafka: KafkaController.processTopicDeletion
type DeletionRequested struct {
	event
	Topics  []string
	Unknown []string // topics that do not exist
}

// DeletionQueued reports that the controller has queued topics for deletion.
//
// Kafka: ControllerContext.queueTopicDeletion
type DeletionQueued struct {
	event
	Topics []string
}

// DeletionPaused reports that the controller has marked topics as ineligible for deletion.
//
// Kafka: TopicDeletionManager.markTopicIneligibleForDeletion
type DeletionPaused struct {
	event
	Topics []string
	Reason PauseReason
}

// DeletionResumed reports that topics are eligible for deletion again.
//
// Kafka: TopicDeletionManager.resumeDeletionForTopics
type DeletionResumed struct {
	event
	Topics []string
}

// DeletionStarted reports that the controller has started to delete topics.
//
// Kafka: TopicDeletionManager.onTopicDeletion
type DeletionStarted struct {
	event
	Topics []string
}

// DeletionCompleted reports that a topic is deleted and removed from the cache.
//
// Kafka: TopicDeletionManager.completeDeleteTopic
type DeletionCompleted struct {
	event
	Topic string
}

// ReassignmentAccepted reports that the controller has stored the assignment that a partition has
// while it moves.
//
// Kafka: KafkaController.updateCurrentReassignment
type ReassignmentAccepted struct {
	event
	state.Assignment
}

// ReassignmentStarted reports that the controller has marked a partition as being reassigned.
//
// Kafka: KafkaController.updateCurrentReassignment
type ReassignmentStarted struct{ event }

// ReassignmentChecked reports that the controller has checked whether all target replicas are in the
// ISR.
//
// Kafka: KafkaController.isReassignmentComplete
type ReassignmentChecked struct {
	event
	Complete bool
	state.Assignment
}

// LeaderEpochIncremented reports that the controller has raised a leader epoch so that brokers accept
// a new assignment.
//
// Kafka: KafkaController.updateLeaderEpoch
type LeaderEpochIncremented struct {
	event
	LeaderEpoch int32
}

// TargetAssignmentCached reports that the controller has cached a partition's final assignment.
//
// Kafka: KafkaController.onPartitionReassignment
type TargetAssignmentCached struct {
	event
	state.Assignment
}

// ReassignmentCompleted reports that a partition's reassignment is complete.
//
// Kafka: KafkaController.removePartitionFromReassigningPartitions
type ReassignmentCompleted struct {
	event
	Replicas []kafka.BrokerID
}

// ReassignmentFailed reports that the controller could not start a partition's reassignment.
//
// Kafka: KafkaController.maybeTriggerPartitionReassignment
type ReassignmentFailed struct {
	event
	Failure
}

// ReassignmentMalformed reports that /admin/reassign_partitions cannot be parsed.
//
// Kafka: KafkaZkClient.getPartitionReassignment
type ReassignmentMalformed struct {
	event
	Error string
}

// PauseReason says why a topic is ineligible for deletion.
type PauseReason string

// The reasons for pausing a deletion.
const (
	OfflineReplicas        PauseReason = "OfflineReplicas"
	ReplicaDeletionFailure PauseReason = "ReplicaDeletionFailure"
	// The topic was being reassigned when its deletion was requested.
	EarlierReassignment PauseReason = "EarlierReassignment"
	// A reassignment starts or resumes while the topic awaits deletion.
	ReassignmentInProgress PauseReason = "ReassignmentInProgress"
)

// Values implements state.Enum.
func (PauseReason) Values() []string {
	return state.Names(OfflineReplicas, ReplicaDeletionFailure, EarlierReassignment, ReassignmentInProgress)
}
