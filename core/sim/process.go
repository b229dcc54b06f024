package sim

import (
	"encoding/binary"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file gives each simulated program, such as a broker, its clock, timers, threads and event
// logging, and stops them when the program exits.

// process is a simulated OS process: a broker, a producer, a standalone client or the operator. It
// implements env.Env, providing threads, timers, a clock and tracing.
type process struct {
	sim        *Simulation
	name       string   // "0", "admin"
	skew       int64    // clock offset from virtual time, in ms
	machine    *machine // set for a broker
	isProducer bool     // its requests are not traced; it has events of its own
	paused     bool
	stopping   bool // it has been sent SIGTERM
	dead       bool
	signal     func() // handles a SIGTERM that arrived while paused
	threads    []*thread
	timers     []*Action
	timerCount int
	sessions   []*session
	handler    request.Handler
	pending    []*exchange // received requests that await a response
}

var _ env.Env = (*process)(nil)

// newProcess registers a process that has no threads yet.
func (sim *Simulation) newProcess(name string, skew int64) *process {
	p := &process{sim: sim, name: name, skew: skew}
	sim.processes[name] = p
	return p
}

// Now returns the process's wall clock, including skew, in Unix milliseconds.
func (p *process) Now() int64 { return StartTimeMS + p.sim.now + p.skew }

// NewUUID returns a UUID from the simulation's seeded generator.
func (p *process) NewUUID() (id kafka.UUID) {
	binary.BigEndian.PutUint64(id[:8], p.sim.rng.next())
	binary.BigEndian.PutUint64(id[8:], p.sim.rng.next())
	return id
}

func (p *process) Go(name string, body func()) { p.spawn(name, body) }

func (p *process) Wait(reason string, ready func() bool) { p.sim.currentThread().wait(reason, ready) }

func (p *process) Sleep(reason string, ms int64) { p.sim.currentThread().sleep(reason, ms) }

// currentThread returns the running thread. It panics in a callback, which must not block.
func (sim *Simulation) currentThread() *thread {
	if sim.current == nil {
		panic("sim: blocking call outside a thread")
	}
	return sim.current
}

// After schedules f to run when the timer fires.
func (p *process) After(t env.Timer, f func()) (cancel func()) {
	p.timerCount++
	action := &Action{
		Kind:        TimerFire,
		Description: t.Name,
		Due:         p.sim.now + t.MS,
		name:        "timer." + p.name + "." + t.Name,
		number:      p.timerCount,
		proc:        p,
		background:  t.Periodic,
		awaitsRetry: t.Retry,
	}
	if !t.Quiet {
		action.duePath = state.Timer(p.name, timerName(action))
	}
	p.timers = append(p.timers, action)
	p.traceTimer(action, events.TimerSet{Timer: p.describeTimer(action)})
	action.cause = p.sim.context.last()
	action.run = func() {
		p.forgetTimer(action)
		p.traceTimer(action, events.TimerFired{Timer: p.describeTimer(action)})
		f()
	}
	p.sim.schedule(action)
	return func() {
		if action.done {
			return
		}
		action.done = true
		p.forgetTimer(action)
		p.traceTimer(action, events.TimerCanceled{Timer: p.describeTimer(action)})
	}
}

// timerName returns a timer's unique key in the state document.
func timerName(action *Action) string { return action.Description + "#" + strconv.Itoa(action.number) }

// traceTimer traces a change to a timer unless it is quiet.
func (p *process) traceTimer(action *Action, data events.Event) {
	if action.duePath.Path != nil && p.sim.tracing() {
		change := action.duePath.SetIf(events.Is[events.TimerSet](data), action.Due)
		p.sim.emit(env.TraceEvent{Data: data, Entity: action.Description, Changes: state.Changes{change}})
	}
}

func (p *process) describeTimer(action *Action) events.Timer {
	return events.Timer{Process: p.name, Name: action.Description, DueMS: action.Due}
}

func (p *process) forgetTimer(action *Action) {
	p.timers = slices.DeleteFunc(p.timers, func(o *Action) bool { return o == action })
}

func (p *process) Tracing() bool { return p.sim.tracing() }

func (p *process) Trace(event env.TraceEvent) { p.sim.emit(event) }

// Guard reports whether a safety check is enabled.
func (p *process) Guard(name string) bool { return p.sim.GuardEnabled(name) }

// Fix reports whether a bug fix is enabled.
func (p *process) Fix(name string) bool { return p.sim.fixes[name] }

// Rules returns the custom rules, which all processes share.
func (p *process) Rules() env.Rules { return p.sim.rules }

// terminate stops the process's threads and timers and fails the requests it was handling. The
// caller is responsible for its ZooKeeper sessions.
func (p *process) terminate() {
	if p.dead {
		return
	}
	p.dead = true
	p.paused = false
	for len(p.threads) > 0 {
		p.threads[0].terminate()
	}
	for _, action := range p.timers {
		action.done = true
	}
	p.timers = nil
	for _, x := range slices.Clone(p.pending) {
		x.abort()
	}
	p.pending = nil
	if p.sim.processes[p.name] == p {
		delete(p.sim.processes, p.name)
	}
}

// session returns the process's most recent session, or nil.
func (p *process) session() *session {
	if len(p.sessions) == 0 {
		return nil
	}
	return p.sessions[len(p.sessions)-1]
}
