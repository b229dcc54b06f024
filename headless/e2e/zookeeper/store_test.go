//go:build slow

package zookeeper

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/zkreal"
	"controllerscope/headless/testkit/zkensemble"
)

// These tests cover zkreal.Store, which runs a simulation's requests on a real ZooKeeper: normal
// operation, reconnects, server failures and interference from other clients.

// testStore wraps a Store with a simulated clock and fails the test on any store error.
type testStore struct {
	t *testing.T
	*zkreal.Store
	now int64
}

func (store *testStore) open() zk.SessionID {
	id, _, _, err := store.Open(store.now, 10_000)
	require.NoError(store.t, err)
	return id
}

func (store *testStore) do(id zk.SessionID, op zk.Op) (zk.Result, zk.Effects) {
	store.now++
	res, effects, err := store.Apply(store.now, id, op)
	require.NoError(store.t, err)
	return res, effects
}

// eventsFor returns the notifications addressed to one session.
func eventsFor(effects zk.Effects, id zk.SessionID) []zk.Event {
	var out []zk.Event
	for _, f := range effects.Fired {
		if f.Session == id {
			out = append(out, f.Event)
		}
	}
	return out
}

func TestCutHealExpire(t *testing.T) {
	store := &testStore{t: t, Store: newStore(t, standalone(t).Connect()+"/faults"), now: 1000}
	a, b := store.open(), store.open()
	assert.NotEqual(t, a, b)

	created, effects := store.do(a, zk.Op{Kind: zk.Create, Path: "/e", Data: []byte("1"), Mode: zk.Ephemeral})
	assert.Equal(t, "/e", created.Path)
	got, _ := store.do(b, zk.Op{Kind: zk.Get, Path: "/e", Watch: true})
	assert.Equal(t, zk.Stat{
		Czxid:          effects.Zxid,
		Mzxid:          effects.Zxid,
		Pzxid:          effects.Zxid,
		Ctime:          1001,
		Mtime:          1001,
		EphemeralOwner: a,
		DataLength:     1,
	}, got.Stat, "want the server's zxids and owner with simulated timestamps")
	_, effects = store.do(b, zk.Op{Kind: zk.Exists, Path: "/later", Watch: true})
	assert.Equal(t, []zk.SessionWatch{{Session: b, Path: "/later", Kind: zk.DataWatch}}, effects.Added)

	require.NoError(t, store.Cut(b))
	lost, _ := store.do(b, zk.Op{Kind: zk.Get, Path: "/e"})
	assert.Equal(t, zk.ConnectionLoss, lost.Err)
	set, effects := store.do(a, zk.Op{Kind: zk.Set, Path: "/e", Data: []byte("22"), Version: 0})
	assert.Empty(t, effects.Fired, "disconnecting should drop b's watch")
	assert.Equal(t, effects.Zxid, set.Stat.Mzxid)

	ok, effects, err := store.Heal(store.now, b, got.Zxid, []zk.Watch{{Path: "/e", Kind: zk.DataWatch},
		{Path: "/later", Kind: zk.DataWatch, Exists: true}})
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Equal(t, []zk.Event{{Type: zk.NodeDataChanged, Path: "/e"}}, eventsFor(effects, b))
	_, effects = store.do(a, zk.Op{Kind: zk.Create, Path: "/later"})
	assert.Equal(t, []zk.Event{{Type: zk.NodeCreated, Path: "/later"}}, eventsFor(effects, b))

	store.do(b, zk.Op{Kind: zk.Get, Path: "/e", Watch: true})
	effects, err = store.Expire(store.now, a)
	require.NoError(t, err)
	assert.Equal(t, []zk.Event{{Type: zk.NodeDeleted, Path: "/e"}}, eventsFor(effects, b))
	gone, _ := store.do(a, zk.Op{Kind: zk.Get, Path: "/later"})
	assert.Equal(t, zk.SessionExpired, gone.Err)
	ok, _, err = store.Heal(store.now, a, 0, nil)
	require.NoError(t, err)
	assert.False(t, ok)
}

// A read through one ensemble member sees the preceding write through another.
func TestReadsAreNotStale(t *testing.T) {
	store := &testStore{t: t, Store: newStore(t, ensemble(t).Connect()+"/stale"), now: 1}
	sessions := []zk.SessionID{store.open(), store.open(), store.open()}
	store.do(sessions[0], zk.Op{Kind: zk.Create, Path: "/n"})
	for i := range 60 {
		set, _ := store.do(sessions[i%3], zk.Op{Kind: zk.Set, Path: "/n", Version: int32(i)})
		require.Equal(t, zk.OK, set.Err)
		got, _ := store.do(sessions[(i+1)%3], zk.Op{Kind: zk.Get, Path: "/n"})
		require.EqualValues(t, i+1, got.Stat.Version)
	}
}

// A write by an outside client is reported as a Difference with the field and both values.
func TestForeignWriteIsADifference(t *testing.T) {
	addr := standalone(t).Connect()
	store := &testStore{t: t, Store: newStore(t, addr+"/foreign"), now: 1}
	id := store.open()
	store.do(id, zk.Op{Kind: zk.Create, Path: "/n", Data: []byte("ours")})
	outsider := newLiveClient(t, addr+"/", nil)
	assert.Equal(t, zk.OK,
		outsider.do(zk.Op{Kind: zk.Set, Path: store.Root() + "/n", Data: []byte("theirs"), Version: 0})[0].Err)
	_, _, err := store.Apply(2, id, zk.Op{Kind: zk.Get, Path: "/n"})
	var d *zkreal.Difference
	require.ErrorAs(t, err, &d)
	want := zkreal.Difference{Request: d.Request, Znode: "/n", Field: "data", Server: `"theirs"`, Mirror: `"ours"`}
	assert.Equal(t, want, *d)
	assert.Contains(t, d.Request, "get /n of session 0x")
	_, _, again := store.Apply(3, id, zk.Op{Kind: zk.Get, Path: "/n"})
	assert.Equal(t, err, again, "the first error should be permanent")
}

// Shutdown detects differences in znodes that the run never read.
func TestShutdownVerifiesTree(t *testing.T) {
	addr := standalone(t).Connect()
	s, err := zkreal.NewStore(address(t, addr+"/finished"), nil)
	require.NoError(t, err)
	store := &testStore{t: t, Store: s, now: 5}
	id := store.open()
	_, effects := store.do(id, zk.Op{Kind: zk.Create, Path: "/n", Data: []byte("x")})
	var seen []string
	store.Walk(func(path string, data []byte, stat zk.Stat) {
		seen = append(seen, path)
		if path == "/n" {
			assert.Equal(t, zk.Stat{
				Czxid:      effects.Zxid,
				Mzxid:      effects.Zxid,
				Pzxid:      effects.Zxid,
				Ctime:      6,
				Mtime:      6,
				DataLength: 1,
			}, stat)
		}
	})
	assert.Equal(t, []string{"/", "/n", "/zookeeper", "/zookeeper/config", "/zookeeper/quota"}, seen)
	require.NoError(t, store.Verify())
	newLiveClient(t, addr+"/", nil).do(zk.Op{Kind: zk.Create, Path: store.Root() + "/n/theirs"})
	var d *zkreal.Difference
	require.ErrorAs(t, store.Shutdown(), &d)
	assert.Equal(t, "final check of znode /n", d.Request)
	assert.Equal(t, "stat.pzxid", d.Field)
}

func TestServerFailure(t *testing.T) {
	e := zkensemble.ForTest(t, zkensemble.Options{})
	s, err := zkreal.NewStore(address(t, e.Connect()+"/gone"), nil)
	require.NoError(t, err)
	id, _, _, err := s.Open(1, 10_000)
	require.NoError(t, err)
	require.NoError(t, e.Kill(0))
	_, _, err = s.Apply(2, id, zk.Op{Kind: zk.Create, Path: "/n"})
	require.ErrorIs(t, err, zkreal.ErrUnavailable)
	require.ErrorIs(t, s.Shutdown(), zkreal.ErrUnavailable)
	_, err = zkreal.NewStore(address(t, e.Connect()+"/gone"), nil)
	require.ErrorIs(t, err, zkreal.ErrUnavailable)
}

// An oversized request is not applied. It drops the connection and watches, but not the session.
func TestOversizedRequest(t *testing.T) {
	store := &testStore{t: t, Store: newStore(t, standalone(t).Connect()+"/large"), now: 1}
	id := store.open()
	store.do(id, zk.Op{Kind: zk.Exists, Path: "/n", Watch: true})
	res, effects := store.do(id, zk.Op{Kind: zk.Create, Path: "/n", Data: make([]byte, 1<<20)})
	assert.Equal(t, zk.ConnectionLoss, res.Err)
	assert.Equal(t, []zk.SessionWatch{{Session: id, Path: "/n", Kind: zk.DataWatch}}, effects.Dropped)
	ok, _, err := store.Heal(3, id, 0, nil)
	require.NoError(t, err)
	assert.True(t, ok)
	res, _ = store.do(id, zk.Op{Kind: zk.Exists, Path: "/n"})
	assert.Equal(t, zk.NoNode, res.Err)
}

// Heal restores more watches than fit in one setWatches batch.
func TestHealRestoresManyWatches(t *testing.T) {
	store := &testStore{t: t, Store: newStore(t, standalone(t).Connect()+"/many"), now: 1}
	a, b := store.open(), store.open()
	var watches []zk.Watch
	for i := range 4000 {
		watches = append(watches, zk.Watch{Path: fmt.Sprintf("/%0100d", i), Kind: zk.DataWatch, Exists: true})
	}
	require.NoError(t, store.Cut(a))
	ok, effects, err := store.Heal(1, a, 0, watches)
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Len(t, effects.Added, 4000)
	_, effects = store.do(b, zk.Op{Kind: zk.Create, Path: watches[3999].Path})
	assert.Equal(t, []zk.Event{{Type: zk.NodeCreated, Path: watches[3999].Path}}, eventsFor(effects, a))
}
