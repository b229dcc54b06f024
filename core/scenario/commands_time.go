package scenario

import (
	"cmp"
	"fmt"
	"slices"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file implements the script commands that skew clocks or run the simulation: for a given
// time, until it is idle, or until a condition holds.

// timeCommands are the script commands that advance the simulation and control its clocks. Most
// other commands only schedule work, which does not run until the script advances the simulation.
var timeCommands = []command{
	{
		name:   "clock",
		params: []script.Param{timeParam, clause("until", exprParam)},
		help:   "Advances virtual time by TIME, stopping early if EXPR becomes true.",
		run:    (*Run).advanceClock,
	},
	{
		name:   "play",
		params: []script.Param{timeParam, clause("until", exprParam)},
		help: "Like clock, but narrates only what happens, not that time passes. Two in a row equal one " +
			"with the sum of their times. The sandbox's running clock writes these lines.",
		run: (*Run).advanceClock,
	},
	{
		name:   "skew",
		params: []script.Param{brokerParam, timeParam},
		help:   "Offsets the wall clock of broker N from virtual time.",
		run: func(r *Run, line *script.Line) error {
			return r.simulation.Skew(brokerOf(line), line.Int("TIME"))
		},
	},
	{
		name:   "wait",
		params: []script.Param{timeParam, clause("until", exprParam)},
		help:   "Alias for clock.",
		run:    (*Run).advanceClock,
	},
	{
		name: "until idle",
		help: "Runs until only periodic timers and held actions are pending.",
		run:  (*Run).untilIdle,
	},
	{
		name: "until quiet",
		help: "Like until idle, but does not wait for a leader that keeps retrying an unanswered AlterIsr request, " +
			"which takes ten minutes. The sandbox writes this line where that makes a difference.",
		run: func(r *Run, _ *script.Line) error { return r.settle(r.simulation.Quiet) },
	},
	{
		name:   "until",
		params: []script.Param{exprParam},
		help: "Runs until EXPR is true, and fails if the simulation becomes idle first. If a producer " +
			"is running, it first waits another six minutes.",
		run: (*Run).untilTrue,
	},
	{
		name: "run",
		help: "Alias for until idle.",
		run:  (*Run).untilIdle,
	},
}

// AdvancesTime reports whether the command does nothing but run the simulation.
func AdvancesTime(line *script.Line) bool {
	names := []string{"until", "until idle", "until quiet", "run", "clock", "wait", "play"}
	return slices.Contains(names, line.Command)
}

func (r *Run) advanceClock(line *script.Line) error {
	if line.Expr == nil { // only then is it known how long the line runs
		forecast := r.forecastFor(line)
		err := r.runClock(line, func() bool { return r.aborted() || forecast.exceedsLimit() })
		return cmp.Or(err, forecast.err)
	}
	if r.recorder == nil {
		return errNotRecorded
	}
	// The expression is checked after each event, but "play" or a resumed line may not begin with one.
	r.until, r.reached = line, (line.Command == "play" || r.resuming) && line.Expr.True(r.Scope())
	defer func() { r.until = nil }()
	return r.runClock(line, func() bool { return r.reached || r.aborted() })
}

// runClock advances the time as a "clock" or "play" line asks, or until stop returns true.
func (r *Run) runClock(line *script.Line, stop func() bool) error {
	ms, last := line.Int("TIME"), len(r.executed)-1 // this line is the last
	switch {
	case line.Command == "play" && r.resuming:
		return r.simulation.Play(ms-r.elapsedMS(), true, r.actionLimit(), stop)
	case line.Command == "play":
		return r.simulation.Play(ms, r.isPlainPlay(last-1), r.actionLimit(), stop)
	case r.resuming:
		return r.simulation.ResumeClock(ms, r.elapsedMS(), r.executed[last].start, r.actionLimit(), stop)
	}
	return r.simulation.AdvanceClock(ms, r.actionLimit(), stop)
}

// isPlainPlay reports whether there is an executed line with index i that is "play TIME".
func (r *Run) isPlainPlay(i int) bool {
	return i >= 0 && r.executed[i].line.Command == "play" && r.executed[i].line.Expr == nil
}

// mergePlays joins the last two lines of the script if both are "play TIME", so that the script does
// not grow while a clock runs.
func (r *Run) mergePlays() error {
	last := len(r.executed) - 1
	if !r.isPlainPlay(last) || !r.isPlainPlay(last-1) {
		return nil
	}
	first := r.executed[last-1].line
	ms := first.Int("TIME") + r.executed[last].line.Int("TIME")
	text := fmt.Sprintf("play %dms", ms)
	if ms%1000 == 0 {
		text = fmt.Sprintf("play %ds", ms/1000)
	}
	merged, err := ParseLine(first.File, first.Number, text)
	if err != nil {
		return err
	}
	r.executed[last-1].line, r.executed = merged, r.executed[:last]
	r.inputs.Script = r.scriptThrough(r.EventCount() - 1)
	return nil
}

// preferUntilIdle replaces the last line of the script with the familiar "until idle", if it is an
// "until quiet" that has done the same.
func (r *Run) preferUntilIdle() error {
	last := &r.executed[len(r.executed)-1]
	if last.line.Command != "until quiet" || r.simulation.Busy() {
		return nil
	}
	line, err := ParseLine(last.line.File, last.line.Number, "until idle")
	if err != nil {
		return err
	}
	last.line = line
	r.inputs.Script = r.scriptThrough(r.EventCount() - 1)
	return nil
}

func (r *Run) untilIdle(*script.Line) error { return r.settle(nil) }

// settle is like runToIdle. If no fault is still in effect, it then checks the invariants that apply
// only to a settled cluster.
func (r *Run) settle(stop func() bool) error {
	if err := r.runToIdle(stop); err != nil {
		return err
	}
	if r.recorder != nil && r.simulation.Settled() {
		r.recorder.AddViolations(sim.CheckSettled(r.recorder.Doc())...)
	}
	return nil
}

// maxProducingMS limits how long "until" waits in a cluster that is idle but for its producers. It
// exceeds all of a producer's default timeouts.
const maxProducingMS = 6 * 60_000

func (r *Run) untilTrue(line *script.Line) error {
	if r.recorder == nil {
		return errNotRecorded
	}
	r.until, r.reached = line, line.Expr.True(r.Scope())
	defer func() { r.until = nil }()
	if err := r.runToIdle(func() bool { return r.reached }); err != nil {
		return err
	}
	r.executed[len(r.executed)-1].passedIdle = !r.reached
	stop := func() bool { return r.reached || r.aborted() }
	if err := r.simulation.RunWhileProducing(maxProducingMS, r.actionLimit(), stop); err != nil {
		return err
	}
	if !r.reached && !r.aborted() {
		reason := locale.NewMessage("command.untilIdle", "summary", r.simulation.Summary())
		if len(r.simulation.Producers()) > 0 {
			reason = locale.NewMessage("command.untilWhileWriting", "minutes", maxProducingMS/60_000)
		}
		return r.failure(line, nil, reason)
	}
	return nil
}

// runToIdle runs until the simulation is idle, the run is aborted, or stop (if not nil) returns
// true.
func (r *Run) runToIdle(stop func() bool) error {
	return r.simulation.RunToIdle(r.actionLimit(), func() bool { return r.aborted() || (stop != nil && stop()) })
}

// aborted reports whether a "never" assertion has failed or the run has grown too long.
func (r *Run) aborted() bool { return r.violated != nil || r.checkLength() != nil }
