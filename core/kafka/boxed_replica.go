package kafka

import (
	"fmt"
	"math"
	"slices"
	"strconv"
)

// This file reproduces how Kafka treats a hand-written reassignment plan whose replica IDs are not
// integers.

// BoxedReplica is an element of a replica list as the JVM holds it, written as compact JSON.
//
// Kafka binds the replicas in /admin/reassign_partitions to a java.util.List[Int]. The element type
// is erased, so Jackson accepts any JSON value: "4", 4.0, null. Scala can compare, copy and
// serialize such values, and fails only where it unboxes one. By then the value is usually in the
// topic znode and in the controller's cache.
type BoxedReplica string

// nullReplica unboxes to 0 but is not equal to 0.
const nullReplica BoxedReplica = "null"

func (r BoxedReplica) isInt() bool {
	_, err := strconv.ParseInt(string(r), 10, 32)
	return err == nil
}

// number returns the broker ID that r is numerically equal to, if any.
func (r BoxedReplica) number() (BrokerID, bool) {
	f, err := strconv.ParseFloat(string(r), 64)
	if err != nil || f != math.Trunc(f) || f < math.MinInt32 || f > math.MaxInt32 {
		return 0, false
	}
	return BrokerID(f), true
}

// equal is Scala's ==, under which 4.0 equals 4 and "4" does not.
func (r BoxedReplica) equal(other BoxedReplica) bool {
	a, aOK := r.number()
	b, bOK := other.number()
	return r == other || aOK && bOK && a == b
}

// BoxedReplicas is a replica list whose elements need not be integers.
type BoxedReplicas []BoxedReplica

// Box converts broker IDs to their boxed form.
func Box(ids []BrokerID) BoxedReplicas {
	list := make(BoxedReplicas, len(ids))
	for i, id := range ids {
		list[i] = BoxedReplica(id.String())
	}
	return list
}

// AllInts reports whether every element is a 32-bit integer.
func (list BoxedReplicas) AllInts() bool {
	return !slices.ContainsFunc(list, func(r BoxedReplica) bool { return !r.isInt() })
}

// IDs returns the brokers that the elements equal or unbox to, and skips all other elements.
func (list BoxedReplicas) IDs() []BrokerID {
	ids := make([]BrokerID, 0, len(list))
	for _, r := range list {
		if id, ok := r.number(); ok || r == nullReplica {
			ids = append(ids, id)
		}
	}
	return ids
}

// Check returns an error if unboxing an element would throw. See BoxesRunTime.unboxToInt.
func (list BoxedReplicas) Check() error {
	for _, r := range list {
		if !r.isInt() && r != nullReplica {
			return fmt.Errorf("replica %s is not a 32-bit integer (ClassCastException)", r)
		}
	}
	return nil
}

// Equal compares two lists in order, using Scala's equality.
func (list BoxedReplicas) Equal(other BoxedReplicas) bool {
	return slices.EqualFunc(list, other, BoxedReplica.equal)
}

// Without returns a copy of the list without the elements that equal one in drop.
func (list BoxedReplicas) Without(drop BoxedReplicas) BoxedReplicas {
	return slices.DeleteFunc(slices.Clone(list), func(r BoxedReplica) bool {
		return slices.ContainsFunc(drop, r.equal)
	})
}

// BoxedAssignment is a ReplicaAssignment whose elements need not be integers.
type BoxedAssignment struct {
	Replicas, Adding, Removing BoxedReplicas
}

// Origin returns the replicas before the reassignment.
func (b BoxedAssignment) Origin() BoxedReplicas { return b.Replicas.Without(b.Adding) }

// Target returns the replicas after the reassignment.
func (b BoxedAssignment) Target() BoxedReplicas { return b.Replicas.Without(b.Removing) }

// ReassignTo returns the assignment that moves the origin replicas to target.
// It mirrors ReplicaAssignment.reassignTo.
func (b BoxedAssignment) ReassignTo(target BoxedReplicas) ReplicaAssignment {
	origin := b.Origin()
	var full BoxedReplicas
	for _, r := range slices.Concat(target, origin) {
		if !slices.ContainsFunc(full, r.equal) {
			full = append(full, r)
		}
	}
	return BoxedAssignment{full, full.Without(origin), full.Without(target)}.assignment()
}

func (b BoxedAssignment) assignment() ReplicaAssignment {
	a := ReplicaAssignment{Replicas: b.Replicas.IDs(), Adding: b.Adding.IDs(), Removing: b.Removing.IDs()}
	if !b.Replicas.AllInts() {
		a.boxed = &b
	}
	return a
}

// Boxed returns the assignment including any elements that are not broker IDs.
func (a ReplicaAssignment) Boxed() BoxedAssignment {
	if a.boxed != nil {
		return *a.boxed
	}
	return BoxedAssignment{Box(a.Replicas), Box(a.Adding), Box(a.Removing)}
}

// CheckReplicas returns the error that Kafka runs into when it unboxes all replicas, or nil.
func (a ReplicaAssignment) CheckReplicas() error {
	if a.boxed == nil {
		return nil
	}
	return a.boxed.Replicas.Check()
}

// CheckPreferred returns the error that Kafka runs into when it unboxes the first replica, or nil.
func (a ReplicaAssignment) CheckPreferred() error {
	if a.boxed == nil {
		return nil
	}
	return a.boxed.Replicas[:1].Check()
}
