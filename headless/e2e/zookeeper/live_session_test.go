//go:build slow

package zookeeper

import (
	"fmt"
	"net"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/internal/zookeeper/zkserver"
)

// These tests cover the real-time ZooKeeper sessions opened by zkreal.Connector.

// liveClient owns one real-time session and records its notifications and state changes.
type liveClient struct {
	t *testing.T
	sync.Mutex
	session zk.Session
	events  []string
}

func (l *liveClient) WatchEvent(e zk.Event)                { l.events = append(l.events, e.Type.String()+" "+e.Path) }
func (l *liveClient) StateChanged(s zk.State)              { l.events = append(l.events, s.String()) }
func (l *liveClient) Interested(string, zk.WatchKind) bool { return true }

// newLiveClient opens a session and waits until it is connected.
func newLiveClient(t *testing.T, connect string, dial zkreal.Dialer) *liveClient {
	t.Helper()
	return openLiveClient(t, address(t, connect), dial)
}

func openLiveClient(t *testing.T, a zkreal.Address, dial zkreal.Dialer) *liveClient {
	t.Helper()
	l := &liveClient{t: t}
	c := zkreal.NewConnector(zkreal.LiveOptions{Address: a, Lock: l.Lock, Unlock: l.Unlock, Dial: dial})
	l.Lock()
	l.session = c.Open(l, zk.Options{TimeoutMS: int32(hangTimeout.Milliseconds()), MaxInFlight: 10})
	assert.Zero(t, l.session.ID())
	l.Unlock()
	l.await("Connected")
	t.Cleanup(func() { l.Lock(); l.session.Close(); l.Unlock() })
	return l
}

// await waits until the most recent event is last.
func (l *liveClient) await(last string) {
	l.t.Helper()
	require.Eventually(l.t, func() bool {
		l.Lock()
		defer l.Unlock()
		return len(l.events) > 0 && l.events[len(l.events)-1] == last
	}, hangTimeout, 5*time.Millisecond, last)
}

func (l *liveClient) do(ops ...zk.Op) []zk.Result {
	l.Lock()
	defer l.Unlock()
	return l.session.Do(ops...)
}

func (l *liveClient) take() []string {
	l.Lock()
	defer l.Unlock()
	out := l.events
	l.events = nil
	return out
}

// prepared claims the chroot of a connection string and returns the string.
func prepared(t *testing.T, connect string) string {
	t.Helper()
	require.NoError(t, zkreal.Prepare(address(t, connect), nil))
	return connect
}

// A batch executes in order, even when it is larger than MaxInFlight.
func TestBatchIsInOrder(t *testing.T) {
	for name, addr := range map[string]string{"standalone": standalone(t).Connect(),
		"ensemble": ensemble(t).Connect()} {
		t.Run(name, func(t *testing.T) {
			l := newLiveClient(t, prepared(t, addr+"/batch"), nil)
			ops := []zk.Op{{Kind: zk.Create, Path: "/seq"}}
			for range 300 {
				ops = append(ops, zk.Op{Kind: zk.Create, Path: "/seq/n", Mode: zk.EphemeralSequential},
					zk.Op{Kind: zk.Exists, Path: "/seq"})
			}
			ops = append(ops, zk.Op{Kind: zk.Set, Path: "/seq", Version: 7}, zk.Op{Kind: zk.Get, Path: "a//b"})
			got := l.do(ops...)
			for i := range 300 {
				created, seen := got[1+2*i], got[2+2*i]
				require.Equal(t, fmt.Sprintf("/seq/n%010d", i), created.Path)
				require.EqualValues(t, i+1, seen.Stat.NumChildren)
				require.Equal(t, created.Zxid, seen.Stat.Pzxid)
				require.GreaterOrEqual(t, seen.Zxid, created.Zxid)
			}
			assert.Equal(t, zk.BadVersion, got[601].Err)
			assert.Greater(t, got[601].Zxid, got[599].Zxid, "a failed write consumes a zxid")
			assert.Equal(t, zk.BadArguments, got[602].Err)
			root := l.do(zk.Op{Kind: zk.Children, Path: "/"})[0]
			assert.Equal(t, []string{"seq"}, root.Children, "the marker should be hidden")
		})
	}
}

// largeWrites counts the writes that hold more than a ping.
type largeWrites struct {
	net.Conn
	count *atomic.Int32
}

func (w largeWrites) Write(data []byte) (int, error) {
	if len(data) > 100 {
		w.count.Add(1)
	}
	return w.Conn.Write(data)
}

func TestBulkInFlightWidensALargeBatch(t *testing.T) {
	var writes atomic.Int32
	var width int
	l := &liveClient{t: t}
	l.session = zkreal.NewConnector(zkreal.LiveOptions{
		Address: address(t, prepared(t, standalone(t).Connect()+"/bulk")), Lock: l.Lock, Unlock: l.Unlock,
		BulkInFlight: func() int { return width },
		Dial: func(network, address string, timeout time.Duration) (net.Conn, error) {
			conn, err := net.DialTimeout(network, address, timeout)
			return largeWrites{conn, &writes}, err
		},
	}).Open(l, zk.Options{TimeoutMS: int32(hangTimeout.Milliseconds()), MaxInFlight: 10})
	t.Cleanup(func() { l.Lock(); l.session.Close(); l.Unlock() })
	l.await("Connected")

	for _, test := range []struct{ width, writes int }{{0, 40}, {200, 2}} {
		width = test.width
		writes.Store(0)
		for _, result := range l.do(slices.Repeat([]zk.Op{{Kind: zk.Get, Path: "/missing"}}, 400)...) {
			require.Equal(t, zk.NoNode, result.Err)
		}
		assert.EqualValues(t, test.writes, writes.Load())
	}
}

// A multi reports a result for each operation, whether it succeeds or fails.
func TestMultiLive(t *testing.T) {
	l := newLiveClient(t, prepared(t, standalone(t).Connect()+"/multi"), nil)
	got := l.do(zk.Op{
		Kind: zk.Multi,
		Ops:  []zk.Op{{Kind: zk.Create, Path: "/a"}, {Kind: zk.Set, Path: "/a", Version: 0}},
	},
		zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Check, Path: "/a", Version: 1}, {Kind: zk.Create, Path: "/a"},
			{Kind: zk.Delete, Path: "/a", Version: 1}}})
	assert.Equal(t, "/a", got[0].Results[0].Path)
	assert.EqualValues(t, 1, got[0].Results[1].Stat.Version)
	assert.Equal(t, zk.NodeExists, got[1].Err)
	assert.Equal(t, []zk.Code{zk.OK, zk.NodeExists, zk.RuntimeInconsistency},
		[]zk.Code{got[1].Results[0].Err, got[1].Results[1].Err, got[1].Results[2].Err})
}

// The owner is notified of a change before it receives a response that reflects the change.
func TestNotificationPrecedesResponse(t *testing.T) {
	addr := prepared(t, standalone(t).Connect()+"/watch")
	a, b := newLiveClient(t, addr, nil), newLiveClient(t, addr, nil)
	a.do(zk.Op{Kind: zk.Create, Path: "/n"})
	for i := range int32(50) {
		b.do(zk.Op{Kind: zk.Get, Path: "/n", Watch: true})
		b.take()
		a.do(zk.Op{Kind: zk.Set, Path: "/n", Version: i})
		require.EqualValues(t, i+1, b.do(zk.Op{Kind: zk.Get, Path: "/n"})[0].Stat.Version)
		require.Equal(t, []string{"NodeDataChanged /n"}, b.take())
	}
}

// A session keeps its ephemeral znodes and watches across a reconnect. Requests made in the
// meantime fail with ConnectionLoss.
func TestLostConnection(t *testing.T) {
	addr := prepared(t, standalone(t).Connect()+"/lost")
	n := &network{}
	l, other := newLiveClient(t, addr, n.dial), newLiveClient(t, addr, nil)
	id := l.session.ID()
	assert.NotZero(t, id)
	l.do(zk.Op{Kind: zk.Create, Path: "/n", Mode: zk.Ephemeral}, zk.Op{Kind: zk.Get, Path: "/n", Watch: true})
	n.setDown(true)
	l.await("Disconnected")
	assert.Equal(t, zk.ConnectionLoss, l.do(zk.Op{Kind: zk.Get, Path: "/n"})[0].Err)
	other.do(zk.Op{Kind: zk.Set, Path: "/n", Version: 0})
	n.setDown(false)
	l.await("NodeDataChanged /n")
	assert.Equal(t, []string{"Connected", "Disconnected", "Connected", "NodeDataChanged /n"}, l.take())
	got := l.do(zk.Op{Kind: zk.Get, Path: "/n"})[0]
	assert.Equal(t, id, got.Stat.EphemeralOwner)
	assert.Equal(t, id, l.session.ID())
}

// An expired session stays expired, although go-zookeeper would normally open a new one.
func TestExpiredIsFinal(t *testing.T) {
	addr := prepared(t, standalone(t).Connect()+"/expired")
	n := &network{}
	l, other := newLiveClient(t, addr, n.dial), newLiveClient(t, addr, nil)
	l.do(zk.Op{Kind: zk.Create, Path: "/n", Mode: zk.Ephemeral})
	other.do(zk.Op{Kind: zk.Get, Path: "/n", Watch: true})
	n.setDown(true)
	n.expireSession(t)
	other.await("NodeDeleted /n")
	n.setDown(false)
	l.await("Expired")
	assert.Equal(t, []string{"Connected", "Disconnected", "Expired"}, l.take())
	assert.Equal(t, zk.Expired, l.session.State())
	assert.Equal(t, zk.SessionExpired, l.do(zk.Op{Kind: zk.Create, Path: "/n"})[0].Err)
	assert.Equal(t, zk.NoNode, other.do(zk.Op{Kind: zk.Exists, Path: "/n"})[0].Err)
}

// Closing a session deletes its ephemeral znodes.
func TestClose(t *testing.T) {
	addr := prepared(t, standalone(t).Connect()+"/close")
	l, other := newLiveClient(t, addr, nil), newLiveClient(t, addr, nil)
	l.do(zk.Op{Kind: zk.Create, Path: "/n", Mode: zk.Ephemeral})
	l.Lock()
	l.session.Close()
	l.Unlock()
	assert.Equal(t, zk.NoNode, other.do(zk.Op{Kind: zk.Exists, Path: "/n"})[0].Err)
	assert.Equal(t, zk.Closed, l.do(zk.Op{Kind: zk.Exists, Path: "/n"})[0].Err)
	assert.Equal(t, zk.ClosedState, l.session.State())
}

// Sessions also work over an in-process connection to the emulator.
func TestLiveOnTheEmulator(t *testing.T) {
	server := zkserver.New(zkmem.New(zkmem.Options{}), zkserver.Options{})
	t.Cleanup(func() { require.NoError(t, server.Close()) })
	dial := func(string, string, time.Duration) (net.Conn, error) { return server.Dial() }
	addr := "127.0.0.1:2181/emulator"
	require.NoError(t, zkreal.Prepare(address(t, addr), dial))
	a, b := newLiveClient(t, addr, dial), newLiveClient(t, addr, dial)
	got := a.do(zk.Op{Kind: zk.Create, Path: "/n", Mode: zk.Ephemeral}, zk.Op{Kind: zk.Get, Path: "/n"})
	assert.Equal(t, a.session.ID(), got[1].Stat.EphemeralOwner)
	assert.Equal(t, got[0].Zxid, got[1].Stat.Czxid)
	b.do(zk.Op{Kind: zk.Exists, Path: "/n", Watch: true})
	a.Lock()
	a.session.Close()
	a.Unlock()
	b.await("NodeDeleted /n")
}
