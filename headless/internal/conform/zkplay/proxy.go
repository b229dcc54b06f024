package zkplay

import (
	"encoding/binary"
	"errors"
	"math"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file injects network faults between a ZooKeeper client and its servers.

// Dial connects to a server, as net.DialTimeout does.
type Dial func(network, address string, timeout time.Duration) (net.Conn, error)

// proxy wraps the connections of one client. It can break them or delay the servers' responses.
type proxy struct {
	dial Dial

	mu          sync.Mutex
	changed     sync.Cond
	cut         bool // connections are broken and new ones refused
	stalled     bool // nothing from a server reaches the client
	conns       map[*proxyConn]struct{}
	started     int                  // number of requests so far, not counting pings
	sent        int                  // how many of those have been written in full
	watchesSent bool                 // SetWatches was sent on the current connection
	handshake   jute.ConnectResponse // the most recent connect response
}

func newProxy(dial Dial) *proxy {
	p := &proxy{dial: dial, conns: map[*proxyConn]struct{}{}}
	p.changed.L = &p.mu
	return p
}

// errCut is returned by a dial that fails because the network is cut.
var errCut = errors.New("the network is cut")

// open is the client's dialer. While the network is cut it blocks, as if packets were being
// dropped, so the client reconnects as soon as the network is restored.
func (p *proxy) open(network, address string, timeout time.Duration) (net.Conn, error) {
	if !p.waitReachable(timeout) {
		return nil, errCut
	}
	inner, err := p.dial(network, address, timeout)
	if err != nil {
		return nil, err
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.cut {
		inner.Close()
		return nil, errCut
	}
	c := &proxyConn{Conn: inner, proxy: p}
	p.conns[c] = struct{}{}
	p.watchesSent = false
	go c.receive()
	return c, nil
}

// waitReachable waits up to limit for the network to be restored.
func (p *proxy) waitReachable(limit time.Duration) bool {
	return p.waitUntil(limit, func() bool { return !p.cut })
}

// waitWatchesSent waits up to limit for the client to send SetWatches on its current connection.
func (p *proxy) waitWatchesSent(limit time.Duration) bool {
	return p.waitUntil(limit, func() bool { return p.watchesSent })
}

// waitUntil waits up to limit for met, which it calls with the lock held, to return true.
func (p *proxy) waitUntil(limit time.Duration, met func() bool) bool {
	end := time.Now().Add(limit)
	wake := time.AfterFunc(limit, p.wake)
	defer wake.Stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	for !met() && time.Now().Before(end) {
		p.changed.Wait()
	}
	return met()
}

// wake interrupts every wait. It takes the lock so that it cannot run between a waiter's check of
// the time and its call to Wait.
func (p *proxy) wake() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.changed.Broadcast()
}

// setFaults sets the state of the network. Cutting it closes all open connections and drops the
// data that a stall has withheld.
func (p *proxy) setFaults(cut, stalled bool) {
	p.mu.Lock()
	p.cut, p.stalled = cut, stalled
	var broken []*proxyConn
	if cut {
		for c := range p.conns {
			c.closed = true // before a stalled Read wakes up and finds that the stall is over
			broken = append(broken, c)
		}
	}
	p.changed.Broadcast()
	p.mu.Unlock()
	for _, c := range broken {
		c.Close()
	}
}

func (p *proxy) faults() (cut, stalled bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.cut, p.stalled
}

// credentials returns the ID and password needed to resume the client's session.
func (p *proxy) credentials() (zk.SessionID, []byte) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.handshake.SessionID, p.handshake.Password
}

// requests returns the number of requests that the client has started to send, the number that it has
// sent, and how many on open connections the server has yet to respond to. A response counts even if
// a stall withholds it.
func (p *proxy) requests() (started, sent, pending int) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for c := range p.conns {
		pending += c.pending
	}
	return p.started, p.sent, pending
}

// proxyConn is a connection that is subject to its proxy's faults.
type proxyConn struct {
	net.Conn
	proxy       *proxy
	connectSent bool // accessed only by Write

	// The remaining fields are guarded by proxy.mu.
	unread   []byte    // whole frames from the server that the client has not read
	err      error     // the error that follows unread
	pending  int       // requests without a response from the server
	deadline time.Time // read deadline
	closed   bool
}

// receive queues the server's frames for Read until the connection fails. It keeps reading during a
// stall, so that the proxy knows which requests the server has handled.
func (c *proxyConn) receive() {
	for first := true; ; first = false {
		body, err := framing.Append(nil, c.Conn, math.MaxInt32)
		c.proxy.mu.Lock()
		if c.err = err; err == nil {
			c.enqueue(body, first)
		}
		c.proxy.changed.Broadcast()
		c.proxy.mu.Unlock()
		if err != nil {
			return
		}
	}
}

// enqueue adds a frame to unread. The first frame of a connection is the connect response. The
// caller must hold proxy.mu.
func (c *proxyConn) enqueue(body []byte, first bool) {
	if first {
		if r, err := jute.DecodeConnectResponse(body); err == nil {
			c.proxy.handshake = r
		}
	} else if hasRequestXid(body) {
		c.pending--
	}
	c.unread = append(binary.BigEndian.AppendUint32(c.unread, uint32(len(body))), body...)
}

// hasRequestXid reports whether the body of a frame is a request or its response. Pings and
// notifications have negative xids.
func hasRequestXid(body []byte) bool {
	return len(body) >= 4 && int32(binary.BigEndian.Uint32(body)) >= 0
}

// Read withholds data from the server while the proxy is stalled. A closed connection delivers
// nothing, even if the data arrived before it was closed.
func (c *proxyConn) Read(p []byte) (int, error) {
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	for {
		switch {
		case c.closed:
			return 0, net.ErrClosed
		case !c.proxy.stalled && len(c.unread) > 0:
			n := copy(p, c.unread)
			c.unread = c.unread[n:]
			return n, nil
		case !c.proxy.stalled && c.err != nil:
			return 0, c.err
		case c.deadline.IsZero():
			c.proxy.changed.Wait()
		case !time.Now().Before(c.deadline):
			return 0, os.ErrDeadlineExceeded
		default:
			wake := time.AfterFunc(time.Until(c.deadline), c.proxy.wake)
			c.proxy.changed.Wait()
			wake.Stop()
		}
	}
}

// Write forwards a packet, counts requests and detects SetWatches. The library writes one whole
// packet per call. Every packet after the connect request starts with its length, xid and opcode.
func (c *proxyConn) Write(p []byte) (int, error) {
	hasHeader := c.connectSent && len(p) >= 12
	isSetWatches := hasHeader && jute.OpCode(binary.BigEndian.Uint32(p[8:])) == jute.OpSetWatches
	if isSetWatches {
		p = sortSetWatches(p)
	}
	isRequest := hasHeader && hasRequestXid(p[4:])
	if isRequest { // the call may return before the write does
		c.proxy.mu.Lock()
		c.proxy.started++
		c.pending++
		c.proxy.mu.Unlock()
	}
	n, err := c.Conn.Write(p)
	c.connectSent = true
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	if isRequest {
		c.proxy.sent++
	}
	if isSetWatches && err == nil {
		c.proxy.watchesSent = true
		c.proxy.changed.Broadcast()
	}
	return n, err
}

// sortSetWatches sorts the paths in a SetWatches packet. The library writes them in map iteration
// order and the server reports missed changes in packet order, so notifications would otherwise
// arrive in random order.
func sortSetWatches(p []byte) []byte {
	r, err := jute.DecodeRequest(p[4:])
	if err != nil {
		return p
	}
	for _, paths := range [][]string{r.Watches.Data, r.Watches.Exist, r.Watches.Child} {
		slices.Sort(paths)
	}
	return jute.EndFrame(r.Append(jute.BeginFrame(nil)), 0)
}

// SetReadDeadline sets the deadline of Read, whether or not it is stalled.
func (c *proxyConn) SetReadDeadline(t time.Time) error {
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	c.deadline = t
	c.proxy.changed.Broadcast()
	return nil
}

// Close closes the connection and unblocks a stalled Read.
func (c *proxyConn) Close() error {
	c.proxy.mu.Lock()
	c.closed = true
	delete(c.proxy.conns, c)
	c.proxy.changed.Broadcast()
	c.proxy.mu.Unlock()
	return c.Conn.Close()
}
