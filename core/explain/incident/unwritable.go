package incident

// This file explains why a producer's write to a broker does not succeed.

import (
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

// whyUnwritable explains what keeps a producer's write to a broker from succeeding now.
func (t *Tracker) whyUnwritable(producer, partition string, to kafka.BrokerID) Cause {
	blocked := t.whyBlocked(state.RequestRoute("producer-"+producer, to.String(), "produce"))
	gone := t.whyGone(partition)
	if gone == nil {
		return earliest(blocked, t.whyNotAccepted(producer, partition, to))
	}
	if !t.stillServes(to, partition) {
		return join(blocked, gone)
	}
	// The partition is gone from ZooKeeper, but its brokers do not know that and go on as before.
	cause := earliest(blocked, t.whyUnresponsive(to.String()))
	if cause == nil && len(t.proposals().Awaited(t.doc, to.String(), partition)) > 0 {
		return t.whyUncommitted(partition, to.String())
	}
	return cause
}

// stillServes reports whether neither a broker that leads a partition nor its followers have heard of its removal.
func (t *Tracker) stillServes(leader kafka.BrokerID, partition string) bool {
	own := state.Broker(leader.String()).Replica(partition)
	hasHeard := func(follower string) bool {
		return view.IsUp(t.doc, follower) && !availability.Follows(t.doc, follower, leader.String(), partition)
	}
	return own.Role().Get(t.doc) == state.RoleLeader &&
		availability.NamedLeader(t.doc, leader.String(), partition) == leader &&
		!slices.ContainsFunc(state.Names(own.ISR().Get(t.doc)...), hasHeard)
}

// whyGone explains why a partition does not exist or is being deleted, if that is so.
func (t *Tracker) whyGone(partition string) Cause {
	deletion := t.whyDeleted(kafka.TopicOf(partition))
	switch {
	case t.isBeingDeleted(partition):
		if blocked := t.open[Key{Kind: BlockedDeletion, Subject: kafka.TopicOf(partition)}]; blocked != nil {
			deletion = join(deletion, blocked.Cause)
		}
		return deletion.then(t.link(BeingDeleted, ""))
	case !t.isAssigned(partition):
		earlier := t.past.topic(kafka.TopicOf(partition)).earlier.cause // which may have had more partitions
		return join(t.whyEdited(partition), deletion).or(func() Cause { return earlier }).then(t.link(NoPartition, ""))
	}
	return nil
}

// whyNotAccepted explains why a write to an existing partition would not succeed even if it reached the broker. The
// argument to is the broker that the producer takes for the leader, or kafka.NoLeader.
func (t *Tracker) whyNotAccepted(producer, partition string, to kafka.BrokerID) Cause {
	target := replica{partition, to.String()}
	leader := t.leaderOf(partition)
	status := t.status(partition)
	kind, interruption := t.interruption(partition)
	acks, isSteady := state.Producer(producer).Acks().Lookup(t.doc)
	awaited := state.Producer(producer).Awaited().Get(t.doc) // the request whose response it waits for, if any
	misleading := t.misleading(producer, partition, to)
	switch {
	// What decides the result is the broker that the producer sends to, or the lack of any leader.
	case status.Serving == target.broker && status.Has(availability.Rejecting) && acks == kafka.AcksAll:
		return t.whyBelowMinISR(partition, target.broker)
	case len(misleading) > 0 && awaited.Purpose == "":
		return join(t.whyMisdirected(target).Commands(), t.whyMisinformed(partition, misleading))
	case kind != Outage && target.broker != leader && t.hasNobodyToAsk(producer, to): // whatever it waits for
		return t.whyNobodyToAsk(producer)
	case t.isStaleLeader(target) && leader != "": // the real leader's state makes no difference to this producer
		return t.whyMisdirected(target)
	case kind == Outage:
		return interruption

	// There is a leader, but the producer is busy elsewhere or does not know it.
	case awaited.Purpose == "produce":
		return t.whyUnanswered(awaited).
			or(func() Cause { return t.whyMisdirected(replica{partition, awaited.Peer}).Commands() }).
			then(t.link(AwaitsResponse, awaited.Peer))
	case awaited.Purpose == "metadata" && target.broker != leader:
		deposed := t.past.replica(target).deposed.Commands()
		return join(deposed, t.whyUnanswered(awaited)).then(t.link(LeaderUnknown, ""))
	case to < 0:
		return t.whyLeaderUnknown(partition)
	case target.broker != leader:
		return t.whyMisdirected(target)

	// The producer sends to the leader that ZooKeeper names.
	case kind == PartialOutage: // that affects only other clients
		return nil
	case kind == StalledWrites && !t.hasBacklog(partition): // none of its records is waiting in the leader's log
		return nil
	case kind == "" && status.Broker != int(to): // the previous leader is still at work
		return t.whyNotLeading(replica{partition, leader})
	case !isSteady || acks == kafka.AcksAll: // other writes need no followers
		return interruption
	}
	return nil
}

// whyUnanswered explains why a request on a route gets no response.
func (t *Tracker) whyUnanswered(route state.Route) Cause {
	return earliest(t.whyUnresponsive(route.Peer), t.whyBlocked(route))
}

// hasNobodyToAsk reports whether no broker in a producer's metadata responds. It never goes back to
// bootstrap.servers (KAFKA-8206).
func (t *Tracker) hasNobodyToAsk(producer string, to kafka.BrokerID) bool {
	w := t.writer(producer)
	// A paused leader keeps its connection open, so the producer asks nobody until a request has timed out. Any other
	// broker that it knows may be back by then.
	isAsking := w.needsMetadata || state.Producer(producer).Awaited().Get(t.doc).Purpose == "metadata"
	isWaiting := !isAsking && view.IsPaused(t.doc, to.String())
	mayRespond := func(broker string) bool {
		return view.IsResponsive(t.doc, broker) || isWaiting && broker != to.String()
	}
	return len(w.brokers) > 0 && !slices.ContainsFunc(w.brokers, mayRespond)
}

func (t *Tracker) whyNobodyToAsk(producer string) (cause Cause) {
	known := t.writer(producer).brokers
	for _, broker := range known {
		cause = join(cause, t.whyUnresponsive(broker))
	}
	return cause.then(t.link(NobodyToAsk, "", known...))
}

// misleading returns the misinformed brokers that are known to keep a producer at another broker than the leader.
func (t *Tracker) misleading(producer, partition string, to kafka.BrokerID) []string {
	broker := to.String()
	if producer == events.SingleWrites || broker == t.leaderOf(partition) || !t.isHardToFind(partition) {
		return nil
	}
	misinformed := t.misinformed(partition)
	// A producer that is refused asks for metadata again at every retry, so any of them can mislead it. The trace does
	// not say which, because it shows only the responses that change the producer's leader.
	isLeading := state.Broker(broker).Replica(partition).Role().Get(t.doc) == state.RoleLeader
	isRefused := !view.IsUp(t.doc, broker) || !isLeading && !view.IsPaused(t.doc, broker)
	if isRefused {
		return misinformed
	}
	misledBy := t.writer(producer).misledBy
	return slices.DeleteFunc(misinformed, func(source string) bool { return source != misledBy })
}

// whyNoResult explains why a producer's write to a broker does not succeed. If nothing is wrong now, it
// goes back to the partition's latest trouble, which the producer has yet to get over.
func (t *Tracker) whyNoResult(producer, partition string, to kafka.BrokerID) Cause {
	cause := t.whyUnwritable(producer, partition, to)
	if r := t.open[t.stallKey(producer)]; r != nil && r.Cause.IsKnown() && !cause.IsKnown() {
		return t.carriedOver(r.Cause.then(r.Decisive))
	}
	if !cause.IsKnown() && t.past.partition(partition).interrupted != nil {
		return t.carriedOver(t.past.partition(partition).interrupted)
	}
	return cause.or(func() Cause { return t.whyLeaderUnknown(partition) })
}

// carriedOver marks what no longer holds in the cause of earlier trouble. If that was waiting for a controller, and
// one works now, only its roots are left. How they still hold up the producer is not known.
func (t *Tracker) carriedOver(earlier Cause) Cause {
	hasControlAgain := earlier.decisive().Reason == NeedsControl && t.whyNoControl() == nil
	return earlier.marked(func(l Link) bool { return t.isRestarted(l) || hasControlAgain && !l.IsRoot() })
}

// whyMisdirected explains why a producer sends to a broker that is not the leader.
func (t *Tracker) whyMisdirected(r replica) Cause {
	cause := join(t.past.replica(r).deposed, t.whyUnresponsive(r.broker))
	if t.isStaleLeader(r) {
		stale := t.whyStale(r)
		if open := t.open[Key{Kind: StaleLeader, Subject: r.partition, Broker: r.broker}]; open != nil {
			stale = stale.or(open.Cause.Commands)
		}
		cause = join(cause, stale)
	}
	return cause.then(t.link(StaleMetadata, r.broker))
}

// whyLeaderUnknown explains why asking a broker for metadata may not tell a producer the leader.
func (t *Tracker) whyLeaderUnknown(partition string) (cause Cause) {
	for _, broker := range state.Brokers.Names(t.doc) {
		isCurrent := availability.NamedLeader(t.doc, broker, partition).String() == t.leaderOf(partition)
		if view.IsPaused(t.doc, broker) || view.IsUp(t.doc, broker) && !isCurrent {
			cause = join(cause, t.whyUninformed(broker))
		}
	}
	return cause.thenIfKnown(t.link(LeaderUnknown, ""))
}

// HasUnansweredProposal reports whether a partition's leader waits for the result of an AlterIsr request.
func (t *Tracker) HasUnansweredProposal(partition string) bool {
	return t.proposals().IsUnanswered(t.leaderOf(partition), partition)
}

// ServingStaleLeader returns the broker on which a running producer's writes to a partition succeed although
// ZooKeeper no longer names it, or "".
func (t *Tracker) ServingStaleLeader(name, partition string) string {
	producer := state.Producer(name)
	broker := producer.Leader().Get(t.doc).String()
	isWriting := producer.Running().Get(t.doc) && producer.Partition().Get(t.doc).String() == partition
	if !isWriting || !t.isStaleLeader(replica{partition, broker}) || t.isStalled(name) {
		return ""
	}
	if producer.Acks().Get(t.doc) == kafka.AcksAll && !t.proposals().Commits(t.doc, broker, partition) {
		return ""
	}
	return broker
}

// servedProducer returns a producer whose writes to a partition any stale leader acknowledges, or "". It also
// returns "" if found, the leader that new clients find, is the rightful one, because those writes are then being lost.
func (t *Tracker) servedProducer(partition, found string) string {
	if found != "" && !t.isStaleLeader(replica{partition, found}) {
		return ""
	}
	for _, name := range state.Producers.Names(t.doc) {
		if state.Producer(name).Acks().Get(t.doc) != kafka.AcksNone && t.ServingStaleLeader(name, partition) != "" {
			return name
		}
	}
	return ""
}
