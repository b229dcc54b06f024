package zktest

import (
	"fmt"
	"slices"

	"controllerscope/core/zk"
)

// This file defines the test runner that executes ZooKeeper test cases on a zk.Store: its setup and
// cleanup, the routing of notifications, and which expected values it can check. The steps
// themselves are in player_steps.go and player_calls.go.

// Player is a test runner that executes the steps of one case directly on a zk.Store. The
// cases were recorded through go-zookeeper/zk v1.0.4, so it emulates that client library.
type Player struct {
	store      zk.Store
	normalizer normalizer
	clients    map[string]*client
	admin      zk.SessionID
	now        int64
}

const startTimeMS = 1_600_000_000_000 // arbitrary

// NewPlayer opens an admin session and creates the base znode, which must not exist.
func NewPlayer(store zk.Store, base string) (*Player, error) {
	p := &Player{store: store, clients: map[string]*client{}, now: startTimeMS,
		normalizer: normalizer{base: base, owners: map[zk.SessionID]string{}}}
	id, _, _, err := store.Open(p.tick(), 40_000)
	if err != nil {
		return nil, err
	}
	p.admin = id
	r, err := p.applyAsAdmin(zk.Op{Kind: zk.Create, Path: base})
	if err != nil {
		return nil, err
	}
	if r.Err != zk.OK {
		return nil, fmt.Errorf("create base znode %s: %w", base, r.Err)
	}
	p.normalizer.baseZxid = r.Zxid
	return p, nil
}

// tick advances the clock by one millisecond and returns the time.
func (p *Player) tick() int64 {
	p.now++
	return p.now
}

// applyAsAdmin executes op on the admin session, which is not part of the case.
func (p *Player) applyAsAdmin(op zk.Op) (zk.Result, error) {
	r, effects, err := p.store.Apply(p.tick(), p.admin, op)
	if err == nil {
		p.deliver(effects)
	}
	return r, err
}

// Finish closes the open sessions and deletes the base znode's subtree.
func (p *Player) Finish() error {
	for _, id := range p.sessions() {
		if _, err := p.store.Close(p.tick(), id); err != nil {
			return err
		}
	}
	if err := p.deleteRecursive(p.normalizer.base); err != nil {
		return err
	}
	_, err := p.store.Close(p.tick(), p.admin)
	return err
}

func (p *Player) sessions() []zk.SessionID {
	var ids []zk.SessionID
	for _, c := range p.clients {
		if !c.closed {
			ids = append(ids, c.id)
		}
	}
	slices.Sort(ids)
	return ids
}

// deleteRecursive deletes a subtree, except for znodes that an ACL protects.
func (p *Player) deleteRecursive(path string) error {
	r, err := p.applyAsAdmin(zk.Op{Kind: zk.Children, Path: path})
	if err != nil {
		return err
	}
	for _, name := range r.Children {
		if err := p.deleteRecursive(path + "/" + name); err != nil {
			return err
		}
	}
	_, err = p.applyAsAdmin(zk.Op{Kind: zk.Delete, Path: path, Version: zk.AnyVersion})
	return err
}

// deliver dispatches notifications to their clients.
func (p *Player) deliver(effects zk.Effects) {
	for _, f := range effects.Fired {
		for _, c := range p.clients {
			if c.id == f.Session && !c.closed {
				c.receive(func() { c.handleEvent(f.Event, p.normalizer.formatEvent(f.Event)) })
			}
		}
	}
}

// visible reduces the expected value want to the part that a Player can check, and returns how many
// events it removed. A recorded case also expects events that the client library makes up itself,
// such as session state changes, and a Store never sends those.
func visible(field string, want any) (any, int) {
	switch field {
	case "events":
		list, _ := want.([]any)
		seen := []any{}
		for _, e := range list {
			if !isClientEvent(e) {
				seen = append(seen, e)
			}
		}
		return seen, len(list) - len(seen)
	case "event":
		if isClientEvent(want) {
			return nil, 1
		}
	}
	return want, 0
}

// isClientEvent reports whether e originates in the client library rather than on the server.
func isClientEvent(e any) bool {
	m, _ := e.(map[string]any)
	return m["type"] == "Session" || m["type"] == "NotWatching"
}
