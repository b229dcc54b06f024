package api

// This file keeps a replay from growing with the session. It goes on from an open run instead of from nothing, and
// the API method "prepare" gets one ready. scenario.Run.Continue decides which run can be used.

import (
	"cmp"
	"slices"

	"controllerscope/core/scenario"
)

const (
	// sliceEvents is how many events one call of prepare simulates. They take about 20 ms in a browser.
	sliceEvents = 200
	// maxSliceEvents limits a slice that has to run a line whole. A longer one would stall playback, so the spare
	// stays before that line.
	maxSliceEvents = 2000
)

func (a *API) prepare(request prepareRequest) (any, error) {
	if a.current == nil {
		return nil, errNoRun
	}
	done, err := a.advanceSpare(request.At)
	if done && a.Idle != nil {
		a.Idle()
	}
	return prepareResponse{Done: done}, err
}

// advanceSpare brings the spare one slice closer to an event of the current run, and reports whether it is as close
// as it can get.
func (a *API) advanceSpare(event int) (done bool, err error) {
	// At the last event, the spare would finish a line that a command at that event must interrupt.
	goal := min(event, a.current.EventCount()-2)
	if goal >= 0 {
		goal, _ = a.current.ResumePoints(goal)
	}
	if goal < 0 {
		return true, nil
	}
	spare, reached := a.spare, 0
	if spare != nil {
		reached = spare.EventCount()
	}
	_, next := a.current.ResumePoints(min(reached+sliceEvents, goal))
	if next-reached > maxSliceEvents {
		return true, nil
	}
	a.spare = nil
	inputs, err := a.current.At(next)
	if err != nil || spare != nil && !spare.Continue(inputs, a.current.Trace()) {
		closeRun(spare) // it has gone too far or another way, so the next slice starts over
		return false, err
	}
	if spare == nil {
		if spare, err = a.start(inputs); err != nil {
			return false, err
		}
	}
	a.lastRun = spare
	err = spare.Finish()
	a.lastRun, a.lastInputs = a.current, a.current.Inputs()
	if err != nil {
		closeRun(spare)
		return false, err
	}
	a.spare = spare
	return next == goal, nil
}

// takeRun gives the inputs to the most advanced open run that can go on with them, and returns it, or else nil.
func (a *API) takeRun(inputs scenario.Inputs) *scenario.Run {
	open := []**scenario.Run{&a.previous, &a.replay, &a.spare}
	open = slices.DeleteFunc(open, func(field **scenario.Run) bool { return *field == nil })
	slices.SortFunc(open, func(x, y **scenario.Run) int { return cmp.Compare((*y).EventCount(), (*x).EventCount()) })
	for _, field := range open {
		if run := *field; run.Continue(inputs, a.current.Trace()) {
			*field = nil
			return run
		}
	}
	return nil
}

// discard closes the run in a field of the API, if there is one.
func discard(field **scenario.Run) {
	closeRun(*field)
	*field = nil
}
