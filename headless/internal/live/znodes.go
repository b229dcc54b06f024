package live

import (
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/zk"
)

// This file traces a real-time broker's ZooKeeper operations. From their results it reconstructs
// the znode tree, so that the trace can show ZooKeeper's contents at any event.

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
func (s *session) traceOp(op zk.Op, r zk.Result) {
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
	s.process.recorder.recordResult(s.process.cursor, event, op, r, s.ids().Session)
	s.process.publish(event)
	s.traceWatch(op, r)
}

// traceWatch records the watch set by a read, unless it fired before the reading thread resumed.
func (s *session) traceWatch(op zk.Op, r zk.Result) {
	if !op.Watch || r.Err != zk.OK && !(op.Kind == zk.Exists && r.Err == zk.NoNode) {
		return
	}
	key := watchKey{op.Path, zk.DataWatch}
	if op.Kind == zk.Children {
		key.kind = zk.ChildWatch
	}
	if s.watches[key] || s.fired[key] {
		return
	}
	s.watches[key] = true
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

// recordResult records an event together with the znode state that the operation's result reveals.
func (r *Recorder) recordResult(at *cursor, event env.TraceEvent, op zk.Op, res zk.Result, session string) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if op.Kind == zk.Multi && res.Err == zk.OK {
		for i, o := range op.Ops {
			if i < len(res.Results) {
				event.Changes = append(event.Changes, r.znodeChanges(o, res.Results[i], session)...)
			}
		}
	} else if op.Kind != zk.Multi {
		event.Changes = r.znodeChanges(op, res, session)
	}
	if op.Kind.IsWrite() && res.Err == zk.OK && res.Zxid > r.zxids[""] {
		r.zxids[""] = res.Zxid
		event.Changes = append(event.Changes, env.Set(env.Zxid(res.Zxid), "zxid"))
	}
	r.recordLocked(at, event)
}

// advance notes that path was seen at zxid and reports whether to update the document. Responses to
// different brokers can be recorded out of order, so older ones are ignored, as are ZooKeeper's
// built-in znodes.
func (r *Recorder) advance(path string, zxid int64) bool {
	if path == "/" || path == "/zookeeper" || strings.HasPrefix(path, "/zookeeper/") ||
		zxid < r.zxids[path] || zxid == 0 {
		return false
	}
	r.zxids[path] = zxid
	return true
}

// znodeChanges returns the document changes implied by the result of one operation.
func (r *Recorder) znodeChanges(op zk.Op, res zk.Result, session string) []env.Change {
	gone := res.Err == zk.NoNode && (op.Kind == zk.Get || op.Kind == zk.Exists || op.Kind == zk.Children)
	switch {
	case gone || op.Kind == zk.Delete && res.Err == zk.OK:
		if r.advance(op.Path, res.Zxid) {
			return []env.Change{env.Unset("zk", op.Path)}
		}
	case res.Err != zk.OK:
	case op.Kind == zk.Create:
		if r.advance(res.Path, res.Zxid) {
			return createChanges(op, res, session)
		}
	case op.Kind == zk.Get:
		if r.advance(op.Path, res.Zxid) {
			return append(statChanges(op.Path, res.Stat), dataChange(op.Path, res.Data))
		}
	case op.Kind == zk.Set:
		if r.advance(op.Path, res.Zxid) {
			return append(statChanges(op.Path, res.Stat), dataChange(op.Path, op.Data))
		}
	case op.Kind == zk.Children:
		return r.removeMissingChildren(op.Path, res)
	}
	return nil
}

// removeMissingChildren returns changes that delete the subtrees absent from a getChildren result.
func (r *Recorder) removeMissingChildren(path string, res zk.Result) []env.Change {
	listed := map[string]bool{}
	for _, name := range res.Children {
		listed[name] = true
	}
	var out []env.Change
	prefix := strings.TrimSuffix(path, "/") + "/"
	var missing []string
	for _, known := range r.trace.Doc().Names("zk") {
		name, below := strings.CutPrefix(known, prefix)
		if name, _, _ = strings.Cut(name, "/"); below && !listed[name] {
			missing = append(missing, known)
		}
	}
	for _, known := range missing {
		if r.advance(known, res.Zxid) {
			out = append(out, env.Unset("zk", known))
		}
	}
	return out
}

func dataChange(path string, value []byte) env.Change {
	if value == nil {
		return env.Unset("zk", path, "data")
	}
	return env.Set(string(value), "zk", path, "data")
}

// createChanges describes a new znode. A create response has no Stat, so the timestamps are
// unknown.
func createChanges(op zk.Op, res zk.Result, session string) []env.Change {
	stat := zk.Stat{Czxid: res.Zxid, Mzxid: res.Zxid, Pzxid: res.Zxid}
	changes := append([]env.Change{env.Unset("zk", res.Path)}, statChanges(res.Path, stat)...)
	if op.Mode == zk.Ephemeral || op.Mode == zk.EphemeralSequential {
		changes = append(changes, env.Set(session, "zk", res.Path, "owner"))
	}
	return append(changes, dataChange(res.Path, op.Data))
}

// statChanges returns one change per Stat field in the document, omitting unknown timestamps.
func statChanges(path string, s zk.Stat) []env.Change {
	leaf := func(name string, v any) env.Change { return env.Change{Path: env.NewPath("zk", path, name), After: v} }
	out := []env.Change{leaf("version", env.Int(s.Version)), leaf("cversion", env.Int(s.Cversion)),
		leaf("aversion", env.Int(s.Aversion)),
		leaf("czxid", env.Zxid(s.Czxid)), leaf("mzxid", env.Zxid(s.Mzxid)), leaf("pzxid", env.Zxid(s.Pzxid))}
	if s.Ctime != 0 {
		out = append(out, leaf("ctime", env.Time(s.Ctime)), leaf("mtime", env.Time(s.Mtime)))
	}
	if s.EphemeralOwner == 0 {
		return append(out, leaf("owner", nil))
	}
	return append(out, leaf("owner", env.Session(int64(s.EphemeralOwner))))
}
