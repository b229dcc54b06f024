package diagram

// This file divides a scene into stages. Every frame is the real state after some event, and frames
// follow the order of the trace, so an effect never appears before its cause.

import (
	"cmp"
	"reflect"
	"slices"
	"sort"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

const (
	// pauseMS is the shortest time between stages that the diagram points out.
	pauseMS = 900
	// maxLocalStages limits the stages without messages, which a long range has too many of.
	maxLocalStages = 12
	// maxStagesWithRecords is the length of a scene from which records get no stages of their own.
	maxStagesWithRecords = 16
	// sessionEnd is the local change when a session expires or is closed.
	sessionEnd = "session end"
)

// phase is a planned stage.
type phase struct {
	first, last int // the events that define it; its frame also includes their consequences
	arrows      []*arrow
	change      string // the kind of local change, if there are no arrows
}

// stages returns the stages that lead from the start frame to the end of the scene.
func (s *scope) stages(start Frame) []Stage {
	var stages []Stage
	var arrows [][]*arrow
	previous, done, captions := start, s.from, captioner{scope: s, done: s.from}
	addStage := func(event int, nowMS int64, traveling []*arrow) {
		stage := Stage{Frame: s.frame(event, nowMS), Flows: s.flows(done, event)}
		stage.Frame.Caption, done = captions.at(event), event
		if len(traveling) > 0 || len(stage.Flows) > 0 || !reflect.DeepEqual(stage.Frame, previous) {
			stages, arrows, previous = append(stages, stage), append(arrows, traveling), stage.Frame
		}
	}
	addRecords := func(upTo int) {
		if len(stages) < maxStagesWithRecords {
			for _, event := range s.recordStages(done, upTo) {
				addStage(event, s.timeAt(event), nil)
			}
		}
	}
	add := func(event int, nowMS int64, traveling []*arrow) {
		if len(traveling) == 0 { // otherwise the records travel with the messages
			addRecords(event)
		}
		addStage(event, max(nowMS, s.timeAt(done)), traveling)
	}
	phases := s.phases()
	for i, current := range phases {
		next := s.to + 1
		if i+1 < len(phases) {
			next = phases[i+1].first
		}
		end := min(max(current.last, next-1), s.to)
		nowMS, nextMS := s.timeAt(min(current.last, s.to)), s.timeAt(min(next, s.to))
		if nextMS-nowMS < pauseMS || i == 0 && remote.IsLive(s.doc) && !start.hasCountdown() {
			add(end, s.timeAt(end), current.arrows)
			continue
		}
		settled := s.settle(current.last, end)
		add(settled, nowMS, current.arrows)
		addRecords(end)
		captions.pass(nextMS - nowMS)
		addStage(end, nextMS, nil)
	}
	s.addMessages(start, stages, arrows)
	return stages
}

// hasCountdown reports whether a session is timing out. Otherwise, the time that a real-time cluster
// has spent idle before a step is not part of the story.
func (f Frame) hasCountdown() bool {
	return slices.ContainsFunc(f.Nodes, func(node Node) bool { return node.Session != nil && node.Session.Seconds > 0 })
}

// settle returns the last event up to limit that follows the given one without a noticeable delay.
func (s *scope) settle(event, limit int) int {
	return event + sort.Search(limit-event, func(i int) bool {
		return s.timeAt(event+1+i)-s.timeAt(event) > pauseMS/3
	})
}

// phases plans the stages. The first phase covers whatever precedes the first message or change.
func (s *scope) phases() []phase {
	all := s.messagePhases()
	for _, event := range s.trace.Events[s.from+1 : s.to+1] {
		if change := s.localChange(event); change != "" {
			all = append(all, phase{first: event.Index, last: event.Index, change: change})
		}
	}
	slices.SortStableFunc(all, func(a, b phase) int { return cmp.Compare(a.first, b.first) })

	phases, local := []phase{{first: s.from, last: s.from}}, 0
	for _, next := range all {
		current := &phases[len(phases)-1]
		switch {
		case next.change == "":
			phases = append(phases, next)
		case next.first <= current.last: // it happens while messages arrive
		case next.change == current.change && s.timeAt(next.first)-s.timeAt(current.first) < pauseMS:
			current.last = next.last
		case next.change == sessionEnd && current.change != "" && s.timeAt(next.first) == s.timeAt(current.last):
			current.last = next.last // a command ended the session, so there is no countdown
		case local < maxLocalStages:
			phases, local = append(phases, next), local+1
		}
	}
	return phases
}

// localChange names the kind of visible change that an event makes without a message, or returns "".
func (s *scope) localChange(event *trace.Event) string {
	switch {
	case s.captionKey(event) != "":
		return s.captionKey(event)
	case events.Is[events.SessionExpired](event.Data), events.Is[events.SessionClosed](event.Data):
		return sessionEnd
	case len(s.show.Panels) > 0:
		return panelChange(event, s.panelShow())
	}
	return ""
}

// messagePhases groups the arrows that travel together.
func (s *scope) messagePhases() []phase {
	var phases []phase
	arrows := s.arrows()
	slices.SortStableFunc(arrows, func(a, b *arrow) int { return cmp.Compare(s.position(a), s.position(b)) })
	for _, a := range arrows {
		position := s.position(a)
		if len(phases) == 0 || !s.travelsWith(a, phases[len(phases)-1]) {
			phases = append(phases, phase{first: position})
		}
		current := &phases[len(phases)-1]
		current.last, current.arrows = position, append(current.arrows, a)
	}
	return phases
}

// position returns the event at which an arrow is drawn, which is normally its arrival. One that
// is stuck is drawn when it leaves, and one that has only just left comes last.
func (s *scope) position(a *arrow) int {
	if a.arrives > s.to && s.isHeldUp(a.transfer) {
		return max(a.queued, s.from)
	}
	return min(a.arrives, s.to+1)
}

// travelsWith reports whether an arrow is concurrent with those of a phase: it left before any of
// them arrived, or it is the same message to or from another node.
func (s *scope) travelsWith(a *arrow, p phase) bool {
	if !s.inOneBurst(p.first, s.position(a)) {
		return false
	}
	return a.sent < p.first || p.first > s.to || !slices.ContainsFunc(p.arrows, func(other *arrow) bool {
		return other.kind != a.kind || other.verb != a.verb || other.operation != a.operation ||
			other.from == a.from && (other.to == a.to || a.kind == "request")
	})
}
