package diagram

// This file draws brokers and standalone clients with their sessions and replicas.

import (
	"slices"
	"strings"

	"controllerscope/core/trace/remote"
)

func (s *scope) node(name string, nowMS int64) Node {
	if s.isRemote(name) {
		return s.remoteNode(name)
	}
	node := Node{ID: processID(name), Title: s.title(processID(name)), State: "up"}
	session := s.currentSession(name)
	var status string
	switch {
	case !s.isUp(name):
		node.State, status = "down", s.downStatus(name)
	case s.doc.Has("hold", name):
		node.State, status = "paused", "paused"
	default:
		status = s.upStatus(name, session)
	}
	if status != "" {
		node.Status = s.format("status." + status)
	}
	if !s.hides("zookeeper") {
		node.Session = s.session(name, session, nowMS)
	}
	for _, partition := range s.drawn {
		if replica, ok := s.replica(name, partition); ok {
			node.Replicas = append(node.Replicas, replica)
		}
	}
	if s.isUp(name) {
		node.Controller = s.controller(name)
		node.Fields = s.nodeFields(name)
	}
	return node
}

// title returns the display name for the ID of a message's sender or receiver.
func (b *Builder) title(id string) string {
	kind, name, _ := strings.Cut(id, ":")
	return b.format("title."+kind, "name", name)
}

func (s *scope) downStatus(name string) string {
	last := s.lifecycle[name].latest(s.cursor.Index()).Msg
	switch {
	case last == "admin.broker.kill", last == "admin.broker.crash":
		return "crashed"
	case plain(s.doc.Get("broker", name, "exit")) != "":
		return "failed"
	case last != "" && last != "admin.broker.start", s.doc.Has("broker", name, "log"),
		remote.IsLive(s.doc) && s.doc.Has("broker", name):
		return "stopped"
	}
	return "notStarted"
}

func (s *scope) upStatus(name, session string) string {
	state := plain(s.doc.Get("broker", name, "state")) // Kafka's BrokerState
	switch {
	case state == "6", state == "7":
		return "shuttingDown"
	case s.justRestarted(name):
		return "restarted"
	case state == "1", state == "2":
		return "starting"
	case session != "" && s.doc.Get("session", session, "state") != "connected":
		return "disconnected"
	case s.doc.Has("hold", name+".config"):
		return "configStalled"
	}
	return ""
}

// justRestarted reports whether a broker has restarted in this scene, or has restarted and is still
// waiting for the controller to bring it up to date.
func (s *scope) justRestarted(broker string) bool {
	history := s.lifecycle[broker].upTo(s.cursor.Index())
	if len(history) < 2 {
		return false
	}
	last := history[len(history)-1]
	waiting := !s.doc.Has("broker", broker, "meta", "brokers") ||
		s.doc.Has("broker", broker, "log") && !s.doc.Has("broker", broker, "replica")
	return last.Msg == "admin.broker.start" && (last.Index > s.from || waiting)
}

// currentSession returns the ID of a node's newest session, or "".
func (s *scope) currentSession(name string) string {
	for _, session := range slices.Backward(s.sessions[name]) {
		if s.doc.Has("session", session) {
			return session
		}
	}
	return ""
}

func (s *scope) session(name, id string, nowMS int64) *Session {
	state := plain(s.doc.Get("session", id, "state"))
	expiresMS, expiring := s.doc.Get("session", id, "expires").(int64)
	switch {
	case id == "":
		return nil
	case state == "expired", state == "closed":
		if end, ok := s.sessionEnds[id]; !ok || end <= s.from {
			return nil
		}
		return &Session{State: "ended", Text: s.format("session." + state)}
	case expiring:
		seconds := int(max(0, expiresMS-nowMS+999) / 1000)
		return &Session{State: "silent", Text: s.format("session.expiring"), Seconds: seconds}
	case state != "connected":
		return &Session{State: "silent", Text: s.format("status.disconnected")}
	case !s.hasDetail("sessions"):
		return &Session{State: "connected"}
	case id != s.sessions[name][0]:
		return &Session{State: "connected", Text: s.format("session.new")}
	}
	return &Session{State: "connected", Text: s.format("session.connected")}
}

// replica returns the role that a broker actually plays, whatever ZooKeeper says it should.
func (s *scope) replica(broker, partition string) (item Item, ok bool) {
	item = Item{
		ID: "replica:" + broker + ":" + partition, Label: partition, Style: "absent",
		Path: []string{"broker", broker, "replica", partition},
	}
	role := plain(s.doc.Get("broker", broker, "replica", partition, "role"))
	switch {
	case role == "" && !s.doc.Has("broker", broker, "log", partition):
		if _, existed := s.opening[item.ID]; !existed {
			return Item{}, false
		}
		return s.withValue(item, literal(s.format("deleted"))), true
	case !s.isUp(broker):
		role = "offline"
	case role == "offline":
		item.Style = "problem"
	case role == "leader", role == "follower":
		item.Style = role
	default:
		role = "none"
	}
	item.Note = s.replicaNote(broker, partition, role)
	return s.withValue(item, literal(s.format("role."+role))), true
}

func (s *scope) replicaNote(broker, partition, role string) string {
	var notes []string
	if slices.Contains(s.show.Brokers, "offsets") {
		notes = s.logNotes(broker, partition)
	}
	if role == "leader" && s.hasSuccessor(broker, partition) {
		notes = append(notes, s.format("status.replaced"))
	}
	if role == "leader" && slices.Contains(s.show.Brokers, "isr") {
		isr := s.doc.Get("broker", broker, "replica", partition, "isr")
		notes = append(notes, s.format("value.isr", "value", s.listOf(isr)))
	}
	if role == "follower" && !s.hides("controller") {
		state, ok := decodeState([]byte(s.readZnode(stateZnode(partition)).data))
		if ok && !slices.Contains(plainAll(state.ISR), broker) {
			notes = append(notes, s.format("replica.notInISR"))
		}
	}
	return strings.Join(notes, separator)
}

// logNotes returns the length of a replica's log, and how much of it the scene has truncated.
func (s *scope) logNotes(broker, partition string) []string {
	id, records := broker+":"+partition, as[int64](s.doc.Get("broker", broker, "log", partition))
	if s.cursor.Index() == s.from {
		s.openingRecords[id] = records
	}
	notes := []string{s.format("replica.records", "count", records)}
	if lost := s.openingRecords[id] - records; lost > 0 {
		notes = append(notes, s.format("replica.truncated", "count", lost))
	}
	return notes
}

// hasSuccessor reports whether ZooKeeper names another leader that has already taken up the role.
func (s *scope) hasSuccessor(broker, partition string) bool {
	state, ok := decodeState([]byte(s.readZnode(stateZnode(partition)).data))
	leader := plain(state.Leader)
	return ok && leader != broker && s.doc.Get("broker", leader, "replica", partition, "role") == "leader"
}
