package sim

import (
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// This file handles ZooKeeper sessions that have no client because they predate the simulation, for
// example those in a loaded snapshot.

// Orphan is a session that already exists in the store when the simulation starts, for example
// after loading a dump. It behaves like the session of a crashed process and eventually expires.
type Orphan struct {
	Session   zk.SessionID   `json:"session"`
	TimeoutMS int32          `json:"timeoutMS"`
	Broker    kafka.BrokerID `json:"broker"` // the owner, or NoBroker for other clients
}

// adoptOrphan attaches the session to a dead placeholder process and starts its timeout.
func (sim *Simulation) adoptOrphan(o Orphan) {
	p := &process{sim: sim, name: o.Broker.String(), clientArg: env.Arg("client", o.Broker.String()), dead: true}
	if o.Broker == kafka.NoBroker {
		p.name = "before" + strconv.Itoa(len(sim.allSessions))
	} else if m := sim.brokers[o.Broker]; m != nil {
		m.proc = p
	}
	s := &session{
		sim:           sim,
		proc:          p,
		id:            o.Session,
		timeout:       o.TimeoutMS,
		server:        disconnected,
		state:         zk.Disconnected,
		number:        1,
		serverWatches: map[zk.SessionWatch]bool{},
	}
	s.out = &pipe{sim: sim, name: "zk." + p.name, latency: zkRequestLatencyMS}
	s.in = &pipe{sim: sim, name: "client." + p.name, latency: zkResponseLatencyMS}
	p.sessions = []*session{s}
	sim.sessions[s.id] = s
	sim.allSessions = append(sim.allSessions, s)
	s.scheduleExpiry()
}

// orphanedSession returns an unexpired session of a dead process of broker id, or nil.
func (sim *Simulation) orphanedSession(id kafka.BrokerID) *session {
	for _, s := range sim.allSessions {
		if s.proc.name == id.String() && s.proc.dead && (s.server == connected || s.server == disconnected) {
			return s
		}
	}
	return nil
}
