package scenario

import (
	"fmt"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
)

// This file branches a simulation run: it builds a script that repeats the run up to a chosen event.
// Run.Append then continues it with a different command.

// At returns the inputs of a run that replays this one through trace event i and stops there. An
// index of -1 stops before the first event.
//
// Actions are atomic, so if the action that emitted event i emitted more events, the run stops
// after the last of them.
func (r *Run) At(i int) (Inputs, error) {
	if i < -1 || i >= r.EventCount() {
		return Inputs{}, locale.NewMessage("command.unknownEvent", "index", i, "events", r.EventCount())
	}
	out := r.inputs
	out.Script = r.scriptThrough(i)
	return out, nil
}

// scriptThrough returns a script that reproduces the trace through event i. It keeps the commands
// that directly follow that event if they succeeded without emitting any events.
func (r *Run) scriptThrough(i int) string {
	var b strings.Builder
	for n, e := range r.executed {
		end, failed := r.EventCount(), false
		if n+1 < len(r.executed) {
			end = r.executed[n+1].start
		} else {
			failed = r.err != nil
		}
		switch {
		case e.start > i && (end > e.start || failed):
			return b.String()
		case end > i+1 && e.interruptible(i):
			b.WriteString(e.truncate(i))
			return b.String()
		}
		fmt.Fprintln(&b, e.line)
	}
	return b.String()
}

// truncate returns script lines that perform the command only as far as event i.
func (e executedLine) truncate(i int) string {
	if e.line.Shell != nil {
		line, shell := *e.line, *e.line.Shell
		line.Shell, shell.Background = &shell, true
		return fmt.Sprintf("%s\nuntil event.index >= %d\n", &line, i)
	}
	if awaitsRead(e.line) {
		path := script.QuoteWord(e.line.Text("PATH"))
		return fmt.Sprintf("%s %s &\nuntil event.index >= %d\n", e.line.Command, path, i)
	}
	switch e.line.Command {
	case "clock", "wait", "play":
		return fmt.Sprintf("%s %s until event.index >= %d\n", e.line.Command, e.line.Text("TIME"), i)
	case "broker bounce":
		id := e.line.Int("N")
		return fmt.Sprintf("broker pause %d\nbroker kill %d\nbroker start %d\nuntil event.index >= %d\n",
			e.controller, id, id, i)
	}
	return fmt.Sprintf("until event.index >= %d\n", i)
}

// interruptible reports whether the command can be stopped after event i, which is the case while
// it is advancing the simulation.
func (e executedLine) interruptible(i int) bool {
	if e.line.Command == "broker bounce" {
		return i < e.resume
	}
	return AdvancesTime(e.line) || awaitsRead(e.line) || e.line.Shell != nil && !e.line.Shell.Background
}
