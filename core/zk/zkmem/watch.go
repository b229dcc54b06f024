package zkmem

import (
	"cmp"
	"slices"

	"controllerscope/core/zk"
)

// This file sets, fires and restores one-time watches, like ZooKeeper's WatchManager.

type watchKey struct {
	path string
	kind zk.WatchKind
}

// watcher is a session's entry in a watchList. The list is doubly linked for constant-time removal.
type watcher struct {
	session    *session
	prev, next *watcher
}

// watchList holds the watchers of one key, oldest first. ZooKeeper guarantees no notification order
// across sessions; using this one keeps the emulator deterministic.
type watchList struct{ first, last *watcher }

// addWatch sets a watch and records it in effects, unless the session already holds it.
func (s *Store) addWatch(sess *session, path string, kind zk.WatchKind, effects *zk.Effects) {
	key := watchKey{path, kind}
	if _, held := sess.watches[key]; held {
		return
	}
	list := s.watches[key]
	if list == nil {
		list = &watchList{}
		s.watches[key] = list
	}
	w := &watcher{session: sess, prev: list.last}
	if list.last == nil {
		list.first = w
	} else {
		list.last.next = w
	}
	list.last = w
	sess.watches[key] = w
	effects.Added = append(effects.Added, zk.SessionWatch{Session: sess.id, Path: path, Kind: kind})
}

// removeWatch removes a session's watch and reports whether it existed.
func (s *Store) removeWatch(sess *session, key watchKey) bool {
	w := sess.watches[key]
	if w == nil {
		return false
	}
	list := s.watches[key]
	if w.prev == nil {
		list.first = w.next
	} else {
		w.prev.next = w.next
	}
	if w.next == nil {
		list.last = w.prev
	} else {
		w.next.prev = w.prev
	}
	if list.first == nil {
		delete(s.watches, key)
	}
	delete(sess.watches, key)
	return true
}

// fire triggers and removes the watches of the given kind on path. It mirrors
// WatchManager.triggerWatch. If also is nonzero, the same notification consumes each session's
// watch of that kind too. A session without read permission in acl loses its watch without being
// notified.
//
// The permission check follows ZooKeeper 3.8.4 and Debian's 3.8.0-11+deb12u2, on which the cases
// were recorded. Apache's 3.8.0 notifies the session regardless.
func (s *Store) fire(path string, kind, also zk.WatchKind, t zk.EventType, acl *aclList, effects *zk.Effects) {
	key := watchKey{path, kind}
	list := s.watches[key]
	if list == nil {
		return
	}
	for w := list.first; w != nil; w = w.next {
		sess := w.session
		s.removeWatch(sess, key)
		kinds := []zk.WatchKind{kind}
		if also != 0 && s.removeWatch(sess, watchKey{path, also}) {
			kinds = append(kinds, also)
		}
		if acl.allows(permRead, sess.auth) {
			effects.Fired = append(effects.Fired,
				zk.Notification{Session: sess.id, Event: zk.Event{Type: t, Path: path}, Kinds: kinds})
			continue
		}
		for _, k := range kinds {
			effects.Dropped = append(effects.Dropped, zk.SessionWatch{Session: sess.id, Path: path, Kind: k})
		}
	}
}

func (s *Store) fireCreated(n *node, effects *zk.Effects) {
	s.fire(n.path, zk.DataWatch, 0, zk.NodeCreated, n.acl, effects)
	s.fire(n.parent.path, zk.ChildWatch, 0, zk.NodeChildrenChanged, n.parent.acl, effects)
}

func (s *Store) fireDeleted(n *node, effects *zk.Effects) {
	s.fire(n.path, zk.DataWatch, zk.ChildWatch, zk.NodeDeleted, n.acl, effects)
	s.fire(n.path, zk.ChildWatch, 0, zk.NodeDeleted, n.acl, effects)
	s.fire(n.parent.path, zk.ChildWatch, 0, zk.NodeChildrenChanged, n.parent.acl, effects)
}

// dropWatches removes all of a session's watches without firing them.
func (s *Store) dropWatches(sess *session, effects *zk.Effects) {
	for _, a := range sess.sortedWatches() {
		s.removeWatch(sess, watchKey{a.Path, a.Kind})
		effects.Dropped = append(effects.Dropped, a)
	}
}

// sortedWatches returns the session's watches, sorted by path and kind.
func (sess *session) sortedWatches() []zk.SessionWatch {
	out := make([]zk.SessionWatch, 0, len(sess.watches))
	for key := range sess.watches {
		out = append(out, zk.SessionWatch{Session: sess.id, Path: key.path, Kind: key.kind})
	}
	slices.SortFunc(out, compareWatches)
	return out
}

func compareWatches(a, b zk.SessionWatch) int {
	return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind), cmp.Compare(a.Session, b.Session))
}

// restoreWatches handles SetWatches after a reconnect. Like DataTree.setWatches, it processes data
// watches, then existence watches, then child watches.
//
// The server keeps no history and can only compare the current tree with relZxid. A znode that was
// deleted and re-created is therefore reported as changed, and an existence watch misses a znode
// that was created and deleted again.
func (s *Store) restoreWatches(sess *session, relZxid int64, watches []zk.Watch, effects *zk.Effects) {
	for _, w := range watches {
		if w.Kind == zk.DataWatch && !w.Exists {
			n := s.lookup(w.Path)
			s.restoreWatch(sess, w, n == nil, n != nil && n.mzxid > relZxid, zk.NodeDataChanged, effects)
		}
	}
	for _, w := range watches {
		if w.Kind == zk.DataWatch && w.Exists {
			s.restoreWatch(sess, w, false, s.lookup(w.Path) != nil, zk.NodeCreated, effects)
		}
	}
	for _, w := range watches {
		if w.Kind == zk.ChildWatch {
			n := s.lookup(w.Path)
			s.restoreWatch(sess, w, n == nil, n != nil && n.pzxid > relZxid, zk.NodeChildrenChanged, effects)
		}
	}
}

// restoreWatch fires NodeDeleted if the znode is gone, fires t if it changed, and otherwise sets
// the watch again.
func (s *Store) restoreWatch(sess *session, w zk.Watch, gone, changed bool, t zk.EventType, effects *zk.Effects) {
	if gone {
		t = zk.NodeDeleted
	}
	if !gone && !changed {
		s.addWatch(sess, w.Path, w.Kind, effects)
		return
	}
	effects.Fired = append(effects.Fired,
		zk.Notification{Session: sess.id, Event: zk.Event{Type: t, Path: w.Path}, Kinds: []zk.WatchKind{w.Kind}})
}
