package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file traces the event queue and the event thread.

func (t *tracer) eventPut(item *queuedEvent, size int) {
	if t.Enabled() {
		t.Stage(state.QueuedEvent(t.id, item.id).Set(eventValue(item.event)), t.queueSize(size))
		t.emitFor(item, events.EventQueued{ControllerEvent: item.describe()})
	}
}

// eventTaken reads the queue entry, which makes the enqueuing the cause of the processing.
func (t *tracer) eventTaken(item *queuedEvent) {
	if t.Enabled() {
		t.Read(state.QueuedEvent(t.id, item.id).Path)
		t.emitFor(item, events.EventStarted{ControllerEvent: item.describe()})
	}

}

func (t *tracer) eventPreempted(item *queuedEvent) {
	t.Read(state.QueuedEvent(t.id, item.id).Path)
	t.emitFor(item, events.EventPreempted{ControllerEvent: item.describe()})
}

func (t *tracer) controllerMoved(item *queuedEvent, err error) {
	t.emitFor(item, events.ControllerMoved{ControllerEvent: item.describe(), Error: err.Error()})
}

func (t *tracer) eventFailed(item *queuedEvent, err error) {
	t.emitFor(item, events.EventFailed{ControllerEvent: item.describe(), Failure: describe(err)})
}

func (t *tracer) eventDone(item *queuedEvent) {
	if t.Enabled() {
		t.emitFor(item, events.EventFinished{ControllerEvent: item.describe()})
	}

}

// emitFor emits a trace event about a controller event.
func (t *tracer) emitFor(item *queuedEvent, data events.Event) {
	t.EmitWithIDs(item.event.name(), data, env.IDs{Event: item.id})
}

func (item *queuedEvent) describe() events.ControllerEvent {
	return events.ControllerEvent{Event: item.event.name(), ID: item.id}
}

func (t *tracer) unsetQueuedEvent(item *queuedEvent, size int) {
	if t.Enabled() {
		t.Stage(state.QueuedEvent(t.id, item.id).Unset(), t.queueSize(size))
	}

}

func (t *tracer) queueSize(size int) state.Change {
	return state.Metric(t.id, "EventQueueSize").Set(int64(size))
}

// setGauges records the gauges that changed, or all of them if they were never published.
func (t *tracer) setGauges(old, updated gauges, published bool) {
	previous := old.list()
	for i, g := range updated.list() {
		if !published || g != previous[i] {
			t.Stage(state.Metric(t.id, g.name).Set(int64(g.value)))
		}
	}
}

func (t *tracer) setControllerState(c *Controller) {
	if t.Enabled() {
		t.Stage(c.stateChanges()...)
	}
}

func (c *Controller) stateChanges() state.Changes {
	path := state.Controller(c.trace.id)
	return state.Changes{
		path.State().Set(int64(c.state)),
		path.CurrentEvent().SetIf(c.currentEventID != "", c.currentEventID),
	}
}

// eventValue returns ev as a state document value.
func eventValue(ev event) state.ControllerEvent {
	return state.ControllerEvent{Name: ev.name(), Args: state.NewRecord(ev.traceArgs()...)}
}

func (p simpleEvent) traceArgs() []state.Field { return nil }

func (ev brokerModifications) traceArgs() []state.Field {
	return []state.Field{state.NewField("broker", ev.broker)}
}

func (ev partitionModifications) traceArgs() []state.Field {
	return []state.Field{state.NewField("topic", ev.topic)}
}

func (ev partitionReassignmentIsrChange) traceArgs() []state.Field {
	return []state.Field{state.NewField("partition", ev.tp.String())}
}

func (ev topicUncleanLeaderElectionEnable) traceArgs() []state.Field {
	return []state.Field{state.NewField("topic", ev.topic)}
}

func (ev replicaLeaderElection) traceArgs() []state.Field {
	return []state.Field{state.NewField("partitions", ev.partitions), state.NewField("election", ev.election.String()),
		state.NewField("trigger", ev.trigger)}
}

func (ev controlledShutdown) traceArgs() []state.Field {
	return []state.Field{
		state.NewField("broker", ev.request.BrokerID),
		state.NewField("brokerEpoch", state.TagZxid(ev.request.BrokerEpoch)),
	}
}

func (ev alterIsrReceived) traceArgs() []state.Field {
	return []state.Field{
		state.NewField("broker", ev.request.BrokerID),
		state.NewField("brokerEpoch", state.TagZxid(ev.request.BrokerEpoch)),
		state.NewField("partitions", isrPartitions(ev.request)),
	}
}

func isrPartitions(req request.AlterIsr) []any {
	out := make([]any, len(req.Partitions))
	for i, p := range req.Partitions {
		out[i] = p.TopicPartition.String()
	}
	return out
}

func (ev apiPartitionReassignment) traceArgs() []state.Field {
	list := make([]any, len(ev.reassignments))
	for i, r := range ev.reassignments {
		list[i] = state.NewRecord(
			state.NewField("cancel", r.Replicas == nil),
			state.NewField("partition", r.TopicPartition.String()),
			state.NewField("replicas", r.Replicas))
	}
	return []state.Field{state.NewField("reassignments", list)}
}

func (ev listPartitionReassignments) traceArgs() []state.Field {
	return []state.Field{state.NewField("partitions", ev.partitions)}
}

func (ev updateFeatures) traceArgs() []state.Field {
	names := make([]any, len(ev.updates))
	for i, u := range ev.updates {
		names[i] = u.Feature
	}
	return []state.Field{state.NewField("features", names)}
}

func (ev controlResponse) traceArgs() []state.Field {
	failed := []any{}
	for _, p := range ev.response.Errors {
		if p.Error != kafka.NONE {
			failed = append(failed, p.TopicPartition.String()+" "+p.Error.Error())
		}
	}
	return []state.Field{
		state.NewField("broker", ev.broker),
		state.NewField("request", ev.requestID),
		state.NewField("error", ev.response.Error.Error()),
		state.NewField("errors", failed),
	}
}
