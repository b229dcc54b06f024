package sim

import (
	"container/heap"
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/zk"
)

// Faults of a ZooKeeper ensemble as its clients see them: stale reads from a lagging follower,
// reconnection to another server, and quorum loss. The first two require a zk.Ensemble store.

var errSingleServer = locale.NewMessage("sim.singleServer")

// ensembleWithFollower returns the ensemble, or an error if server is not one of its followers.
func (sim *Simulation) ensembleWithFollower(server int) (zk.Ensemble, error) {
	e, ok := sim.config.Store.(zk.Ensemble)
	switch {
	case !ok:
		return nil, errSingleServer
	case server < 1 || server >= e.Servers():
		return nil, locale.NewMessage("sim.invalidFollower", "server", server, "max", e.Servers()-1)
	}
	return e, nil
}

// LagServer makes a ZooKeeper follower fall behind, so that its clients read stale data.
func (sim *Simulation) LagServer(server int) error {
	e, err := sim.ensembleWithFollower(server)
	if err != nil {
		return err
	}
	sim.lagging[server] = true
	e.Lag(server, true)
	sim.command(serverEvent(server, events.LagZkServer{Server: server},
		state.LaggingServer(strconv.Itoa(server)).Set(true)), func() {})
	return nil
}

// CatchUpServer lets a lagging follower catch up and send its delayed watch events.
func (sim *Simulation) CatchUpServer(server int) error {
	e, err := sim.ensembleWithFollower(server)
	if err != nil {
		return err
	}
	delete(sim.lagging, server)
	sim.command(serverEvent(server, events.CatchUpZkServer{Server: server},
		state.LaggingServer(strconv.Itoa(server)).Unset()), func() {
		sim.context.thread = "zk"
		sim.dispatchWatches(e.Lag(server, false))
	})
	return nil
}

func serverEvent(server int, data events.Command, changes ...state.Change) env.TraceEvent {
	return env.TraceEvent{Data: data, Entity: "ZooKeeper server " + strconv.Itoa(server), Changes: changes}
}

// MoveClient reconnects the session of a process to another server. It fails if that server is
// behind the last zxid the client has seen, because a client must never go back in time.
func (sim *Simulation) MoveClient(client string, server int) error {
	if server != 0 {
		if _, err := sim.ensembleWithFollower(server); err != nil {
			return err
		}
	}
	e, ok := sim.config.Store.(zk.Ensemble)
	p := sim.processes[client]
	switch {
	case !ok:
		return errSingleServer
	case p == nil || p.session() == nil || p.session().server != state.SessionConnected:
		return locale.NewMessage("sim.notConnected", "client", client)
	}
	s := p.session()
	before := e.Server(s.id)
	if !e.Move(s.id, server, s.lastZxid) {
		return locale.NewMessage("sim.serverBehind", "server", server, "client", client)
	}
	event := serverEvent(server, events.MoveZkClient{Server: server, Client: client, From: before}, s.serverChange())
	sim.command(event, func() {
		s.disconnect()
		s.scheduleReconnect(s.reconnect)
	})
	return nil
}

// serverChange returns the state document entry for the session's server. The entry is absent for
// the leader.
func (s *session) serverChange() state.Change {
	path := state.Session(s.key()).Server()
	if e, ok := s.sim.config.Store.(zk.Ensemble); ok && e.Server(s.id) != 0 {
		return path.Set(e.Server(s.id))
	}
	return path.Unset()
}

// HasQuorum reports whether a majority of the ZooKeeper servers is up.
func (sim *Simulation) HasQuorum() bool { return !sim.noQuorum }

// LoseQuorum takes down a majority of the ZooKeeper servers. Every connection breaks, but no
// session expires, because only a leader expires sessions.
func (sim *Simulation) LoseQuorum() error {
	if sim.noQuorum {
		return locale.NewMessage("sim.quorumLost")
	}
	sim.noQuorum = true
	sim.command(env.TraceEvent{
		Data:    events.LoseQuorum{},
		Entity:  "ZooKeeper",
		Changes: state.Changes{state.QuorumLost.Set(true)},
	}, func() {
		for _, s := range sim.allSessions {
			if s.server == state.SessionConnected {
				s.disconnect()
				s.deferUntilReachable(s.reconnect)
			}
			s.suspendExpiry()
		}
	})
	return nil
}

// suspendExpiry cancels the session timeout while the ensemble has no leader.
func (s *session) suspendExpiry() {
	if s.expiry == nil {
		return
	}
	s.stopExpiry()
	s.trace("zk", events.SessionTimeoutSuspended{Client: s.proc.name})
}

// RegainQuorum restores the majority. The new leader starts a new zxid epoch and restarts every
// session timeout, so running clients reconnect with their old sessions.
func (sim *Simulation) RegainQuorum() error {
	if !sim.noQuorum {
		return locale.NewMessage("sim.quorumNotLost")
	}
	sim.noQuorum = false
	sim.command(env.TraceEvent{
		Data:    events.RegainQuorum{},
		Entity:  "ZooKeeper",
		Changes: state.Changes{state.QuorumLost.Unset()},
	}, func() {
		if e, isEnsemble := sim.config.Store.(zk.Ensemble); isEnsemble {
			e.Elect()
		}
		for _, s := range sim.allSessions {
			if s.server == state.SessionDisconnected {
				s.stopHeartbeats()
			}
		}
		sim.retryConnections()
	})
	return nil
}

// deferUntilReachable reports whether the quorum is lost or the client is isolated and, if so, arranges
// for retry to run after that may have changed.
func (s *session) deferUntilReachable(retry func()) bool {
	unreachable := s.sim.noQuorum || s.proc.machine != nil && s.proc.machine.isolated
	if unreachable {
		s.sim.connectionRetries = append(s.sim.connectionRetries, func() { s.scheduleReconnect(retry) })
	}
	return unreachable
}

func (sim *Simulation) retryConnections() {
	due := sim.connectionRetries
	sim.connectionRetries = nil
	for _, retry := range due {
		retry()
	}
}

// scheduleReconnect runs retry after the client library's reconnect delay.
func (s *session) scheduleReconnect(retry func()) {
	if s.proc.dead {
		return
	}
	s.out.push(&Action{Kind: StateToClient, Description: "reconnect", Due: reconnectDelayMS, reconnects: s, run: retry})
	heap.Init(&s.sim.queue)
}

// dumpEnsemble writes the active ensemble faults to the state document.
func (sim *Simulation) dumpEnsemble(d *state.Changes) {
	for _, server := range slices.Sorted(maps.Keys(sim.lagging)) {
		d.Add(state.LaggingServer(strconv.Itoa(server)).Set(true))
	}
	d.Add(state.QuorumLost.SetIf(sim.noQuorum, true))
}
