package incident

// This file explains why a broker, or the controller, cannot do its work. The functions build on each other,
// from a process that is down to a cluster without a controller. Each returns nil if it finds no obstacle.
//
// They read the state, and look up in Tracker.past which command brought it about. A Cause runs from those
// commands to Kafka's mechanism: join concatenates chains, then appends a link, thenIfKnown does so only for a
// chain that leads back to a command or another root, and or tries a second explanation if the first does not.
// Where any one of several obstacles is enough, earliest picks the one to blame.

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// isLive reports whether the trace is of a real-time cluster, whose brokers may be in other processes.
func (t *Tracker) isLive() bool { return remote.IsLive(t.doc) }

// controller is like view.CurrentController. That decodes /controller, which is too costly to repeat for every replica.
func (t *Tracker) controller() (broker string, role view.ControllerRole) {
	if t.role == "" {
		t.current, t.role = view.CurrentController(t.doc)
	}
	return t.current, t.role
}

// whyUnresponsive explains why a broker is down, paused or in the last phase of its shutdown.
func (t *Tracker) whyUnresponsive(broker string) Cause {
	switch b := t.past.broker(broker); {
	case view.IsShuttingDown(t.doc, broker): // it has closed its sockets, and waits for these threads
		return join(b.stopped, t.whyStuck(broker, "config"), t.whyStuck(broker, "controller"))
	case view.IsUp(t.doc, broker) || remote.IsBroker(t.doc, broker): // another process's broker is not seen to stop
		return t.fault(state.Hold(broker).Node)
	case b.stopped != nil:
		return b.stopped
	case b.unregistered != nil || t.isLoaded || t.isLive(): // it may have left before the trace began
		return b.unregistered
	}
	return Cause{t.link(NotJoined, broker)}
}

// isRestarted reports whether a link blames the end of a broker's process, and the broker has been started since.
func (t *Tracker) isRestarted(l Link) bool {
	if l.Reason != Command {
		return false
	}
	end, ok := l.Command.Data.(events.ProcessEnder)
	return ok && !t.past.broker(end.EndsProcess().String()).stopped.has(l)
}

// whySilent explains why a broker's heartbeats do not reach ZooKeeper.
func (t *Tracker) whySilent(broker string) Cause {
	if !view.IsUp(t.doc, broker) {
		return t.whyUnresponsive(broker)
	}
	paused, isolated := t.fault(state.Hold(broker).Node), t.fault(state.IsolatedBroker(broker).Node)
	return earliest(paused, isolated, t.past.broker(broker).disconnected)
}

// whyNoZooKeeper explains why a broker's requests to ZooKeeper do not complete.
func (t *Tracker) whyNoZooKeeper(broker string) Cause {
	if !view.IsUp(t.doc, broker) && t.past.broker(broker).stopped != nil {
		return t.whySilent(broker) // no other fault matters until it has restarted
	}
	return earliest(t.whySilent(broker), t.whyBlocked(state.SessionRoute(broker)), t.whyNoQuorum())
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
	return earliest(t.whyNoZooKeeper(broker), t.whyBlocked(state.ThreadRoute(broker, thread)))
}

// hasJustExpired reports whether a broker has learned a moment ago that its session has expired.
func (t *Tracker) hasJustExpired(broker string) bool {
	atMS := t.past.broker(broker).expiredAtMS
	return atMS > 0 && t.Now().TimeMS-atMS < view.StallMS
}

// whyUnregistered explains why a broker is not registered in ZooKeeper.
func (t *Tracker) whyUnregistered(broker string) Cause {
	if remote.IsRegistered(t.doc, broker) {
		return nil
	}
	cause := join(t.past.broker(broker).unregistered, t.whyStuck(broker, "startup"),
		t.whyBlocked(state.ThreadRoute(broker, "zk-reinit"))) // which registers it again in a new session
	switch {
	case !t.past.broker(broker).hasLeft && !remote.IsElsewhere(t.doc, broker):
		return cause.then(t.link(NotJoined, broker))
	case t.isLive() && !cause.IsKnown():
		return join(Cause{t.link(CannotTell, broker).withName(Unregistered)}, cause)
	}
	return cause
}

// whyOffline explains why the controller does not count a replica as online, or would not if it knew.
func (t *Tracker) whyOffline(r replica) Cause {
	controller, _ := t.controller()
	cause := join(t.whyUnregistered(r.broker), t.past.broker(r.broker).stopped, t.whyReplicaFailed(r))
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
	// On a real ZooKeeper, a session that a command has ended lingers for a moment. If it stays for longer, the
	// command has failed to end it.
	ended := t.past.broker(broker).sessionEnded
	if session.ExpiresAtMS().Exists(t.doc) && (ended == nil || t.Now().TimeMS-ended[0].TimeMS >= view.StallMS) {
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
	switch broker, role := t.controller(); {
	case role == view.Fenced: // the epoch has been edited, or /controller has been made to name a zombie
		edits := join(t.past.written[zkdata.ControllerPath], t.past.written[zkdata.ControllerEpochPath])
		return edits.then(t.link(OutdatedEpoch, broker))
	case role == view.Unelected:
		return t.past.written[zkdata.ControllerPath].then(t.link(Unelected, broker))
	case role == view.Active:
		return t.whyNotReplaced(broker)
	case state.Znodes.Has(t.doc, zkdata.ControllerPath): // but no running broker claims it
		owner := state.Session(state.Znode(zkdata.ControllerPath).EphemeralOwner().Get(t.doc)).Client().Get(t.doc)
		if edit := t.past.written[zkdata.ControllerPath]; edit != nil || !state.Brokers.Has(t.doc, owner) {
			return edit.thenIfKnown(t.link(NoCandidate, ""))
		}
		return t.whyNotReplaced(owner)
	case view.LacksController(t.doc):
		return t.whyNoElection()
	}
	return nil
}

// whyAwaitsControl explains a wait for the controller's next move, if no controller can make it.
func (t *Tracker) whyAwaitsControl() Cause {
	return t.whyNoControl().thenIfKnown(t.link(NeedsControl, ""))
}

// whyNotReplaced explains why the broker that holds /controller does not work, and still holds it.
func (t *Tracker) whyNotReplaced(broker string) Cause {
	stuck := t.whyStuck(broker, "controller")
	if undetected := t.whyUndetected(broker, zkdata.ControllerPath); undetected != nil {
		if dropped := t.past.broker(broker).dropped; dropped != nil && stuck == nil { // its session is not at stake
			return dropped.then(t.link(Reconnecting, broker))
		}
		// It may have restarted, while the old session still owns the znode.
		return join(stuck.or(func() Cause { return t.past.broker(broker).exited }), undetected)
	}
	return stuck.thenIfKnown(t.link(KeepsControl, broker))
}

// whyNoElection explains why no broker creates /controller.
func (t *Tracker) whyNoElection() Cause {
	vacancy := t.past.vacancy
	if failure := t.past.failedElection; failure != nil {
		return join(vacancy, t.whyAbnormal(""), failure)
	}
	var obstacles, missed Cause
	for _, candidate := range state.Brokers.Names(t.doc) {
		stuck := t.whyStuck(candidate, "controller").or(func() Cause { return t.whyStuck(candidate, "startup") })
		if cause := t.past.broker(candidate).missedVacancy; cause != nil {
			missed = join(missed, cause)
		} else if stuck == nil { // it is about to try
			return vacancy.thenIfKnown(t.link(AwaitsElection, ""))
		}
		obstacles = join(obstacles, stuck)
	}
	if missed != nil {
		return join(vacancy, obstacles, missed)
	}
	return join(vacancy, obstacles).thenIfKnown(t.link(NoCandidate, ""))
}

// whyRejecting explains why a broker rejects the requests of the active controller. Controller epochs only
// rise, so that takes an edit of /controller_epoch, which the latest election has since overwritten.
func (t *Tracker) whyRejecting(broker string) Cause {
	controller, role := t.controller()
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
	cause := earliest(t.whyUnresponsive(broker), t.whyUnregistered(broker))
	if controller, _ := t.controller(); controller != "" {
		cause = earliest(cause, t.whyBlocked(state.RequestRoute(controller, broker, "control")), t.whyRejecting(broker))
	}
	// A broker that does get a LeaderAndIsr request still has to read the topic's config before it creates a log.
	return cause.or(t.whyNoControl).
		or(func() Cause { return t.whyNoZooKeeper(broker).thenIfKnown(t.link(AwaitsLogConfig, broker)) })
}

// whyUnheard explains why the controller does not act on a broker's requests. The purpose, such as "alterisr",
// selects one of the broker's connections.
func (t *Tracker) whyUnheard(broker, purpose string) Cause {
	cause := t.whyNoControl()
	if controller, _ := t.controller(); controller != "" {
		cause = join(t.whyBlocked(state.RequestRoute(broker, controller, purpose)), cause)
	}
	return cause.or(func() Cause { return t.whyUninformed(broker) }) // it does not know whom to ask
}

// knowsController is false if a real-time cluster cannot read ZooKeeper, unless the reason is a lost quorum.
func (t *Tracker) knowsController() bool {
	return !state.Unverified.Get(t.doc) || state.QuorumLost.Get(t.doc)
}

// controllerConditions finds a missing controller, zombie controllers, and brokers that reject the controller.
func (t *Tracker) controllerConditions() (conditions []condition) {
	if !t.knowsController() || !state.Brokers.Exists(t.doc) {
		return nil
	}
	cause := t.whyNoControl()
	if t.past.failedElection != nil { // the next winner counts only once it has survived its failover
		cause = cause.or(t.whyNoElection)
	}
	if cause != nil || view.LacksController(t.doc) {
		conditions = append(conditions, condition{Key{Kind: NoController}, cause})
	}
	for _, broker := range view.Controllers(t.doc) {
		if view.IsZombie(t.doc, broker) {
			cause := join(t.past.broker(broker).lostControl, t.whyStuck(broker, "controller")).
				then(t.link(Unaware, broker))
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

// whyRestarted explains the end of a broker's previous process, if the current one has no role yet.
func (t *Tracker) whyRestarted(broker string) Cause {
	if state.Broker(broker).Replicas().Exists(t.doc) {
		return nil
	}
	return t.past.broker(broker).exited
}

// registration returns the path of a broker's znode under /brokers/ids.
func registration(broker string) string { return zkdata.BrokerIDsPath + "/" + broker }
