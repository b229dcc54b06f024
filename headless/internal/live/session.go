package live

// This file manages and traces a real-time broker's ZooKeeper sessions.

import (
	"net"
	"slices"
	"sync"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// connector opens a broker's ZooKeeper sessions. It tracks their connections so that killing the
// broker can break them without closing the session.
type connector struct {
	process *Process
	inner   *zkreal.Connector

	// sessions is guarded by the process lock. Open drops the sessions that have ended.
	sessions []*session

	mu      sync.Mutex
	conns   map[net.Conn]struct{} // open connections
	aborted bool
	cut     bool // new connections fail
	frozen  bool // writes block
	thawed  sync.Cond
}

func newConnector(p *Process, a zkreal.Address) *connector {
	c := &connector{process: p, conns: map[net.Conn]struct{}{}}
	c.thawed.L = &c.mu
	c.inner = zkreal.NewConnector(zkreal.LiveOptions{Address: a, Lock: p.lock, Unlock: p.unlock, Dial: c.dial})
	return c
}

func (c *connector) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	conn, err := net.DialTimeout(network, address, timeout)
	if err != nil {
		return nil, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.aborted || c.cut {
		conn.Close()
		return nil, net.ErrClosed
	}
	c.conns[conn] = struct{}{}
	return trackedConn{Conn: conn, connector: c}, nil
}

// trackedConn removes itself from its connector when it is closed.
type trackedConn struct {
	net.Conn
	connector *connector
}

func (t trackedConn) Close() error {
	t.connector.mu.Lock()
	delete(t.connector.conns, t.Conn)
	t.connector.mu.Unlock()
	return t.Conn.Close()
}

// Write blocks while the broker is paused, because heartbeats are sent without the process lock.
func (t trackedConn) Write(data []byte) (int, error) {
	t.connector.mu.Lock()
	for t.connector.frozen {
		t.connector.thawed.Wait()
	}
	t.connector.mu.Unlock()
	return t.Conn.Write(data)
}

func (c *connector) setFrozen(frozen bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.frozen = frozen
	c.thawed.Broadcast()
}

func (c *connector) isCut() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.cut
}

// setCut starts or ends a network partition between the broker and ZooKeeper, and returns the
// previous setting.
func (c *connector) setCut(cut bool) (previous bool) {
	c.mu.Lock()
	previous, c.cut = c.cut, cut
	c.mu.Unlock()
	if cut {
		c.closeConns()
	}
	return previous
}

// Open implements zk.Connector.
func (c *connector) Open(owner zk.Owner, o zk.Options) zk.Session {
	s := &session{
		process:   c.process,
		owner:     owner,
		timeoutMS: o.TimeoutMS,
		watches:   map[watchKey]int64{},
		fired:     map[watchKey]time.Time{},
	}
	c.sessions = slices.DeleteFunc(c.sessions, func(old *session) bool {
		state := old.State()
		return state == zk.Expired || state == zk.ClosedState
	})
	c.sessions = append(c.sessions, s)
	s.inner = c.inner.Open(s, o)
	return s
}

func (c *connector) closeConns() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for conn := range c.conns {
		conn.Close()
	}
	clear(c.conns)
}

// latest returns the most recently opened session, or nil.
func (c *connector) latest() *session {
	c.process.mu.Lock()
	defer c.process.mu.Unlock()
	if len(c.sessions) == 0 {
		return nil
	}
	return c.sessions[len(c.sessions)-1]
}

// connected reports whether the latest session is connected.
func (c *connector) connected() bool {
	s := c.latest()
	return s != nil && s.State() == zk.Connected
}

// abort breaks all connections, as a crash would, and leaves any open session to expire. The caller
// must hold the process lock.
func (c *connector) abort() {
	c.mu.Lock()
	c.aborted = true
	c.mu.Unlock()
	c.closeConns()
	c.setFrozen(false)
	for _, s := range c.sessions {
		go func() {
			c.process.mu.Lock()
			defer c.process.mu.Unlock()
			s.inner.Close() // Stops the client's goroutines. The request cannot reach the server.
		}()
	}
}

type watchKey struct {
	path string
	kind zk.WatchKind
}

// session adds tracing to a ZooKeeper session. It implements zk.Session for the owner and zk.Owner
// for the underlying client, so it sees both requests and notifications.
type session struct {
	process   *Process
	inner     zk.Session
	owner     zk.Owner
	timeoutMS int32
	opened    bool                   // has connected at least once
	watches   map[watchKey]int64     // watches known to be set on the server, and at which zxid
	fired     map[watchKey]time.Time // watches that fired while a batch was in flight
	inFlight  int                    // number of batches in flight
	gaveUp    time.Time              // when it last deleted /controller
}

func (s *session) ID() zk.SessionID { return s.inner.ID() }
func (s *session) State() zk.State  { return s.inner.State() }

// Do implements zk.Session.
func (s *session) Do(ops ...zk.Op) []zk.Result {
	if s.process.Tracing() {
		s.paceElections(ops)
		defer s.process.recorder.beginBatch(ops)()
	}
	sent := time.Now()
	var results []zk.Result
	if s.inFlight++; s.inFlight == 1 {
		clear(s.fired)
	}
	s.process.block(func() {
		results = s.inner.Do(ops...)
		s.inFlight--
		s.process.progress++
	})
	s.failOversized(ops, results)
	s.process.recorder.measure(func(size *clusterSize) { size.addCalls(ops, results) })
	if s.process.Tracing() {
		for i, op := range ops {
			s.traceOp(op, results[i], sent)
		}
	}
	return results
}

// Close implements zk.Session.
func (s *session) Close() {
	// Traced first, because other brokers see the effects before the response arrives.
	if s.inner.State() == zk.Connected {
		s.traceState(env.SessionClose, "zk.session.close", s.stateChanges("closed"))
	}
	s.process.block(s.inner.Close)
}

// WatchEvent implements zk.Owner.
func (s *session) WatchEvent(e zk.Event) {
	at := cursor{thread: s.process.name}
	s.process.withCursor(&at, func() {
		if s.process.exited {
			return
		}
		if s.process.Tracing() {
			event := env.TraceEvent{
				Kind:   env.WatchFire,
				Thread: "zk",
				Entity: e.Path,
				Msg:    "zk.watch.fire",
				IDs:    s.ids(),
				Args: []env.Field{env.Arg("client", s.process.name), env.Arg("event", e.Type.String()),
					env.Arg("path", e.Path)},
				Reads: []env.Path{env.NewPath("zk", e.Path)},
			}
			notification := &livetrace.Notification{Event: e, Received: time.Now()}
			for _, kind := range triggeredWatches(e.Type) {
				key := watchKey{e.Path, kind}
				s.fired[key] = notification.Received
				if zxid, set := s.watches[key]; set {
					notification.WatchZxid = zxid
					delete(s.watches, key)
					event.Reads = append(event.Reads, s.watchPath(key))
					event.Changes = append(event.Changes, env.Unset(s.watchPath(key)...))
				}
			}
			s.process.observe(&livetrace.Observation{TraceEvent: event, Notification: notification})
		}
		s.owner.WatchEvent(e)
	})
}

// triggeredWatches returns the kinds of watch that an event consumes.
func triggeredWatches(t zk.EventType) []zk.WatchKind {
	switch t {
	case zk.NodeChildrenChanged:
		return []zk.WatchKind{zk.ChildWatch}
	case zk.NodeDeleted:
		return []zk.WatchKind{zk.DataWatch, zk.ChildWatch}
	}
	return []zk.WatchKind{zk.DataWatch}
}

// StateChanged implements zk.Owner.
func (s *session) StateChanged(state zk.State) {
	at := cursor{thread: s.process.name}
	s.process.withCursor(&at, func() {
		if s.process.exited {
			return
		}
		switch {
		case state == zk.Connected && !s.opened:
			s.opened = true
			s.traceState(env.SessionOpen, "zk.session.open", s.stateChanges("connected"),
				env.Arg("timeout", env.Int(s.timeoutMS)))
		case state == zk.Connected:
			s.traceState(env.SessionReconnect, "zk.session.heal", s.stateChanges("connected"))
		case state == zk.Disconnected && s.opened:
			s.traceState(env.SessionDisconnect, "zk.session.cut", s.stateChanges("cut"))
		case state == zk.Expired:
			s.traceState(env.SessionExpiryNotified, "zk.session.learn", s.stateChanges("expired"))
		}
		s.owner.StateChanged(state)
	})
}

// Interested implements zk.Owner.
func (s *session) Interested(path string, kind zk.WatchKind) bool {
	return s.owner.Interested(path, kind)
}

func (s *session) traceState(kind env.Kind, msg string, changes []env.Change, args ...env.Field) {
	if s.process.Tracing() {
		s.process.Trace(env.TraceEvent{
			Kind:    kind,
			Thread:  "zk",
			Entity:  "session " + s.process.name,
			Msg:     msg,
			Changes: changes,
			IDs:     s.ids(),
			Args:    append([]env.Field{env.Arg("client", s.process.name)}, args...),
		})
	} else if isBrokerName(s.process.name) {
		s.process.recorder.announce(Notice{Key: msg, Args: []any{"broker", s.process.name}})
	}
}

func (s *session) ids() env.IDs { return env.IDs{Session: env.Session(int64(s.inner.ID()))} }

// stateChanges updates the session in the state document. The timeout is the requested one, which
// may differ from the negotiated one.
func (s *session) stateChanges(state string) []env.Change {
	id := env.Session(int64(s.inner.ID()))
	return []env.Change{env.Set(s.process.name, "session", id, "client"), env.Set(state, "session", id, "state"),
		env.Set(env.Int(s.timeoutMS), "session", id, "timeout")}
}

func (s *session) watchPath(k watchKey) env.Path {
	return env.NewPath("watch", k.path, k.kind.String(), env.Session(int64(s.inner.ID())))
}
