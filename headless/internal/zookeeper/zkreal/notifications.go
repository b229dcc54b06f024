package zkreal

import (
	"sync"

	"controllerscope/core/zk"
)

// This file collects watch notifications from a real server and checks them against the emulator
// (the mirror).

// verifyEffects waits for the notifications of a transaction, compares them with the mirror's, and
// returns the effects with the server's zxids and session IDs. zxid is the server's ID for the
// transaction, if there was one.
//
// ordered requires each session's notifications to be in the mirror's order. That cannot hold when
// a session ends: the server deletes ephemeral znodes in the hash order of their full paths, which
// include the run root.
func (s *Store) verifyEffects(request string, mirrored zk.Effects, zxid int64, ordered bool) (zk.Effects, error) {
	if mirrored.Zxid != 0 {
		if !s.zxids.add(mirrored.Zxid, zxid) {
			want := "a zxid greater than " + hex(s.zxids.last())
			return zk.Effects{}, &Difference{request, "/", "zxid", hex(zxid), want}
		}
		if err := s.barrier(zxid); err != nil {
			return zk.Effects{}, err
		}
	}
	for _, sess := range s.order {
		if sess.ended || sess.client == nil {
			continue
		}
		got, err := s.takeEvents(sess)
		if err == nil {
			err = compareEvents(request, sess, got, mirrored.Fired, ordered)
		}
		if err != nil {
			return zk.Effects{}, err
		}
	}
	s.removeWatches(mirrored)
	return s.serverEffects(mirrored)
}

// barrier waits until every session with watches has received the notifications of zxid.
func (s *Store) barrier(zxid int64) error {
	var waiting []*session
	for _, sess := range s.order {
		if sess.client == nil || len(sess.watches) == 0 || sess.lastZxid >= zxid {
			continue
		}
		waiting = append(waiting, sess)
	}
	reached, errs := make([]int64, len(waiting)), make([]error, len(waiting))
	var wg sync.WaitGroup
	for i, sess := range waiting {
		wg.Go(func() { reached[i], errs[i] = s.readUntil(sess, zxid) })
	}
	wg.Wait()
	for i, sess := range waiting {
		if errs[i] != nil {
			return errs[i]
		}
		s.recordZxid(sess, reached[i])
	}
	return nil
}

// takeEvents drains the session's notifications and strips the run root from their paths.
func (s *Store) takeEvents(sess *session) ([]zk.Event, error) {
	if sess.client == nil {
		return nil, nil
	}
	events := sess.client.take()
	for i := range events {
		var err error
		if events[i].Path, err = stripRoot(s.root, events[i].Path); err != nil {
			return nil, err
		}
	}
	return events, nil
}

// removeWatches stops tracking the watches that fired or were dropped.
func (s *Store) removeWatches(mirrored zk.Effects) {
	for _, f := range mirrored.Fired {
		for _, kind := range f.Kinds {
			delete(s.byMirror[f.Session].watches, watchKey{f.Event.Path, kind})
		}
	}
	for _, d := range mirrored.Dropped {
		delete(s.byMirror[d.Session].watches, watchKey{d.Path, d.Kind})
	}
}
