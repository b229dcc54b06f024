package narration

// This file finds the bad news in the current state: what is broken, stuck or not finished yet.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/trace/remote"
)

// problems describes what is wrong with the cluster now.
func (n *Narrator) problems() []string {
	if remote.IsOutdated(n.cluster.Document) {
		return append(n.brokerProblems(), n.text.format("health.unknown"))
	}
	gone := n.cluster.names(func(id string) bool { return !n.cluster.isRegistered(id) }, "remote")
	return slices.Concat(n.zooKeeperProblems(), n.brokerProblems(), n.mention("health.unregistered", gone),
		n.outages(), n.controllerBacklog())
}

// The state records a lost ZooKeeper quorum and lagging servers as holds with these names.
const (
	quorumHold       = "zk.quorum"
	serverHoldPrefix = "zk.server."
)

// held describes the threads, connections and actions that are on hold, but not paused processes.
func (n *Narrator) held() []string {
	var targets []string
	isTarget := func(name string) bool {
		return strings.Contains(name, ".") && name != quorumHold && !strings.HasPrefix(name, serverHoldPrefix)
	}
	for _, name := range n.cluster.names(isTarget, "hold") {
		targets = append(targets, n.text.target(name))
	}
	return targets
}

func (n *Narrator) zooKeeperProblems() []string {
	var text []string
	if n.cluster.Has("hold", quorumHold) {
		text = append(text, n.text.format("health.noQuorum"))
	}
	for _, name := range n.cluster.Names("hold") {
		if id, ok := strings.CutPrefix(name, serverHoldPrefix); ok {
			text = append(text, n.text.format("health.serverLags", "server", clip(id)))
		}
	}
	return text
}

func (n *Narrator) brokerProblems() []string {
	c, active := n.cluster, n.cluster.controller().broker
	var text []string
	if active == "" && c.Has("broker") && !remote.IsOutdated(c.Document) {
		text = append(text, n.text.format("health.noController"))
	}
	for _, check := range []struct {
		key     string
		applies func(broker string) bool
	}{
		{"health.zombie", func(id string) bool { return c.isActive(id) && id != active }},
		{"health.unelected", func(id string) bool { return id == active && c.isUnelected(id) }},
		{"health.down", func(id string) bool { return !c.isUp(id) && !c.isRemote(id) }},
		{"health.disconnected", c.isDisconnected},
		{"health.paused", c.isPaused},
		{"health.unregistered", func(id string) bool {
			return c.isUp(id) && !c.isPaused(id) && !c.isRegistered(id)
		}},
	} {
		text = append(text, n.mention(check.key, c.names(check.applies, "broker"))...)
	}
	return text
}

// outages describes the partitions that producers cannot write to, by reason.
func (n *Narrator) outages() []string {
	byReason := map[string][]string{}
	for _, name := range n.partitions {
		if status := n.history.At(name, n.position); !status.Writable && !n.isBeingDeleted(name) {
			byReason[status.Reason] = append(byReason[status.Reason], name)
		}
	}
	var text []string
	for _, reason := range slices.Sorted(maps.Keys(byReason)) {
		text = append(text, n.text.about("health."+reason, byReason[reason]))
	}
	return slices.Concat(text, n.mention("health.neverLed", n.neverLed()), n.mention("health.delayed", n.delayed()))
}

func (n *Narrator) isBeingDeleted(partition string) bool {
	topic, _ := kafka.SplitPartition(partition)
	return n.cluster.Has("zk", "/admin/delete_topics/"+topic)
}

func (n *Narrator) delayed() []string {
	return slices.DeleteFunc(slices.Clone(n.partitions), func(name string) bool {
		return !n.history.At(name, n.position).Delayed
	})
}

// neverLed returns the partitions that are assigned to brokers but have not had a leader yet.
func (n *Narrator) neverLed() []string {
	return n.cluster.names(func(name string) bool { return !n.history.At(name, n.position).Exists },
		"ctx", n.cluster.controller().broker, "partitionAssignments")
}

// underReplicated returns the writable partitions whose ISR lacks an assigned replica.
func (n *Narrator) underReplicated() []string {
	c, active := n.cluster, n.cluster.controller().broker
	if c.isRemote(active) {
		return n.announcedUnderReplicated()
	}
	return c.names(func(name string) bool {
		isr := field(c.Get("ctx", active, "partitionLeadershipInfo", name), "isr")
		assignment := c.Get("ctx", active, "partitionAssignments", name)
		wanted := len(words(field(assignment, "replicas"))) - len(words(field(assignment, "adding")))
		return len(words(isr)) < wanted && n.history.At(name, n.position).Writable
	}, "ctx", active, "partitionLeadershipInfo")
}

// controllerBacklog describes the conditions that the active controller is waiting out.
func (n *Narrator) controllerBacklog() []string {
	c, active := n.cluster, n.cluster.controller().broker
	return slices.Concat(
		n.mention("health.underReplicated", n.underReplicated()),
		n.mention("health.deleting", c.Names("ctx", active, "topicsToBeDeleted")),
		n.mention("health.reassigning", c.Names("ctx", active, "partitionsBeingReassigned")))
}

// busy reports whether the consequences of the commands so far have yet to play out. A trace does
// not record the scheduler's queue, so this goes by the work that is visible in it.
func (n *Narrator) busy() bool {
	switch last := n.events[n.position]; last.Msg {
	case "zk.watch.fire":
		if !n.cluster.isLive() { // a real-time trace records the arrival instead
			return true
		}
	case "admin.zk", "admin.ask", "admin.logdir.fail", "admin.session.heal":
		return true
	case "admin.client":
		return !strings.HasPrefix(word(last.Arg("op")), "register")
	}
	waiting := len(n.expiringSessions()) > 0
	if n.cluster.isLive() {
		waiting = n.awaitsOutsideWorld()
	}
	return waiting || n.cluster.toolRunning || n.hasRequestsInFlight() ||
		slices.ContainsFunc(n.running(), n.isWorking)
}

// isWorking reports whether a broker is starting, stopping or has controller events to process.
func (n *Narrator) isWorking(broker string) bool {
	c := n.cluster
	hasEvents := c.Has("queue", broker) || c.Has("ctl", broker, "event")
	return !c.isPaused(broker) && (number(c.Get("broker", broker, "state")) != int64(server.Running) ||
		hasEvents && !c.Has("hold", broker+".controller") || c.Has("notices", broker, "/config/changes", "now"))
}

// hasRequestsInFlight ignores fetches, which never stop, and requests that cannot be delivered.
func (n *Narrator) hasRequestsInFlight() bool {
	c := n.cluster
	return slices.ContainsFunc(c.Names("lane"), func(channel string) bool {
		from, to, _ := strings.Cut(channel, ">")
		blocked := !c.isUp(to) || c.isPaused(from) || c.isPaused(to) || c.Has("hold", "net."+channel) ||
			c.isLive() && !c.isUp(from) // a real client may have given up
		return !blocked && slices.ContainsFunc(c.Names("lane", channel), func(id string) bool {
			return c.Get("lane", channel, id, "kind") != "Fetch"
		})
	})
}

func (n *Narrator) expiringSessions() []string {
	return n.cluster.names(func(id string) bool { return n.remainingMS(id) > 0 }, "session")
}

// remainingMS returns the time until a session expires. It is not positive if no expiry is due.
func (n *Narrator) remainingMS(session string) int64 {
	return number(n.cluster.Get("session", session, "expires")) - n.events[n.position].TimeMS
}

// pendingWork says what a busy cluster is waiting for.
func (n *Narrator) pendingWork() []string {
	var text []string
	for _, id := range firstOf(n.expiringSessions(), maxExamples) {
		key, owner := "pending.client", word(n.cluster.Get("session", id, "client"))
		if n.cluster.Has("broker", owner) {
			key = "pending.broker"
		}
		text = append(text, n.text.format(key, "owner", owner, "duration", n.text.catalog.Duration(n.remainingMS(id))))
	}
	if len(text) == 0 {
		return list{n.text.format("pending.work")}
	}
	return text
}
