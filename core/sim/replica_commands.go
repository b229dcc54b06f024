package sim

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/env"
)

// Script commands that act on a broker's replicas and log directories.

// Lag suspends or resumes a follower's fetching of a partition.
func (sim *Simulation) Lag(id kafka.BrokerID, tp kafka.TopicPartition, on bool) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	if s, hosted := m.server.Broker().Hosted(tp); !hosted || s.Role != broker.RoleFollower {
		return fmt.Errorf("broker %d does not follow %s; only a follower can lag", id, tp)
	}
	key := "admin.catch-up"
	if on {
		key = "admin.lag"
	}
	event := brokerEvent(env.Fault, key, id)
	event.Args = append(event.Args, env.Arg("partition", tp.String()))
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
	sim.commandInProcess(m, brokerEvent(env.Fault, "admin.catch-up.all", id), func() {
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
	key := "admin.logdir.unblock"
	if on {
		key = "admin.logdir.block"
	}
	event := brokerEvent(env.Fault, key, id)
	event.Args = append(event.Args, env.Arg("dir", env.Int(dir)), env.Arg("name", name))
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
	event := brokerEvent(env.Fault, "admin.logdir.fail", id)
	event.Args = append(event.Args, env.Arg("dir", env.Int(dir)))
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

// Produce appends n records to the log of a partition's leader, like a producer with acks=1.
func (sim *Simulation) Produce(tp kafka.TopicPartition, n int64) kafka.Error {
	code := kafka.NOT_LEADER_OR_FOLLOWER
	sim.command(env.TraceEvent{
		Kind:   env.Admin,
		Entity: tp.String(),
		Msg:    "admin.produce",
		Args:   []env.Field{env.Arg("partition", tp.String()), env.Arg("records", n)},
	}, func() {
		for _, id := range sim.Brokers() {
			m := sim.brokers[id]
			if m.server == nil || m.proc.paused || code == kafka.NONE {
				continue
			}
			sim.withContext(sim.context.fork(m.proc.name), func() { code = m.server.Broker().Append(tp, n) })
		}
	})
	return code
}
