// Package election implements the four partition leader election strategies of Kafka 2.8.2 as pure
// functions.
//
// There is no voting and no comparison of logs. Every member of the in-sync replica set (ISR) has
// all committed records, so the controller can safely choose any of them, and it takes the first
// eligible one in assignment order.
//
// As in Kafka, each strategy has two layers. The functions in algorithms.go choose a broker.
// [Offline], [Reassign], [Preferred] and [ControlledShutdown] call them, and also compute the new
// ISR and the brokers to notify.
package election

import (
	"slices"

	"controllerscope/core/kafka"
)

// Result is the outcome of one election. It mirrors ElectionResult.
type Result struct {
	// Next is the new state, valid only if Elected is set. Its leader epoch is incremented, and its
	// ZkVersion is unchanged so that it can be used for a conditional write.
	Next    kafka.LeaderAndIsr
	Elected bool
	// Unclean reports that the leader was not in the ISR, so committed records may be lost.
	Unclean bool
	// Recipients are the brokers that must receive a LeaderAndIsr request.
	Recipients []kafka.BrokerID
}

// Offline elects a leader for a partition that has lost its leader. Offline replicas leave the ISR.
// After an unclean election the ISR contains only the new leader, whose log becomes authoritative.
// It mirrors Election.leaderForOffline.
func Offline(
	current kafka.LeaderAndIsr, assignment []kafka.BrokerID, online Set, allowUnclean bool,
) Result {
	leader, found, unclean := OfflinePartitionLeader(assignment, current.ISR, online, allowUnclean)
	isr := filter(current.ISR, online)
	if unclean {
		isr = []kafka.BrokerID{leader}
	}
	return Result{
		Next:       newLeaderAndIsr(current, leader, isr),
		Elected:    found,
		Unclean:    unclean,
		Recipients: filter(assignment, online),
	}
}

// Appoint is like Offline for a leader that was chosen by other means; see env.Rules. The leader need
// not be online. Nobody is elected if it is not a replica.
func Appoint(current kafka.LeaderAndIsr, assignment []kafka.BrokerID, online Set, leader kafka.BrokerID) Result {
	unclean := !slices.Contains(current.ISR, leader)
	isr := filter(current.ISR, func(b kafka.BrokerID) bool { return online(b) || b == leader })
	if unclean {
		isr = []kafka.BrokerID{leader}
	}
	return Result{
		Next:       newLeaderAndIsr(current, leader, isr),
		Elected:    slices.Contains(assignment, leader),
		Unclean:    unclean,
		Recipients: filter(assignment, online),
	}
}

// Reassign elects a leader among the target replicas of a reassignment. The ISR is unchanged. It
// mirrors Election.leaderForReassign.
func Reassign(current kafka.LeaderAndIsr, target []kafka.BrokerID, online Set) Result {
	leader, found := ReassignPartitionLeader(target, current.ISR, online)
	return Result{Next: newLeaderAndIsr(current, leader, current.ISR), Elected: found, Recipients: target}
}

// Preferred elects the first assigned replica, even if it is already the leader. The ISR is
// unchanged. It mirrors Election.leaderForPreferredReplica.
func Preferred(current kafka.LeaderAndIsr, assignment []kafka.BrokerID, online Set) Result {
	leader, found := PreferredReplicaLeader(assignment, current.ISR, online)
	return Result{
		Next:       newLeaderAndIsr(current, leader, current.ISR),
		Elected:    found,
		Recipients: assignment,
	}
}

// ControlledShutdown elects a leader that is not shutting down, and removes every broker that is
// shutting down from the ISR. Those brokers remain recipients, so the old leader learns that it
// must step down. It mirrors Election.leaderForControlledShutdown.
func ControlledShutdown(
	current kafka.LeaderAndIsr, assignment []kafka.BrokerID, onlineOrShuttingDown, shuttingDown Set,
) Result {
	leader, found := ControlledShutdownLeader(assignment, current.ISR, onlineOrShuttingDown, shuttingDown)
	isr := filter(current.ISR, func(b kafka.BrokerID) bool { return !shuttingDown(b) })
	return Result{
		Next:       newLeaderAndIsr(current, leader, isr),
		Elected:    found,
		Recipients: filter(assignment, onlineOrShuttingDown),
	}
}

// newLeaderAndIsr returns the state that follows current. It mirrors LeaderAndIsr.newLeaderAndIsr.
func newLeaderAndIsr(
	current kafka.LeaderAndIsr, leader kafka.BrokerID, isr []kafka.BrokerID,
) kafka.LeaderAndIsr {
	return kafka.LeaderAndIsr{
		Leader:      leader,
		LeaderEpoch: current.LeaderEpoch + 1,
		ISR:         isr,
		ZkVersion:   current.ZkVersion,
	}
}

// filter returns a new slice with the members of list that are in s.
func filter(list []kafka.BrokerID, s Set) []kafka.BrokerID {
	kept := make([]kafka.BrokerID, 0, len(list))
	for _, b := range list {
		if s(b) {
			kept = append(kept, b)
		}
	}
	return kept
}
