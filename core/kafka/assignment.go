package kafka

import "slices"

// This file defines a partition's replica list and how it changes during a reassignment.

// ReplicaAssignment is the ordered replica list of a partition. The first replica is the preferred
// leader. During a reassignment, Replicas is the union of the old and new replicas, and Adding and
// Removing are subsets of it (KIP-455). It mirrors kafka.controller.ReplicaAssignment.
type ReplicaAssignment struct {
	Replicas, Adding, Removing []BrokerID
}

// IsReassigning reports whether replicas are being added or removed.
func (a ReplicaAssignment) IsReassigning() bool { return len(a.Adding)+len(a.Removing) > 0 }

// IsAdding reports whether a reassignment is adding a replica on the broker.
func (a ReplicaAssignment) IsAdding(id BrokerID) bool { return slices.Contains(a.Adding, id) }

// Origin returns the replicas that the partition had before the reassignment.
func (a ReplicaAssignment) Origin() []BrokerID { return Without(a.Replicas, a.Adding) }

// Target returns the replicas that the partition will have after the reassignment.
func (a ReplicaAssignment) Target() []BrokerID { return Without(a.Replicas, a.Removing) }

// ReassignTo returns the assignment for a move to target: the target replicas, followed by the
// remaining origin replicas. It replaces any reassignment in progress, so passing Origin cancels
// one. It mirrors ReplicaAssignment.reassignTo.
func (a ReplicaAssignment) ReassignTo(target []BrokerID) ReplicaAssignment {
	origin := a.Origin()
	all := make([]BrokerID, 0, len(target)+len(origin))
	for _, b := range slices.Concat(target, origin) {
		if !slices.Contains(all, b) {
			all = append(all, b)
		}
	}
	return ReplicaAssignment{Replicas: all, Adding: Without(all, origin), Removing: Without(all, target)}
}

// Completed returns the assignment that remains once the reassignment has finished.
func (a ReplicaAssignment) Completed() ReplicaAssignment {
	return ReplicaAssignment{Replicas: a.Target()}
}

// RemoveReplica returns a copy of the assignment without broker b.
func (a ReplicaAssignment) RemoveReplica(b BrokerID) ReplicaAssignment {
	drop := []BrokerID{b}
	return ReplicaAssignment{
		Replicas: Without(a.Replicas, drop),
		Adding:   Without(a.Adding, drop),
		Removing: Without(a.Removing, drop),
	}
}

// Equal reports whether both assignments have the same three lists in the same order.
func (a ReplicaAssignment) Equal(o ReplicaAssignment) bool {
	return slices.Equal(a.Replicas, o.Replicas) && slices.Equal(a.Adding, o.Adding) &&
		slices.Equal(a.Removing, o.Removing)
}

// Without returns a copy of list without the brokers in drop.
func Without(list, drop []BrokerID) []BrokerID {
	kept := make([]BrokerID, 0, len(list))
	for _, b := range list {
		if !slices.Contains(drop, b) {
			kept = append(kept, b)
		}
	}
	return kept
}

// RoundRobin places replica j of partition p on the (p+j)th of the brokers, wrapping around.
func RoundRobin(brokers []BrokerID, partitions, replicas int) [][]BrokerID {
	out := make([][]BrokerID, partitions)
	for p := range out {
		for j := 0; j < replicas && len(brokers) > 0; j++ {
			out[p] = append(out[p], brokers[(p+j)%len(brokers)])
		}
	}
	return out
}
