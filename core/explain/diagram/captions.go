package diagram

// This file captions the frames of a scene: "18 s later", or "New run".

import (
	"slices"

	"controllerscope/core/kafka/state"
)

// addCaptions says in each frame how much time has passed.
func (d *draft) addCaptions() {
	previous, elapsedMS := d.start.Frame, int64(0)
	for i, p := range d.phases {
		if p.waitedMS > 0 && !d.isContinuous && !d.isLive {
			// Waits too short to get a phase still count, so that the caption agrees with the trace.
			elapsedMS = max(elapsedMS, p.timeMS-p.waitedMS-d.timeAt(d.from))
		}
		frame := &d.frames[i]
		frame.ticks = d.ticksOf(previous, elapsedMS, p.waitedMS)
		elapsedMS += p.waitedMS
		if elapsedMS > 0 {
			frame.Caption = d.timeCaption(elapsedMS)
		}
		previous = frame.Frame
	}
}

// timeCaption rounds up to a second, the unit in which sessions count down.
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

// MarkNewRun captions a scene that starts over, and says which checks are skipped at its last
// event. Otherwise the cluster would seem to have changed by itself since the previous scene.
func (b *Builder) MarkNewRun(scene *Scene, last int) {
	caption := b.format("caption.newRun")
	for _, name := range state.Guards.Names(b.stateAt(last)) {
		caption += separator + b.format("caption.guardOff."+name)
	}
	scene.Start.Caption = caption
	for i := range scene.Stages {
		stage := &scene.Stages[i]
		stage.Frame.Caption = joinNonEmpty(separator, caption, stage.Frame.Caption)
		for j, tick := range stage.Ticks {
			stage.Ticks[j] = caption + separator + tick
		}
	}
}

// OmitElapsedTime removes captions such as "15 s later", which mean nothing if no scene precedes this one.
// Call it before MarkNewRun, whose caption it would remove too.
func (s *Scene) OmitElapsedTime() {
	for i := range s.Stages {
		s.Stages[i].Frame.Caption, s.Stages[i].Ticks = "", nil
	}
}
