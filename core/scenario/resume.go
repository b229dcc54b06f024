package scenario

// This file lets an open run go on with a longer script, which saves running that script from its start.
//
// The rule is that everything the run has done must be how a new run of the longer script would begin. The lines
// that it has executed must therefore be the script's first lines. Only the last of them may differ, and only if
// both versions are the same loop over the simulation's actions, and the new one does not stop sooner:
//
//	the run has executed               the script has
//	play 9s                            play 12s
//	play 9s until event.index >= 40    play 9s, play 12s, or either "until event.index >= 50"
//	clock 9s until event.index >= 40   clock 9s, or that "until event.index >= 50"
//	until event.index >= 40            until idle, or until event.index >= 50
//
// The conditions are those that At gives to a line that it cuts. The new line takes up the loop where the old one
// left it. Any other line, such as a bounce or a tool, does more than loop and has to run whole.

import (
	"errors"
	"maps"
	"math"
	"sort"
	"strconv"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// ErrStartAfresh ends a continued run if only a new one can tell how its script ends.
var ErrStartAfresh = errors.New("a continued command has exceeded the action limit")

// Continue gives a recorded run new inputs, if what it has done is how a run of them begins, and reports whether
// that is so. Finish then has the same result as for a new run, or returns ErrStartAfresh. The argument earlier
// replaces Options.Earlier.
func (r *Run) Continue(inputs Inputs, earlier *trace.Trace) bool {
	old := r.inputs
	if r.err != nil || len(r.remaining) > 0 || old.Name != inputs.Name || old.Setup != inputs.Setup ||
		old.Seed != inputs.Seed || old.Tree != inputs.Tree || !maps.Equal(old.Props, inputs.Props) {
		return false
	}
	parsed, err := parseAt(inputs.Name, inputs.scriptOffset, inputs.Script)
	if err != nil {
		return false
	}
	lines, resuming := parsed.Commands(), false
	for i, e := range r.executed {
		if len(lines) == 0 || lines[0].Number != e.line.Number { // a failure quotes the number
			return false
		} else if lines[0].String() == e.line.String() {
			lines = lines[1:]
		} else if resuming = i == len(r.executed)-1 && r.canResume(e, lines[0]); !resuming {
			return false
		}
	}
	r.inputs, r.remaining, r.resuming = inputs.withoutOffsets(), lines, resuming
	r.recorder.ShareWith(earlier)
	return true
}

// canResume reports whether the last executed line has done the first part of another line.
func (r *Run) canResume(e executedLine, line *script.Line) bool {
	done, wanted := loopOf(e.line), loopOf(line)
	// An "until" that has gone on in an idle cluster is past the moment at which "until idle" stops.
	if done.command == "" || done.command != wanted.command || done.stopIndex > wanted.stopIndex || e.passedIdle {
		return false
	}
	switch done.command {
	case "until":
		return done.stopIndex < math.MaxInt // a finished "until idle" would report its violations twice
	case "play":
		return r.elapsedMS() <= line.Int("TIME")
	}
	// The events at both ends of "clock" have its duration.
	_, hasEnded := r.recorder.Events()[r.EventCount()-1].Data.(events.ClockAdvanced)
	return !hasEnded && e.line.Int("TIME") == line.Int("TIME")
}

// loop describes a line that can be resumed. It is zero for any other.
type loop struct {
	command   string
	stopIndex int // it stops after the action that emits this event; math.MaxInt if there is no such condition
}

func loopOf(line *script.Line) loop {
	// A line that was cut at an event may have passed the moment at which "until quiet" stops.
	if !AdvancesTime(line) || line.Command == "until quiet" {
		return loop{}
	}
	if line.Command == "until idle" || line.Command == "run" {
		return loop{"until", math.MaxInt}
	}
	if line.Expr == nil {
		return loop{line.Command, math.MaxInt}
	}
	text, isIndex := strings.CutPrefix(line.Expr.String(), "event.index >= ")
	if index, err := strconv.Atoi(text); isIndex && err == nil && index < math.MaxInt {
		return loop{line.Command, index}
	}
	return loop{}
}

// resume executes line in place of the last executed one.
func (r *Run) resume(line *script.Line) error {
	e := &r.executed[len(r.executed)-1]
	e.line = line
	err := r.execute(line)
	r.resuming = false
	// The loop has counted only its own actions, so in a new run it might have given up sooner.
	if r.simulation.ActionCount()-e.startActions >= r.actionLimit() {
		return ErrStartAfresh
	}
	return err
}

// elapsedMS returns the virtual time since the last executed line began.
func (r *Run) elapsedMS() int64 { return r.simulation.Now() - r.executed[len(r.executed)-1].startMS }

// ResumePoints returns the events nearest to event i, one not after it and one not before it, for which a run of
// At can Continue with this run's script. In the middle of a loop, both are i. If i is in a line that has failed,
// there is no such event after it, and after is the run's last.
func (r *Run) ResumePoints(i int) (before, after int) {
	next := sort.Search(len(r.executed), func(n int) bool { return r.executed[n].start > i })
	e, end := r.executed[next-1], r.EventCount()
	if next < len(r.executed) {
		end = r.executed[next].start
	}
	hasFailed := next == len(r.executed) && r.err != nil // a run that fails cannot go on
	switch loop := loopOf(e.line); {
	case i == end-1 && !hasFailed:
		return i, i
	case loop.command == "" || e.passedIdle || hasFailed:
		return e.start - 1, end - 1
	case i > loop.stopIndex: // a cut here would wait for a later event than the line does
		return max(loop.stopIndex, e.start-1), end - 1
	}
	return i, i
}
