package zkreal

// This file connects, disconnects and resumes the real ZooKeeper sessions of a simulation.

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"controllerscope/core/zk"
	"controllerscope/headless/internal/jute"
)

// session is the real ZooKeeper session behind one simulated client.
type session struct {
	credentials
	mirror zk.SessionID // the same session in the mirror
	member int          // index into Store.servers

	client *client // set while connected
	parked *tap    // set while cut, to keep the session alive
	ended  bool    // closed or expired

	watches  map[watchKey]bool // watches on this connection; true for exist watches
	lastZxid int64             // highest zxid in a response on this connection
}

type watchKey struct {
	path string
	kind zk.WatchKind
}

// sortedWatches returns the session's watches ordered by path and kind.
func (sess *session) sortedWatches() []zk.Watch {
	out := make([]zk.Watch, 0, len(sess.watches))
	for k, missing := range sess.watches {
		out = append(out, zk.Watch{Path: k.path, Kind: k.kind, Exists: missing})
	}
	slices.SortFunc(out, func(a, b zk.Watch) int {
		return cmp.Or(strings.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind))
	})
	return out
}

// connect opens or resumes the session, trying each server in turn from the one it last used. If
// the session has expired, ok is false and err is nil.
func (s *Store) connect(sess *session) (ok bool, err error) {
	for i := range s.servers {
		member := (sess.member + i) % len(s.servers)
		l, r, ok, dialErr := openClient(s.dial, s.servers[member], sess.credentials, requestTimeout)
		if dialErr != nil {
			err = fmt.Errorf("%w at %s: %v; try again", ErrUnavailable, s.servers[member], dialErr)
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

// These limit how long to retry a lost connection. An ensemble needs time to elect a leader.
const (
	reconnectEnsemble = 10 * time.Second
	reconnectSingle   = time.Second
)

// ensureConnected restores a connection that was lost between requests, as in a leader election. No
// notification is missed, because watches are restored relative to the last verified zxid.
func (s *Store) ensureConnected(sess *session) error {
	if !sess.client.tap.isClosed() {
		return nil
	}
	sess.client.disconnect()
	deadline := time.Now().Add(reconnectSingle)
	if len(s.servers) > 1 {
		deadline = time.Now().Add(reconnectEnsemble)
	}
	for {
		err := s.resume(sess)
		if err == nil || time.Now().After(deadline) {
			return err
		}
		time.Sleep(100 * time.Millisecond)
	}
}

// resume makes one attempt to reconnect and restore the session's watches.
func (s *Store) resume(sess *session) error {
	ok, err := s.connect(sess)
	if err != nil {
		return err
	}
	if !ok {
		return fmt.Errorf("%w: session 0x%x expired after %d ms without a heartbeat", ErrUnavailable,
			sess.id, sess.timeoutMS)
	}
	if err := s.flush(sess, s.zxids.last()); err != nil {
		return err
	}
	_, err = sess.client.setWatches(s.verifiedZxid, withoutSystemWatches(sess.sortedWatches()), s.root, requestTimeout)
	return lostConnection(err, s.servers[sess.member])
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
	return fmt.Errorf("%w: %s: %v; try again", ErrUnavailable, server, err)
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
	for i := range s.servers {
		member := (sess.member + i) % len(s.servers)
		w, ok, dialErr := resumeRaw(s.dial, s.servers[member], sess.credentials, requestTimeout)
		if ok {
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
