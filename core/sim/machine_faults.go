package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Script commands for the faults of a broker's machine: network partitions and lost storage.

// link is the network between two brokers, with the lower ID first.
type link [2]kafka.BrokerID

func newLink(a, b kafka.BrokerID) link { return link{min(a, b), max(a, b)} }

func (l link) change(cut bool) state.Changes {
	a, b := l[0].String(), l[1].String()
	return state.Changes{state.CutLink(a, b).SetIf(cut, true), state.CutLink(b, a).SetIf(cut, true)}
}

// isCutOff reports whether a network partition lies between the sender and the recipient of a request.
// The packets vanish, so both sides see silence instead of an error, and TCP delivers the messages of
// an open connection once the partition heals.
func (sim *Simulation) isCutOff(x *exchange) bool {
	from, to := x.from.machine, sim.brokers[x.conn.To]
	return from != nil && to != nil && from != to &&
		(from.isolated || to.isolated || sim.cutLinks[newLink(from.ID, to.ID)])
}

// Isolate cuts a broker off from ZooKeeper and the other brokers, but not from clients. The isolation
// outlasts a restart.
func (sim *Simulation) Isolate(id kafka.BrokerID) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	if m.isolated {
		return locale.NewMessage("sim.brokerIsolated", "broker", id)
	}
	m.isolated = true
	sim.command(brokerEvent(id, events.IsolateBroker{Broker: id}, state.IsolatedBroker(id.String()).Set(true)), func() {
		if s, err := sim.brokerSession(id); err == nil {
			s.disconnect()
		}
	})
	return nil
}

// Isolated reports whether Isolate is in effect for a broker.
func (sim *Simulation) Isolated(id kafka.BrokerID) bool {
	return sim.brokers[id] != nil && sim.brokers[id].isolated
}

// Reconnect undoes Isolate.
func (sim *Simulation) Reconnect(id kafka.BrokerID) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	if !m.isolated {
		return locale.NewMessage("sim.brokerNotIsolated", "broker", id)
	}
	m.isolated = false
	sim.command(brokerEvent(id, events.ReconnectBroker{Broker: id}, state.IsolatedBroker(id.String()).Unset()), func() {
		sim.unblock()
		sim.retryConnections()
		if s, err := sim.brokerSession(id); err == nil {
			s.reconnect()
		}
	})
	return nil
}

// SetLinkCut cuts or heals all connections between two brokers, including future ones.
func (sim *Simulation) SetLinkCut(a, b kafka.BrokerID, cut bool) error {
	for _, id := range []kafka.BrokerID{a, b} {
		if _, err := sim.findMachine(id); err != nil {
			return err
		}
	}
	l := newLink(a, b)
	event := brokerEvent(a, events.CutLink{Broker: a, Peer: b}, l.change(cut)...)
	switch {
	case a == b:
		return locale.NewMessage("sim.linkToItself", "broker", a)
	case cut && sim.cutLinks[l]:
		return locale.NewMessage("sim.linkCut", "first", a, "second", b)
	case cut:
		sim.cutLinks[l] = true
	case !sim.cutLinks[l]:
		return locale.NewMessage("sim.linkNotCut", "first", a, "second", b)
	default:
		delete(sim.cutLinks, l)
		event.Data = events.HealLink{Broker: a, Peer: b}
	}
	sim.command(event, sim.unblock)
	return nil
}

// LinkCut reports whether SetLinkCut has cut the link between two brokers.
func (sim *Simulation) LinkCut(a, b kafka.BrokerID) bool { return sim.cutLinks[newLink(a, b)] }

func (sim *Simulation) dumpNetwork(d *state.Changes) {
	for l := range sim.cutLinks {
		d.Add(l.change(true)...)
	}
	for id, m := range sim.brokers {
		d.Add(state.IsolatedBroker(id.String()).SetIf(m.isolated, true))
	}
}

// LosePower crashes a broker and removes the last records of each of its logs, as if they had only
// been in the page cache.
func (sim *Simulation) LosePower(id kafka.BrokerID, records int64) error {
	m, err := sim.runningBroker(id)
	if err != nil {
		return err
	}
	sim.command(brokerEvent(id, events.LosePower{Broker: id, Records: records}), func() {
		m.crashed = true
		sim.halt(m)
		for _, tp := range slices.SortedFunc(maps.Keys(m.disk.Logs), kafka.ComparePartitions) {
			log := m.disk.Logs[tp]
			if before := log.EndOffset; before > 0 && records > 0 {
				log.Truncate(max(0, before-records))
				sim.records.noteRisk(tp.String(), events.LostStorageRisk)
				sim.emit(env.TraceEvent{
					Data:   events.LogTailLost{From: before, LogEndOffset: log.EndOffset},
					Thread: id.String(), Entity: tp.String(),
					Changes: log.Changes(state.Broker(id.String()), tp.String()),
				})
			}
		}
	})
	return nil
}

// WipeDisk gives a stopped broker an empty disk.
func (sim *Simulation) WipeDisk(id kafka.BrokerID) error {
	if err := sim.CanStart(id); err != nil {
		return err
	}
	m := sim.brokers[id]
	for tp := range m.disk.Logs { // order is irrelevant
		sim.records.noteRisk(tp.String(), events.LostStorageRisk)
	}
	m.disk = broker.NewDisk(len(m.disk.Dirs))
	path := state.Broker(id.String())
	sim.command(brokerEvent(id, events.WipeDisk{Broker: id}, path.Logs().Unset(), path.Tails().Unset()), func() {})
	return nil
}
