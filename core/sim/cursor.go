package sim

import (
	"slices"

	"controllerscope/core/kafka/env"
)

// cursor is where notes come from: a lane, and the steps that become causes of its next one.
type cursor struct {
	lane string
	prev []int
	most int // highest index among the causes
}

// reset makes event the only cause of the next trace event.
func (c *cursor) reset(event int) {
	c.prev, c.most = append(c.prev[:0], event), event
}

// fork is a cursor on another lane that goes on from the same causes.
func (c *cursor) fork(lane string) *cursor {
	return &cursor{lane: lane, prev: slices.Clone(c.prev), most: c.most}
}

func (c *cursor) last() int {
	if len(c.prev) == 0 {
		return -1
	}
	return c.prev[len(c.prev)-1]
}

// after adds a cause for the next note, unless it is one already. Answers are read in the order of
// their steps, so a later one need not be looked for among many.
func (c *cursor) after(step int) {
	if step < 0 || step <= c.most && slices.Contains(c.prev, step) {
		return
	}
	c.most = max(c.most, step)
	c.prev = append(c.prev, step)
}

// teller takes the notes of the world's own journal.
type teller struct{ w *Simulation }

func (t teller) Tracing() bool { return t.w.tracing() }

func (t teller) Trace(n env.TraceEvent) { t.w.note(n) }

// tracing reports whether notes are kept.
func (w *Simulation) tracing() bool { return w.cfg.Recorder != nil }

// note records a step on the current cursor; its causes are what the cursor has gathered.
func (w *Simulation) note(n env.TraceEvent) int {
	if w.cfg.Recorder == nil {
		return -1
	}
	lane := n.Thread
	if lane == "" {
		lane = w.at.lane
	}
	step := w.cfg.Recorder.Record(w.now, lane, w.at.prev, n)
	w.at.reset(step)
	return step
}

// on runs f with the given cursor.
func (w *Simulation) on(c *cursor, f func()) {
	saved := w.at
	w.at = c
	f()
	w.at = saved
}
