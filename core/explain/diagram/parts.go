package diagram

// This file opens the controller: the diagram then draws it as a large box with five parts, each in a
// part_*.go file. A step lists the parts that have contents, and each frame expands one of those
// (planner.chooseExpandedParts), while the others show a summary.

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// The parts of a controller, as Show.Controller names them.
const (
	EventQueue      = "event-queue"
	Cache           = "cache"
	PartitionStates = "partition-states"
	ReplicaStates   = "replica-states"
	RequestQueues   = "request-queues"
)

// Parts returns the names of the parts, in the order in which they are drawn.
func Parts() []string {
	return []string{EventQueue, Cache, PartitionStates, ReplicaStates, RequestQueues}
}

// AllParts is the entry of Show.Controller that stands for all of the [Parts].
const AllParts = "*"

// deposed is the entry of Show.Controller that keeps a controller open after another has replaced it.
const deposed = "deposed"

// partKind is the implementation of a part.
type partKind struct {
	// fill adds the contents, and summary returns Part.Summary.
	fill    func(*snapshot, *Part)
	summary func(*snapshot) string
	// change names the kind of change that one of the open controller's events makes to the part, or returns
	// "". Successive changes of the same kind share a stage.
	change func(*selection, *trace.Event) string
}

var partKinds = map[string]partKind{
	EventQueue:      {(*snapshot).fillQueue, (*snapshot).queueSummary, (*selection).queueChange},
	Cache:           {(*snapshot).fillCache, (*snapshot).cacheSummary, (*selection).cacheChange},
	PartitionStates: {(*snapshot).fillPartitions, (*snapshot).partitionSummary, (*selection).partitionChange},
	ReplicaStates:   {(*snapshot).fillReplicas, (*snapshot).replicaSummary, (*selection).replicaChange},
	RequestQueues:   {(*snapshot).fillChannels, (*snapshot).channelSummary, (*selection).channelChange},
}

// parts returns the parts that may be expanded, in the author's order. Cached values imply the cache.
func (s Show) parts() []string {
	if s.Closed {
		return nil
	}
	if slices.Contains(s.Controller, AllParts) {
		return Parts()
	}
	parts := keep(s.Controller, func(entry string) bool { return slices.Contains(Parts(), entry) })
	if len(parts) > 0 && !slices.Contains(parts, Cache) && slices.ContainsFunc(s.Controller, isCacheField) {
		parts = append(parts, Cache)
	}
	return parts
}

// OpensController reports whether s asks for the open controller.
func (s Show) OpensController() bool { return len(s.parts()) > 0 }

// findOpenBroker returns the broker whose controller the scene opens, or "". The picture has a place for only one,
// so it stays closed unless the same broker is the only controller at both ends of the scene.
func (s *selection) findOpenBroker(start *trace.Document, end endState) string {
	if !s.show.OpensController() || s.hides("controller") || s.hides("zookeeper") {
		return ""
	}
	switch first := view.Controllers(start); {
	case len(first) > 0 && slices.Contains(s.show.Controller, deposed):
		epoch := func(broker string) int32 { return state.Context(broker).Epoch().Get(start) }
		return slices.MinFunc(first, func(a, b string) int { return cmp.Compare(epoch(a), epoch(b)) })
	case slices.Equal(first, []string{end.soleController}):
		return end.soleController
	}
	return ""
}

func (s *selection) isControllerOpen() bool { return s.openBroker != "" }

func (s *selection) isInOpenBroker(event *trace.Event) bool { return event.Process() == s.openBroker }

// partChange returns the shown part that an event changes, and the kind of change.
func (s *selection) partChange(event *trace.Event) (part, kind string) {
	if !s.isControllerOpen() || event.Process() != s.openBroker {
		return "", ""
	}
	for _, part := range s.parts {
		if kind := partKinds[part].change(s, event); kind != "" {
			return part, kind
		}
	}
	return "", ""
}

// partOf returns the part of the open controller at which a transfer starts or ends, or "".
func (s *selection) partOf(t *transfer) string {
	switch {
	case !s.isControllerOpen():
		return ""
	case t.isControl():
		return pick(t.client() == s.openBroker, RequestQueues, "")
	case !t.usesZooKeeper():
		return pick(t.isForController() && t.server() == s.openBroker, EventQueue, "")
	case t.client() != s.openBroker:
		return ""
	case t.queuesEvent:
		return EventQueue
	case t.owner == state.OwnedByPartitionStateMachine:
		return PartitionStates
	case t.owner == state.OwnedByReplicaStateMachine:
		return ReplicaStates
	case t.owner == state.OwnedByController:
		return pick(t.verb == "read", Cache, EventQueue)
	}
	return ""
}

// inside draws the open controller, with none of its parts expanded.
func (s *snapshot) inside() *Inside {
	in := &Inside{
		ID: "controller:" + s.openBroker, Node: processID(s.openBroker),
		Title: s.text.Format("part.title", "broker", s.openBroker),
	}
	if badge := s.badge(s.openBroker); badge != nil {
		in.Status, in.Stale = joinNonEmpty(separator, badge.Epoch, badge.Status), badge.Stale
	} else {
		in.Status, in.Stale = s.text.Format("part.resigned"), true
	}
	for _, name := range Parts() {
		part := NewPart(name, s.text)
		// A part that the reader has not been shown stays blank, so it cannot give an answer away.
		if slices.Contains(s.parts, name) || slices.Contains(s.show.EarlierParts, name) {
			part.Summary = partKinds[name].summary(s)
		}
		if slices.Contains(s.parts, name) {
			partKinds[name].fill(s, &part)
		}
		in.Parts = append(in.Parts, part)
	}
	return in
}

// NewPart returns one of the [Parts] without contents.
func NewPart(name string, text *locale.Catalog) Part {
	key := "part." + name
	return Part{
		ID: "part:" + name, Title: text.Format(key), ShortTitle: text.Format(key + ".short"),
		About: text.Format(key + ".about"),
	}
}

// withExpanded returns the frame with a part of its open controller expanded.
func (f Frame) withExpanded(part string) Frame {
	if f.Inside != nil {
		f.Inside = new(*f.Inside)
		f.Inside.Expanded = "part:" + part
	}
	return f
}

// currentWork returns the open controller's events from the start of the controller event in which the scene
// opens, up to the given one. A comparison or an election from among them stays up while its result is applied.
func (s *selection) workUpTo(event int) []*trace.Event {
	start := s.from + 1
	if taken := s.processingAt(s.openBroker, s.from); taken != nil {
		start = taken.Index
	}
	return s.trace.Events[start : event+1]
}
