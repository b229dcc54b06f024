package env

import "controllerscope/core/kafka"

// This file defines the points at which a student's decisions can take the place of Kafka's.

// Rules replaces some of Kafka's decisions. A nil function leaves its decision to Kafka's own rule,
// so the zero value is Kafka 2.8.2. The functions must not block or modify their arguments.
type Rules struct {
	// ChooseLeader returns the replica that takes over an offline partition, or kafka.NoLeader to wait.
	// If decided is false, Kafka chooses, so that a student can take over only some partitions. It replaces
	// PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection.
	ChooseLeader func(OfflinePartition) (leader kafka.BrokerID, decided bool)
	// ClassifyBrokers compares the broker epochs in the controller's cache with those of the current
	// registrations. It replaces the comparison in KafkaController.processBrokerChange.
	ClassifyBrokers func(cached, current map[kafka.BrokerID]int64) BrokerChange
	// AcceptLeaderAndIsr reports whether a broker applies one partition of a LeaderAndIsr request. It
	// replaces the epoch checks in KafkaApis.handleLeaderAndIsrRequest and
	// ReplicaManager.becomeLeaderOrFollower.
	AcceptLeaderAndIsr func(tp kafka.TopicPartition, request, own Epochs) bool
	// ShouldPurge reports whether a broker deletes a config change notification. It replaces the age
	// check in ZkNodeChangeNotificationListener.purgeObsoleteNotifications.
	ShouldPurge func(Notification) bool
}

// OfflinePartition is what the controller knows about a partition that needs a leader.
type OfflinePartition struct {
	kafka.TopicPartition
	Replicas []kafka.BrokerID // in assignment order
	ISR      []kafka.BrokerID // as stored in ZooKeeper, so it can include brokers that have failed
	Live     []kafka.BrokerID // the replicas that are online, in assignment order
}

// BrokerChange is the difference between /brokers/ids and the controller's cache. Each list is sorted.
// New and bounced brokers must be registered.
type BrokerChange struct{ New, Dead, Bounced []kafka.BrokerID }

// Epochs holds the epochs in a LeaderAndIsr request, or those of the broker that receives it.
type Epochs struct {
	Broker     int64
	Controller int32
	Leader     int32 // -1 if the broker has no role for the partition yet
}

// AreCurrent reports whether Kafka applies a request with these epochs on a broker that has own.
func (e Epochs) AreCurrent(own Epochs) bool {
	return e.Broker >= own.Broker && e.Controller >= own.Controller && e.Leader > own.Leader
}

// Notification is a child of /config/changes, as a broker sees it at the end of a scan.
type Notification struct {
	Path          string
	Number        int64 // its sequence number
	AgeMS         int64 // by the broker's clock
	LastProcessed int64 // the highest sequence number that this broker has processed
}
