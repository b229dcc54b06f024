package zkplay

import (
	"encoding/binary"
	"errors"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/jute"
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
	written     int                  // number of Write calls so far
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
	c := &proxyConn{Conn: inner, reader: framing.NewReader(inner), proxy: p, firstFrame: []byte{}}
	p.conns[c] = struct{}{}
	p.watchesSent = false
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
	wake := time.AfterFunc(limit, p.changed.Broadcast)
	defer wake.Stop()
	p.mu.Lock()
	defer p.mu.Unlock()
	for !met() && time.Now().Before(end) {
		p.changed.Wait()
	}
	return met()
}

// setFaults sets the state of the network. Cutting it closes all open connections.
func (p *proxy) setFaults(cut, stalled bool) {
	p.mu.Lock()
	p.cut, p.stalled = cut, stalled
	var broken []*proxyConn
	if cut {
		for c := range p.conns {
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

// writes returns the number of writes that the client has made.
func (p *proxy) writes() int {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.written
}

// proxyConn is a connection that is subject to its proxy's faults.
type proxyConn struct {
	net.Conn
	reader      *framing.Reader
	proxy       *proxy
	deadline    time.Time // read deadline; guarded by proxy.mu
	closed      bool      // guarded by proxy.mu
	connectSent bool      // accessed only by Write
	firstFrame  []byte    // the partial connect response; nil once it is complete
}

// Read withholds data from the server while the proxy is stalled.
func (c *proxyConn) Read(p []byte) (int, error) {
	n, err := c.reader.Read(p)
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	c.captureHandshake(p[:n])
	for c.proxy.stalled {
		if c.closed {
			return 0, net.ErrClosed
		}
		var wake *time.Timer
		if !c.deadline.IsZero() {
			left := time.Until(c.deadline)
			if left <= 0 {
				return 0, os.ErrDeadlineExceeded // dropping the data is safe: the client disconnects
			}
			wake = time.AfterFunc(left, c.proxy.changed.Broadcast)
		}
		c.proxy.changed.Wait()
		if wake != nil {
			wake.Stop()
		}
	}
	return n, err
}

// captureHandshake accumulates and decodes the connect response. The caller must hold proxy.mu.
func (c *proxyConn) captureHandshake(p []byte) {
	if c.firstFrame == nil {
		return
	}
	c.firstFrame = append(c.firstFrame, p...)
	if len(c.firstFrame) < 4 {
		return
	}
	if end := 4 + int(binary.BigEndian.Uint32(c.firstFrame)); len(c.firstFrame) >= end {
		if r, err := jute.DecodeConnectResponse(c.firstFrame[4:end]); err == nil {
			c.proxy.handshake = r
		}
		c.firstFrame = nil
	}
}

// Write forwards a packet and detects SetWatches. The library writes one whole packet per call.
// Every packet after the connect request starts with its length, xid and opcode.
func (c *proxyConn) Write(p []byte) (int, error) {
	isSetWatches := c.connectSent && len(p) >= 12 && jute.OpCode(binary.BigEndian.Uint32(p[8:])) == jute.OpSetWatches
	if isSetWatches {
		p = sortSetWatches(p)
	}
	n, err := c.Conn.Write(p)
	c.connectSent = true
	c.proxy.mu.Lock()
	defer c.proxy.mu.Unlock()
	c.proxy.written++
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

// SetReadDeadline sets the read deadline, which also applies to a stalled Read.
func (c *proxyConn) SetReadDeadline(t time.Time) error {
	c.proxy.mu.Lock()
	c.deadline = t
	c.proxy.mu.Unlock()
	return c.Conn.SetReadDeadline(t)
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
