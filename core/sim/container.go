package sim

import (
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// Cleanup of container znodes. Once a minute, ZooKeeper deletes the containers whose last child has
// been removed. Kafka creates no containers, but a script can.

// scheduleContainerCheck schedules a check at the next full minute if any container or TTL znode
// exists.
func (sim *Simulation) scheduleContainerCheck() {
	store, ok := sim.config.Store.(zk.ContainerChecker)
	if !ok || sim.containerCheckDue || !store.HasRemovable() {
		return
	}
	sim.containerCheckDue = true
	sim.containerChecks++
	const minute = zk.ContainerCheckIntervalMS
	sim.schedule(&Action{
		Kind:        TimerFire,
		Description: "containers",
		Due:         (sim.now/minute + 1) * minute,
		name:        "zk.containers",
		number:      sim.containerChecks,
		background:  true,
		cause:       sim.context.last(),
		run:         func() { sim.checkContainers(store) },
	})
}

// checkContainers deletes each removable container in its own transaction. It mirrors
// ContainerManager.checkContainers.
func (sim *Simulation) checkContainers(store zk.ContainerChecker) {
	sim.containerCheckDue = false
	if !sim.noQuorum {
		sim.context.thread = "zk"
		for _, effects := range store.CheckContainers(StartTimeMS + sim.now) {
			sim.recordZxid(effects)
			if path := effects.Nodes[0].Path; sim.tracing() {
				ids := env.IDs{Zxid: state.TagZxid(effects.Zxid)}
				sim.stageNodeChanges(effects)
				sim.tracer.Stage(state.LastZxid.Set(ids.Zxid))
				sim.tracer.EmitWithIDs(path, events.ContainerDeleted{Path: path}, ids)
			}
			sim.dispatchWatches(effects)
		}
	}
	sim.scheduleContainerCheck()
}
