package diagnosis

import (
	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/invariant"
	"controllerscope/core/kafka/zkdata"
)

// This file applies the invariants of a partition's znodes to a dump, which may have been taken between two
// of the controller's writes.

// invariantCauses has the cause that each invariant is reported as. checkLeader explains an empty ISR unless
// the partition has a live leader, which is then missing from it.
var invariantCauses = map[string]*cause{
	invariant.LeaderInISR:     leaderNotInISR,
	invariant.ISRInAssignment: nonReplicaInISR,
	invariant.ISRNotEmpty:     leaderNotInISR,
}

// checkInvariants reports the first invariant that a partition violates.
func (c *cluster) checkInvariants(p *partition) {
	violated := invariant.Violated(p.Replicas, p.LeaderAndIsr)
	if !p.hasState || len(violated) == 0 || c.hasEditedAssignment(p) || c.lacksEligibleLeader(p) {
		return
	}
	kind, cause, brokers := invalidISR, invariantCauses[violated[0].Name], []kafka.BrokerID{kafka.NoBroker}
	if c.mayBeMidUpdate[p.id] {
		kind = maybeInvalidISR
	}
	if cause == nonReplicaInISR {
		brokers = p.nonReplicasInISR()
	}
	c.blame(p, kind, cause, brokers...)
}

func (p *partition) nonReplicasInISR() []kafka.BrokerID { return kafka.Without(p.ISR, p.Replicas) }

// findUnfinishedUpdates finds the partitions that violate an invariant in a way that the controller may be
// about to repair, because it is canceling or replacing a reassignment. A description, which may be nil,
// was taken at another moment, so a state that it shows too has lasted.
func (c *cluster) findUnfinishedUpdates(description *dump.Description) {
	for _, p := range c.partitions {
		violated := invariant.Violated(p.Replicas, p.LeaderAndIsr)
		if len(violated) > 0 && violated[0].SpansZnodes && c.mayHaveJustDroppedReplicas(p) {
			c.mayBeMidUpdate[p.id] = true
		}
	}
	if description == nil {
		return
	}
	for _, described := range describedPartitions(description) {
		if c.mayBeMidUpdate[described.id] && !c.disagrees(c.partition(described.id), described) {
			delete(c.mayBeMidUpdate, described.id)
		}
	}
}

// mayHaveJustDroppedReplicas reports whether the dump has every trace that a cancellation in progress leaves.
func (c *cluster) mayHaveJustDroppedReplicas(p *partition) bool {
	// Starting the reassignment and canceling it each rewrite the topic znode.
	wasRewritten := c.nodes[zkdata.TopicPath(p.id.Topic)].Version >= 2
	// A controller raises the leader epoch when it starts or resumes a reassignment.
	wasResumed := c.controller != kafka.NoBroker && p.ControllerEpoch == c.epoch && p.LeaderEpoch > 0
	// It removes a dead replica from the ISR at once, and never removes the last member.
	areRemovable := len(c.dead(p.nonReplicasInISR())) == 0 && overlap(p.ISR, p.Replicas)
	return wasRewritten && wasResumed && areRemovable
}
