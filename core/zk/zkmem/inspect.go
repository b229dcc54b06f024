package zkmem

import (
	"maps"
	"slices"

	"controllerscope/core/zk"
)

// This file provides read-only access to the store that bypasses sessions and ACLs.

// Zxid returns the zxid of the last transaction.
func (s *Store) Zxid() int64 { return s.zxid }

// Walk calls visit for every znode, in path order.
func (s *Store) Walk(visit func(path string, data []byte, stat zk.Stat)) {
	for _, path := range slices.Sorted(maps.Keys(s.nodes)) {
		n := s.nodes[path]
		visit(path, n.data, n.stat())
	}
}

// Node returns the data and Stat of the znode at path.
func (s *Store) Node(path string) (data []byte, stat zk.Stat, found bool) {
	n := s.lookup(path)
	if n == nil {
		return nil, zk.Stat{}, false
	}
	return n.data, n.stat(), true
}

// Watches returns all watches, sorted by path, kind and session.
func (s *Store) Watches() []zk.SessionWatch {
	var out []zk.SessionWatch
	for _, sess := range s.sessions {
		out = append(out, sess.sortedWatches()...)
	}
	slices.SortFunc(out, compareWatches)
	return out
}

// WatchesOf returns a session's watches, sorted by path and kind.
func (s *Store) WatchesOf(id zk.SessionID) []zk.SessionWatch {
	if sess := s.sessions[id]; sess != nil {
		return sess.sortedWatches()
	}
	return nil
}

// Session describes a session that is neither closed nor expired.
type Session struct {
	ID        zk.SessionID
	TimeoutMS int32
	Connected bool
}

// Sessions returns the live sessions, sorted by ID.
func (s *Store) Sessions() []Session {
	out := make([]Session, 0, len(s.sessions))
	for _, id := range slices.Sorted(maps.Keys(s.sessions)) {
		sess := s.sessions[id]
		out = append(out, Session{ID: id, TimeoutMS: sess.timeoutMS, Connected: sess.connected})
	}
	return out
}

// Ephemerals returns the paths of a session's ephemeral znodes, in the order that closing the
// session would delete them.
func (s *Store) Ephemerals(id zk.SessionID) []string {
	sess := s.sessions[id]
	if sess == nil {
		return nil
	}
	paths := make([]string, 0, sess.ephemerals.count)
	for n := range sess.ephemerals.clone().all() {
		paths = append(paths, n.path)
	}
	return paths
}

// Sizes returns the metrics that the mntr and srvr commands report. The root counts twice, because
// DataTree stores it under both "/" and "". Each call scans the whole tree.
func (s *Store) Sizes() zk.Sizes {
	z := zk.Sizes{Nodes: len(s.nodes) + 1, DataBytes: int64(len(s.root.data))}
	for path, n := range s.nodes {
		z.DataBytes += int64(len(path) + len(n.data))
	}
	for _, sess := range s.sessions {
		z.Ephemerals += sess.ephemerals.len()
		z.Watches += len(sess.watches)
	}
	return z
}
