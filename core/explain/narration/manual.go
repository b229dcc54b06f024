package narration

// This file explains the writes that an operator makes to ZooKeeper by hand, where they do less than expected.

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// shellWrites sums up what ZooKeeper's shell has written since it started. Unlike "zk set", one command of the
// shell can make many writes, as deleteall does. Commands that overlap are summed up together.
type shellWrites struct {
	running   int          // the number of shells
	latest    *trace.Event // the latest of the writes
	isSeveral bool
	mayNotify bool // whether any of them may have fired a watch
	isOver    bool // whether a shell is known to exit before the next write
}

// noteShell updates s.shell; see snapshot.note.
func (s *snapshot) noteShell(event *trace.Event, following []*trace.Event) {
	sent, isSent := event.Data.(events.SendZkRequest)
	switch waiting := slices.Index(s.sentWrites, event.Entity); {
	case isSent && sent.Op.IsWrite(): // the script goes on at once, so a shell may start before this is served
		s.sentWrites = append(s.sentWrites, sent.Path)
	case isOperatorWrite(event) && waiting >= 0:
		s.sentWrites = s.sentWrites[waiting+1:] // they are served in order, so any earlier one was lost
	case is[events.RunTool](event) && s.toolIsShell:
		s.shell.running++
	case s.shell.running == 0:
	case isShellExit(event):
		s.shell.running--
		if s.shell.running == 0 {
			s.shell = shellWrites{}
		}
	case isOperatorChange(event):
		next := slices.IndexFunc(following, func(e *trace.Event) bool { return isOperatorChange(e) || isShellExit(e) })
		s.shell.latest, s.shell.isSeveral = event, s.shell.latest != nil
		s.shell.mayNotify = s.shell.mayNotify || !s.notifiesNobody()
		s.shell.isOver = next >= 0 && isShellExit(following[next])
	}
}

func isShellExit(event *trace.Event) bool {
	e, ok := event.Data.(events.ToolExited)
	return ok && tools.IsZooKeeperShell(e.Tool)
}

func isOperatorWrite(event *trace.Event) bool {
	return scriptRequestServed(event) && process(event) == view.Operator
}

func isOperatorChange(event *trace.Event) bool {
	return isOperatorWrite(event) && event.Data.(events.ZkRequest).Call().Code == zk.OK
}

// manualWriteRule covers a successful write by the operator. The writes of a shell are judged together, at the last.
func (s snapshot) manualWriteRule(event *trace.Event) rule {
	if moving := s.uncanceledMoves(event); len(moving) > 0 {
		return rule{key: "reassign.uncanceled", about: moving, note: "planDeleted", show: showDeletedPlan}
	}
	r := rule{key: "zk.unwatched", show: showZnode}.per("path")
	if s.shell.latest == event {
		r.note = pick(s.shell.isSeveral, "otherWritesUnwatched", "")
		return when(s.shell.isOver && !s.shell.mayNotify, r)
	}
	return when(s.notifiesNobody(), r)
}

// notifiesNobody reports whether the write that has just been applied is known to fire no watch. A real-time
// cluster does not see the watches of other processes. A watch can also fire late: when a lagging server
// applies the write, or when a client reconnects and sets its watches again.
func (s snapshot) notifiesNobody() bool {
	mayReconnect := func(id string) bool {
		client := state.Session(id).Client().Get(s)
		return state.Session(id).State().Get(s) == state.SessionDisconnected && (s.isUp(client) || s.isClient(client))
	}
	return !s.firesWatch && !s.isLive() && !state.LaggingServers.Exists(s) &&
		!slices.ContainsFunc(state.Sessions.Names(s), mayReconnect)
}

// uncanceledMoves returns the partitions that are being reassigned, of those in a plan that an event has deleted.
// Kafka's PartitionReassignmentHandler reacts only to the creation of that znode.
func (s snapshot) uncanceledMoves(event *trace.Event) (partitions []string) {
	znode := state.Znode(zkdata.ReassignPartitionsPath)
	if !event.Changes(znode.Node) || znode.Exists(s) {
		return nil
	}
	// A controller that cancels a move deletes the plan first. In another process, that looks like any other deletion.
	if s.isLive() && !view.HasLocalController(s.Document) {
		return nil
	}
	data := znode.Data().Get(trace.PriorState{Doc: s.Document, Event: event})
	plan, _ := zkdata.DecodePartitionReassignment([]byte(data)) // a malformed plan has started nothing
	stored := view.StoredAssignments(s.Document)
	for _, entry := range plan {
		if partition := entry.TopicPartition.String(); stored[partition].IsReassigning() {
			partitions = append(partitions, partition)
		}
	}
	return partitions
}
