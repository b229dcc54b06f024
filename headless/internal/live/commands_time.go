package live

// This file implements the commands that wait, or check a condition, in real time.

import (
	"cmp"
	"context"
	"time"

	"controllerscope/core/kafka/server"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
)

const (
	untilTimeout = 2 * time.Minute
	// quietPolls is the number of consecutive polls in which the brokers must do nothing to count as
	// idle. It allows for messages in transit. Unlike a duration, it stretches on a busy machine.
	quietPolls = 12
	// settleTimeout is about the startup time of a JVM. Tutorials rely on that delay: by the time a
	// tool connects, the cluster has reacted to the previous command.
	settleTimeout = time.Second
)

// ErrConditionFalse is the error of a failed expect or until command.
var ErrConditionFalse = locale.NewMessage("live.conditionFalse")

// pollFor reports whether done returns true before the timeout and before the command is canceled.
func (in *invocation) pollFor(timeout time.Duration, done func() bool) bool {
	ctx, cancel := context.WithTimeout(in.ctx, timeout)
	defer cancel()
	return poll(ctx, done) == nil
}

func (in *invocation) sleep() (err error) {
	in.pollFor(time.Duration(in.line.Int("TIME"))*time.Millisecond, func() (holds bool) {
		if in.line.Expr != nil {
			holds, _, err = in.evaluate()
		}
		return holds || err != nil
	})
	return cmp.Or(err, in.ctx.Err())
}

func (in *invocation) untilTrue() error { return in.awaitCondition(untilTimeout) }

// expect allows a moment for the condition to become true, because real time has no exact "now".
func (in *invocation) expect() error { return in.awaitCondition(settleTimeout) }

func (in *invocation) awaitCondition(timeout time.Duration) (err error) {
	var values script.Explanation
	if in.pollFor(timeout, func() (holds bool) {
		holds, values, err = in.evaluate()
		return holds || err != nil
	}) {
		return err
	}
	return cmp.Or(in.ctx.Err(), falseAfter(timeout, values))
}

// evaluate reports whether the line's expression is true, and the values of its paths without their secrets.
func (in *invocation) evaluate() (holds bool, values script.Explanation, err error) {
	recorder := in.cluster.Recorder
	if !recorder.inspect(func(a *livetrace.Assembler) {
		scope := script.Snapshot(a.Doc())
		scope.Now, scope.Hide = a.Unredacted(), recorder.secrets.hide
		holds, values = in.line.Expr.True(scope), in.line.Expr.Explain(scope)
	}) {
		err = locale.NewMessage("live.noTrace")
	}
	return holds, values, err
}

// untilIdle also waits for pending session timeouts, as it does in a simulation.
func (in *invocation) untilIdle() error {
	for _, b := range in.cluster.Brokers() {
		if err := in.awaitExpiration(b, nil); err != nil {
			return err
		}
	}
	if in.awaitIdle(untilTimeout) {
		return nil
	}
	return cmp.Or(in.ctx.Err(), falseAfter(untilTimeout, ""))
}

// awaitIdle reports whether the brokers of this process become idle within the timeout.
func (in *invocation) awaitIdle(timeout time.Duration) bool {
	var quiet, previous int
	return in.pollFor(timeout, func() bool {
		progress, busy := 0, false
		for _, b := range in.cluster.Brokers() {
			b.Inspect(func(*server.Server) { progress, busy = progress+b.progress, busy || b.busy() })
		}
		quiet++
		if busy || progress != previous {
			quiet, previous = 0, progress
		}
		return quiet >= quietPolls
	})
}

// busy reports whether the broker waits for something that will happen without another command. The
// caller must hold the lock.
func (b *Broker) busy() bool {
	if b.exited || b.paused || b.zk.isCut() {
		return false
	}
	for t := range b.timers {
		if !t.periodic {
			return true
		}
	}
	for _, s := range b.zk.sessions {
		if s.inFlight > 0 || s.State() != zk.Connected {
			return true
		}
	}
	return false
}

// falseAfter returns the ErrConditionFalse of a wait that has timed out, followed by the values in its condition.
func falseAfter(timeout time.Duration, values any) error {
	return locale.NewMessage("live.falseAfter", "error", ErrConditionFalse, "time", timeout, "values", values)
}
