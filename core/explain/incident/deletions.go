package incident

// This file finds the topic deletions that are pending, and explains what holds them up. See also pending.go.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// pendingDeletions returns a condition for each topic whose deletion has been requested and has not finished.
func (t *Tracker) pendingDeletions() (conditions []condition) {
	underway := t.heldDeletions()
	for topic, partitions := range t.markedDeletions() { // the caller sorts
		if underway[topic] != nil {
			continue
		}
		key := Key{Kind: DormantDeletion, Subject: topic}
		if t.isDormant(key, zkdata.DeleteTopicsPath) {
			conditions = append(conditions, condition{key, t.whyDeletionIgnored(topic)})
		} else { // a controller has yet to read the marker
			underway[topic] = partitions
		}
	}
	for topic, partitions := range underway { // the caller sorts
		slices.Sort(partitions)
		key := Key{Kind: BlockedDeletion, Subject: topic}
		conditions = append(conditions, condition{key, t.whyNotDeleted(partitions)})
	}
	return conditions
}

// heldDeletions returns the partitions, by topic, that the controller has queued for deletion.
func (t *Tracker) heldDeletions() map[string][]string {
	held := map[string][]string{}
	if !t.cache().TopicsToBeDeleted().Exists(t.doc) {
		return held
	}
	for _, partition := range t.cache().Assignments().Names(t.doc) {
		if topic := kafka.TopicOf(partition); t.holdsDeletion(topic) {
			held[topic] = append(held[topic], partition)
		}
	}
	return held
}

// markedDeletions returns the partitions, by topic, that have a marker under /admin/delete_topics. It returns nil if
// every broker would discard the markers.
func (t *Tracker) markedDeletions() map[string][]string {
	canDelete := state.RemoteBrokers.Exists(t.doc) || len(t.discarders()) < state.Brokers.Count(t.doc)
	if !canDelete {
		return nil
	}
	marked := map[string][]string{}
	for partition := range t.assigned { // the caller sorts
		if view.IsMarkedForDeletion(t.doc, partition) {
			topic := kafka.TopicOf(partition)
			marked[topic] = append(marked[topic], partition)
		}
	}
	return marked
}

// discarders returns the brokers that have delete.topic.enable=false. As the controller, they discard a request.
func (t *Tracker) discarders() []string {
	isEnabled := func(broker string) bool { return !t.past.broker(broker).deletionDisabled }
	return slices.DeleteFunc(state.Brokers.Names(t.doc), isEnabled)
}

// isBeingDeleted reports whether a controller has begun to delete a partition's topic, so that it is no longer
// expected to have a leader. The request alone changes nothing, and a controller may yet discard it.
func (t *Tracker) isBeingDeleted(partition string) bool {
	topic := kafka.TopicOf(partition)
	if t.holdsDeletion(topic) {
		return !view.IsDeletionPostponed(t.doc, topic)
	}
	// A controller in another process is not seen to accept a deletion, so the znodes have to do.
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

// whyDeletionIgnored explains why the controller does not act on a topic's deletion marker. The last link names the
// brokers that would discard it as the next controller.
func (t *Tracker) whyDeletionIgnored(topic string) Cause {
	// A broker that is down is no candidate, and may come back with other properties.
	discarders := slices.DeleteFunc(t.discarders(), func(broker string) bool { return !view.IsUp(t.doc, broker) })
	marker := t.past.written[zkdata.DeleteTopicPath(topic)]
	if state.Watches.Has(t.doc, zkdata.DeleteTopicsPath) {
		return marker.then(t.link(LeftoverMarker, "", discarders...))
	}
	lostWatch := t.past.edited[removal(zkdata.DeleteTopicsPath)]
	return join(lostWatch, marker).then(t.link(UnwatchedMarker, "", discarders...))
}

// whyNotDeleted explains why the deletion of a topic, which has the given partitions, does not finish.
func (t *Tracker) whyNotDeleted(partitions []string) Cause {
	postponed := t.whyAwaitsControl()
	for _, partition := range partitions {
		if postponed == nil && t.isMoving(partition) {
			postponed = t.whyNotMoved(partition).thenIfKnown(t.link(AwaitsReassignment, ""))
		}
	}
	obstacle := earliest(t.whyReplicasRemain(partitions), postponed)
	if obstacle == nil {
		return nil
	}
	return join(t.past.written[zkdata.DeleteTopicPath(kafka.TopicOf(partitions[0]))], obstacle)
}

// whyReplicasRemain explains why some brokers do not delete their replicas of the given partitions.
func (t *Tracker) whyReplicasRemain(partitions []string) (cause Cause) {
	controller, _ := t.controller()
	var awaited []string
	for _, partition := range partitions {
		for _, broker := range state.Names(t.assignment(partition).Replicas...) {
			if t.cache().ReplicaState(partition+"@"+broker).Get(t.doc) == kafka.ReplicaDeletionSuccessful {
				continue
			}
			offline := join(t.whyOffline(replica{partition, broker}), t.whyUnresponsive(broker),
				t.whyBlocked(state.RequestRoute(controller, broker, "control"))).
				or(func() Cause { return t.whyNoZooKeeper(broker) }) // an earlier request waits for a log's config
			if offline != nil {
				cause = earliest(cause, offline)
				awaited = append(awaited, broker)
			}
		}
	}
	slices.Sort(awaited)
	cause = cause.thenIfKnown(t.link(AwaitsReplicas, "", slices.Compact(awaited)...))
	// Make a failed replica the decisive link. Its broker looks healthy, so nothing else would suggest restarting it.
	if i := slices.IndexFunc(cause, func(l Link) bool { return l.Reason == ReplicaFailed }); i >= 0 {
		cause = cause.then(cause[i])
	}
	return cause
}
