package election

import (
	"slices"

	"controllerscope/core/kafka"
)

// This file contains the rules that choose a leader from a partition's replicas.

// Set is a set of brokers, represented by its membership test.
type Set func(kafka.BrokerID) bool

// SetOf returns the set of the given brokers.
func SetOf(members ...kafka.BrokerID) Set {
	return func(b kafka.BrokerID) bool { return slices.Contains(members, b) }
}

// OfflinePartitionLeader returns the first assigned replica that is online and in the ISR. If there
// is none and allowUnclean is set, it returns the first online replica, trading durability for
// availability. It mirrors PartitionLeaderElectionAlgorithms.offlinePartitionLeaderElection.
func OfflinePartitionLeader(
	assignment, isr []kafka.BrokerID, online Set, allowUnclean bool,
) (leader kafka.BrokerID, found, wasUnclean bool) {
	if leader, found = firstInSync(assignment, isr, online); found || !allowUnclean {
		return leader, found, false
	}
	for _, b := range assignment {
		if online(b) {
			return b, true, true
		}
	}
	return kafka.NoLeader, false, false
}

// ReassignPartitionLeader returns the first target replica that is online and in the ISR. It
// mirrors PartitionLeaderElectionAlgorithms.reassignPartitionLeaderElection.
func ReassignPartitionLeader(
	target, isr []kafka.BrokerID, online Set,
) (leader kafka.BrokerID, found bool) {
	return firstInSync(target, isr, online)
}

// PreferredReplicaLeader returns the first assigned replica, provided that it is online and in the
// ISR. It mirrors PartitionLeaderElectionAlgorithms.preferredReplicaPartitionLeaderElection.
func PreferredReplicaLeader(
	assignment, isr []kafka.BrokerID, online Set,
) (leader kafka.BrokerID, found bool) {
	return firstInSync(assignment[:min(1, len(assignment))], isr, online)
}

// ControlledShutdownLeader returns the first assigned replica that is online, in the ISR, and not
// shutting down. It mirrors
// PartitionLeaderElectionAlgorithms.controlledShutdownPartitionLeaderElection.
func ControlledShutdownLeader(
	assignment, isr []kafka.BrokerID, online, shuttingDown Set,
) (leader kafka.BrokerID, found bool) {
	return firstInSync(assignment, isr, func(b kafka.BrokerID) bool {
		return online(b) && !shuttingDown(b)
	})
}

func firstInSync(candidates, isr []kafka.BrokerID, eligible Set) (kafka.BrokerID, bool) {
	for _, b := range candidates {
		if eligible(b) && slices.Contains(isr, b) {
			return b, true
		}
	}
	return kafka.NoLeader, false
}
