package zkreal

import (
	"cmp"
	"errors"
	"fmt"
	"sync"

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

	mirror      *zkmem.Store
	zxids       zxidMap
	startZxid   int64 // last zxid before the run
	sessions    map[zk.SessionID]*session
	byMirror    map[zk.SessionID]*session
	order       []*session // in the order opened
	applied     []int64    // highest zxid seen from each server
	unreachable []bool     // whether a connection to each server has failed

	err      error
	requests int
	cleanUp  func() error // calls removeRun once
	isKept   bool         // whether an Owner cleans up, instead of Shutdown
}

var _ zk.Store = (*Store)(nil)

var errShutDown = errors.New("the store has been shut down")

// NewStore claims the chroot of a, as Prepare does, removes the abandoned run roots in it, and creates a new one.
func NewStore(a Address, dial Dialer) (*Store, error) {
	cs, err := openChrootSession(dial, a)
	if err != nil {
		return nil, err
	}
	s, err := newStoreInNewRoot(cs)
	if err != nil {
		cs.close()
	}
	return s, err
}

func newStoreInNewRoot(admin *chrootSession) (*Store, error) {
	if err := admin.claim(); err != nil {
		return nil, err
	}
	admin.removeAbandonedRuns()
	root, err := admin.createRunRoot()
	if err != nil {
		return nil, err
	}
	return newStoreIn(admin, root)
}

// successor closes the simulation's sessions, resets the run root, and returns a Store that takes over the root and
// the session that owns it. If it fails, s still has to be cleaned up.
func (s *Store) successor() (*Store, error) {
	if err := s.closeSessions(); err != nil {
		return nil, err
	}
	if err := s.admin.resetRun(s.root); err != nil {
		return nil, err
	}
	return newStoreIn(s.admin, s.root)
}

// newStoreIn returns a Store in a run root that admin has just created.
func newStoreIn(admin *chrootSession, root string) (*Store, error) {
	res, err := admin.execute(zk.Op{Kind: zk.Exists, Path: root}, zk.NoNode)
	if err != nil {
		return nil, err
	}
	a := admin.address
	s := &Store{dial: a.Security.Dialer(admin.dial), servers: a.Servers, admin: admin, root: root,
		startZxid: res.Zxid, mirror: zkmem.New(zkmem.Options{}),
		sessions: map[zk.SessionID]*session{}, byMirror: map[zk.SessionID]*session{},
		applied: make([]int64, len(a.Servers)), unreachable: make([]bool, len(a.Servers))}
	s.cleanUp = sync.OnceValue(s.removeRun)
	return s, nil
}

// Root returns the server path of the run root.
func (s *Store) Root() string { return s.root }

// Requests returns the number of the simulation's reads and writes that the server has answered.
func (s *Store) Requests() int { return s.requests }

// Shutdown calls Verify unless the run has failed, closes all sessions and removes the run root. If
// the ensemble is unavailable, a later run removes it. The Store of an [Owner] leaves the cleanup to that.
// After the cleanup, another call only repeats its result.
func (s *Store) Shutdown() error {
	var verifyErr error
	if s.err == nil {
		verifyErr = s.guard(s.Verify)
	}
	if s.isKept {
		return verifyErr
	}
	return errors.Join(verifyErr, s.cleanUp())
}

// removeRun closes all sessions and removes the run root.
func (s *Store) removeRun() error {
	defer s.admin.close()
	s.err = cmp.Or(s.err, errShutDown) // another request would reconnect, and nothing would close that session
	err := s.closeSessions()
	if err == nil {
		err = s.admin.removeRun(s.root)
	}
	switch {
	case errors.Is(err, zk.NoAuth):
		return fmt.Errorf("remove %s: %w", s.root, err)
	case err != nil:
		return fmt.Errorf("%w; a later run will remove %s", err, s.root)
	}
	return nil
}

// closeSessions ends the simulation's sessions. If ZooKeeper is unavailable, it only disconnects them.
func (s *Store) closeSessions() error {
	_, err := s.admin.execute(zk.Op{Kind: zk.Sync, Path: s.root}) // waits for an election to end
	for _, sess := range s.order {
		if err == nil && !sess.ended {
			s.abandon(sess)
			sess.ended = true
		}
		sess.release()
	}
	return err
}

// guard runs call unless an earlier call failed, and returns the first error.
func (s *Store) guard(call func() error) error {
	if s.err == nil {
		s.err = s.checkConnections()
	}
	if s.err == nil {
		s.err = call()
		// Another run may have removed the root, if this one has lost its owner znode.
		if _, differs := errors.AsType[*Difference](s.err); differs {
			s.err = cmp.Or(s.catchUp(), s.err)
		}
	}
	return s.err
}

func (s *Store) find(id zk.SessionID) (*session, error) {
	if sess := s.sessions[id]; sess != nil {
		return sess, nil
	}
	return nil, fmt.Errorf("unknown session 0x%x", id)
}
