package sim

import (
	"fmt"
	"iter"
	"runtime/debug"
	"slices"

	"controllerscope/core/kafka/env"
)

// This file implements simulated threads, of which only one runs at a time: starting, blocking,
// waking and terminating them, and reporting their panics.

// thread is a simulated thread, implemented as an iter.Pull coroutine. Control passes explicitly
// between it and the scheduler, so the Go runtime cannot affect the order of events.
type thread struct {
	proc       *process
	name       string
	context    causalContext
	wakes      int
	ready      func() bool // the condition passed to wait, or nil outside wait
	waitReason string
	queued     bool // a wakeup is already scheduled
	ended      bool

	next  func() (struct{}, bool)
	stop  func()
	yield func(struct{}) bool
}

// ThreadPanic wraps a panic in a simulated thread, which indicates a bug. It preserves the thread's
// stack, which would otherwise be lost when the panic propagates to the scheduler.
type ThreadPanic struct {
	Cause any
	Stack string
}

// Error returns the original panic value as text.
func (c *ThreadPanic) Error() string { return fmt.Sprint(c.Cause) }

// unwind is the panic value that unwinds the stack of a terminated thread.
type unwind struct{}

// spawn creates a thread and schedules its start.
func (p *process) spawn(name string, body func()) {
	t := &thread{proc: p, name: name}
	t.context.thread = t.String()
	t.context.addCause(p.sim.context.last())
	t.next, t.stop = iter.Pull(func(yield func(struct{}) bool) {
		defer func() {
			if r := recover(); r != nil && r != (unwind{}) {
				panic(&ThreadPanic{r, string(debug.Stack())})
			}
		}()
		t.yield = yield
		body()
	})
	p.threads = append(p.threads, t)
	p.sim.threads++
	t.waitReason = "start"
	t.scheduleWakeup()
}

// String returns the name that Hold uses for the thread, such as "0.controller".
func (t *thread) String() string { return t.proc.name + "." + t.name }

// park yields to the scheduler until the thread is resumed.
func (t *thread) park() {
	if !t.yield(struct{}{}) {
		panic(unwind{})
	}
}

// resume runs the thread until it parks or returns.
func (t *thread) resume() {
	sim := t.proc.sim
	caller, current := sim.context, sim.current
	sim.context, sim.current = &t.context, t
	_, alive := t.next()
	sim.context, sim.current = caller, current
	caller.addCause(t.context.last()) // the rest of this action depends on the thread's work
	if !alive {
		t.finish()
	}
}

// finish removes an exited thread from its process.
func (t *thread) finish() {
	if t.ended {
		return
	}
	t.ended, t.proc.sim.threadExited = true, true
	t.proc.sim.threads--
	t.proc.threads = slices.DeleteFunc(t.proc.threads, func(o *thread) bool { return o == t })
}

// terminate stops a parked thread.
func (t *thread) terminate() {
	t.proc.sim.stopWaiting(t)
	t.stop()
	t.finish()
}

// stopWaiting removes t from the list of waiting threads.
func (sim *Simulation) stopWaiting(t *thread) {
	t.ready = nil
	sim.waiting = slices.DeleteFunc(sim.waiting, func(o *thread) bool { return o == t })
}

// wait parks the thread until ready returns true. It parks even if that is already the case, to
// give other actions a chance to run first.
func (t *thread) wait(reason string, ready func() bool) {
	t.waitReason, t.ready = reason, ready
	t.proc.sim.waiting = append(t.proc.sim.waiting, t)
	t.park()
}

// wakeReadyThreads schedules a wakeup for every thread whose wait condition holds.
func (sim *Simulation) wakeReadyThreads() {
	for _, t := range sim.waiting {
		if !t.queued && t.ready != nil && t.ready() {
			t.context.addCause(sim.context.last())
			t.scheduleWakeup()
		}
	}
}

func (t *thread) scheduleWakeup() {
	sim := t.proc.sim
	t.queued = true
	t.wakes++
	sim.schedule(&Action{
		Kind:        ThreadWake,
		Description: t.waitReason,
		Due:         sim.now,
		name:        t.String(),
		number:      t.wakes,
		cause:       -1,
		proc:        t.proc,
		run:         t.wakeUp,
	})
}

// wakeUp resumes the thread, unless its condition has become false since the wakeup was scheduled.
func (t *thread) wakeUp() {
	t.queued = false
	if t.ended {
		return
	}
	if t.ready != nil {
		if !t.ready() {
			return
		}
		t.proc.sim.stopWaiting(t)
	}
	t.context.addCause(t.proc.sim.context.last())
	t.resume()
}

// onCallComplete resumes a thread whose ZooKeeper call has finished. If the thread is held or
// wakeups are deferred, it schedules a wakeup instead.
func (t *thread) onCallComplete() {
	if t.proc.sim.deferWakeups || t.proc.sim.held[t.String()] {
		t.waitReason = "response"
		t.scheduleWakeup()
		return
	}
	t.resume()
}

// sleep parks the thread for ms of virtual time.
func (t *thread) sleep(reason string, ms int64) {
	elapsed := false
	t.proc.After(env.Timer{Name: reason, MS: ms}, func() { elapsed = true })
	t.wait(reason, func() bool { return elapsed })
}
