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
	fact
	State string // such as "RUNNING"
	Value int64
}

// BrokerRegistered reports that a broker has created its znode and learned its broker epoch.
//
// Kafka: KafkaZkClient.registerBroker
type BrokerRegistered struct {
	fact
	Epoch string
}

// ControlledShutdownAttempted reports that a broker has asked the controller for a controlled
// shutdown.
//
// Kafka: KafkaServer.controlledShutdown
type ControlledShutdownAttempted struct {
	fact
	Attempt    int
	Controller kafka.BrokerID
	Result     ShutdownResult
	Outcome    string // the result in words
}

// BrokerShutDown reports that a broker has completed its shutdown.
//
// Kafka: KafkaServer.startup
type BrokerShutDown struct {
	fact
	Error string // empty after a normal shutdown
}

// StaleBrokerEpoch reports that a broker has rejected a request that was meant for an earlier
// registration.
//
// Kafka: KafkaApis.isBrokerEpochStale
type StaleBrokerEpoch struct {
	fact
	API          string
	Controller   kafka.BrokerID
	Epoch        string
	CurrentEpoch string
}

// StaleControllerEpoch reports that a broker has rejected a request from a former controller.
//
// Kafka: ReplicaManager.becomeLeaderOrFollower
type StaleControllerEpoch struct {
	fact
	API          string
	Controller   kafka.BrokerID
	Epoch        int32
	CurrentEpoch int32
}

// ControllerEpochRaised reports that a broker has seen a higher controller epoch.
//
// Kafka: ReplicaManager.controllerEpoch
type ControllerEpochRaised struct {
	fact
	Epoch      int32
	Controller kafka.BrokerID
}

// MetadataUpdated reports that a broker has updated its metadata cache.
//
// Kafka: MetadataCache.updateMetadata
type MetadataUpdated struct {
	fact
	Controller kafka.BrokerID
	Brokers    []kafka.BrokerID
	Partitions int
}

// BecameLeader reports that a broker has applied a LeaderAndIsr request as a partition's leader.
//
// Kafka: Partition.makeLeader
type BecameLeader struct {
	fact
	LeaderEpoch int32
	ISR         []kafka.BrokerID
	ZkVersion   int32
}

// BecameFollower reports that a broker has applied a LeaderAndIsr request as a follower.
//
// Kafka: Partition.makeFollower
type BecameFollower struct {
	fact
	Leader      kafka.BrokerID
	LeaderEpoch int32
	ZkVersion   int32
}

// LeaderUnavailable reports that a broker cannot follow a partition because it knows of no live
// leader.
//
// Kafka: ReplicaManager.makeFollowers
type LeaderUnavailable struct {
	fact
	Leader      kafka.BrokerID
	LeaderEpoch int32
}

// LeaderAndIsrRejected reports that a broker has ignored one partition of a LeaderAndIsr request.
//
// Kafka: ReplicaManager.becomeLeaderOrFollower
type LeaderAndIsrRejected struct {
	fact
	LeaderEpoch  int32
	CurrentEpoch int32
	Error        kafka.Error
}

// ReplicaStopped reports that a broker has stopped a replica and kept its log.
//
// Kafka: ReplicaManager.stopReplicas
type ReplicaStopped struct {
	fact
	LeaderEpoch int32
}

// ReplicaDeleted reports that a broker has stopped a replica and deleted its log.
//
// Kafka: ReplicaManager.stopPartitions
type ReplicaDeleted struct {
	fact
	LeaderEpoch int32
}

// StopReplicaRejected reports that a broker has ignored one partition of a StopReplica request.
//
// Kafka: ReplicaManager.stopReplicas
type StopReplicaRejected struct {
	fact
	LeaderEpoch  int32
	CurrentEpoch int32
	Error        kafka.Error
}

// PartitionMarkedOffline reports that a broker has taken a replica offline after a storage error.
//
// Kafka: ReplicaManager.markPartitionOffline
type PartitionMarkedOffline struct{ fact }

// LogDirFailed reports that one of a broker's log directories has gone offline.
//
// Kafka: ReplicaManager.handleLogDirFailure
type LogDirFailed struct {
	fact
	Dir int
}

// LogConfigOutdated reports that a topic's config changed while one of its logs was being created.
//
// Kafka: LogManager.topicConfigUpdated
type LogConfigOutdated struct{ fact }

// LogConfigReloaded reports that a broker has created a log and reads its config again.
//
// Kafka: LogManager.finishedInitializingLog
type LogConfigReloaded struct{ fact }

// IsrExpansionProposed reports that a leader wants to add a follower that has caught up to the ISR.
//
// Kafka: Partition.maybeExpandIsr
type IsrExpansionProposed struct {
	fact
	IsrProposal
}

// IsrShrinkProposed reports that a leader wants to remove lagging followers from the ISR.
//
// Kafka: Partition.maybeShrinkIsr
type IsrShrinkProposed struct {
	fact
	IsrProposal
}

// IsrUpdated reports that a leader has adopted the ISR that it proposed.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrUpdated struct {
	fact
	ISR       []kafka.BrokerID
	ZkVersion int32
}

// IsrProposalRejected reports that a leader's ISR change has failed and will not be retried.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrProposalRejected struct {
	fact
	Error kafka.Error
}

// IsrResponseIgnored reports that a leader has ignored an outdated AlterIsr response.
//
// Kafka: Partition.handleAlterIsrResponse
type IsrResponseIgnored struct {
	fact
	ZkVersion int32
}

// IsrChangesPropagated reports that a broker has written an ISR change notification.
//
// Kafka: ZkIsrManager.maybePropagateIsrChanges
type IsrChangesPropagated struct {
	fact
	Partitions []kafka.TopicPartition
}

// RecordsAppended reports that a leader has appended records to its log.
//
// Kafka: Partition.appendRecordsToLeader
type RecordsAppended struct {
	fact
	Records      int64
	LogEndOffset int64
}

// HighWatermarkAdvanced reports that a follower's fetch has let a leader commit records.
//
// Kafka: Partition.maybeIncrementLeaderHW
type HighWatermarkAdvanced struct {
	fact
	HighWatermark int64
	Follower      kafka.BrokerID
}

// FetchApplied reports that a follower has appended records or learned a new high watermark.
//
// Kafka: ReplicaFetcherThread.processPartitionData
type FetchApplied struct {
	fact
	LogChange
}

// LogTruncated reports that a follower has cut its log where it diverges from the leader's.
//
// Kafka: ReplicaFetcherThread.truncate
type LogTruncated struct {
	fact
	LogChange
}

// FetchingSwitched reports that a script has paused or resumed a follower's fetching.
type FetchingSwitched struct {
	fact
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
)

// Values implements state.Enum.
func (ShutdownResult) Values() []string {
	return state.Names(ShutdownSucceeded, ShutdownPartitionsRemain, ShutdownFailed)
}
