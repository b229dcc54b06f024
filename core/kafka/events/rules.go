package events

import "controllerscope/core/kafka"

// This file declares the events that report the answers of custom rules; see env.Rules. A leader that a
// custom rule has chosen is reported like any other, with CustomStrategy.

// CustomBrokerChange reports how a custom rule has classified the brokers. [BrokersChanged] follows.
//
// Kafka: KafkaController.processBrokerChange
type CustomBrokerChange struct {
	event
	New     []kafka.BrokerID
	Dead    []kafka.BrokerID
	Bounced []kafka.BrokerID
}

// CustomEpochCheck reports whether a custom rule lets a broker apply one partition of a LeaderAndIsr
// request. The fields that start with Own are the broker's, and the others are the request's.
//
// Kafka: ReplicaManager.becomeLeaderOrFollower
type CustomEpochCheck struct {
	event
	Accepted           bool
	BrokerEpoch        int64
	OwnBrokerEpoch     int64
	ControllerEpoch    int32
	OwnControllerEpoch int32
	LeaderEpoch        int32
	OwnLeaderEpoch     int32
}

// CustomPurgeCheck reports whether a custom rule purges a config change notification. If it does,
// [NotificationPurged] follows.
//
// Kafka: ZkNodeChangeNotificationListener.purgeObsoleteNotifications
type CustomPurgeCheck struct {
	event
	Purge bool
	AgeMS int64
}
