package broker

import "controllerscope/core/kafka/env"

// Messages declares the trace messages that this package emits.
var Messages = []env.Message{
	{
		Key:   "broker.fenced.brokerEpoch",
		Src:   "broker.(*Broker).isBrokerEpochStale",
		Kafka: "KafkaApis.isBrokerEpochStale",
		Args:  []string{"kind", "controller", "epoch", "own", "error"},
	},
	{
		Key:   "broker.fenced.controllerEpoch",
		Src:   "broker.(*Broker).fenceStaleController",
		Kafka: "ReplicaManager.becomeLeaderOrFollower",
		Args:  []string{"kind", "controller", "epoch", "own", "error"},
	},
	{
		Key:   "broker.controllerEpoch",
		Src:   "broker.(*Broker).fenceStaleController",
		Kafka: "ReplicaManager.controllerEpoch",
		Args:  []string{"epoch", "controller"},
	},
	{
		Key:   "broker.metadata",
		Src:   "broker.(*Broker).HandleUpdateMetadata",
		Kafka: "MetadataCache.updateMetadata",
		Args:  []string{"controller", "brokers", "partitions"},
	},
	{
		Key:   "broker.leader",
		Src:   "broker.(*Broker).makeLeader",
		Kafka: "Partition.makeLeader",
		Args:  []string{"leaderEpoch", "isr", "zkVersion"},
	},
	{
		Key:   "broker.follower",
		Src:   "broker.(*Broker).makeFollower",
		Kafka: "Partition.makeFollower",
		Args:  []string{"leader", "leaderEpoch", "zkVersion"},
	},
	{
		Key:   "broker.leaderNotAlive",
		Src:   "broker.(*Broker).makeFollower",
		Kafka: "ReplicaManager.makeFollowers",
		Args:  []string{"leader", "leaderEpoch"},
	},
	{
		Key:   "broker.refuse",
		Src:   "broker.(*Broker).validatePartitionState",
		Kafka: "ReplicaManager.becomeLeaderOrFollower",
		Args:  []string{"leaderEpoch", "own", "error"},
	},
	{Key: "broker.offline", Src: "broker.(*Broker).markOffline", Kafka: "ReplicaManager.markPartitionOffline"},
	{
		Key:   "broker.log.marked",
		Src:   "broker.(*Broker).TopicConfigUpdated",
		Kafka: "LogManager.topicConfigUpdated",
	},
	{
		Key:   "broker.log.reread",
		Src:   "broker.(*Broker).finishInitializing",
		Kafka: "LogManager.finishedInitializingLog",
	},
	{
		Key:   "broker.stopped",
		Src:   "broker.(*Broker).stopReplica",
		Kafka: "ReplicaManager.stopReplicas",
		Args:  []string{"leaderEpoch"},
	},
	{
		Key:   "broker.stopRefused",
		Src:   "broker.(*Broker).stopReplica",
		Kafka: "ReplicaManager.stopReplicas",
		Args:  []string{"leaderEpoch", "own", "error"},
	},
	{
		Key:   "broker.deleted",
		Src:   "broker.(*Broker).deleteReplica",
		Kafka: "ReplicaManager.stopPartitions",
		Args:  []string{"leaderEpoch"},
	},
	{
		Key:   "broker.isr.expand",
		Src:   "broker.(*Broker).maybeExpandISR",
		Kafka: "Partition.maybeExpandIsr",
		Args:  []string{"isr", "proposed", "zkVersion"},
	},
	{
		Key:   "broker.isr.shrink",
		Src:   "broker.(*Broker).maybeShrinkISR",
		Kafka: "Partition.maybeShrinkIsr",
		Args:  []string{"isr", "proposed", "zkVersion"},
	},
	{
		Key:   "broker.isr.updated",
		Src:   "broker.(*Broker).handleISRResult",
		Kafka: "Partition.handleAlterIsrResponse",
		Args:  []string{"isr", "zkVersion"},
	},
	{
		Key:   "broker.isr.giveUp",
		Src:   "broker.(*Broker).handleISRResult",
		Kafka: "Partition.handleAlterIsrResponse",
		Args:  []string{"error"},
	},
	{
		Key:   "broker.isr.ignored",
		Src:   "broker.(*Broker).handleISRResult",
		Kafka: "Partition.handleAlterIsrResponse",
		Args:  []string{"zkVersion"},
	},
	{
		Key:   "broker.isr.announced",
		Src:   "broker.(*Broker).PropagateISRChanges",
		Kafka: "ZkIsrManager.maybePropagateIsrChanges",
		Args:  []string{"partitions"},
	},
	{
		Key:   "broker.logDir.failed",
		Src:   "broker.(*Broker).FailLogDir",
		Kafka: "ReplicaManager.handleLogDirFailure",
		Args:  []string{"dir"},
	},
	{
		Key:   "broker.append",
		Src:   "broker.(*Broker).Append",
		Kafka: "Partition.appendRecordsToLeader",
		Args:  []string{"records", "leo"},
	},
	{
		Key:   "broker.hw",
		Src:   "broker.(*Broker).recordFetch",
		Kafka: "Partition.maybeIncrementLeaderHW",
		Args:  []string{"hw", "follower"},
	},
	{
		Key:   "broker.fetched",
		Src:   "broker.(*Broker).applyFetchResult",
		Kafka: "ReplicaFetcherThread.processPartitionData",
		Args:  []string{"from", "leo", "hw"},
	},
	{
		Key:   "broker.truncated",
		Src:   "broker.(*Broker).applyFetchResult",
		Kafka: "ReplicaFetcherThread.truncate",
		Args:  []string{"from", "leo", "hw"},
	},
	{Key: "broker.lagging", Src: "broker.(*Broker).SetLagging", Args: []string{"on"}},
}
