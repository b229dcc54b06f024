package diagram

// This file draws the frames of a plan, in order. It is where the Builder moves through the scene.

import "slices"

// draft is a scene whose order and frames are known, but not yet its times.
type draft struct {
	*selection
	plan
	// isContinuous reports whether the scene is a beat of continuous playback.
	isContinuous bool

	start  drawnFrame
	frames []drawnFrame // by phase
}

// drawnFrame is a frame of a draft.
type drawnFrame struct {
	Frame
	values itemValues
	ticks  []string // as in Stage.Ticks
}

// draw draws the state at the start of a scene and at the end of each phase.
func (b *Builder) draw(s *selection, plan plan, isContinuous bool) *draft {
	d := &draft{selection: s, plan: plan, isContinuous: isContinuous}
	// A message may arrive in a later phase than its event, so only the plan knows which are on their way.
	unarrived := map[*transfer]bool{}
	for _, p := range plan.phases {
		p.markArrivals(unarrived, false)
	}
	earlier := past{logs: map[string]Log{}, reasons: b.reasonsForMoves(s)}
	frame := b.drawFrame(s, s.from, s.timeAt(s.from), earlier, unarrived)
	frame.Frame = frame.expanding(plan.firstPart)
	d.start, earlier.opening = frame, frame.values
	d.skipWaits()
	for _, p := range plan.phases {
		p.markArrivals(unarrived, true)
		if p.first <= p.last || p.waitedMS > 0 || s.isOpen() && len(p.arriving) > 0 {
			frame = b.drawFrame(s, p.last, max(p.timeMS, s.timeAt(p.last)), earlier, unarrived)
		}
		frame.Frame = frame.expanding(p.expanded)
		d.frames = append(d.frames, frame)
	}
	d.addCaptions()
	return d
}

// drawFrame draws the state after an event. The first frame of a scene has no opening values to compare with.
func (b *Builder) drawFrame(
	s *selection, event int, nowMS int64, earlier past, unarrived map[*transfer]bool,
) drawnFrame {
	earlier.election, earlier.listing = b.electionBefore(s, event), b.listingBefore(s, event, unarrived)
	now := b.snapshot(s, event)
	if now.nowMS, now.past = nowMS, earlier; earlier.opening == nil {
		now.past.opening = now.values
	}
	frame := now.frame()
	frame.Panels = buildPanels(s.trace, b.cursor, s.from, nowMS, keep(s.nodes, isBrokerID), s.show, s.text)
	return drawnFrame{Frame: frame, values: now.values}
}

// reasonsForMoves returns past.reasons for a whole scene.
func (b *Builder) reasonsForMoves(s *selection) map[int]string {
	reasons := map[int]string{}
	for _, move := range keep(s.events(), s.isShownMove) {
		reasons[move.Index] = b.snapshot(s, move.Index).reasonForMove()
	}
	return reasons
}

// electionBefore returns past.election for the frame after an event.
func (b *Builder) electionBefore(s *selection, event int) *Table {
	if !slices.Contains(s.parts, PartitionStates) {
		return nil
	}
	if election := s.latestElection(event); election != nil {
		return b.snapshot(s, election.Index).election()
	}
	return nil
}

// listingBefore returns past.listing for the frame after an event.
func (b *Builder) listingBefore(s *selection, event int, unarrived map[*transfer]bool) *listing {
	if !slices.Contains(s.parts, Cache) {
		return nil
	}
	read := s.justRead(event, unarrived)
	if read != nil {
		read.compared = b.snapshot(s, read.arrived-1).cachedList()
		read.opening = b.snapshot(s, max(s.from, read.arrived-1)).cachedList()
	}
	return read
}

// markArrivals records whether a phase's messages have arrived.
func (p *phase) markArrivals(unarrived map[*transfer]bool, haveArrived bool) {
	for _, m := range p.arriving {
		for _, t := range m.transfers {
			unarrived[t] = !haveArrived
		}
	}
}

// skipWaits removes the waits that are not part of the story: the short ones in continuous playback, and
// the time that a real-time cluster has spent idle before a step.
func (d *draft) skipWaits() {
	for i, p := range d.phases {
		isIdle := i == 1 && d.isLive && !d.start.hasCountdown()
		if isIdle || d.isContinuous && p.waitedMS < minSilenceMS {
			p.waitedMS = 0
		}
	}
}

// addCaptions says in each frame how much time has passed.
func (d *draft) addCaptions() {
	previous, elapsedMS := d.start.Frame, int64(0)
	for i, p := range d.phases {
		if p.waitedMS > 0 && !d.isContinuous && !d.isLive { // the gaps too short to show add up
			elapsedMS = max(elapsedMS, p.timeMS-p.waitedMS-d.timeAt(d.from))
		}
		frame := &d.frames[i]
		frame.ticks = d.ticksOf(previous, elapsedMS, p.waitedMS)
		if elapsedMS += p.waitedMS; elapsedMS > 0 {
			frame.Caption = d.timeCaption(elapsedMS)
		}
		previous = frame.Frame
	}
}

func (w wording) timeCaption(elapsedMS int64) string {
	return w.format("caption.later", "time", w.text.Duration(max(elapsedMS, 1000)))
}

// ticksOf returns the captions for a wait, given the frame and the time that has elapsed before it.
func (w wording) ticksOf(before Frame, elapsedMS, waitedMS int64) (ticks []string) {
	const maxTicks = 20
	if !before.hasCountdown() {
		return nil
	}
	count := min(waitedMS/1000, maxTicks)
	for i := range count {
		ticks = append(ticks, w.timeCaption(elapsedMS+waitedMS*(i+1)/count))
	}
	return ticks
}

func (f Frame) hasCountdown() bool {
	return slices.ContainsFunc(f.Nodes, func(node Node) bool { return node.Session != nil && node.Session.Seconds > 0 })
}
