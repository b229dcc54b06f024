package sim

import (
	"fmt"
	"maps"
	"regexp"
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/zk"
)

// Standalone ZooKeeper clients, which scripts use to demonstrate sessions and watches without
// Kafka.

// clientTimeoutMS is the session timeout of a standalone client. It equals a broker's default.
const clientTimeoutMS = 18_000

// client is a process that only talks to ZooKeeper. It uses Kafka's ZooKeeper client, so a read
// sets a watch only if a handler is registered. Its single thread runs calls in order.
type client struct {
	proc        *process
	zk          *zkclient.Client
	calls       []func()
	ended       bool
	eventCounts map[string]int64      // number of watch events received, by path
	cache       map[string]cachedNode // results of the latest reads, by path
}

// cachedNode is a client's possibly stale copy of a znode.
type cachedNode struct {
	exists   bool
	data     any // a string, or nil if null or never read
	children any // a sorted list, or nil if never read
}

// clientCommand traces a script command for a client and runs f.
func (sim *Simulation) clientCommand(name, op string, changes []env.Change, f func()) {
	sim.command(env.TraceEvent{Kind: env.Admin, Entity: "client " + name, Msg: "admin.client",
		Args: []env.Field{env.Arg("client", name), env.Arg("op", op)}, Changes: changes}, f)
}

// OpenClient starts a standalone client and connects it. The name must start with a letter so that
// it cannot collide with a broker ID.
func (sim *Simulation) OpenClient(name string) error {
	switch {
	case sim.clients[name] != nil:
		return fmt.Errorf("client %s is already open; close it first", name)
	case !clientNamePattern.MatchString(name) || name == "admin":
		return fmt.Errorf("invalid client name %q: use letters and digits, starting with a letter "+
			"(admin is reserved)", name)
	}
	c := &client{proc: sim.newProcess(name, 0), eventCounts: map[string]int64{}, cache: map[string]cachedNode{}}
	c.zk = zkclient.New(c.proc, connector{c.proc}, zkclient.Options{Client: name, TimeoutMS: clientTimeoutMS})
	sim.clients[name] = c
	sim.clientCommand(name, "open", []env.Change{env.Set(true, "client", name, "up")}, func() {
		c.calls = append(c.calls, func() { _ = c.zk.Connect() }) // later calls report a failure
		c.proc.Go("main", c.run)
	})
	return nil
}

var clientNamePattern = regexp.MustCompile(`^[A-Za-z][A-Za-z0-9]*$`)

// run is the body of the client's thread.
func (c *client) run() {
	for !c.ended {
		c.proc.Wait("call", func() bool { return len(c.calls) > 0 })
		next := c.calls[0]
		c.calls = c.calls[1:]
		next()
	}
}

func (sim *Simulation) findClient(name string) (*client, error) {
	if c := sim.clients[name]; c != nil {
		return c, nil
	}
	return nil, fmt.Errorf("client %s is not open (open clients: %v); run client open %s", name,
		slices.Sorted(maps.Keys(sim.clients)), name)
}

// RegisterClientHandler registers a handler for changes to a znode or its children. It sends no
// request; the client's next read of the path sets the watch.
func (sim *Simulation) RegisterClientHandler(name, path string, children bool) error {
	c, err := sim.findClient(name)
	if err != nil {
		return err
	}
	what := "register node "
	if children {
		what = "register children "
	}
	sim.clientCommand(name, what+path, nil, func() {
		sim.withContext(sim.context.fork(name), func() {
			if children {
				c.zk.RegisterZNodeChildChangeHandler(path, c.watchHandler(zk.NodeChildrenChanged, path))
				return
			}
			c.zk.RegisterZNodeChangeHandler(path, zkclient.ZNodeChangeHandler{
				Created:     c.watchHandler(zk.NodeCreated, path),
				Deleted:     c.watchHandler(zk.NodeDeleted, path),
				DataChanged: c.watchHandler(zk.NodeDataChanged, path),
			})
		})
	})
	return nil
}

// watchHandler returns a handler that counts and traces a watch event without rereading the znode.
func (c *client) watchHandler(event zk.EventType, path string) func() {
	return func() {
		c.eventCounts[path]++
		name := c.proc.name
		c.proc.Trace(env.TraceEvent{Kind: env.ContextUpdate, Thread: name, Entity: path, Msg: "client.told",
			Args:    []env.Field{env.Arg("client", name), env.Arg("event", event.String()), env.Arg("path", path)},
			Changes: []env.Change{env.Set(c.eventCounts[path], "client", name, "heard", path)}})
	}
}

// CallClient makes a client send one request. Reads update the client's cache in the state
// document; writes do not.
func (sim *Simulation) CallClient(name string, op zk.Op) error {
	c, err := sim.findClient(name)
	if err != nil {
		return err
	}
	sim.clientCommand(name, opName(op), nil, func() { c.calls = append(c.calls, func() { c.call(op) }) })
	return nil
}

func opName(op zk.Op) string {
	switch op.Mode {
	case zk.Ephemeral:
		return "create-ephemeral " + op.Path
	case zk.PersistentSequential:
		return "create-seq " + op.Path
	}
	return op.Kind.String() + " " + op.Path
}

// call sends a request, retrying on connection loss as Kafka does, and caches the result of a read.
func (c *client) call(op zk.Op) {
	results, err := c.zk.RetryRequestsUntilConnected([]zk.Op{op})
	if err != nil || results[0].Err == zk.Closed || results[0].Err == zk.SessionExpired {
		c.proc.Trace(env.TraceEvent{Kind: env.ContextUpdate, Thread: c.proc.name, Entity: op.Path, Msg: "client.failed",
			Args: []env.Field{c.proc.clientArg, env.Arg("path", op.Path)}})
		return
	}
	if r := results[0]; !op.Kind.IsWrite() && (r.Err == zk.OK || r.Err == zk.NoNode) {
		c.cacheResult(op, r)
	}
}

// cacheResult stores and traces the result of a read.
func (c *client) cacheResult(op zk.Op, r zk.Result) {
	name, cached := c.proc.name, c.cache[op.Path]
	event := env.TraceEvent{
		Kind:   env.ContextUpdate,
		Thread: name,
		Entity: op.Path,
		Msg:    "client.learns",
		Reads:  []env.Path{env.NewPath("zk", op.Path)},
		Args:   []env.Field{env.Arg("client", name), env.Arg("path", op.Path)},
	}
	cached.exists = true
	switch {
	case r.Err == zk.NoNode:
		event.Msg, cached = "client.absent", cachedNode{}
	case op.Kind == zk.Get:
		if cached.data = nil; r.Data != nil {
			cached.data = string(r.Data)
		}
		event.Args = append(event.Args, env.Arg("value", cached.data))
	case op.Kind == zk.Children:
		cached.children = env.Strings(slices.Sorted(slices.Values(r.Children))) // ZooKeeper does not sort them
		event.Args = append(event.Args, env.Arg("value", cached.children))
	default:
		event.Msg = "client.exists"
	}
	c.cache[op.Path] = cached
	event.Changes = cached.changes(name, op.Path)
	c.proc.Trace(event)
}

// changes returns the cached znode as state document changes.
func (s cachedNode) changes(client, path string) []env.Change {
	leaf := func(name string, v any) env.Change {
		return env.Change{Path: env.NewPath("client", client, "sees", path, name), After: v}
	}
	return []env.Change{leaf("exists", s.exists), leaf("data", s.data), leaf("children", s.children)}
}

// PauseClient freezes a client. It stops sending heartbeats, so its session eventually expires.
func (sim *Simulation) PauseClient(name string) error {
	c, err := sim.findClient(name)
	if err == nil && c.proc.paused {
		err = fmt.Errorf("client %s is already silent", name)
	}
	if err != nil {
		return err
	}
	c.proc.paused = true
	sim.clientCommand(name, "silent", []env.Change{env.Set(true, "hold", name)}, func() {
		if s := c.proc.session(); s != nil && s.server == connected {
			s.stopHeartbeats()
		}
	})
	return nil
}

// ResumeClient resumes a paused client. If its session has expired, it opens a new one.
func (sim *Simulation) ResumeClient(name string) error {
	c, err := sim.findClient(name)
	if err == nil && !c.proc.paused {
		err = fmt.Errorf("client %s is not silent", name)
	}
	if err != nil {
		return err
	}
	c.proc.paused = false
	sim.clientCommand(name, "back", []env.Change{env.Unset("hold", name)}, func() {
		sim.unblock()
		if s := c.proc.session(); s != nil {
			s.resumeHeartbeats()
		}
	})
	return nil
}

// CloseClient makes a client finish its queued calls, close its session and exit.
func (sim *Simulation) CloseClient(name string) error {
	c, err := sim.findClient(name)
	if err == nil && c.proc.paused {
		err = fmt.Errorf("client %s is silent and cannot close its session; run client back %s first", name, name)
	}
	if err != nil {
		return err
	}
	sim.clientCommand(name, "close", nil, func() {
		c.calls = append(c.calls, func() {
			c.zk.Close()
			c.ended, c.proc.dead = true, true
			delete(sim.clients, name)
			delete(sim.processes, name)
			c.proc.Trace(env.TraceEvent{
				Kind:    env.ContextUpdate,
				Thread:  name,
				Entity:  "client " + name,
				Msg:     "client.ended",
				Args:    []env.Field{env.Arg("client", name)},
				Changes: []env.Change{env.Unset("client", name)},
			})
		})
	})
	return nil
}

// Clients returns the names of the open standalone clients, sorted.
func (sim *Simulation) Clients() []string { return slices.Sorted(maps.Keys(sim.clients)) }

// dump writes the client's part of the state document.
func (c *client) dump(d env.Dump) {
	name := c.proc.name
	d.Set(true, "client", name, "up")
	for _, path := range slices.Sorted(maps.Keys(c.eventCounts)) {
		d.Set(c.eventCounts[path], "client", name, "heard", path)
	}
	for _, path := range slices.Sorted(maps.Keys(c.cache)) {
		for _, x := range c.cache[path].changes(name, path) {
			if x.After != nil {
				d.Set(x.After, x.Path...)
			}
		}
	}
	c.zk.Dump(d)
}
