package sim

// This file decides how long a message takes.

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/locale"
)

// One-way network latencies in virtual milliseconds.
const (
	zkLatencyMS            = 1 // of requests, responses and watch events
	kafkaRequestLatencyMS  = 2
	kafkaResponseLatencyMS = 1
)

// maxAddedLatencyMS is far below the default timeouts, so that a latency reorders events without being a fault.
const maxAddedLatencyMS = 20

// SetLatency adds zkMS to each later message between a broker and ZooKeeper, and networkMS to each Kafka request
// and response that it sends or receives. It replaces earlier values, and outlasts a restart.
func (sim *Simulation) SetLatency(id kafka.BrokerID, zkMS, networkMS int64) error {
	m, err := sim.findMachine(id)
	if err != nil {
		return err
	}
	if min(zkMS, networkMS) < 0 || max(zkMS, networkMS) > maxAddedLatencyMS {
		return locale.NewMessage("sim.invalidLatency", "max", maxAddedLatencyMS)
	}
	m.zkLatencyMS, m.networkLatencyMS = zkMS, networkMS
	sim.command(brokerEvent(id, events.SetLatency{Broker: id, ZkMS: zkMS, NetworkMS: networkMS}), func() {})
	return nil
}

func (p *process) zkLatency() int64 {
	if p.machine == nil {
		return zkLatencyMS
	}
	return zkLatencyMS + p.machine.zkLatencyMS
}

// addedLatency returns what SetLatency adds to a message between a process and a broker.
func (sim *Simulation) addedLatency(from *process, to kafka.BrokerID) (ms int64) {
	for _, m := range []*machine{from.machine, sim.brokers[to]} {
		if m != nil {
			ms += m.networkLatencyMS
		}
	}
	return ms
}
