package diagram

// This file decides whether a scene opens the controller, and which of its parts each frame expands.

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
	// fill adds the contents at the cursor.
	fill    func(*scope, *Part)
	summary func(*scope) string
	// change names the kind of change that one of the open controller's events makes to the part, or returns
	// "". Successive changes of the same kind share a stage.
	change func(*scope, *trace.Event) string
}

var partKinds = map[string]partKind{
	EventQueue:      {(*scope).fillQueue, (*scope).queueSummary, (*scope).queueChange},
	Cache:           {(*scope).fillCache, (*scope).cacheSummary, (*scope).cacheChange},
	PartitionStates: {(*scope).fillPartitions, (*scope).partitionSummary, (*scope).partitionChange},
	ReplicaStates:   {(*scope).fillReplicas, (*scope).replicaSummary, (*scope).replicaChange},
	RequestQueues:   {(*scope).fillChannels, (*scope).channelSummary, (*scope).channelChange},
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

// findHost returns the broker whose controller the scene opens, or "". The picture has a place for only one,
// so it stays closed unless the same broker is the only controller at both ends of the scene. It leaves the
// cursor at the start of the scene.
func (s *scope) findHost() string {
	if !s.show.OpensController() || s.hides("controller") || s.hides("zookeeper") {
		return ""
	}
	s.cursor.Seek(s.to)
	last := view.Controllers(s.doc)
	isSole := len(last) == 1 && view.RoleOf(s.doc, last[0]) == view.Active
	s.cursor.Seek(s.from)
	first := view.Controllers(s.doc)
	switch {
	case len(first) > 0 && slices.Contains(s.show.Controller, deposed):
		epoch := func(broker string) int32 { return state.Context(broker).Epoch().Get(s.doc) }
		return slices.MinFunc(first, func(a, b string) int { return cmp.Compare(epoch(a), epoch(b)) })
	case isSole && slices.Equal(first, last):
		return first[0]
	}
	return ""
}

func (s *scope) isOpen() bool { return s.host != "" }

// partChange returns the shown part that an event changes, and the kind of change.
func (s *scope) partChange(event *trace.Event) (part, kind string) {
	if !s.isOpen() || event.Process() != s.host {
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
func (s *scope) partOf(t *transfer) string {
	switch {
	case !s.isOpen():
		return ""
	case t.isControl():
		return pick(t.client() == s.host, RequestQueues, "")
	case !t.usesZooKeeper():
		return pick(t.isForController() && t.server() == s.host, EventQueue, "")
	case t.client() != s.host:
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

// followWork returns the part to expand at the start of the scene and after each phase. It is the one that
// the phase changes, or else one that a message reaches or leaves. The scene opens on the first to act.
func (s *scope) followWork(phases []*phase) (first string, expanded []string) {
	if !s.isOpen() {
		return "", make([]string, len(phases))
	}
	shown, current := s.parts, ""
	for _, p := range phases {
		var acting []string
		for _, event := range s.trace.Events[p.first : p.last+1] {
			part, _ := s.partChange(event)
			acting = append(acting, part)
		}
		for _, m := range slices.Concat(p.arriving, p.leaving) {
			acting = append(acting, m.part)
		}
		if acting = keep(acting, func(part string) bool { return slices.Contains(shown, part) }); len(acting) > 0 {
			current = cmp.Or(p.change.part, acting[0])
		}
		first, expanded = cmp.Or(first, current), append(expanded, current)
	}
	first = cmp.Or(first, shown[0])
	for i := range expanded {
		expanded[i] = cmp.Or(expanded[i], first)
	}
	return first, expanded
}

// inside draws the open controller at the cursor, with none of its parts expanded.
func (s *scope) inside() *Inside {
	in := &Inside{
		ID: "controller:" + s.host, Node: processID(s.host), Title: s.text.Format("part.title", "broker", s.host),
	}
	if badge := s.badge(s.host); badge != nil {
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

// expanding returns the frame with a part of its open controller expanded.
func (f Frame) expanding(part string) Frame {
	if f.Inside != nil {
		f.Inside = new(*f.Inside)
		f.Inside.Expanded = "part:" + part
	}
	return f
}

// ExpandedPart returns the part whose contents are drawn.
func (in *Inside) ExpandedPart() Part { return in.part(in.Expanded) }

func (in *Inside) part(id string) Part {
	return in.Parts[slices.IndexFunc(in.Parts, func(p Part) bool { return p.ID == id })]
}

// describe returns the text alternative of the contents.
func (p Part) describe(text *locale.Catalog) (phrases []string) {
	if p.Queue != nil {
		phrases = []string{p.Queue.Processing.describe(text), p.Queue.Waiting.describe(text)}
	}
	if p.Machine != nil {
		phrases = p.Machine.describe(text)
	}
	if p.Table != nil {
		phrases = append(phrases, p.Table.describe(text)...)
	}
	for _, item := range p.Items {
		phrases = append(phrases, panelPhrase(text, item.Label, item.Value, item.Note))
	}
	for _, channel := range p.Channels {
		phrases = append(phrases, channel.describe(text))
	}
	return phrases
}

func (t *Table) describe(text *locale.Catalog) []string {
	phrases := []string{t.Title}
	for _, column := range t.Columns {
		facts := []string{column.Rank}
		for i, cell := range column.Cells {
			if cell.Text != "" {
				facts = append(facts, t.Rows[i+1]+" "+cell.Text)
			}
		}
		phrases = append(phrases, panelPhrase(text, column.Title, append(facts, column.Verdict)...))
	}
	return keep(append(phrases, t.Note), func(phrase string) bool { return phrase != "" })
}

// currentWork returns the open controller's events from the start of the controller event in which the scene
// opens, up to the cursor. A comparison or an election from among them stays up while its result is applied.
func (s *scope) currentWork() []*trace.Event {
	start := s.from + 1
	if taken := s.processingAt(s.host, s.from); taken != nil {
		start = taken.Index
	}
	return s.trace.Events[start : s.cursor.Index()+1]
}

// sceneEvents returns the events of the scene up to the cursor.
func (s *scope) sceneEvents() []*trace.Event { return s.trace.Events[s.from+1 : s.cursor.Index()+1] }
