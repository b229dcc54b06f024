package sim

import (
	"container/heap"
	"fmt"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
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
	sim.command(env.TraceEvent{
		Kind:    env.Hold,
		Entity:  name,
		Msg:     "admin.hold",
		Args:    []env.Field{env.Arg("what", name)},
		Changes: []env.Change{env.Set(true, "hold", name)},
	}, func() {})
	return nil
}

// Release undoes Hold.
func (sim *Simulation) Release(target string) error {
	name, err := sim.resolveHoldTarget(target)
	if err != nil {
		return err
	}
	if err := sim.CanRelease(name); err != nil {
		return err
	}
	delete(sim.held, name)
	sim.command(env.TraceEvent{
		Kind:    env.Release,
		Entity:  name,
		Msg:     "admin.release",
		Args:    []env.Field{env.Arg("what", name)},
		Changes: []env.Change{env.Unset("hold", name)},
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
		return fmt.Errorf("%s is queued behind %s on the same connection; deliver that first", id,
			action.pipe.queue[0].ID())
	}
	if p := action.targetProcess(); p != nil && p.paused {
		return fmt.Errorf("cannot deliver %s: broker %s is paused; resume it first", id, p.name)
	}
	action.Due = sim.now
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
		return fmt.Errorf("cannot drop %s: only ZooKeeper responses and Kafka requests can be dropped", id)
	}
	sim.command(env.TraceEvent{
		Kind:   env.Fault,
		Entity: id,
		Msg:    "admin.drop",
		Args:   []env.Field{env.Arg("what", action.Description)},
	}, func() {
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
		return fmt.Errorf("cannot delay %s by a negative duration; use deliver to run it now", id)
	}
	due := max(action.Due, sim.now) + ms
	var changes []env.Change
	if action.duePath != nil {
		changes = append(changes, env.Set(due, action.duePath...))
	}
	action.Due = due
	heap.Init(&sim.queue)
	sim.command(env.TraceEvent{
		Kind:    env.Fault,
		Entity:  id,
		Msg:     "admin.delay",
		Args:    []env.Field{env.Arg("what", action.Description), env.Arg("ms", ms)},
		Changes: changes,
	}, func() {})
	return nil
}

// DuplicateAction sends a copy of a Kafka request on the same connection and ignores its response.
func (sim *Simulation) DuplicateAction(id string) error {
	action, err := sim.findAction(id)
	if err != nil {
		return err
	}
	if action.exchange == nil {
		return fmt.Errorf("cannot duplicate %s: only Kafka requests can be duplicated", id)
	}
	sim.command(env.TraceEvent{
		Kind:   env.Fault,
		Entity: id,
		Msg:    "admin.duplicate",
		Args:   []env.Field{env.Arg("what", action.Description)},
	}, func() {
		x, copyID := action.exchange, action.exchange.id+"'"
		for sim.exchanges[x.channel+"/"+copyID] != nil {
			copyID += "'"
		}
		network{x.from}.Send(x.conn, copyID, x.request, func(request.Response, error) {})
	})
	return nil
}
