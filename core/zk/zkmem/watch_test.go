package zkmem

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/zk"
)

// This file tests when watches are set, fired, dropped and restored.

func fired(id zk.SessionID, t zk.EventType, path string, kinds ...zk.WatchKind) zk.Notification {
	return zk.Notification{Session: id, Event: zk.Event{Type: t, Path: path}, Kinds: kinds}
}

func TestSettingAWatchIsIdempotent(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/a", zk.Persistent)
	get := zk.Op{Kind: zk.Get, Path: "/a", Watch: true}
	_, effects := f.do(get)
	assert.Equal(t, []zk.SessionWatch{{Session: f.session, Path: "/a", Kind: zk.DataWatch}}, effects.Added)
	_, effects = f.do(get)
	assert.Empty(t, effects.Added)
	_, effects = f.do(zk.Op{Kind: zk.Exists, Path: "/a", Watch: true})
	assert.Empty(t, effects.Added, "exists and get share the data watches")
	_, effects = f.do(zk.Op{Kind: zk.Get, Path: "/no", Watch: true})
	assert.Empty(t, effects.Added, "a failed get sets nothing")
}

// TestDeleteNotifiesEachSessionOnce also checks the order: data watchers first, then sessions with
// only a child watch, oldest first in each group.
func TestDeleteNotifiesEachSessionOnce(t *testing.T) {
	f := newFixture(t, Options{})
	s2, s3 := f.open(), f.open()
	f.create("/p", zk.Persistent)
	f.watch(s3, zk.Children, "/p")
	f.watch(f.session, zk.Children, "/p")
	f.watch(s2, zk.Get, "/p")
	f.watch(f.session, zk.Get, "/p")
	f.watch(s2, zk.Children, "/")
	_, effects := f.do(zk.Op{Kind: zk.Delete, Path: "/p", Version: -1})
	assert.Equal(t, []zk.Notification{
		fired(s2, zk.NodeDeleted, "/p", zk.DataWatch),
		fired(f.session, zk.NodeDeleted, "/p", zk.DataWatch, zk.ChildWatch),
		fired(s3, zk.NodeDeleted, "/p", zk.ChildWatch),
		fired(s2, zk.NodeChildrenChanged, "/", zk.ChildWatch),
	}, effects.Fired)
	assert.Empty(t, f.Watches())
}

func TestCutDropsWatchesAndCredentialsButNotTheSession(t *testing.T) {
	f := newFixture(t, Options{})
	f.create("/e", zk.Ephemeral)
	f.do(zk.Op{Kind: zk.AddAuth, Auth: zk.Auth{Scheme: "digest", Data: []byte("u:p")}})
	f.watch(f.session, zk.Get, "/e")
	f.watch(f.session, zk.Children, "/")
	assert.Equal(t, []zk.SessionWatch{
		{Session: f.session, Path: "/", Kind: zk.ChildWatch},
		{Session: f.session, Path: "/e", Kind: zk.DataWatch},
	},
		f.WatchesOf(f.session))
	require.NoError(t, f.Cut(f.session))
	assert.Empty(t, f.Watches())
	r, _ := f.do(zk.Op{Kind: zk.Get, Path: "/e"})
	assert.Equal(t, zk.ConnectionLoss, r.Err)
	ok, effects, err := f.Heal(0, f.session, f.Zxid(), nil)
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Equal(t, zk.Effects{}, effects)
	r, _ = f.do(zk.Op{Kind: zk.Create, Path: "/x", ACL: []zk.ACL{{Perms: 31, Scheme: "auth"}}})
	assert.Equal(t, zk.InvalidACL, r.Err, "the credential is gone")
	_, _, found := f.Node("/e")
	assert.True(t, found)
}

// TestHealReportsMissedChanges covers each branch of DataTree.setWatches.
func TestHealReportsMissedChanges(t *testing.T) {
	f := newFixture(t, Options{})
	s := f.open()
	for _, p := range []string{"/same", "/set", "/gone", "/again", "/kids", "/calm"} {
		f.create(p, zk.Persistent)
	}
	seen := f.Zxid()
	require.NoError(t, f.Cut(s))
	f.do(zk.Op{Kind: zk.Set, Path: "/set", Version: -1})
	for _, p := range []string{"/gone", "/again"} {
		f.do(zk.Op{Kind: zk.Delete, Path: p, Version: -1})
	}
	f.create("/again", zk.Persistent)
	f.create("/came", zk.Persistent)
	f.create("/kids/k", zk.Persistent)
	f.do(zk.Op{Kind: zk.Delete, Path: "/kids/k", Version: -1})
	w := func(path string, kind zk.WatchKind, exists bool) zk.Watch {
		return zk.Watch{Path: path, Kind: kind, Exists: exists}
	}
	ok, effects, err := f.Heal(0, s, seen, []zk.Watch{
		w("/kids", zk.ChildWatch, false), w("/calm", zk.ChildWatch, false), w("/gone", zk.ChildWatch, false),
		w("/came", zk.DataWatch, true), w("/never", zk.DataWatch, true),
		w("/same", zk.DataWatch, false), w("/set", zk.DataWatch, false), w("/gone", zk.DataWatch, false),
		w("/again", zk.DataWatch, false),
	})
	require.NoError(t, err)
	assert.True(t, ok)
	assert.Equal(t, []zk.Notification{
		fired(s, zk.NodeDataChanged, "/set", zk.DataWatch), fired(s, zk.NodeDeleted, "/gone", zk.DataWatch),
		fired(s, zk.NodeDataChanged, "/again", zk.DataWatch), fired(s, zk.NodeCreated, "/came", zk.DataWatch),
		fired(s, zk.NodeChildrenChanged, "/kids", zk.ChildWatch), fired(s, zk.NodeDeleted, "/gone", zk.ChildWatch),
	}, effects.Fired)
	assert.Equal(t, []zk.SessionWatch{
		{Session: s, Path: "/same", Kind: zk.DataWatch},
		{Session: s, Path: "/never", Kind: zk.DataWatch},
		{Session: s, Path: "/calm", Kind: zk.ChildWatch},
	}, effects.Added)
}

func TestSessionExpiration(t *testing.T) {
	f := newFixture(t, Options{}) // zxid 1
	s := f.open()                 // zxid 2
	f.create("/e", zk.Ephemeral)
	f.watch(s, zk.Get, "/e")
	f.watch(f.session, zk.Exists, "/e")
	f.watch(f.session, zk.Children, "/zookeeper")
	f.watch(f.session, zk.Children, "/zookeeper/quota")
	f.watch(f.session, zk.Get, "/zookeeper/quota")
	effects, err := f.Expire(0, f.session)
	require.NoError(t, err)
	assert.Equal(t, zk.Effects{
		Zxid: 4,
		Nodes: []zk.Node{{Path: "/e", Deleted: true},
			{Path: "/", Data: []byte{}, Stat: zk.Stat{Pzxid: 4, Cversion: 1, NumChildren: 1}}},
		Fired: []zk.Notification{fired(s, zk.NodeDeleted, "/e", zk.DataWatch),
			fired(f.session, zk.NodeDeleted, "/e", zk.DataWatch)},
		Dropped: []zk.SessionWatch{{Session: f.session, Path: "/zookeeper", Kind: zk.ChildWatch},
			{Session: f.session, Path: "/zookeeper/quota", Kind: zk.DataWatch},
			{Session: f.session, Path: "/zookeeper/quota", Kind: zk.ChildWatch}},
	}, effects)
	r, effects := f.do(zk.Op{Kind: zk.Get, Path: "/"})
	assert.Equal(t, zk.Result{Err: zk.SessionExpired, Zxid: 4}, r)
	assert.Equal(t, zk.Effects{}, effects)
	effects, err = f.Close(0, f.session)
	require.NoError(t, err)
	assert.Equal(t, zk.Effects{}, effects, "the session has already ended")
	ok, _, err := f.Heal(0, f.session, 0, nil)
	require.NoError(t, err)
	assert.False(t, ok)
	assert.Equal(t, []Session{{ID: s, TimeoutMS: 10000, Connected: true}}, f.Sessions())
}

// TestNotificationRequiresReadPermission also checks that the watch is still consumed.
func TestNotificationRequiresReadPermission(t *testing.T) {
	f := newFixture(t, Options{})
	s := f.open()
	f.watch(s, zk.Exists, "/l")
	f.watch(f.session, zk.Exists, "/l")
	_, effects := f.do(zk.Op{Kind: zk.Create, Path: "/l", ACL: []zk.ACL{{Perms: 30, Scheme: "world", ID: "anyone"}}})
	assert.Empty(t, effects.Fired)
	assert.Equal(t, []zk.SessionWatch{
		{Session: s, Path: "/l", Kind: zk.DataWatch},
		{Session: f.session, Path: "/l", Kind: zk.DataWatch},
	},
		effects.Dropped, "oldest first")
	assert.Empty(t, f.Watches())
}
