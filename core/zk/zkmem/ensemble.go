package zkmem

import "controllerscope/core/zk"

// This file extends the ZooKeeper emulator to several servers, with leader changes, lagging
// followers and sessions that move between servers.

// Ensemble emulates a replicated ZooKeeper: the embedded Store is the leader, and followers replay
// its transactions, possibly with a delay. It models what clients can observe (stale reads, sync
// and reconnecting to another server), but not the ZAB protocol.
type Ensemble struct {
	*Store
	followers []*follower
	serverOf  map[zk.SessionID]int // a missing entry means the leader
}

// follower is a replica of the leader. It knows every session, but holds watches only for those
// connected to it.
type follower struct {
	*Store
	lagging bool
	pending []func(*Store) zk.Effects // transactions not yet applied, in order
}

// Ensemble makes s the leader of a new ensemble with the given number of servers and starts epoch
// 1. It returns nil if s has committed a transaction.
func (s *Store) Ensemble(servers int) zk.Ensemble {
	if s.zxid != 0 {
		return nil
	}
	e := &Ensemble{Store: s, serverOf: map[zk.SessionID]int{}}
	for range servers - 1 {
		e.followers = append(e.followers, &follower{Store: New(s.options)})
	}
	e.Elect()
	return e
}

// Elect implements zk.Ensemble. A lagging follower enters the new epoch when it catches up.
func (e *Ensemble) Elect() {
	e.startEpoch()
	e.commit(0, &zk.Effects{}, func(s *Store) zk.Effects {
		s.startEpoch()
		return zk.Effects{}
	})
}

// startEpoch increments the epoch half of the zxid and clears the counter half.
func (s *Store) startEpoch() {
	const counterBits = 32
	s.zxid = (s.zxid>>counterBits + 1) << counterBits
}

// Servers implements zk.Ensemble.
func (e *Ensemble) Servers() int { return 1 + len(e.followers) }

// Server implements zk.Ensemble.
func (e *Ensemble) Server(id zk.SessionID) int { return e.serverOf[id] }

func (e *Ensemble) server(n int) *Store {
	if n == 0 {
		return e.Store
	}
	return e.followers[n-1].Store
}

// catchUp applies the pending transactions. It adds only watch activity to effects, because the
// leader has already reported the znode changes.
func (f *follower) catchUp(effects *zk.Effects) {
	for _, apply := range f.pending {
		local := apply(f.Store)
		effects.Fired, effects.Dropped = append(effects.Fired, local.Fired...),
			append(effects.Dropped, local.Dropped...)
	}
	f.pending = nil
}

// commit replicates a transaction to the followers. The server that received the request, origin,
// catches up even if it is lagging, so that clients read their own writes.
func (e *Ensemble) commit(origin int, effects *zk.Effects, apply func(*Store) zk.Effects) {
	for i, f := range e.followers {
		f.pending = append(f.pending, apply)
		if !f.lagging || origin == i+1 {
			f.catchUp(effects)
		}
	}
}

// Lag implements zk.Ensemble.
func (e *Ensemble) Lag(server int, lagging bool) (effects zk.Effects) {
	f := e.followers[server-1]
	f.lagging = lagging
	if !lagging {
		f.catchUp(&effects)
	}
	return effects
}

// Open implements zk.Store.
func (e *Ensemble) Open(now int64, timeoutMS int32) (zk.SessionID, int32, zk.Effects, error) {
	id, negotiated, effects, err := e.Store.Open(now, timeoutMS)
	e.commit(0, &effects, func(s *Store) zk.Effects {
		_, _, local, _ := s.Open(now, timeoutMS) // never fails
		return local
	})
	return id, negotiated, effects, err
}

// Apply implements zk.Store.
func (e *Ensemble) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	server := e.serverOf[id]
	if !op.Kind.IsWrite() && op.Kind != zk.Check {
		return e.applyLocally(now, id, op, server)
	}
	sess := e.sessions[id]
	r, effects, err := e.Store.Apply(now, id, op)
	if effects.Zxid == 0 {
		if r.Err == zk.ConnectionLoss { // an oversized request closes the connection
			_ = e.Cut(id) // never fails
		}
		return r, effects, err
	}
	auth := sess.auth
	e.commit(server, &effects, func(s *Store) zk.Effects {
		local := zk.Effects{Zxid: s.nextZxid()}
		// Credentials belong to the connection and are not replicated, so supply them here.
		writer := *s.sessions[id]
		writer.auth = auth
		s.write(now, &writer, &op, &local)
		return local
	})
	return r, effects, err
}

// applyLocally runs a non-write request on the session's server. Credentials also go to the leader,
// which authorizes writes.
func (e *Ensemble) applyLocally(now int64, id zk.SessionID, op zk.Op, server int) (zk.Result, zk.Effects, error) {
	var effects zk.Effects
	if op.Kind == zk.Sync && server != 0 {
		e.followers[server-1].catchUp(&effects)
	}
	r, local, err := e.server(server).Apply(now, id, op)
	if op.Kind == zk.AddAuth && server != 0 {
		_, _, _ = e.Store.Apply(now, id, op) // same result as above
	}
	local.Fired, local.Dropped = append(effects.Fired, local.Fired...), append(effects.Dropped, local.Dropped...)
	return r, local, err
}

// Close implements zk.Store.
func (e *Ensemble) Close(now int64, id zk.SessionID) (zk.Effects, error) {
	effects := e.closeSession(id)
	if effects.Zxid != 0 {
		e.commit(e.serverOf[id], &effects, func(s *Store) zk.Effects { return s.closeSession(id) })
	}
	delete(e.serverOf, id)
	return effects, nil
}

// Expire implements zk.Store.
func (e *Ensemble) Expire(now int64, id zk.SessionID) (zk.Effects, error) { return e.Close(now, id) }

// CheckContainers implements zk.ContainerChecker.
func (e *Ensemble) CheckContainers(now int64) []zk.Effects {
	all := e.Store.CheckContainers(now)
	for i := range all {
		path := all[i].Nodes[0].Path
		e.commit(0, &all[i], func(s *Store) zk.Effects {
			t := transaction{store: s, zxid: s.nextZxid(), now: now}
			t.remove(s.nodes[path])
			return t.effects
		})
	}
	return all
}

// Cut implements zk.Store.
func (e *Ensemble) Cut(id zk.SessionID) error {
	if server := e.serverOf[id]; server != 0 {
		_ = e.server(server).Cut(id) // never fails
	}
	return e.Store.Cut(id)
}

// Move implements zk.Ensemble.
func (e *Ensemble) Move(id zk.SessionID, server int, seen int64) bool {
	if s := e.server(server); s.zxid < seen || s.sessions[id] == nil {
		return false
	}
	e.serverOf[id] = server
	return true
}

// Heal implements zk.Store. If the session's server is behind relZxid, the session reconnects to
// the leader instead.
func (e *Ensemble) Heal(now int64, id zk.SessionID, relZxid int64, watches []zk.Watch) (bool, zk.Effects, error) {
	server := e.serverOf[id]
	if server != 0 && !e.Move(id, server, relZxid) {
		server = 0
		delete(e.serverOf, id)
	}
	if server == 0 {
		return e.Store.Heal(now, id, relZxid, watches)
	}
	// Only the leader knows for certain whether the session is still alive.
	if ok, _, _ := e.Store.Heal(now, id, relZxid, nil); !ok {
		return false, zk.Effects{}, nil
	}
	return e.server(server).Heal(now, id, relZxid, watches)
}
