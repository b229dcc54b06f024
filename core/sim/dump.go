package sim

import (
	"maps"
	"slices"

	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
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

// Dump adds the whole state document to d, from the simulation's own data. Tests compare it with the
// document built from trace events to detect untraced changes.
func (sim *Simulation) Dump(d *state.Changes) {
	if !sim.tracing() { // otherwise, every event brings the waits up to date
		sim.waitChanges()
	}
	sim.dumpStore(d)
	for _, key := range slices.Sorted(maps.Keys(sim.exchanges)) {
		if x := sim.exchanges[key]; !x.from.isProducer {
			d.Add(request.DocumentChanges(x.request, x.state, x.channel, x.id)...)
		}
	}
	sim.dumpProducers(d)
	sim.dumpNetwork(d)
	sim.dumpEnsemble(d)
	for _, target := range sim.Held() {
		d.Add(state.Hold(target).Set(true))
	}
	for _, target := range slices.Sorted(maps.Keys(sim.waits)) {
		d.Add(state.Wait(target).Set(sim.waits[target]))
	}
	for _, name := range slices.Sorted(maps.Keys(sim.guards)) {
		d.Add(state.Guard(name).SetIf(!sim.guards[name], false))
	}
	for _, name := range slices.Sorted(maps.Keys(sim.fixes)) {
		d.Add(state.Fix(name).SetIf(sim.fixes[name], true))
	}
	for _, name := range slices.Sorted(maps.Keys(sim.processes)) {
		p := sim.processes[name]
		if p.paused {
			d.Add(state.Hold(name).Set(true))
		}
		for _, timer := range p.timers {
			if timer.duePath.Path != nil {
				d.Add(timer.duePath.Set(timer.Due))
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

func (m *machine) dump(d *state.Changes) {
	d.Add(state.ClockSkew(m.ID.String()).SetIf(m.Skew != 0, m.Skew))
	switch path := state.Broker(m.ID.String()); {
	case m.server != nil:
		m.server.Dump(d)
	case m.proc != nil:
		d.Add(path.State().Set(0), path.Up().Set(false), path.ExitReason().SetIf(m.exitReason != "", m.exitReason),
			path.Crashed().SetIf(m.crashed, true))
		m.disk.Dump(m.ID, d)
	}
}

func (sim *Simulation) dumpStore(d *state.Changes) {
	if tree, ok := sim.config.Store.(walker); ok {
		tree.Walk(func(path string, data []byte, stat zk.Stat) {
			if state.RecordsZnode(path) {
				d.Add(state.Znode(path).SetAll(data, stat)...)
			}
		})
	}
	d.Add(state.LastZxid.SetIf(sim.zxid != 0, state.TagZxid(sim.zxid)))
	for _, s := range sim.allSessions {
		d.Add(s.changes()...)
		for _, watch := range s.sortedServerWatches() {
			d.Add(watchPath(watch).Set(true))
		}
	}
}

// Record starts tracing to r, with the current state as the initial state document.
func (sim *Simulation) Record(r *trace.Recorder) {
	var start state.Changes
	sim.waitChanges() // the dump has their result
	sim.Dump(&start)
	r.Begin(start...)
	sim.config.Recorder = r
	for _, action := range slices.Concat(sim.queue, sim.blockedActions) {
		action.cause = -1
	}
}

// Summary returns a one-line description of the simulation for error messages.
func (sim *Simulation) Summary() *locale.Message {
	return locale.NewMessage("sim.summary", "time", sim.now, "actions", len(sim.queue), "threads", sim.threads)
}
