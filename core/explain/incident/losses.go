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

func (t *Tracker) observeAcknowledgment(partition string, e events.RecordsAcknowledged) {
	w := t.writer(e.Producer)
	if w.isFailing {
		w.isFailing, w.hasTimedOut = false, false
		t.unsettle()
	}
	a := acknowledgment{Write: e.Write, broker: e.Broker.String(), event: t.Now().Event}
	a.offset = state.Broker(a.broker).Log(partition).Get(t.doc) - e.Records
	unassigned := state.Broker(a.broker).Replica(partition).Unassigned().Get(t.doc)
	electable := state.Names(kafka.Without(unassigned, kafka.Without(unassigned, t.stored[partition].ISR))...)
	switch interruption := t.status(partition).Interruption(); {
	case e.Acks == kafka.AcksAll && len(electable) > 0:
		a.exposure = join(t.past.partition(partition).reassigned, t.whyNoControl().Commands()).
			then(t.link(Unassigned, a.broker, electable...))
	case e.Acks == kafka.AcksAll && t.isStaleLeader(replica{partition, a.broker}):
		isr := state.Names(state.Broker(a.broker).Replica(partition).ISR().Get(t.doc)...)
		a.exposure = t.whyMisdirected(replica{partition, a.broker}).then(t.link(OwnISR, a.broker, isr...))
	case e.Acks == kafka.AcksAll:
	case !t.isAssigned(partition):
		a.exposure = t.whyGone(partition)
	case a.broker != t.leaderOf(partition):
		a.exposure = t.whyMisdirected(replica{partition, a.broker})
	case interruption == availability.Waiting || interruption == availability.Rejecting:
		_, causes := t.awaitedFollowers(partition, a.broker) // any of them may be the next leader
		a.exposure = join(causes...)
	case interruption != "":
		_, a.exposure = t.interruption(partition)
	}
	w.acknowledged = append(w.acknowledged, a)
	if e.Producer == events.SingleWrites && e.WaitedMS >= view.StallMS {
		r := t.add(writeKey(StalledWrites, partition, e.Write), t.whyNoResult(e.Producer, partition, e.Broker))
		r.Start = t.firstMomentAt(min(r.Start.TimeMS, t.Now().TimeMS-e.WaitedMS))
	}
}

func (t *Tracker) observeLoss(partition string, e events.RecordsLost) {
	w := t.writer(e.Producer)
	var a acknowledgment // of the first lost record, with the exposure of all of them
	var later Cause
	for _, a = range slices.Backward(w.acknowledged) {
		if a.First <= e.First && e.First < a.First+a.Records {
			break
		}
		if e.First < a.First && a.First < e.First+e.Records {
			later = join(a.exposure.Commands(), later)
		}
	}
	a.exposure = join(later, a.exposure)
	key := writeKey(LostRecords, partition, e.Write)
	key.Broker = a.broker
	cause := t.whyLost(partition, e.Leader, a).or(func() Cause { return w.commands[a.First] })
	// Each way of losing records has its own remedy, so it is an incident of its own.
	if r := t.open[key]; r != nil && len(cause) > 0 && cause[len(cause)-1].Reason != r.Decisive.Reason {
		t.close(r, r.End)
	}
	t.add(key, cause).Records += e.Records
}

// whyLost explains why a partition's leader lacks acknowledged records. If there is no leader, every log does.
func (t *Tracker) whyLost(partition string, leader kafka.BrokerID, a acknowledgment) Cause {
	since := func(cause Cause) Cause {
		if len(cause) == 0 || cause[len(cause)-1].Event < a.event {
			return nil
		}
		return cause
	}
	if leader == kafka.NoLeader {
		cause := a.exposure
		for _, broker := range state.Brokers.Names(t.doc) {
			cause = join(cause, since(t.past.replica(replica{partition, broker}).damaged).Commands())
		}
		if topic := kafka.TopicOf(partition); t.holdsDeletion(topic) { // or else the simulator would call them deleted
			return t.whyDeleted(topic).then(t.link(DeletedAnyway, ""))
		}
		if a.Acks != kafka.AcksNone {
			return cause.or(func() Cause { return t.past.replica(replica{partition, a.broker}).deposed }).
				then(t.link(NoCopyLeft, ""))
		}
		return cause.or(func() Cause { return t.whyOffline(replica{partition, a.broker}) }).
			or(func() Cause { return t.past.partition(partition).interrupted }).then(t.link(Unconfirmed, ""))
	}
	deposed, unclean := t.past.replica(replica{partition, a.broker}).deposed, since(t.past.partition(partition).unclean)
	if leader.String() == a.broker {
		deposed = since(deposed)
	}
	named := since(t.past.partition(partition).namedByHand)
	stray := t.whyStray(replica{partition, leader.String()}, a.offset)
	switch damaged := since(t.past.replica(replica{partition, leader.String()}).damaged); {
	case leader.String() != a.broker && t.past.replica(replica{partition, a.broker}).misled != nil:
		return t.whyStale(replica{partition, a.broker})
	case stray != nil && (unclean == nil || t.isUnadoptedStray(replica{partition, leader.String()})):
		return stray // such a replica can make itself the leader, which only looks like an unclean election
	case unclean != nil && !damaged.isLaterThan(unclean): // the election's own loss precedes any later damage
		return join(damaged.Commands(), unclean)
	case damaged != nil:
		return join(deposed, damaged)
	case a.Acks == kafka.AcksNone:
		return join(a.exposure, deposed, named, t.blame()).
			or(func() Cause { return t.past.partition(partition).interrupted }).
			then(t.link(Unconfirmed, ""))
	case a.Acks == kafka.AcksLeader:
		return join(a.exposure, deposed, named).then(t.link(Unreplicated, a.broker))
	}
	return join(named, a.exposure) // otherwise acks=all has not kept its promise, which takes a bug or an interference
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
		r.Records, r.Undone, records = r.Records-undone, r.Undone+undone, records-undone
		if i := slices.Index(t.ended, r); i >= 0 && undone > 0 {
			r.closed, t.ended = t.Now().Event, append(slices.Delete(t.ended, i, i+1), r)
		}
	}
}
