package sim

import (
	"cmp"
	"maps"
	"regexp"
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/locale"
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
	data     []byte   // nil if null or never read
	children []string // sorted; nil if never read
}

// clientCommand traces a script command for a client and runs f.
func (sim *Simulation) clientCommand(command events.UseClient, changes state.Changes, f func()) {
	command.Description = cmp.Or(command.Description, string(command.Action))
	sim.command(env.TraceEvent{Data: command, Entity: "client " + command.Client, Changes: changes}, f)
}

// OpenClient starts a standalone client and connects it. The name must start with a letter so that
// it cannot collide with a broker ID.
func (sim *Simulation) OpenClient(name string) error {
	switch {
	case sim.clients[name] != nil:
		return locale.NewMessage("sim.clientOpen", "name", name)
	case !clientNamePattern.MatchString(name) || name == "admin":
		return locale.NewMessage("sim.invalidClientName", "name", locale.Quoted(name))
	}
	c := &client{proc: sim.newProcess(name, 0), eventCounts: map[string]int64{}, cache: map[string]cachedNode{}}
	c.zk = zkclient.New(c.proc, connector{c.proc}, zkclient.Options{Client: name, TimeoutMS: clientTimeoutMS})
	sim.clients[name] = c
	open := events.UseClient{Client: name, Action: events.ClientOpen}
	sim.clientCommand(open, state.Changes{state.Client(name).Up().Set(true)}, func() {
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
	return nil, locale.NewMessage("sim.clientNotOpen", "name", name, "clients", slices.Sorted(maps.Keys(sim.clients)))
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
	register := events.UseClient{Client: name, Action: events.ClientRegister, Path: path, Description: what + path}
	sim.clientCommand(register, nil, func() {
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
		c.trace(path, events.ClientNotified{Client: name, Type: event, Path: path},
			state.Client(name).Notification(path).Set(c.eventCounts[path]))
	}
}

func (c *client) trace(entity string, data events.Event, changes ...state.Change) {
	c.proc.Trace(env.TraceEvent{Data: data, Thread: c.proc.name, Entity: entity, Changes: changes})
}

// CallClient makes a client send one request. Reads update the client's cache in the state
// document; writes do not.
func (sim *Simulation) CallClient(name string, op zk.Op) error {
	c, err := sim.findClient(name)
	if err != nil {
		return err
	}
	sim.clientCommand(describeCall(name, op), nil, func() { c.calls = append(c.calls, func() { c.call(op) }) })
	return nil
}

func describeCall(client string, op zk.Op) events.UseClient {
	action, verb := events.ClientRequest, op.Kind.String()
	switch op.Mode {
	case zk.Ephemeral:
		action, verb = events.ClientCreateEphemeral, string(events.ClientCreateEphemeral)
	case zk.PersistentSequential:
		action, verb = events.ClientCreateSequential, string(events.ClientCreateSequential)
	}
	return events.UseClient{Client: client, Action: action, Path: op.Path, Description: verb + " " + op.Path}
}

// call sends a request, retrying on connection loss as Kafka does, and caches the result of a read.
func (c *client) call(op zk.Op) {
	results, err := c.zk.RetryRequestsUntilConnected([]zk.Op{op})
	if err != nil || results[0].Err == zk.Closed || results[0].Err == zk.SessionExpired {
		c.trace(op.Path, events.ClientRequestFailed{Client: c.proc.name, Path: op.Path})
		return
	}
	if r := results[0]; !op.Kind.IsWrite() && (r.Err == zk.OK || r.Err == zk.NoNode) {
		c.cacheResult(op, r)
	}
}

// cacheResult stores and traces the result of a read.
func (c *client) cacheResult(op zk.Op, r zk.Result) {
	name, cached := c.proc.name, c.cache[op.Path]
	cached.exists = true
	var data events.Event
	switch {
	case r.Err == zk.NoNode:
		data, cached = events.ClientFoundNoZnode{Client: name, Path: op.Path}, cachedNode{}
	case op.Kind == zk.Get:
		cached.data = slices.Clone(r.Data)
		read := events.ClientRead{Client: name, Path: op.Path}
		if r.Data != nil {
			read.Value = string(r.Data)
		}
		data = read
	case op.Kind == zk.Children:
		cached.children = append([]string{}, r.Children...)
		slices.Sort(cached.children) // ZooKeeper does not sort them
		data = events.ClientRead{Client: name, Path: op.Path, Value: state.Encode(cached.children)}
	}
	c.cache[op.Path] = cached
	c.proc.Trace(env.TraceEvent{
		Data: data, Thread: name, Entity: op.Path,
		Changes: cached.changes(name, op.Path), Reads: []state.Path{state.Znode(op.Path).Path},
	})
}

// changes returns the cached znode as state document changes.
func (s cachedNode) changes(client, znode string) state.Changes {
	path := state.Client(client).LastRead(znode)
	return state.Changes{
		path.Found().Set(s.exists),
		path.Data().SetIf(s.data != nil, string(s.data)),
		path.Children().SetIf(s.children != nil, s.children),
	}
}

// PauseClient freezes a client. It stops sending heartbeats, so its session eventually expires.
func (sim *Simulation) PauseClient(name string) error {
	c, err := sim.findClient(name)
	if err == nil && c.proc.paused {
		err = locale.NewMessage("sim.clientPaused", "name", name)
	}
	if err != nil {
		return err
	}
	c.proc.paused = true
	pause := events.UseClient{Client: name, Action: events.ClientPause}
	sim.clientCommand(pause, state.Changes{state.Hold(name).Set(true)}, func() {
		if s := c.proc.session(); s != nil && s.server == state.SessionConnected {
			s.stopHeartbeats()
		}
	})
	return nil
}

// ResumeClient resumes a paused client. If its session has expired, it opens a new one.
func (sim *Simulation) ResumeClient(name string) error {
	c, err := sim.findClient(name)
	if err == nil && !c.proc.paused {
		err = locale.NewMessage("sim.clientNotPaused", "name", name)
	}
	if err != nil {
		return err
	}
	c.proc.paused = false
	resume := events.UseClient{Client: name, Action: events.ClientResume}
	sim.clientCommand(resume, state.Changes{state.Hold(name).Unset()}, func() {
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
		err = locale.NewMessage("sim.closePausedClient", "name", name)
	}
	if err != nil {
		return err
	}
	sim.clientCommand(events.UseClient{Client: name, Action: events.ClientClose}, nil, func() {
		c.calls = append(c.calls, func() {
			c.zk.Close()
			c.ended, c.proc.dead = true, true
			delete(sim.clients, name)
			delete(sim.processes, name)
			c.trace("client "+name, events.ClientExited{Client: name}, state.Client(name).Unset())
		})
	})
	return nil
}

// Clients returns the names of the open standalone clients, sorted.
func (sim *Simulation) Clients() []string { return slices.Sorted(maps.Keys(sim.clients)) }

// dump writes the client's part of the state document.
func (c *client) dump(d *state.Changes) {
	name := c.proc.name
	d.Add(state.Client(name).Up().Set(true))
	for _, path := range slices.Sorted(maps.Keys(c.eventCounts)) {
		d.Add(state.Client(name).Notification(path).Set(c.eventCounts[path]))
	}
	for _, path := range slices.Sorted(maps.Keys(c.cache)) {
		d.Add(c.cache[path].changes(name, path)...)
	}
	c.zk.Dump(d)
}
