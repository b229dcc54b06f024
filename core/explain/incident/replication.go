package incident

// This file explains why followers do not fetch or are outside the ISR, and why writes with acks=all therefore wait
// or are rejected.

import (
	"slices"
	"strconv"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// whyUncommitted explains why a leader's high watermark does not advance: which followers it waits for, and what keeps
// it from removing them from the ISR.
func (t *Tracker) whyUncommitted(partition, leader string) Cause {
	awaited, causes := t.awaitedFollowers(partition, leader)
	cause := earliest(causes...).then(t.link(AwaitsFollower, leader, awaited...))
	cause = join(cause, t.whyProposalBlocked(partition, leader), t.whyCheckFails(replica{partition, leader}))

	// An awaited follower that is not in the leader's ISR is one that it has proposed to add.
	isr := state.Names(state.Broker(leader).Replica(partition).ISR().Get(t.doc)...)
	proposed := slices.DeleteFunc(slices.Clone(awaited), func(id string) bool { return slices.Contains(isr, id) })
	if len(proposed) > 0 && t.proposals().IsUnanswered(leader, partition) {
		return cause.then(t.link(ProposalPending, leader, proposed...))
	}
	return cause
}

// awaitedFollowers returns the members of a leader's ISR that do not fetch, and why each has not been removed.
func (t *Tracker) awaitedFollowers(partition, leader string) (awaited []string, causes []Cause) {
	for _, follower := range state.Names(t.proposals().Awaited(t.doc, leader, partition)...) {
		if remote.IsElsewhere(t.doc, follower) {
			continue
		}
		cause := t.whyNotFetching(replica{partition, follower}, leader)
		if !remote.IsRegistered(t.doc, follower) { // the controller should have removed it
			cause = join(cause, t.whyUninformed(leader))
		} else if t.whyReplicaFailed(replica{partition, follower}) != nil { // it needs ZooKeeper to say so
			cause = join(cause, t.whyNoZooKeeper(follower))
		}
		if t.whySilent(follower) != nil { // its session cannot expire without a quorum
			cause = join(cause, t.whyNoQuorum().Commands())
		}
		awaited = append(awaited, follower)
		causes = append(causes, cause)
	}
	return awaited, causes
}

// whyCheckFails explains why a leader's periodic check for lagging followers has failed, if it has. The check fails at
// a partition, not necessarily this one, whose ISR has a broker that is not among its assigned replicas.
func (t *Tracker) whyCheckFails(r replica) Cause {
	partition := t.past.replica(r).failedCheck
	unassigned := state.Broker(r.broker).Replica(partition).Unassigned().Get(t.doc)
	if len(unassigned) == 0 {
		return nil
	}
	link := t.link(CheckFails, r.broker, state.Names(unassigned...)...).withName(partition)
	edit := t.past.edited[zkdata.TopicPath(kafka.TopicOf(partition))]
	return edit.or(func() Cause { return t.past.partition(partition).reassigned }).then(link)
}

// whyProposalBlocked explains why a leader's AlterIsr request gets no response, if it is waiting for one.
func (t *Tracker) whyProposalBlocked(partition, leader string) Cause {
	if !t.proposals().IsUnanswered(leader, partition) {
		return nil
	}
	return t.whyUnheard(leader, "alterisr").thenIfKnown(t.link(ProposalBlocked, leader))
}

// whyNotFetching explains why a follower does not copy a leader's records.
func (t *Tracker) whyNotFetching(r replica, leader string) Cause {
	cause := t.whyUnresponsive(r.broker)
	isDown := cause != nil && !view.IsUp(t.doc, r.broker)
	if isDown || view.IsShuttingDown(t.doc, r.broker) {
		return cause // no other fault matters until it has restarted
	}
	failed := t.whyReplicaFailed(r)
	cause = earliest(cause, t.whyBlocked(state.RequestRoute(r.broker, leader, "fetch")), failed)
	if lag := state.Broker(r.broker).Lagging().At(r.partition); lag.Exists(t.doc) {
		cause = earliest(cause, t.past.faults[faultKey(lag.Node)])
	}
	if rejected := t.whyRejected(r); rejected != nil {
		return earliest(cause, rejected)
	}
	if failed != nil || availability.Follows(t.doc, r.broker, leader, r.partition) {
		return cause // a LeaderAndIsr request would not help
	}
	return earliest(cause, t.whyNotFollowing(r, leader))
}

// whyNotFollowing explains why a replica and a leader disagree about who leads, or in which epoch.
func (t *Tracker) whyNotFollowing(r replica, leader string) Cause {
	if remote.IsElsewhere(t.doc, r.broker) || remote.IsElsewhere(t.doc, leader) { // the trace does not show its role
		return t.whyUnregistered(r.broker)
	}
	// One of the two has missed a LeaderAndIsr request. It is the follower if the leader agrees with ZooKeeper.
	stored := t.stored[r.partition]
	leaderEpoch := state.Broker(leader).Replica(r.partition).LeaderEpoch().Get(t.doc)
	behind := leader
	if leader == t.leaderOf(r.partition) && leaderEpoch >= stored.LeaderEpoch {
		behind = r.broker
	}
	if roleless := t.whyRoleless(replica{r.partition, behind}); roleless != nil {
		return roleless
	}

	restarted := t.whyRestarted(behind)
	uninformed := t.whyUninformed(behind)
	if restarted != nil && !uninformed.IsKnown() { // nothing holds up the request, so the restart is no longer why
		restarted = join(restarted.lapsedUnless(nil), t.whyEdited(r.partition))
	}
	isInSync := slices.Contains(state.Names(stored.ISR...), r.broker)
	if restarted == nil && uninformed.IsKnown() && isInSync { // it was fetching until the leader epoch went up
		uninformed = join(t.past.partition(r.partition).newEpoch, uninformed)
	}
	return join(restarted, uninformed).thenIfKnown(t.link(Fenced, behind))
}

// whyNotInSync explains why a replica has left the ISR and is not back. The reason why it left is marked as lapsed
// unless it still keeps the replica out.
func (t *Tracker) whyNotInSync(r replica) Cause {
	left := t.past.replica(r).leftISR
	obstacle := t.whyCannotRejoin(r)
	if !remote.IsRegistered(t.doc, r.broker) { // that alone keeps it out
		unregistered := t.whyUnregistered(r.broker)
		left = left.lapsedUnless(join(obstacle, unregistered, t.past.broker(r.broker).stopped))
		if !left.Current().IsKnown() {
			left = join(unregistered, left)
		}
		return join(obstacle.Commands(), left)
	}
	if len(obstacle) == 0 { // it is about to rejoin, or else it is not known why it does not
		return join(t.past.replica(r).keptOut, left).lapsedUnless(nil)
	}
	// A broker that is slow to catch up after a restart is still making up for the time that it was away.
	if !slices.ContainsFunc(obstacle.Commands(), isSlowStart) {
		left = left.lapsedUnless(obstacle.Current())
	}
	// The last link should say how the harm came about. A bare command does not, so it must not come last.
	if obstacle.decisive().Reason == Command {
		return join(obstacle, left)
	}
	return join(left, obstacle)
}

func isSlowStart(l Link) bool {
	lag, ok := l.Command.Data.(events.LagReplica)
	return ok && lag.AfterRestart
}

// whyCannotRejoin explains what keeps a replica from rejoining the ISR now. It has to fetch, and then the leader has
// to get an AlterIsr request through.
func (t *Tracker) whyCannotRejoin(r replica) Cause {
	leader := t.leaderOf(r.partition)
	if leader == "" {
		return t.whyUnresponsive(r.broker)
	}
	return t.whyNotFetching(r, leader).
		or(func() Cause { return t.whyProposalBlocked(r.partition, leader) }).
		or(func() Cause { return t.whyUnresponsive(leader) }).
		or(func() Cause { return t.whyRejected(replica{r.partition, leader}) }) // the leader has an outdated ISR
}

// whyOthersLeftISR explains how the ISR has come to lack some of the replicas.
func (t *Tracker) whyOthersLeftISR(partition string) (cause Cause) {
	for _, broker := range t.outOfSync(partition) {
		cause = join(cause, t.whyOutOfISR(replica{partition, broker.String()}))
	}
	return cause
}

// whyOutOfISR explains why a replica has left the ISR, and has not rejoined it while there was a leader.
func (t *Tracker) whyOutOfISR(r replica) Cause {
	return join(t.past.replica(r).leftISR, t.past.replica(r).keptOut)
}

// whyBelowMinISR explains why a leader rejects writes with acks=all.
func (t *Tracker) whyBelowMinISR(partition, leader string) Cause {
	minISR := availability.MinISRSize(t.doc, leader, kafka.TopicOf(partition))
	value, cause := t.setting(replica{partition, leader}, minISRConfig)
	replicas := t.assigned[partition].Replicas
	if stored, ok := configdef.Int(value); ok && int(stored) < minISR {
		// The minimum has been lowered, but the leader has missed that. Blame the value that it still applies.
		znode := zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, kafka.TopicOf(partition))
		applied := t.past.written[configValueKey(znode, minISRConfig, strconv.Itoa(minISR))]
		cause = join(applied, t.whyNoZooKeeper(leader).Commands())
	}
	if len(replicas) < minISR {
		return join(cause, t.past.partition(partition).reassigned).
			then(t.link(TooFewReplicas, "").withValue(int64(minISR)))
	}
	for _, broker := range kafka.Without(replicas, state.Broker(leader).Replica(partition).ISR().Get(t.doc)) {
		cause = join(cause, t.whyNotInSync(replica{partition, broker.String()}))
	}
	return join(cause, t.whyStandInLeft(partition)).then(t.link(BelowMinISR, "").withValue(int64(minISR)))
}

// whyStandInLeft explains the latest departure from an ISR, if that replica is no longer assigned. For example, a
// reassignment has added a replica that kept the ISR at its minimum size, and has then been canceled or replaced.
func (t *Tracker) whyStandInLeft(partition string) Cause {
	var latest replica
	for _, broker := range state.Brokers.Names(t.doc) {
		r := replica{partition, broker}
		if t.past.replica(r).leftISR.isLaterThan(t.past.replica(latest).leftISR) {
			latest = r
		}
	}
	if slices.Contains(state.Names(t.assigned[partition].Replicas...), latest.broker) {
		return nil
	}
	return t.past.replica(latest).leftISR
}
