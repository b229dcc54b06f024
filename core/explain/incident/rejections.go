package incident

// This file explains why a broker rejects a LeaderAndIsr request, and follows the stray replicas that are the
// usual reason. A replica is stray if it has outlived its topic, and a new topic has taken the name.

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// stray describes a replica that has outlived its topic.
type stray struct {
	deletion  Cause // of its topic
	endOffset int64 // the records before it are those of the earlier topic
	isAdopted bool  // whether its broker has accepted a role in the new topic for it
}

// rejection explains why a broker has rejected the LeaderAndIsr request for a leader epoch.
type rejection struct {
	leaderEpoch int32
	cause       Cause
}

// rememberNewTopic separates a topic that has just been created from a deleted one of the same name.
func (t *Tracker) rememberNewTopic(topic string) {
	earlier := t.past.topic(topic)
	if !earlier.isRemoved {
		return
	}
	delete(t.past.topics, topic)
	created := t.past.topic(topic) // starts out empty
	removalKey := removal(zkdata.TopicPath(topic))
	created.earlier.cause = earlier.removal
	created.earlier.isByHand = t.past.edited[removalKey] != nil
	delete(t.past.edited, removalKey)
	isOwn := func(znode string) bool { return zkdata.TopicOfPath(znode) == topic }
	deleteKeys(t.past.written, isOwn)
	deleteKeys(t.past.edited, isOwn)
	if marker := zkdata.DeleteTopicPath(topic); !state.Znodes.Has(t.doc, marker) {
		delete(t.past.written, marker)
	}
	t.closeIncidentsOf(topic)
	t.rememberStrays(topic, earlier.removal)
}

// closeIncidentsOf ends the lasting incidents of a deleted topic, so that they do not carry over to a new one.
func (t *Tracker) closeIncidentsOf(topic string) {
	for _, key := range slices.SortedFunc(maps.Keys(t.open), compareKeys) {
		// Package availability says when an interruption ends.
		outlivesTopic := isInterruption(key.Kind) || key.Kind == LeftoverReassignment
		if r := t.open[key]; r.isLasting && !outlivesTopic && t.topicBehind(key, nil) == topic {
			t.close(r, t.Now())
		}
	}
}

// rememberStrays marks every log of a topic that has just been created as stray, since it is left from an earlier one.
func (t *Tracker) rememberStrays(topic string, deletion Cause) {
	for _, broker := range state.Brokers.Names(t.doc) {
		for _, partition := range state.Broker(broker).Logs().Names(t.doc) {
			if kafka.TopicOf(partition) == topic {
				t.past.replica(replica{partition, broker}).stray = &stray{
					deletion: deletion, endOffset: state.Broker(broker).Log(partition).Get(t.doc),
				}
			}
		}
	}
}

// rememberRole notes that a broker has accepted a LeaderAndIsr request.
func (t *Tracker) rememberRole(r replica) {
	t.past.replica(r).rejected = rejection{}
	if t.past.broker(r.broker).overruled == nil { // Kafka's own checks have let this request through
		t.past.replica(r).misled = nil
	}
	if s := t.past.replica(r).stray; s != nil {
		s.isAdopted = true
	}
}

// rememberRejection notes why a broker has rejected a LeaderAndIsr request, unless the request only repeats an
// earlier one, as those of a new controller do.
func (t *Tracker) rememberRejection(r replica, e events.LeaderAndIsrRejected) {
	own := state.Broker(r.broker).Replica(r.partition)
	stored := t.stored[r.partition]
	isRepeated := e.LeaderEpoch == e.CurrentEpoch && own.Leader().Get(t.doc) == stored.Leader
	isStale := e.Error == kafka.STALE_CONTROLLER_EPOCH // Kafka has no other code for a stale leader epoch
	hasOtherID := e.Error == kafka.INCONSISTENT_TOPIC_ID
	s := t.past.replica(r).stray
	edited := t.past.topic(kafka.TopicOf(r.partition)).lastEdit
	var cause Cause
	switch {
	case s != nil && (hasOtherID || isStale && !s.isAdopted):
		cause = s.deletion.then(t.link(StrayRejects, r.broker))
	case hasOtherID:
		cause = edited.then(t.link(OtherTopicID, r.broker))
	case isStale && !isRepeated:
		cause = edited.then(t.link(EpochNotNewer, r.broker))
	default:
		return
	}
	t.past.replica(r).rejected = rejection{e.LeaderEpoch, cause}
}

// whyRejected explains why a broker has rejected the request for its partition's present leader epoch, if it has.
func (t *Tracker) whyRejected(r replica) Cause {
	latest := t.past.replica(r).rejected
	if latest.leaderEpoch != t.stored[r.partition].LeaderEpoch ||
		!state.Broker(r.broker).Replica(r.partition).Exists(t.doc) { // it has restarted
		return nil
	}
	return latest.cause
}

func (t *Tracker) isUnadoptedStray(r replica) bool {
	s := t.past.replica(r).stray
	return s != nil && !s.isAdopted
}

// whyStray explains why a broker treats an offset of a partition as part of an earlier topic, if it does. Until it has
// a role in the new topic, that holds for every offset.
func (t *Tracker) whyStray(r replica, offset int64) Cause {
	if s := t.past.replica(r).stray; s != nil && (!s.isAdopted || offset < s.endOffset) {
		return s.deletion.then(t.link(StrayInUse, r.broker))
	}
	return nil
}
