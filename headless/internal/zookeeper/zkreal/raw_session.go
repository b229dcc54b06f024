package zkreal

import (
	"io"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// This file manages ZooKeeper sessions over raw connections, without go-zookeeper.

// credentials holds the values needed to resume a session.
type credentials struct {
	id        zk.SessionID
	password  []byte
	timeoutMS int32
}

// resumeRaw takes a session over on a new connection. Before responding, the server closes the
// session's previous connection and drops its watches. ok is false if the session has expired.
func resumeRaw(dial Dialer, server string, creds credentials, timeout time.Duration) (t *tap, ok bool, err error) {
	c, err := dial("tcp", server, dialTimeout)
	if err != nil {
		return nil, false, err
	}
	t = newTap(c)
	r := jute.ConnectRequest{TimeoutMS: creds.timeoutMS, SessionID: creds.id, Password: creds.password}
	if _, err := t.write(jute.EndFrame(r.Append(jute.BeginFrame(nil)), 0)); err != nil {
		return nil, false, err
	}
	go io.Copy(io.Discard, t) // drives the tap until the connection closes
	resp, err := t.awaitHandshake(timeout)
	if err != nil {
		t.Close()
		return nil, false, err
	}
	if resp.SessionID == 0 {
		t.Close()
		return nil, false, nil
	}
	return t, true, nil
}

// keepAlive pings until the connection ends.
func (t *tap) keepAlive(interval time.Duration) {
	ticker := time.NewTicker(interval)
	defer ticker.Stop()
	for {
		select {
		case <-t.done:
			return
		case <-ticker.C:
			t.ping()
		}
	}
}

// ping sends a ping without waiting for the response.
func (t *tap) ping() {
	packet := jute.EndFrame(jute.Request{Xid: jute.XidPing, Code: jute.OpPing}.Append(jute.BeginFrame(nil)), 0)
	t.writing.Lock()
	defer t.writing.Unlock()
	t.write(packet)
}

// closeSession closes the connection's session and returns the zxid of that transaction.
func (t *tap) closeSession(timeout time.Duration) (zxid int64, err error) {
	h, err := t.call(timeout, jute.Request{Code: jute.OpClose})
	if err != nil {
		return 0, err
	}
	return h[0].Zxid, nil
}
