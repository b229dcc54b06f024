package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Script commands that control brokers, their ZooKeeper sessions and the clock.

// command traces a script command, as an event without causes, and runs f as its consequence. The
// caller must already have applied the state changes that the event reports.
func (sim *Simulation) command(event env.TraceEvent, f func()) {
	if event.Thread == "" {
		event.Thread = "admin"
	}
	sim.withContext(&causalContext{thread: "admin"}, func() {
		sim.emit(event)
		sim.lastChangeMS = sim.now
		f()
		sim.wakeReadyThreads()
		sim.checkRecords()
	})
	sim.recordIdle()
}

// findMachine returns the machine of broker id, or an error that lists the valid IDs.
func (sim *Simulation) findMachine(id kafka.BrokerID) (*machine, error) {
	if m := sim.brokers[id]; m != nil {
		return m, nil
	}
	return nil, locale.NewMessage("sim.unknownBroker", "broker", id, "brokers", sim.Brokers())
}

// runningBroker is like findMachine, but also fails if the broker is not running.
func (sim *Simulation) runningBroker(id kafka.BrokerID) (*machine, error) {
	m, err := sim.findMachine(id)
	if err == nil && m.server == nil {
		err = locale.NewMessage("sim.brokerNotRunning", "broker", id)
	}
	return m, err
}

func brokerEvent(id kafka.BrokerID, data events.Command, changes ...state.Change) env.TraceEvent {
	return env.TraceEvent{Data: data, Entity: "broker " + id.String(), Changes: changes}
}

// StartBroker starts a new process for broker id.
func (sim *Simulation) StartBroker(id kafka.BrokerID) error {
	if err := sim.CanStart(id); err != nil {
		return err
	}
	m := sim.brokers[id]
	sim.command(brokerEvent(id, events.StartBroker{Broker: id}), func() { sim.boot(m) })
	return nil
}

// StopBroker begins a graceful shutdown, like SIGTERM. A paused broker reacts when it is resumed.
func (sim *Simulation) StopBroker(id kafka.BrokerID) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	p := m.proc
	p.stopping = true
	sim.command(brokerEvent(id, events.StopBroker{Broker: id}), func() {
		context := sim.context.fork(p.name)
		p.signal = func() {
			context.addCause(sim.context.last())
			sim.withContext(context, func() {
				m.server.Stop()
				sim.reap() // a broker that is still starting exits at once
			})
		}
		if !p.paused {
			p.handleSignal()
		}
	})
	return nil
}

// handleSignal runs the pending signal handler, if any.
func (p *process) handleSignal() {
	if f := p.signal; f != nil {
		p.signal = nil
		f()
	}
}

// KillBroker terminates a broker and expires its ZooKeeper session immediately. Without a quorum,
// ZooKeeper cannot expire a session, so it is the same as CrashBroker.
func (sim *Simulation) KillBroker(id kafka.BrokerID) error {
	if sim.noQuorum {
		return sim.CrashBroker(id)
	}
	return sim.crash(id, events.KillBroker{Broker: id}, func(s *session) { s.expire() })
}

// CrashBroker terminates a broker, like kill -9. Its session remains until it times out.
func (sim *Simulation) CrashBroker(id kafka.BrokerID) error {
	return sim.crash(id, events.CrashBroker{Broker: id}, func(*session) {})
}

func (sim *Simulation) crash(id kafka.BrokerID, command events.Command, then func(*session)) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	sim.command(brokerEvent(id, command), func() {
		s := m.proc.session()
		m.crashed = true
		sim.halt(m)
		if s != nil {
			then(s)
		}
	})
	return nil
}

// PauseBroker freezes a broker, like SIGSTOP or a long GC pause. Its ZooKeeper heartbeats stop.
func (sim *Simulation) PauseBroker(id kafka.BrokerID) error {
	if err := sim.CanPause(id); err != nil {
		return err
	}
	m := sim.brokers[id]
	m.proc.paused = true
	sim.command(brokerEvent(id, events.PauseBroker{Broker: id}, state.Hold(id.String()).Set(true)), func() {
		if s := m.proc.session(); s != nil && s.server == state.SessionConnected {
			s.stopHeartbeats()
		}
	})
	return nil
}

// ResumeBroker resumes a paused broker.
func (sim *Simulation) ResumeBroker(id kafka.BrokerID) error {
	if err := sim.CanResume(id); err != nil {
		return err
	}
	m := sim.brokers[id]
	m.proc.paused = false
	sim.command(brokerEvent(id, events.ResumeBroker{Broker: id}, state.Hold(id.String()).Unset()), func() {
		sim.unblock()
		if s := m.proc.session(); s != nil {
			s.resumeHeartbeats()
		}
		m.proc.handleSignal()
	})
	return nil
}

// SetBrokerProps merges props into a broker's server.properties, effective at its next start.
func (sim *Simulation) SetBrokerProps(id kafka.BrokerID, props map[string]string) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	if m.Props == nil {
		m.Props = map[string]string{}
	}
	maps.Copy(m.Props, props)
	sim.command(brokerEvent(id, events.ConfigureBroker{Broker: id}), func() {})
	return nil
}

// ExpireSession expires a ZooKeeper session of broker id without stopping the broker. A session
// left by a crashed process takes precedence over the current one.
func (sim *Simulation) ExpireSession(id kafka.BrokerID) error {
	if err := sim.CanEndSessions(); err != nil {
		return err
	}
	s := sim.orphanedSession(id)
	if s == nil {
		var err error
		if s, err = sim.brokerSession(id); err != nil {
			return err
		}
	}
	sim.command(brokerEvent(id, events.ExpireSession{Broker: id}), s.expire)
	return nil
}

// orphanedSession returns an unexpired session of a dead process of broker id, or nil.
func (sim *Simulation) orphanedSession(id kafka.BrokerID) *session {
	for _, s := range sim.allSessions {
		if s.proc.name == id.String() && s.proc.dead && s.isOpenAtServer() {
			return s
		}
	}
	return nil
}

// CutSession disconnects broker id from ZooKeeper until HealSession is called. If the connection is already
// down, it keeps the broker from reconnecting.
func (sim *Simulation) CutSession(id kafka.BrokerID) error {
	s, err := sim.brokerSession(id)
	if err != nil {
		return err
	}
	s.isCut = true
	sim.command(brokerEvent(id, events.CutSession{Broker: id}), s.disconnect)
	return nil
}

// HealSession lets broker id reconnect to ZooKeeper.
func (sim *Simulation) HealSession(id kafka.BrokerID) error {
	s, err := sim.brokerSession(id)
	if err != nil {
		return err
	}
	if sim.Isolated(id) {
		return locale.NewMessage("sim.reconnectIsolated", "broker", id)
	}
	s.isCut = false
	sim.command(brokerEvent(id, events.HealSession{Broker: id}), s.reconnect)
	return nil
}

func (sim *Simulation) brokerSession(id kafka.BrokerID) (*session, error) {
	m, err := sim.runningBroker(id)
	if err != nil {
		return nil, err
	}
	if s := m.proc.session(); s != nil && s.id != 0 {
		return s, nil
	}
	return nil, locale.NewMessage("sim.noSession", "broker", id)
}

// LoseReply injects a fault into the next write to path by broker id: ZooKeeper applies the write,
// but the connection breaks before the response arrives.
func (sim *Simulation) LoseReply(id kafka.BrokerID, path string) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	event := brokerEvent(id, events.LoseZkResponse{Broker: id, Path: path})
	sim.command(event, func() { sim.repliesToLose[m.proc.name] = append(sim.repliesToLose[m.proc.name], path) })
	return nil
}

// SetGuard enables or disables one of the Kafka 2.8.2 safety checks listed in env.Guards.
func (sim *Simulation) SetGuard(name string, on bool) error {
	if !slices.Contains(env.Guards(), name) {
		return locale.NewMessage("sim.unknownGuard", "name", name, "guards", env.Guards())
	}
	sim.guards[name] = on
	if !on {
		sim.records.noteRisk("", events.RemovedGuardRisk)
	}
	sim.command(env.TraceEvent{
		Data:    events.SetGuard{Name: name, On: on},
		Entity:  "guard." + name,
		Changes: state.Changes{state.Guard(name).SetIf(!on, false)},
	}, func() {})
	return nil
}

// SetFix enables or disables one of the fixes for Kafka 2.8.2 bugs listed in env.Fixes.
func (sim *Simulation) SetFix(name string, on bool) error {
	if !slices.Contains(env.Fixes(), name) {
		return locale.NewMessage("sim.unknownFix", "name", name, "fixes", env.Fixes())
	}
	sim.fixes[name] = on
	sim.command(env.TraceEvent{
		Data:    events.SetFix{Name: name, On: on},
		Entity:  "fix." + name,
		Changes: state.Changes{state.Fix(name).SetIf(on, true)},
	}, func() {})
	return nil
}

var errBackward = locale.NewMessage("sim.timeBackward")

// AdvanceClock is the script command for Advance; limit and stop work as in RunToIdle. It emits one
// trace event at the start and, unless it ends early, another at the end.
func (sim *Simulation) AdvanceClock(ms int64, limit int, stop func() bool) error {
	if ms < 0 {
		return errBackward
	}
	startEvent := -1
	sim.command(clockEvent(events.AdvanceClock{MS: ms}), func() { startEvent = sim.context.last() })
	return sim.ResumeClock(ms, 0, startEvent, limit, stop)
}

func clockEvent(data events.Event) env.TraceEvent {
	return env.TraceEvent{Data: data, Thread: "admin", Entity: "clock"}
}

// ResumeClock does the rest of an AdvanceClock that began with the trace event startEvent, and ended early after
// elapsedMS of its ms.
func (sim *Simulation) ResumeClock(ms, elapsedMS int64, startEvent, limit int, stop func() bool) error {
	if err := sim.advance(ms-elapsedMS, limit, stop); err != nil || stop != nil && stop() {
		return err
	}
	event := clockEvent(events.ClockAdvanced{MS: ms})
	sim.withContext(&causalContext{causes: []int{startEvent}}, func() { sim.emit(event) })
	sim.recordIdle()
	return nil
}

// Play is like AdvanceClock, but its only trace event is the one at the start, and a call that
// continues the previous one omits that too. A stretch of time therefore has the same trace however
// it is divided into calls.
func (sim *Simulation) Play(ms int64, continues bool, limit int, stop func() bool) error {
	if ms < 0 {
		return errBackward
	}
	if !continues {
		sim.command(env.TraceEvent{Data: events.Play{}, Entity: "clock"}, func() {})
	}
	return sim.advance(ms, limit, stop)
}

// Skew sets the offset of a broker's clock from virtual time, in milliseconds.
func (sim *Simulation) Skew(id kafka.BrokerID, ms int64) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	event := brokerEvent(id, events.SkewClock{Broker: id, MS: ms}, state.ClockSkew(id.String()).SetIf(ms != 0, ms))
	m.BrokerSetup.Skew = ms
	if m.proc != nil {
		m.proc.skew = ms
	}
	sim.command(event, func() {})
	return nil
}
