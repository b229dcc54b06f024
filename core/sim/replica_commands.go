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

// Script commands that act on a broker's replicas and log directories.

// Lag suspends or resumes a follower's fetching of a partition. The suspension ends with the broker's
// process. For a stopped or stopping broker it applies to the next process that registers, which then
// stays out of the ISR, as if it had a long backlog to copy.
func (sim *Simulation) Lag(id kafka.BrokerID, tp kafka.TopicPartition, on bool) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	event := brokerEvent(id, events.CatchUpReplica{Broker: id, Partition: tp})
	afterRestart := m.server == nil || m.proc.stopping
	if on {
		event.Data = events.LagReplica{Broker: id, Partition: tp, AfterRestart: afterRestart}
	}
	switch {
	case !on && m.lagAtStart[tp]:
		sim.command(event, func() { delete(m.lagAtStart, tp) })
	case on && afterRestart:
		if !sim.hasReplica(m, tp) {
			return locale.NewMessage("sim.noReplica", "broker", id, "partition", tp)
		}
		sim.command(event, func() { m.lagAtStart[tp] = true })
	case m.server == nil:
		return locale.NewMessage("sim.brokerNotRunning", "broker", id)
	default:
		b := m.server.Broker()
		// A lagging replica can be resumed even if it is no longer a follower.
		if s, _ := b.Hosted(tp); s.Role != state.RoleFollower && (on || !slices.Contains(b.Lagging(), tp)) {
			return locale.NewMessage("sim.notFollower", "broker", id, "partition", tp)
		}
		sim.commandInProcess(m, event, func() { b.SetLagging([]kafka.TopicPartition{tp}, on) })
	}
	return nil
}

// CatchUp resumes the fetching of all partitions on which a broker lags, or would after its start.
func (sim *Simulation) CatchUp(id kafka.BrokerID) error {
	event := brokerEvent(id, events.CatchUpBroker{Broker: id})
	if m := sim.brokers[id]; m != nil && len(m.lagAtStart) > 0 {
		clear(m.lagAtStart)
		if m.server == nil {
			sim.command(event, func() {})
			return nil
		}
	}
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	b := m.server.Broker()
	sim.commandInProcess(m, event, func() { b.SetLagging(b.Lagging(), false) })
	return nil
}

// hasReplica reports whether a partition is on a broker's disk, or is assigned to it according to the
// metadata cache of a responsive broker.
func (sim *Simulation) hasReplica(m *machine, tp kafka.TopicPartition) bool {
	if b := sim.firstResponsiveBroker(); b != nil {
		if cached, _ := b.CachedPartition(tp); slices.Contains(cached.Replicas, m.ID) {
			return true
		}
	}
	return m.disk.Logs[tp] != nil
}

// startLagging passes the partitions that Lag was given for the stopped broker to its new process.
func (m *machine) startLagging() {
	if len(m.lagAtStart) > 0 && !m.proc.stopping {
		m.server.Broker().SetLagging(slices.SortedFunc(maps.Keys(m.lagAtStart), kafka.ComparePartitions), true)
		clear(m.lagAtStart)
	}
}

// BlockLog adds or removes a regular file where broker id would create the named log in directory
// dir. An attempt to create the log there makes the directory fail.
func (sim *Simulation) BlockLog(id kafka.BrokerID, dir int, name string, on bool) error {
	m, err := sim.machineWithDir(id, dir)
	if err != nil {
		return err
	}
	event := brokerEvent(id, events.UnblockLog{Broker: id, Dir: dir, Name: name})
	if on {
		event.Data = events.BlockLog{Broker: id, Dir: dir, Name: name}
	}
	sim.command(event, func() { m.disk.Block(dir, name, on) })
	return nil
}

// FailLogDir makes log directory dir of a running broker fail.
func (sim *Simulation) FailLogDir(id kafka.BrokerID, dir int) error {
	m, err := sim.machineWithDir(id, dir)
	if err == nil {
		m, err = sim.runningBroker(id)
	}
	if err != nil {
		return err
	}
	if m.disk.Dirs[dir].Offline {
		return locale.NewMessage("sim.logDirFailed", "dir", dir, "broker", id)
	}
	event := brokerEvent(id, events.FailLogDir{Broker: id, Dir: dir})
	sim.commandInProcess(m, event, func() { m.server.Broker().FailLogDir(dir) })
	return nil
}

func (sim *Simulation) machineWithDir(id kafka.BrokerID, dir int) (*machine, error) {
	m, err := sim.findMachine(id)
	if err == nil && (dir < 0 || dir >= len(m.disk.Dirs)) {
		err = locale.NewMessage("sim.unknownLogDir", "broker", id, "dir", dir, "max", len(m.disk.Dirs)-1)
	}
	return m, err
}

// commandInProcess is like command, but attributes the trace events of f to the broker's process.
func (sim *Simulation) commandInProcess(m *machine, event env.TraceEvent, f func()) {
	sim.command(event, func() { sim.withContext(sim.context.fork(m.proc.name), f) })
}
