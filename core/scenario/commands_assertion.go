package scenario

import (
	"cmp"

	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/sim"
)

// This file implements the script commands that check a condition on the simulated cluster.

// assertionCommands are the script commands that check the state document. A false expression ends the
// run with a Failure.
var assertionCommands = []command{
	{
		name:   "expect",
		params: []script.Param{exprParam},
		help:   "Fails unless EXPR is true now.",
		run:    (*Run).expect,
	},
	{
		name:   "never",
		params: []script.Param{exprParam},
		help:   "Fails if EXPR is true now or after any later trace event.",
		run:    (*Run).never,
	},
	{
		name: "check recovery",
		help: "Lets retries finish and, if no fault is in effect, reports as a violation what has not recovered.",
		run:  (*Run).checkRecovery,
	},
}

var errNotRecorded = locale.NewMessage("command.notRecorded")

func (r *Run) expect(line *script.Line) error {
	if r.recorder == nil {
		return errNotRecorded
	}
	if scope := r.Scope(); !line.Expr.True(scope) {
		return r.failure(line, scope.Event, locale.NewMessage("command.expectFailed"))
	}
	return nil
}

// never registers an assertion that onEvent checks after every later trace event.
func (r *Run) never(line *script.Line) error {
	if r.recorder == nil {
		return errNotRecorded
	}
	if line.Expr.True(r.Scope()) {
		return r.failure(line, nil, locale.NewMessage("command.neverAlreadyTrue"))
	}
	r.nevers = append(r.nevers, line)
	return nil
}

func (r *Run) checkRecovery(*script.Line) error {
	if r.recorder == nil {
		return locale.NewMessage("command.recoveryNotRecorded")
	}
	return r.CheckLiveness()
}

// retryGraceMS is the virtual time that CheckLiveness allows for retries. Fetches and ISR proposals
// are retried once a second, and those timers do not keep the simulation from being idle.
const retryGraceMS = 5000

// CheckLiveness lets pending retries complete and, if the cluster is then settled, adds any
// liveness violations to the trace. The run must be recorded and have a simulation.
func (r *Run) CheckLiveness() error {
	if isSettled, err := r.settleAfter(retryGraceMS); !isSettled {
		return err
	}
	r.recorder.AddViolations(sim.CheckLiveness(r.Doc())...)
	server := r.simulation.Server(r.simulation.ActiveController())
	if server == nil {
		return nil
	}
	threshold, isEnabled := server.Controller().RebalanceThreshold()
	if !isEnabled || len(sim.CheckBalance(r.Doc(), threshold)) == 0 {
		return nil
	}
	isSettled, err := r.settleAfter(server.Controller().RebalanceIntervalMS() + retryGraceMS)
	if isSettled {
		r.recorder.AddViolations(sim.CheckBalance(r.Doc(), threshold)...)
	}
	return err
}

// settleAfter lets time pass, runs until idle, and reports whether the cluster is then settled and
// free of faults.
func (r *Run) settleAfter(ms int64) (bool, error) {
	isTooLong := func() bool { return r.checkLength() != nil }
	if err := cmp.Or(r.simulation.Play(ms, true, 0, isTooLong), r.checkLength()); err != nil {
		return false, err
	}
	err := r.runToIdle(nil)
	return err == nil && r.simulation.Settled() && !r.simulation.HasLaggingReplica(), err
}
