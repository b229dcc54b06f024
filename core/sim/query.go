package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Read-only queries about the state of a simulation.

// Settled reports whether the simulation is idle with nothing held, paused or disconnected, and no
// lagging ZooKeeper server. Only then can caches be expected to agree with ZooKeeper.
func (sim *Simulation) Settled() bool {
	if len(sim.held)+len(sim.lagging)+len(sim.cutLinks) > 0 || sim.noQuorum || !sim.Idle() {
		return false
	}
	if slices.ContainsFunc(sim.Brokers(), sim.Isolated) {
		return false
	}
	// A leader that has retried for long does so in the background, and may be waiting for a timeout.
	for _, x := range sim.exchanges { // order is irrelevant
		if x.request.Kind() == request.AlterIsrAPI && !x.isAbandoned() {
			return false
		}
	}
	// A controller retries in the background too, and its next attempt will succeed if the broker is up.
	brokers := sim.Brokers()
	for _, from := range brokers {
		isAwaited := func(to kafka.BrokerID) bool {
			return sim.Started(to) && sim.Server(from).Controller().HasRequestsFor(to)
		}
		if sim.Started(from) && slices.ContainsFunc(brokers, isAwaited) {
			return false
		}
	}
	for _, p := range sim.processes {
		if s := p.session(); p.paused || s != nil && s.server == state.SessionDisconnected {
			return false
		}
	}
	return true
}

// HasLaggingReplica reports whether a script keeps a replica on a running broker from catching up.
func (sim *Simulation) HasLaggingReplica() bool {
	return slices.ContainsFunc(sim.Brokers(), func(id kafka.BrokerID) bool {
		return sim.Running(id) && len(sim.Server(id).Broker().Lagging()) > 0
	})
}

// Running reports whether broker id has a process.
func (sim *Simulation) Running(id kafka.BrokerID) bool {
	m := sim.brokers[id]
	return m != nil && m.server != nil
}

// Started reports whether broker id is in the RUNNING state.
func (sim *Simulation) Started(id kafka.BrokerID) bool {
	return sim.Running(id) && sim.brokers[id].server.State() == server.Running
}

// Server returns the server of broker id, or nil if it is not running.
func (sim *Simulation) Server(id kafka.BrokerID) *server.Server {
	if m := sim.brokers[id]; m != nil {
		return m.server
	}
	return nil
}

// Log returns the log of a partition on a broker's disk, or nil. The caller must not modify it.
func (sim *Simulation) Log(id kafka.BrokerID, tp kafka.TopicPartition) *broker.Log {
	if m := sim.brokers[id]; m != nil {
		return m.disk.Logs[tp]
	}
	return nil
}

// HasFailedLogDir reports whether broker id is running with an offline log directory.
func (sim *Simulation) HasFailedLogDir(id kafka.BrokerID) bool {
	return sim.Running(id) && sim.brokers[id].disk.AnyOffline()
}

// ActiveController returns the broker that considers itself the controller, or NoBroker. If several
// do, it returns the one with the highest epoch; the others are zombies.
func (sim *Simulation) ActiveController() kafka.BrokerID {
	controller, epoch := kafka.NoBroker, int32(-1)
	for _, id := range sim.Brokers() {
		if m := sim.brokers[id]; m.server != nil && m.server.Controller().IsActive() &&
			m.server.Controller().Epoch() > epoch {
			controller, epoch = id, m.server.Controller().Epoch()
		}
	}
	return controller
}

// AvailableBrokers returns the brokers that a new topic can be assigned to: those that are registered,
// and those that are about to be. As in Kafka, a crashed broker counts until its session expires.
func (sim *Simulation) AvailableBrokers() []kafka.BrokerID {
	var available []kafka.BrokerID
	for _, b := range sim.config.Setup.Brokers {
		m := sim.brokers[b.ID]
		isStarting := m.server != nil && m.server.State() < server.Running && !m.proc.paused && !m.isolated
		if isStarting || m.registration != nil && m.registration.isOpenAtServer() {
			available = append(available, b.ID)
		}
	}
	return available
}

// RegistrationEpoch returns the broker epoch of the latest registration of broker id, even if that
// process has exited.
func (sim *Simulation) RegistrationEpoch(id kafka.BrokerID) (int64, error) {
	m, err := sim.findMachine(id)
	if err != nil {
		return 0, err
	}
	if len(m.epochs) == 0 {
		return 0, locale.NewMessage("sim.notRegistered", "broker", id)
	}
	return m.epochs[len(m.epochs)-1], nil
}

// PartitionCount returns a topic's partition count according to the metadata cache of the first
// responsive broker, or 0 if it is unknown.
func (sim *Simulation) PartitionCount(topic string) int {
	if b := sim.firstResponsiveBroker(); b != nil {
		return len(b.CachedTopic(topic))
	}
	return 0
}

// Leader returns a partition's leader according to ZooKeeper, or kafka.NoBroker.
func (sim *Simulation) Leader(tp kafka.TopicPartition) kafka.BrokerID {
	return sim.records.storedLeader(tp)
}

func (sim *Simulation) firstResponsiveBroker() *broker.Broker {
	for _, id := range sim.Brokers() {
		if m := sim.brokers[id]; m.server != nil && !m.proc.paused {
			return m.server.Broker()
		}
	}
	return nil
}

// NthRegistration returns the broker epoch of the nth registration of broker id, counting from 1.
// For n = 0 it returns kafka.UnknownBrokerEpoch, as in recordings of real Kafka.
func (sim *Simulation) NthRegistration(id kafka.BrokerID, n int) (int64, error) {
	m, err := sim.findMachine(id)
	if err != nil {
		return 0, err
	}
	if n == 0 {
		return kafka.UnknownBrokerEpoch, nil
	}
	if n > len(m.epochs) {
		return 0, locale.NewMessage("sim.unknownRegistration", "broker", id, "times", len(m.epochs), "number", n)
	}
	return m.epochs[n-1], nil
}

// Brokers returns the IDs of all brokers, running or not, in ascending order.
func (sim *Simulation) Brokers() []kafka.BrokerID { return slices.Sorted(maps.Keys(sim.brokers)) }

// GuardEnabled reports whether a safety check listed in env.Guards is enabled, as is the default.
func (sim *Simulation) GuardEnabled(name string) bool {
	on, set := sim.guards[name]
	return on || !set
}

// Held returns the full names of all held targets, sorted, without the staging.
func (sim *Simulation) Held() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(sim.held)), func(name string) bool { return sim.staged[name] })
}
