package zkreal

import (
	"net"
	"sync"
	"time"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
	"controllerscope/headless/internal/zookeeper/zkconn"
)

// This file wraps go-zookeeper in a client that never reconnects automatically, so that a
// simulation controls when its sessions on a real ZooKeeper disconnect and resume.

// client is a go-zookeeper client restricted to a single tapped connection. It cannot redial, so
// the caller decides when a session reconnects.
type client struct {
	tap  *tap
	conn *gozk.Conn

	mu     sync.Mutex
	events []zk.Event // pending notifications, with server paths
	sent   bool       // whether the current request was written
	zxid   int64      // from the response to the current request
}

// openClient resumes the session in creds, or opens a new one if its ID is 0. If the session has
// expired, ok is false and err is nil.
func openClient(
	dial Dialer, server string, creds credentials, timeout time.Duration,
) (c *client, r jute.ConnectResponse, ok bool, err error) {
	conn, err := dial("tcp", server, dialTimeout)
	if err != nil {
		return nil, r, false, err
	}
	c = &client{tap: newTap(conn)}
	if creds.id != 0 {
		c.tap.resume = &jute.ConnectRequest{SessionID: creds.id, Password: creds.password}
	}
	c.tap.onSent = func(int32) { c.mu.Lock(); c.sent = true; c.mu.Unlock() }
	c.tap.onResponse = func(h jute.ReplyHeader) { c.mu.Lock(); c.zxid = h.Zxid; c.mu.Unlock() }
	sessionTimeout := time.Duration(creds.timeoutMS) * time.Millisecond
	c.conn, _, err = gozk.Connect([]string{server}, sessionTimeout, gozk.WithHostProvider(&zkconn.RoundRobin{}),
		gozk.WithDialer(dialOnce(c.tap)), gozk.WithEventCallback(c.handleEvent), gozk.WithLogger(discardLogger{}),
		gozk.WithLogInfo(false))
	if err != nil {
		c.tap.Close()
		return nil, r, false, err
	}
	if r, err = c.tap.awaitHandshake(timeout); err != nil || r.SessionID == 0 {
		c.disconnect()
		return nil, r, false, err
	}
	return c, r, true, nil
}

// dialOnce returns a dialer that yields the given connection the first time and fails afterward.
func dialOnce(w *tap) gozk.Dialer {
	used := false
	return func(string, string, time.Duration) (net.Conn, error) {
		if used {
			return nil, errConnClosed
		}
		used = true
		return w, nil
	}
}

// handleEvent queues notifications. It ignores session events, since the tap tracks the connection.
func (c *client) handleEvent(e gozk.Event) {
	if e.Type < gozk.EventNodeCreated || e.Type > gozk.EventNodeChildrenChanged {
		return
	}
	c.mu.Lock()
	c.events = append(c.events, zk.Event{Type: zk.EventType(e.Type), Path: e.Path})
	c.mu.Unlock()
}

// take drains the pending notifications.
func (c *client) take() []zk.Event {
	c.mu.Lock()
	defer c.mu.Unlock()
	out := c.events
	c.events = nil
	return out
}

// do executes op through the library. On timeout it closes the connection.
func (c *client) do(op zk.Op, timeout time.Duration) (zk.Result, outcome) {
	c.mu.Lock()
	c.sent, c.zxid = false, 0
	c.mu.Unlock()
	deadline := time.AfterFunc(timeout, func() { c.tap.Close() })
	res, status := callLibrary(c.conn, op)
	deadline.Stop()
	c.mu.Lock()
	defer c.mu.Unlock()
	if status != lost && !c.sent {
		status = rejected // the library returned without sending anything
	}
	res.Zxid = c.zxid
	return res, status
}

// raw executes op by injecting it into the connection, bypassing the library.
func (c *client) raw(op zk.Op, timeout time.Duration) (zk.Result, outcome) {
	res, err := c.tap.call(timeout, wireRequest(op))
	if err != nil {
		return zk.Result{Err: zk.ConnectionLoss}, lost
	}
	return res[0], responded
}

// disconnect closes the connection and stops the library, leaving the session alive on the server.
func (c *client) disconnect() {
	c.tap.Close()
	go c.conn.Close() // blocks for up to a second on the closed connection
}

// setWatches restores watches after a reconnect and returns the zxid of the last response. By then,
// the notifications for changes after relZxid have arrived. Like ClientCnxn, it splits the watches
// into batches to stay under jute.maxbuffer.
func (c *client) setWatches(relZxid int64, watches []zk.Watch, root string, timeout time.Duration) (int64, error) {
	const maxBatchBytes = 128 << 10
	var requests []jute.Request
	size := 0
	for _, w := range inServerOrder(watches) {
		if len(requests) == 0 || size > maxBatchBytes {
			requests = append(requests, jute.Request{Code: jute.OpSetWatches,
				Watches: jute.SetWatches{RelativeZxid: relZxid, Data: []string{}, Exist: []string{},
					Child: []string{}}})
			size = 0
		}
		path := addRoot(root, w.Path)
		size += len(path) + 4
		to := &requests[len(requests)-1].Watches
		switch {
		case w.Kind == zk.ChildWatch:
			to.Child = append(to.Child, path)
		case w.Exists:
			to.Exist = append(to.Exist, path)
		default:
			to.Data = append(to.Data, path)
		}
	}
	if len(requests) == 0 {
		return 0, nil
	}
	responses, err := c.tap.call(timeout, requests...)
	if err != nil {
		return 0, err
	}
	return responses[len(responses)-1].Zxid, nil
}

// inServerOrder returns data, exist and child watches in that order, as DataTree.setWatches
// processes them, so that batching does not reorder notifications.
func inServerOrder(watches []zk.Watch) []zk.Watch {
	out := make([]zk.Watch, 0, len(watches))
	for _, want := range []zk.Watch{{Kind: zk.DataWatch}, {Kind: zk.DataWatch, Exists: true}, {Kind: zk.ChildWatch}} {
		for _, w := range watches {
			isExistWatch := w.Exists && w.Kind == zk.DataWatch
			if w.Kind == want.Kind && isExistWatch == want.Exists {
				out = append(out, w)
			}
		}
	}
	return out
}

// Dialer opens a connection to a ZooKeeper server. A nil Dialer means net.DialTimeout.
type Dialer = zkconn.Dialer

const dialTimeout = 2 * time.Second
