package cli

// This file runs a script on a real ZooKeeper one step at a time.

import (
	"context"
	"errors"
	"iter"
	"math"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// pausedRun is a simulation on a real ZooKeeper that proceeds only as far as it is asked to. In between,
// its sessions stay open. The caller must end it with finish or abandon, unless advance has failed.
//
// The simulation is a coroutine that yields right after the requested trace event. A request's event
// directly follows the request, so ZooKeeper has then applied exactly the writes up to that event.
type pausedRun struct {
	*runner
	owner          *zkreal.Owner
	announceReplay func() // called before the znodes are reset because of an edit

	resume func() (pause, bool)
	stop   func()

	target  int // the index of the event to pause after
	lookups []diagram.Lookup

	trace *trace.Trace // set at the end, as by runner.simulate
	err   error
}

// pause describes a real ZooKeeper at the end of a step.
type pause struct {
	root    string       // the server path of the run root
	trace   *trace.Trace // so far
	lookups []diagram.Lookup
	stats   []zk.Stat // one for each lookup
	// replayCause is the lost connection or the *zkreal.Difference after which the run has started over, if any.
	replayCause error
}

func (p *lessonPlayer) newPausedRun(ctx context.Context, inputs scenario.Inputs, locate func(error) error) *pausedRun {
	run := &pausedRun{runner: p.runner, owner: p.owner, announceReplay: p.announceReplay}
	run.resume, run.stop = iter.Pull(func(yield func(pause) bool) { run.execute(ctx, inputs, locate, yield) })
	return run
}

// execute runs the script to its end, and starts over if it loses its connection or finds the znodes changed.
func (p *pausedRun) execute(
	ctx context.Context, inputs scenario.Inputs, locate func(error) error, yield func(pause) bool,
) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	var replayCause error
	onRestart := func(cause error) { replayCause = cause }
	for {
		hasPaused := false
		p.err = p.withEnsemble(ctx, p.owner, onRestart, func(store zkreal.ContextStore) (err error) {
			p.trace, err = p.simulateOn(store, inputs, locate, func(run *scenario.Run) {
				for run.EventCount()-1 == p.target && ctx.Err() == nil {
					now, err := p.describe(store.Store, run)
					if err != nil {
						return // the store has failed, which ends this attempt
					}
					now.replayCause, replayCause, hasPaused = replayCause, nil, true
					if !yield(now) {
						cancel()
					}
				}
			})
			return err
		})
		// Nobody watches for edits. A difference came from outside if a replay without pauses does not repeat it.
		difference, differs := errors.AsType[*zkreal.Difference](p.err)
		if !differs || !hasPaused || p.target == math.MaxInt {
			return
		}
		p.announceReplay()
		replayCause, p.wasEdited = difference, true
	}
}

func (p *pausedRun) describe(store *zkreal.Store, run *scenario.Run) (now pause, err error) {
	var paths []string
	for _, lookup := range p.lookups {
		paths = append(paths, lookup.Path)
	}
	now = pause{root: store.Root(), trace: run.Trace(), lookups: p.lookups}
	now.stats, err = store.Stats(paths)
	return now, err
}

// advance continues up to and including the event with an index, and reads the Stat of some znodes.
func (p *pausedRun) advance(event int, lookups []diagram.Lookup) (pause, error) {
	terminal.ShowProgress(p.stderr, "Waiting for ZooKeeper")
	defer terminal.ClearProgress(p.stderr)
	p.target, p.lookups = event, lookups
	now, ok := p.resume()
	if !ok && p.err == nil {
		return now, withExitCode(exitFailed, errors.New("the run on ZooKeeper ended earlier than on the emulator"))
	} else if !ok {
		return now, p.err
	}
	return now, nil
}

// finish runs the rest of the script. The results are those of runner.simulate.
func (p *pausedRun) finish() (*trace.Trace, error) {
	p.target = math.MaxInt
	p.resume()
	return usableTrace(p.trace, p.err)
}

// abandon ends the run where it is. Its znodes stay until the owner resets or removes them.
func (p *pausedRun) abandon() error {
	p.stop()
	if exitCode(p.err) == exitInterrupted {
		return nil
	}
	return p.err
}
