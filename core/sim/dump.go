package sim

import (
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file writes out the complete state of a simulation, including ZooKeeper and every broker, as
// a tree of paths and values.

// walker is a store that can enumerate its znodes, which tracing requires.
type walker interface {
	// Walk visits all nodes, parents first.
	Walk(visit func(path string, data []byte, stat zk.Stat))
}

// Dump writes the whole state document from the live state, except for the derived values under
// view/. Tests compare it with the document built from trace events to detect untraced changes.
func (sim *Simulation) Dump(d env.Dump) {
	sim.dumpStore(d)
	for _, key := range slices.Sorted(maps.Keys(sim.exchanges)) {
		x := sim.exchanges[key]
		for _, c := range request.DocumentChanges(x.request, x.state, x.channel, x.id) {
			d.Set(c.After, c.Path...)
		}
	}
	sim.dumpEnsemble(d)
	for _, what := range slices.Sorted(maps.Keys(sim.held)) {
		d.Set(true, "hold", what)
	}
	for _, name := range slices.Sorted(maps.Keys(sim.guards)) {
		if !sim.guards[name] {
			d.Set(false, "guard", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sim.fixes)) {
		if sim.fixes[name] {
			d.Set(true, "fix", name)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(sim.processes)) {
		p := sim.processes[name]
		if p.paused {
			d.Set(true, "hold", name)
		}
		for _, c := range p.timers {
			if c.duePath != nil {
				d.Set(c.Due, c.duePath...)
			}
		}
	}
	for _, id := range sim.Brokers() {
		sim.brokers[id].dump(d)
	}
	for _, name := range slices.Sorted(maps.Keys(sim.clients)) {
		sim.clients[name].dump(d)
	}
}

func (m *machine) dump(d env.Dump) {
	if m.BrokerSetup.Skew != 0 {
		d.Set(m.BrokerSetup.Skew, "clock", m.ID.String())
	}
	if m.server != nil {
		m.server.Dump(d)
		return
	}
	if m.proc == nil {
		return
	}
	d.Set(int64(0), "broker", m.ID.String(), "state")
	d.Set(false, "broker", m.ID.String(), "up")
	if m.exitReason != "" {
		d.Set(m.exitReason, "broker", m.ID.String(), "exit")
	}
	m.disk.Dump(m.ID, d)
}

func (sim *Simulation) dumpStore(d env.Dump) {
	if tree, ok := sim.config.Store.(walker); ok {
		tree.Walk(func(path string, data []byte, stat zk.Stat) {
			if isSystemNode(path) {
				return
			}
			var leaves env.Changes
			addNodeFields(zk.Node{Path: path, Data: data, Stat: stat}, &leaves)
			for _, c := range leaves.List {
				if c.After != nil {
					d.Set(c.After, c.Path...)
				}
			}
		})
	}
	if sim.zxid != 0 {
		d.Set(env.Zxid(sim.zxid), "zxid")
	}
	for _, s := range sim.allSessions {
		for _, c := range s.changes() {
			if c.After != nil {
				d.Set(c.After, c.Path...)
			}
		}
		for _, a := range s.sortedServerWatches() {
			d.Set(true, watchPath(a)...)
		}
	}
}

// Record starts tracing to r, with the current state as the initial state document.
func (sim *Simulation) Record(r *trace.Recorder) {
	var start []env.Change
	sim.Dump(dumpFunc(func(after any, path ...string) { start = append(start, env.Change{Path: path, After: after}) }))
	r.Begin(start...)
	sim.config.Recorder = r
	for _, action := range slices.Concat(sim.queue, sim.blockedActions) {
		action.cause = -1
	}
}

// dumpFunc adapts a function to env.Dump.
type dumpFunc func(after any, path ...string)

func (f dumpFunc) Set(after any, path ...string) { f(after, path...) }

// Summary returns a one-line description of the simulation for error messages.
func (sim *Simulation) Summary() string {
	return fmt.Sprintf("t=%d ms, %d queued actions, %d threads", sim.now, len(sim.queue), sim.threads)
}
