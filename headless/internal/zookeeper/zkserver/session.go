package zkserver

// This file opens, resumes and expires the sessions of the emulator's clients.

import (
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// session is a ZooKeeper session. conn is nil while the client is disconnected.
type session struct {
	id        zk.SessionID
	timeoutMS int32
	expires   int64 // Unix milliseconds, on a tick boundary
	conn      *conn
}

// attach binds c to a new or existing session. It returns nil, nil if the session has expired or
// the password is wrong. Like ZooKeeper, it closes the session's previous connection before
// checking the password. s.mu must be held.
func (s *Server) attach(c *conn, r jute.ConnectRequest) (*session, error) {
	nowMS, timeout := now(), s.negotiate(r.TimeoutMS)
	sess := s.sessions[r.SessionID]
	switch {
	case r.SessionID == 0:
		id, _, effects, err := s.store.Open(nowMS, timeout)
		if err != nil {
			s.fail(err)
			return nil, err
		}
		sess = &session{id: id}
		s.sessions[id] = sess
		s.deliver(effects)
	case sess == nil:
		return nil, nil
	default:
		if err := s.detach(sess); err != nil {
			return nil, err
		}
		if !bytes.Equal(r.Password, s.password(sess.id)) {
			return nil, nil
		}
		ok, effects, err := s.store.Heal(nowMS, sess.id, 0, nil)
		if err != nil {
			s.fail(err)
			return nil, err
		}
		s.deliver(effects)
		if !ok {
			s.removeSession(sess)
			return nil, nil
		}
	}
	sess.timeoutMS, sess.conn, c.session = timeout, c, sess
	s.touch(sess, nowMS)
	return sess, nil
}

// detach closes a session's connection, if any, which drops its watches. s.mu must be held.
func (s *Server) detach(sess *session) error {
	if sess.conn == nil {
		return nil
	}
	sess.conn.session = nil
	sess.conn.abort()
	sess.conn = nil
	if err := s.store.Cut(sess.id); err != nil {
		s.fail(err)
		return err
	}
	return nil
}

// expire ends the sessions that have timed out, in ID order. s.mu must be held.
func (s *Server) expire(nowMS int64) {
	for _, id := range slices.Sorted(maps.Keys(s.sessions)) {
		sess := s.sessions[id]
		if sess.expires > nowMS || s.storeErr != nil {
			continue
		}
		effects, err := s.store.Expire(nowMS, id)
		if err != nil {
			s.fail(err)
			return
		}
		s.deliver(effects)
		s.removeSession(sess)
	}
}

// removeSession discards an ended session, then flushes and closes its connection. s.mu must be
// held.
func (s *Server) removeSession(sess *session) {
	delete(s.sessions, sess.id)
	if sess.conn != nil {
		sess.conn.session = nil
		sess.conn.finish()
		sess.conn = nil
	}
}

// touch postpones a session's expiration to the first tick boundary after its timeout. It mirrors
// ExpiryQueue.update. s.mu must be held.
func (s *Server) touch(sess *session, nowMS int64) {
	tick := int64(s.options.TickMS)
	sess.expires = ((nowMS+int64(sess.timeoutMS))/tick + 1) * tick
}

// negotiate clamps a requested session timeout to the server's limits.
func (s *Server) negotiate(requestedMS int32) int32 {
	return min(max(requestedMS, s.options.MinSessionMS), s.options.MaxSessionMS)
}

// password derives a session's password from its ID, so that it need not be stored.
func (s *Server) password(id zk.SessionID) []byte {
	var b [24]byte
	copy(b[:], s.secret[:])
	binary.BigEndian.PutUint64(b[16:], uint64(id))
	sum := sha256.Sum256(b[:])
	return sum[:jute.PasswordLength]
}
