package zktest

import (
	"cmp"
	"fmt"

	"controllerscope/core/zk"
)

// This file dispatches each step of a ZooKeeper test case, and executes those that open and close
// sessions, inject network faults, or wait for an asynchronous call or a deletion.

const defaultTimeoutMS = 10_000

// Do executes a step. It returns an error only if the step could not run; ZooKeeper errors are part
// of the Result.
func (p *Player) Do(s *Step) (Result, error) {
	if s.Op == "open" {
		return p.open(s)
	}
	c := p.clients[s.Session]
	if c == nil {
		return nil, fmt.Errorf("session %s is not open", s.Session)
	}
	switch s.Op {
	case "state":
		return Result{}, nil
	case "close":
		return p.close(c)
	case "events":
		return c.takeEvents(), nil
	case "watch":
		return c.pollWatch(s.Args.Watch), nil
	case "cut":
		return Result{}, p.cut(c)
	case "stall":
		c.stalled = true
		return Result{}, nil
	case "heal":
		return Result{}, p.heal(c)
	case "await":
		return p.await(c, s.Args.Handle)
	case "await_gone":
		return Result{}, p.awaitGone(p.normalizer.serverPath(s.Args.Path))
	}
	if s.Async != "" {
		return Result{}, p.startAsync(c, s)
	}
	return p.call(c, s)
}

func (p *Player) open(s *Step) (Result, error) {
	c := &client{
		name:      s.Session,
		timeoutMS: cmp.Or(s.Args.TimeoutMS, defaultTimeoutMS),
		named:     map[string]*watchChannel{},
		calls:     map[string]*Result{},
	}
	if old := p.clients[s.Session]; old != nil && !old.closed {
		return nil, fmt.Errorf("session %s is already open", s.Session)
	}
	p.clients[s.Session] = c
	c.clearWatches()
	return Result{}, p.connect(c)
}

// connect opens a ZooKeeper session for a client.
func (p *Player) connect(c *client) error {
	id, _, effects, err := p.store.Open(p.tick(), c.timeoutMS)
	if err != nil {
		return err
	}
	c.id, c.zxid = id, effects.Zxid
	p.normalizer.owners[id] = c.name
	for _, a := range c.auth {
		if _, _, err := p.store.Apply(p.tick(), id, zk.Op{Kind: zk.AddAuth, Auth: a}); err != nil {
			return err
		}
	}
	return nil
}

func (p *Player) close(c *client) (Result, error) {
	if !c.cut {
		effects, err := p.store.Close(p.tick(), c.id)
		if err != nil {
			return nil, err
		}
		p.deliver(effects)
	}
	c.closed = true
	return c.takeEvents(), nil
}

// cut breaks the connection and discards undelivered responses and notifications.
func (p *Player) cut(c *client) error {
	c.cut, c.stalled, c.unread = true, false, nil
	for _, r := range c.calls {
		if *r == nil {
			*r = Result{"error": formatError(zk.ConnectionLoss)}
		}
	}
	return p.store.Cut(c.id)
}

// heal ends a stall or a disconnection. A disconnected client resumes its session and restores its
// watches, or opens a new session if the old one expired.
func (p *Player) heal(c *client) error {
	c.stalled = false
	for _, handle := range c.unread {
		handle()
	}
	c.unread = nil
	if !c.cut {
		return nil
	}
	c.cut = false
	ok, effects, err := p.store.Heal(p.tick(), c.id, c.zxid, c.activeWatches())
	if err != nil {
		return err
	}
	if !ok {
		c.clearWatches()
		if err := p.connect(c); err != nil {
			return err
		}
	}
	for _, a := range c.auth {
		if _, _, err := p.store.Apply(p.tick(), c.id, zk.Op{Kind: zk.AddAuth, Auth: a}); err != nil {
			return err
		}
	}
	p.deliver(effects)
	unsent := c.unsent
	c.unsent = nil
	for _, call := range unsent {
		if err := call(); err != nil {
			return err
		}
	}
	return nil
}

// startAsync makes a call now or, if the client is disconnected, after it reconnects. A later await
// step collects the result.
func (p *Player) startAsync(c *client, s *Step) error {
	r := new(Result)
	c.calls[s.Async] = r
	run := func() error {
		stalled := c.stalled
		c.stalled = false // keep apply from treating the stall as a timeout
		got, err := p.call(c, s)
		c.stalled = stalled
		c.receive(func() { *r = got })
		return err
	}
	if c.cut {
		c.unsent = append(c.unsent, run)
		return nil
	}
	return run()
}

func (p *Player) await(c *client, handle string) (Result, error) {
	r := c.calls[handle]
	if r == nil || *r == nil {
		return nil, fmt.Errorf("call %s of session %s cannot complete; add a heal step before await",
			handle, c.name)
	}
	return *r, nil
}

// awaitGone causes the server to delete path. It expires the owner of an ephemeral znode, and
// advances the clock for a container or TTL znode.
func (p *Player) awaitGone(path string) error {
	r, err := p.applyAsAdmin(zk.Op{Kind: zk.Exists, Path: path})
	if err != nil || r.Err == zk.NoNode {
		return err
	}
	if owner := r.Stat.EphemeralOwner; owner != 0 {
		effects, err := p.store.Expire(p.tick(), owner)
		p.deliver(effects)
		return err
	}
	checker, ok := p.store.(zk.ContainerChecker)
	const maxChecks = 10
	for i := 0; ok && i < maxChecks; i++ {
		p.now += zk.ContainerCheckIntervalMS
		for _, effects := range checker.CheckContainers(p.now) {
			p.deliver(effects)
		}
		if r, err := p.applyAsAdmin(zk.Op{Kind: zk.Exists, Path: path}); err != nil || r.Err == zk.NoNode {
			return err
		}
	}
	return fmt.Errorf("%s is not an ephemeral znode, an emptied container or an expiring TTL znode", path)
}
