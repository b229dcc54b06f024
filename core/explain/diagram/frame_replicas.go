package diagram

// This file draws the replicas of a broker.

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// replica returns the role that a broker actually plays, whatever ZooKeeper says it should.
func (s *snapshot) replica(broker, partition string) (item Item, ok bool) {
	replica := state.Broker(broker).Replica(partition)
	item = Item{ID: ReplicaPrefix + broker + ":" + partition, Label: partition, Style: "absent", Path: replica.Path}
	if slices.Contains(s.filledParts, ReplicaStates) && slices.Equal(s.partitions, []string{partition}) {
		item.Mark = broker
	}
	role, key := replica.Role().Get(s.doc), ""
	// A follower takes up its role anew with each leader.
	item.Sources = []state.Path{replica.Role().Path, replica.Leader().Path}
	switch {
	case role == "" && !state.Broker(broker).Logs().Has(s.doc, partition):
		if _, existed := s.past.startValues[item.ID]; !existed || !slices.Contains(s.drawn, partition) {
			return Item{}, false
		}
		item.Log = s.deletedLog(item.ID, broker, partition)
		item.Sources = []state.Path{state.Broker(broker).Log(partition).Path}
		return s.withValue(item, phrase("deleted")), true
	case !s.isUp(broker):
		role, key = state.RoleOffline, pick(s.wasLeader(item.ID, broker, partition), "role.wasLeader", "role.down")
		item.Sources = []state.Path{state.Broker(broker).Up().Path}
	case role == state.RoleOffline:
		item.Style, key = "problem", "role.diskFailed"
	case role == state.RoleLeader && s.hasSuccessor(broker, partition):
		item.Style, key = "problem", "role.stale"
		item.Stale, item.Sources = true, append(item.Sources, trace.Includes(storedField(partition, "leader"), broker))
	case role == state.RoleFollower && state.Broker(broker).Lagging().Has(s.doc, partition):
		item.Style, key = "problem", "role.stalled"
		item.Sources = append(item.Sources, state.Broker(broker).Lagging().At(partition).Path)
	case role == state.RoleLeader, role == state.RoleFollower:
		item.Style = string(role)
	default:
		role = "none"
		item.Sources = append(item.Sources, state.Broker(broker).Up().Path)
	}
	value := phrase(cmp.Or(key, "role."+string(role)))
	if role == state.RoleFollower && slices.Contains(s.show.Brokers, "leader") {
		follows := []valuePart{{"follows", s.brokerOrNone(replica.Leader().Get(s.doc))}}
		value = pick(key == "", follows, append(value, follows...))
	}
	if s.hides("roles") {
		item.Style, value = "", literal("")
	}
	if !slices.Contains(s.drawn, partition) {
		item = s.withValue(item, value)
		item.Dimmed, item.Changed = true, false // a change would draw the eye to it
		return item, true
	}
	item = s.withISRNote(item, broker, partition, role)
	showsAllLogs := s.logPartition == "" && slices.Contains(s.show.Brokers, "offsets")
	if showsAllLogs && s.isControllerOpen() && !s.comparesLogs { // a number takes less room
		records := s.format("replica.records", "count", s.logEnd(broker, partition))
		item.Note = joinNonEmpty(separator, records, item.Note)
	} else if partition == s.logPartition || showsAllLogs {
		item.Log = s.log(item.ID, broker, partition, role)
		if truncated, unflushed := s.removed(broker, partition); truncated+unflushed > 0 { // its note says so
			item.Sources = append(item.Sources, trace.DecreaseOf(state.Broker(broker).Log(partition)))
		}
	}
	item = s.withValue(item, value)
	// A replaced leader already says that it is stale.
	if s.marksStale() && role != state.RoleOffline && key != "role.stale" && s.isReplicaStale(broker, partition) {
		item = s.asStale(item)
	}
	return item, true
}

// wasLeader reports whether ZooKeeper still names a dead broker as the leader, or did when the scene began,
// or nobody has succeeded it.
func (s *snapshot) wasLeader(replicaID, broker, partition string) bool {
	stored, ok := view.StoredState(s.doc, partition)
	began := func(role string) bool { return slices.Equal(s.startValue(replicaID).parts, phrase(role)) }
	isAwaited := stored.Leader == kafka.NoLeader && slices.Equal(plainAll(stored.ISR), []string{broker})
	return ok && (stored.Leader.String() == broker || isAwaited) || began("role.leader") || began("role.wasLeader")
}

// isOutsideISR reports whether ZooKeeper has an ISR for a partition, and a broker is not in it.
func (s *snapshot) isOutsideISR(broker, partition string) bool {
	stored, isStored := view.StoredState(s.doc, partition)
	return isStored && !slices.Contains(plainAll(stored.ISR), broker)
}

// withISRNote gives a leader its ISR, if the scene asks for that, and marks a follower that is not in it.
func (s *snapshot) withISRNote(item Item, broker, partition string, role state.Role) Item {
	switch {
	case role == state.RoleLeader && slices.Contains(s.show.Brokers, "isr"):
		isr := state.Broker(broker).Replica(partition).ISR()
		item.Note = s.format("value.isr", "value", s.brokerList(isr.Get(s.doc)))
		item.Sources = append(item.Sources, isr.Path)
	case role == state.RoleFollower && !s.hides("controller") && s.isOutsideISR(broker, partition):
		item.Note = s.format("replica.notInISR")
		item.Sources = append(item.Sources, trace.Includes(storedField(partition, "isr"), broker))
	}
	return item
}

// hasSuccessor reports whether ZooKeeper names another leader that has already taken up the role.
func (s *snapshot) hasSuccessor(broker, partition string) bool {
	stored, ok := view.StoredState(s.doc, partition)
	leader := stored.Leader.String()
	return ok && leader != broker && state.Broker(leader).Replica(partition).Role().Get(s.doc) == state.RoleLeader
}

// storedField returns the path of a field in a partition's state znode.
func storedField(partition, field string) state.Path {
	return trace.Part(state.Znode(view.StateZnode(partition)).Data().Node, field)
}
