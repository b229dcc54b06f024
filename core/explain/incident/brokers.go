package incident

// This file explains why a broker cannot do its work. The functions build on each other, from a process that is down
// to a replica that is offline. Each returns nil if it finds no obstacle.
//
// They read the state, and look up in Tracker.past which command brought it about. cause.go explains how they combine
// what they find.

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// isLive reports whether the trace is of a real-time cluster, whose brokers may be in other processes.
func (t *Tracker) isLive() bool { return remote.IsLive(t.doc) }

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

// whyUndetected explains why ZooKeeper has not removed a silent broker's ephemeral znode: the session that owns it has
// yet to expire, or there is no quorum to expire it.
func (t *Tracker) whyUndetected(broker, znode string) Cause {
	session := state.Session(state.Znode(znode).EphemeralOwner().Get(t.doc))
	// On a real ZooKeeper, a session that a command has ended lingers for a moment. If it stays for longer, the
	// command has failed to end it.
	ended := t.past.broker(broker).sessionEnded
	hasJustEnded := ended != nil && t.Now().TimeMS-ended[0].TimeMS < view.StallMS
	if session.ExpiresAtMS().Exists(t.doc) && !hasJustEnded {
		timeoutMS := int64(session.TimeoutMS().Get(t.doc))
		return t.whyBlocked(state.Route{Kind: state.ToExpiry, Process: broker}).
			then(t.link(AwaitsExpiry, broker).withValue(timeoutMS))
	}
	return t.whyNoQuorum()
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
