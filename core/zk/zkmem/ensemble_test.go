package zkmem

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
	"controllerscope/core/zk/zktest/storetest"
)

// This file tests replication: stale reads, moving between servers and leader elections.

// routedEnsemble connects each new session to the server chosen by route.
type routedEnsemble struct {
	zk.Ensemble
	route  func(opened int) int
	opened int
}

func (p *routedEnsemble) Open(now int64, ms int32) (zk.SessionID, int32, zk.Effects, error) {
	id, negotiated, effects, err := p.Ensemble.Open(now, ms)
	p.Move(id, p.route(p.opened), 0)
	p.opened++
	return id, negotiated, effects, err
}

func newRoutedEnsemble(at func(opened int) int) *routedEnsemble {
	return &routedEnsemble{Ensemble: New(Options{}).Ensemble(3), route: at}
}

// TestEnsemblePassesRecordedCases checks that an ensemble without lag behaves like a standalone
// server.
func TestEnsemblePassesRecordedCases(t *testing.T) {
	storetest.Run(t, func() zk.Store { return newRoutedEnsemble(func(n int) int { return n % 3 }) })
}

// firstEpoch is the initial zxid of an ensemble.
const firstEpoch int64 = 1 << 32

// TestEnsembleRandomHistories compares a standalone server with an ensemble whose sessions are all
// connected to one follower.
func TestEnsembleRandomHistories(t *testing.T) {
	for i := range 300 {
		seed := zktest.Seed(i)
		c := zktest.Random(&seed, fmt.Sprintf("random-seed-%d", i), 80)
		e := newRoutedEnsemble(func(int) int { return 1 })
		one := New(Options{})
		one.zxid = firstEpoch
		p, err := zktest.NewPlayer(&zktest.DifferentialStore{Left: one, Right: e}, "/base")
		require.NoError(t, err)
		for j := range c.Steps {
			_, err := p.Do(&c.Steps[j])
			require.NoError(t, err, "seed %d, step %d (%s)", i, j+1, c.Steps[j].Op)
		}
		for server := 1; server < 3; server++ {
			assert.Equal(t, dumpTree(e.Ensemble.(*Ensemble).Store),
				dumpTree(e.Ensemble.(*Ensemble).server(server)), "seed %d, server %d", i, server)
		}
	}
}

func dumpTree(s *Store) (out []string) {
	s.Walk(func(path string, data []byte, stat zk.Stat) {
		out = append(out, fmt.Sprintf("%s %q %+v", path, data, stat))
	})
	return out
}

// ensembleClient sends requests on one session.
type ensembleClient struct {
	t        *testing.T
	ensemble zk.Ensemble
	id       zk.SessionID
}

func (c ensembleClient) do(op zk.Op) (zk.Result, zk.Effects) {
	r, effects, err := c.ensemble.Apply(1, c.id, op)
	require.NoError(c.t, err)
	return r, effects
}

// TestLaggingFollower checks that a lagging follower serves stale reads until its client syncs or
// writes, and that it delivers notifications before it serves the new data.
func TestLaggingFollower(t *testing.T) {
	e := New(Options{}).Ensemble(3)
	client := func(server int) ensembleClient {
		id, _, _, err := e.Open(1, 10_000)
		require.NoError(t, err)
		require.True(t, e.Move(id, server, 0))
		return ensembleClient{t, e, id}
	}
	writer, reader, other := client(0), client(1), client(2)
	writer.do(zk.Op{Kind: zk.Create, Path: "/a", Data: []byte("old")})
	get := zk.Op{Kind: zk.Get, Path: "/a", Watch: true}
	r, _ := reader.do(get)
	assert.Equal(t, "old", string(r.Data))
	other.do(get)
	e.Lag(1, true)
	_, effects := writer.do(zk.Op{Kind: zk.Set, Path: "/a", Data: []byte("new"), Version: -1})
	assert.Equal(t, []zk.Notification{{
		Session: other.id,
		Event:   zk.Event{Type: zk.NodeDataChanged, Path: "/a"},
		Kinds:   []zk.WatchKind{zk.DataWatch},
	}}, effects.Fired)
	r, _ = reader.do(get)
	assert.Equal(t, "old", string(r.Data), "the follower lags")
	assert.EqualValues(t, firstEpoch+4, r.Zxid, "the follower has applied three sessions and the create")

	// A client that has seen the write cannot move to a server that has not.
	require.NoError(t, e.Cut(writer.id))
	assert.False(t, e.Move(writer.id, 1, firstEpoch+5))
	assert.True(t, e.Move(writer.id, 2, firstEpoch+5))
	ok, _, err := e.Heal(1, writer.id, firstEpoch+5, nil)
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Equal(t, 2, e.Server(writer.id))

	r, effects = reader.do(zk.Op{Kind: zk.Sync, Path: "/"})
	assert.Equal(t, zk.OK, r.Err)
	assert.Len(t, effects.Fired, 1, "the notification precedes the sync response")
	assert.Equal(t, reader.id, effects.Fired[0].Session)
	r, _ = reader.do(get)
	assert.Equal(t, "new", string(r.Data))

	writer.do(zk.Op{Kind: zk.Set, Path: "/a", Data: []byte("newer"), Version: -1})
	r, effects = reader.do(zk.Op{Kind: zk.Set, Path: "/a", Data: []byte("x"), Version: 1})
	assert.Equal(t, zk.BadVersion, r.Err, "the leader validates writes")
	assert.Len(t, effects.Fired, 1, "even a failed write makes the follower catch up")
	r, _ = reader.do(get)
	assert.Equal(t, "newer", string(r.Data))
	writer.do(zk.Op{Kind: zk.Delete, Path: "/a", Version: -1})
	assert.Equal(t, zk.NodeDeleted, e.Lag(1, false).Fired[0].Event.Type)
}

// TestMovedSession checks that a session that reconnects to another server keeps its ephemeral
// znodes and is notified of the changes it missed.
func TestMovedSession(t *testing.T) {
	e := New(Options{}).Ensemble(2)
	id, _, _, err := e.Open(1, 10_000)
	require.NoError(t, err)
	c := ensembleClient{t, e, id}
	c.do(zk.Op{Kind: zk.Create, Path: "/e", Mode: zk.Ephemeral})
	c.do(zk.Op{Kind: zk.Exists, Path: "/x", Watch: true})
	require.NoError(t, e.Cut(id))
	other, _, _, err := e.Open(1, 10_000)
	require.NoError(t, err)
	ensembleClient{t, e, other}.do(zk.Op{Kind: zk.Create, Path: "/x"})
	require.True(t, e.Move(id, 1, firstEpoch+2))
	ok, effects, err := e.Heal(1, id, firstEpoch+2, []zk.Watch{{Path: "/x", Kind: zk.DataWatch, Exists: true}})
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Equal(t, zk.Event{Type: zk.NodeCreated, Path: "/x"}, effects.Fired[0].Event)
	r, _ := c.do(zk.Op{Kind: zk.Exists, Path: "/e"})
	assert.Equal(t, id, r.Stat.EphemeralOwner)
	_, err = e.Expire(1, id)
	require.NoError(t, err)
	ok, _, err = e.Heal(1, id, firstEpoch+2, nil)
	require.NoError(t, err)
	assert.False(t, ok)
	assert.Nil(t, e.(*Ensemble).Store.Ensemble(2), "only an unused store can become a leader")
}

// TestElection checks that an election starts a new zxid epoch, which a lagging follower adopts
// when it catches up.
func TestElection(t *testing.T) {
	e := New(Options{}).Ensemble(3)
	id, _, _, err := e.Open(1, 10_000)
	require.NoError(t, err)
	c := ensembleClient{t, e, id}
	r, _ := c.do(zk.Op{Kind: zk.Create, Path: "/a"})
	assert.EqualValues(t, 0x100000002, r.Stat.Czxid)
	e.Lag(1, true)
	e.Elect()
	r, _ = c.do(zk.Op{Kind: zk.Create, Path: "/a/b"})
	assert.EqualValues(t, 0x200000001, r.Stat.Czxid)
	require.True(t, e.Move(id, 1, 0))
	r, _ = c.do(zk.Op{Kind: zk.Get, Path: "/a"})
	assert.EqualValues(t, 0x100000002, r.Zxid, "the follower is still in the old epoch")
	c.do(zk.Op{Kind: zk.Sync, Path: "/"})
	r, _ = c.do(zk.Op{Kind: zk.Get, Path: "/a"})
	assert.EqualValues(t, []int64{0x200000001, 0x100000002, 0x200000001}, []int64{r.Zxid, r.Stat.Mzxid, r.Stat.Pzxid})
}
