package zkmem

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// This file tests the automatic deletion of container and TTL znodes.

func (f *fixture) doAt(now int64, op zk.Op) zk.Code {
	r, _, err := f.Apply(now, f.session, op)
	require.NoError(f.t, err)
	return r.Err
}

func deletedPaths(all []zk.Effects) []string {
	var out []string
	for _, effects := range all {
		out = append(out, effects.Nodes[0].Path)
	}
	return out
}

func TestEmptiedContainersAreDeleted(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/k", zk.Container)
	f.create("/k/in", zk.Container)
	f.create("/new", zk.Container)
	assert.Empty(t, f.CheckContainers(60_000), "one has a child, the others never had one")
	f.create("/k/in/e", zk.Ephemeral)
	f.do(zk.Op{Kind: zk.Delete, Path: "/k/in/e", Version: -1})
	f.watch(f.session, zk.Children, "/k")
	before := f.Zxid()
	all := f.CheckContainers(120_000)
	require.Equal(t, []string{"/k/in"}, deletedPaths(all), "the outer one had a child when the check began")
	assert.Equal(t, before+1, all[0].Zxid)
	assert.Equal(t, []zk.Notification{fired(f.session, zk.NodeChildrenChanged, "/k", zk.ChildWatch)}, all[0].Fired)
	assert.Equal(t, []string{"/k"}, deletedPaths(f.CheckContainers(180_000)))
	before = f.Zxid()
	assert.Empty(t, f.CheckContainers(240_000))
	assert.Equal(t, before, f.Zxid(), "a check that deletes nothing consumes no zxid")
}

func TestTTLRunsFromMtimeAndNeedsTheOption(t *testing.T) {
	f := newFixture(t, Options{})
	ttl := zk.Op{Kind: zk.Create, Path: "/t", Mode: zk.TTL, TTL: 1000}
	assert.Equal(t, zk.Unimplemented, f.doAt(0, ttl))

	f = newFixture(t, Options{ExtendedTypes: true})
	for ttl, want := range map[int64]zk.Code{
		0:         zk.BadArguments,
		-1:        zk.BadArguments,
		1 << 40:   zk.BadArguments,
		1<<40 - 1: zk.OK,
	} {
		assert.Equal(t, want, f.doAt(0, zk.Op{Kind: zk.Create, Path: "/limit", Mode: zk.TTL, TTL: ttl}), ttl)
	}
	require.Equal(t, zk.OK, f.doAt(5000, ttl))
	_, st, _ := f.Node("/t")
	assert.Zero(t, st.EphemeralOwner)
	require.Equal(t, zk.OK, f.doAt(5500, zk.Op{Kind: zk.Set, Path: "/t", Version: -1}))
	assert.Empty(t, f.CheckContainers(6500), "the TTL must be exceeded, not just reached")
	require.Equal(t, zk.OK, f.doAt(6500, zk.Op{Kind: zk.Create, Path: "/t/c"}))
	assert.Empty(t, f.CheckContainers(9000), "it has a child")
	require.Equal(t, zk.OK, f.doAt(9000, zk.Op{Kind: zk.Delete, Path: "/t/c", Version: -1}))
	assert.Equal(t, []string{"/t"}, deletedPaths(f.CheckContainers(9001)))
}
