package sim

import "slices"

// Run loops that drive a simulation until it is idle or a given time has passed.

// catchUpMS is how long producers get to react to a change: a few of their retries.
const catchUpMS = 300

// Idle reports whether only blocked actions and background work remain. Background work could go on
// forever: periodic tasks, retries, and the writes of a steady producer once it has had time to react
// to the last change. A producer that has been stopped is waited for, since all its records end in time.
func (sim *Simulation) Idle() bool {
	sim.peek() // it sets aside the actions that cannot run
	return !sim.Busy()
}

// Busy is the opposite of Idle, but leaves the queue as it is, so that asking cannot change a run.
func (sim *Simulation) Busy() bool { return sim.hasWork(true) }

// Quiet reports whether the simulation is idle, or would be but for requests that get no response and
// will be sent again. A leader that cannot reach the controller keeps it from being idle for ten minutes.
func (sim *Simulation) Quiet() bool { return !sim.hasWork(false) }

func (sim *Simulation) hasWork(countsRetries bool) bool {
	canRun := func(action *Action) bool { return !action.done && !sim.blocked(action) }
	if !slices.ContainsFunc(sim.queue, canRun) {
		return false
	}
	isRecent := func(action *Action) bool { return action.Due <= sim.lastChangeMS+catchUpMS && canRun(action) }
	producing, recent := false, len(sim.applications) > 0 && slices.ContainsFunc(sim.queue, isRecent)
	for _, app := range sim.applications { // order is irrelevant
		if app.isWaiting() && (recent || app.stopTick == nil) {
			return true
		}
		producing = producing || app.stopTick != nil
	}
	return slices.ContainsFunc(sim.queue, func(action *Action) bool {
		steady := producing && !recent && action.carriesRecords()
		return !action.background && !steady && (countsRetries || !action.awaitsRetry) && canRun(action)
	})
}

// recordIdle notes in the trace whether the latest action or command has left the simulation idle.
func (sim *Simulation) recordIdle() {
	if sim.tracing() {
		quiet := sim.Quiet()
		idle := quiet && !sim.Busy()
		sim.config.Recorder.SetIdle(idle, quiet && !idle)
	}
}

// RunToIdle runs actions until the simulation is idle or the optional stop function returns true.
// It returns an ActionLimitError after limit actions (0 means DefaultActionLimit), or the error
// that has stopped the simulation.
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
			return ActionLimitError{Limit: limit, IsBusy: true}
		}
		sim.Next()
	}
}

// Advance moves virtual time forward by ms milliseconds, running every action that becomes due.
func (sim *Simulation) Advance(ms int64) error { return sim.advance(ms, 0, nil) }

// RunWhileProducing is like Advance with limit and stop as in RunToIdle, but it does nothing unless a
// producer is running.
func (sim *Simulation) RunWhileProducing(ms int64, limit int, stop func() bool) error {
	if len(sim.Producers()) == 0 {
		return nil
	}
	return sim.advance(ms, limit, stop)
}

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
			return ActionLimitError{Limit: limit}
		}
		sim.execute(action)
	}
	sim.now = until
	return nil
}
