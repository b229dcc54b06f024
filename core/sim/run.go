package sim

import "fmt"

// Run loops that drive a simulation until it is idle or a given time has passed.

// Idle reports whether only blocked actions and background timers remain. Background timers are
// periodic tasks and retries that could go on forever.
func (sim *Simulation) Idle() bool {
	if sim.peek() == nil {
		return true
	}
	for _, action := range sim.queue {
		if !action.done && !action.background && !sim.blocked(action) {
			return false
		}
	}
	return true
}

// DefaultActionLimit is the number of actions after which a run is assumed to be in a livelock.
const DefaultActionLimit = 20_000_000

// ActionLimitError reports that a run reached its action limit before it finished.
type ActionLimitError struct{ Limit int }

func (e ActionLimitError) Error() string {
	return fmt.Sprintf("the simulation did not become idle within %d actions: "+
		"it is in a livelock, or the limit is too low", e.Limit)
}

// RunToIdle runs actions until the simulation is idle or the optional stop function returns true.
// It returns an ActionLimitError after limit actions (0 means DefaultActionLimit), or the store's
// error if the store fails.
func (sim *Simulation) RunToIdle(limit int, stop func() bool) error {
	if limit == 0 {
		limit = DefaultActionLimit
	}
	for n := 0; ; n++ {
		if sim.err != nil {
			return sim.err
		}
		if stop != nil && stop() || sim.Idle() {
			return nil
		}
		if n == limit {
			return ActionLimitError{limit}
		}
		sim.Next()
	}
}

// Advance moves virtual time forward by ms milliseconds, running every action that becomes due.
func (sim *Simulation) Advance(ms int64) error { return sim.advance(ms, 0, nil) }

// advance implements Advance, with limit and stop as in RunToIdle.
func (sim *Simulation) advance(ms int64, limit int, stop func() bool) error {
	if limit == 0 {
		limit = DefaultActionLimit
	}
	until := sim.now + ms
	for n := 0; ; n++ {
		if sim.err != nil {
			return sim.err
		}
		if stop != nil && stop() {
			return nil
		}
		action := sim.peek()
		if action == nil || action.Due > until {
			break
		}
		if n == limit {
			return ActionLimitError{n}
		}
		sim.execute(action)
	}
	sim.now = until
	return nil
}
