//go:build slow

package zookeeper

import (
	"bytes"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// These tests break connections and delete znodes at exact points of a run or a snapshot.

// interceptedConn passes every write to a function.
type interceptedConn struct {
	net.Conn
	write func(net.Conn, []byte) (int, error)
}

func (c interceptedConn) Write(p []byte) (int, error) { return c.write(c.Conn, p) }

func interceptWrites(write func(net.Conn, []byte) (int, error)) zkreal.Dialer {
	return func(network, address string, timeout time.Duration) (net.Conn, error) {
		conn, err := net.DialTimeout(network, address, timeout)
		return interceptedConn{conn, write}, err
	}
}

func snapshotPaths(t *testing.T, connect string, dial zkreal.Dialer) (paths []string) {
	nodes, err := zkreal.Snapshot(address(t, connect), dial)
	require.NoError(t, err)
	for _, node := range nodes {
		paths = append(paths, node.Path)
	}
	return paths
}

// exercise uses every kind of connection that a Store has. A Store's first error is permanent, so
// only the last call is checked.
func exercise(store *zkreal.Store) error {
	a, _, _, _ := store.Open(1, 10_000)
	b, _, _, _ := store.Open(1, 10_000)
	store.Apply(2, b, zk.Op{Kind: zk.Exists, Path: "/e", Watch: true})
	store.Apply(3, a, zk.Op{Kind: zk.Create, Path: "/e", Mode: zk.Ephemeral})
	store.Apply(4, a, zk.Op{Kind: zk.Create, Path: "/p"})
	store.Cut(b)
	store.Heal(5, b, 0, []zk.Watch{{Path: "/e", Kind: zk.DataWatch}})
	if _, err := store.Expire(6, a); err != nil {
		return err
	}
	return store.Shutdown()
}

// Whichever request or response is lost, from claiming the chroot to cleaning up, the run completes
// and leaves only the marker.
func TestRunSurvivesAnyLostConnection(t *testing.T) {
	for _, delivered := range []bool{false, true} {
		for target, reached := int32(1), true; reached; target++ {
			var writes atomic.Int32
			dial := interceptWrites(func(conn net.Conn, p []byte) (int, error) {
				if hit := writes.Add(1) == target; hit && delivered {
					defer conn.Close()
				} else if hit {
					conn.Close()
				}
				return conn.Write(p)
			})
			connect := fmt.Sprintf("%s/lost-%t-%d", standalone(t).Connect(), delivered, target)
			var runErr error
			run := func(store *zkreal.Store) { runErr = exercise(store) }
			require.NoError(t, zkreal.WithStore(address(t, connect), dial, func(error) {}, run), connect)
			require.NoError(t, runErr, connect)
			require.Equal(t, []string{"/", "/" + zkreal.MarkerNode}, snapshotPaths(t, connect, nil), connect)
			reached = writes.Load() >= target
		}
	}
}

func TestSnapshotOfChangingTree(t *testing.T) {
	connect := prepared(t, standalone(t).Connect()+"/changing")
	client := newLiveClient(t, connect, nil)
	want := []string{"/", "/a"}
	for i := range 1200 {
		want = append(want, fmt.Sprintf("/a/%04d", i))
	}
	want = append(want, "/a-b", "/"+zkreal.MarkerNode)
	var creates []zk.Op
	for _, path := range append(want[1:], "/leaf", "/parent", "/parent/child") {
		creates = append(creates, zk.Op{Kind: zk.Create, Path: path})
	}
	client.do(creates...)

	var writes atomic.Int32
	var disconnect sync.Once
	got := snapshotPaths(t, connect, interceptWrites(func(conn net.Conn, p []byte) (int, error) {
		writes.Add(1)
		switch {
		case bytes.Contains(p, []byte("/leaf")): // listed, but not yet read
			client.do(zk.Op{Kind: zk.Delete, Path: "/leaf"})
		case bytes.Contains(p, []byte("/parent")): // read, but its children not yet listed
			client.do(zk.Op{Kind: zk.Delete, Path: "/parent/child"}, zk.Op{Kind: zk.Delete, Path: "/parent"})
		case bytes.Contains(p, []byte("/a/0700")):
			disconnect.Do(func() { conn.Close() })
		}
		return conn.Write(p)
	}))
	assert.Equal(t, want, got)
	assert.Less(t, writes.Load(), int32(50), "requests should be pipelined")
}
