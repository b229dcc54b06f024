//go:build slow

package zookeeper

// This file provides the helpers that disconnect ZooKeeper clients and expire their sessions.

import (
	"bytes"
	"errors"
	"io"
	"net"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/internal/framing"
	"controllerscope/headless/internal/zookeeper/jute"
)

// network is a dialer that can simulate an outage.
type network struct {
	mu    sync.Mutex
	down  bool
	conns []net.Conn

	server   string       // the address last dialed
	received bytes.Buffer // everything read, starting with the first connect response
}

func (n *network) dial(network, address string, timeout time.Duration) (net.Conn, error) {
	n.mu.Lock()
	defer n.mu.Unlock()
	if n.down {
		return nil, errors.New("the network is down")
	}
	c, err := net.DialTimeout(network, address, timeout)
	if err != nil {
		return nil, err
	}
	n.server, n.conns = address, append(n.conns, c)
	return recordingConn{c, n}, nil
}

func (n *network) setDown(down bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.down = down
	for _, c := range n.conns {
		c.Close()
	}
	n.conns = nil
}

// recordingConn copies the bytes it reads to network.received.
type recordingConn struct {
	net.Conn
	network *network
}

func (c recordingConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p)
	c.network.mu.Lock()
	defer c.network.mu.Unlock()
	c.network.received.Write(p[:n])
	return n, err
}

// expireSession makes the server expire the first session opened through n, by resuming it with the
// minimum timeout and then staying silent. Until then the session can have a long timeout.
func (n *network) expireSession(t *testing.T) {
	t.Helper()
	n.mu.Lock()
	server := n.server
	frame, err := framing.Append(nil, &n.received, jute.MaxFrame)
	n.mu.Unlock()
	require.NoError(t, err)
	session, err := jute.DecodeConnectResponse(frame)
	require.NoError(t, err)

	conn, err := net.Dial("tcp", server)
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, conn.SetDeadline(time.Now().Add(hangTimeout)))
	resume := jute.ConnectRequest{TimeoutMS: 1, SessionID: session.SessionID, Password: session.Password}
	_, err = conn.Write(jute.EndFrame(resume.Append(jute.BeginFrame(nil)), 0))
	require.NoError(t, err)
	_, err = io.Copy(io.Discard, conn) // the server disconnects when the session expires
	require.NoError(t, err)
}
