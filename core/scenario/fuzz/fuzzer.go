package fuzz

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file runs random scripts on the simulated cluster and reports invariant violations.

// Fuzzer runs random scripts and checks the invariants after every trace event. It is safe for concurrent use.
type Fuzzer struct {
	Generator
	NewStore func() zk.Store // returns an empty store for each run
}

// Result is the verdict on a script.
type Result struct {
	Seed       uint64
	Script     string
	Violations []string // in order: invariant names, Livelock or "panic: ..."
	FirstEvent string   // text of the trace event with the first violation
	// Unexplained counts the incidents that have no known cause. That is no failure: where faults overlap,
	// package incident would rather say nothing than guess. Only Try sets it.
	Unexplained int
	Coverage    Coverage
}

// Violations that the fuzzer reports in addition to the invariants.
const (
	Livelock = "livelock" // the simulation never became idle
	Panicked = "panic"
)

// Invariant returns the name of the first violated invariant, without its partition or path, or "".
func (r Result) Invariant() string {
	if len(r.Violations) == 0 {
		return ""
	}
	return invariantName(r.Violations[0])
}

// Reproducer returns a script that shows the violations when it is run on its own, and then ends.
func (r Result) Reproducer() string {
	if start, ok := strings.CutSuffix(r.Script, "until idle\n"); ok && slices.Contains(r.Violations, Livelock) {
		return start + "wait 200ms # it never becomes idle\n"
	}
	isLiveness := func(name string) bool { return slices.Contains(sim.LivenessProperties(), invariantName(name)) }
	if slices.ContainsFunc(r.Violations, isLiveness) {
		return r.Script + "check recovery\n"
	}
	return r.Script
}

// Try generates the script for a seed and checks it in the same run. It returns an error if the script is invalid.
func (f Fuzzer) Try(seed uint64) (Result, error) {
	b, err := newBuilder(seed, scenario.Options{Store: f.NewStore(), Record: true})
	if err != nil {
		return Result{}, err
	}
	defer b.run.Close()
	result, err := check(b.run, func() error {
		f.build(b)
		return b.err
	})
	result.Seed, result.Script = seed, b.text.String()
	if err != nil {
		return result, fmt.Errorf("seed %d: generated an invalid script: %w", seed, err)
	}
	if len(result.Violations) == 0 {
		for _, found := range incident.Find(b.run.Trace()) {
			if !found.Cause.IsKnown() {
				result.Unexplained++
			}
		}
	}
	return result, nil
}

// Check runs a script. It returns an error if the script does not parse or a command fails.
func (f Fuzzer) Check(script string, seed uint64) (Result, error) {
	run, err := scenario.Start(scenario.Inputs{Name: "fuzz", Script: script, Seed: seed},
		scenario.Options{Store: f.NewStore(), Record: true, MaxActions: livelockLimit})
	if err != nil {
		return Result{}, err
	}
	defer run.Close()
	result, err := check(run, run.Finish)
	result.Seed, result.Script = seed, script
	return result, err
}

// Shrink returns the result for a minimal part of a failing script that violates the same invariant. It keeps
// the switches, because without a fix the script could fail for another reason.
func (f Fuzzer) Shrink(failed Result) Result {
	smallest := failed
	isSame := func(name string) bool { return invariantName(name) == failed.Invariant() }
	shrink := newShrinker(failed.Script, func(candidate string) bool {
		if slices.ContainsFunc(f.Switches, func(line string) bool { return !strings.Contains(candidate, line+"\n") }) {
			return false
		}
		result, err := f.Check(candidate, failed.Seed)
		if err != nil || !slices.ContainsFunc(result.Violations, isSame) {
			return false
		}
		smallest = result
		return true
	})
	shrink.removeChunks()
	shrink.removePairs()
	shrink.removeClusterOptions()
	return smallest
}

// check calls execute to run a script, adds the liveness checks, and collects the violations.
func check(run *scenario.Run, execute func() error) (result Result, err error) {
	defer func() {
		if p := recover(); p != nil {
			result.Violations = append(result.Violations, fmt.Sprintf("%s: %v", Panicked, p))
		}
	}()
	if err = execute(); err == nil && run.Simulation() != nil && run.Simulation().Settled() {
		err = run.CheckLiveness()
	}
	recorded := run.Trace()
	result.Coverage = coverageOf(recorded)
	for _, event := range recorded.Events {
		for _, name := range event.Violations {
			if len(result.Violations) == 0 {
				result.FirstEvent = recorded.Text(event)
			}
			if !slices.Contains(result.Violations, name) {
				result.Violations = append(result.Violations, name)
			}
		}
	}
	if _, isEndless := errors.AsType[sim.ActionLimitError](err); !isEndless {
		return result, err
	}
	if isInLivelock(run.Simulation()) {
		result.Violations = append(result.Violations, Livelock)
	}
	return result, nil
}

// isInLivelock reports whether a simulation that has run for too long goes on without anything to keep it busy.
// Retries against a held thread, and those of producers, are expected.
func isInLivelock(simulation *sim.Simulation) bool {
	var err error
	for _, target := range simulation.Held() {
		err = errors.Join(err, simulation.Release(target))
	}
	for _, name := range simulation.Producers() {
		err = errors.Join(err, simulation.StopProducer(name))
	}
	return err != nil || simulation.RunToIdle(livelockLimit, nil) != nil
}

// invariantName strips the partition or path from a violation such as "leader-role-applied t-0".
func invariantName(name string) string {
	kind, _, _ := strings.Cut(name, " ")
	return kind
}
