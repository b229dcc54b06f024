package view

import (
	"cmp"
	"strconv"
	"strings"

	"controllerscope/core/trace"
)

// This file derives each controller's status, state machine counts and metrics. Several brokers can
// consider themselves the controller at once, for example until one learns of its session expiry.

func (p *Projector) onControllerChange(diff trace.Diff) {
	switch broker, field := diff.Path[1], diff.Path[2]; field {
	case "active":
		p.invalidateCacheEntry(broker, controllerPath)
	case "isActive":
		active := diff.After == true
		if active == p.controllers[broker] {
			return
		}
		p.controllers.put(broker, active)
		p.invalidate(primarySection)
		p.invalidate(controllerSection, broker)
		p.invalidate(mismatchSection, broker)
		p.compareAll(broker)
		for znode := range p.rows {
			p.invalidate(rowSection, znode, rowLayout)
			p.invalidate(cacheSection, broker, znode)
		}
	}
}

func (p *Projector) updateController(broker string) {
	status := "stale"
	if p.isActiveController(broker) {
		status = "active"
	}
	p.setIf(p.controllers[broker], status, "controller", broker)
}

// isActiveController reports whether ZooKeeper agrees that broker is the controller.
func (p *Projector) isActiveController(broker string) bool {
	epoch, hasEpoch := p.doc.Get("ctx", broker, "epoch").(int64)
	return p.electedController().String() == broker && (!hasEpoch || p.isCurrentEpoch(epoch))
}

func (p *Projector) isCurrentEpoch(epoch int64) bool {
	return strconv.FormatInt(epoch, 10) == p.data(controllerEpochPath)
}

// updatePrimary chooses the primary controller. Replica and partition summaries include its cache,
// so they are invalidated when it changes.
func (p *Projector) updatePrimary() {
	previous := p.primary
	p.primary = p.choosePrimary()
	p.setIf(p.primary != "", p.primary, "lead")
	if p.primary == previous {
		return
	}
	for _, controller := range []string{previous, p.primary} {
		for _, partition := range p.doc.Names("ctx", controller, "partitionAssignments") {
			p.invalidateReplicas(partition, p.cachedAssignment(controller, partition).Replicas)
		}
		for _, replica := range p.doc.Names("ctx", controller, "replicaStates") {
			p.invalidateReplica(replica)
		}
		for _, partition := range p.doc.Names("ctx", controller, "partitionLeadershipInfo") {
			p.invalidate(partitionSection, partition)
		}
	}
}

func (p *Projector) choosePrimary() string {
	primary, highestEpoch := "", int64(-1)
	for _, controller := range p.controllers.sorted() {
		if p.isActiveController(controller) {
			return controller
		}
		if epoch := asInt(p.doc.Get("ctx", controller, "epoch"), 0); epoch > highestEpoch {
			primary, highestEpoch = controller, epoch
		}
	}
	return primary
}

// countTransition accounts for a transition in the "partition" or "replica" state machine.
func (p *Projector) countTransition(controller, machine string, diff trace.Diff) {
	add := func(state string, delta int64) {
		if state != "" {
			key := entryKey{controller, machine + "/" + state}
			p.stateCounts[key] += delta
			p.invalidate(stateCountSection, key[:]...)
		}
	}
	add(asString(diff.Before), -1)
	add(asString(diff.After), +1)
}

func (p *Projector) updateStateCount(controller, machineAndState string) {
	machine, state, _ := strings.Cut(machineAndState, "/")
	count := p.stateCounts[entryKey{controller, machineAndState}]
	p.setIf(count != 0, count, "chart", controller, machine, state)
}

// mbeanTypes holds the JMX type of the gauges that do not belong to KafkaController.
var mbeanTypes = map[string]string{
	"EventQueueSize": "ControllerEventManager",
	"TotalQueueSize": "ControllerChannelManager",
}

func (p *Projector) updateMetric(broker, name string) {
	mbean := "kafka.controller:type=" + cmp.Or(mbeanTypes[name], "KafkaController") + ",name=" + name
	p.set(p.doc.Get("metric", broker, name), "metric", mbean, broker)
}
