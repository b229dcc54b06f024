package narration

// This file decides whether the cluster is still reacting to the commands so far.

import (
	"slices"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// busy reports whether the cluster is still reacting, or a leader still expects a retry to succeed.
func (n *Narrator) busy() bool { return n.awaitsRetry() || n.isReacting() }

// awaitsRetry reports whether a request that will be sent again can still make a difference. A broker that has been
// replaced as the leader also retries its AlterIsr request, for minutes after the cluster has recovered.
func (n *Narrator) awaitsRetry() bool {
	if !n.events[n.position].Retrying {
		return false
	}
	isHarm := func(i incident.Incident) bool { return i.Kind != incident.ReducedRedundancy }
	return slices.ContainsFunc(n.partitions, n.incidents.HasUnansweredProposal) ||
		slices.ContainsFunc(n.incidents.Since(n.incidents.Now().Event), isHarm)
}

// isStuck reports whether a simulation has nothing left to do but work that was pending at the last outcome already,
// such as a request that cannot be answered. Later news need not wait for that.
func (n *Narrator) isStuck() bool {
	return n.reported.wasReacting && !n.cluster.isLive() && n.events[n.position].IsQuiet() &&
		len(n.expiringSessions()) == 0
}

// isReacting reports whether the consequences of the commands so far have yet to play out. A simulation
// records whether it is quiet. That disregards retries and work that is held up, and a real-time
// cluster has no scheduler to ask, so this also looks for work in the state.
func (n *Narrator) isReacting() bool {
	last := n.events[n.position]
	waiting := !last.IsQuiet() || len(n.expiringSessions()) > 0
	if n.cluster.isLive() {
		waiting = startsWork(last) || n.awaitsOutsideWorld()
	}
	return waiting || n.cluster.toolRunning || n.hasRequestsInFlight() ||
		slices.ContainsFunc(n.running(), n.isWorking)
}

// isWorking reports whether a broker is starting, stopping or has controller events to process.
func (n *Narrator) isWorking(broker string) bool {
	c := n.cluster
	hasEvents := state.QueuedEvents.Has(c, broker) || state.Controller(broker).CurrentEvent().Exists(c)
	scanning := state.NotificationListener(broker, zkdata.ConfigChangesPath).ScanStartTime().Exists(c)
	if c.isDisconnected(broker) { // its threads wait for ZooKeeper, perhaps forever
		hasEvents, scanning = false, false
	}
	processing := hasEvents && !view.IsControllerStalled(c.Document, broker)
	return !c.isPaused(broker) && (c.brokerState(broker) != server.Running || processing || scanning)
}

// hasRequestsInFlight ignores fetches, which never stop, and requests that cannot be delivered.
func (n *Narrator) hasRequestsInFlight() bool {
	c := n.cluster
	return slices.ContainsFunc(view.PendingRequests(c.Document), func(r view.PendingRequest) bool {
		from := r.Route.Process
		blocked := !view.IsResponsive(c.Document, r.Route.Peer) || c.isPaused(from) ||
			view.IsBlocked(c.Document, r.Route) ||
			(c.isLive() || c.isBroker(from)) && !c.isUp(from) // nobody awaits the response
		// A controller never responds to an AlterIsr request that it discards when its session expires.
		mayBeDiscarded := r.API == request.AlterIsrAPI && r.State == state.RequestDelivered
		return !blocked && r.API != request.FetchAPI && !mayBeDiscarded
	})
}

func (n *Narrator) expiringSessions() []string {
	return n.cluster.where(state.Sessions.Node, func(id string) bool { return n.remainingMS(id) > 0 })
}

// remainingMS returns the time until a session expires. It is not positive if no expiry is due.
func (n *Narrator) remainingMS(session string) int64 {
	return state.Session(session).ExpiresAtMS().Get(n.cluster) - n.events[n.position].TimeMS
}

// pendingWork says what a busy cluster is waiting for.
func (n *Narrator) pendingWork(incidents []incident.Incident) []string {
	var text []string
	for _, id := range firstOf(n.expiringSessions(), maxExamples) {
		key, owner := "pending.client", state.Session(id).Client().Get(n.cluster)
		if n.cluster.isBroker(owner) {
			key = "pending.broker"
		}
		text = append(text, n.text.format(key, "owner", owner, "duration", n.text.catalog.Duration(n.remainingMS(id))))
	}
	if len(text)+len(incidents) == 0 {
		return list{n.text.format("pending.work")}
	}
	return text
}
