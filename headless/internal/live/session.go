package live

// This file manages and traces a real-time broker's ZooKeeper sessions.

import (
	"cmp"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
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

func newConnector(p *Process, a zkreal.Address, props map[string]string) *connector {
	c := &connector{process: p, conns: map[net.Conn]struct{}{}}
	c.thawed.L = &c.mu
	c.inner = zkreal.NewConnector(zkreal.LiveOptions{
		Address: a, Lock: p.lock, Unlock: p.unlock, Dial: c.dial,
		BulkInFlight: func() int { return p.recorder.bulkInFlight(props) },
	})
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
		current := old.State()
		return current == zk.Expired || current == zk.ClosedState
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

// closedWhileConnected reports whether the broker began to close its latest session while that was connected.
func (c *connector) closedWhileConnected() bool {
	s := c.latest()
	return s != nil && s.State() == zk.ClosedState && s.ended.Load()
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
	timeoutMS int32                  // as requested, until the server has granted one
	opened    bool                   // has connected at least once
	ended     atomic.Bool            // has expired, or was closed while connected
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
	s.inFlight++
	if s.inFlight == 1 {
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
		s.ended.Store(true)
		s.traceState(events.SessionClosed{Client: s.process.name}, state.SessionClosed)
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
				Data:   events.WatchFired{Client: s.process.name, Type: e.Type, Path: e.Path},
				Thread: "zk",
				Entity: e.Path,
				IDs:    s.ids(),
				Reads:  []state.Path{state.Znode(e.Path).Path},
			}
			notification := &livetrace.Notification{Event: e, Received: time.Now()}
			for _, kind := range triggeredWatches(e.Type) {
				key := watchKey{e.Path, kind}
				s.fired[key] = notification.Received
				if zxid, set := s.watches[key]; set {
					notification.WatchZxid = zxid
					delete(s.watches, key)
					event.Reads = append(event.Reads, s.watchPath(key).Path)
					event.Changes.Add(s.watchPath(key).Unset())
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
func (s *session) StateChanged(next zk.State) {
	at := cursor{thread: s.process.name}
	s.process.withCursor(&at, func() {
		if s.process.exited {
			return
		}
		switch client := s.process.name; {
		case next == zk.Connected && !s.opened:
			s.opened, s.timeoutMS = true, cmp.Or(zkreal.GrantedTimeoutMS(s.inner), s.timeoutMS)
			s.traceState(events.SessionOpened{Client: client, TimeoutMS: s.timeoutMS}, state.SessionConnected)
		case next == zk.Connected:
			s.traceState(events.SessionReconnected{Client: client}, state.SessionConnected)
		case next == zk.Disconnected && s.opened:
			s.traceState(events.SessionDisconnected{Client: client}, state.SessionDisconnected)
		case next == zk.Expired:
			s.ended.Store(true)
			s.traceState(events.SessionExpiryReceived{Client: client}, state.SessionExpired)
		}
		s.owner.StateChanged(next)
	})
}

// Interested implements zk.Owner.
func (s *session) Interested(path string, kind zk.WatchKind) bool {
	return s.owner.Interested(path, kind)
}

// traceState records a change of the session's state or, if tracing is off, announces it in a notice
// whose key is the event's name.
func (s *session) traceState(data events.Event, next state.SessionState) {
	client := s.process.name
	if s.process.Tracing() {
		entry := state.Session(s.ids().Session)
		s.process.Trace(env.TraceEvent{
			Data:   data,
			Thread: "zk",
			Entity: "session " + client,
			IDs:    s.ids(),
			Changes: state.Changes{
				entry.Client().Set(client), entry.State().Set(next), entry.TimeoutMS().Set(s.timeoutMS),
			},
		})
	} else if isBrokerName(client) {
		s.process.recorder.announce(Notice{Key: events.Name(data), Args: []any{"broker", client}})
	}
}

func (s *session) ids() env.IDs { return env.IDs{Session: state.TagSession(int64(s.inner.ID()))} }

func (s *session) watchPath(k watchKey) state.Leaf[bool] {
	return state.Watch(k.path, k.kind.String(), s.ids().Session)
}
