package zkmem

import (
	"testing"

	"controllerscope/core/zk/zktest/storetest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// This file tests the emulator's basic semantics: writes, multi, sequence numbers and errors.

var _ zk.Store = (*Store)(nil)

// fixture is a Store with one open session. By default, a request's timestamp is 1000 plus the last
// zxid.
type fixture struct {
	t *testing.T
	*Store
	session zk.SessionID
}

func newFixture(t *testing.T, o Options) *fixture {
	f := &fixture{t: t, Store: New(o)}
	f.session = f.open()
	return f
}

func (f *fixture) open() zk.SessionID {
	id, _, _, err := f.Open(0, 10_000)
	require.NoError(f.t, err)
	return id
}

func (f *fixture) doAs(id zk.SessionID, op zk.Op) (zk.Result, zk.Effects) {
	r, effects, err := f.Apply(1000+f.Zxid(), id, op)
	require.NoError(f.t, err)
	return r, effects
}

func (f *fixture) do(op zk.Op) (zk.Result, zk.Effects) { return f.doAs(f.session, op) }

func (f *fixture) create(path string, m zk.Mode) zk.Effects {
	r, effects := f.do(zk.Op{Kind: zk.Create, Path: path, Mode: m})
	require.Equal(f.t, zk.OK, r.Err, path)
	return effects
}

func (f *fixture) watch(id zk.SessionID, kind zk.Kind, path string) {
	f.doAs(id, zk.Op{Kind: kind, Path: path, Watch: true})
}

// TestFreshTree checks the built-in znodes of a new server.
func TestFreshTree(t *testing.T) {
	s := New(Options{})
	type shown struct {
		path                        string
		version, cversion, aversion int32
		children                    int32
	}
	var got []shown
	s.Walk(func(path string, data []byte, st zk.Stat) {
		assert.Equal(t, []byte{}, data)
		assert.Zero(t, st.Czxid+st.Mzxid+st.Pzxid+st.Ctime+st.Mtime)
		got = append(got, shown{path, st.Version, st.Cversion, st.Aversion, st.NumChildren})
	})
	assert.Equal(t, []shown{{"/", 0, -1, 0, 1}, {"/zookeeper", 0, -2, 0, 2}, {"/zookeeper/config", 0, 0, -1, 0},
		{"/zookeeper/quota", 0, 0, 0, 0}}, got)
	_, _, effects, _ := s.Open(0, 0)
	assert.EqualValues(t, 1, effects.Zxid, "the first session takes zxid 1")
}

func TestTimeoutIsKeptWithinTwoToTwentyTicks(t *testing.T) {
	for asked, granted := range map[int32]int32{0: 4000, 3999: 4000, 18000: 18000, 90000: 40000} {
		_, got, _, _ := New(Options{}).Open(0, asked)
		assert.Equal(t, granted, got)
	}
	_, got, _, _ := New(Options{TickMS: 500}).Open(0, 90000)
	assert.EqualValues(t, 10000, got)
}

func TestEffectsOfACreate(t *testing.T) {
	f := newFixture(t, Options{}) // zxid 1
	other := f.open()             // zxid 2
	f.watch(other, zk.Exists, "/a")
	f.watch(other, zk.Children, "/")
	r, effects := f.do(zk.Op{Kind: zk.Create, Path: "/a", Data: []byte("x")})
	node := zk.Stat{Czxid: 3, Mzxid: 3, Pzxid: 3, Ctime: 1002, Mtime: 1002, DataLength: 1}
	assert.Equal(t, zk.Result{Path: "/a", Stat: node, Zxid: 3}, r)
	assert.Equal(t, zk.Effects{
		Zxid: 3,
		Nodes: []zk.Node{{Path: "/a", Data: []byte("x"), Stat: node},
			{Path: "/", Data: []byte{}, Stat: zk.Stat{Pzxid: 3, Cversion: 0, NumChildren: 2}}},
		Fired: []zk.Notification{
			{Session: other, Event: zk.Event{Type: zk.NodeCreated, Path: "/a"}, Kinds: []zk.WatchKind{zk.DataWatch}},
			{
				Session: other,
				Event:   zk.Event{Type: zk.NodeChildrenChanged, Path: "/"},
				Kinds:   []zk.WatchKind{zk.ChildWatch},
			},
		},
	}, effects)
	assert.Empty(t, f.Watches())
}

func TestFailedWriteConsumesZxid(t *testing.T) {
	f := newFixture(t, Options{})
	r, effects := f.do(zk.Op{Kind: zk.Set, Path: "/no"})
	assert.Equal(t, zk.Result{Err: zk.NoNode, Zxid: 2}, r)
	assert.Equal(t, zk.Effects{Zxid: 2}, effects)
	r, effects = f.do(zk.Op{Kind: zk.Get, Path: "/no", Watch: true})
	assert.Equal(t, zk.Result{Err: zk.NoNode, Zxid: 2}, r)
	assert.Equal(t, zk.Effects{}, effects)
}

func TestMultiChangesEachNodeOnceInOrderOfFirstTouch(t *testing.T) {
	f := newFixture(t, Options{})
	r, effects := f.do(zk.Op{Kind: zk.Multi, Ops: []zk.Op{
		{Kind: zk.Create, Path: "/p"},
		{Kind: zk.Create, Path: "/p/s-", Mode: zk.PersistentSequential},
		{Kind: zk.Set, Path: "/p", Data: []byte("1"), Version: 0},
		{Kind: zk.Create, Path: "/gone"},
		{Kind: zk.Delete, Path: "/gone", Version: -1},
	}})
	require.Equal(t, zk.OK, r.Err)
	var paths []string
	for _, n := range effects.Nodes {
		paths = append(paths, n.Path)
	}
	assert.Equal(t, []string{"/p", "/", "/p/s-0000000000", "/gone"}, paths)
	assert.True(t, effects.Nodes[3].Deleted)
	// Two creates and one delete under the root: 2×2 creates − 2 children.
	assert.Equal(t, zk.Stat{Pzxid: 2, Cversion: 2, NumChildren: 2}, effects.Nodes[1].Stat)
	assert.Equal(t, "/p/s-0000000000", r.Results[1].Path)
	assert.EqualValues(t, 1, r.Results[2].Stat.Version)
}

func TestFailedMultiConsumesNoSequenceNumbers(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/p", zk.Persistent)
	seq := zk.Op{Kind: zk.Create, Path: "/p/s-", Mode: zk.PersistentSequential}
	r, effects := f.do(zk.Op{Kind: zk.Multi, Ops: []zk.Op{seq, seq, {Kind: zk.Delete, Path: "/no"}, seq}})
	assert.Equal(t, zk.NoNode, r.Err)
	assert.Equal(t, []zk.Result{{}, {}, {Err: zk.NoNode}, {Err: zk.RuntimeInconsistency}}, r.Results)
	assert.Equal(t, zk.Effects{Zxid: 3}, effects)
	r, _ = f.do(seq)
	assert.Equal(t, "/p/s-0000000000", r.Path)
}

// TestSequenceCounterSaturates checks that the stored counter stops at math.MaxInt32, although it
// wraps around within a multi.
func TestSequenceCounterSaturates(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/p", zk.Persistent)
	p := f.nodes["/p"]
	p.creates = 2147483647
	seq := zk.Op{Kind: zk.Create, Path: "/p/s-", Mode: zk.PersistentSequential}
	r, _ := f.do(seq)
	assert.Equal(t, "/p/s-2147483647", r.Path)
	assert.EqualValues(t, 2147483647, p.creates)
	assert.EqualValues(t, 2, p.pzxid, "Pzxid does not move")
	assert.EqualValues(t, -2-1, p.stat().Cversion, "2 × 2147483647 − 1 in 32 bits")
	r, _ = f.do(seq)
	assert.Equal(t, zk.NodeExists, r.Err)
	other := zk.Op{Kind: zk.Create, Path: "/p/t-", Mode: zk.PersistentSequential}
	r, _ = f.do(zk.Op{Kind: zk.Multi, Ops: []zk.Op{other, other, other}})
	require.Equal(t, zk.OK, r.Err)
	assert.Equal(t, "/p/t-2147483647", r.Results[0].Path)
	assert.Equal(t, "/p/t--2147483648", r.Results[1].Path)
	assert.Equal(t, "/p/t--2147483647", r.Results[2].Path)
	assert.EqualValues(t, 2147483647, p.creates)
}

func TestTakenSequenceNameKeepsTheCounter(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/p", zk.Persistent)
	f.create("/p/s-0000000001", zk.Persistent)
	seq := zk.Op{Kind: zk.Create, Path: "/p/s-", Mode: zk.PersistentSequential}
	for range 2 {
		r, _ := f.do(seq)
		assert.Equal(t, zk.NodeExists, r.Err)
	}
	f.create("/p/x", zk.Persistent)
	r, _ := f.do(seq)
	assert.Equal(t, "/p/s-0000000002", r.Path)
	r, _ = f.do(zk.Op{Kind: zk.Create, Path: "/p/", Mode: zk.EphemeralSequential})
	assert.Equal(t, "/p/0000000003", r.Path)
	r, _ = f.do(zk.Op{Kind: zk.Create, Path: "/", Mode: zk.PersistentSequential})
	assert.Equal(t, "/0000000001", r.Path, "/p is the root's only counted child")
}

// TestPathRules checks server-side path validation, which differs by operation.
func TestPathRules(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/a", zk.Persistent)
	for path, want := range map[string]zk.Code{
		"": zk.BadArguments, "a": zk.BadArguments, "/a/": zk.BadArguments, "/no/": zk.NoNode, "/a//b": zk.NoNode,
		"/a/.": zk.BadArguments, "/a/..": zk.BadArguments, "/./x": zk.NoNode, "/a/\x00": zk.BadArguments,
		"/a/\x01": zk.BadArguments, "/a/\u0085": zk.BadArguments, "/a/\ue000": zk.BadArguments,
		"/a/\uf8ff": zk.BadArguments,
		"/a/\uffff": zk.BadArguments, "/a/😀": zk.BadArguments, "/a/\xff": zk.BadArguments, "/": zk.NodeExists,
		"/a/...": zk.OK, "/a/.b": zk.OK, "/a/b.": zk.OK, "/a/b c": zk.OK, "/a/é": zk.OK, "//a": zk.BadArguments,
	} {
		r, _ := f.do(zk.Op{Kind: zk.Create, Path: path})
		assert.Equal(t, want, r.Err, "create %q", path)
	}
	for path, want := range map[string]zk.Code{
		"":                  zk.BadArguments,
		"/a/":               zk.NoNode,
		"/no/x":             zk.NoNode,
		"/":                 zk.BadArguments,
		"/zookeeper":        zk.BadArguments,
		"/zookeeper/quota":  zk.BadArguments,
		"/zookeeper/config": zk.BadArguments,
	} {
		r, _ := f.do(zk.Op{Kind: zk.Delete, Path: path, Version: -1})
		assert.Equal(t, want, r.Err, "delete %q", path)
	}
	r, _ := f.do(zk.Op{Kind: zk.Set, Path: "/a/", Version: -1})
	assert.Equal(t, zk.BadArguments, r.Err)
	r, _ = f.do(zk.Op{Kind: zk.Set, Path: "/", Version: -1})
	assert.Equal(t, zk.OK, r.Err, "the root can be set")
	r, _ = f.do(zk.Op{Kind: zk.Exists, Path: "/a\x00"})
	assert.Equal(t, zk.BadArguments, r.Err)
	r, _ = f.do(zk.Op{Kind: zk.Sync, Path: "no path"})
	assert.Equal(t, zk.Result{Path: "no path", Zxid: f.Zxid()}, r)
}

// TestErrorPrecedence checks which error is reported when several apply.
func TestErrorPrecedence(t *testing.T) {
	f := newFixture(t, Options{})
	locked := []zk.ACL{{Perms: 0, Scheme: "world", ID: "anyone"}}
	none := []zk.ACL{}
	f.create("/a", zk.Persistent)
	f.create("/a/c", zk.Persistent)
	f.create("/e", zk.Ephemeral)
	r, _ := f.do(zk.Op{Kind: zk.Create, Path: "/l", ACL: locked})
	require.Equal(t, zk.OK, r.Err)
	for _, c := range []struct {
		op   zk.Op
		want zk.Code
	}{
		{zk.Op{Kind: zk.Create, Path: "/no/t", Mode: zk.TTL, ACL: none}, zk.Unimplemented},
		{zk.Op{Kind: zk.Create, Path: "x", ACL: none}, zk.BadArguments},
		{zk.Op{Kind: zk.Create, Path: "/a", ACL: none}, zk.InvalidACL},
		{zk.Op{Kind: zk.Create, Path: "/no/x", ACL: none}, zk.InvalidACL},
		{zk.Op{Kind: zk.Create, Path: "/l/."}, zk.NoAuth},
		{zk.Op{Kind: zk.Create, Path: "/e/."}, zk.BadArguments},
		{zk.Op{Kind: zk.Create, Path: "/e/x"}, zk.NoChildrenForEphemerals},
		{zk.Op{Kind: zk.Create, Path: "/a", Mode: 99}, zk.BadArguments},
		{zk.Op{Kind: zk.Delete, Path: "/l/x", Version: -1}, zk.NoAuth},
		{zk.Op{Kind: zk.Delete, Path: "/a", Version: 7}, zk.BadVersion},
		{zk.Op{Kind: zk.Delete, Path: "/a", Version: 0}, zk.NotEmpty},
		{zk.Op{Kind: zk.Set, Path: "/l", Version: 7}, zk.NoAuth},
		{zk.Op{Kind: zk.Set, Path: "/a", Version: -2}, zk.BadVersion},
		{zk.Op{Kind: zk.SetACL, Path: "/no", ACL: none}, zk.InvalidACL},
		{zk.Op{Kind: zk.SetACL, Path: "/no/", ACL: none}, zk.BadArguments},
		{zk.Op{Kind: zk.SetACL, Path: "/l", Version: 7}, zk.NoAuth},
		{zk.Op{Kind: zk.SetACL, Path: "/a", Version: 7}, zk.BadVersion},
		{zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Check, Path: "/l", Version: 7}}}, zk.NoAuth},
		{zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Get, Path: "/a"}}}, zk.MarshallingError},
		{zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Create, Path: "/t", Mode: zk.TTL}}}, zk.MarshallingError},
		{zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Create, Path: "/t", Mode: zk.TTL, TTL: 9}}}, zk.Unimplemented},
		{zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Create, Path: "/t", Mode: 99}}}, zk.BadArguments},
		{zk.Op{Kind: zk.Multi}, zk.OK},
		{zk.Op{Kind: zk.Get, Path: "/l"}, zk.NoAuth},
		{zk.Op{Kind: zk.GetACL, Path: "/l"}, zk.NoAuth},
		{zk.Op{Kind: zk.Exists, Path: "/l"}, zk.OK},
		{zk.Op{Kind: zk.Delete, Path: "/l", Version: -1}, zk.OK},
	} {
		r, _ := f.do(c.op)
		assert.Equal(t, c.want, r.Err, "%v %q", c.op.Kind, c.op.Path)
	}
}

func TestVersionWraps(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/a", zk.Persistent)
	f.nodes["/a"].version = 2147483647
	r, _ := f.do(zk.Op{Kind: zk.Set, Path: "/a", Version: 2147483647})
	assert.EqualValues(t, -2147483648, r.Stat.Version)
}

// TestSizes checks the mntr metrics. A new ZooKeeper 3.8.0 reports 5 znodes and 44 bytes.
func TestSizes(t *testing.T) {
	s := New(Options{})
	assert.Equal(t, zk.Sizes{Nodes: 5, DataBytes: 44}, s.Sizes())
	id, _, _, _ := s.Open(0, 4000)
	_, _, _ = s.Apply(0, id, zk.Op{Kind: zk.Create, Path: "/e", Data: []byte("abc"), Mode: zk.Ephemeral})
	_, _, _ = s.Apply(0, id, zk.Op{Kind: zk.Get, Path: "/e", Watch: true})
	_, _, _ = s.Apply(0, id, zk.Op{Kind: zk.Children, Path: "/", Watch: true})
	assert.Equal(t, zk.Sizes{Nodes: 6, Ephemerals: 1, Watches: 2, DataBytes: 49}, s.Sizes())
}

// TestRecordedCases checks the emulator against responses recorded from a real ZooKeeper.
func TestRecordedCases(t *testing.T) {
	storetest.Run(t, func() zk.Store { return New(Options{}) })
}
