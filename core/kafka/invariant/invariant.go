// Package invariant lists the rules that the znodes of every partition must satisfy.
//
// They need neither a history nor a view into a broker, so the same list serves the simulator, the outcomes
// of a live cluster and the diagnosis of a dump. Package sim has the invariants that need more.
package invariant

import (
	"slices"

	"controllerscope/core/kafka"
)

// The names of the invariants.
const (
	LeaderInISR     = "leader-in-isr"     // if a partition has a leader, the leader is in the ISR
	ISRInAssignment = "isr-in-assignment" // every ISR member is an assigned replica
	ISRNotEmpty     = "isr-not-empty"     // the ISR is never empty
)

// Invariant is a rule about a partition's state znode and its replicas in the topic znode.
type Invariant struct {
	Name string
	// SpansZnodes is set if the rule relates the two znodes. The controller writes them one at a time, so the
	// rule need not hold while it is processing an event. To cancel or replace a reassignment, it first stores
	// the new replicas, and then takes each dropped one out of the ISR (KafkaController.updateCurrentReassignment).
	SpansZnodes bool

	holds func(replicas []kafka.BrokerID, state kafka.LeaderAndIsr) bool
}

var all = []Invariant{{
	Name: LeaderInISR,
	holds: func(_ []kafka.BrokerID, state kafka.LeaderAndIsr) bool {
		return state.Leader == kafka.NoLeader || slices.Contains(state.ISR, state.Leader)
	},
}, {
	Name:        ISRInAssignment,
	SpansZnodes: true,
	holds: func(replicas []kafka.BrokerID, state kafka.LeaderAndIsr) bool {
		return len(replicas) == 0 || len(kafka.Without(state.ISR, replicas)) == 0
	},
}, {
	Name:  ISRNotEmpty,
	holds: func(_ []kafka.BrokerID, state kafka.LeaderAndIsr) bool { return len(state.ISR) > 0 },
}}

// All returns the invariants.
func All() []Invariant { return slices.Clone(all) }

// Violated returns the invariants that a partition violates, in the order of All. replicas is empty if the
// assignment is unknown.
func Violated(replicas []kafka.BrokerID, state kafka.LeaderAndIsr) (violated []Invariant) {
	for _, invariant := range all {
		if !invariant.holds(replicas, state) {
			violated = append(violated, invariant)
		}
	}
	return violated
}
