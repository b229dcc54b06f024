package incident

// This file explains why a partition has no working leader: either ZooKeeper names none, or the one that it names
// does not work.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// whyNoWorkingLeader explains why the leader that ZooKeeper names, if any, does not work.
func (t *Tracker) whyNoWorkingLeader(partition string) Cause {
	stateEdit := t.past.written[view.StateZnode(partition)]
	var emptiedISR Cause
	if slices.Equal(t.outOfSync(partition), t.assigned[partition].Replicas) {
		emptiedISR = stateEdit
	}
	if leader := t.leaderOf(partition); leader != "" {
		return join(emptiedISR, t.whyNotLeading(replica{partition, leader}))
	}
	cause := join(emptiedISR, t.whyNoRecordedLeader(partition))
	// A stale leader would serve clients if it could commit, so whatever it waits for shares the blame.
	for _, stale := range t.staleLeaders(partition) {
		isWaiting := len(t.proposals().Awaited(t.doc, stale.Broker, partition)) > 0
		if isWaiting && t.status(partition).Advertised == "" {
			cause = join(stateEdit, t.whyUncommitted(partition, stale.Broker).Commands(), cause)
		}
	}
	return cause
}

// whyNoRecordedLeader explains why ZooKeeper names no leader.
func (t *Tracker) whyNoRecordedLeader(partition string) Cause {
	if !t.isAssigned(partition) {
		return t.whyEdited(partition)
	}
	topic := kafka.TopicOf(partition)
	replicas := t.assigned[partition].Replicas
	isr := replicas // any replica can be a partition's first leader
	if stored, hasStateZnode := t.stored[partition]; hasStateZnode {
		isr = stored.ISR
	}
	candidates := intersect(isr, replicas)
	candidatesOffline, electable := t.offlineCause(partition, candidates)
	switch {
	case t.past.partition(partition).decision == CustomRule: // a learner's rule may pass over any replica
		return candidatesOffline.then(t.link(CustomRule, ""))
	case len(candidates) == 0 && t.past.topic(topic).deviation != nil: // a bug has emptied the ISR
		return t.whyAbnormal(topic)
	case len(electable) > 0:
		return t.whyNotElected(partition)
	}

	// No clean election is possible.
	cause := join(t.whyOthersLeftISR(partition), candidatesOffline)
	replicasOffline, online := t.offlineCause(partition, replicas)
	if len(candidates) == 0 { // an edit has left no assigned replica in the ISR
		cause = join(t.whyLastLeaderLeft(partition), t.whyEdited(partition), replicasOffline)
	}
	if len(online) == 0 {
		return cause.then(t.link(NoReplica, ""))
	}
	return join(cause, t.whyNoUncleanElection(partition, isr))
}

// whyNotElected explains why a partition has no leader although a replica in its ISR is online.
func (t *Tracker) whyNotElected(partition string) Cause {
	past := t.past.partition(partition)
	stuck := t.whyAwaitsControl().
		or(func() Cause { return past.aborted }).
		or(func() Cause { return t.whyUnnoticed(partition) })
	if stuck.IsKnown() && past.lastLeader != "" { // had the last leader stayed, no election would be needed
		return join(t.whyOffline(replica{partition, past.lastLeader}).Commands(), stuck)
	}
	return stuck
}

// whyNoUncleanElection explains why no replica from outside the ISR has been elected, although one is online.
func (t *Tracker) whyNoUncleanElection(partition string, isr []kafka.BrokerID) Cause {
	if aborted := t.past.partition(partition).aborted; aborted != nil {
		return aborted
	}
	controller, _ := t.controller()
	enabled, _ := t.setting(replica{partition, controller}, dynconfig.UncleanLeaderElection)
	if !configdef.IsTrue(enabled) {
		return Cause{t.link(NoneInSync, "", state.Names(isr...)...)}
	}
	if stuck := t.whyAwaitsControl(); len(stuck) > 0 {
		return stuck
	}
	return Cause{t.link(NotTriggered, "")}
}

// whyUnnoticed explains why a working controller leaves a partition as it is, if its znodes have been written or
// removed by hand. The controller does not watch state znodes, and goes by its cache.
func (t *Tracker) whyUnnoticed(partition string) Cause {
	staleLeaderLeft := t.whyStaleLeaderLeft(partition)
	stored, isStored := t.stored[partition]

	// The topic was removed by hand and created again, and the controller has taken it for the old one.
	earlier := t.past.topic(kafka.TopicOf(partition)).earlier
	if earlier.isByHand && !isStored && t.cache().PartitionState(partition).Get(t.doc) != kafka.NewPartition {
		return join(earlier.cause, staleLeaderLeft).then(t.link(KeptState, ""))
	}

	edit := t.past.written[view.StateZnode(partition)]
	if edit == nil {
		return nil
	}
	if !isStored {
		return join(edit, staleLeaderLeft).then(t.link(UnreadableState, ""))
	}
	cached, isCached := t.cache().Leadership(partition).Lookup(t.doc)
	if !isCached {
		return nil
	}
	// An edit of the ISR alone matters only if there is no leader, and the controller has no candidate of its own.
	_, candidates := t.offlineCause(partition, cached.ISR)
	if cached.Leader == stored.Leader && (stored.Leader >= 0 || len(candidates) > 0) {
		return nil
	}
	return join(t.whyLastLeaderLeft(partition), edit, staleLeaderLeft).then(t.link(UnwatchedState, ""))
}

// whyStaleLeaderLeft returns the commands that have stopped the stale leader that last served a partition. Such a
// leader hides the effect of an edit, so those commands decide when the outage begins.
func (t *Tracker) whyStaleLeaderLeft(partition string) Cause {
	last := t.past.partition(partition).staleLeader
	if last == "" || t.isStaleLeader(replica{partition, last}) {
		return nil
	}
	return t.whyUnresponsive(last).or(func() Cause { return t.past.broker(last).exited }).Commands()
}

// whyLastLeaderLeft returns the commands that keep the leader that was deposed last from serving a partition.
func (t *Tracker) whyLastLeaderLeft(partition string) Cause {
	last := t.past.partition(partition).lastLeader
	if last == "" {
		return nil
	}
	return join(t.whyUnresponsive(last), t.whyOffline(replica{partition, last})).Commands()
}

// whyNotLeading explains why the leader that ZooKeeper names does not work, and has not been replaced.
func (t *Tracker) whyNotLeading(leader replica) Cause {
	unresponsive := t.whyUnresponsive(leader.broker)
	stopped := unresponsive.or(func() Cause { return t.whyRestarted(leader.broker) })
	if t.corrupted[zkdata.TopicPath(kafka.TopicOf(leader.partition))] {
		return join(t.whyEdited(leader.partition), stopped).then(t.link(Unmanaged, ""))
	}
	undetected := t.whyUndetected(leader.broker, registration(leader.broker))
	if stopped != nil && undetected != nil { // it has stopped, but its session has yet to expire
		// If it has stopped twice, the session may be that of the earlier process, so blame the end of that too.
		endsProcess := func(l Link) bool {
			return l.Reason == Command && events.Is[events.ProcessEnder](l.Command.Data)
		}
		return join(t.past.broker(leader.broker).silenced.filter(endsProcess), stopped, undetected)
	}
	if offline := join(unresponsive, t.whyOffline(leader)); offline != nil {
		return t.whyNotReplacedAsLeader(leader, offline)
	}

	// The broker is running and registered, so it only lacks the role.
	if roleless := t.whyRoleless(leader); roleless != nil {
		return roleless
	}
	if unnoticed := t.whyUnnoticed(leader.partition); unnoticed != nil {
		return unnoticed.Commands().then(t.link(UnwatchedState, leader.broker))
	}
	if uninformed := t.whyUninformed(leader.broker); uninformed != nil {
		return join(t.whyNeedsRole(leader), uninformed).then(t.link(NotPromoted, leader.broker))
	}
	// Nothing holds up a LeaderAndIsr request, so an election or a restart is not why it has yet to arrive.
	return t.whyEdited(leader.partition).then(t.link(NotPromoted, leader.broker))
}

// whyNotReplacedAsLeader explains why ZooKeeper still names a leader that is offline for the given cause.
func (t *Tracker) whyNotReplacedAsLeader(leader replica, offline Cause) Cause {
	replicasOffline, online := t.offlineCause(leader.partition, t.assigned[leader.partition].Replicas)
	if len(online) == 0 || slices.Equal(online, []string{leader.broker}) { // no controller could help
		return join(replicasOffline, offline).then(t.link(NoReplica, ""))
	}
	if t.past.partition(leader.partition).decision == CustomRule {
		return offline.then(t.link(CustomRule, ""))
	}
	return join(offline, t.whyAwaitsControl().or(func() Cause { return t.whyEdited(leader.partition) }))
}

// whyNeedsRole explains why a running broker has to be told that it leads: it has restarted, or it has been elected in
// place of another. If both have happened, the later one counts.
func (t *Tracker) whyNeedsRole(leader replica) Cause {
	cause := t.whyRestarted(leader.broker)
	for _, broker := range state.Names(t.assigned[leader.partition].Replicas...) {
		deposed := t.past.replica(replica{leader.partition, broker}).deposed
		successor := deposed.decisive().Broker
		if successor == leader.broker && deposed.isLaterThan(cause) {
			cause = deposed
		}
	}
	return cause
}

// offlineCause explains why some replicas of a partition are offline, and returns those that are not.
func (t *Tracker) offlineCause(partition string, brokers []kafka.BrokerID) (cause Cause, online []string) {
	for _, broker := range state.Names(brokers...) {
		offline := t.whyOffline(replica{partition, broker})
		cause = join(cause, offline)
		if offline == nil {
			online = append(online, broker)
		}
	}
	return cause, online
}

// whyRoleless explains why a replica will not get its role: its broker has rejected the request, or the controller
// has missed that broker's restart.
func (t *Tracker) whyRoleless(r replica) Cause {
	if state.Broker(r.broker).Replica(r.partition).Exists(t.doc) {
		return t.whyRejected(r)
	}
	return t.past.broker(r.broker).unnoticed
}
