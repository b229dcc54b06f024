package diagram

// This file draws the frames of a planned scene and decides how long everything takes. The site plays
// the result as it is.

import (
	"reflect"
	"slices"

	"controllerscope/core/trace/remote"
)

// MaxDurationMS is the time that a scene should not exceed at normal speed.
const MaxDurationMS = 8000

// Durations at full pace, in milliseconds.
const (
	messageMS     = 950
	recordMS      = 520
	landingMS     = 500 // from midway to the receiver
	restMS        = 420 // after an arrival or a change, for the eye to see what is new
	routineRestMS = 160
	panelMoveMS   = 900 // a state transition, a verdict in an election, or any other change in a panel
	queueMoveMS   = 550
	expandMS      = 500 // for the eye to take in a part that has just been expanded
	waitMS        = 450
	countdownMS   = 2000 // a whole session timeout
	minTripMS     = 300  // at any pace
)

// pace scales the durations, in percent.
type pace int

// The paces of a step, of which it gets the first at which it fits, and that of continuous playback.
var stepPaces = []pace{100, 85, 70, 60}

const briskPace pace = 50

func (p pace) scale(ms int) int { return ms * int(p) / 100 }
func (p pace) trip(ms int) int  { return max(minTripMS, p.scale(ms)) }

// Continuous playback shows a wait three times as fast as it is, but a short one not at all.
const (
	silenceSpeedUp = 3
	minSilenceMS   = 2000
	maxSilenceMS   = 2000 // on the screen
)

// draft is a scene whose order and frames are known, but not yet its times.
type draft struct {
	*scope
	start  Frame
	phases []*phase
	frames []Frame    // by phase
	ticks  [][]string // by phase, as in Stage.Ticks
	flows  []*flow
}

// animate fills in a scene's frames and motion. A step that would take too long first speeds up a
// little, and then shows less of what its author did not ask for.
func (s *scope) animate(scene *Scene) {
	transfers := s.selected()
	causes := s.newCauses(transfers)
	arrows := s.arrows(transfers, causes)
	var d *draft
	fits := func(p pace) bool { return d.schedule(scene, p) <= MaxDurationMS }
	if s.isContinuous {
		d = s.newDraft(causes, arrows, false)
		d.schedule(scene, briskPace)
	} else if d = s.newDraft(causes, arrows, true); !slices.ContainsFunc(stepPaces, fits) {
		d = s.newDraft(causes, arrows, false)
		_ = slices.ContainsFunc(stepPaces, fits) || fits(briskPace)
	}
	scene.Start = d.start
	s.addMessages(scene, arrows)
	for _, f := range d.flows {
		f.Kept = !s.isContinuous && (f.Kind == "metadata" || f.Kind == "rejection")
		scene.Flows = append(scene.Flows, f.Flow)
	}
	numberArrivals(scene, d.flows)
	isAboutProducer := slices.ContainsFunc(s.show.Subjects, isProducerID)
	for i, f := range scene.Flows {
		if f.Number > 0 {
			scene.Flows[i].Text, scene.Flows[i].Kept = s.flowText(f), f.Kept || isAboutProducer
		}
	}
}

func (s *scope) newDraft(causes *causes, arrows []*arrow, isDetailed bool) *draft {
	d := &draft{scope: s}
	var points []point
	d.flows, points = s.journeys(isDetailed)
	var movements []*movement
	for _, a := range arrows {
		if a.fetched > 0 && a.kind == "response" { // the arrow already stands for these records
			d.flows = keep(d.flows, func(f *flow) bool { return f.Kind != "fetch" || f.To != processID(a.to) })
		}
		movements = append(movements, causes.arrowMovement(a))
	}
	for _, f := range d.flows {
		movements = append(movements, &f.movement)
	}
	for _, m := range movements {
		points = append(points, point{position: m.leaves, leaving: m})
		if m.arrives.event <= s.to {
			points = append(points, point{position: m.arrives, arriving: m})
		}
	}
	d.phases = causes.plan(append(points, s.localChanges(isDetailed)...))
	d.drawFrames()
	return d
}

// drawFrames draws the state at the end of each phase, with a caption that says how much time has passed.
func (d *draft) drawFrames() {
	clear(d.opening)
	clear(d.logs)
	first, expanded := d.followWork(d.phases)
	d.unarrived = map[*transfer]bool{}
	for _, p := range d.phases {
		d.markArrivals(p, false)
	}
	d.start = d.frame(d.from, d.timeAt(d.from)).expanding(first)
	previous, elapsedMS := d.start, int64(0)
	for i, p := range d.phases {
		// The time that a real-time cluster has spent idle before a step is not part of the story.
		isIdle := i == 1 && remote.IsLive(d.doc) && !d.start.hasCountdown()
		if isIdle || d.isContinuous && p.waitedMS < minSilenceMS {
			p.waitedMS = 0
		}
		if p.waitedMS > 0 && !d.isContinuous && !remote.IsLive(d.doc) { // the gaps too short to show add up
			elapsedMS = max(elapsedMS, p.timeMS-p.waitedMS-d.timeAt(d.from))
		}
		d.ticks = append(d.ticks, d.ticksOf(previous, elapsedMS, p.waitedMS))
		d.markArrivals(p, true)
		if p.first <= p.last || p.waitedMS > 0 || d.isOpen() && len(p.arriving) > 0 {
			previous = d.frame(p.last, max(p.timeMS, d.timeAt(p.last)))
		}
		previous = previous.expanding(expanded[i])
		if elapsedMS += p.waitedMS; elapsedMS > 0 {
			previous.Caption = d.timeCaption(elapsedMS)
		}
		p.batches = keep(p.batches, func(f *flow) bool { return f.records >= minBatch })
		d.frames, d.flows = append(d.frames, previous), append(d.flows, p.batches...)
	}
}

// markArrivals records whether a phase's messages have arrived. The events cannot tell, because a reply from
// ZooKeeper has none of its own.
func (d *draft) markArrivals(p *phase, haveArrived bool) {
	for _, m := range p.arriving {
		for _, t := range m.transfers {
			d.unarrived[t] = !haveArrived
		}
	}
}

func (b *Builder) timeCaption(elapsedMS int64) string {
	return b.format("caption.later", "time", b.text.Duration(max(elapsedMS, 1000)))
}

// ticksOf returns the captions for a wait, given the frame and the time that has elapsed before it.
func (b *Builder) ticksOf(before Frame, elapsedMS, waitedMS int64) (ticks []string) {
	const maxTicks = 20
	if !before.hasCountdown() {
		return nil
	}
	count := min(waitedMS/1000, maxTicks)
	for i := range count {
		ticks = append(ticks, b.timeCaption(elapsedMS+waitedMS*(i+1)/count))
	}
	return ticks
}

func (f Frame) hasCountdown() bool {
	return slices.ContainsFunc(f.Nodes, func(node Node) bool { return node.Session != nil && node.Session.Seconds > 0 })
}

// schedule sets the times of a scene's stages and movements, and returns its duration.
func (d *draft) schedule(scene *Scene, pace pace) int {
	scene.Stages, scene.DurationMS = nil, 0
	previous, now := d.start, 0 // now is when the next thing can start
	for i, p := range d.phases {
		frame := d.frames[i]
		hasChanged := !reflect.DeepEqual(frame, previous)
		stage := Stage{StartMS: now, AtMS: now + d.waitTime(p, previous, pace), First: p.first, Last: p.last}
		if hasChanged && stage.AtMS == 0 && !p.change.isCommand && !d.isContinuous {
			stage.AtMS = pace.scale(restMS) // the reader has yet to see the state before the change
		}
		if len(p.batches) > 0 {
			stage.AtMS = max(stage.AtMS, now+pace.trip(messageMS))
		}
		for _, m := range p.arriving {
			stage.AtMS = max(stage.AtMS, m.earliestArrival(now, pace))
		}
		for _, f := range p.batches {
			f.Legs = []Leg{{now, stage.AtMS, Sender, Receiver}}
		}
		for _, m := range p.arriving {
			m.arrive(now, stage.AtMS, pace)
		}
		now = stage.AtMS + pace.scale(p.restTime(hasChanged))
		if hasChanged {
			stage.MoveMS = stage.AtMS
			if frame.Inside != nil && frame.Inside.Expanded != previous.Inside.Expanded {
				stage.MoveMS += pace.scale(expandMS)
			}
			now = max(now, stage.MoveMS+pace.scale(moveTime(previous, frame)))
			stage.EndMS, stage.Ticks, stage.Frame, previous = now, d.ticks[i], frame, frame
			scene.Stages = append(scene.Stages, stage)
		}
		scene.DurationMS = max(scene.DurationMS, now)
		for _, m := range p.leaving {
			m.leave(now, pace)
			scene.DurationMS = max(scene.DurationMS, m.Legs[0].EndMS)
		}
	}
	return scene.DurationMS
}

// leave sends a movement as far as midway, which is where it stays unless it arrives in this scene.
func (m *movement) leave(now int, pace pace) {
	m.Legs = []Leg{{now, now + m.tripTime(pace), Sender, Midway}}
	if m.isCarried {
		m.Legs = []Leg{{0, 0, Midway, Midway}}
	}
}

func (m *movement) tripTime(pace pace) int {
	if m.isRoutine {
		return pace.trip(recordMS)
	}
	return pace.trip(messageMS)
}

// earliestArrival returns when a movement can arrive, given that what precedes that is over now.
func (m *movement) earliestArrival(now int, pace pace) int {
	if m.isWaiting(now) {
		return now + pace.trip(landingMS)
	}
	return m.Legs[0].EndMS
}

// isWaiting reports whether a movement has had the time to get midway.
func (m *movement) isWaiting(now int) bool { return m.Legs[0].EndMS <= now }

// arrive ends a movement at the given time.
func (m *movement) arrive(now, arrivalMS int, pace pace) {
	end := Receiver
	if m.isLost {
		end = Midway
	}
	landing := Leg{arrivalMS - pace.trip(landingMS), arrivalMS, Midway, end}
	switch {
	case m.isCarried:
		m.Legs = []Leg{landing}
	case m.isWaiting(now):
		m.Legs = append(m.Legs, landing)
	default:
		m.Legs[0].EndMS, m.Legs[0].To = arrivalMS, end
	}
}

// restTime returns how long the picture stays still after a phase's frame has appeared, at full pace.
func (p *phase) restTime(hasChanged bool) int {
	isNotable := slices.ContainsFunc(p.arriving, func(m *movement) bool { return !m.isRoutine })
	switch {
	case hasChanged && (isNotable || p.change.name != "" && p.change.name != watermarkChange):
		return restMS
	case hasChanged || len(p.arriving) > 0:
		return routineRestMS
	}
	return 0
}

// waitTime returns the time on the screen for the virtual time that passes before a phase.
func (d *draft) waitTime(p *phase, before Frame, pace pace) int {
	switch {
	case p.waitedMS == 0:
		return 0
	case d.isContinuous:
		return int(min(p.waitedMS/silenceSpeedUp, maxSilenceMS))
	}
	ms := waitMS
	for _, node := range before.Nodes {
		if s := node.Session; s != nil && s.Timeout > 0 {
			ms = max(ms, countdownMS*int(min(p.waitedMS/1000, int64(s.Seconds)))/s.Timeout)
		}
	}
	return pace.scale(ms)
}

// moveTime returns how long the panels and the expanded part take to change from one frame to the next, at full pace.
func moveTime(before, after Frame) int {
	const maxMoves = 3 // more share the time
	moves := 0
	for i, panel := range after.Panels {
		if panel.Comparison == nil && !reflect.DeepEqual(panel, before.Panels[i]) { // that one does not move
			moves = max(moves, 1, len(panel.Machine.movesSince(before.Panels[i].Machine)))
		}
	}
	if in := after.Inside; in != nil {
		part, earlier := in.ExpandedPart(), before.Inside.part(in.Expanded)
		moves = max(moves, len(part.Machine.movesSince(earlier.Machine)))
		if part.Table != nil && !reflect.DeepEqual(part.Table, earlier.Table) {
			moves = max(moves, 1, part.Table.Turns)
		}
		if !reflect.DeepEqual(part.Queue, earlier.Queue) || !reflect.DeepEqual(part.Channels, earlier.Channels) {
			return max(moves*panelMoveMS, queueMoveMS)
		}
	}
	return panelMoveMS * min(moves, maxMoves)
}

// movesSince returns the transitions that have gained tokens, which are shown one after another. m may be nil.
func (m *Machine) movesSince(before *Machine) (moves []Transition) {
	if m == nil {
		return nil
	}
	for i, transition := range m.Transitions {
		if known := before.Transitions; i >= len(known) || len(known[i].Tokens) < len(transition.Tokens) {
			moves = append(moves, transition)
		}
	}
	return moves
}

// numberArrivals numbers the messages that arrive, the flows that are kept, and those of the last journey if
// that follows all messages.
func numberArrivals(scene *Scene, flows []*flow) {
	var numbered []*Motion
	var times []int
	arrivalMS := func(m *Motion) int { return m.Legs[len(m.Legs)-1].EndMS }
	add := func(m *Motion, ms int) { numbered, times = append(numbered, m), append(times, ms) }
	latestMS := 0
	for i := range scene.Messages {
		if m := &scene.Messages[i]; m.Outcome != "pending" {
			add(&m.Motion, arrivalMS(&m.Motion))
			latestMS = max(latestMS, arrivalMS(&m.Motion))
		}
	}
	journey := 0
	for _, f := range flows {
		journey = max(journey, f.journey)
	}
	for i, f := range flows {
		if m := &scene.Flows[i].Motion; f.Kept || f.journey == journey && journey > 0 && arrivalMS(m) >= latestMS {
			add(m, arrivalMS(m))
		}
	}
	order := slices.Compact(slices.Sorted(slices.Values(times)))
	for i, m := range numbered {
		if len(order) > 1 {
			m.Number = slices.Index(order, times[i]) + 1
		}
	}
}
