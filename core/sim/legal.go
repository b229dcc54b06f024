package sim

import (
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/kafka"
)

// Whether an operation can be carried out now. Each returns nil, or the error that the operation
// itself would give.

// CanStart is about StartBroker.
func (w *Simulation) CanStart(id kafka.BrokerID) error {
	m, err := w.machineOf(id)
	if err == nil && m.server != nil {
		err = fmt.Errorf("broker %d is running already; stop or kill it first", id)
	}
	return err
}

// CanEnd is about StopBroker, KillBroker and CrashBroker.
func (w *Simulation) CanEnd(id kafka.BrokerID) error {
	_, err := w.runningBroker(id)
	return err
}

// CanPause is about PauseBroker.
func (w *Simulation) CanPause(id kafka.BrokerID) error {
	m, err := w.runningBroker(id)
	if err == nil && m.proc.paused {
		err = fmt.Errorf("broker %d is paused already", id)
	}
	return err
}

// CanResume is about ResumeBroker.
func (w *Simulation) CanResume(id kafka.BrokerID) error {
	m, err := w.runningBroker(id)
	if err == nil && !m.proc.paused {
		err = fmt.Errorf("broker %d is not paused", id)
	}
	return err
}

// CanRelease is about Release; what is spelled out: "0.controller".
func (w *Simulation) CanRelease(what string) error {
	if w.held[what] {
		return nil
	}
	return fmt.Errorf("%s is not held; held are %v", what, slices.Sorted(maps.Keys(w.held)))
}

// HasSession reports whether the process of broker id has a session that ExpireSession, CutSession
// and HealSession can work on, and whether its connection is cut.
func (w *Simulation) HasSession(id kafka.BrokerID) (has, isCut bool) {
	s, err := w.sessionOfBroker(id)
	if err != nil {
		return false, false
	}
	return true, s.server == cut
}

// Brokers lists the machines of the cluster.
func (w *Simulation) Brokers() []kafka.BrokerID { return slices.Sorted(maps.Keys(w.brokers)) }

// GuardOn reports whether a protection of 2.8.2 is in force.
func (w *Simulation) GuardOn(name string) bool {
	on, set := w.guards[name]
	return on || !set
}

// Held lists what is held, spelled out as Release takes it.
func (w *Simulation) Held() []string { return slices.Sorted(maps.Keys(w.held)) }

// Duplicable reports whether DuplicateChoice can work on the choice.
func (c *Action) Duplicable() bool { return c.wire != nil }
