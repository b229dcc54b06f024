package kafka

import "slices"

// ReplicaAssignment is the ordered replica list of a partition with what a reassignment adds and
// removes.
// Kafka: ReplicaAssignment in ControllerContext.scala.
type ReplicaAssignment struct {
	Replicas, Adding, Removing []BrokerID

	// boxed is nil unless a reassignment plan brought in replicas that are not integers. The lists
	// above then hold only the elements that refer to a broker. See BoxedReplica.
	boxed *BoxedAssignment
}

// IsReassigning reports whether replicas are being added or removed.
func (a ReplicaAssignment) IsReassigning() bool {
	return len(a.Adding)+len(a.Removing) > 0 || a.boxed != nil && len(a.boxed.Adding) > 0
}

// IsAdding reports whether a reassignment is adding a replica on the broker.
func (a ReplicaAssignment) IsAdding(id BrokerID) bool {
	if a.boxed != nil {
		return slices.ContainsFunc(a.boxed.Adding, BoxedReplica(id.String()).equal)
	}
	return slices.Contains(a.Adding, id)
}

// Origin is the list before the reassignment: replicas without the adding ones.
func (a ReplicaAssignment) Origin() []BrokerID { return Without(a.Replicas, a.Adding) }

// Target is the list after the reassignment: replicas without the removing ones.
func (a ReplicaAssignment) Target() []BrokerID { return Without(a.Replicas, a.Removing) }

// ReassignTo starts, replaces or cancels a reassignment: the target comes first, then what is left
// of the origin.
func (a ReplicaAssignment) ReassignTo(target []BrokerID) ReplicaAssignment {
	return a.Boxed().ReassignTo(Box(target))
}

// Completed returns the assignment that remains once the reassignment has finished.
func (a ReplicaAssignment) Completed() ReplicaAssignment {
	if a.boxed != nil {
		return BoxedAssignment{Replicas: a.boxed.Target()}.assignment()
	}
	return ReplicaAssignment{Replicas: a.Target()}
}

// RemoveReplica drops b from all three lists.
func (a ReplicaAssignment) RemoveReplica(b BrokerID) ReplicaAssignment {
	drop := []BrokerID{b}
	return ReplicaAssignment{
		Replicas: Without(a.Replicas, drop), Adding: Without(a.Adding, drop), Removing: Without(a.Removing, drop),
	}
}

// Equal compares all three ordered lists.
func (a ReplicaAssignment) Equal(o ReplicaAssignment) bool {
	if a.boxed != nil || o.boxed != nil {
		x, y := a.Boxed(), o.Boxed()
		return x.Replicas.Equal(y.Replicas) && x.Adding.Equal(y.Adding) && x.Removing.Equal(y.Removing)
	}
	return slices.Equal(a.Replicas, o.Replicas) && slices.Equal(a.Adding, o.Adding) &&
		slices.Equal(a.Removing, o.Removing)
}

// Without returns the members of list that are not in drop, in their order, as a new slice.
func Without(list, drop []BrokerID) []BrokerID {
	kept := make([]BrokerID, 0, len(list))
	for _, b := range list {
		if !slices.Contains(drop, b) {
			kept = append(kept, b)
		}
	}
	return kept
}
