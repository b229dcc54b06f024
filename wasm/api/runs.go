package api

import (
	"errors"
	"fmt"
	"reflect"

	"controllerscope/core/dump"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file implements the API methods that simulate a script ("load"), continue the simulation
// differently from one of its events ("act") and return the resulting events ("trace").

var errNoRun = errors.New("no run is loaded; load one first")

func (a *API) load(request loadRequest) (any, error) {
	inputs, err := request.inputs()
	if err != nil {
		return nil, err
	}
	if inputs.Props != nil { // they come from a real cluster
		settings, _, _ := scenario.Inputs{Props: inputs.Props}.Redacted(&a.secrets) // only a script can be refused
		inputs.Props = settings.Props
	}
	return a.loadInputs(inputs, request.OmitTrace)
}

func (a *API) loadInputs(inputs scenario.Inputs, omitTrace bool) (loadResponse, error) {
	if err := checkInputs(inputs); err != nil {
		return loadResponse{}, err
	}
	a.secrets.Reserve(inputs.Setup + inputs.Script)
	if a.current == nil || !reflect.DeepEqual(a.current.Inputs(), inputs) {
		run, err := a.execute(inputs)
		if err != nil {
			return loadResponse{}, err
		}
		discard(&a.previous)
		closeRun(a.setCurrent(run))
	}
	response := loadResponse{runResponse: a.newRunResponse(a.current)}
	if !omitTrace {
		response.Trace = a.current.Trace().JSONValue()
	}
	return response, nil
}

func (r loadRequest) inputs() (scenario.Inputs, error) {
	inputs := scenario.Inputs{Name: "script", Setup: r.Setup, Script: r.Script, Seed: r.Seed, Props: r.Props}
	if r.Tree == "" {
		return inputs, nil
	}
	cluster, err := dump.Read("tree", r.Tree, "")
	inputs.Tree = cluster.Tree.String()
	return inputs, err
}

func (a *API) act(request actRequest) (any, error) {
	if err := checkSize(request.Command); err != nil {
		return nil, err
	}
	run, err := a.runAt(request.Base)
	if err != nil {
		return nil, err
	}
	a.lastRun, a.lastInputs = run, run.Inputs()
	commandEvent, skipped := run.EventCount(), run.Err() != nil
	a.secrets.Reserve(request.Command)
	if err := run.Append(request.Command); err != nil && !isScriptFailure(err) {
		return nil, err
	}
	if replaced := a.setCurrent(run); replaced != nil {
		closeRun(a.previous)
		a.previous = replaced
	}
	if a.previous != nil && run.EventCount()-trace.SharedEvents(run.Trace(), a.previous.Trace()) > maxBranchEvents {
		discard(&a.previous)
	}
	return actResponse{a.newRunResponse(run), commandEvent, skipped}, nil
}

func (a *API) trace(request traceRequest) (any, error) {
	if a.current == nil {
		return nil, errNoRun
	}
	if count := a.current.EventCount(); request.After < -1 || request.After >= count {
		return nil, fmt.Errorf("no trace event %d; the run has %d", request.After, count)
	}
	return a.current.Trace().TailJSONValue(request.After+1, a.current.Hash()), nil
}

func (a *API) newRunResponse(run *scenario.Run) runResponse {
	response := runResponse{Inputs: run.Inputs(), EventCount: run.EventCount()}
	response.Inputs.Name = "" // load does not accept a name
	response.Idle = run.Simulation() == nil || !run.Simulation().Busy()
	if failure := run.Err(); failure != nil {
		response.Failure, response.Full = locale.Describe(failure, a.language), isFull(failure)
	}
	return response
}

// runAt returns an open run that matches the current run and has stopped after the given event. The reader
// takes over there, so any staging has ended.
func (a *API) runAt(index int) (*scenario.Run, error) {
	switch {
	case a.current == nil:
		return nil, errNoRun
	case index == a.current.EventCount()-1 && !isStaged(a.current) &&
		(a.current.Err() == nil || isFull(a.current.Err())):
		return a.current, nil
	case a.replay != nil && a.replayIndex == index:
		return a.replay, nil
	}
	inputs, err := a.current.At(index)
	if err != nil {
		return nil, err
	}
	run, err := a.execute(inputs)
	if err != nil {
		return nil, err
	}
	closeRun(a.replay)
	a.replay, a.replayIndex = run, index
	if isStaged(run) && run.Err() == nil {
		return run, run.Append("unstage")
	}
	return run, nil
}

func isStaged(run *scenario.Run) bool { return run.Simulation() != nil && run.Simulation().IsStaged() }

// execute runs a script and leaves the run open. A script failure, such as an unmet expectation or too many
// events, is not an error here, because the user needs the trace to see what went wrong.
func (a *API) execute(inputs scenario.Inputs) (*scenario.Run, error) {
	run := a.takeRun(inputs)
	if run == nil {
		discard(&a.spare) // it is too far ahead, or belongs to another cluster
		var err error
		if run, err = a.start(inputs); err != nil {
			return nil, err
		}
	}
	a.lastRun, a.lastInputs = run, inputs
	err := run.Finish()
	if err == nil || isScriptFailure(err) {
		return run, nil
	}
	closeRun(run)
	if errors.Is(err, scenario.ErrStartAfresh) {
		return a.execute(inputs) // with one open run less
	}
	return nil, err
}

// start returns a new run that has executed only its setup.
func (a *API) start(inputs scenario.Inputs) (*scenario.Run, error) {
	a.lastRun, a.lastInputs = nil, inputs
	options := scenario.Options{Store: a.newStore(), Record: true, MaxEvents: a.maxEvents}
	if a.current != nil {
		options.Earlier = a.current.Trace()
	}
	return scenario.Start(inputs, options)
}

// setCurrent makes run the current run, and closes any other replay. It returns the run that it has replaced, if
// any, which is still open.
func (a *API) setCurrent(run *scenario.Run) (replaced *scenario.Run) {
	if a.replay != run {
		closeRun(a.replay)
	}
	a.replay = nil
	if run == a.current {
		return nil
	}
	if a.presented != nil && !a.presented.rewind(run.Trace()) {
		a.presented = nil
	}
	replaced, a.current = a.current, run
	return replaced
}

func closeRun(run *scenario.Run) {
	if run != nil {
		_ = run.Close() // cannot fail on the emulator
	}
}

func isScriptFailure(err error) bool {
	_, ok := errors.AsType[*scenario.Failure](err)
	return ok || isFull(err)
}
