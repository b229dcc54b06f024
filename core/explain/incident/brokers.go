package incident

// This file explains why a broker, or the controller, cannot do its work. Each function returns nothing
// if it can. They build on each other, from a process that is down to a cluster without a controller.

import (
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

func (t *Tracker) isLive() bool { return remote.IsLive(t.doc) }

// isElsewhere reports whether a broker belongs to another process, even if it has never been seen.
func (t *Tracker) isElsewhere(broker string) bool {
	return t.isLive() && (remote.IsBroker(t.doc, broker) || !state.Brokers.Has(t.doc, broker))
}

// whyUnresponsive explains why a broker is down or paused.
func (t *Tracker) whyUnresponsive(broker string) Cause {
	switch {
	case view.IsUp(t.doc, broker) || remote.IsBroker(t.doc, broker):
		return t.fault(state.Hold(broker).Node)
	case t.past.stopped[broker] != nil:
		return t.past.stopped[broker]
	case t.past.unregistered[broker] != nil || t.isLoaded || t.isLive():
		return t.past.unregistered[broker]
	}
	return Cause{t.link(NotJoined, broker)}
}

// whySilent explains why a broker's heartbeats do not reach ZooKeeper.
func (t *Tracker) whySilent(broker string) Cause {
	if !view.IsUp(t.doc, broker) {
		return t.whyUnresponsive(broker)
	}
	return join(t.whyUnresponsive(broker), t.fault(state.IsolatedBroker(broker).Node), t.past.disconnected[broker])
}

// whyNoZooKeeper explains why a broker's requests to ZooKeeper do not complete.
func (t *Tracker) whyNoZooKeeper(broker string) Cause {
	return join(t.whySilent(broker), t.whyBlocked(state.SessionRoute(broker)), t.whyNoQuorum())
}

func (t *Tracker) whyNoQuorum() (cause Cause) {
	if !state.QuorumLost.Get(t.doc) {
		return nil
	}
	for _, server := range state.ZkServers.Names(t.doc) {
		if state.ZkServer(server).Role().Get(t.doc) == state.ServerStopped {
			cause = join(cause, t.fault(state.ZkServer(server).Node))
		}
	}
	return cause.or(func() Cause { return t.fault(state.QuorumLost.Node) }).then(t.link(NoQuorum, ""))
}

// whyBlocked returns the commands that hold up, delay or cut a route.
func (t *Tracker) whyBlocked(route state.Route) (cause Cause) {
	for _, obstacle := range view.Obstacles(t.doc, route) {
		cause = join(cause, t.fault(obstacle))
	}
	return cause
}

// whyStuck explains why a broker's thread, which needs ZooKeeper, makes no progress.
func (t *Tracker) whyStuck(broker, thread string) Cause {
	return join(t.whyNoZooKeeper(broker), t.whyBlocked(state.ThreadRoute(broker, thread)))
}

// whyUnregistered explains why a broker is not registered in ZooKeeper.
func (t *Tracker) whyUnregistered(broker string) Cause {
	if remote.IsRegistered(t.doc, broker) {
		return nil
	}
	cause := join(t.past.unregistered[broker], t.whyStuck(broker, "startup"))
	switch _, wasRegistered := t.past.unregistered[broker]; {
	case !wasRegistered && !t.isElsewhere(broker):
		return cause.then(t.link(NotJoined, broker))
	case t.isLive() && !cause.IsKnown():
		return join(Cause{t.link(CannotTell, broker).withName(Unregistered)}, cause)
	}
	return cause
}

// whyOffline explains why the controller does not count a replica as online, or would not if it knew.
func (t *Tracker) whyOffline(r replica) Cause {
	controller, _ := view.CurrentController(t.doc)
	cause := join(t.whyUnregistered(r.broker), t.past.stopped[r.broker], t.whyReplicaFailed(r))
	shuttingDown := state.Context(controller).ShuttingDownBrokerIDs().At(r.broker)
	return cause.or(func() Cause { return t.fault(shuttingDown.Node) })
}

func (t *Tracker) whyReplicaFailed(r replica) Cause {
	role := state.Broker(r.broker).Replica(r.partition).Role()
	if role.Get(t.doc) != state.RoleOffline {
		return nil
	}
	return t.fault(role.Node).then(t.link(ReplicaFailed, r.broker))
}

// whyUndetected says that the session that owns a broker's znode has yet to expire, if that is so.
func (t *Tracker) whyUndetected(broker, znode string) Cause {
	session := state.Session(state.Znode(znode).EphemeralOwner().Get(t.doc))
	// In real time, a command takes a moment to end a session, but not its timeout.
	if session.ExpiresAtMS().Exists(t.doc) && t.past.sessionEnded[broker] == nil {
		timeoutMS := int64(session.TimeoutMS().Get(t.doc))
		return t.whyBlocked(state.Route{Kind: state.ToExpiry, Process: broker}).
			then(t.link(AwaitsExpiry, broker).withValue(timeoutMS))
	}
	return t.whyNoQuorum()
}

// whyNoControl explains why no controller can react to a change.
func (t *Tracker) whyNoControl() Cause {
	if cause := t.whyNoQuorum(); cause != nil {
		return cause
	}
	switch broker, role := view.CurrentController(t.doc); {
	case role == view.Fenced:
		return t.past.written[zkdata.ControllerEpochPath].then(t.link(OutdatedEpoch, broker))
	case role == view.Unelected:
		return t.past.written[zkdata.ControllerPath].then(t.link(Unelected, broker))
	case role == view.Active:
		return t.whyNotReplaced(broker)
	case state.Znodes.Has(t.doc, zkdata.ControllerPath): // but no running broker claims it
		owner := state.Session(state.Znode(zkdata.ControllerPath).EphemeralOwner().Get(t.doc)).Client().Get(t.doc)
		if edit := t.past.written[zkdata.ControllerPath]; edit != nil || !state.Brokers.Has(t.doc, owner) {
			return edit.ifKnown(t.link(NoCandidate, ""))
		}
		return t.whyNotReplaced(owner)
	case view.LacksController(t.doc):
		return t.whyNoElection()
	}
	return nil
}

// whyNotReplaced explains why the broker that holds /controller does not work, and still holds it.
func (t *Tracker) whyNotReplaced(broker string) Cause {
	stuck := t.whyStuck(broker, "controller")
	if undetected := t.whyUndetected(broker, zkdata.ControllerPath); undetected != nil {
		// Its connection has just broken, or else it has restarted and the old session still owns the znode.
		earlier := t.past.dropped[broker].or(func() Cause { return t.past.exited[broker] })
		return join(stuck.or(func() Cause { return earlier }), undetected)
	}
	return stuck.ifKnown(t.link(KeepsControl, broker))
}

// whyNoElection explains why no broker creates /controller.
func (t *Tracker) whyNoElection() Cause {
	vacancy := t.past.lostControl[""]
	if failure := t.past.failedElection; failure != nil {
		return join(vacancy, t.whyAbnormal(""), failure)
	}
	var obstacles, missed Cause
	for _, candidate := range state.Brokers.Names(t.doc) {
		stuck := t.whyStuck(candidate, "controller").or(func() Cause { return t.whyStuck(candidate, "startup") })
		if cause := t.past.missedVacancy[candidate]; cause != nil {
			missed = cause
		} else if stuck == nil { // it is about to try
			return vacancy.ifKnown(t.link(AwaitsElection, ""))
		}
		obstacles = join(obstacles, stuck)
	}
	if missed != nil {
		return join(vacancy, obstacles, missed)
	}
	return join(vacancy, obstacles).ifKnown(t.link(NoCandidate, ""))
}

// whyRejecting explains why a broker rejects the requests of the active controller. Controller epochs only
// rise, so that takes an edit of /controller_epoch.
func (t *Tracker) whyRejecting(broker string) Cause {
	controller, role := view.CurrentController(t.doc)
	epoch, isKnown := state.Context(controller).Epoch().Lookup(t.doc)
	seen := state.Broker(broker).ControllerEpoch().Get(t.doc)
	// A controller that has yet to notice its successor is a zombie instead, and is rightly rejected.
	if role != view.Active || !isKnown || seen <= epoch || state.Unverified.Get(t.doc) {
		return nil
	}
	return t.past.edited[zkdata.ControllerEpochPath].then(t.link(EpochTooLow, controller))
}

// whyUninformed explains why the controller's requests do not take effect on a broker.
func (t *Tracker) whyUninformed(broker string) Cause {
	cause := join(t.whyUnresponsive(broker), t.whyUnregistered(broker))
	if controller, _ := view.CurrentController(t.doc); controller != "" {
		cause = join(cause, t.whyBlocked(state.RequestRoute(controller, broker, "control")), t.whyRejecting(broker))
	}
	return cause.or(t.whyNoControl).
		or(func() Cause { return t.whyNoZooKeeper(broker).ifKnown(t.link(AwaitsLogConfig, broker)) })
}

// whyUnheard explains why the controller does not act on a broker's requests with a purpose.
func (t *Tracker) whyUnheard(broker, purpose string) Cause {
	cause := t.whyNoControl()
	if controller, _ := view.CurrentController(t.doc); controller != "" {
		cause = join(t.whyBlocked(state.RequestRoute(broker, controller, purpose)), cause)
	}
	return cause.or(func() Cause { return t.whyUninformed(broker) }) // it does not know whom to ask
}

func (t *Tracker) controllerConditions() (conditions []condition) {
	if state.Unverified.Get(t.doc) && !state.QuorumLost.Get(t.doc) || !state.Brokers.Exists(t.doc) {
		return nil
	}
	if cause := t.whyNoControl(); cause != nil || view.LacksController(t.doc) {
		conditions = append(conditions, condition{Key{Kind: NoController}, cause})
	}
	for _, broker := range view.Controllers(t.doc) {
		if view.IsZombie(t.doc, broker) {
			cause := join(t.past.lostControl[broker], t.whyStuck(broker, "controller")).then(t.link(Unaware, broker))
			conditions = append(conditions, condition{Key{Kind: StaleController, Broker: broker}, cause})
		}
	}
	for _, broker := range state.Brokers.Names(t.doc) {
		if cause := t.whyRejecting(broker); cause != nil {
			conditions = append(conditions, condition{Key{Kind: RejectedController, Broker: broker}, cause})
		}
	}
	return conditions
}
