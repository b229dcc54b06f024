package exercise

import (
	"iter"
	"slices"

	"controllerscope/core/course/program"
	"controllerscope/core/course/query"
	"controllerscope/core/scenario"
)

// This file runs a student's function through the scenarios of a programming task. A Suite and its
// Outcome are plain data, so that another process can do this.

// Suite is a function and the scenarios that test it.
type Suite struct {
	Function, Code string
	Scenarios      []Scenario
}

// Scenario is one variant of a case, in which the function replaces Kafka's rule after the setup.
type Scenario struct {
	Inputs scenario.Inputs
	Goals  []Goal
}

// Outcome is the result of running a Suite. It has either an Error, or Failures and an Example.
type Outcome struct {
	Error *program.Error
	// Failures has the shortest trial that misses each goal, by ID. Length is counted in trace events.
	Failures map[string]Trial
	// Example is the first scenario.
	Example Trial
}

// Values of program.Error.Kind for failures that package program cannot detect.
const (
	Stuck       = "stuck"   // the function's answers make a scenario's script impossible or endless
	OutOfMemory = "memory"  // reported by a Tester
	OutOfTime   = "timeout" // reported by a Tester
	Crashed     = "crash"   // reported by a Tester
)

// Tester runs a Suite in a process that it can kill. An error means that it could not be run at all.
type Tester func(Suite) (Outcome, error)

// Trial is the run of one scenario, up to the event that decides a goal.
type Trial struct {
	Scenario int // index in Suite.Scenarios
	Event    int
	// Replay has the function's answers in place of its code, so it is safe to run anywhere.
	Replay scenario.Inputs
	Calls  []Call
}

// Run runs the suite in this process, which untrusted code can exhaust; see package program. An error
// is a bug in the exercise.
func (s Suite) Run() (Outcome, error) {
	function, mistake := program.Compile(s.Function, s.Code)
	if mistake != nil {
		return Outcome{Error: mistake}, nil
	}
	outcome := Outcome{Failures: map[string]Trial{}}
	for i, test := range s.Scenarios {
		r, replay, calls, err := test.play(function)
		switch {
		case err != nil:
			return Outcome{}, err
		case function.Err() != nil:
			return Outcome{Error: function.Err()}, nil
		case r.problem != nil:
			return Outcome{Error: &program.Error{Kind: Stuck, Detail: r.problem.Detail}}, nil
		}
		if i == 0 {
			outcome.Example = Trial{i, r.query.Last(), replay, callsUpTo(calls, r.query.Last(), nil)}
		}
		for _, goal := range test.Goals {
			event, met := r.checkGoal(goal)
			// A forbidden event follows the answer that causes it. Otherwise, things go wrong at the first
			// bad answer, although only the end shows it.
			order := slices.Backward[[]Call]
			if goal.Never == "" {
				event, order = r.query.Last(), slices.All[[]Call]
			}
			if shortest, failed := outcome.Failures[goal.ID]; !met && (!failed || event < shortest.Event) {
				outcome.Failures[goal.ID] = Trial{i, event, replay, callsUpTo(calls, event, order)}
			}
		}
	}
	return outcome, nil
}

// callsUpTo returns the calls that precede an event. Of the suspects, it keeps the first in the given
// order, or none if that is nil.
func callsUpTo(all []Call, event int, order func([]Call) iter.Seq2[int, Call]) []Call {
	calls := slices.DeleteFunc(slices.Clone(all), func(c Call) bool { return c.Event > event })
	suspect := -1
	if order != nil {
		for i, c := range order(calls) {
			if c.IsSuspect {
				suspect = i
				break
			}
		}
	}
	for i := range calls {
		calls[i].IsSuspect = i == suspect
	}
	return calls
}

// play runs the scenario to its end. It returns the closed run, and the inputs that replay it.
func (s Scenario) play(function *program.Program) (r *run, replay scenario.Inputs, calls []Call, err error) {
	r = &run{begin: -1}
	var previous program.Call
	function.OnCall = func(call program.Call) {
		if call != previous { // several brokers often ask the same question
			calls = append(calls, Call{
				Text: call.Text, Result: call.Result, Output: call.Output, Event: r.simulation.EventCount(),
				IsSuspect: call.DiffersFromKafka,
			})
		}
		previous = call
	}
	if r.simulation, err = startSimulation(s.Inputs); err != nil {
		return nil, replay, nil, err
	}
	defer r.close()
	answers := r.simulation.UseRules(function.Rules())
	if err := r.simulation.Finish(); err != nil {
		r.problem = &Problem{Kind: Stuck, Detail: scriptErrorDetail(err)}
	}
	r.query = query.New(r.simulation.Trace())
	replay = s.Inputs
	replay.Setup = joinScripts(replay.Setup, answers())
	return r, replay, calls, nil
}
