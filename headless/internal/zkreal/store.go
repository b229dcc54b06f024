package zkreal

import (
	"errors"
	"fmt"
	"time"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// This file defines the zk.Store that runs a simulation on a real ZooKeeper server, with its setup,
// error handling and shutdown.

// Store implements zk.Store on a real server and checks every response against an emulator. It is
// not safe for concurrent use. After a request returns an error, later requests return the same
// error, but Shutdown still cleans up.
type Store struct {
	dial    Dialer
	servers []string
	admin   *chrootSession
	root    string // the run root, which the simulation sees as "/"

	mirror       *zkmem.Store
	zxids        zxidMap
	startZxid    int64 // last zxid before the run
	verifiedZxid int64 // last zxid whose notifications have all arrived
	sessions     map[zk.SessionID]*session
	byMirror     map[zk.SessionID]*session
	order        []*session // in the order opened
	applied      []int64    // highest zxid seen from each server

	err    error
	counts Counts
}

// Counts measures the work that a Store has done.
type Counts struct {
	Requests int // simulated requests, including session operations
	Barriers int // waits for notifications, summed over sessions
}

var _ zk.Store = (*Store)(nil)

// NewStore claims the chroot of a, as Prepare does, and creates a run root in it.
func NewStore(a Address, dial Dialer) (*Store, error) {
	dial = dialerOrDefault(dial)
	cs, err := openChrootSession(dial, a)
	if err != nil {
		return nil, err
	}
	s := &Store{dial: dial, servers: a.Servers, admin: cs, mirror: zkmem.New(zkmem.Options{}),
		sessions: map[zk.SessionID]*session{}, byMirror: map[zk.SessionID]*session{},
		applied: make([]int64, len(a.Servers))}
	if err := s.begin(); err != nil {
		cs.close()
		return nil, err
	}
	return s, nil
}

func (s *Store) begin() error {
	if err := s.admin.claim(); err != nil {
		return err
	}
	root, err := s.admin.createRunRoot()
	if err != nil {
		return err
	}
	s.root = root
	res, err := s.admin.execute(zk.Op{Kind: zk.Exists, Path: root})
	s.startZxid = res.Zxid
	return err
}

// Root returns the server path of the run root.
func (s *Store) Root() string { return s.root }

// Counts returns the totals so far.
func (s *Store) Counts() Counts { return s.counts }

// Shutdown calls Verify unless the run has failed, closes all sessions and removes the run root. If
// the server is unavailable, Clean can remove the run root later.
func (s *Store) Shutdown() error {
	if s.admin.tap.isClosed() {
		s.admin.disconnect()
		cs, err := openChrootSession(s.dial, s.admin.address)
		if err != nil {
			s.releaseAll()
			return fmt.Errorf("remove %s (run \"controllerscope clean\" later): %w", s.root, err)
		}
		s.admin = cs
	}
	defer s.admin.close()
	var verifyErr error
	if s.err == nil {
		verifyErr = s.Verify()
	}
	s.releaseAll()
	_, err := s.admin.remove(s.root)
	return errors.Join(verifyErr, err)
}

// releaseAll closes the remaining sessions, ignoring errors.
func (s *Store) releaseAll() {
	for _, sess := range s.order {
		w := sess.parked
		if sess.client != nil {
			w = sess.client.tap
		}
		if w != nil && !w.isClosed() {
			w.closeSession(time.Second)
		}
		sess.release()
	}
}

// guard runs call unless an earlier call failed, and returns the first error.
func (s *Store) guard(call func() error) error {
	if s.err == nil {
		s.counts.Requests++
		s.err = call()
	}
	return s.err
}

func (s *Store) find(id zk.SessionID) (*session, error) {
	if sess := s.sessions[id]; sess != nil {
		return sess, nil
	}
	return nil, fmt.Errorf("unknown session 0x%x", id)
}
