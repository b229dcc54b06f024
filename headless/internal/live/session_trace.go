package live

import (
	"slices"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
)

// This file traces a real-time broker's ZooKeeper operations.

var opKinds = map[zk.Kind]env.Kind{
	zk.Create:   env.ZkCreate,
	zk.Delete:   env.ZkDelete,
	zk.Set:      env.ZkSet,
	zk.Multi:    env.ZkMulti,
	zk.Exists:   env.ZkRead,
	zk.Get:      env.ZkRead,
	zk.Children: env.ZkRead,
	zk.Sync:     env.ZkRead,
	zk.Check:    env.ZkCheck,
}

// traceOp records a completed ZooKeeper operation.
func (s *session) traceOp(op zk.Op, r zk.Result, sent time.Time) {
	kind, path := opKinds[op.Kind], op.PrimaryPath()
	if r.Err != zk.OK && !(r.Err == zk.NoNode && kind == env.ZkRead) {
		kind = env.ZkError
	}
	event := env.TraceEvent{
		Kind:   kind,
		Thread: "zk",
		Entity: path,
		Msg:    "zk." + op.Kind.String(),
		IDs:    s.ids(),
		Args:   []env.Field{env.Arg("client", s.process.name), env.Arg("path", path), env.Arg("code", r.Err.Error())},
	}
	switch op.Kind {
	case zk.Multi:
		event.Args = append(event.Args, env.Arg("ops", op.Outcomes(r)))
		for _, o := range op.Ops {
			event.Reads = append(event.Reads, env.NewPath("zk", o.Path))
		}
	case zk.Children:
		event.Args = append(event.Args, env.Arg("children", env.Strings(r.Children)))
		event.Reads = []env.Path{env.NewPath("zk", path)}
	default:
		event.Reads = []env.Path{env.NewPath("zk", path)}
	}
	if r.Path != "" {
		event.Args = append(event.Args, env.Arg("created", r.Path))
	}
	if op.Kind.IsWrite() && r.Zxid != 0 {
		event.IDs.Zxid = env.Zxid(r.Zxid)
	}
	r.Children = slices.Clone(r.Children) // the caller may sort them
	s.process.observe(&livetrace.Observation{TraceEvent: event, Call: &livetrace.Call{Op: op, Result: r, Sent: sent}})
	s.traceWatch(op, r, sent)
}

// traceWatch records the watch set by a read, unless it fired before the reading thread resumed.
func (s *session) traceWatch(op zk.Op, r zk.Result, sent time.Time) {
	if !op.Watch || r.Err != zk.OK && !(op.Kind == zk.Exists && r.Err == zk.NoNode) {
		return
	}
	key := watchKey{op.Path, zk.DataWatch}
	if op.Kind == zk.Children {
		key.kind = zk.ChildWatch
	}
	if _, set := s.watches[key]; set || s.fired[key].After(sent) {
		return
	}
	s.watches[key] = r.Zxid
	s.process.Trace(env.TraceEvent{
		Kind:   env.WatchSet,
		Thread: "zk",
		Entity: op.Path,
		Msg:    "zk.watch.arm",
		IDs:    s.ids(),
		Args: []env.Field{env.Arg("client", s.process.name), env.Arg("path", op.Path),
			env.Arg("kind", key.kind.String())},
		Changes: []env.Change{env.Set(true, s.watchPath(key)...)},
	})
}
