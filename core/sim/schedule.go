package sim

import (
	"cmp"
	"container/heap"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// Script commands that override the default schedule: hold, release, deliver, drop, delay and
// duplicate.

// Hold blocks a thread ("0.startup", or "0" for broker 0's controller thread), a connection
// ("net.0>2") or a single action ("net.0>2#3") until it is released.
func (sim *Simulation) Hold(target string) error {
	name, err := sim.resolveHoldTarget(target)
	if err != nil {
		return err
	}
	sim.held[name] = true
	delete(sim.staged, name)
	sim.command(env.TraceEvent{
		Data: events.Hold{Name: name, Route: routeOf(name)}, Entity: name,
		Changes: state.Changes{state.Hold(name).Set(true)},
	}, func() {})
	return nil
}

// Release undoes Hold or Stage.
func (sim *Simulation) Release(target string) error {
	name, err := sim.resolveHoldTarget(target)
	if err != nil {
		return err
	}
	if err := sim.CanRelease(name); err != nil {
		return err
	}
	delete(sim.held, name)
	if sim.staged[name] {
		delete(sim.staged, name)
		sim.traceStaging(name, sim.unblock)
		return nil
	}
	sim.command(env.TraceEvent{
		Data: events.Release{Name: name, Route: routeOf(name)}, Entity: name,
		Changes: state.Changes{state.Hold(name).Unset()},
	}, sim.unblock)
	return nil
}

// Deliver runs the action with the given ID now, even if it is held or not yet due.
func (sim *Simulation) Deliver(id string) error {
	action, err := sim.findAction(id)
	if err != nil {
		return err
	}
	if action.pipe != nil && action.pipe.queue[0] != action {
		return locale.NewMessage("sim.queuedBehind", "action", id, "first", action.pipe.queue[0].ID())
	}
	if p := action.targetProcess(); p != nil && p.paused {
		return locale.NewMessage("sim.deliverToPaused", "action", id, "broker", p.name)
	}
	if x := cmp.Or(action.exchange, action.responseTo); x != nil && sim.isCutOff(x) {
		return locale.NewMessage("sim.deliverAcrossPartition", "action", id)
	}
	action.Due = sim.now
	heap.Init(&sim.queue) // the action stays in the queue until peek reaches it
	sim.execute(action)
	return sim.err
}

// DropAction discards a ZooKeeper response or a Kafka request. TCP does not lose individual
// messages, so the requester sees a connection error.
func (sim *Simulation) DropAction(id string) error {
	action, err := sim.findAction(id)
	if err != nil {
		return err
	}
	if action.onDrop == nil {
		return locale.NewMessage("sim.cannotDrop", "action", id)
	}
	dropped := events.DropMessage{Description: action.Description, Route: action.route()}
	sim.command(env.TraceEvent{Data: dropped, Entity: action.ID()}, func() {
		action.done = true
		if action.pipe != nil {
			action.pipe.pop()
		}
		action.onDrop()
	})
	return nil
}

// DelayAction postpones an action by ms milliseconds.
func (sim *Simulation) DelayAction(id string, ms int64) error {
	action, err := sim.findAction(id)
	if err != nil {
		return err
	}
	if ms < 0 {
		return locale.NewMessage("sim.negativeDelay", "action", id)
	}
	due := max(action.Due, sim.now) + ms
	var changes []state.Change
	if action.duePath.Path != nil {
		changes = append(changes, action.duePath.Set(due))
	}
	action.Due = due
	heap.Init(&sim.queue)
	sim.delayed = append(sim.delayed, action)
	delayed := events.DelayAction{Description: action.Description, Route: action.route(), MS: ms}
	sim.command(env.TraceEvent{Data: delayed, Entity: action.ID(), Changes: changes}, func() {})
	return nil
}

// DuplicateAction sends a copy of a Kafka request on the same connection and ignores its response.
func (sim *Simulation) DuplicateAction(id string) error {
	action, err := sim.findAction(id)
	if err != nil {
		return err
	}
	if action.exchange == nil {
		return locale.NewMessage("sim.cannotDuplicate", "action", id)
	}
	duplicated := events.DuplicateRequest{Description: action.Description, Route: action.route()}
	sim.command(env.TraceEvent{Data: duplicated, Entity: action.ID()}, func() {
		x, copyID := action.exchange, action.exchange.id+"'"
		for sim.exchanges[x.channel+"/"+copyID] != nil {
			copyID += "'"
		}
		copied := x.request
		if fetch, ok := copied.(request.Fetch); ok {
			fetch.Duplicate = true
			copied = fetch
		}
		network{x.from}.Send(x.conn, copyID, copied, func(request.Response, error) {})
	})
	return nil
}
