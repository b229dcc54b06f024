// This file closes, expires, disconnects and reconnects sessions in the ZooKeeper emulator.

package zkmem

import "controllerscope/core/zk"

// Close ends a session. A single transaction deletes its ephemeral znodes and fires the affected
// watches, including the session's own. Its remaining watches are dropped. Close does nothing if
// the session has already ended.
func (s *Store) Close(now int64, id zk.SessionID) (zk.Effects, error) { return s.closeSession(id), nil }

// Expire ends a session that timed out. It has the same effects as Close.
func (s *Store) Expire(now int64, id zk.SessionID) (zk.Effects, error) {
	return s.closeSession(id), nil
}

// closeSession mirrors DataTree.killSession. Ephemeral znodes are deleted in the iteration order of
// a clone of their HashSet.
func (s *Store) closeSession(id zk.SessionID) zk.Effects {
	sess := s.sessions[id]
	if sess == nil {
		return zk.Effects{}
	}
	t := transaction{store: s, session: sess, zxid: s.nextZxid()}
	t.effects.Zxid = t.zxid
	for n := range sess.ephemerals.clone().all() {
		t.remove(n)
	}
	t.finish()
	s.dropWatches(sess, &t.effects)
	delete(s.sessions, id)
	return t.effects
}

// Cut breaks a session's connection, which discards its watches and credentials. To learn which
// watches are lost, call WatchesOf first.
func (s *Store) Cut(id zk.SessionID) error {
	if sess := s.sessions[id]; sess != nil {
		s.disconnect(sess, &zk.Effects{})
	}
	return nil
}

func (s *Store) disconnect(sess *session, effects *zk.Effects) {
	s.dropWatches(sess, effects)
	sess.connected = false
	sess.auth = defaultAuth()
}

// Heal implements zk.Store. A watch whose znode changed after relZxid fires immediately instead of
// being restored. Heal does not consume a zxid.
func (s *Store) Heal(now int64, id zk.SessionID, relZxid int64, watches []zk.Watch) (bool, zk.Effects, error) {
	var effects zk.Effects
	sess := s.sessions[id]
	if sess == nil {
		return false, effects, nil
	}
	sess.connected = true
	s.restoreWatches(sess, relZxid, watches, &effects)
	return true, effects, nil
}
