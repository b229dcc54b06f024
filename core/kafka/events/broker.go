package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
)

// This file declares the events of a broker. The entity is the partition, if there is one, and
// otherwise "broker ID".

// BrokerStateChanged reports that a broker has entered another BrokerState.
//
// Kafka: BrokerState
type BrokerStateChanged struct {
	event
	State string `key:"brokerState"` // such as "RUNNING"
	Value int64
}

// BrokerRegistered reports that a broker has created its znode and learned its broker epoch.
//
// Kafka: KafkaZkClient.registerBroker
type BrokerRegistered struct {
	event
	Epoch string

	DeletionDisabled bool `json:",omitempty"` // it has delete.topic.enable=false
}

// ControlledShutdownAttempted reports that a broker has asked the controller for a controlled
// shutdown.
//
// Kafka: KafkaServer.controlledShutdown
type ControlledShutdownAttempted struct {
	event
	Attempt    int
	Last       bool // controlled.shutdown.max.retries allows no further attempt
	Controller kafka.BrokerID
	Result     ShutdownResult
	Outcome    string // "NONE" on success, or else the reason in words
}

// BrokerShutDown reports that a broker has completed its shutdown.
//
// Kafka: KafkaServer.shutdown
type BrokerShutDown struct {
	event
	Error string // empty after a normal shutdown
}

// StaleBrokerEpoch reports that a broker has rejected a request that was meant for an earlier
// registration.
//
// Kafka: KafkaApis.isBrokerEpochStale
type StaleBrokerEpoch struct {
	event
	API          string `key:"api"`
	Controller   kafka.BrokerID
	Epoch        string
	CurrentEpoch string
}

// StaleControllerEpoch reports that a broker has rejected a request from a former controller.
//
// Kafka: ReplicaManager.becomeLeaderOrFollower
type StaleControllerEpoch struct {
	event
	API          string `key:"api"`
	Controller   kafka.BrokerID
	Epoch        int32
	CurrentEpoch int32
}

// ControllerEpochRaised reports that a broker has seen a higher controller epoch.
//
// Kafka: ReplicaManager.controllerEpoch
type ControllerEpochRaised struct {
	event
	Epoch      int32
	Controller kafka.BrokerID
}

// MetadataUpdated reports that a broker has updated its metadata cache.
//
// Kafka: ZkMetadataCache.updateMetadata
type MetadataUpdated struct {
	event
	Controller kafka.BrokerID
	Brokers    []kafka.BrokerID
	Partitions int
}

// BecameLeader reports that a broker has applied a LeaderAndIsr request as a partition's leader.
//
// Kafka: Partition.makeLeader
type BecameLeader struct {
	event
	LeaderEpoch int32
	ISR         []kafka.BrokerID
	ZkVersion   int32
}

// BecameFollower reports that a broker has applied a LeaderAndIsr request as a follower.
//
// Kafka: Partition.makeFollower
type BecameFollower struct {
	event
	Leader      kafka.BrokerID
	LeaderEpoch int32
	ZkVersion   int32
}

// LeaderUnavailable reports that a broker cannot follow a partition because it knows of no live
// leader.
//
// Kafka: ReplicaManager.makeFollowers
type LeaderUnavailable struct {
	event
	Leader      kafka.BrokerID
	LeaderEpoch int32
}

// LeaderAndIsrRejected reports that a broker has ignored one partition of a LeaderAndIsr request.
//
// Kafka: ReplicaManager.becomeLeaderOrFollower
type LeaderAndIsrRejected struct {
	event
	LeaderEpoch  int32
	CurrentEpoch int32
	Error        kafka.Error
}

// ReplicaStopped reports that a broker has stopped a replica and kept its log.
//
// Kafka: ReplicaManager.stopReplicas
type ReplicaStopped struct {
	event
	LeaderEpoch int32
}

// ReplicaDeleted reports that a broker has stopped a replica and deleted its log.
//
// Kafka: ReplicaManager.stopPartitions
type ReplicaDeleted struct {
	event
	LeaderEpoch int32
	Stray       bool `json:",omitempty"` // deleted by fix.stray-replica, without a StopReplica request
}

// ReplicaNotFound reports that a broker has no log of a partition that it is asked to stop or delete.
// That counts as a success.
//
// Kafka: ReplicaManager.stopReplicas
type ReplicaNotFound struct {
	event
	LeaderEpoch int32
}

// StopReplicaRejected reports that a broker has ignored one partition of a StopReplica request.
//
// Kafka: ReplicaManager.stopReplicas
type StopReplicaRejected struct {
	event
	LeaderEpoch  int32
	CurrentEpoch int32
	Error        kafka.Error
}

// PartitionMarkedOffline reports that a broker has taken a replica offline after a storage error.
//
// Kafka: ReplicaManager.markPartitionOffline
type PartitionMarkedOffline struct{ event }

// LogDirFailed reports that one of a broker's log directories has gone offline.
//
// Kafka: ReplicaManager.handleLogDirFailure
type LogDirFailed struct {
	event
	Dir int
}

// LogConfigOutdated reports that a topic's config changed while one of its logs was being created.
//
// Kafka: LogManager.topicConfigUpdated
type LogConfigOutdated struct{ event }

// LogConfigReloaded reports that a broker has created a log and reads its config again.
//
// Kafka: LogManager.finishedInitializingLog
type LogConfigReloaded struct{ event }

// IsrExpansionProposed reports that a leader wants to add a follower that has caught up to the ISR.
//
// Kafka: Partition.maybeExpandIsr
type IsrExpansionProposed struct {
	event
	IsrProposal
}

// IsrShrinkProposed reports that a leader wants to remove lagging followers from the ISR.
//
// Kafka: Partition.maybeShrinkIsr
type IsrShrinkProposed struct {
	event
	IsrProposal
	MaxLagMS int64 // the leader's replica.lag.time.max.ms
}

// IsrShrinkFailed reports that lagging followers stay in the ISR, because the leader's periodic check
// has ended with an exception (KAFKA-9672). It is not repeated until the partition has committed again.
//
// Kafka: Partition.isFollowerOutOfSync
type IsrShrinkFailed struct {
	event
	Lagging    []kafka.BrokerID
	Partition  string         // at which the check has ended; it can be another one
	Unassigned kafka.BrokerID // the member of that partition's ISR that is not in its assignment
}

// IsrUpdated reports that a leader has adopted the ISR that it proposed.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrUpdated struct {
	event
	ISR       []kafka.BrokerID
	ZkVersion int32
}

// IsrProposalRejected reports that a leader's ISR change has failed and will not be retried.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrProposalRejected struct {
	event
	Error kafka.Error
}

// IsrResponseIgnored reports that a leader has ignored an outdated AlterIsr response.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrResponseIgnored struct {
	event
	ZkVersion int32
}

// IsrChangesPropagated reports that a broker has written an ISR change notification.
//
// Kafka: ZkIsrManager.maybePropagateIsrChanges
type IsrChangesPropagated struct {
	event
	Partitions []kafka.TopicPartition
}

// RecordsAppended reports that a leader has appended records to its log.
//
// Kafka: Partition.appendRecordsToLeader
type RecordsAppended struct {
	event
	Producer     string `json:",omitempty"`
	First        int64  `json:",omitempty"` // the producer's number for the first record
	Records      int64
	LogEndOffset int64
}

// LogTailLost reports that a power loss has removed the last records of a log.
type LogTailLost struct {
	event
	From         int64 // the log end offset before
	LogEndOffset int64
}

// HighWatermarkAdvanced reports that a follower's fetch has let a leader commit records.
//
// Kafka: Partition.maybeIncrementLeaderHW
type HighWatermarkAdvanced struct {
	event
	HighWatermark int64
	Follower      kafka.BrokerID
}

// FetchApplied reports that a follower has appended records or learned a new high watermark.
//
// Kafka: ReplicaFetcherThread.processPartitionData
type FetchApplied struct {
	event
	LogChange
}

// LogTruncated reports that a follower has cut its log where it diverges from the leader's.
//
// Kafka: ReplicaFetcherThread.truncate
type LogTruncated struct {
	event
	LogChange
}

// FetchingSwitched reports that a script has paused or resumed a follower's fetching.
type FetchingSwitched struct {
	event
	Paused bool
}

// IsrProposal is a leader's request to change its ISR.
type IsrProposal struct {
	ISR       []kafka.BrokerID
	Proposed  []kafka.BrokerID
	ZkVersion int32
}

// LogChange is the effect of a fetch response on a follower's log.
type LogChange struct {
	From          int64 // the previous log end offset
	LogEndOffset  int64
	HighWatermark int64
}

// ShutdownResult is the result of one attempt at a controlled shutdown.
type ShutdownResult string

// The results of an attempt at a controlled shutdown.
const (
	ShutdownSucceeded        ShutdownResult = "succeeded"
	ShutdownPartitionsRemain ShutdownResult = "partitionsRemain"
	ShutdownFailed           ShutdownResult = "failed"
	ShutdownAborted          ShutdownResult = "aborted" // by an error from ZooKeeper
)

// IsRetried reports whether the broker backs off after this result, and then tries again if it has an attempt left.
func (r ShutdownResult) IsRetried() bool { return r == ShutdownPartitionsRemain || r == ShutdownFailed }

// Values implements state.Enum.
func (ShutdownResult) Values() []string {
	return state.Names(ShutdownSucceeded, ShutdownPartitionsRemain, ShutdownFailed, ShutdownAborted)
}
