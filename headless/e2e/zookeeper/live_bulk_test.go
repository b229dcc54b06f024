//go:build slow

package zookeeper

// These tests cover the large batches that a real-time session sends without go-zookeeper.

import (
	"bytes"
	"fmt"
	"net"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// createAll returns a transaction for each of the znodes /n0, /n1 and so on.
func createAll(count int) (ops []zk.Op) {
	for i := range count {
		create := zk.Op{Kind: zk.Create, Path: fmt.Sprint("/n", i), Data: make([]byte, 100*i)}
		ops = append(ops, zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Check, Path: "/", Version: -1}, create}})
	}
	return ops
}

func TestLargeBatchMatchesSingleRequests(t *testing.T) {
	l := newLiveClient(t, prepared(t, standalone(t).Connect()+"/bulk"), nil)
	ops := createAll(25)
	for i, created := range l.do(ops...) {
		require.Equal(t, fmt.Sprint("/n", i), created.Results[1].Path)
		ops = append(ops, zk.Op{Kind: zk.Get, Path: fmt.Sprint("/n", 2*i)}) // half of them are missing
	}
	for i, got := range l.do(ops...) {
		want := l.do(ops[i])[0]
		want.Zxid = got.Zxid
		for j := range want.Results {
			want.Results[j].Zxid = got.Zxid
		}
		require.Equal(t, want, got)
	}
}

// fragileConn fails instead of sending a request for /n20. It also records the zxid in its handshake.
type fragileConn struct {
	net.Conn
	lastZxidSeen *atomic.Int64
	started      bool
}

func (c *fragileConn) Write(p []byte) (int, error) {
	if !c.started {
		c.started = true
		handshake, err := jute.DecodeConnectRequest(p[4:])
		if err != nil {
			return 0, err
		}
		c.lastZxidSeen.Store(handshake.LastZxidSeen)
	}
	if bytes.Contains(p, []byte("/n20")) {
		return 0, net.ErrClosed
	}
	return c.Conn.Write(p)
}

func TestConnectionLossDuringLargeBatch(t *testing.T) {
	var lastZxidSeen atomic.Int64
	dial := func(network, address string, timeout time.Duration) (net.Conn, error) {
		conn, err := net.DialTimeout(network, address, timeout)
		return &fragileConn{Conn: conn, lastZxidSeen: &lastZxidSeen}, err
	}
	l := newLiveClient(t, prepared(t, standalone(t).Connect()+"/bulk-loss"), dial)
	got := l.do(createAll(45)...)
	require.Equal(t, "/n19", got[19].Results[1].Path)
	require.Equal(t, slices.Repeat([]zk.Result{{Err: zk.ConnectionLoss}}, 25), got[20:])

	l.await("Connected")
	require.Equal(t, []string{"Connected", "Disconnected", "Connected"}, l.take())
	require.Equal(t, got[19].Zxid, lastZxidSeen.Load(), "the next server must have seen the batch's writes")
	require.Equal(t, zk.NodeExists, l.do(createAll(20)...)[19].Err)
}
