package sim

import (
	"slices"

	"controllerscope/core/kafka/env"
)

// This file emits the simulation's trace events and links each one to the earlier events that
// caused it.

// causalContext links trace events to their causes. It holds the thread to which the next event is
// attributed and the indexes of the events that led to it.
type causalContext struct {
	thread  string
	causes  []int
	highest int // highest index among the causes
}

// reset makes event the only cause of the next trace event.
func (c *causalContext) reset(event int) {
	c.causes, c.highest = append(c.causes[:0], event), event
}

// fork returns a copy of the context for another thread.
func (c *causalContext) fork(thread string) *causalContext {
	return &causalContext{thread: thread, causes: slices.Clone(c.causes), highest: c.highest}
}

// last returns the most recently added cause, or -1.
func (c *causalContext) last() int {
	if len(c.causes) == 0 {
		return -1
	}
	return c.causes[len(c.causes)-1]
}

// addCause adds a cause of the next trace event, ignoring duplicates and negative indexes. Every
// response in a ZooKeeper batch is a cause. They arrive in ascending order, so comparing with the
// highest index skips a search that would make large batches quadratic.
func (c *causalContext) addCause(event int) {
	if event < 0 || event <= c.highest && slices.Contains(c.causes, event) {
		return
	}
	c.highest = max(c.highest, event)
	c.causes = append(c.causes, event)
}

// traceSink adapts a Simulation to env.TraceSink.
type traceSink struct{ sim *Simulation }

func (t traceSink) Tracing() bool { return t.sim.tracing() }

func (t traceSink) Trace(event env.TraceEvent) { t.sim.emit(event) }

// tracing reports whether trace events are being recorded.
func (sim *Simulation) tracing() bool { return sim.config.Recorder != nil }

// emit records a trace event in the current context and makes it the cause of the next one. It
// returns the event's index, or -1 if tracing is off.
func (sim *Simulation) emit(event env.TraceEvent) int {
	if sim.config.Recorder == nil {
		return -1
	}
	if waits := sim.waitChanges(); waits != nil {
		event.Changes = slices.Concat(event.Changes, waits)
	}
	index := sim.config.Recorder.Record(sim.now, sim.context.thread, sim.context.causes, event)
	sim.context.reset(index)
	return index
}

// withContext runs f with c as the current causal context.
func (sim *Simulation) withContext(c *causalContext, f func()) {
	saved := sim.context
	sim.context = c
	f()
	sim.context = saved
}
