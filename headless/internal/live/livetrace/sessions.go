package livetrace

// This file follows the brokers' sessions as ZooKeeper sees them. ZooKeeper does not announce that
// a session has expired, and its broker finds out only on reconnecting. So the question comes up when
// one of its ephemeral znodes is found missing, or when its broker starts again.

import (
	"slices"
	"strconv"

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
	case events.StartBroker:
		a.explainStart(e.Broker)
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

// RemoteSessions maps the sessions that own the registrations of brokers in other processes to those
// brokers. The IDs are tagged as by state.TagSession.
func (a *Assembler) RemoteSessions() map[string]kafka.BrokerID {
	owners := map[string]kafka.BrokerID{}
	for _, name := range state.RemoteBrokers.Names(a.doc) {
		if id, err := strconv.Atoi(name); err == nil {
			owners[a.owner(zkdata.BrokerIDPath(kafka.BrokerID(id)))] = kafka.BrokerID(id)
		}
	}
	return owners
}

// sessionFate is what is known about a session that has lost an ephemeral znode.
type sessionFate int

const (
	sessionUnknown sessionFate = iota
	sessionAlive
	sessionEnded
)

// fateOf tells whether a session of this process has ended. Elapsed time is no evidence, because a
// client can delete the znode of a session that is about to expire.
func (a *Assembler) fateOf(session string) sessionFate {
	switch survey := a.burst.survey; {
	case survey.findsOwner(session):
		return sessionAlive // ZooKeeper deletes all of a session's ephemeral znodes at once
	case a.isConnected(session) && !countdown(session).Exists(a.doc):
		return sessionAlive // ZooKeeper would have closed the connection
	case a.burst.expired[session]:
		return sessionEnded // ZooKeeper has told the broker so
	case !survey.succeeded():
		return sessionUnknown
	case a.terminated[session]:
		return sessionEnded
	default:
		return survey.listedFate(session)
	}
}

// explainStart records the end of a broker's old session, which the start command has waited for. If the
// controller is paused, as in a bounce, no broker has noticed it yet.
func (a *Assembler) explainStart(broker kafka.BrokerID) {
	for _, session := range a.sessionsOf(broker.String()) {
		if len(a.ephemeralsOf(session)) > 0 && a.fateOf(session) == sessionEnded {
			a.recordExpiration(session)
		}
	}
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
