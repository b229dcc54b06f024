package zkreal

import (
	"cmp"
	"fmt"

	"controllerscope/core/zk"
)

// This file implements the session and request methods of zk.Store. Each one acts on the real
// server, repeats the action on the emulator (the mirror), and checks that they agree.

// Open opens a session, choosing servers round-robin. The real session gets the longest possible
// timeout, because only the simulation may expire it. negotiatedMS comes from the mirror.
func (s *Store) Open(now int64, timeoutMS int32) (id zk.SessionID, negotiatedMS int32, effects zk.Effects, err error) {
	err = s.guard(func() error {
		sess := &session{credentials: credentials{timeoutMS: longTimeoutMS}, member: len(s.order) % len(s.servers),
			watches: map[watchKey]bool{}}
		if ok, err := s.connect(sess); !ok {
			return cmp.Or(err, lostConnection(errConnClosed, s.servers[sess.member]))
		}
		request := fmt.Sprintf("opening session 0x%x", sess.id)
		s.sessions[sess.id], s.order = sess, append(s.order, sess)
		// The connect response has no zxid, so take it from a read. That may yield a later
		// transaction by another client, which is harmless: no Stat refers to a session's creation.
		if err := s.flush(sess, max(s.startZxid, s.zxids.last())+1); err != nil {
			return err
		}
		mirror, negotiated, mirrorEffects, err := s.mirror.Open(now, timeoutMS)
		if err != nil {
			return err
		}
		sess.mirror, s.byMirror[mirror] = mirror, sess
		id, negotiatedMS = sess.id, negotiated
		effects, err = s.verifyEffects(request, mirrorEffects, sess.lastZxid, false)
		return err
	})
	return
}

// Apply implements zk.Store. An oversized request disconnects the session, as Cut does.
func (s *Store) Apply(now int64, id zk.SessionID, op zk.Op) (res zk.Result, effects zk.Effects, err error) {
	err = s.guard(func() error {
		sess, err := s.find(id)
		if err != nil {
			return err
		}
		request := fmt.Sprintf("%s %s of session 0x%x", op.Kind, op.Path, id)
		if err := checkSupported(op); err != nil {
			return fmt.Errorf("%s: %w", request, err)
		}
		actual, forwarded, err := s.forward(sess, op)
		if err != nil {
			return err
		}
		mirrorResult, mirrorEffects, err := s.mirror.Apply(now, sess.mirror, op)
		if err != nil {
			return err
		}
		for _, a := range mirrorEffects.Added {
			sess.watches[watchKey{a.Path, a.Kind}] = true
		}
		if effects, err = s.verifyEffects(request, mirrorEffects, actual.Zxid, true); err != nil {
			return err
		}
		if forwarded {
			s.requests++
			res, err = s.reconcile(request, op, actual, mirrorResult)
		} else {
			res, err = s.serverResult(mirrorResult)
		}
		return err
	})
	return
}

// forward sends op to the server and reports whether there is a response to compare. There is none
// for disconnected sessions and system paths. A write to a system path is replaced by a delete of
// "/", which always fails but consumes the zxid that the mirror's transaction needs.
func (s *Store) forward(sess *session, op zk.Op) (actual zk.Result, forwarded bool, err error) {
	if sess.ended || sess.client == nil {
		return zk.Result{}, false, nil
	}
	if isSystemOp(op) {
		if op.Kind.IsWrite() {
			actual, err = s.execute(sess, zk.Op{Kind: zk.Delete, Path: "/"})
		}
		return actual, false, err
	}
	actual, err = s.execute(sess, op)
	return actual, true, err
}

// Close closes a session at its client's request. The session is still notified of the deletion of
// its own ephemeral znodes.
func (s *Store) Close(now int64, id zk.SessionID) (zk.Effects, error) {
	return s.endSession(now, id, "closing", s.mirror.Close, func(sess *session) (*tap, error) {
		return sess.client.tap, nil
	})
}

// Expire simulates expiration by taking the session over on another connection and closing it.
func (s *Store) Expire(now int64, id zk.SessionID) (zk.Effects, error) {
	return s.endSession(now, id, "expiring", s.mirror.Expire, s.takeOver)
}

// endSession closes a session on the server and in the mirror and compares the effects.
func (s *Store) endSession(now int64, id zk.SessionID, verb string,
	endInMirror func(int64, zk.SessionID) (zk.Effects, error),
	connection func(*session) (*tap, error)) (effects zk.Effects, err error) {
	err = s.guard(func() error {
		sess, err := s.find(id)
		if err != nil || sess.ended {
			return err
		}
		conn := sess.parked
		if conn == nil {
			if conn, err = connection(sess); err != nil {
				return err
			}
		}
		defer conn.Close()
		zxid, err := conn.closeSession(requestTimeout)
		if err != nil {
			return fmt.Errorf("%w: close session 0x%x: %v", ErrUnavailable, id, err)
		}
		received, err := s.takeEvents(sess)
		if err != nil {
			return err
		}
		mirrorEffects, err := endInMirror(now, sess.mirror)
		if err != nil {
			return err
		}
		sess.ended, sess.watches = true, nil
		sess.release()
		request := fmt.Sprintf("%s session 0x%x", verb, id)
		if verb == "closing" {
			if err := compareEvents(request, sess, received, mirrorEffects.Fired, false); err != nil {
				return err
			}
		}
		effects, err = s.verifyEffects(request, mirrorEffects, zxid, false)
		return err
	})
	return
}

// Cut disconnects a session. The server drops its watches but keeps the session.
func (s *Store) Cut(id zk.SessionID) error {
	return s.guard(func() error {
		sess, err := s.find(id)
		if err != nil || sess.ended || sess.client == nil {
			return err
		}
		if err := s.park(sess); err != nil {
			return err
		}
		return s.mirror.Cut(sess.mirror)
	})
}

// Heal reconnects a session after Cut and restores the given watches.
func (s *Store) Heal(
	now int64, id zk.SessionID, relZxid int64, watches []zk.Watch,
) (ok bool, effects zk.Effects, err error) {
	err = s.guard(func() error {
		sess, err := s.find(id)
		if err != nil || sess.ended {
			return err
		}
		if sess.client == nil {
			if ok, err = s.connect(sess); err != nil {
				return err
			}
			sess.parked.Close()
			sess.parked = nil
			if !ok {
				return fmt.Errorf("%w: session 0x%x expired unexpectedly", ErrUnavailable, id)
			}
		}
		if err := s.flush(sess, s.zxids.last()); err != nil {
			return err
		}
		if _, err := sess.client.setWatches(relZxid, withoutSystemWatches(watches), s.root,
			requestTimeout); err != nil {
			return lostConnection(err, s.servers[sess.member])
		}
		var mirrorEffects zk.Effects
		if ok, mirrorEffects, err = s.mirror.Heal(now, sess.mirror, s.zxids.toMirror(relZxid), watches); err != nil {
			return err
		}
		for _, a := range mirrorEffects.Added {
			sess.watches[watchKey{a.Path, a.Kind}] = true
		}
		effects, err = s.verifyEffects(fmt.Sprintf("resuming session 0x%x", id), mirrorEffects, 0, false)
		return err
	})
	return
}
