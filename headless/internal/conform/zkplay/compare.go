package zkplay

import (
	"errors"
	"fmt"
	"sync"

	"controllerscope/core/zk/zktest"
)

// This file generates random sequences of ZooKeeper operations, records a server's responses to
// them, and compares two servers, typically the emulator and a real one.

// Compare runs c on two servers concurrently and returns the first difference between their
// results, or nil. It ignores the case's expectations, and it forces sessions to expire instead of
// waiting for their timeouts. An error means that a server was unusable or a step could not run.
//
// Unlike Run, Compare trusts c to stay within its base znode, as the histories from Random do.
func Compare(c *zktest.Case, want, got Target) (*zktest.Difference, error) {
	one, err := newPlayer(want)
	if err != nil {
		return nil, err
	}
	other, err := newPlayer(got)
	if err != nil {
		return nil, errors.Join(err, one.finish())
	}
	// Both servers must use the same base path, because the order in which a session's ephemeral
	// znodes are deleted depends on the hashes of their full paths.
	err = one.createBase()
	if err == nil {
		err = other.createBaseAt(one.normalizer.Base)
	}
	var results [2]playback
	if err == nil {
		results, err = recordBoth(c, one, other)
	}
	// A session left open would expire during the next history and shift its zxids.
	if err := errors.Join(err, one.finish(), other.finish()); err != nil {
		return nil, err
	}
	return zktest.Compare(c, &results[0], &results[1])
}

// recordBoth runs c on two players concurrently.
func recordBoth(c *zktest.Case, one, other *player) (results [2]playback, err error) {
	var errs [2]error
	var wait sync.WaitGroup
	for i, p := range []*player{one, other} {
		wait.Go(func() { results[i], errs[i] = p.record(c) })
	}
	wait.Wait()
	return results, errors.Join(errs[:]...)
}

// Record runs c on a server and stores the results as its expectations. Like Compare, it trusts c
// to stay within its base znode.
func Record(c *zktest.Case, t Target) error {
	p, err := newPlayer(t)
	if err != nil {
		return err
	}
	var results playback
	if err = p.createBase(); err == nil {
		results, err = p.record(c)
	}
	if err := errors.Join(err, p.finish()); err != nil {
		return err
	}
	return zktest.Record(c, &results)
}

// playback is a zktest.Player that returns previously recorded results.
type playback []zktest.Result

// Do returns the next result.
func (t *playback) Do(*zktest.Step) (zktest.Result, error) {
	r := (*t)[0]
	*t = (*t)[1:]
	return r, nil
}

// Visible implements zktest.Player. Every field is visible.
func (*playback) Visible(_ *zktest.Step, _ string, want any) (any, int) { return want, 0 }

// newPlayer returns a player with forceExpiry set. The caller must create the base znode.
func newPlayer(t Target) (*player, error) {
	admin, err := openSession("", t, 30_000)
	return &player{target: t, admin: admin, sessions: map[string]*session{}, forceExpiry: true}, err
}

// finish cleans up after the case and closes the admin session.
func (p *player) finish() error { return errors.Join(p.cleanUp(), p.admin.close()) }

// record runs c and returns the result of every step.
func (p *player) record(c *zktest.Case) (out playback, err error) {
	for i := range c.Steps {
		r, err := p.Do(&c.Steps[i])
		if err != nil {
			return nil, fmt.Errorf("case %s, step %d (%s): %w", c.Name, i+1, c.Steps[i].Op, err)
		}
		out = append(out, r)
	}
	return out, nil
}

// Random returns the random history (sequence of client operations) for seed, followed by steps
// that read the final tree.
func Random(seed uint64, steps int) zktest.Case {
	source := zktest.Seed(seed)
	return readBack(zktest.Random(&source, fmt.Sprintf("random-%d", seed), steps, true))
}

// readBack appends steps that read the final tree on a new session.
func readBack(c zktest.Case) zktest.Case {
	c.Steps = append(c.Steps, zktest.Step{Session: "reader", Op: "open"})
	c.Steps = append(c.Steps, zktest.ReadBack("reader")...)
	return c
}
