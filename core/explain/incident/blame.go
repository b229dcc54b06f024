package incident

// This file finds the command that an event follows from, and decides whether it is to blame.

import (
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// IsBlamable reports whether an event is a fault or an operator's action that can do harm. In a real-time
// cluster, that includes what other ZooKeeper clients write.
func IsBlamable(event *trace.Event) bool {
	switch e := event.Data.(type) {
	case events.StartBroker, events.ResumeBroker, events.ReconnectBroker, events.HealSession, events.HealLink,
		events.Release, events.CatchUpReplica, events.CatchUpBroker, events.CatchUpZkServer, events.RegainQuorum,
		events.UnblockLog, events.StartZkServer, events.SetFix, events.AdvanceClock, events.Play, events.SetLatency,
		events.StartProducer, events.StopProducer, events.Produce, events.AppendRecords, events.PropagateIsrChanges:
		return false
	case events.SendAdminRequest:
		return e.API != (request.CreateTopics{}).Kind() && e.API != request.ProduceAPI
	case events.RemoteCreate, events.RemoteSetData, events.RemoteDelete:
		return true
	}
	return event.IsCommand()
}

// IsFault reports whether an event breaks something, as opposed to asking Kafka for something.
func IsFault(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.SendAdminRequest, events.RunTool, events.UseClient, events.ConfigureBroker, events.SetGuard,
		events.RemoteCreate: // that is how tools with --zookeeper make their requests
		return false
	}
	return IsBlamable(event)
}

// isRequest reports whether a command, which may be nil, asks Kafka for something, in any of the ways that
// an operator has.
func isRequest(command *trace.Event) bool {
	if command == nil {
		return false
	}
	switch command.Data.(type) {
	case events.SendAdminRequest, events.RunTool:
		return true
	case events.SendZkRequest, events.UseClient, events.RemoteCreate, events.RemoteSetData:
		return !strings.HasPrefix(command.Entity, zkdata.ControllerPath)
	}
	return false
}

// currentCommand returns the command that the current event directly follows from, or nil.
func (t *Tracker) currentCommand() *trace.Event { return t.past.commands[t.position] }

// commandBehind returns a chain that consists of currentCommand, whatever its kind.
func (t *Tracker) commandBehind() Cause { return t.linkTo(t.currentCommand()) }

// linkTo returns a chain that consists of a command, or nothing for nil.
func (t *Tracker) linkTo(command *trace.Event) Cause {
	if command == nil {
		return nil
	}
	link := Link{Reason: Command, Moment: Moment{t.dropped + command.Index, command.TimeMS}, Command: command}
	return Cause{link.withName(command.Name())}
}

// blame is like commandBehind, but only for a command that can do harm.
func (t *Tracker) blame() Cause {
	if command := t.currentCommand(); command == nil || !IsBlamable(command) {
		return nil
	}
	return t.commandBehind()
}

// commandOf returns the command that an event directly follows from, or nil.
func (t *Tracker) commandOf(event *trace.Event) *trace.Event {
	if event.IsCommand() || IsBlamable(event) {
		return event
	}
	if len(event.Causes) == 0 {
		return nil
	}
	cause := event.Causes[0]
	switch event.Data.(type) {
	case events.TimerFired: // a periodic one goes back to whatever first set it, which is not behind this round
		return nil
	case events.EventStarted: // the first cause is only the thread's previous event
		cause = event.Causes[len(event.Causes)-1]
	case events.AdminResponseReceived: // a response may have waited for something else
		return t.past.requests[event.Entity]
	}
	// A client's requests share a session, so the trace links each one to the response to the one before. Look up the
	// command by its znode instead.
	if call, ok := event.Data.(events.ZkRequest); ok && !state.Brokers.Has(t.doc, call.Call().Client) {
		key := call.Call().Path
		if client := call.Call().Client; client != view.Operator {
			key = client + " " + key
		}
		if command := t.past.requests[key]; command != nil {
			return command
		}
	}
	if cause < 0 || cause >= len(t.past.commands) {
		return nil
	}
	return t.past.commands[cause]
}

// isByHand reports whether an event is a write to ZooKeeper that does not come from a broker.
func (t *Tracker) isByHand(event *trace.Event) bool {
	if call, ok := event.Data.(events.ZkRequest); ok && !state.Brokers.Has(t.doc, call.Call().Client) {
		return true
	}
	isRemoteWrite := !event.IsCommand() && IsBlamable(event) // by another process, in a real-time cluster
	return isRemoteWrite
}
