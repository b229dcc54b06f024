package sim

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// Connection loss, reconnection and expiration of ZooKeeper sessions.

// reconnectDelayMS is how long the client library waits before it reconnects.
const reconnectDelayMS = 1000

// dropConnection discards all messages in flight and notifies the client immediately.
func (s *session) dropConnection() {
	s.out.clear()
	s.discardIncoming()
	s.onDisconnected()
}

// discardIncoming discards what is on its way to the client.
func (s *session) discardIncoming() {
	lost := s.in.queue
	s.in.clear()
	for _, action := range lost {
		if action.isZkReply {
			s.traceReply(action, events.ZkMessageLost{Client: s.proc.name, Description: action.Description})
		}
	}
}

// onDisconnected runs when the client notices a broken connection. Outstanding requests fail with
// ConnectionLoss, which Do has already stored as their default result.
func (s *session) onDisconnected() {
	s.disconnectPending = false
	lost := s.batches
	s.batches, s.unsent, s.inFlight = nil, nil, 0
	s.setState(zk.Disconnected)
	for _, b := range lost {
		b.thread.context.addCause(s.sim.context.last())
		b.thread.onCallComplete()
	}
	s.finishClose()
}

// finishClose resumes the thread that is blocked in Close, if any.
func (s *session) finishClose() {
	if t := s.closing; t != nil {
		s.closing, s.state = nil, zk.ClosedState
		t.context.addCause(s.sim.context.last())
		t.onCallComplete()
	}
}

// markDisconnected records that the server has lost the connection and starts the session timeout.
func (s *session) markDisconnected() {
	if s.server != state.SessionConnected {
		return
	}
	s.server = state.SessionDisconnected
	s.scheduleExpiry()
}

// scheduleExpiry starts the session timeout unless it is already running. Sessions cannot expire
// without a quorum.
func (s *session) scheduleExpiry() {
	if s.expiry != nil || s.sim.noQuorum {
		return
	}
	s.expiry = s.sim.schedule(&Action{
		Kind:        SessionExpiry,
		Description: "session of " + s.proc.name,
		Due:         s.sim.now + int64(s.timeout),
		name:        "expiry." + s.proc.name,
		number:      s.number,
		cause:       s.sim.context.last(),
		run:         s.expire,
		duePath:     state.Session(s.key()).ExpiresAtMS(),
	})
}

// stopHeartbeats starts the session timeout without closing the connection, as happens when the
// client is paused.
func (s *session) stopHeartbeats() {
	s.scheduleExpiry()
	s.trace("zk", events.HeartbeatsStopped{Client: s.proc.name})
}

// resumeHeartbeats cancels the session timeout if the session is still connected.
func (s *session) resumeHeartbeats() {
	if s.server != state.SessionConnected || s.expiry == nil {
		return
	}
	s.stopExpiry()
	s.trace("zk", events.HeartbeatsResumed{Client: s.proc.name})
}

func (s *session) stopExpiry() {
	if s.expiry != nil {
		s.expiry.done = true
		s.expiry = nil
	}
}

// disconnect breaks the connection. The server drops the session's watches, which belong to the
// connection, but keeps the session until it times out.
func (s *session) disconnect() {
	if s.server != state.SessionConnected {
		return
	}
	if err := s.sim.config.Store.Cut(s.id); err != nil {
		s.sim.fail(err)
		return
	}
	s.discardIncoming()
	s.markDisconnected()
	watchChanges := s.clearServerWatches()
	s.trace("", events.SessionDisconnected{Client: s.proc.name}, watchChanges...)
	switch {
	case s.proc.dead:
	case s.proc.paused: // it notices after resuming; anything it sends before then is lost
		s.out.clear()
		s.disconnectPending = true
		s.in.push(&Action{Kind: StateToClient, Description: "Disconnected", proc: s.proc, run: func() {
			s.out.clear()
			s.onDisconnected()
		}})
	default:
		s.dropConnection()
	}
}

// reconnect restores the connection and the client's watches. If the session has expired in the
// meantime, the client is notified of that instead.
func (s *session) reconnect() {
	isOver := s.proc.dead || s.state == zk.Expired || s.state == zk.ClosedState
	if isOver || s.isCut || s.server == state.SessionConnected {
		return
	}
	if s.proc.paused || s.disconnectPending { // the client must first notice the disconnection
		s.in.push(&Action{Kind: StateToClient, Description: "reconnect", proc: s.proc, reconnects: s, run: s.reconnect})
		return
	}
	if s.deferUntilReachable(s.reconnect) {
		return
	}
	if s.server != state.SessionDisconnected {
		s.notifyExpired()
		return
	}
	s.sim.context.thread = "zk"
	ok, effects, err := s.sim.config.Store.Heal(StartTimeMS+s.sim.now, s.id, s.lastZxid, s.heldWatches())
	if err != nil {
		s.sim.fail(err)
		return
	}
	if !ok {
		s.notifyExpired()
		return
	}
	s.server = state.SessionConnected
	s.stopExpiry()
	s.trace("", events.SessionReconnected{Client: s.proc.name})
	s.in.push(&Action{
		Kind:        StateToClient,
		Description: "Connected",
		proc:        s.proc,
		run:         func() { s.setState(zk.Connected) },
	})
	s.sim.recordWatches(effects)
	s.sim.dispatchWatches(effects)
}

// notifyExpired schedules delivery of the Expired state to the client.
func (s *session) notifyExpired() {
	s.in.push(&Action{Kind: StateToClient, Description: "Expired", proc: s.proc, run: func() {
		if s.state == zk.Expired || s.state == zk.ClosedState {
			return
		}
		s.dropConnection()
		s.trace("", events.SessionExpiryReceived{Client: s.proc.name})
		s.setState(zk.Expired)
	}})
}

// expire ends the session on the server, which closes the connection without saying why. The client
// finds out only when it reconnects. Until then, a broker that was replaced during a long pause still
// acts as a leader, and acknowledges the writes that have piled up.
func (s *session) expire() {
	if !s.isOpenAtServer() {
		return
	}
	wasConnected := s.server == state.SessionConnected
	s.end(state.SessionExpired, events.SessionExpired{Client: s.proc.name}, s.sim.config.Store.Expire)
	s.out.clear()
	if wasConnected && !s.proc.dead {
		s.in.push(&Action{Kind: StateToClient, Description: "Disconnected", proc: s.proc, run: func() {
			s.dropConnection()
			s.scheduleReconnect(s.reconnect)
		}})
	}
}

// loseConnection breaks the connection after a request was applied but before its response arrives.
// The client reconnects automatically, without knowing whether the request succeeded.
func (s *session) loseConnection(path string, request int) {
	s.sim.context.addCause(request)
	s.sim.emit(env.TraceEvent{Data: events.ZkResponseLost{Client: s.proc.name, Path: path}, Entity: path})
	s.disconnect()
	s.out.push(&Action{
		Kind:        StateToClient,
		Description: "reconnect",
		Due:         reconnectDelayMS,
		reconnects:  s,
		run:         s.reconnect,
	})
}

// writesPath reports whether op modifies path.
func writesPath(op zk.Op, path string) bool {
	if op.Kind == zk.Multi {
		return slices.ContainsFunc(op.Ops, func(o zk.Op) bool { return o.Kind != zk.Check && o.Path == path })
	}
	return op.Kind.IsWrite() && op.Path == path
}

// loseReply drops the response to op if it matches a LoseReply fault, and reports whether it did.
// Messages sent before that response still arrive. The trace event of op is request.
func (s *session) loseReply(op zk.Op, request int) bool {
	paths := s.sim.repliesToLose[s.proc.name]
	i := slices.IndexFunc(paths, func(path string) bool { return writesPath(op, path) })
	if i < 0 {
		return false
	}
	path := paths[i]
	s.sim.repliesToLose[s.proc.name] = slices.Delete(paths, i, i+1)
	if len(s.in.queue) == 0 {
		s.loseConnection(path, request)
		return true
	}
	s.in.push(&Action{
		Kind:        ResponseToClient,
		Description: "reply lost " + path,
		proc:        s.proc,
		isZkReply:   true,
		run:         func() { s.loseConnection(path, request) },
	})
	return true
}
