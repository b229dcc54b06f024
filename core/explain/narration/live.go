package narration

// This file holds what is different about a real-time cluster: things happen without a command, and
// brokers and clients in other processes are known only by their effects.

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// liveRule covers what other processes do, and what can only happen with real connections.
func (s snapshot) liveRule(event *trace.Event) rule {
	switch e := event.Data.(type) {
	case events.RemoteDelete:
		if e.Path == zkdata.ControllerPath {
			return rule{key: "outside.controller", show: showWrite}
		}
		if moving := s.uncanceledMoves(event); len(moving) > 0 {
			return rule{key: "outside.uncanceled", about: moving, note: "planDeleted", show: showDeletedPlan}
		}
		return when(!matches(e.Path, "/config/changes/*", "/*_notification/*"),
			rule{key: "outside.delete", show: showWrite})
	case events.RemoteCreate:
		return outsideCreation(e.Path)
	case events.RemoteSetData:
		return rule{key: "outside.set", show: showWrite}
	case events.RequestDelivered:
		return when(s.isLive() && view.ChannelRoute(event.Thread).Process == remote.Client,
			rule{key: "outside.request", show: showMessages(e.API + " request")}.per("api", "to"))

	case events.RemoteEphemeralCreated:
		if e.Path == zkdata.ControllerPath {
			return rule{key: "remote.elected", show: showMessages("write /controller")}.per("broker")
		}
		return rule{key: "remote.registered", about: list{e.Broker}, show: showRegistration}.merged()
	case events.RemoteEphemeralDeleted:
		if s.isBroker(e.Broker) && !s.isRemote(e.Broker) {
			return rule{key: "vanished", show: showQuiet}.per("broker", "path")
		}
		if e.Path == zkdata.ControllerPath {
			return rule{key: "remote.controllerGone", show: showQuiet}
		}
		return when(e.Broker != "", rule{key: "remote.gone", about: list{e.Broker}, show: showSession}.merged())
	case events.RemotePartitionChanged:
		key := pick(e.Leader == kafka.NoLeader, "remote.offline", "remote.state")
		return when(!view.IsBeingDeleted(s.Document, event.Entity),
			rule{key: key, through: requestArrives, show: showAnnouncement}.merged())
	case events.RemoteTopicDeleted:
		return rule{key: "remote.dropped", through: requestArrives, show: showMetadata}.merged()
	case events.RequestQueued: // which, unlike sending, is not repeated while the broker is unreachable
		return when(e.API == request.LeaderAndIsrAPI && s.isRemote(e.Broker.String()), rule{
			key: "remote.roles", about: names(e.Broker), gathered: true, through: carriesLeaderAndISR,
			show: showMessages("LeaderAndIsr request"),
		})
	case events.IsrProposalChecked:
		return when(s.isRemote(e.Broker.String()),
			rule{key: "remote.isr", awaits: is[events.AlterIsrAnswered], show: showISRUpdate})

	case events.ZkMulti:
		switch {
		case !s.isLive() || e.Code != zk.OK:
		case performs(e, zk.Delete) && performs(e, zk.Create):
			return rule{key: "handOver.take", show: showControllerElection}
		case performs(e, zk.Delete):
			return rule{key: "handOver.yield", show: showMessages("write /controller request")}
		case s.writesChildOf(e.ZkCall, zkdata.BrokerIDsPath):
			// The controller often reacts to a registration before its broker has seen the response.
			return rule{key: "joined", about: list{e.Client}, show: showRegistration}
		}
	case events.SessionDisconnected:
		// A disconnection is expected if an earlier step has ended the session or started its countdown.
		unexpected := len(event.Diff) > 0 && !state.Session(event.IDs.Session).ExpiresAtMS().Exists(s)
		return when(s.isLive() && s.isBroker(e.Client) && unexpected,
			rule{key: "connection.lost", about: list{e.Client}, show: showSession}.merged())
	case events.SessionReconnected:
		return when(s.isLive() && s.isBroker(e.Client),
			rule{key: "connection.back", about: list{e.Client}, show: showSession}.merged())
	}
	return rule{}
}

func outsideCreation(znode string) rule {
	switch {
	case matches(znode, "/brokers/topics/*"):
		return rule{key: "outside.topic", show: showSubjectWrites}
	case matches(znode, "/admin/delete_topics/*"):
		return rule{key: "outside.deletion", show: showSubjectWrites}
	case znode == zkdata.ReassignPartitionsPath:
		return rule{key: "outside.reassignment", show: showWrite}
	case znode == zkdata.PreferredReplicaElectionPath:
		return rule{key: "outside.election", show: showWrite}
	case matches(znode, "/config/changes/*"):
		return rule{key: "outside.config", show: showSubjectWrites}
	}
	return when(!matches(znode, "/*_notification/*", zkdata.FeaturePath), rule{key: "outside.create", show: showWrite})
}

var (
	showSubjectWrites = diagram.Show{Znodes: list{eachSubject}, Messages: list{"write " + eachSubject + " request"}}
	showAnnouncement  = showPartition("LeaderAndIsr request", "UpdateMetadata request")
	showMetadata      = showMessages("UpdateMetadata request")
)

// isOutsideAction reports whether a step tells what someone did to the cluster, as a command does. That includes
// the failure of a ZooKeeper server that no command has stopped.
func (r rule) isOutsideAction() bool {
	return strings.HasPrefix(r.key, "outside.") || r.key == "ensemble.unreachable" || r.key == "ensemble.stopped"
}

// matches reports whether a znode matches one of the patterns.
func matches(znode string, patterns ...string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matched, _ := path.Match(pattern, znode)
		return matched
	})
}

// performs reports whether a multi has applied an operation to /controller.
func performs(multi events.ZkMulti, kind zk.Kind) bool {
	return slices.Contains(multi.Ops, zk.Outcome{Kind: kind, Path: zkdata.ControllerPath, Code: zk.OK})
}

func carriesLeaderAndISR(event *trace.Event) bool {
	switch e := event.Data.(type) {
	case events.ControlRequestSent:
		return e.API == request.LeaderAndIsrAPI
	case events.RequestCompleted:
		return e.API == request.LeaderAndIsrAPI
	}
	return false
}

// isStandby reports whether a process is a controller-only node, which takes over by faking a
// notification that /controller was deleted.
func (s snapshot) isStandby(name string) bool { return s.isLive() && !s.isRegistered(name) }

func (s snapshot) isLive() bool { return remote.IsLive(s.Document) }

// isUnverified reports whether a real-time cluster cannot check what its brokers last saw in ZooKeeper.
func (s snapshot) isUnverified() bool { return state.Unverified.Get(s) }

func (s snapshot) isRemote(broker string) bool { return remote.IsBroker(s.Document, broker) }

func (s snapshot) isRegistered(broker string) bool { return remote.IsRegistered(s.Document, broker) }

// registeredElsewhere returns the brokers in other processes that are known to be registered.
func (s snapshot) registeredElsewhere() []string {
	if s.isUnverified() {
		return nil
	}
	return s.where(state.RemoteBrokers.Node, s.isRegistered)
}

// isDisconnected reports whether a broker of a real-time cluster is trying to reach ZooKeeper.
func (s snapshot) isDisconnected(broker string) bool {
	return s.isLive() && view.IsResponsive(s.Document, broker) &&
		!slices.Contains(remote.Witnesses(s.Document), broker)
}

// expiryGraceMS is how long after the estimated time a real session may still expire. ZooKeeper
// rounds the timeout up to its tick, and restarts it when the ensemble elects a new leader.
const expiryGraceMS = 30_000

// startsWork reports whether an event is a command that does not show in the state until it has an effect.
func startsWork(event *trace.Event) bool {
	switch e := event.Data.(type) {
	case events.SendZkRequest, events.SendAdminRequest, events.FailLogDir, events.HealSession,
		events.StopZkServer:
		return true
	case events.UseClient:
		return e.Action != events.ClientRegister
	}
	return false
}

// awaitsOutsideWorld reports whether a real-time cluster expects a session to expire, a broker to
// reconnect, the ensemble to settle, or a new controller in another process to get in touch.
func (n *Narrator) awaitsOutsideWorld() bool {
	c := n.cluster
	witnesses, controller := remote.Witnesses(c.Document), c.controller().broker
	expiring := func(id string) bool {
		return state.Session(id).ExpiresAtMS().Exists(c) && n.remainingMS(id) > -expiryGraceMS
	}
	uninformed := func(broker string) bool {
		cached, ok := state.Broker(broker).Metadata().Controller().Lookup(c)
		return c.isRegistered(broker) && (!ok || cached.String() != controller)
	}
	// A broker that has lost its connection for no reason of its own finds a server if ZooKeeper has one.
	changingServers := func(id string) bool {
		session := state.Session(id)
		broker := session.Client().Get(c)
		return session.State().Get(c) == state.SessionDisconnected && !session.ExpiresAtMS().Exists(c) &&
			c.isDisconnected(broker) && c.isRegistered(broker)
	}
	isServing := !c.isUnverified() && !state.QuorumLost.Get(c)
	return c.isDisconnected(c.reconnecting) ||
		isServing && slices.ContainsFunc(state.Sessions.Names(c), changingServers) ||
		c.isEnsembleSettling() ||
		len(witnesses) > 0 && slices.ContainsFunc(state.Sessions.Names(c), expiring) ||
		c.isRemote(controller) && slices.ContainsFunc(witnesses, uninformed)
}

// awaitsConfirmation reports whether an outcome has to wait for another look at ZooKeeper. The work of other
// processes cannot be seen, so a problem that no command here has caused may be a step in that work, such as
// a topic whose leaders are about to be elected. The cluster looks again after view.StallMS.
func (n *Narrator) awaitsConfirmation(incidents []incident.Incident) bool {
	isTentative := func(i incident.Incident) bool {
		return i.Continuing && i.DurationMS() < view.StallMS && len(i.Cause.Commands()) == 0
	}
	return remote.IsUnchecked(n.cluster.Document) ||
		state.RemoteBrokers.Exists(n.cluster) && slices.ContainsFunc(incidents, isTentative)
}

// hasLostTrack reports whether a real-time cluster has dropped an incident that the last outcome told of,
// which must not remain the last word.
func (n *Narrator) hasLostTrack(incidents []incident.Incident) bool {
	missing := len(n.reported.continuing)
	for _, i := range incidents {
		if _, isTold := n.reported.continuing[i.ID]; isTold {
			missing--
		}
	}
	return n.cluster.isLive() && missing > 0
}

// wording returns the key of a sentence that holds only in a simulation, or of its real-time variant.
func (n *Narrator) wording(key string) string {
	if n.cluster.isLive() {
		return key + ".live"
	}
	return key
}

// Settled reports whether no outcome is pending.
func (n *Narrator) Settled() bool { return !n.busy() }

// Slide continues in a trace.Window that has dropped its events, all of which have been narrated.
func (n *Narrator) Slide(t *trace.Trace) {
	n.events = t.Events
	n.position, n.covered, n.reported.event = 0, 0, 0
	n.incidents.Slide(t)
	n.cluster.Document = n.incidents.Doc()
}
