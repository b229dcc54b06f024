package sim

// This file implements staging: holds that only set the pace of a lesson or pick the winner of a race. They are
// not part of the story, so the state document omits them, and nothing can blame or mention them.

import (
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
)

// Stage is like Hold, for staging. Its event takes the place of Hold's, so the other events keep their indexes.
func (sim *Simulation) Stage(target string) error {
	name, err := sim.resolveHoldTarget(target)
	if err != nil {
		return err
	}
	if !sim.held[name] {
		sim.held[name], sim.staged[name] = true, true
	}
	sim.traceStaging(name, func() {})
	return nil
}

// traceStaging records that staging has begun or ended, and runs f as its consequence.
func (sim *Simulation) traceStaging(name string, f func()) {
	changed := events.StagingChanged{Name: name, Held: sim.held[name]}
	sim.command(env.TraceEvent{Data: changed, Entity: name, Thread: "world"}, f)
}

// IsStaged reports whether any staging is in effect.
func (sim *Simulation) IsStaged() bool { return len(sim.staged) > 0 }

// Unstage ends all staging. It emits no event, so that whatever follows reads as if there had been none.
func (sim *Simulation) Unstage() {
	for name := range sim.staged { // order is irrelevant
		delete(sim.held, name)
	}
	clear(sim.staged)
	sim.lastChangeMS = sim.now
	sim.withContext(&causalContext{}, sim.unblock)
}
