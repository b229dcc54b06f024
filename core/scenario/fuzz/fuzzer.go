package fuzz

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file runs random scripts on the simulated cluster, reports invariant violations, and tells
// known Kafka defects from new findings.

// Fuzzer runs random scripts and checks the invariants after every trace event.
type Fuzzer struct {
	Generator
	NewStore func() zk.Store // returns an empty store for each run
	// OnUnexplained, if set, is called for each incident of a generated script that has no known cause. That
	// is no failure: where faults overlap, package incident would rather say nothing than guess.
	OnUnexplained func(incident.Incident)
}

// Finding is a generated script that caused a violation.
type Finding struct {
	Seed       uint64
	Script     string   // as generated
	Shrunk     string   // the minimized script, which the following fields describe
	Violations []string // violations in order: invariant names, Livelock or "panic: ..."
	FirstEvent string   // text of the trace event with the first violation
	Known      *Defect  // the Kafka defect that explains all violations, if any
}

// Violations that the fuzzer reports in addition to the invariants.
const (
	Livelock = "livelock" // the simulation never became idle
	Panicked = "panic"
)

// Try generates and runs the script for a seed. It returns nil if there was no violation.
func (f Fuzzer) Try(seed uint64) (*Finding, error) {
	text, err := f.generate(seed)
	if err != nil && text == "" {
		return nil, err
	}
	first := f.check(text, seed)
	if first.err != nil {
		return nil, fmt.Errorf("seed %d: generated an invalid script: %w", seed, first.err)
	}
	if f.OnUnexplained != nil && first.trace != nil {
		for _, found := range incident.Find(first.trace) {
			if !found.Cause.IsKnown() && found.Kind != incident.Malfunction { // which is a violation already
				f.OnUnexplained(found)
			}
		}
	}
	if len(first.violations) == 0 {
		return nil, nil
	}
	sameInvariant := func(name string) bool {
		return invariantName(name) == invariantName(first.violations[0])
	}
	shrink := newShrinker(text, func(candidate string) bool {
		v := f.check(candidate, seed)
		return v.err == nil && slices.ContainsFunc(v.violations, sameInvariant)
	})
	shrink.removeChunks()
	shrink.removePairs()
	shrunk := shrink.script()
	last := f.check(shrunk, seed)
	return &Finding{
		Seed:       seed,
		Script:     text,
		Shrunk:     shrunk,
		Violations: last.violations,
		FirstEvent: last.firstEvent,
		Known:      f.knownDefect(shrunk, seed, last),
	}, nil
}

// Violations runs a script and returns its violations in order of occurrence. It returns an error
// if the script does not parse or a command fails.
func (f Fuzzer) Violations(script string, seed uint64) ([]string, error) {
	v := f.check(script, seed)
	return v.violations, v.err
}

// generate calls Script and converts a panic into an error.
func (f Fuzzer) generate(seed uint64) (text string, err error) {
	defer func() {
		if r := recover(); r != nil {
			err = fmt.Errorf("seed %d: %s while generating the script: %v", seed, Panicked, r)
		}
	}()
	return f.Script(seed, f.NewStore())
}

// verdict is the result of checking one script.
type verdict struct {
	trace      *trace.Trace // nil after a panic
	violations []string
	firstEvent string
	lostReply  bool      // whether the response to a partition state write was lost
	suspects   []*Defect // defects whose symptom appeared in the trace
	err        error     // set if the script is invalid
}

// check runs a script, followed by the liveness checks, and collects the violations.
func (f Fuzzer) check(text string, seed uint64) (v verdict) {
	defer func() {
		if p := recover(); p != nil {
			v.violations = append(v.violations, fmt.Sprintf("%s: %v", Panicked, p))
		}
	}()
	r, err := scenario.Start(scenario.Inputs{Name: "fuzz", Script: text, Seed: seed},
		scenario.Options{Store: f.NewStore(), Record: true, MaxActions: livelockLimit})
	if err != nil {
		return verdict{err: err}
	}
	defer r.Close()
	err = r.Finish()
	if err == nil && r.Simulation() != nil && r.Simulation().Settled() {
		err = r.CheckLiveness()
	}
	v.trace = r.Trace()
	for _, event := range v.trace.Events {
		v.observe(v.trace, event)
	}
	var limitErr sim.ActionLimitError
	switch {
	case errors.As(err, &limitErr):
		// Endless retries against a held thread are expected and are not a livelock.
		if len(r.Simulation().Held()) == 0 {
			v.violations = append(v.violations, Livelock)
		}
	case err != nil:
		v.err = err
	}
	return v
}

// observe records the violations and defect symptoms in a trace event.
func (v *verdict) observe(tr *trace.Trace, event *trace.Event) {
	if events.Is[events.ZkResponseLost](event.Data) && strings.HasSuffix(event.Entity, "/state") {
		v.lostReply = true
	}
	for i := range Defects {
		d := &Defects[i]
		possible := v.lostReply || !d.afterLostReply
		if possible && d.symptom(event) && !slices.Contains(v.suspects, d) {
			v.suspects = append(v.suspects, d)
		}
	}
	for _, name := range event.Violations {
		if len(v.violations) == 0 {
			v.firstEvent = tr.Text(event)
		}
		if !slices.Contains(v.violations, name) {
			v.violations = append(v.violations, name)
		}
	}
}

// knownDefect returns the first suspected defect that explains every violation in v, or nil. v is the
// verdict for the script and seed.
func (f Fuzzer) knownDefect(script string, seed uint64, v verdict) *Defect {
	for i := range Defects {
		d := &Defects[i]
		if !slices.Contains(v.suspects, d) ||
			slices.ContainsFunc(v.violations, func(name string) bool { return !d.CanCause(name) }) {
			continue
		}
		if !d.confirmWithFix {
			return d
		}
		if fixed := f.check(d.WithFix(script), seed); fixed.err == nil && len(fixed.violations) == 0 {
			return d
		}
	}
	return nil
}

// invariantName strips the partition or path from a violation such as "leader-role-applied t-0".
func invariantName(name string) string {
	kind, _, _ := strings.Cut(name, " ")
	return kind
}
