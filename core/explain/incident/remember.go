package incident

// This file updates the past with each event. It handles the user's commands and the changes of the state, and leaves
// Kafka's own decisions to remember_decisions.go and the changes of znodes to remember_znodes.go.

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// remember updates the past with the current event.
func (t *Tracker) remember(event *trace.Event) {
	t.past.commands = append(t.past.commands, t.commandOf(event))
	t.past.hasInterference = t.past.hasInterference || IsFault(event)
	t.rememberCommand(event)
	t.rememberDecision(event)
	// Creations come first. A new topic starts with an empty past, which would erase the event's other changes.
	for _, diff := range event.Diff {
		if diff.After != nil && anyCzxid.Matches(diff.Path) {
			t.rememberCreation(anyZnode.Keys(diff.Path)[0])
		}
	}
	for _, diff := range event.Diff {
		t.rememberChange(event, diff)
	}
}

// rememberCommand notes which command is behind a fault or a request, and forgets a fault that a command repairs.
func (t *Tracker) rememberCommand(event *trace.Event) {
	p := &t.past
	if e, ok := event.Data.(events.ProcessEnder); ok {
		p.broker(e.EndsProcess().String()).stopped = t.blame()
	}
	switch e := event.Data.(type) {
	case events.KillBroker:
		p.broker(e.Broker.String()).sessionEnded = t.blame()
	case events.ExpireSession:
		p.broker(e.Broker.String()).sessionEnded = t.blame()
	case events.StartBroker:
		b := p.broker(e.Broker.String())
		b.stopped = nil
		b.failedDisk = nil
	case events.CutSession:
		p.broker(e.Broker.String()).disconnected = t.blame()
	case events.HealSession:
		p.broker(e.Broker.String()).disconnected = nil
	case events.StopZkServer:
		p.faults[faultKey(state.ZkServer(e.Server).Node)] = t.blame()
	case events.BlockLog:
		logs := &p.broker(e.Broker.String()).blockedLogs
		*logs.at(e.Name) = t.blame()
		*logs.at("") = t.blame()
	case events.LagReplica:
		p.faults[faultKey(state.Broker(e.Broker.String()).Lagging().At(e.Partition.String()).Node)] = t.blame()
	case events.Hold, events.DelayAction: // it may take effect only later
		p.faults[faultKey(state.Wait(event.Entity).Node)] = t.blame()
	case events.SendZkRequest:
		p.requests[e.Path] = event
	case events.UseClient:
		p.requests[e.Client+" "+e.Path] = event
	case events.RunTool: // the tool uses the operator's session, so its calls must not be taken for earlier commands
		deleteKeys(p.requests, func(entity string) bool { return strings.HasPrefix(entity, "/") })
	case events.SendAdminRequest:
		p.requests[event.Entity] = event
		p.sent[e.API] = t.blame()
		if e.API == request.LeaderAndIsrAPI || e.API == request.AlterIsrAPI { // forged, as only brokers send these
			p.topic(kafka.TopicOf(e.Resource)).lastEdit = t.blame()
		}
	}
}

// Patterns for the paths of changes. Building a path allocates, and these are compared with every change.
var (
	anyZnode   = state.Znode(state.Any)
	anySession = state.Session(state.Any)
	anyReplica = state.Broker(state.Any).Replica(state.Any)
	anyLag     = state.Broker(state.Any).Lagging().At(state.Any)
	anyLog     = state.Broker(state.Any).Log(state.Any)

	anyCzxid    = anyZnode.Czxid() // set when a znode is created, and removed with it
	anyMzxid    = anyZnode.Mzxid() // changes with every write, even of the same data
	anyData     = anyZnode.Data()
	anyExpiry   = anySession.ExpiresAtMS()
	anyDeletion = state.Context(state.Any).TopicsToBeDeleted().At(state.Any)
)

// rememberChange updates the past with one change of the state.
func (t *Tracker) rememberChange(event *trace.Event, diff trace.Diff) {
	switch path := diff.Path; {
	case anyCzxid.Matches(path) && diff.After == nil:
		t.rememberDeletion(event, anyZnode.Keys(path)[0])
	case anyData.Matches(path):
		t.rememberData(event, anyZnode.Keys(path)[0], anyData.Decode(diff.Before))
	case anyMzxid.Matches(path) && diff.After != nil:
		t.rememberWrite(event, anyZnode.Keys(path)[0])
	case anyDeletion.Matches(path) && diff.After != nil:
		t.past.topic(anyDeletion.Keys(path)[1]).isAccepted = true
	case anyExpiry.Matches(path) && diff.Before == nil:
		t.rememberSilence(anySession.Keys(path)[0])
	case state.UncheckedSinceMS.Matches(path) && diff.After == nil:
		t.endGap(state.UncheckedSinceMS.Decode(diff.Before))
	case anyLog.Matches(path):
		t.rememberLog(event, diff)
	case state.MatchesAny(faultNodes, path):
		t.past.faults[faultKey(state.Node{Path: path})] = t.blame()
	}
}

// rememberSilence notes why a session's timeout has just begun to run.
func (t *Tracker) rememberSilence(session string) {
	broker := state.Session(session).Client().Get(t.doc)
	// If an earlier process's session still holds the registration, that is the one whose expiry matters.
	owner := state.Znode(registration(broker)).EphemeralOwner().Get(t.doc)
	if owner == "" || owner == session {
		t.past.broker(broker).silenced = t.whySilent(broker)
	}
}

// rememberLog updates the past with a change of a log's end offset.
func (t *Tracker) rememberLog(event *trace.Event, diff trace.Diff) {
	keys := anyLog.Keys(diff.Path)
	r := replica{partition: keys[1], broker: keys[0]}
	endOffset := anyLog.Decode(diff.After)
	hasShrunk := endOffset < anyLog.Decode(diff.Before)
	if hasShrunk && !events.Is[events.LogTruncated](event.Data) { // a follower's truncation is no damage
		t.rememberDamage(r)
	}
	if diff.After == nil { // the log has been deleted
		t.past.replica(r).stray = nil
	} else if s := t.past.replica(r).stray; s != nil {
		s.endOffset = min(s.endOffset, endOffset)
	}
}

// rememberCondition keeps facts about a condition that later explanations need, and that the state may no longer show
// by then.
func (t *Tracker) rememberCondition(c condition) {
	partition := c.Subject
	switch {
	case isInterruption(c.Kind):
		if c.Producer == "" && c.cause.IsKnown() {
			t.past.partition(partition).interrupted = c.cause
		}
	case c.Kind == StaleLeader:
		if t.status(partition).Advertised == c.Broker {
			t.past.partition(partition).staleLeader = c.Broker
		}
	case c.Kind == ReducedRedundancy:
		t.rememberKeptOut(replica{partition, c.Broker})
	}
}

// rememberKeptOut notes the commands that keep a running replica outside the ISR from fetching from a working leader.
func (t *Tracker) rememberKeptOut(r replica) {
	leader := t.leaderOf(r.partition)
	if !view.IsResponsive(t.doc, leader) || !view.IsUp(t.doc, r.broker) {
		return
	}
	if obstacle := t.whyNotFetching(r, leader).Current().Commands(); len(obstacle) > 0 {
		t.past.replica(r).keptOut = obstacle
	}
}
