package sim

import (
	"container/heap"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// Faults of a ZooKeeper ensemble as its clients see them: stale reads from a lagging follower,
// reconnection to another server, and quorum loss. The first two require a zk.Ensemble store.

// Keys under hold/ in the state document.
const (
	quorumLostKey       = "zk.quorum"
	laggingServerPrefix = "zk.server."
)

var errSingleServer = errors.New("ZooKeeper has only one server; add servers=3 to the cluster command")

// ensembleWithFollower returns the ensemble, or an error if server is not one of its followers.
func (sim *Simulation) ensembleWithFollower(server int) (zk.Ensemble, error) {
	e, ok := sim.config.Store.(zk.Ensemble)
	switch {
	case !ok:
		return nil, errSingleServer
	case server < 1 || server >= e.Servers():
		return nil, fmt.Errorf("invalid follower %d (want 1 to %d; server 0 is the leader)", server, e.Servers()-1)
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
	sim.command(serverEvent("admin.zk.lag", server,
		env.Set(true, "hold", laggingServerPrefix+strconv.Itoa(server))), func() {})
	return nil
}

// CatchUpServer lets a lagging follower catch up and send its delayed watch events.
func (sim *Simulation) CatchUpServer(server int) error {
	e, err := sim.ensembleWithFollower(server)
	if err != nil {
		return err
	}
	delete(sim.lagging, server)
	sim.command(serverEvent("admin.zk.catch-up", server,
		env.Unset("hold", laggingServerPrefix+strconv.Itoa(server))), func() {
		sim.context.thread = "zk"
		sim.dispatchWatches(e.Lag(server, false))
	})
	return nil
}

func serverEvent(msg string, server int, changes ...env.Change) env.TraceEvent {
	return env.TraceEvent{Kind: env.Fault, Entity: "ZooKeeper server " + strconv.Itoa(server), Msg: msg,
		Args: []env.Field{env.Arg("server", env.Int(int32(server)))}, Changes: changes}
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
	case p == nil || p.session() == nil || p.session().server != connected:
		return fmt.Errorf("%s is not connected to ZooKeeper; use a broker ID, a client name or admin", client)
	}
	s := p.session()
	before := e.Server(s.id)
	if !e.Move(s.id, server, s.lastZxid) {
		return fmt.Errorf("server %d is behind the last zxid seen by client %s; let it catch up first", server, client)
	}
	event := serverEvent("admin.zk.move", server, s.serverChange())
	event.Args = append(event.Args, env.Arg("client", client), env.Arg("from", env.Int(int32(before))))
	sim.command(event, func() {
		s.disconnect("zk.session.cut")
		s.scheduleReconnect(s.reconnect)
	})
	return nil
}

// serverChange returns the state document entry for the session's server. The entry is absent for
// the leader.
func (s *session) serverChange() env.Change {
	path := env.NewPath("session", s.key(), "server")
	if e, ok := s.sim.config.Store.(zk.Ensemble); ok && e.Server(s.id) != 0 {
		return env.Set(env.Int(int32(e.Server(s.id))), path...)
	}
	return env.Unset(path...)
}

// LoseQuorum takes down a majority of the ZooKeeper servers. Every connection breaks, but no
// session expires, because only a leader expires sessions.
func (sim *Simulation) LoseQuorum() error {
	if sim.noQuorum {
		return errors.New("the quorum is already lost")
	}
	sim.noQuorum = true
	sim.command(env.TraceEvent{
		Kind:    env.Fault,
		Entity:  "ZooKeeper",
		Msg:     "admin.quorum.lost",
		Changes: []env.Change{env.Set(true, "hold", quorumLostKey)},
	}, func() {
		for _, s := range sim.allSessions {
			if s.server == connected {
				s.disconnect("zk.session.cut")
				s.deferUntilQuorum(s.reconnect)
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
	if s.sim.tracing() {
		s.sim.emit(env.TraceEvent{
			Kind:    env.SessionDisconnect,
			Thread:  "zk",
			Entity:  "session " + s.proc.name,
			Msg:     "zk.session.kept",
			Args:    []env.Field{s.proc.clientArg},
			Changes: s.changes(),
			IDs:     env.IDs{Session: s.key()},
		})
	}
}

// RegainQuorum restores the majority. The new leader starts a new zxid epoch and restarts every
// session timeout, so running clients reconnect with their old sessions.
func (sim *Simulation) RegainQuorum() error {
	if !sim.noQuorum {
		return errors.New("the quorum is not lost")
	}
	sim.noQuorum = false
	sim.command(env.TraceEvent{
		Kind:    env.Release,
		Entity:  "ZooKeeper",
		Msg:     "admin.quorum.back",
		Changes: []env.Change{env.Unset("hold", quorumLostKey)},
	}, func() {
		if e, isEnsemble := sim.config.Store.(zk.Ensemble); isEnsemble {
			e.Elect()
		}
		for _, s := range sim.allSessions {
			if s.server == disconnected {
				s.stopHeartbeats()
			}
		}
		due := sim.quorumRetries
		sim.quorumRetries = nil
		for _, retry := range due {
			retry()
		}
	})
	return nil
}

// deferUntilQuorum reports whether the quorum is lost and, if so, arranges for retry to run after
// it is restored.
func (s *session) deferUntilQuorum(retry func()) bool {
	if s.sim.noQuorum {
		s.sim.quorumRetries = append(s.sim.quorumRetries, func() { s.scheduleReconnect(retry) })
	}
	return s.sim.noQuorum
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
func (sim *Simulation) dumpEnsemble(d env.Dump) {
	for _, server := range slices.Sorted(maps.Keys(sim.lagging)) {
		d.Set(true, "hold", laggingServerPrefix+strconv.Itoa(server))
	}
	if sim.noQuorum {
		d.Set(true, "hold", quorumLostKey)
	}
}
