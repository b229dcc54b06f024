package incident

// This file explains why acknowledged records are lost, from what exposed them when they were written.

import (
	"maps"
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

// acknowledgment is a batch that a producer counts as written.
type acknowledgment struct {
	events.Write
	broker string
	event  int
	offset int64 // of its first record, or a later one if the log has grown since
	// exposure explains why other replicas were not getting the records at that time, if they were not.
	exposure Cause
}

// observeAcknowledgment keeps an acknowledged batch, in case its records are lost later.
func (t *Tracker) observeAcknowledgment(partition string, e events.RecordsAcknowledged) {
	w := t.writer(e.Producer)
	if w.isFailing {
		w.isFailing, w.hasTimedOut = false, false
		t.unsettle()
	}
	broker := e.Broker.String()
	w.acknowledged = append(w.acknowledged, acknowledgment{
		Write:    e.Write,
		broker:   broker,
		event:    t.Now().Event,
		offset:   state.Broker(broker).Log(partition).Get(t.doc) - e.Records,
		exposure: t.whyExposed(replica{partition, broker}, e.Acks),
	})
	// A single write has no lasting stall, so its wait is reported once it is over.
	if e.Producer == events.SingleWrites && e.WaitedMS >= view.StallMS {
		r := t.add(writeKey(StalledWrites, partition, e.Write), t.whyNoResult(e.Producer, partition, e.Broker))
		r.Start = t.firstMomentAt(min(r.Start.TimeMS, t.Now().TimeMS-e.WaitedMS))
	}
}

// whyExposed explains why the records that a leader acknowledges now may not reach the next leader, if that is so.
func (t *Tracker) whyExposed(leader replica, acks kafka.Acks) Cause {
	if acks == kafka.AcksAll {
		return t.whyExposedDespiteAcksAll(leader)
	}
	switch interruption := t.status(leader.partition).Interruption(); {
	case !t.isAssigned(leader.partition):
		return t.whyGone(leader.partition)
	case leader.broker != t.leaderOf(leader.partition):
		return t.whyMisdirected(leader)
	case interruption == availability.Waiting || interruption == availability.Rejecting:
		_, causes := t.awaitedFollowers(leader.partition, leader.broker) // any of them may be the next leader
		return join(causes...)
	case interruption != "":
		_, cause := t.interruption(leader.partition)
		return cause
	}
	return nil
}

// whyExposedDespiteAcksAll is whyExposed for acks=all. Such records are at risk only if the leader does not wait for
// every replica that the controller could elect.
func (t *Tracker) whyExposedDespiteAcksAll(leader replica) Cause {
	own := state.Broker(leader.broker).Replica(leader.partition)
	if electable := intersect(own.Unassigned().Get(t.doc), t.stored[leader.partition].ISR); len(electable) > 0 {
		return join(t.past.partition(leader.partition).reassigned, t.whyNoControl().Commands()).
			then(t.link(Unassigned, leader.broker, state.Names(electable...)...))
	}
	if t.isStaleLeader(leader) {
		return t.whyMisdirected(leader).then(t.link(OwnISR, leader.broker, state.Names(own.ISR().Get(t.doc)...)...))
	}
	return nil
}

// observeLoss adds lost records to their incident.
func (t *Tracker) observeLoss(partition string, e events.RecordsLost) {
	w := t.writer(e.Producer)
	a := w.acknowledgmentOf(e)
	key := writeKey(LostRecords, partition, e.Write)
	key.Broker = a.broker
	cause := t.whyLost(partition, e.Leader, a).or(func() Cause { return w.commands[a.First] })
	// Each way of losing records has its own remedy, so it is an incident of its own.
	if r := t.open[key]; r != nil && len(cause) > 0 && cause.decisive().Reason != r.Decisive.Reason {
		t.close(r, r.End)
	}
	t.add(key, cause).Records += e.Records
}

// acknowledgmentOf returns the acknowledgment of the first of some lost records, with the exposure of all of them.
func (w *writer) acknowledgmentOf(lost events.RecordsLost) acknowledgment {
	var a acknowledgment
	var laterExposure Cause
	for _, a = range slices.Backward(w.acknowledged) {
		if hasFirst := a.First <= lost.First && lost.First < a.First+a.Records; hasFirst {
			break
		}
		if isLostToo := lost.First < a.First && a.First < lost.First+lost.Records; isLostToo {
			laterExposure = join(a.exposure.Commands(), laterExposure)
		}
	}
	a.exposure = join(laterExposure, a.exposure)
	return a
}

// ifLater returns a cause unless it ended before the acknowledgment, in which case it cannot have lost the records.
func (a acknowledgment) ifLater(cause Cause) Cause {
	if len(cause) == 0 || cause.decisive().Event < a.event {
		return nil
	}
	return cause
}

// whyLost explains why a partition's leader lacks acknowledged records. If there is no leader, every log does.
func (t *Tracker) whyLost(partition string, leaderID kafka.BrokerID, a acknowledgment) Cause {
	if leaderID == kafka.NoLeader {
		return t.whyNoCopyLeft(partition, a)
	}
	past := t.past.partition(partition)
	leader := replica{partition, leaderID.String()}
	acknowledger := replica{partition, a.broker}
	deposed := t.past.replica(acknowledger).deposed
	if leader == acknowledger { // it leads again, so having been deposed matters only if that came after the write
		deposed = a.ifLater(deposed)
	}
	unclean := a.ifLater(past.unclean)
	namedByHand := a.ifLater(past.namedByHand)
	damaged := a.ifLater(t.past.replica(leader).damaged)
	stray := t.whyStray(leader, a.offset)
	switch {
	case leader != acknowledger && t.past.replica(acknowledger).misled != nil:
		return t.whyStale(acknowledger)
	case stray != nil && (unclean == nil || t.isUnadoptedStray(leader)):
		return stray // such a replica can make itself the leader, which only looks like an unclean election
	case unclean != nil && !damaged.isLaterThan(unclean): // the election's own loss precedes any later damage
		return join(damaged.Commands(), unclean)
	case damaged != nil:
		return join(deposed, damaged)
	case a.Acks == kafka.AcksNone:
		return join(a.exposure, deposed, namedByHand, t.blame()).
			or(func() Cause { return past.interrupted }).
			then(t.link(Unconfirmed, ""))
	case a.Acks == kafka.AcksLeader:
		return join(a.exposure, deposed, namedByHand).then(t.link(Unreplicated, a.broker))
	}
	return join(namedByHand, a.exposure) // acks=all has not kept its promise, which takes a bug or an interference
}

// whyNoCopyLeft explains why no log holds some acknowledged records.
func (t *Tracker) whyNoCopyLeft(partition string, a acknowledgment) Cause {
	// The controller is deleting the topic, yet the simulator counts the records as lost, so the marker is gone.
	if topic := kafka.TopicOf(partition); t.holdsDeletion(topic) {
		return t.whyDeleted(topic).then(t.link(DeletedAnyway, ""))
	}
	cause := a.exposure
	for _, broker := range state.Brokers.Names(t.doc) {
		cause = join(cause, a.ifLater(t.past.replica(replica{partition, broker}).damaged).Commands())
	}
	acknowledger := replica{partition, a.broker}
	if a.Acks == kafka.AcksNone { // the records may never have been stored
		return cause.or(func() Cause { return t.whyOffline(acknowledger) }).
			or(func() Cause { return t.past.partition(partition).interrupted }).
			then(t.link(Unconfirmed, ""))
	}
	return cause.or(func() Cause { return t.past.replica(acknowledger).deposed }).then(t.link(NoCopyLeft, ""))
}

// undo takes records out of the latest incidents that match a key in everything but the broker.
func (t *Tracker) undo(key Key, records int64) {
	candidates := slices.Concat(slices.Collect(maps.Values(t.open)), t.ended)
	candidates = slices.DeleteFunc(candidates, func(r *record) bool {
		other := r.Key
		other.Broker = ""
		return other != key || r.Records == 0
	})
	slices.SortFunc(candidates, func(a, b *record) int { return b.ID - a.ID })
	for _, r := range candidates {
		undone := min(records, r.Records)
		r.Records -= undone
		r.Undone += undone
		records -= undone
		if i := slices.Index(t.ended, r); i >= 0 && undone > 0 {
			// Move it to the end, so that Since reports the correction.
			r.closed = t.Now().Event
			t.ended = append(slices.Delete(t.ended, i, i+1), r)
		}
	}
}
