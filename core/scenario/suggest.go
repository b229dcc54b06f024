package scenario

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file lists what an interactive user can do next in a simulation: script commands to try, and
// scheduled work, such as message deliveries, that has not run yet.

// Suggestion is a script command that an interactive user might run next. If it is not legal in the
// current state, Reason explains why. It is for programs and tests, so it is always in English.
type Suggestion struct {
	Line   string `json:"line"`
	Legal  bool   `json:"legal"`
	Reason string `json:"reason,omitempty"`
}

// PendingAction describes an action that the simulation has scheduled but not yet run.
type PendingAction struct {
	ID          string         `json:"id"`
	Kind        sim.ActionKind `json:"kind"`
	Description string         `json:"description"`
	Process     string         `json:"process,omitempty"` // process that runs the action
	Droppable   bool           `json:"droppable"`
	Line        string         `json:"line"`        // command that runs the action now
	Suggestions []Suggestion   `json:"suggestions"` // deliver, hold, delay, drop and duplicate
}

// PendingActions returns the pending actions, earliest first.
func (r *Run) PendingActions() []PendingAction {
	out := []PendingAction{}
	if r.simulation == nil {
		return out
	}
	for _, c := range r.simulation.PendingActions() {
		p := PendingAction{
			ID:          c.ID(),
			Kind:        c.Kind,
			Description: c.Description,
			Process:     c.Process(),
			Droppable:   c.Droppable(),
		}
		p.Suggestions = suggestionsFor(p)
		p.Line = p.Suggestions[0].Line
		out = append(out, p)
	}
	return out
}

// Suggestions returns the common fault and recovery commands for each broker and for the cluster,
// including those that are not currently legal.
func (r *Run) Suggestions() []Suggestion {
	out := []Suggestion{}
	if r.simulation == nil {
		return out
	}
	add := func(err error, format string, args ...any) {
		o := Suggestion{Line: fmt.Sprintf(format, args...), Legal: err == nil}
		if err != nil {
			o.Reason = err.Error()
		}
		out = append(out, o)
	}
	for _, id := range r.simulation.Brokers() {
		add(r.simulation.CanStart(id), "broker start %d", id)
		for _, name := range []string{"stop", "kill", "crash"} {
			add(r.simulation.CanStop(id), "broker %s %d", name, id)
		}
		add(r.CanBounce(id), "broker bounce %d", id)
		add(r.simulation.CanPause(id), "broker pause %d", id)
		add(r.simulation.CanResume(id), "broker resume %d", id)
		thread := id.String() + ".controller"
		add(r.canHold(thread), "hold %s", thread)
		add(r.simulation.CanRelease(thread), "release %s", thread)
	}
	add(r.canDeleteController(), "zk delete /controller")
	for _, name := range env.Guards() {
		for _, word := range []string{"on", "off"} {
			var err error
			if r.simulation.GuardEnabled(name) == (word == "on") {
				err = fmt.Errorf("guard %s is already %s", name, word)
			}
			add(err, "guard.%s %s", name, word)
		}
	}
	return out
}

// canHold rejects a thread that is already held. The command would succeed but have no effect.
func (r *Run) canHold(thread string) error {
	if r.simulation.CanRelease(thread) == nil {
		return fmt.Errorf("%s is already held; release it first", thread)
	}
	return nil
}

// canDeleteController rejects deleting a missing /controller, which would only return NONODE.
func (r *Run) canDeleteController() error {
	if r.recorder != nil && !state.Znodes.Has(r.Doc(), zkdata.ControllerPath) {
		return errors.New("/controller does not exist")
	}
	return nil
}

// suggestionsFor returns the scheduler commands for a pending action, in the order deliver, hold,
// delay, drop, duplicate.
func suggestionsFor(p PendingAction) []Suggestion {
	id := script.QuoteWord(p.ID)
	out := []Suggestion{
		{Line: "deliver " + id, Legal: true},
		{Line: "hold " + id, Legal: true},
		{Line: "delay " + id + " 1s", Legal: true},
	}
	drop := Suggestion{Line: "drop " + id, Legal: p.Droppable}
	if !drop.Legal {
		drop.Reason = "only ZooKeeper responses and requests between processes can be dropped"
	}
	duplicate := Suggestion{Line: "duplicate " + id, Legal: p.Kind == sim.ControlRequest}
	if !duplicate.Legal {
		duplicate.Reason = "only requests between processes can be duplicated"
	}
	return append(out, drop, duplicate)
}
