package livetrace

// This file follows the brokers' sessions as ZooKeeper sees them. Nobody is told when a session
// expires, so the expiration is recorded when one of its ephemeral znodes is found missing.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// followSessions adds to an observation its effects on the sessions.
func (a *Assembler) followSessions(o *Observation) {
	var changes []env.Change
	switch o.Msg {
	case "world.process-ended":
		broker := fmt.Sprint(o.arg("broker"))
		changes = append(a.startCountdown(broker), a.abandonRequests(broker)...)
	case "admin.broker.pause", "admin.session.cut", "admin.session.expire":
		changes = a.startCountdown(fmt.Sprint(o.arg("broker")))
	case "admin.broker.resume":
		session := a.text("zk", zkdata.BrokerIDsPath+"/"+fmt.Sprint(o.arg("broker")), "owner")
		if a.isConnected(session) {
			changes = append(changes, env.Unset("session", session, "expires"))
		}
	case "zk.session.heal":
		changes = append(changes, env.Unset("session", o.IDs.Session, "expires"))
	case "zk.session.open":
		changes = a.forgetSessions(fmt.Sprint(o.arg("client")))
	case "zk.session.close":
		changes = a.endSession(o.IDs.Session)
	case "zk.session.cut":
		if hasEnded(a.doc, o.IDs.Session) {
			o.Changes = nil // the session ended before its client noticed the disconnection
		}
	case "zk.session.learn":
		if !hasEnded(a.doc, o.IDs.Session) {
			a.recordExpiration(o.IDs.Session)
		}
	}
	o.Changes = append(o.Changes, changes...)
}

func hasEnded(doc *trace.Document, session string) bool {
	state := doc.Get("session", session, "state")
	return state == "expired" || state == "closed"
}

func (a *Assembler) isConnected(session string) bool {
	return a.text("session", session, "state") == "connected" && !a.burst.interrupted[session]
}

func (a *Assembler) sessionsOf(client string) []string {
	return slices.DeleteFunc(a.doc.Names("session"), func(session string) bool {
		return a.text("session", session, "client") != client
	})
}

func (a *Assembler) ephemeralsOf(session string) []string {
	return slices.DeleteFunc(append(a.tree.list(zkdata.BrokerIDsPath), zkdata.ControllerPath), func(znode string) bool {
		return a.text("zk", znode, "owner") != session
	})
}

// startCountdown estimates when the session of a broker that has stopped its heartbeats will expire.
// It ignores a session without ephemeral znodes, whose end would never be noticed.
func (a *Assembler) startCountdown(broker string) []env.Change {
	var changes []env.Change
	for _, session := range a.sessionsOf(broker) {
		if len(a.ephemeralsOf(session)) > 0 && !a.doc.Has("session", session, "expires") {
			timeoutMS, _ := a.doc.Get("session", session, "timeout").(int64)
			changes = append(changes, env.Set(a.current.TimeMS+timeoutMS, "session", session, "expires"))
		}
	}
	return changes
}

// hasExpired reports whether the end of a session is why one of its ephemeral znodes is missing.
func (a *Assembler) hasExpired(session, missing string) bool {
	if a.isConnected(session) && !a.doc.Has("session", session, "expires") {
		return false // ZooKeeper would have closed the connection
	}
	// An operator may delete /controller to cut the wait short, which leaves the registration.
	return missing != zkdata.ControllerPath || a.burst.expired[session] ||
		!a.burst.staysRegistered(a.text("session", session, "client"), a.current)
}

// explainRegistration records that a broker's earlier session has expired, if a new session
// registers the broker while no one else was there to notice.
func (a *Assembler) explainRegistration(o *Observation) {
	for op, result := range o.Call.operations() {
		if op.Kind != zk.Create || result.Err != zk.OK {
			continue
		}
		if owner := a.text("zk", op.Path, "owner"); a.doc.Has("session", owner, "expires") {
			a.recordExpiration(owner)
		}
	}
}

func (a *Assembler) recordExpiration(session string) {
	client := a.text("session", session, "client")
	a.deduce(env.TraceEvent{
		Kind: env.SessionExpire, Entity: "session " + client, Msg: "zk.session.expire",
		IDs:     env.IDs{Session: session},
		Args:    []env.Field{env.Arg("client", client)},
		Changes: append(a.endSession(session), env.Set("expired", "session", session, "state")),
	})
}

// endSession returns the changes that remove a session's countdown, ephemeral znodes and watches.
func (a *Assembler) endSession(session string) []env.Change {
	changes := []env.Change{env.Unset("session", session, "expires")}
	for _, znode := range a.ephemeralsOf(session) {
		changes = append(changes, env.Unset("zk", znode))
	}
	a.doc.Walk(func(watch env.Path, _ any) bool {
		if watch[len(watch)-1] == session {
			changes = append(changes, env.Unset(watch...))
		}
		return true
	}, "watch")
	return changes
}

// forgetSessions removes the earlier sessions of a client that no longer matter.
func (a *Assembler) forgetSessions(client string) []env.Change {
	var changes []env.Change
	for _, session := range a.sessionsOf(client) {
		if len(a.ephemeralsOf(session)) == 0 {
			changes = append(append(changes, a.endSession(session)...), env.Unset("session", session))
		}
	}
	return changes
}

// abandonRequests removes the Kafka requests that only a broker that has exited kept track of.
func (a *Assembler) abandonRequests(broker string) []env.Change {
	var changes []env.Change
	for _, channel := range a.doc.Names("lane") {
		from, to, _ := strings.Cut(channel, ">")
		if from == broker || to == broker && a.doc.Get("broker", from, "up") != true {
			changes = append(changes, env.Unset("lane", channel))
		}
	}
	return changes
}

// isAbandoned reports whether the sender of a request exited just as the request was delivered.
func (a *Assembler) isAbandoned(delivery *Observation) bool {
	_, id, _ := strings.Cut(delivery.Entity, " ")
	return len(delivery.Causes) > 0 && !a.doc.Has("lane", delivery.Thread, id)
}
