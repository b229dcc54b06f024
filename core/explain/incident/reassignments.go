package incident

// This file finds the reassignments that are pending, and explains what holds them up. See also pending.go.

import (
	"slices"
	"strings"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// pendingReassignments returns a condition for each reassignment that is dormant, blocked or left over.
func (t *Tracker) pendingReassignments() (conditions []condition) {
	started := t.cache().PartitionsBeingReassigned().Names(t.doc)
	for partition, znode := range t.requestedReassignments() { // the caller sorts
		if t.holdsReassignment(partition) || t.isBeingDeleted(partition) {
			continue
		}
		dormant := Key{Kind: DormantReassignment, Subject: partition}
		switch {
		case t.isDormant(dormant, znode):
			cause := t.past.edited[znode].then(t.link(UnreadPlan, "").withName(znode))
			conditions = append(conditions, condition{dormant, cause})
		case t.isMoving(partition): // the topic's znode shows that it has started
			started = append(started, partition)
		case t.whyNoControl().IsKnown(): // there is no controller to start it
			cause := join(t.past.written[znode], t.whyNoControl()).then(t.link(NeedsControl, ""))
			conditions = append(conditions, condition{Key{Kind: BlockedReassignment, Subject: partition}, cause})
		}
	}
	for _, partition := range started {
		if c, isStuck := t.stuckReassignment(partition); isStuck {
			conditions = append(conditions, c)
		}
	}
	return conditions
}

// requestedReassignments returns, by partition, the znode that asks for its reassignment.
func (t *Tracker) requestedReassignments() map[string]string {
	requested := map[string]string{}
	for partition, assignment := range t.assigned { // order is irrelevant
		if assignment.IsReassigning() {
			requested[partition] = zkdata.TopicPath(kafka.TopicOf(partition))
		}
	}
	plan, _ := zkdata.DecodePartitionReassignment([]byte(state.Znode(zkdata.ReassignPartitionsPath).Data().Get(t.doc)))
	for _, entry := range plan {
		if now, ok := t.assigned[entry.String()]; ok && !slices.Equal(now.Replicas, entry.Replicas) {
			requested[entry.String()] = zkdata.ReassignPartitionsPath
		}
	}
	return requested
}

// stuckReassignment returns the condition of a reassignment that has started, unless it is making progress.
func (t *Tracker) stuckReassignment(partition string) (c condition, isStuck bool) {
	leftover := Key{Kind: LeftoverReassignment, Subject: partition}
	// A leftover stays one even if a new topic has taken the partition's name.
	if r := t.open[leftover]; r != nil && !t.assigned[partition].IsReassigning() {
		return condition{leftover, r.present()}, true
	}
	if !t.isAssigned(partition) {
		cause := t.whyEdited(partition).or(func() Cause { return t.whyAbnormal(kafka.TopicOf(partition)) })
		return condition{leftover, cause}, true
	}
	cause := t.whyNotMoved(partition)
	if cause == nil && t.isUnderway(partition) {
		return condition{}, false
	}
	return condition{Key{Kind: BlockedReassignment, Subject: partition}, cause}, true
}

// holdsReassignment reports whether the current controller is reassigning a partition.
func (t *Tracker) holdsReassignment(partition string) bool {
	return t.cache().PartitionsBeingReassigned().Has(t.doc, partition)
}

// isMoving reports whether a partition is being reassigned, according to either ZooKeeper or the controller.
func (t *Tracker) isMoving(partition string) bool {
	return t.assigned[partition].IsReassigning() || t.holdsReassignment(partition)
}

// assignment returns the assignment that the controller goes by or, if that is not known, the next one will.
func (t *Tracker) assignment(partition string) kafka.ReplicaAssignment {
	if cached, ok := t.cache().Assignment(partition).Lookup(t.doc); ok {
		return kafka.ReplicaAssignment(cached)
	}
	return t.assigned[partition]
}

// missingTargets returns the target replicas of a reassignment that are not in the ISR.
func (t *Tracker) missingTargets(partition string) []string {
	return state.Names(kafka.Without(t.assignment(partition).Target(), t.stored[partition].ISR)...)
}

// isUnderway reports whether a reassignment waits only for something that takes time: for replicas that are
// fetching or, without AlterIsr, for the leader's next batch of ISR change notifications.
func (t *Tracker) isUnderway(partition string) bool {
	missing := t.missingTargets(partition)
	if len(missing) == 0 {
		return slices.ContainsFunc(state.Timers.At(t.leaderOf(partition)).Names(t.doc), func(timer string) bool {
			return strings.HasPrefix(timer, "isr-change-propagation#")
		})
	}
	return !slices.ContainsFunc(missing, func(broker string) bool {
		if remote.IsElsewhere(t.doc, broker) || remote.IsElsewhere(t.doc, t.leaderOf(partition)) {
			return !remote.IsRegistered(t.doc, broker) // the trace does not show the fetches
		}
		return !availability.Fetches(t.doc, broker, t.leaderOf(partition), partition)
	})
}

// whyNotMoved explains why a reassignment does not finish.
func (t *Tracker) whyNotMoved(partition string) Cause {
	obstacle := t.whyTargetsNotInSync(partition)
	if obstacle == nil {
		return nil
	}
	return join(t.past.partition(partition).reassigned, obstacle)
}

// whyTargetsNotInSync explains why a reassignment's target replicas do not all join the ISR or, if they have, why no
// controller acts on that.
func (t *Tracker) whyTargetsNotInSync(partition string) (cause Cause) {
	missing := t.missingTargets(partition)
	if kind, outage := t.interruption(partition); kind == Outage && len(missing) > 0 {
		return outage.thenIfKnown(t.link(AwaitsLeader, ""))
	}
	leader := t.leaderOf(partition)
	for _, broker := range missing {
		r := replica{partition, broker}
		cause = join(cause, t.whyNotFetching(r, leader).or(func() Cause { return t.whyNotProposed(r, leader) }))
	}
	return cause.thenIfKnown(t.link(AwaitsISR, "", missing...)).
		or(func() Cause { return t.whyProposalBlocked(partition, leader) }).
		or(t.whyAwaitsControl)
}

// whyNotProposed returns the edit that has taken a replica out of the stored ISR, if the leader still has it in its
// own, and so sees no reason to add it.
func (t *Tracker) whyNotProposed(r replica, leader string) Cause {
	if !slices.Contains(state.Names(state.Broker(leader).Replica(r.partition).ISR().Get(t.doc)...), r.broker) {
		return nil
	}
	return t.past.written[view.StateZnode(r.partition)]
}
