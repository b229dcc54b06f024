package zktest

import (
	"fmt"
	"slices"

	"controllerscope/core/zk"
)

// StorePlayer runs conformance cases on a zk.Store by modeling the go-zookeeper/zk v1.0.4 client:
// its argument validation, its watch channels, and how it restores watches and credentials after a
// reconnect. Session states are not modeled, so expectations about them are skipped.
type StorePlayer struct {
	store      zk.Store
	normalizer Normalizer
	clients    map[string]*client
	admin      zk.SessionID
	now        int64
}

// client models one named client of a case. It opens a new session if its session expires.
type client struct {
	name      string
	id        zk.SessionID
	timeoutMS int32
	zxid      int64 // from the last response
	auth      []zk.Auth
	watches   map[watchSet]map[string][]*watchChannel
	named     map[string]*watchChannel
	events    []any // since the last takeEvents
	closed    bool
	cut       bool
	stalled   bool
	unread    []func()       // deliveries deferred by a stall
	unsent    []func() error // asynchronous calls made while disconnected
	calls     map[string]*Result
}

// watchSet identifies one of the client's three watch tables.
type watchSet uint8

const (
	dataSet watchSet = iota
	existSet
	childSet
)

// watchChannel models a channel that delivers one event and is then closed.
type watchChannel struct{ event any }

const startTimeMS = 1_600_000_000_000 // arbitrary

// NewStorePlayer opens an admin session and creates the base znode, which must not exist.
func NewStorePlayer(store zk.Store, base string) (*StorePlayer, error) {
	p := &StorePlayer{store: store, clients: map[string]*client{}, now: startTimeMS,
		normalizer: Normalizer{Base: base, Owners: map[zk.SessionID]string{}}}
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
	p.normalizer.BaseZxid = r.Zxid
	return p, nil
}

// tick advances the clock by one millisecond and returns the time.
func (p *StorePlayer) tick() int64 {
	p.now++
	return p.now
}

// applyAsAdmin executes op on the admin session, which is not part of the case.
func (p *StorePlayer) applyAsAdmin(op zk.Op) (zk.Result, error) {
	r, effects, err := p.store.Apply(p.tick(), p.admin, op)
	if err == nil {
		p.deliver(effects)
	}
	return r, err
}

// Finish closes the open sessions and deletes the base znode's subtree.
func (p *StorePlayer) Finish() error {
	for _, id := range p.sessions() {
		if _, err := p.store.Close(p.tick(), id); err != nil {
			return err
		}
	}
	if err := p.deleteRecursive(p.normalizer.Base); err != nil {
		return err
	}
	_, err := p.store.Close(p.tick(), p.admin)
	return err
}

func (p *StorePlayer) sessions() []zk.SessionID {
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
func (p *StorePlayer) deleteRecursive(path string) error {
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
func (p *StorePlayer) deliver(effects zk.Effects) {
	for _, f := range effects.Fired {
		for _, c := range p.clients {
			if c.id == f.Session && !c.closed {
				c.receive(func() { c.handleEvent(f.Event, p.normalizer.formatEvent(f.Event)) })
			}
		}
	}
}

// receive handles a message from the server, or queues it if the client is stalled.
func (c *client) receive(handle func()) {
	if c.stalled {
		c.unread = append(c.unread, handle)
		return
	}
	handle()
}

// handleEvent records e and triggers the channels that go-zookeeper would for its type.
func (c *client) handleEvent(e zk.Event, formatted any) {
	c.events = append(c.events, formatted)
	sets := map[zk.EventType][]watchSet{
		zk.NodeCreated:         {existSet},
		zk.NodeDataChanged:     {existSet, dataSet},
		zk.NodeDeleted:         {existSet, dataSet, childSet},
		zk.NodeChildrenChanged: {childSet},
	}[e.Type]
	for _, set := range sets {
		for _, ch := range c.watches[set][e.Path] {
			ch.event = formatted
		}
		delete(c.watches[set], e.Path)
	}
}

// watch registers a watch channel. If name is not empty, later steps can poll it.
func (c *client) watch(set watchSet, path, name string) {
	ch := &watchChannel{}
	c.watches[set][path] = append(c.watches[set][path], ch)
	if name != "" {
		c.named[name] = ch
	}
}

// activeWatches returns the watches to restore after a reconnect, in a deterministic order.
func (c *client) activeWatches() []zk.Watch {
	var out []zk.Watch
	for set, spec := range map[watchSet]zk.Watch{dataSet: {Kind: zk.DataWatch},
		existSet: {Kind: zk.DataWatch, Exists: true}, childSet: {Kind: zk.ChildWatch}} {
		for path := range c.watches[set] {
			out = append(out, zk.Watch{Path: path, Kind: spec.Kind, Exists: spec.Exists})
		}
	}
	slices.SortFunc(out, compareWatches)
	return out
}

func (c *client) clearWatches() {
	c.watches = map[watchSet]map[string][]*watchChannel{dataSet: {}, existSet: {}, childSet: {}}
}

// Visible implements Player. It omits the events that a client library generates itself.
func (p *StorePlayer) Visible(s *Step, field string, want any) (any, int) {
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
