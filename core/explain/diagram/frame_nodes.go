package diagram

// This file draws brokers and standalone clients with their sessions.

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/view"
)

func (s *snapshot) node(name string) Node {
	if s.isRemote(name) {
		return s.remoteNode(name)
	}
	node := Node{ID: processID(name), Title: s.title(processID(name))}
	session := s.currentSession(name)
	var status string
	node.State, status = s.condition(name, session)
	s.setStatus(&node, status)
	if rack := s.racks[name]; rack != "" {
		node.Rack = s.format("rack", "name", rack)
	}
	if skew := state.ClockSkew(name).Get(s.doc); skew != 0 {
		text := s.format(pick(skew > 0, "clock.fast", "clock.slow"), "time", s.text.Duration(max(skew, -skew)))
		node.Clock = &Clock{ID: ClockPrefix + name, Text: text, SkewMS: skew}
	}
	node.Isolated = state.IsolatedBroker(name).Get(s.doc)
	peers := state.CutLinks.At(name).Names(s.doc)
	for _, peer := range peers {
		node.CutFrom = append(node.CutFrom, processID(peer))
	}
	if !s.hides("zookeeper") {
		node.Session = s.session(name, session)
	}
	for _, partition := range s.rows {
		if replica, ok := s.replica(name, partition); ok {
			node.Replicas = append(node.Replicas, replica)
		}
	}
	if s.isUp(name) {
		node.Controller = s.controller(name)
		node.Fields = s.nodeFields(name)
	}
	if len(peers) > 0 {
		cut := Item{ID: FieldPrefix + name + ":network", Label: s.format("network.cut"), Style: "problem"}
		node.Fields = append(node.Fields, s.withValue(cut, literal(s.format("value.broker", "value", s.list(peers)))))
	}
	return node
}

// condition returns a node's Node.State and the key of its status.
func (s *snapshot) condition(name, session string) (nodeState, status string) {
	switch {
	case !s.isUp(name):
		return "down", s.downStatus(name)
	case view.IsPaused(s.doc, name):
		return "paused", "paused"
	}
	return "up", s.upStatus(name, session)
}

// setStatus gives a node a status such as "crashed". A node that simply runs has none.
func (s *snapshot) setStatus(node *Node, status string) {
	s.values[node.ID] = itemValue{parts: phrase("status." + cmp.Or(status, "running"))}
	if status != "" {
		node.Status = s.format("status." + status)
	}
}

func (s *snapshot) downStatus(name string) string {
	switch broker := state.Broker(name); {
	case broker.Crashed().Get(s.doc):
		return "crashed"
	case broker.ExitReason().Exists(s.doc):
		return "failed"
	case broker.Exists(s.doc), events.Is[events.ClientExited](s.lifecycle[name].latest(s.event).Data):
		return "stopped"
	}
	return "notStarted"
}

func (s *snapshot) upStatus(name, session string) string {
	switch current := server.State(state.Broker(name).State().Get(s.doc)); {
	case current == server.PendingControlledShutdown, current == server.ShuttingDown:
		return "shuttingDown"
	case state.IsolatedBroker(name).Get(s.doc):
		return "isolated"
	case s.justRestarted(name):
		return "restarted"
	case current == server.Starting, current == server.Recovery:
		return "starting"
	case session != "" && state.Session(session).State().Get(s.doc) != state.SessionConnected:
		return "disconnected"
	case view.IsBlocked(s.doc, state.ThreadRoute(name, "config")):
		return "configStalled"
	}
	return ""
}

// justRestarted reports whether a broker has restarted in this scene, or has restarted and is still
// waiting for the controller to bring it up to date.
func (s *snapshot) justRestarted(broker string) bool {
	history := s.lifecycle[broker].upTo(s.event)
	if len(history) < 2 {
		return false
	}
	last, local := history[len(history)-1], state.Broker(broker)
	waiting := !local.Metadata().Brokers().Exists(s.doc) ||
		local.Logs().Exists(s.doc) && !local.Replicas().Exists(s.doc)
	return events.Is[events.StartBroker](last.Data) && (last.Index > s.from || waiting)
}

// currentSession returns the ID of a node's newest session, or "". While the node is down, an older one
// that has yet to expire takes precedence, because it makes a restart fail.
func (s *snapshot) currentSession(name string) string {
	for _, session := range s.sessions[name] {
		if state.Session(session).ExpiresAtMS().Exists(s.doc) && !s.isUp(name) {
			return session
		}
	}
	for _, session := range slices.Backward(s.sessions[name]) {
		if state.Sessions.Has(s.doc, session) {
			return session
		}
	}
	return ""
}

func (s *snapshot) session(name, id string) *Session {
	current := state.Session(id).State().Get(s.doc)
	expiresMS, expiring := state.Session(id).ExpiresAtMS().Lookup(s.doc)
	switch {
	case id == "":
		return nil
	case current == state.SessionExpired, current == state.SessionClosed:
		if end, ok := s.sessionEnds[id]; !ok || end <= s.from {
			return nil
		}
		return &Session{State: "ended", Text: s.format("session." + string(current))}
	// Without a leader no session expires, and an unreachable ZooKeeper may have none.
	case expiring && !state.QuorumLost.Get(s.doc) && !state.Unverified.Get(s.doc):
		seconds := int(max(0, expiresMS-s.nowMS+999) / 1000)
		timeout := int(state.Session(id).TimeoutMS().Get(s.doc)+999) / 1000
		key := "session.expiring"
		if s.isLive {
			key += ".live" // an upper bound, because the last heartbeat is not traced
		}
		return &Session{State: "silent", Text: s.format(key), Seconds: seconds, Timeout: timeout}
	case expiring, current != state.SessionConnected:
		return &Session{State: "silent", Text: s.format("status.disconnected")}
	case !s.hasDetail("sessions"):
		return &Session{State: "connected"}
	case id != s.sessions[name][0]:
		return &Session{State: "connected", Text: s.format("session.new")}
	}
	return &Session{State: "connected", Text: s.format("session.connected")}
}
