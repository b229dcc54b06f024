package zkreal

// This file connects, disconnects and resumes the real ZooKeeper sessions of a simulation.

import (
	"fmt"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/zookeeper/jute"
)

// session is the real ZooKeeper session behind one simulated client.
type session struct {
	credentials
	mirror zk.SessionID // the same session in the mirror
	member int          // index into Store.servers

	client *client // set while connected
	parked *tap    // set while cut, to keep the session alive
	ended  bool    // closed or expired

	watches  map[watchKey]bool // watches on this connection
	lastZxid int64             // highest zxid in a response on this connection
}

type watchKey struct {
	path string
	kind zk.WatchKind
}

// connection returns the session's current connection, or nil.
func (sess *session) connection() *tap {
	if sess.client != nil {
		return sess.client.tap
	}
	return sess.parked
}

// candidates returns the indexes of the servers, starting at the session's own. Those that have
// failed come last, because each attempt on a frozen server costs a timeout.
func (s *Store) candidates(sess *session) []int {
	var healthy, failed []int
	for i := range s.servers {
		if member := (sess.member + i) % len(s.servers); s.unreachable[member] {
			failed = append(failed, member)
		} else {
			healthy = append(healthy, member)
		}
	}
	return append(healthy, failed...)
}

// connect opens or resumes the session, trying each server in turn from the one it last used. If
// the session has expired, ok is false and err is nil.
func (s *Store) connect(sess *session) (ok bool, err error) {
	for _, member := range s.candidates(sess) {
		l, r, ok, dialErr := openClient(s.dial, s.servers[member], sess.credentials, requestTimeout)
		if dialErr != nil {
			s.unreachable[member], err = true, lostConnection(dialErr, s.servers[member])
			continue
		}
		if !ok {
			return false, nil
		}
		sess.client, sess.member, sess.lastZxid = l, member, 0
		sess.id, sess.password, sess.timeoutMS = r.SessionID, r.Password, r.TimeoutMS
		return true, nil
	}
	return false, err
}

// checkConnections fails if a session has lost its connection. Even an idle one matters: it would
// expire, which would look like a difference from the mirror.
func (s *Store) checkConnections() error {
	for _, sess := range s.order {
		if conn := sess.connection(); conn != nil && conn.isClosed() {
			return lostConnection(errConnClosed, s.servers[sess.member])
		}
	}
	return nil
}

// abandon closes a session, through another server if its own has failed. It ignores errors,
// because the session would eventually expire.
func (s *Store) abandon(sess *session) {
	if conn := sess.connection(); conn != nil {
		if _, err := conn.closeSession(time.Second); err == nil {
			return
		}
		s.unreachable[sess.member] = true
	}
	if conn, err := s.takeOver(sess); err == nil {
		conn.closeSession(time.Second)
		conn.Close()
	}
}

// flush waits until the session's server has applied zxid and delivered its notifications.
func (s *Store) flush(sess *session, zxid int64) error {
	reached, err := s.readUntil(sess, zxid)
	s.recordZxid(sess, reached)
	return err
}

// readUntil reads until a response carries at least zxid, and returns that response's zxid. It does
// not modify the Store, so it can run concurrently for different sessions.
//
// On an ensemble each read follows a sync. The two are not pipelined; see stallPingInterval.
func (s *Store) readUntil(sess *session, zxid int64) (reached int64, err error) {
	read := jute.Request{Code: jute.OpExists, Op: zk.Op{Kind: zk.Exists, Path: s.root}}
	sync := jute.Request{Code: jute.OpSync, Op: zk.Op{Kind: zk.Sync, Path: s.root}}
	behind := len(s.servers) > 1
	for deadline := time.Now().Add(requestTimeout); ; behind = true {
		if behind {
			if _, err := sess.client.tap.call(requestTimeout, sync); err != nil {
				return reached, lostConnection(err, s.servers[sess.member])
			}
		}
		responses, err := sess.client.tap.call(requestTimeout, read)
		if err != nil {
			return reached, lostConnection(err, s.servers[sess.member])
		}
		if reached = responses[0].Zxid; reached >= zxid {
			return reached, nil
		}
		if time.Now().After(deadline) {
			return reached, fmt.Errorf("%w: %s has not reached zxid 0x%x after %v", ErrUnavailable,
				s.servers[sess.member],
				zxid, requestTimeout)
		}
	}
}

// recordZxid records that the session and its server have reached zxid.
func (s *Store) recordZxid(sess *session, zxid int64) {
	sess.lastZxid = max(sess.lastZxid, zxid)
	s.applied[sess.member] = max(s.applied[sess.member], zxid)
}

// lostConnection wraps a non-nil err in ErrUnavailable.
func lostConnection(err error, server string) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%w at %s: %v", ErrUnavailable, server, err)
}

// park moves the session to a raw connection that only pings, which drops its watches.
func (s *Store) park(sess *session) error {
	sess.client.disconnect()
	sess.client = nil
	clear(sess.watches)
	w, err := s.takeOver(sess)
	if err != nil {
		return err
	}
	sess.parked = w
	go w.keepAlive(time.Duration(sess.timeoutMS) * time.Millisecond / 3)
	return nil
}

// takeOver resumes the session on a raw connection to any server.
func (s *Store) takeOver(sess *session) (*tap, error) {
	var err error
	for _, member := range s.candidates(sess) {
		w, ok, dialErr := resumeRaw(s.dial, s.servers[member], sess.credentials, requestTimeout)
		if ok {
			sess.member = member
			return w, nil
		}
		if err = lostConnection(dialErr, s.servers[member]); err == nil {
			return nil, fmt.Errorf("%w: session 0x%x expired unexpectedly on %s", ErrUnavailable, sess.id,
				s.servers[member])
		}
	}
	return nil, err
}

// release closes the session's connections without ending the session.
func (sess *session) release() {
	if sess.client != nil {
		sess.client.disconnect()
		sess.client = nil
	}
	if sess.parked != nil {
		sess.parked.Close()
		sess.parked = nil
	}
}
