package exercise

import (
	"fmt"
	"slices"

	"controllerscope/core/course/modelcheck"
	"controllerscope/core/course/program"
	"controllerscope/core/course/query"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
)

// This file checks a student's function and reproduces its failures in a cluster. A Suite and its
// Outcome are plain data, so that another process can do this.

// Suite is a function to test. Nothing in it depends on the student's variant.
type Suite struct {
	Function, Code string
	// Stage, if not 0, is a stage of the election project, which takes the place of Function.
	Stage int
	// Progress, if not nil, is told how many states of that stage have been explored.
	Progress func(states int) `json:"-"`
}

// Outcome is the result of running a Suite.
type Outcome struct {
	// Error is what ended the check early. Failures then has only those that were found before.
	Error *program.Error
	// Calls is the number of calls that were checked.
	Calls int
	// Failures has an entry for each requirement that the function breaks, by ID.
	Failures map[string]Failure
	// Example shows a function that has passed at work.
	Example *Trial
	// Election is the verdict on a stage. Of the other fields, a stage sets only Error.
	Election modelcheck.Result
}

// Values of program.Error.Kind for failures that package program cannot detect.
const (
	OutOfMemory = "memory"  // reported by a Tester
	OutOfTime   = "timeout" // reported by a Tester
	Crashed     = "crash"   // reported by a Tester
)

// The limits of a Tester, which are the same on the page and on the command line. They only catch what the
// counted limits of packages program and modelcheck cannot, such as a huge list or a slow built-in function.
const (
	// StallLimitMS is the time that a suite may run without calling Suite.Progress. Even a search that takes
	// minutes on a busy machine calls it far more often.
	StallLimitMS = 30_000
	// TimeLimitMS is the time that a suite may run in all.
	TimeLimitMS = 10 * 60_000
	// MemoryLimit is in bytes.
	MemoryLimit = 768 << 20
	// SoftMemoryLimit, in bytes, is where the garbage collector has to run, so that garbage does not count. It
	// must be well above what the largest search needs, or the collector falls behind.
	SoftMemoryLimit = 512 << 20
)

// isInterruption reports whether an error may be due to the machine instead of the code.
func isInterruption(err *program.Error) bool {
	return err != nil && (err.Kind == OutOfTime || err.Kind == Crashed)
}

// Tester runs a Suite in a process that it can kill. An error means that it could not be run at all.
type Tester func(Suite) (Outcome, error)

// Failure is the smallest call that breaks a requirement.
type Failure struct {
	Call program.Call
	// Trial is a run in which the function breaks the same requirement, or nil if none was found.
	Trial *Trial
}

// Trial is the run of a scenario. It illustrates the outcome, and has no effect on the score.
type Trial struct {
	// Replay has the function's answers in place of its code, so it is safe to run anywhere.
	Replay scenario.Inputs
	Show   diagram.Show
	// Story says what the script does, and Harms what was observed at its end.
	Story, Harms []program.Sentence
	// Calls ends with the first call that breaks the requirement, if there is one.
	Calls []Call
}

// Run runs the suite in this process, which untrusted code can exhaust; see package program. An error
// is a bug in the exercise.
func (s Suite) Run() (Outcome, error) {
	if s.Stage != 0 {
		return s.checkElection(), nil
	}
	if !slices.Contains(program.Functions(), s.Function) {
		return Outcome{}, fmt.Errorf("unknown function %q", s.Function)
	}
	function, mistake := program.Compile(s.Function, s.Code)
	if mistake != nil {
		return Outcome{Error: mistake}, nil
	}
	verdict := function.Check()
	outcome := Outcome{Error: function.Err(), Calls: verdict.Calls, Failures: map[string]Failure{}}
	for _, requirement := range program.Requirements(s.Function) {
		if violation, found := verdict.Violations[requirement]; found {
			outcome.Failures[requirement] = Failure{violation.Call, s.reproduce(violation, requirement)}
		}
	}
	if outcome.Error == nil && len(outcome.Failures) == 0 {
		outcome.Example, _ = s.play(program.Example(s.Function), "")
	}
	return outcome, nil
}

// reproduce returns the first of a violation's scenarios in which the requirement is broken, or nil.
func (s Suite) reproduce(violation program.Violation, requirement string) *Trial {
	for _, candidate := range violation.Scenarios {
		if trial, isBroken := s.play(candidate, requirement); isBroken {
			return trial
		}
	}
	return nil
}

// play runs a scenario and reports whether an answer in it breaks the requirement. It returns nil if the
// scenario exceeds the simulation's limits, or if the function keeps it from finishing.
func (s Suite) play(plan program.Scenario, requirement string) (trial *Trial, isBroken bool) {
	inputs := scenario.Inputs{Setup: plan.Setup, Script: plan.Script, Seed: 1}
	simulation, err := startSimulation(inputs)
	if err != nil {
		return nil, false
	}
	defer simulation.Close()
	trial = &Trial{Replay: inputs, Show: plan.Show, Story: plan.Story}
	function, _ := program.Compile(s.Function, s.Code) // again, because a failed call disables a program
	function.OnCall = func(call program.Call) {
		if !isBroken {
			isBroken = slices.Contains(call.Broken, requirement)
			trial.Calls = append(trial.Calls, Call{
				Text: call.Text, Result: call.Result, Output: call.Output, Event: simulation.EventCount(),
				IsSuspect: isBroken,
			})
		}
	}
	answers := simulation.UseRules(function.Rules())
	if simulation.Finish() != nil || function.Err() != nil {
		return nil, false
	}
	trial.Replay.Setup += answers()
	final := query.New(simulation.Trace())
	for _, harm := range plan.Harms {
		if final.Holds(harm.Condition, final.Last()) {
			trial.Harms = append(trial.Harms, harm.Sentence)
		}
	}
	return trial, isBroken
}
