package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// Preconditions of script commands, which let a UI or fuzzer offer only valid commands.

// CanStart returns the error that StartBroker would return.
func (sim *Simulation) CanStart(id kafka.BrokerID) error {
	m, err := sim.findMachine(id)
	if err == nil && m.server != nil {
		err = locale.NewMessage("sim.brokerRunning", "broker", id)
	}
	return err
}

// CanStop returns the error that StopBroker, KillBroker or CrashBroker would return.
func (sim *Simulation) CanStop(id kafka.BrokerID) error {
	_, err := sim.runningBroker(id)
	return err
}

// CanPause returns the error that PauseBroker would return.
func (sim *Simulation) CanPause(id kafka.BrokerID) error {
	m, err := sim.runningBroker(id)
	if err == nil && m.proc.paused {
		err = locale.NewMessage("sim.brokerPaused", "broker", id)
	}
	return err
}

// CanResume returns the error that ResumeBroker would return.
func (sim *Simulation) CanResume(id kafka.BrokerID) error {
	m, err := sim.runningBroker(id)
	if err == nil && !m.proc.paused {
		err = locale.NewMessage("sim.brokerNotPaused", "broker", id)
	}
	return err
}

// CanEndSessions returns an error if ZooKeeper has no quorum. Ending a session is a write.
func (sim *Simulation) CanEndSessions() error {
	if sim.noQuorum {
		return locale.NewMessage("sim.sessionNeedsQuorum")
	}
	return nil
}

// CanRelease returns an error unless target, a full name such as "0.controller", is held.
func (sim *Simulation) CanRelease(target string) error {
	if sim.held[target] {
		return nil
	}
	return locale.NewMessage("sim.notHeld", "target", target, "held", slices.Sorted(maps.Keys(sim.held)))
}

// HasSession reports whether broker id is running and has opened a ZooKeeper session, and whether
// CutSession is in effect for that session.
func (sim *Simulation) HasSession(id kafka.BrokerID) (has, isCut bool) {
	s, err := sim.brokerSession(id)
	if err != nil {
		return false, false
	}
	return true, s.isCut
}

// Disconnected reports whether broker id has lost its ZooKeeper connection. That remains true after
// its session expires, because the broker finds out only when it reconnects.
func (sim *Simulation) Disconnected(id kafka.BrokerID) bool {
	s, err := sim.brokerSession(id)
	return err == nil && s.state == zk.Disconnected
}

// Duplicable reports whether DuplicateAction accepts the action.
func (a *Action) Duplicable() bool { return a.exchange != nil }
