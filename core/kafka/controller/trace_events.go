package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file traces the event queue and the event thread.

func (t *tracer) eventTaken(item *queuedEvent) {
	t.emitForEvent(env.EventTake, item, "event.take")
}

func (t *tracer) controllerMoved(item *queuedEvent, err error) {
	t.emitForEvent(env.EventFail, item, "controller.moved", env.Arg("error", err.Error()))
}

func (t *tracer) eventFailed(item *queuedEvent, err error) {
	t.emitForEvent(env.EventFail, item, "controller.failed", env.Arg("error", err.Error()))
}

func (t *tracer) eventDone(item *queuedEvent) {
	t.emitForEvent(env.EventDone, item, "event.done")
}

func (t *tracer) eventPut(item *queuedEvent, size int) {
	if !t.enabled() {
		return
	}
	t.set(eventRecord(item.event), "queue", t.id, item.id)
	t.setQueueSize(size)
	t.emitForEvent(env.EventPut, item, "event.put")
}

func (t *tracer) eventPreempted(item *queuedEvent) {
	if !t.enabled() {
		return
	}

	t.emitForEvent(env.EventPreempt, item, "event.preempt")
}

func (t *tracer) unsetQueuedEvent(item *queuedEvent, size int) {
	if !t.enabled() {
		return
	}
	t.unset("queue", t.id, item.id)
	t.setQueueSize(size)
}

// emitForEvent emits a trace event about a controller event. Dequeuing reads the queue entry, which
// makes the enqueuing its cause.
func (t *tracer) emitForEvent(kind env.Kind, item *queuedEvent, key string, args ...env.Field) {
	if !t.enabled() {
		return
	}
	if kind == env.EventTake || kind == env.EventPreempt {
		t.out.Read("queue", t.id, item.id)
	}
	name := item.event.name()
	args = append([]env.Field{env.Arg("event", name), env.Arg("id", item.id)}, args...)
	t.out.Emit(kind, name, key, env.IDs{Event: item.id}, nil, args)
}

func (t *tracer) setQueueSize(size int) { t.set(env.Int(size), "metric", t.id, "EventQueueSize") }

// setGauges records the gauges that changed, or all of them if they were never published.
func (t *tracer) setGauges(old, updated gauges, published bool) {
	previous := old.list()
	for i, g := range updated.list() {
		if !published || g != previous[i] {
			t.set(env.Int(g.value), "metric", t.id, g.name)
		}
	}
}

func (t *tracer) setControllerState(c *Controller) {
	if !t.enabled() {
		return
	}
	t.set(env.Int(c.state), "ctl", t.id, "state")
	if c.currentEventID == "" {
		t.unset("ctl", t.id, "event")
	} else {
		t.set(c.currentEventID, "ctl", t.id, "event")
	}
}

// eventRecord returns ev as a state document value.
func eventRecord(ev event) env.Record {
	return append(env.NewRecord(env.Arg("name", ev.name())), ev.traceArgs()...).Sorted()
}

func (p simpleEvent) traceArgs() []env.Field { return nil }

func (ev brokerModifications) traceArgs() []env.Field {
	return []env.Field{env.Arg("broker", env.Int(ev.broker))}
}

func (ev partitionModifications) traceArgs() []env.Field {
	return []env.Field{env.Arg("topic", ev.topic)}
}

func (ev partitionReassignmentIsrChange) traceArgs() []env.Field {
	return []env.Field{env.Arg("partition", ev.tp.String())}
}

func (ev topicUncleanLeaderElectionEnable) traceArgs() []env.Field {
	return []env.Field{env.Arg("topic", ev.topic)}
}

func (ev replicaLeaderElection) traceArgs() []env.Field {
	return []env.Field{partitionArg("partitions", ev.partitions), env.Arg("election", ev.election.String()),
		env.Arg("trigger", ev.trigger.String())}
}

func (ev controlledShutdown) traceArgs() []env.Field {
	return []env.Field{
		env.Arg("broker", env.Int(ev.request.BrokerID)),
		env.Arg("brokerEpoch", env.Zxid(ev.request.BrokerEpoch)),
	}
}

func (ev alterIsrReceived) traceArgs() []env.Field {
	return []env.Field{
		env.Arg("broker", env.Int(ev.request.BrokerID)),
		env.Arg("brokerEpoch", env.Zxid(ev.request.BrokerEpoch)),
		env.Arg("partitions", isrPartitions(ev.request)),
	}
}

func isrPartitions(req request.AlterIsr) []any {
	out := make([]any, len(req.Partitions))
	for i, p := range req.Partitions {
		out[i] = p.TopicPartition.String()
	}
	return out
}

func (ev apiPartitionReassignment) traceArgs() []env.Field {
	list := make([]any, len(ev.reassignments))
	for i, r := range ev.reassignments {
		list[i] = env.NewRecord(
			env.Arg("cancel", r.Replicas == nil),
			env.Arg("partition", r.TopicPartition.String()),
			env.Arg("replicas", env.Ints(r.Replicas)))
	}
	return []env.Field{env.Arg("reassignments", list)}
}

func (ev listPartitionReassignments) traceArgs() []env.Field {
	return []env.Field{partitionArg("partitions", ev.partitions)}
}

func (ev updateFeatures) traceArgs() []env.Field {
	names := make([]any, len(ev.updates))
	for i, u := range ev.updates {
		names[i] = u.Feature
	}
	return []env.Field{env.Arg("features", names)}
}

func (ev controlResponse) traceArgs() []env.Field {
	failed := []any{}
	for _, p := range ev.response.Errors {
		if p.Error != kafka.NONE {
			failed = append(failed, p.TopicPartition.String()+" "+p.Error.Error())
		}
	}
	return []env.Field{
		env.Arg("broker", env.Int(ev.broker)),
		env.Arg("request", ev.requestID),
		env.Arg("error", ev.response.Error.Error()),
		env.Arg("errors", failed),
	}
}
