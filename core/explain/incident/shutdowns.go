package incident

// This file finds shutdowns that do not finish. A controlled shutdown alternates between an attempt and a backoff, so
// its cause is whatever has made an attempt fail or wait. What happens between two attempts is no cause, unless it
// delays the next one.

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// attempt is a broker's latest attempt at a controlled shutdown.
type attempt struct {
	events.ControlledShutdownAttempted
	endedMS      int64
	failure      Cause // why it has failed
	isBackingOff bool
}

func (t *Tracker) stateOf(broker string) server.State {
	return server.State(state.Broker(broker).State().Get(t.doc))
}

// blockedShutdowns returns a condition for each broker that has begun to shut down and has not finished.
func (t *Tracker) blockedShutdowns() (conditions []condition) {
	for _, broker := range state.Brokers.Names(t.doc) {
		key := Key{Kind: BlockedShutdown, Broker: broker}
		stopped := t.past.broker(broker).stopped
		held := t.whyBlocked(state.ThreadRoute(broker, "shutdown"))
		switch {
		case held != nil && stopped != nil && view.IsUp(t.doc, broker):
			conditions = append(conditions, condition{key, join(stopped, held)})
		case t.stateOf(broker) == server.PendingControlledShutdown:
			conditions = append(conditions, condition{key, t.whyNotShutDown(broker)})
		case view.IsShuttingDown(t.doc, broker):
			conditions = append(conditions, condition{key, t.whyUnresponsive(broker)})
		}
	}
	return conditions
}

// observeShutdown follows the attempts of a controlled shutdown, and the backoffs after them.
func (t *Tracker) observeShutdown(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.ControlledShutdownAttempted:
		broker := event.Process()
		t.past.broker(broker).attempt = attempt{
			ControlledShutdownAttempted: e, endedMS: event.TimeMS, failure: t.whyAttemptFailed(broker, e.Result),
			isBackingOff: e.Result.IsRetried(),
		}
	case events.TimerFired:
		if e.Name != server.ShutdownBackoff {
			return
		}
		b := t.past.broker(e.Process)
		b.attempt.isBackingOff = false
		r := t.open[Key{Kind: BlockedShutdown, Broker: e.Process}]
		if isOnTime := event.TimeMS-e.DueMS < view.StallMS; isOnTime && r != nil {
			// A pause or a hold that has come and gone during the backoff has delayed nothing.
			r.discard(func(l Link) bool {
				return l.Reason == Command && l.TimeMS > b.attempt.endedMS && !b.stopped.has(l)
			})
		}
		t.unsettle()
	}
}

// whyAttemptFailed explains the result of an attempt that has just ended.
func (t *Tracker) whyAttemptFailed(broker string, result events.ShutdownResult) Cause {
	switch result {
	case events.ShutdownSucceeded:
		return nil
	case events.ShutdownPartitionsRemain:
		// A deposed controller gives the same response, because ZooKeeper rejects its writes.
		if stuck := t.withoutSuccessor(broker); len(stuck) > 0 {
			return t.whyNoSuccessor(broker, stuck)
		}
	}
	cause := t.whyNoResponse(broker)
	if r := t.open[Key{Kind: BlockedShutdown, Broker: broker}]; r != nil && r.Decisive.Reason == Unanswered {
		cause = join(r.present().Current().Commands(), cause) // what it has waited for may have just ended
	}
	if vacancy := t.open[Key{Kind: NoController}]; vacancy != nil {
		return cause.or(func() Cause { return vacancy.Cause }).thenIfKnown(t.link(Unanswered, broker))
	}
	controller, _ := t.controller()
	if t.whyNoControl() == nil && t.whyBlocked(state.RequestRoute(broker, controller, "shutdown")) == nil {
		return cause.Commands() // the trouble was its own, such as an expired session
	}
	return cause
}

// whyNoResponse explains why an attempt would get no response from a controller now.
func (t *Tracker) whyNoResponse(broker string) Cause {
	return join(t.whyNoZooKeeper(broker), t.whyUnheard(broker, "shutdown")).thenIfKnown(t.link(Unanswered, broker))
}

// whyNotShutDown explains why a broker's controlled shutdown has not succeeded.
func (t *Tracker) whyNotShutDown(broker string) Cause {
	b := t.past.broker(broker)
	if !b.attempt.isBackingOff {
		if cause := t.whyNoResponse(broker); cause != nil {
			return join(b.stopped, cause)
		}
		return nil
	}
	lapsedUnless := func(obstacle Cause) Cause {
		return b.attempt.failure.marked(func(l Link) bool { return !obstacle.has(l) })
	}
	hadNoSuccessor := slices.ContainsFunc(b.attempt.failure, func(l Link) bool { return l.Reason == NoSuccessor })
	switch stuck := t.withoutSuccessor(broker); {
	case hadNoSuccessor && len(stuck) > 0:
		return join(b.stopped, lapsedUnless(t.whyNoSuccessor(broker, stuck)))
	case view.IsPaused(t.doc, broker): // it does not get past its backoff
		return join(lapsedUnless(nil), b.stopped, t.whyUnresponsive(broker))
	case b.attempt.failure == nil:
		return nil
	case !hadNoSuccessor: // Those commands are still why it has to wait, even if they have been undone.
		obstacle := t.whyNoResponse(broker)
		hasEnded := func(l Link) bool { return !l.IsRoot() && l.Reason != Unanswered && !obstacle.has(l) }
		return join(b.stopped, b.attempt.failure.marked(hasEnded))
	}
	wait := t.link(NoRetryLeft, broker)
	if !b.attempt.Last {
		wait = t.link(AwaitsRetry, broker).withName(t.unreplicated(broker))
		wait.IsCutOff = t.whyNoResponse(broker) != nil
	}
	return join(lapsedUnless(nil).filter(Link.IsRoot), b.stopped).then(wait)
}

func (t *Tracker) ledBy(broker string) []string {
	return slices.DeleteFunc(state.Broker(broker).Replicas().Names(t.doc), func(partition string) bool {
		return t.leaderOf(partition) != broker
	})
}

// unreplicated returns a partition whose only replica is on a broker, or "". A controlled shutdown disregards it.
func (t *Tracker) unreplicated(broker string) string {
	for _, partition := range t.ledBy(broker) {
		if len(t.assigned[partition].Replicas) == 1 {
			return partition
		}
	}
	return ""
}

// canSucceed reports whether the controller would elect a member of an ISR in a controlled shutdown. It cannot know
// that a registered broker has just crashed. See PartitionLeaderElectionAlgorithms.
func (t *Tracker) canSucceed(broker string) bool {
	controller, _ := t.controller()
	return remote.IsRegistered(t.doc, broker) && !state.Context(controller).ShuttingDownBrokerIDs().Has(t.doc, broker)
}

// otherMembers returns a partition's ISR without a broker.
func (t *Tracker) otherMembers(partition, broker string) []string {
	return slices.DeleteFunc(state.Names(t.stored[partition].ISR...), func(id string) bool { return id == broker })
}

// withoutSuccessor returns the partitions that a controlled shutdown cannot move off a broker.
func (t *Tracker) withoutSuccessor(broker string) []string {
	return slices.DeleteFunc(t.ledBy(broker), func(partition string) bool {
		return len(t.assigned[partition].Replicas) < 2 ||
			slices.ContainsFunc(t.otherMembers(partition, broker), t.canSucceed)
	})
}

// whyNoSuccessor explains why no other replica can take over some partitions from a broker.
func (t *Tracker) whyNoSuccessor(broker string, partitions []string) (cause Cause) {
	for _, partition := range partitions {
		cause = join(cause, t.whyOthersLeftISR(partition))
		for _, member := range t.otherMembers(partition, broker) {
			cause = join(cause, t.whyOffline(replica{partition, member}))
		}
	}
	return cause.then(t.link(NoSuccessor, broker))
}

// withOneSuccessorLink leaves at most one link that says that a broker had no successor. A wait that is over says so
// too, so it stays only if it decided an incident that has ended, and then replaces NoSuccessor.
func (r *record) withOneSuccessorLink() Cause {
	isWait := func(l Link) bool { return l.Reason == AwaitsRetry || l.Reason == NoRetryLeft }
	return r.Cause.filter(func(l Link) bool {
		if isWait(l) {
			return l.repeats(r.Decisive)
		}
		return l.Reason != NoSuccessor || r.Continuing || !isWait(r.Decisive)
	})
}
