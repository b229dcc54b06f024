// Package zkplay runs ZooKeeper conformance cases (see package zktest) through the go-zookeeper
// client library, against a real server, an ensemble or the emulator in package zkserver.
package zkplay

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"sync"

	gozk "github.com/go-zookeeper/zk"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktest"
)

// Target is the server or ensemble under test. It must be otherwise idle, because cases expect
// exact zxids.
type Target struct {
	Servers []string // host:port addresses
	Chroot  string   // existing parent of the base znodes; "" means the root
	Dial    Dial     // net.DialTimeout, or a dialer for an in-process server
	// Authenticated is set if Dial gives every session an identity.
	Authenticated bool

	// NewServer, if set, makes Run start an empty server for every case and ignore Dial. Only then
	// may a case write outside its base znode.
	NewServer func() (dial Dial, stop func() error)
}

// TagMicroVersion marks cases whose outcome differs among ZooKeeper 3.8.x releases.
const TagMicroVersion = "micro-version"

// Report summarizes a run. Cases tagged TagMicroVersion are counted separately.
type Report struct {
	Passed, Failed           int
	MicroPassed, MicroFailed int
	Checked, Skipped         int // numbers of expected values
	Failures                 []Failure
	LeftoverPaths            []string // base znodes that could not be deleted, typically due to an ACL
}

// Failure is an unmet expectation or, if AbortReason is set, a case that could not run to
// completion.
type Failure struct {
	zktest.Difference
	AbortReason string
}

// String formats the failure on one line.
func (f Failure) String() string {
	if f.AbortReason != "" {
		return f.AbortReason
	}
	return f.Difference.String()
}

// Run runs every case in f, calling progress (if not nil) after each. Failed cases are listed in
// the Report; an error means that the server was unusable.
func Run(t Target, f *zktest.File, progress func(done int, failures []Failure)) (Report, error) {
	var r Report
	for i := range f.Cases {
		c := &f.Cases[i]
		failures, err := r.runCase(t, c)
		if err != nil {
			return r, fmt.Errorf("case %s: %w", c.Name, err)
		}
		if progress != nil {
			progress(i+1, failures)
		}
	}
	return r, nil
}

// runCase plays one case and adds it to the report. An unsupported case fails without being played.
func (r *Report) runCase(t Target, c *zktest.Case) (failures []Failure, err error) {
	playable, unsupported := c, c.Err
	if unsupported == nil && t.NewServer == nil {
		playable, unsupported = c.Confine()
	}
	if unsupported != nil {
		failures = []Failure{{Difference: zktest.Difference{Case: c.Name}, AbortReason: unsupported.Error()}}
		r.Failures = append(r.Failures, failures...)
		r.Failed++
		return failures, nil
	}
	if t.NewServer != nil {
		var stop func() error
		t.Dial, stop = t.NewServer()
		defer func() { err = errors.Join(err, stop()) }()
	}
	admin, err := openSession("", t, 30_000)
	if err != nil {
		return nil, err
	}
	p := &player{target: t, admin: admin, sessions: map[string]*session{}}
	if err := p.createBase(); err != nil {
		return nil, errors.Join(err, p.finish())
	}
	outcome, err := zktest.Replay(playable, p)
	for _, d := range outcome.Differences {
		failures = append(failures, Failure{Difference: d})
	}
	if err != nil {
		failures = append(failures, Failure{Difference: zktest.Difference{Case: c.Name}, AbortReason: err.Error()})
	}
	r.Checked += outcome.Checked
	r.Skipped += outcome.Skipped
	r.count(c, failures)
	err = p.finish()
	if p.baseLeftOver && t.NewServer == nil {
		r.LeftoverPaths = append(r.LeftoverPaths, p.normalizer.Base)
	}
	return failures, err
}

// count adds the outcome of one case to the report.
func (r *Report) count(c *zktest.Case, failures []Failure) {
	r.Failures = append(r.Failures, failures...)
	passed, failed := &r.Passed, &r.Failed
	if slices.Contains(c.Tags, TagMicroVersion) {
		passed, failed = &r.MicroPassed, &r.MicroFailed
	}
	if len(failures) == 0 {
		*passed++
	} else {
		*failed++
	}
}

// player implements zktest.Player with real client connections.
type player struct {
	target       Target
	admin        *session // creates and deletes the base znode
	sessions     map[string]*session
	baseLeftOver bool // the base znode could not be deleted
	forceExpiry  bool // await_gone expires a session instead of waiting for its timeout

	mu         sync.Mutex // guards normalizer.Owners and session.watches, which async calls use
	normalizer zktest.Normalizer
}

// cleanUp closes the case's sessions and deletes its base znode. After an error, a session may
// remain open until it times out.
func (p *player) cleanUp() error {
	var errs []error
	for _, name := range slices.Sorted(maps.Keys(p.sessions)) {
		errs = append(errs, p.closeSession(p.sessions[name]))
	}
	if p.normalizer.Base != "" {
		p.baseLeftOver = deleteRecursive(p.admin.conn, p.normalizer.Base) != nil
	}
	return errors.Join(errs...)
}

// createBase creates a base znode with a unique name.
func (p *player) createBase() error {
	return p.initBase(p.target.Chroot+"/case-", gozk.FlagSequence)
}

// createBaseAt creates the base znode at path, along with any missing ancestors.
func (p *player) createBaseAt(path string) error {
	for i := 1; i < len(path); i++ {
		if path[i] != '/' {
			continue
		}
		_, err := p.admin.conn.Create(path[:i], []byte{}, 0, gozk.WorldACL(gozk.PermAll))
		if err != nil && err != gozk.ErrNodeExists {
			return fmt.Errorf("create %s: %w", path[:i], err)
		}
	}
	return p.initBase(path, 0)
}

// initBase creates the base znode and initializes the normalizer from its path and zxid.
func (p *player) initBase(path string, flags int32) error {
	base, err := p.admin.conn.Create(path, []byte{}, flags, gozk.WorldACL(gozk.PermAll))
	if err != nil {
		return fmt.Errorf("create base znode: %w", err)
	}
	_, stat, err := p.admin.conn.Exists(base)
	if err != nil {
		return fmt.Errorf("stat base znode: %w", err)
	}
	p.normalizer = zktest.Normalizer{Base: base, BaseZxid: stat.Czxid, Owners: map[zk.SessionID]string{}}
	return nil
}

// closeSession closes s, first restoring its network so that the request reaches the server.
func (p *player) closeSession(s *session) error {
	var err error
	if cut, stalled := s.proxy.faults(); cut || stalled {
		err = s.heal(p.normalizer.Base)
	}
	return errors.Join(err, s.close())
}

// deleteRecursive deletes the subtree at path.
func deleteRecursive(c *gozk.Conn, path string) error {
	for {
		names, _, err := c.Children(path)
		if err == gozk.ErrNoNode {
			return nil
		}
		if err != nil && err != gozk.ErrNoAuth {
			return err
		}
		for _, n := range names {
			if err := deleteRecursive(c, path+"/"+n); err != nil {
				return err
			}
		}
		if err = c.Delete(path, -1); err == nil || err == gozk.ErrNoNode {
			return nil
		} else if err != gozk.ErrNotEmpty || len(names) == 0 {
			return err
		}
	}
}
