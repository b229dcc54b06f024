package sim

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// The effects of ZooKeeper requests: watch bookkeeping, watch events and their trace events.

// recordOp records an applied request and the watches it set. It returns the index of the request's
// trace event.
func (sim *Simulation) recordOp(s *session, op zk.Op, r zk.Result, effects zk.Effects) int {
	sim.recordZxid(effects)
	sim.observeTransaction(effects.Nodes, s.proc.machine == nil && !sim.loading)
	if !sim.tracing() {
		sim.recordWatches(effects)
		return sim.context.last()
	}
	if op.Kind != zk.Multi {
		sim.tracer.Read(state.Znode(op.Path).Path)
	}
	if op.Kind == zk.Create && r.Err == zk.OK && r.Path != op.Path { // the parent numbers sequential znodes
		sim.tracer.Read(state.Znode(path.Dir(op.Path)).Cversion().Path)
	}
	for _, part := range op.Ops {
		sim.tracer.Read(state.Znode(part.Path).Path)
	}
	ids := env.IDs{Session: s.key()}
	if effects.Zxid != 0 {
		ids.Zxid = state.TagZxid(effects.Zxid)
		sim.stageNodeChanges(effects)
		sim.tracer.Stage(state.LastZxid.Set(ids.Zxid))
	}
	sim.tracer.EmitWithIDs(op.PrimaryPath(), events.NewZkRequest(s.proc.name, op, r), ids)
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
		sim.tracer.Stage(watchPath(a).Set(true))
		sim.tracer.EmitWithIDs(a.Path, events.WatchSet{Client: sim.clientOf(a.Session), Path: a.Path, Kind: a.Kind},
			env.IDs{Session: state.TagSession(int64(a.Session))})
	}
}

func watchPath(a zk.SessionWatch) state.Leaf[bool] {
	return state.Watch(a.Path, a.Kind.String(), state.TagSession(int64(a.Session)))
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
	path := f.Event.Path
	watch := func(kind zk.WatchKind) zk.SessionWatch {
		return zk.SessionWatch{Session: f.Session, Path: path, Kind: kind}
	}
	for _, kind := range f.Kinds {
		delete(s.serverWatches, watch(kind))
	}
	if sim.tracing() {
		for _, kind := range f.Kinds {
			sim.tracer.Stage(watchPath(watch(kind)).Unset())
		}
		sim.tracer.Read(watchPath(watch(firstKind(f))).Path)
		sim.tracer.EmitWithIDs(path, events.WatchFired{Client: s.proc.name, Type: f.Event.Type, Path: path},
			env.IDs{Session: s.key()})
	}
	action := &Action{Kind: WatchToClient, Description: f.Event.Type.String() + " " + path}
	s.reply(action, sim.context.last(), func() {
		for _, kind := range f.Kinds {
			s.forgetWatch(path, kind)
		}
		s.owner.WatchEvent(f.Event)
	})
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
				sim.tracer.EmitWithIDs(n.Path, events.ChangeMissed{Client: s.proc.name, Path: n.Path, Kind: kind},
					env.IDs{Session: s.key()})
			}
		}
	}
}

// stageNodeChanges adds a transaction's znode changes to the next trace event.
func (sim *Simulation) stageNodeChanges(effects zk.Effects) {
	for _, n := range effects.Nodes {
		if !state.RecordsZnode(n.Path) {
			continue
		}
		switch path, s := state.Znode(n.Path), n.Stat; {
		case n.Deleted:
			sim.tracer.Stage(path.Unset())
		case effects.Zxid == s.Czxid:
			sim.tracer.Stage(path.SetAll(n.Data, s)...)
		case effects.Zxid == s.Mzxid:
			sim.tracer.Stage(append(path.SetContent(n.Data, s), path.SetChildStat(s)...)...)
		case effects.Zxid == s.Pzxid:
			sim.tracer.Stage(path.SetChildStat(s)...)
		default: // an ACL change
			sim.tracer.Stage(path.Aversion().Set(s.Aversion))
		}
	}
}

// clearServerWatches forgets the session's server-side watches and returns the resulting changes.
func (s *session) clearServerWatches() []state.Change {
	var out []state.Change
	for _, a := range s.sortedServerWatches() {
		out = append(out, watchPath(a).Unset())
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
