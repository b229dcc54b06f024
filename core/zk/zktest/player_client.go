package zktest

import (
	"cmp"
	"slices"

	"controllerscope/core/zk"
)

// This file holds the test runner's state for one simulated ZooKeeper client, and imitates how the
// go-zookeeper library registers watches and delivers their events.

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

func compareWatches(a, b zk.Watch) int {
	exists := func(w zk.Watch) int {
		if w.Exists {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind), cmp.Compare(exists(a), exists(b)))
}

// register adds the watch channel of a successful call.
func (c *client) register(s *Step, path string, code zk.Code) {
	switch {
	case s.Op == "exists_w" && code == zk.NoNode:
		c.watch(existSet, path, s.Args.Watch)
	case code != zk.OK:
	case s.Op == "exists_w", s.Op == "get_w":
		c.watch(dataSet, path, s.Args.Watch)
	case s.Op == "children_w":
		c.watch(childSet, path, s.Args.Watch)
	}
}

// takeEvents returns and clears the events received so far.
func (c *client) takeEvents() Result {
	events := c.events
	c.events = nil
	return Result{"events": append([]any{}, events...)}
}

// pollWatch returns the state of a named watch channel. The result is empty if the watch was
// discarded with an expired session, since only a real client reports that.
func (c *client) pollWatch(name string) Result {
	ch := c.named[name]
	if ch == nil {
		return Result{} // the call that would have set the watch failed
	}
	event := ch.event
	if event != nil {
		return Result{"event": event, "closed": true}
	}
	for _, set := range c.watches {
		for _, list := range set {
			for _, other := range list {
				if other == ch {
					return Result{"event": nil, "closed": false}
				}
			}
		}
	}
	return Result{}
}
