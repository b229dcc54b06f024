package incident

// This file finds the deletions and reassignments that are pending. One is pending while the controller holds it in
// memory, or while a znode will make the next controller start it. An edit of ZooKeeper can leave either without the
// other.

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

// cache returns the context of the current controller. It is empty if there is none in this process.
func (t *Tracker) cache() state.ControllerContextPath {
	controller, _ := t.controller()
	return state.Context(controller)
}

// isDormant reports whether a request, which a znode holds and the controller does not, has to wait for the next
// controller. Otherwise the present one may only have yet to read it.
func (t *Tracker) isDormant(key Key, znode string) bool {
	if t.open[key] != nil {
		return true
	}
	controller, _ := t.controller()
	isIdle := view.HasLocalController(t.doc) && t.whyNoControl() == nil && !view.IsControllerBusy(t.doc) &&
		!state.QueuedEvents.Has(t.doc, controller)
	// A watch is gone from the time that it fires until the controller has read the znode, and forever if the
	// znode is missing then. Reassignments are read only when their znode is created.
	if znode == zkdata.DeleteTopicsPath {
		return isIdle && (state.Watches.Has(t.doc, znode) || t.past.edited[znode] != nil)
	}
	return isIdle && (state.Watches.Has(t.doc, znode) || state.Znode(znode).Version().Get(t.doc) > 0)
}

// discarders returns the brokers that have delete.topic.enable=false. As the controller, they discard a request.
func (t *Tracker) discarders() []string {
	isEnabled := func(broker string) bool { return !t.past.broker(broker).deletionDisabled }
	return slices.DeleteFunc(state.Brokers.Names(t.doc), isEnabled)
}

func (t *Tracker) pendingDeletions() (conditions []condition) {
	held, marked := map[string][]string{}, map[string][]string{} // partitions, by topic
	if t.cache().TopicsToBeDeleted().Exists(t.doc) {
		for _, partition := range t.cache().Assignments().Names(t.doc) {
			if topic := kafka.TopicOf(partition); t.holdsDeletion(topic) {
				held[topic] = append(held[topic], partition)
			}
		}
	}
	if state.RemoteBrokers.Exists(t.doc) || len(t.discarders()) < state.Brokers.Count(t.doc) {
		for partition := range t.assigned { // they are sorted below
			if topic := kafka.TopicOf(partition); held[topic] == nil && view.IsMarkedForDeletion(t.doc, partition) {
				marked[topic] = append(marked[topic], partition)
			}
		}
	}
	for topic, partitions := range marked { // the caller sorts
		if key := (Key{Kind: DormantDeletion, Subject: topic}); t.isDormant(key, zkdata.DeleteTopicsPath) {
			// One that is down is no candidate, and may come back with other properties.
			running := slices.DeleteFunc(t.discarders(), func(broker string) bool { return !view.IsUp(t.doc, broker) })
			cause, reason := t.past.written[zkdata.DeleteTopicPath(topic)], LeftoverMarker
			if !state.Watches.Has(t.doc, zkdata.DeleteTopicsPath) {
				cause, reason = join(t.past.edited[removal(zkdata.DeleteTopicsPath)], cause), UnwatchedMarker
			}
			cause = cause.then(t.link(reason, "", running...))
			conditions = append(conditions, condition{key, cause})
		} else {
			held[topic] = partitions
		}
	}
	for topic, partitions := range held { // the caller sorts
		slices.Sort(partitions)
		key := Key{Kind: BlockedDeletion, Subject: topic}
		conditions = append(conditions, condition{key, t.whyNotDeleted(partitions)})
	}
	return conditions
}

func (t *Tracker) pendingReassignments() (conditions []condition) {
	requested := map[string]string{}                // by partition, the znode that asks for it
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
	pending := t.cache().PartitionsBeingReassigned().Names(t.doc)
	for partition, znode := range requested { // the caller sorts
		switch key := (Key{Kind: DormantReassignment, Subject: partition}); {
		case t.holdsReassignment(partition) || t.isBeingDeleted(partition):
		case t.isDormant(key, znode):
			cause := t.past.edited[znode].then(t.link(UnreadPlan, "").withName(znode))
			conditions = append(conditions, condition{key, cause})
		case t.isMoving(partition):
			pending = append(pending, partition)
		case t.whyNoControl().IsKnown():
			cause := join(t.past.written[znode], t.whyNoControl()).then(t.link(NeedsControl, ""))
			conditions = append(conditions, condition{Key{Kind: BlockedReassignment, Subject: partition}, cause})
		}
	}
	for _, partition := range pending {
		leftover := Key{Kind: LeftoverReassignment, Subject: partition}
		if r := t.open[leftover]; r != nil && !t.assigned[partition].IsReassigning() { // the name may be in use again
			conditions = append(conditions, condition{leftover, r.present()})
		} else if !t.isAssigned(partition) {
			cause := t.whyEdited(partition).or(func() Cause { return t.whyAbnormal(kafka.TopicOf(partition)) })
			conditions = append(conditions, condition{leftover, cause})
		} else if cause := t.whyNotMoved(partition); cause != nil || !t.isUnderway(partition) {
			conditions = append(conditions, condition{Key{Kind: BlockedReassignment, Subject: partition}, cause})
		}
	}
	return conditions
}

func (t *Tracker) holdsReassignment(partition string) bool {
	return t.cache().PartitionsBeingReassigned().Has(t.doc, partition)
}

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
func (t *Tracker) whyNotMoved(partition string) (cause Cause) {
	missing, leader := t.missingTargets(partition), t.leaderOf(partition)
	if kind, outage := t.interruption(partition); kind == Outage && len(missing) > 0 {
		cause = outage.thenIfKnown(t.link(AwaitsLeader, ""))
	} else {
		for _, broker := range missing {
			r := replica{partition, broker}
			cause = join(cause, t.whyNotFetching(r, leader).or(func() Cause { return t.whyNotProposed(r, leader) }))
		}
		cause = cause.thenIfKnown(t.link(AwaitsISR, "", missing...)).
			or(func() Cause { return t.whyProposalBlocked(partition, leader) }).or(t.whyAwaitsControl)
	}
	if cause == nil {
		return nil
	}
	return join(t.past.partition(partition).reassigned, cause)
}

// whyNotProposed returns the edit that has taken a replica out of the stored ISR, if the leader still has it in its
// own, and so sees no reason to add it.
func (t *Tracker) whyNotProposed(r replica, leader string) Cause {
	if !slices.Contains(state.Names(state.Broker(leader).Replica(r.partition).ISR().Get(t.doc)...), r.broker) {
		return nil
	}
	return t.past.written[view.StateZnode(r.partition)]
}

// isBeingDeleted reports whether a controller has begun to delete a partition's topic, so that it is no longer
// expected to have a leader. The request alone changes nothing, and a controller may yet discard it.
func (t *Tracker) isBeingDeleted(partition string) bool {
	topic := kafka.TopicOf(partition)
	if t.holdsDeletion(topic) {
		return !view.IsDeletionPostponed(t.doc, topic)
	}
	isOutOfSight := t.isLive() && !view.HasLocalController(t.doc)
	return (t.past.topic(topic).isAccepted || isOutOfSight) && view.IsBeingDeleted(t.doc, partition)
}

// holdsDeletion reports whether the current controller has queued a topic for deletion.
func (t *Tracker) holdsDeletion(topic string) bool {
	return t.cache().TopicsToBeDeleted().Has(t.doc, topic)
}

// whyDeleted returns the cause of a topic's latest deletion, unless that is postponed and has removed nothing.
func (t *Tracker) whyDeleted(topic string) Cause {
	if view.IsDeletionPostponed(t.doc, topic) {
		return nil
	}
	return t.past.written[zkdata.DeleteTopicPath(topic)]
}

// whyNotDeleted explains why the deletion of a topic, which has the given partitions, does not finish.
func (t *Tracker) whyNotDeleted(partitions []string) Cause {
	controller, _ := t.controller()
	cause := t.whyAwaitsControl()
	var replicas Cause
	var awaited []string
	for _, partition := range partitions {
		if t.isMoving(partition) && cause == nil {
			cause = t.whyNotMoved(partition).thenIfKnown(t.link(AwaitsReassignment, ""))
		}
		for _, broker := range state.Names(t.assignment(partition).Replicas...) {
			cached := state.Context(controller).ReplicaState(partition + "@" + broker)
			if cached.Get(t.doc) == kafka.ReplicaDeletionSuccessful {
				continue
			}
			offline := join(t.whyOffline(replica{partition, broker}), t.whyUnresponsive(broker),
				t.whyBlocked(state.RequestRoute(controller, broker, "control"))).
				or(func() Cause { return t.whyNoZooKeeper(broker) }) // an earlier request waits for a log's config
			if offline != nil {
				replicas, awaited = earliest(replicas, offline), append(awaited, broker)
			}
		}
	}
	slices.Sort(awaited)
	replicas = replicas.thenIfKnown(t.link(AwaitsReplicas, "", slices.Compact(awaited)...))
	// A broker with a failed replica looks healthy, so nothing else would suggest restarting it.
	if i := slices.IndexFunc(replicas, func(l Link) bool { return l.Reason == ReplicaFailed }); i >= 0 {
		replicas = replicas.then(replicas[i])
	}
	if cause = earliest(replicas, cause); cause == nil {
		return nil
	}
	return join(t.past.written[zkdata.DeleteTopicPath(kafka.TopicOf(partitions[0]))], cause)
}
