package live

import (
	"crypto/rand"
	"runtime"
	"strconv"
	"sync"
	"time"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/headless/internal/live/livetrace"
)

// This file gives a real-time broker its threads, timers and tracing. A Process is a group of
// goroutines that models one broker's JVM, not an operating system process.

// Process implements env.Env with goroutines and the wall clock. It models one broker's JVM. Its
// env.Env methods must be called with the lock held, that is, from a thread or callback.
type Process struct {
	name         string
	recorder     *Recorder
	beforeUnlock func() // optional

	mu            sync.Mutex
	wake          *sync.Cond
	cursor        *cursor   // of the running thread or callback
	last          causeList // the latest trace event, recorded as the cause when a thread wakes
	exited        bool
	paused        bool
	skewMS        int64 // how far the wall clock is ahead
	timers        map[*timer]struct{}
	timerSequence int
	threads       int
	progress      int // counts ZooKeeper batches and non-fetch responses; see awaitIdle
}

var _ env.Env = (*Process)(nil)

// newProcess returns an idle process. The recorder may be nil.
func newProcess(name string, r *Recorder) *Process {
	p := &Process{
		name:     name,
		recorder: r,
		timers:   map[*timer]struct{}{},
		cursor:   &cursor{thread: name},
	}
	p.wake = sync.NewCond(&p.mu)
	return p
}

// lock acquires the process lock in order to run Kafka's code, which has to wait during a pause.
func (p *Process) lock() {
	p.mu.Lock()
	for p.paused {
		p.wake.Wait()
	}
}

// unlock releases the process lock and lets blocked threads recheck their conditions.
func (p *Process) unlock() {
	if p.beforeUnlock != nil && !p.exited {
		p.beforeUnlock()
	}
	p.wake.Broadcast()
	p.mu.Unlock()
}

// runCallback runs f under the lock unless the process has exited.
func (p *Process) runCallback(at cursor, f func()) {
	p.lock()
	defer p.unlock()
	if !p.exited {
		p.withCursor(&at, f)
	}
}

// withCursor runs f and attributes its trace events to at. The caller must hold the lock.
func (p *Process) withCursor(at *cursor, f func()) {
	before := p.cursor
	p.cursor = at
	f()
	p.cursor = before
}

// block runs f, which may temporarily release the lock, and then restores the calling thread's
// cursor. If the process exited in the meantime, the thread terminates instead of returning.
func (p *Process) block(f func()) {
	own := p.cursor
	f()
	if p.exited {
		runtime.Goexit()
	}
	p.cursor = own
}

// Now returns the process's wall clock, including skew, in Unix milliseconds. Timers do not depend on it.
func (p *Process) Now() int64 { return time.Now().UnixMilli() + p.skewMS }

// NewUUID returns a random UUID.
func (p *Process) NewUUID() (id kafka.UUID) {
	_, _ = rand.Read(id[:]) // never fails (crypto/rand)
	return id
}

// Go starts a thread, which runs once the caller has released the lock.
func (p *Process) Go(name string, body func()) {
	at := p.cursor.fork(p.name + "." + name)
	p.threads++
	go func() {
		p.lock()
		defer p.unlock()
		defer func() { p.threads-- }()
		if p.exited {
			return
		}
		p.cursor = &at
		body()
	}()
}

// Wait blocks the calling thread until ready returns true.
func (p *Process) Wait(_ string, ready func() bool) {
	if ready() {
		return
	}
	p.wake.Broadcast() // Cond.Wait bypasses p.unlock, so wake the other threads here.
	p.block(func() {
		if p.beforeUnlock != nil {
			p.beforeUnlock()
		}
		for !p.exited && (p.paused || !ready()) {
			p.wake.Wait()
		}
	})
	if p.Tracing() {
		p.cursor.addCauses(p.last)
	}
}

// Sleep blocks the calling thread for ms milliseconds.
func (p *Process) Sleep(why string, ms int64) {
	elapsed := false
	p.After(env.Timer{Name: why, MS: ms}, func() { elapsed = true })
	p.Wait(why, func() bool { return elapsed })
}

// timer is a pending call scheduled by After.
type timer struct {
	pending  *time.Timer
	periodic bool
}

// After calls f in t.MS milliseconds unless the timer is canceled or the process exits first.
func (p *Process) After(t env.Timer, f func()) (cancel func()) {
	p.timerSequence++
	x := &timer{periodic: t.Periodic}
	p.timers[x] = struct{}{}
	task := events.Timer{Process: p.name, Name: t.Name}
	entry := state.Timer(p.name, t.Name+"#"+strconv.Itoa(p.timerSequence))
	if p.recorder != nil {
		task.DueMS = p.recorder.elapsedMS(time.Now()) + t.MS
	}
	p.traceTimer(t, events.TimerSet{Timer: task}, entry.Set(task.DueMS))
	at := p.cursor.fork(p.name)
	x.pending = time.AfterFunc(time.Duration(t.MS)*time.Millisecond, func() {
		p.runCallback(at, func() {
			if _, pending := p.timers[x]; !pending {
				return
			}
			delete(p.timers, x)
			p.traceTimer(t, events.TimerFired{Timer: task}, entry.Unset())
			f()
		})
	})
	return func() {
		if _, pending := p.timers[x]; !pending {
			return
		}
		delete(p.timers, x)
		x.pending.Stop()
		p.traceTimer(t, events.TimerCanceled{Timer: task}, entry.Unset())
	}
}

func (p *Process) traceTimer(t env.Timer, data events.Event, change state.Change) {
	if p.Tracing() && !t.Quiet {
		p.Trace(env.TraceEvent{Data: data, Entity: t.Name, Changes: state.Changes{change}})
	}
}

// Tracing reports whether events are recorded. It turns false when the cluster grows too large.
func (p *Process) Tracing() bool { return p.recorder.tracing() }

// Trace records an event.
func (p *Process) Trace(event env.TraceEvent) { p.observe(&livetrace.Observation{TraceEvent: event}) }

func (p *Process) observe(o *livetrace.Observation) {
	p.recorder.observe(p.cursor, o)
	p.last = p.cursor.causes
}

// Guard returns true: live brokers keep all of Kafka's safety checks.
func (p *Process) Guard(string) bool { return true }

// Rules implements env.Env. A live cluster always follows Kafka's rules.
func (p *Process) Rules() env.Rules { return env.Rules{} }

// Fix returns false: live brokers apply no fixes from after Kafka 2.8.2.
func (p *Process) Fix(string) bool { return false }

// exit cancels all timers and terminates all blocked threads. The caller must hold the lock.
func (p *Process) exit() {
	if p.exited {
		return
	}
	p.exited, p.paused = true, false
	for x := range p.timers {
		x.pending.Stop()
	}
	clear(p.timers)
	p.wake.Broadcast()
}
