package zkreal

// This file connects real-time ZooKeeper sessions and delivers their notifications and state
// changes.

import (
	"net"
	"sync"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
	"controllerscope/headless/internal/zookeeper/zkconn"
)

// LiveOptions configures a Connector, which opens ZooKeeper sessions for a real-time broker.
type LiveOptions struct {
	Address Address
	// Lock and Unlock control the mutex that serializes the broker's threads. Session.Do and
	// Session.Close must be called with it held and release it while they wait. zk.Owner callbacks
	// run with it held.
	Lock, Unlock func()
	// Dial defaults to net.DialTimeout. Host names are resolved first, so an in-process
	// server needs a numeric placeholder address such as 127.0.0.1:2181.
	Dial Dialer
	// BulkInFlight, if set, can raise zk.Options.MaxInFlight for a large batch. It is asked before each one.
	BulkInFlight func() int
}

// Connector implements zk.Connector in real time. Paths are relative to the chroot.
type Connector struct{ options LiveOptions }

var _ zk.Connector = (*Connector)(nil)

// NewConnector returns a Connector without connecting. The chroot must exist; see Prepare.
func NewConnector(o LiveOptions) *Connector {
	o.Dial = o.Address.Security.Dialer(o.Dial)
	return &Connector{o}
}

// Open returns a session that keeps trying to connect in the background until it is closed.
func (c *Connector) Open(owner zk.Owner, o zk.Options) zk.Session {
	s := &liveSession{
		options: c.options,
		owner:   owner,
		pending: map[int32]*pendingRequest{},
	}
	s.stateChanged.L = &s.mu
	if o.MaxInFlight > 0 {
		s.inFlight = make(chan struct{}, o.MaxInFlight)
	}
	s.connect(time.Duration(o.TimeoutMS) * time.Millisecond)
	return s
}

// liveSession implements zk.Session. The library reconnects and restores watches automatically.
// After expiration, dial fails, which keeps the library from opening a replacement session.
type liveSession struct {
	options  LiveOptions
	owner    zk.Owner
	inFlight chan struct{} // semaphore for MaxInFlight; nil if unlimited

	// connectTimeout is one server's share of the session timeout, as in the Java client. It leaves
	// time to try the others if one accepts connections but is frozen.
	connectTimeout time.Duration

	sending sync.Mutex // serializes the sending of batches

	checkingData sync.Mutex // held by checkForDataLoss; guards hasLostData
	hasLostData  bool

	mu      sync.Mutex
	conn    *gozk.Conn
	tap     *tap // the current connection
	state   zk.State
	id      zk.SessionID
	writing *pendingRequest           // the request being sent
	pending map[int32]*pendingRequest // requests awaiting a response, by xid

	stateChanged sync.Cond // uses mu

	established *tap   // the latest connection whose handshake succeeded
	server      string // the address of established
	dialed      string // the address of tap
}

// pendingRequest associates a library call with the frames that the tap observes.
type pendingRequest struct {
	written chan struct{} // closed when the request reaches the connection
	zxid    int64         // from the response header
}

// connect creates the library client, which connects in the background.
func (s *liveSession) connect(timeout time.Duration) {
	s.mu.Lock() // keeps the library's callbacks waiting until conn is set
	defer s.mu.Unlock()
	s.connectTimeout = max(time.Second, timeout/time.Duration(max(1, len(s.options.Address.Servers))))
	// Connect fails only without servers, and requests then fail with ConnectionLoss.
	s.conn, _, _ = gozk.Connect(s.options.Address.Servers, timeout, gozk.WithDialer(s.dial),
		gozk.WithHostProvider(&zkconn.RoundRobin{}), gozk.WithEventCallback(s.handleEvent),
		gozk.WithLogger(discardLogger{}), gozk.WithLogInfo(false))
}

// endedLocked reports whether the session has expired or been closed. s.mu must be held.
func (s *liveSession) endedLocked() bool { return s.state == zk.Expired || s.state == zk.ClosedState }

// dial opens a tapped connection unless the session has ended.
func (s *liveSession) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	s.mu.Lock()
	ended, previous := s.endedLocked(), s.tap
	s.mu.Unlock()
	if ended {
		return nil, errConnClosed
	}
	if previous != nil {
		s.reportRejection(previous.closeCause())
	}
	c, err := s.options.Dial(network, address, timeout)
	if err != nil {
		s.reportRejection(err)
		return nil, err
	}
	w := newTap(c)
	w.onSent, w.onResponse = s.sent, s.responded
	var lastZxid int64
	if previous != nil {
		lastZxid = previous.lastZxid.Load()
	}
	w.takeOverZxids(lastZxid)
	s.mu.Lock()
	s.tap, s.dialed = w, address
	s.mu.Unlock()
	go func() {
		// awaitHandshake closes w if the time runs out.
		if _, err := w.awaitHandshake(s.connectTimeout); err != nil && err != errTimeout {
			s.checkForDataLoss(lastZxid)
		}
	}()
	return w, nil
}

// checkForDataLoss follows up on a failed handshake. A server silently closes the connection of a client that has
// seen a later zxid than its own (ZooKeeperServer.processConnectRequest), so that the client tries another server.
// If the whole ensemble is behind, the client never connects, and never learns that its session is gone.
func (s *liveSession) checkForDataLoss(seen int64) {
	a := s.options.Address
	if a.OnDataLoss == nil || seen == 0 || !s.checkingData.TryLock() {
		return
	}
	defer s.checkingData.Unlock()
	if s.hasLostData || s.ended() {
		return
	}
	if latest, ok := a.Security.LatestZxid(a.Servers, dialTimeout); ok && latest < seen {
		s.hasLostData = true
		a.OnDataLoss()
	}
}

// sent records the xid of the request being sent. There is at most one; see startRequest.
func (s *liveSession) sent(xid int32) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.writing != nil {
		s.pending[xid] = s.writing
		close(s.writing.written)
		s.writing = nil
	}
}

// responded records the zxid of a response.
func (s *liveSession) responded(h jute.ReplyHeader) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if t := s.pending[h.Xid]; t != nil {
		t.zxid = h.Zxid
		delete(s.pending, h.Xid)
	}
}

// reportRejection passes on a security error, which the library would only log.
func (s *liveSession) reportRejection(err error) {
	if report := s.options.Address.OnRejection; report != nil && zkconn.IsRejection(err) {
		report(err)
	}
}

// handleEvent forwards notifications and state changes to the owner. The library calls it
// synchronously, so a notification is delivered before any later response. EventNotWatching is
// ignored because a state change accompanies it.
func (s *liveSession) handleEvent(e gozk.Event) {
	switch {
	case e.Type >= gozk.EventNodeCreated && e.Type <= gozk.EventNodeChildrenChanged:
		path, err := stripRoot(s.options.Address.Chroot, e.Path)
		s.options.Lock()
		defer s.options.Unlock()
		if err == nil && !s.ended() {
			s.owner.WatchEvent(zk.Event{Type: zk.EventType(e.Type), Path: path})
		}
	case e.Type == gozk.EventSession && e.State == gozk.StateHasSession:
		s.setState(zk.Connected)
	case e.Type == gozk.EventSession && e.State == gozk.StateDisconnected:
		s.setState(zk.Disconnected)
	case e.Type == gozk.EventSession && e.State == gozk.StateExpired:
		s.setState(zk.Expired)
	}
}

func (s *liveSession) ended() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.endedLocked()
}

// setState reports a state change to the owner, unless the session has already ended.
func (s *liveSession) setState(state zk.State) {
	s.options.Lock()
	defer s.options.Unlock()
	s.mu.Lock()
	if s.endedLocked() || s.state == state {
		s.mu.Unlock()
		return
	}
	s.state = state
	s.stateChanged.Broadcast()
	switch state {
	case zk.Connected:
		s.id, s.established, s.server = zk.SessionID(s.conn.SessionID()), s.tap, s.dialed
	case zk.Disconnected:
		clear(s.pending) // their responses will never arrive
	case zk.Expired:
		go s.conn.Close()
	}
	s.mu.Unlock()
	s.owner.StateChanged(state)
}

// ID returns the session ID, or 0 before the first connection.
func (s *liveSession) ID() zk.SessionID {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.id
}

// State returns the session's current state.
func (s *liveSession) State() zk.State {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.state
}

// GrantedTimeoutMS returns the timeout of a session that a Connector opened, which the server may have
// changed from the requested one. It returns 0 before the first connection.
func GrantedTimeoutMS(session zk.Session) int32 {
	s := session.(*liveSession)
	s.mu.Lock()
	established := s.established
	s.mu.Unlock()
	if established == nil {
		return 0
	}
	granted, _ := established.awaitHandshake(requestTimeout)
	return granted.TimeoutMS
}
