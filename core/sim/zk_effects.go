package sim

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// The effects of ZooKeeper requests: watch bookkeeping, watch events and their trace events.

// opEvents maps each request type to its trace event kind and message.
var opEvents = map[zk.Kind]struct {
	kind env.Kind
	msg  string
}{
	zk.Create:   {env.ZkCreate, "zk.create"},
	zk.Delete:   {env.ZkDelete, "zk.delete"},
	zk.Set:      {env.ZkSet, "zk.set"},
	zk.Multi:    {env.ZkMulti, "zk.multi"},
	zk.Exists:   {env.ZkRead, "zk.exists"},
	zk.Get:      {env.ZkRead, "zk.get"},
	zk.Children: {env.ZkRead, "zk.children"},
	zk.Sync:     {env.ZkRead, "zk.sync"},
	zk.Check:    {env.ZkCheck, "zk.check"},
}

// recordOp records an applied request and the watches it set. It returns the index of the request's
// trace event.
func (sim *Simulation) recordOp(s *session, op zk.Op, r zk.Result, effects zk.Effects) int {
	sim.recordZxid(effects)
	if !sim.tracing() {
		sim.recordWatches(effects)
		return sim.context.last()
	}
	template := opEvents[op.Kind]
	missing := r.Err == zk.NoNode && (op.Kind == zk.Exists || op.Kind == zk.Get || op.Kind == zk.Children)
	if r.Err != zk.OK && !missing {
		template.kind = env.ZkError
	}
	path, ids := op.PrimaryPath(), env.IDs{Session: s.key()}
	args := []env.Field{s.proc.clientArg, env.Arg("path", path), env.Arg("code", r.Err.Error())}
	switch op.Kind {
	case zk.Multi:
		args = append(args, env.Arg("ops", op.Outcomes(r)))
		for _, o := range op.Ops {
			sim.tracer.Read("zk", o.Path)
		}
	case zk.Children:
		args = append(args, env.Arg("children", env.Strings(r.Children)))
		sim.tracer.Read("zk", op.Path)
	default:
		sim.tracer.Read("zk", op.Path)
	}
	if r.Path != "" {
		args = append(args, env.Arg("created", r.Path))
	}
	if effects.Zxid != 0 {
		ids.Zxid = env.Zxid(effects.Zxid)
		sim.stageNodeChanges(effects)
		sim.tracer.Set(ids.Zxid, "zxid")
	}
	sim.tracer.Emit(template.kind, path, template.msg, ids, nil, args)
	event := sim.context.last()
	sim.recordWatches(effects)
	return event
}

// recordZxid remembers the ID of the latest transaction.
func (sim *Simulation) recordZxid(effects zk.Effects) {
	if effects.Zxid != 0 {
		sim.zxid = effects.Zxid
	}
}

// recordWatches tracks and traces newly set watches.
func (sim *Simulation) recordWatches(effects zk.Effects) {
	for _, a := range effects.Added {
		if s := sim.sessions[a.Session]; s != nil {
			s.serverWatches[a] = true
		}
		if !sim.tracing() {
			continue
		}
		session := env.Session(int64(a.Session))
		sim.tracer.Set(true, "watch", a.Path, a.Kind.String(), session)
		sim.tracer.Emit(env.WatchSet, a.Path, "zk.watch.arm", env.IDs{Session: session}, nil,
			[]env.Field{env.Arg("client", sim.clientOf(a.Session)), env.Arg("path", a.Path),
				env.Arg("kind", a.Kind.String())})
	}
}

func watchPath(a zk.SessionWatch) []string {
	return []string{"watch", a.Path, a.Kind.String(), env.Session(int64(a.Session))}
}

func (sim *Simulation) clientOf(id zk.SessionID) string {
	if s := sim.sessions[id]; s != nil {
		return s.proc.name
	}
	return ""
}

// dispatchWatches sends the watch events of a transaction and traces the changes that clients miss.
// The context is reset each time so that the transaction, not the previous watch event, is the
// cause.
func (sim *Simulation) dispatchWatches(effects zk.Effects) {
	cause := sim.context.last()
	for _, f := range effects.Fired {
		if s := sim.sessions[f.Session]; s != nil {
			sim.context.reset(cause)
			sim.fireWatch(s, f)
		}
	}
	if sim.tracing() && len(effects.Nodes) > 0 {
		sim.context.reset(cause)
		sim.traceMissedChanges(effects)
	}
	sim.context.reset(cause)
	if cause < 0 {
		sim.context.causes = sim.context.causes[:0]
	}
}

// fireWatch removes a triggered watch and sends its event to the client.
func (sim *Simulation) fireWatch(s *session, f zk.Notification) {
	for _, k := range f.Kinds {
		delete(s.serverWatches, zk.SessionWatch{Session: f.Session, Path: f.Event.Path, Kind: k})
	}
	if sim.tracing() {
		event := env.TraceEvent{
			Kind:   env.WatchFire,
			Entity: f.Event.Path,
			Msg:    "zk.watch.fire",
			IDs:    env.IDs{Session: s.key()},
			Args: []env.Field{s.proc.clientArg, env.Arg("event", f.Event.Type.String()),
				env.Arg("path", f.Event.Path)},
			Reads: []env.Path{watchPath(zk.SessionWatch{Session: f.Session, Path: f.Event.Path, Kind: firstKind(f)})},
		}
		for _, k := range f.Kinds {
			event.Changes = append(event.Changes,
				env.Unset(watchPath(zk.SessionWatch{Session: f.Session, Path: f.Event.Path, Kind: k})...))
		}
		sim.emit(event)
	}
	action := s.in.push(&Action{
		Kind:        WatchToClient,
		Description: f.Event.Type.String() + " " + f.Event.Path,
		proc:        s.proc,
	})
	action.run = func() {
		for _, k := range f.Kinds {
			s.forgetWatch(f.Event.Path, k)
		}
		s.owner.WatchEvent(f.Event)
	}
}

func firstKind(f zk.Notification) zk.WatchKind {
	if len(f.Kinds) == 0 {
		return zk.DataWatch
	}
	return f.Kinds[0]
}

// traceMissedChanges traces each change for which a client has a handler but no watch. Watches fire
// only once, so this happens between a watch event and the read that sets the watch again.
func (sim *Simulation) traceMissedChanges(effects zk.Effects) {
	notified := func(id zk.SessionID, path string) bool {
		return slices.ContainsFunc(effects.Fired, func(f zk.Notification) bool {
			return f.Session == id && f.Event.Path == path
		})
	}
	for _, s := range sim.allSessions {
		id := s.id
		if sim.sessions[id] != s || s.proc.dead || s.state != zk.Connected || s.owner == nil {
			continue
		}
		for _, n := range effects.Nodes {
			kind := zk.DataWatch
			if !n.Deleted && n.Stat.Mzxid != effects.Zxid {
				kind = zk.ChildWatch
			}
			if s.owner.Interested(n.Path, kind) && !notified(id, n.Path) {
				sim.emit(env.TraceEvent{
					Kind:   env.WatchLost,
					Entity: n.Path,
					Msg:    "zk.watch.lost",
					IDs:    env.IDs{Session: env.Session(int64(id))},
					Args:   []env.Field{s.proc.clientArg, env.Arg("path", n.Path), env.Arg("kind", kind.String())},
				})
			}
		}
	}
}

// stageNodeChanges adds a transaction's znode changes to the next trace event.
func (sim *Simulation) stageNodeChanges(effects zk.Effects) {
	for _, n := range effects.Nodes {
		if isSystemNode(n.Path) {
			continue
		}
		if n.Deleted {
			sim.tracer.Unset("zk", n.Path)
			continue
		}
		switch s := n.Stat; effects.Zxid {
		case s.Czxid:
			addNodeFields(n, &sim.tracer.Changes)
		case s.Mzxid:
			addDataFields(n, &sim.tracer.Changes)
			addChildFields(n, &sim.tracer.Changes)
		case s.Pzxid:
			addChildFields(n, &sim.tracer.Changes)
		default: // an ACL change
			sim.tracer.Set(env.Int(s.Aversion), "zk", n.Path, "aversion")
		}
	}
}

// isSystemNode reports whether path is the root or belongs to ZooKeeper itself. The state document
// omits these znodes.
func isSystemNode(path string) bool {
	return path == "/" || path == "/zookeeper" || strings.HasPrefix(path, "/zookeeper/")
}

// addDataFields adds the znode fields that setData changes.
func addDataFields(n zk.Node, to *env.Changes) {
	if n.Data == nil {
		to.Unset("zk", n.Path, "data")
	} else {
		to.Set(string(n.Data), "zk", n.Path, "data")
	}
	to.Set(env.Int(n.Stat.Version), "zk", n.Path, "version")
	to.Set(env.Zxid(n.Stat.Mzxid), "zk", n.Path, "mzxid")
	to.Set(env.Time(n.Stat.Mtime), "zk", n.Path, "mtime")
}

// addChildFields adds the znode fields that change when a child is created or deleted.
func addChildFields(n zk.Node, to *env.Changes) {
	to.Set(env.Int(n.Stat.Cversion), "zk", n.Path, "cversion")
	to.Set(env.Zxid(n.Stat.Pzxid), "zk", n.Path, "pzxid")
}

// addNodeFields adds all fields of a znode.
func addNodeFields(n zk.Node, to *env.Changes) {
	addDataFields(n, to)
	addChildFields(n, to)
	s := n.Stat
	to.Set(env.Int(s.Aversion), "zk", n.Path, "aversion")
	to.Set(env.Zxid(s.Czxid), "zk", n.Path, "czxid")
	to.Set(env.Time(s.Ctime), "zk", n.Path, "ctime")
	if s.EphemeralOwner == 0 {
		to.Unset("zk", n.Path, "owner")
	} else {
		to.Set(env.Session(int64(s.EphemeralOwner)), "zk", n.Path, "owner")
	}
}

// clearServerWatches forgets the session's server-side watches and returns the resulting changes.
func (s *session) clearServerWatches() []env.Change {
	var out []env.Change
	for _, a := range s.sortedServerWatches() {
		out = append(out, env.Unset(watchPath(a)...))
	}
	clear(s.serverWatches)
	return out
}

// sortedServerWatches returns the session's server-side watches, ordered by path and kind.
func (s *session) sortedServerWatches() []zk.SessionWatch {
	return slices.SortedFunc(maps.Keys(s.serverWatches), func(a, b zk.SessionWatch) int {
		return cmp.Or(strings.Compare(a.Path, b.Path), cmp.Compare(a.Kind, b.Kind))
	})
}
