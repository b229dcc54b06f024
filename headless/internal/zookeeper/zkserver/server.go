// Package zkserver serves a zk.Store over the ZooKeeper wire protocol, so that real clients such as
// zkCli and Kafka can use the emulator. Clients connect over TCP or, in the same process, over a
// pipe. Sessions expire in real time, on tick boundaries as in ZooKeeper.
//
// A single mutex takes the place of a standalone server's request pipeline. While holding it, the
// server applies a request, queues the notifications and then queues the response. This provides
// ZooKeeper's guarantee that a client is notified of a change before it can read the new state.
// Each connection has a reader and a writer goroutine, and neither holds the mutex while waiting
// for the network, so a slow client cannot block the others.
package zkserver

import (
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// Options configures a Server. Zero values select the defaults below.
type Options struct {
	TickMS       int32 // tickTime; default 2000
	MinSessionMS int32 // minSessionTimeout; default 2 ticks
	MaxSessionMS int32 // maxSessionTimeout; default 20 ticks
}

// Server is a standalone ZooKeeper server backed by a zk.Store. It is safe for concurrent use.
type Server struct {
	options Options
	started time.Time
	secret  [16]byte // random key for deriving session passwords
	stop    chan struct{}
	running sync.WaitGroup

	mu        sync.Mutex
	store     zk.Store
	sessions  map[zk.SessionID]*session
	conns     map[*conn]struct{}
	listeners map[net.Listener]struct{}
	lastZxid  int64
	closed    bool
	storeErr  error // first error from the store
	latency   latency
	stats     counters // atomic; not guarded by mu
}

// New starts a server, which takes ownership of store. The caller must call Close.
func New(store zk.Store, o Options) *Server {
	if o.TickMS <= 0 {
		o.TickMS = 2000
	}
	if o.MinSessionMS <= 0 {
		o.MinSessionMS = 2 * o.TickMS
	}
	if o.MaxSessionMS <= 0 {
		o.MaxSessionMS = 20 * o.TickMS
	}
	s := &Server{options: o, started: time.Now(), stop: make(chan struct{}), store: store,
		sessions: map[zk.SessionID]*session{}, conns: map[*conn]struct{}{}, listeners: map[net.Listener]struct{}{}}
	_, _ = rand.Read(s.secret[:]) // never fails (crypto/rand)
	s.running.Add(1)
	go s.tick()
	return s
}

// now returns the current Unix time in milliseconds.
func now() int64 { return time.Now().UnixMilli() }

// Serve accepts connections on l. It returns nil when the listener or the server is closed.
func (s *Server) Serve(l net.Listener) error {
	s.mu.Lock()
	closed := s.closed
	if !closed {
		s.listeners[l] = struct{}{}
	}
	s.mu.Unlock()
	if closed {
		return l.Close()
	}
	for {
		c, err := framing.Accept(l)
		if errors.Is(err, net.ErrClosed) {
			return nil
		}
		if err != nil {
			return fmt.Errorf("zookeeper emulator on %s: %w", l.Addr(), err)
		}
		s.ServeConn(c)
	}
}

// Dial opens an in-process connection. It is unbuffered, so a client that pipelines requests should
// read and write in separate goroutines.
func (s *Server) Dial() (net.Conn, error) {
	client, server := net.Pipe()
	if !s.ServeConn(server) {
		return nil, errors.New("zookeeper emulator: the server is closed")
	}
	return pipeConn{client}, nil
}

// pipeConn is the client's end of an in-process connection. On a socket, a write lands in the send
// buffer even if the server has hung up, and the client finds out when it reads. net.Pipe fails the
// write instead, and go-zookeeper would return that error in place of ErrConnectionClosed.
type pipeConn struct{ net.Conn }

// Write discards p if the connection is closed.
func (c pipeConn) Write(p []byte) (int, error) {
	n, err := c.Conn.Write(p)
	if errors.Is(err, io.ErrClosedPipe) {
		return len(p), nil
	}
	return n, err
}

// ServeConn takes ownership of nc and serves it in the background. It returns false if the server
// is closed.
func (s *Server) ServeConn(nc net.Conn) bool {
	c := newConn(s, nc)
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		nc.Close()
		return false
	}
	s.conns[c] = struct{}{}
	s.running.Add(2)
	go c.readLoop()
	go c.writeLoop()
	return true
}

// Close closes all listeners and connections and shuts down the store. It does not expire sessions.
func (s *Server) Close() error {
	s.mu.Lock()
	if s.closed {
		s.mu.Unlock()
		return nil
	}
	s.closed = true
	close(s.stop)
	for l := range s.listeners {
		l.Close()
	}
	for c := range s.conns {
		c.abort()
	}
	s.mu.Unlock()
	s.running.Wait()
	return errors.Join(s.storeErr, s.store.Shutdown())
}

// fail records a store error and disconnects all clients, because the store's state can no longer
// be trusted. s.mu must be held.
func (s *Server) fail(err error) {
	if s.storeErr == nil {
		s.storeErr = err
	}
	for c := range s.conns {
		c.abort()
	}
}

// tick expires sessions at the end of each tick and removes empty containers.
func (s *Server) tick() {
	defer s.running.Done()
	tick := int64(s.options.TickMS)
	nextCheck := now() + zk.ContainerCheckIntervalMS
	for {
		t := now()
		select {
		case <-s.stop:
			return
		case <-time.After(time.Duration((t/tick+1)*tick-t) * time.Millisecond):
		}
		s.mu.Lock()
		s.expire(now())
		if t := now(); t >= nextCheck {
			nextCheck = t + zk.ContainerCheckIntervalMS
			s.checkContainers(t)
		}
		s.mu.Unlock()
	}
}

// checkContainers deletes empty containers, like ZooKeeper's ContainerManager. s.mu must be held.
func (s *Server) checkContainers(nowMS int64) {
	checker, ok := s.store.(zk.ContainerChecker)
	if !ok || s.storeErr != nil {
		return
	}
	for _, effects := range checker.CheckContainers(nowMS) {
		s.deliver(effects)
	}
}

// deliver queues the notifications of one transaction in order. s.mu must be held.
func (s *Server) deliver(effects zk.Effects) {
	s.recordZxid(effects.Zxid)
	for _, f := range effects.Fired {
		if sess := s.sessions[f.Session]; sess != nil && sess.conn != nil {
			sess.conn.send(func(b []byte) []byte { return jute.AppendEvent(b, f.Event) })
		}
	}
}

// recordZxid advances lastZxid. s.mu must be held.
func (s *Server) recordZxid(zxid int64) {
	if zxid > s.lastZxid {
		s.lastZxid = zxid
	}
}
