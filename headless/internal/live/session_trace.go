package live

import (
	"slices"
	"time"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/live/livetrace"
)

// This file traces a real-time broker's ZooKeeper operations.

// traceOp records a completed ZooKeeper operation.
func (s *session) traceOp(op zk.Op, r zk.Result, sent time.Time) {
	data := events.NewZkRequest(s.process.name, op, r)
	if data == nil {
		return
	}
	event := env.TraceEvent{Data: data, Thread: "zk", Entity: op.PrimaryPath(), IDs: s.ids()}
	if op.Kind != zk.Multi {
		event.Reads = []state.Path{state.Znode(op.Path).Path}
	}
	for _, part := range op.Ops {
		event.Reads = append(event.Reads, state.Znode(part.Path).Path)
	}
	if op.Kind.IsWrite() && r.Zxid != 0 {
		event.IDs.Zxid = state.TagZxid(r.Zxid)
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
		Data:    events.WatchSet{Client: s.process.name, Path: op.Path, Kind: key.kind},
		Thread:  "zk",
		Entity:  op.Path,
		IDs:     s.ids(),
		Changes: state.Changes{s.watchPath(key).Set(true)},
	})
}
