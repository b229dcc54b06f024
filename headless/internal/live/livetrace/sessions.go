package livetrace

// This file follows the brokers' sessions as ZooKeeper sees them. Nobody is told when a session
// expires, so the question comes up when one of its ephemeral znodes is found missing.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// followSessions adds to an observation its effects on the sessions.
func (a *Assembler) followSessions(o *Observation) {
	var changes state.Changes
	switch e := o.Data.(type) {
	case events.ProcessExited:
		changes = append(a.startCountdown(e.Broker), a.abandonRequests(e.Broker.String())...)
	case events.PauseBroker:
		changes = a.startCountdown(e.Broker)
	case events.CutSession:
		changes = a.startCountdown(e.Broker)
	case events.KillBroker:
		a.noteTermination(e.Broker)
	case events.ExpireSession:
		a.noteTermination(e.Broker)
		changes = a.startCountdown(e.Broker)
	case events.ResumeBroker:
		if session := a.owner(zkdata.BrokerIDPath(e.Broker)); a.isConnected(session) {
			changes.Add(countdown(session).Unset())
		}
	case events.SessionReconnected:
		delete(a.terminated, o.IDs.Session)
		changes.Add(countdown(o.IDs.Session).Unset())
	case events.SessionOpened:
		changes = a.forgetSessions(e.Client)
	case events.SessionClosed:
		changes = a.endSession(o.IDs.Session)
	case events.SessionDisconnected:
		if hasEnded(a.doc, o.IDs.Session) {
			o.Changes = nil // the session ended before its client noticed the disconnection
		}
	case events.SessionExpiryReceived:
		if !hasEnded(a.doc, o.IDs.Session) {
			a.recordExpiration(o.IDs.Session)
		}
	}
	o.Changes = append(o.Changes, changes...)
}

func countdown(session string) state.Leaf[int64] { return state.Session(session).ExpiresAtMS() }

func hasEnded(doc *trace.Document, session string) bool {
	current := state.Session(session).State().Get(doc)
	return current == state.SessionExpired || current == state.SessionClosed
}

func (a *Assembler) isConnected(session string) bool {
	return state.Session(session).State().Get(a.doc) == state.SessionConnected && !a.burst.interrupted[session]
}

func (a *Assembler) sessionsOf(client string) []string {
	return slices.DeleteFunc(state.Sessions.Names(a.doc), func(session string) bool {
		return state.Session(session).Client().Get(a.doc) != client
	})
}

func (a *Assembler) ephemeralsOf(session string) []string {
	return slices.DeleteFunc(append(a.tree.list(zkdata.BrokerIDsPath), zkdata.ControllerPath), func(znode string) bool {
		return a.owner(znode) != session
	})
}

// startCountdown estimates when the session of a broker that has stopped its heartbeats will expire.
// It ignores a session without ephemeral znodes, whose end would never be noticed.
func (a *Assembler) startCountdown(broker kafka.BrokerID) state.Changes {
	var changes state.Changes
	for _, session := range a.sessionsOf(broker.String()) {
		if len(a.ephemeralsOf(session)) > 0 && !countdown(session).Exists(a.doc) {
			changes.Add(countdown(session).Set(a.current.TimeMS + int64(state.Session(session).TimeoutMS().Get(a.doc))))
		}
	}
	return changes
}

func (a *Assembler) noteTermination(broker kafka.BrokerID) {
	for _, session := range a.sessionsOf(broker.String()) {
		a.terminated[session] = true
	}
}

// sessionFate is what is known about a session that has lost an ephemeral znode.
type sessionFate int

const (
	sessionUnknown sessionFate = iota
	sessionAlive
	sessionEnded
)

// fateOf tells whether a session of this process has ended. ZooKeeper has no request for that, but it
// deletes all of a session's ephemeral znodes at once, so one that is left proves the session alive.
// If none is left, a client may still have deleted the last, so the end also needs a cause.
func (a *Assembler) fateOf(session string) sessionFate {
	switch survey := a.burst.survey; {
	case survey.findsOwner(session):
		return sessionAlive
	case a.isConnected(session) && !countdown(session).Exists(a.doc):
		return sessionAlive // ZooKeeper would have closed the connection
	case a.burst.expired[session]:
		return sessionEnded // ZooKeeper has told the broker so
	case survey.succeeded() && (a.terminated[session] || a.isOverdue(session)):
		return sessionEnded
	}
	return sessionUnknown
}

// isOverdue reports whether a session has been silent for long enough to time out. The timeout runs
// from the last heartbeat, which is up to a third of it before the countdown began, or a little more
// on a busy machine. A broker that has lost its connection by itself has no countdown, because it may
// have been silent for most of the timeout before it noticed.
func (a *Assembler) isOverdue(session string) bool {
	remainingMS := countdown(session).Get(a.doc) - a.current.TimeMS
	return remainingMS <= int64(state.Session(session).TimeoutMS().Get(a.doc))/2
}

// explainRegistration records that the ephemeral znode of a silent session is gone, if another
// session creates it anew before anyone has noticed.
func (a *Assembler) explainRegistration(o *Observation) {
	for op, result := range o.Call.operations() {
		if op.Kind == zk.Delete {
			return // a controller-only node replaces /controller in one transaction
		}
		if op.Kind == zk.Create && result.Err == zk.OK && countdown(a.owner(op.Path)).Exists(a.doc) {
			a.recordRemoval(op.Path)
		}
	}
}

func (a *Assembler) recordExpiration(session string) {
	client := state.Session(session).Client().Get(a.doc)
	a.deduce(env.TraceEvent{
		Data:    events.SessionExpired{Client: client},
		Entity:  "session " + client,
		IDs:     env.IDs{Session: session},
		Changes: append(a.endSession(session), state.Session(session).State().Set(state.SessionExpired)),
	})
}

// endSession returns the changes that remove a session's countdown, ephemeral znodes and watches.
func (a *Assembler) endSession(session string) state.Changes {
	delete(a.terminated, session)
	changes := state.Changes{countdown(session).Unset()}
	for _, znode := range a.ephemeralsOf(session) {
		changes.Add(state.Znode(znode).Unset())
	}
	watches := state.Watch(state.Any, state.Any, session)
	a.doc.Walk(func(watch state.Path, _ any) bool {
		if watches.Matches(watch) {
			changes.Add(state.Node{Path: watch}.Unset())
		}
		return true
	}, state.Watches.Path...)
	return changes
}

// forgetSessions removes the earlier sessions of a client that no longer matter.
func (a *Assembler) forgetSessions(client string) state.Changes {
	var changes state.Changes
	for _, session := range a.sessionsOf(client) {
		if len(a.ephemeralsOf(session)) == 0 {
			changes = append(append(changes, a.endSession(session)...), state.Session(session).Unset())
		}
	}
	return changes
}

// abandonRequests removes the Kafka requests that only a broker that has exited kept track of.
func (a *Assembler) abandonRequests(broker string) state.Changes {
	var changes state.Changes
	for _, channel := range state.Requests.Names(a.doc) {
		from, to, _ := strings.Cut(channel, ">")
		if from == broker || to == broker && !a.isUp(from) {
			changes.Add(state.Requests.At(channel).Unset())
		}
	}
	return changes
}

// isAbandoned reports whether the sender of a request exited just as the request was delivered.
func (a *Assembler) isAbandoned(delivery *Observation) bool {
	_, id, _ := strings.Cut(delivery.Entity, " ")
	return len(delivery.Causes) > 0 && !state.Request(delivery.Thread, id).Exists(a.doc)
}
