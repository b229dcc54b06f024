package kafkalog

// This file says what Kafka 2.8.2 would log during a simulated run. It leaves out any message that a
// trace event does not establish. The tests in headless/verify/kafkaplay check the rest against the logs
// of real clusters.

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// LogLine is a [Message] that Kafka would log at least once.
type LogLine struct {
	ID       string `json:"id"`
	Fragment string `json:"fragment"`
	File     string `json:"file"`
	Level    string `json:"level"`
	// Disabled is set if Kafka's default log4j.properties suppresses the line.
	Disabled bool  `json:"disabled,omitempty"`
	Brokers  []int `json:"brokers"` // those that log it, in ascending order
	Events   []int `json:"events"`  // the indexes of the trace events at which they do
}

// Logged returns what Kafka would log for the events after index from, up to and including index to, in
// order of first occurrence.
func (r *Reference) Logged(t *trace.Trace, from, to int) (lines []LogLine) {
	for _, event := range t.Events[from+1 : to+1] {
		for _, id := range messagesOf(event.Data) {
			broker, isBroker := writerOf(event)
			if !isBroker {
				continue
			}
			i := slices.IndexFunc(lines, func(line LogLine) bool { return line.ID == id })
			if i < 0 {
				m := r.Message(id)
				i, lines = len(lines), append(lines, LogLine{
					ID: id, Fragment: m.Patterns[0].String(), File: m.File, Level: m.Level, Disabled: m.Disabled(),
				})
			}
			line := &lines[i]
			line.Events = append(line.Events, event.Index)
			if at, found := slices.BinarySearch(line.Brokers, broker); !found {
				line.Brokers = slices.Insert(line.Brokers, at, broker)
			}
		}
	}
	return lines
}

// writerOf returns the broker that would log an event, unless it is that of a tool or a standalone client.
func writerOf(event *trace.Event) (broker int, isBroker bool) {
	process, _, _ := strings.Cut(event.Process(), ">") // the sender, if it is a channel
	// These events are traced on the thread that causes them, which is not the broker's.
	switch e := event.Data.(type) {
	case events.ProduceRetried:
		process = e.Broker.String()
	case events.ZkClientDisconnected:
		process = e.Client
	case events.ZkClientExpired:
		process = e.Client
	}
	broker, err := strconv.Atoi(process)
	return broker, err == nil
}

// messagesOf returns the IDs of the messages that Kafka logs at an event.
func messagesOf(event events.Event) (ids []string) {
	logIf := func(condition bool, id string) {
		if condition {
			ids = append(ids, id)
		}
	}
	log := func(id string) { logIf(true, id) }

	switch e := event.(type) {
	// KafkaController
	case events.ControllerElected:
		log("controller-elected")
	case events.ControllerElectionSkipped:
		log("election-lost")
	case events.FailoverCompleted:
		log("controller-ready")
	case events.ResignationCompleted:
		log("resigned")
	case events.ControllerMoved:
		log("controller-moved")
	case events.BatchIllegalState:
		log("forced-resignation")
	case events.EventFailed:
		log("event-failed")
	case events.BrokersChanged:
		logIf(len(e.Bounced) > 0, "broker-bounced")
		logIf(len(e.Dead) > 0, "broker-left")
	case events.LiveBrokersRemoved:
		log("broker-failed")
	case events.LiveBrokersAdded:
		logIf(len(e.Brokers) > 0, "broker-joined")
	case events.ControlledShutdownStarted:
		log("shutdown-requested")
	case events.ReplicaElectionStarted:
		logIf(e.Election == "PREFERRED" && len(e.Partitions) > 0, "election-requested")
		logIf(e.Election == "UNCLEAN", "unclean-election-requested")
	case events.LeaderImbalanceChecked:
		logIf(e.NotLed == 0, "leaders-balanced")
		logIf(e.NotLed > 0, "leaders-imbalanced")
	case events.PreferredElectionFailed:
		logIf(e.Leader != kafka.NoBroker, "preferred-leader-not-restored")
	case events.ReassignmentFailed:
		log("reassignment-failed")
	case events.DeletionRequested:
		logIf(len(e.Unknown) > 0, "deletion-of-unknown-topic")
	case events.DeletionStarted:
		log("deletion-started")
	case events.DeletionPaused:
		logIf(len(e.Topics) > 0, "deletion-halted")
	case events.DeletionCompleted:
		log("deletion-completed")

	// ControllerChannelManager
	case events.ConnectionRefused:
		logIf(slices.Contains([]string{"LeaderAndIsr", "UpdateMetadata", "StopReplica"}, e.API), "broker-unreachable")

	// The state machines
	case events.PartitionStateChanged:
		logIf(e.To == kafka.NewPartition, "partitions-created")
		logIf(e.To == kafka.OnlinePartition, "leader-elected")
		logIf(e.From == kafka.OnlinePartition && e.To == kafka.OfflinePartition, "partition-went-offline")
	case events.NoLiveReplica:
		log("new-partition-without-leader")
	case events.PartitionStateChangeFailed:
		logIf(e.Cause == events.ZnodeExists, "state-znode-exists")
		logIf(e.From == kafka.OfflinePartition, "partition-offline")
		logIf(e.From == kafka.OnlinePartition, "leader-move-failed")
		logIf(e.Strategy == events.ControlledShutdownStrategy, "handover-failed")
		logIf(e.Strategy == events.PreferredStrategy, "preferred-election-failed")
	case events.ReplicaStateChanged:
		logIf(e.To == kafka.OnlineReplica, "replica-online")
		logIf(e.To == kafka.OfflineReplica, "replica-went-offline")
	case events.ReplicaStateChangeFailed:
		log("replica-transition-failed")
	case events.PartitionStateChangeInvalid, events.ReplicaStateChangeInvalid:
		log("invalid-transition")

	// KafkaServer and ZooKeeperClient
	case events.BrokerRegistered:
		log("registered")
	case events.BrokerShutDown:
		logIf(strings.Contains(e.Error, zk.NodeExists.Error()), registrationExists)
	case events.ZkClientDisconnected:
		log("zookeeper-connecting")
	case events.ZkClientExpired:
		log("session-expired")
	case events.ControlledShutdownAttempted:
		logIf(e.Result == events.ShutdownSucceeded, "shutdown-succeeded")
		logIf(e.Result.IsRetried(), "shutdown-retried") // even after the last attempt
		logIf(e.Result.IsRetried() && e.Last, "shutdown-unclean")

	// KafkaApis, ReplicaManager and Partition
	case events.StaleBrokerEpoch:
		log("stale-broker-epoch")
	case events.StaleControllerEpoch:
		log("stale-controller-epoch")
	case events.LeaderAndIsrRejected:
		logIf(e.Error == kafka.STALE_CONTROLLER_EPOCH && e.LeaderEpoch == e.CurrentEpoch, "same-leader-epoch")
	case events.LeaderUnavailable:
		logIf(e.Leader == kafka.NoBroker, "leader-unavailable")
		logIf(e.Leader != kafka.NoBroker, "leader-unknown")
	case events.ProduceRetried:
		logIf(e.Error == kafka.NOT_ENOUGH_REPLICAS, "not-enough-replicas")
	case events.IsrShrinkProposed:
		log("isr-shrinking")
	case events.IsrUpdated:
		log("isr-updated")
	case events.LogTruncated:
		log("truncated")
	case events.LogDirFailed:
		log("log-dir-failed")

	// ZkNodeChangeNotificationListener
	case events.NotificationPurged:
		log("notification-purged")
	}
	return ids
}
