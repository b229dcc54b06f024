package sim

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// Script commands that act on a broker's replicas and log directories.

// Lag suspends or resumes a follower's fetching of a partition.
func (sim *Simulation) Lag(id kafka.BrokerID, tp kafka.TopicPartition, on bool) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	if s, hosted := m.server.Broker().Hosted(tp); !hosted || s.Role != state.RoleFollower {
		return fmt.Errorf("broker %d does not follow %s; only a follower can lag", id, tp)
	}
	event := brokerEvent(id, events.CatchUpReplica{Broker: id, Partition: tp})
	if on {
		event.Data = events.LagReplica{Broker: id, Partition: tp}
	}
	sim.commandInProcess(m, event, func() { m.server.Broker().Lag(tp, on) })
	return nil
}

// CatchUp resumes the fetching of all partitions on which a broker lags.
func (sim *Simulation) CatchUp(id kafka.BrokerID) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	b := m.server.Broker()
	sim.commandInProcess(m, brokerEvent(id, events.CatchUpBroker{Broker: id}), func() {
		b.SetLagging(b.Lagging(), false)
	})
	return nil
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
		return fmt.Errorf("log directory %d of broker %d has already failed", dir, id)
	}
	event := brokerEvent(id, events.FailLogDir{Broker: id, Dir: dir})
	sim.commandInProcess(m, event, func() { m.server.Broker().FailLogDir(dir) })
	return nil
}

func (sim *Simulation) machineWithDir(id kafka.BrokerID, dir int) (*machine, error) {
	m, err := sim.findMachine(id)
	if err == nil && (dir < 0 || dir >= len(m.disk.Dirs)) {
		err = fmt.Errorf("broker %d has no log directory %d (want 0 to %d)", id, dir, len(m.disk.Dirs)-1)
	}
	return m, err
}

// commandInProcess is like command, but attributes the trace events of f to the broker's process.
func (sim *Simulation) commandInProcess(m *machine, event env.TraceEvent, f func()) {
	sim.command(event, func() { sim.withContext(sim.context.fork(m.proc.name), f) })
}
