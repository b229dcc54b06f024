package narration

// This file holds what is different about a real-time cluster: things happen without a command, and
// brokers and clients in other processes are known only by their effects.

import (
	"path"
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

var liveRules = []rule{
	{on: "outside.delete", when: at("/controller"), key: "outside.controller", show: showWrite},
	{on: "outside.delete", when: not(at("/config/changes/*", "/*_notification/*")), key: "outside.delete",
		show: showWrite},
	{on: "outside.create", when: at("/brokers/topics/*"), key: "outside.topic", show: showSubjectWrites},
	{on: "outside.create", when: at("/admin/delete_topics/*"), key: "outside.deletion", show: showSubjectWrites},
	{on: "outside.create", when: at("/admin/reassign_partitions"), key: "outside.reassignment", show: showWrite},
	{on: "outside.create", when: at("/admin/preferred_replica_election"), key: "outside.election", show: showWrite},
	{on: "outside.create", when: at("/config/changes/*"), key: "outside.config", show: showSubjectWrites},
	{on: "outside.create", when: not(at("/*_notification/*", "/feature")), key: "outside.create", show: showWrite},
	{on: "outside.set", key: "outside.set", show: showWrite},
	{on: "net.deliver", when: changesClusterForClient, key: "outside.request",
		show: showMessages(eventAPI + " request")},

	{on: "outside.claim", when: at("/controller"), key: "remote.elected", show: showMessages("write /controller")},
	{on: "outside.claim", key: "remote.registered", about: "broker", show: showRegistration},
	{on: "outside.listed", key: "remote.listed", about: "broker", through: delivery,
		show: showMessages("UpdateMetadata request")},
	{on: "outside.gone", when: at("/controller"), key: "remote.controllerGone", show: showQuiet},
	{on: "outside.gone", when: has("broker"), key: "remote.gone", about: "broker", show: showSession},
	{on: "outside.state", when: is("leader", "-1"), key: "remote.offline", through: delivery, show: showAnnouncement},
	{on: "outside.state", key: "remote.state", through: delivery, show: showAnnouncement},
	{on: "outside.dropped", key: "remote.dropped", through: delivery, show: showMessages("UpdateMetadata request")},
	{on: "net.send", when: all(is("kind", "LeaderAndIsr"), namesRemote("to")), key: "remote.roles", about: "to",
		through: answersLeaderAndISR, show: showMessages("LeaderAndIsr request")},
	{on: "alterIsr.decide", when: namesRemote("broker"), key: "remote.isr", awaits: "alterIsr.reply",
		show: showISRUpdate},

	{on: "zk.multi", when: all(isLive, performs("delete /controller"), performs("create /controller")),
		key: "handOver.take", show: showControllerElection},
	{on: "zk.multi", when: all(isLive, performs("delete /controller")), key: "handOver.yield",
		show: showMessages("write /controller request")},
	// The controller often reacts to a registration before its broker has seen the response.
	{on: "zk.multi", when: all(isLive, writesChildOf("/brokers/ids")), key: "joined", about: "process",
		show: showRegistration},
	{on: "zk.session.cut", when: all(isLive, byBroker, isUnexpected), key: "connection.lost", about: "process",
		show: showSession},
	{on: "zk.session.heal", when: all(isLive, byBroker), key: "connection.back", about: "process", show: showSession},
}

var (
	delivery = messages("net.deliver")

	showSubjectWrites = diagram.Show{Znodes: list{eachSubject}, Messages: list{"write " + eachSubject + " request"}}
	showAnnouncement  = showPartition("LeaderAndIsr request", "UpdateMetadata request")
)

// isOutsideAction reports whether a step tells what someone did to the cluster, as a command does.
func (r *rule) isOutsideAction() bool { return strings.HasPrefix(r.key, "outside.") }

// at holds for an event about a znode that matches one of the patterns.
func at(patterns ...string) condition {
	return func(event *trace.Event, _ state) bool {
		return slices.ContainsFunc(patterns, func(pattern string) bool {
			matched, _ := path.Match(pattern, event.Entity)
			return matched
		})
	}
}

func isLive(_ *trace.Event, cluster state) bool { return cluster.isLive() }

// performs holds for a successful multi that includes an operation.
func performs(operation string) condition {
	return all(succeeded, func(event *trace.Event, _ state) bool {
		return slices.Contains(words(event.Arg("ops")), operation+" OK")
	})
}

// byStandby holds for a controller-only node, which can win even though /controller exists.
func byStandby(event *trace.Event, cluster state) bool {
	return cluster.isLive() && !cluster.isRegistered(process(event))
}

// isUnexpected holds for a lost connection that no earlier step accounts for.
func isUnexpected(event *trace.Event, cluster state) bool {
	return len(event.Diff) > 0 && !cluster.Has("session", event.IDs.Session, "expires")
}

func changesClusterForClient(event *trace.Event, cluster state) bool {
	return cluster.isLive() && strings.HasPrefix(event.Thread, remote.Client+">")
}

// namesRemote holds if an argument is a broker in another process.
func namesRemote(name string) condition {
	return func(event *trace.Event, cluster state) bool { return cluster.isRemote(word(event.Arg(name))) }
}

func answersLeaderAndISR(event *trace.Event) bool {
	return event.Msg == "net.response" && event.Arg("kind") == "LeaderAndIsr"
}

func (s state) isLive() bool { return remote.IsLive(s.Document) }

func (s state) isRemote(broker string) bool { return remote.IsBroker(s.Document, broker) }

func (s state) isRegistered(broker string) bool { return remote.IsRegistered(s.Document, broker) }

// registeredElsewhere returns the brokers in other processes that are known to be registered.
func (s state) registeredElsewhere() []string {
	if remote.IsOutdated(s.Document) {
		return nil
	}
	return s.names(s.isRegistered, "remote")
}

// isDisconnected reports whether a broker of a real-time cluster is trying to reach ZooKeeper.
func (s state) isDisconnected(broker string) bool {
	return s.isLive() && s.isUp(broker) && !s.isPaused(broker) && !slices.Contains(remote.Witnesses(s.Document), broker)
}

// expiryGraceMS is how long after the estimated time a real session may still expire. ZooKeeper
// rounds the timeout up to its tick, and restarts it when the ensemble elects a new leader.
const expiryGraceMS = 30_000

// awaitsOutsideWorld reports whether a real-time cluster expects a session to expire, a broker to
// reconnect, or a new controller in another process to get in touch.
func (n *Narrator) awaitsOutsideWorld() bool {
	c := n.cluster
	witnesses, controller := remote.Witnesses(c.Document), remote.Controller(c.Document)
	expiring := func(id string) bool { return c.Has("session", id, "expires") && n.remainingMS(id) > -expiryGraceMS }
	uninformed := func(broker string) bool {
		return c.isRegistered(broker) && word(c.Get("broker", broker, "meta", "controller")) != controller
	}
	return c.isDisconnected(c.reconnecting) ||
		len(witnesses) > 0 && slices.ContainsFunc(c.Names("session"), expiring) ||
		controller != "" && slices.ContainsFunc(witnesses, uninformed)
}

// announcedUnderReplicated is like underReplicated for a controller in another process.
func (n *Narrator) announcedUnderReplicated() []string {
	informant := remote.Informant(n.cluster.Document)
	return n.cluster.names(func(name string) bool {
		entry := n.cluster.Get("broker", informant, "meta", "partition", name)
		return len(words(field(entry, "isr"))) < len(words(field(entry, "replicas"))) &&
			n.history.At(name, n.position).Writable
	}, "broker", informant, "meta", "partition")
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
	n.events, n.cluster.Document = t.Events, trace.NewCursor(t).Doc()
	n.position, n.covered, n.reported.event = 0, 0, 0
	n.history.Slide(t)
}
