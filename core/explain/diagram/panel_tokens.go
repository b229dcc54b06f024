package diagram

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/server"
	"controllerscope/core/trace"
)

// This file fills the state machines with tokens, and with the scene's transitions and their causes.

// replicaSeparator joins a partition and a broker ID in the trace's name for a replica.
const replicaSeparator = "·"

func partitionPanelChange(event *trace.Event, show Show) string {
	if event.Msg != "psm.move" || !show.hasPartition(event.Entity) {
		return ""
	}
	return as[string](event.Arg("to"))
}

func replicaPanelChange(event *trace.Event, show Show) string {
	partition, _, _ := strings.Cut(event.Entity, replicaSeparator)
	if event.Msg != "rsm.move" || !show.hasPartition(partition) {
		return ""
	}
	return as[string](event.Arg("to"))
}

func brokerPanelChange(event *trace.Event, _ Show) string {
	if broker, _, to := brokerStateChange(event); broker != "" {
		return to.String()
	}
	return ""
}

func (b *panelBuilder) partitionStates() Panel {
	panel := NewPartitionMachine(b.text)
	m := panel.Machine
	for _, partition := range b.show.Partitions {
		state := b.cachedState("partitionStates", partition, kafka.NonExistentPartition.String())
		m.Tokens = append(m.Tokens, Token{ID: partition, Label: partition, State: state})
	}
	b.addTransitions(m, partitionPanelChange, func(partition string) string { return partition })
	return panel
}

func (b *panelBuilder) replicaStates() Panel {
	panel := NewReplicaMachine(b.text)
	m := panel.Machine
	labelKey, prefix := "panel.replica.token", ""
	if len(b.show.Partitions) == 1 {
		// The title names the partition, so a token only has to name its broker.
		labelKey, prefix = "panel.broker.token", b.show.Partitions[0]+replicaSeparator
		panel.Title = panelPhrase(b.text, panel.Title, b.show.Partitions[0])
		m.ListText = b.text.Format("panel.broker.list")
	}
	tokenID := func(replica string) string { return strings.TrimPrefix(replica, prefix) }
	for _, replica := range b.shownReplicas() {
		partition, broker, _ := strings.Cut(replica, replicaSeparator)
		m.Tokens = append(m.Tokens, Token{
			ID:    tokenID(replica),
			Label: b.text.Format(labelKey, "partition", partition, "broker", broker),
			State: b.cachedState("replicaStates", replica, kafka.NonExistentReplica.String()),
		})
	}
	b.addTransitions(m, replicaPanelChange, tokenID)
	return panel
}

// shownReplicas returns the replicas of the shown partitions, including any that the scene deleted.
func (b *panelBuilder) shownReplicas() []string {
	controller, replicas := b.controller(), map[string]bool{}
	for _, partition := range b.show.Partitions {
		assignment := b.doc.Get("ctx", controller, "partitionAssignments", partition)
		for _, broker := range brokerList(entryField(assignment, "replicas")) {
			replicas[partition+replicaSeparator+broker] = true
		}
	}
	for _, event := range b.events {
		if replicaPanelChange(event, b.show) != "" {
			replicas[event.Entity] = true
		}
	}
	return slices.SortedFunc(maps.Keys(replicas), compareNumbered)
}

// cachedState returns a state from the controller cache, where no entry means the initial state.
// States live only in that cache, so there are none until a controller has rebuilt them.
func (b *panelBuilder) cachedState(field, name, initial string) string {
	controller := b.controller()
	if b.doc.Count("ctx", controller, field) == 0 && b.failingOver(controller) {
		return ""
	}
	return cmp.Or(as[string](b.doc.Get("ctx", controller, field, name)), initial)
}

func (b *panelBuilder) failingOver(controller string) bool {
	taken := b.controllerEventAt(controller, b.cursor.Index())
	return controller == "" || taken != nil && transitionTriggers[taken.Entity] == "failover"
}

// addTransitions adds the scene's transitions of one of the controller's state machines to m.
func (b *panelBuilder) addTransitions(
	m *Machine, target func(*trace.Event, Show) string, tokenID func(entity string) string,
) {
	defer b.cursor.Seek(b.cursor.Index())
	processing := map[string]*trace.Event{} // by broker
	for i, event := range b.events {
		broker := processOf(event)
		if event.Kind == env.EventTake {
			processing[broker] = event
		}
		to := target(event, b.show)
		if to == "" {
			continue
		}
		if _, known := processing[broker]; !known {
			processing[broker] = b.controllerEventAt(broker, b.from)
		}
		b.cursor.Seek(b.from + 1 + i)
		cause := b.cause(event, processing[broker])
		m.addTransition(tokenID(event.Entity), as[string](event.Arg("from")), to, cause)
	}
}

// transitionTriggers groups the controller events by the reason that they give a transition.
var transitionTriggers = map[string]string{
	"BrokerChange":                   "broker",
	"ControlledShutdown":             "shutdown",
	"Startup":                        "failover",
	"Reelect":                        "failover",
	"RegisterBrokerAndReelect":       "failover",
	"TopicChange":                    "creation",
	"PartitionModifications":         "creation",
	"LogDirEventNotification":        "disk",
	"LeaderAndIsrResponseReceived":   "disk",
	"ApiPartitionReassignment":       "reassignment",
	"ZkPartitionReassignment":        "reassignment",
	"PartitionReassignmentIsrChange": "reassignment",
	"AlterIsrReceived":               "reassignment",
}

// cause explains the transition at the cursor, given the controller event being processed, if known.
func (b *panelBuilder) cause(move, taken *trace.Event) string {
	key := "panel.cause." + as[string](move.Arg("to"))
	partition, _, _ := strings.Cut(move.Entity, replicaSeparator)
	topic, _ := kafka.SplitPartition(partition)
	// Many kinds of event resume a deletion, so only the cache can tell that this is one.
	deleting := b.doc.Has("ctx", processOf(move), "topicsToBeDeleted", topic)
	switch {
	case deleting && b.text.Has(key+".deletion"):
		key += ".deletion"
	case taken != nil && b.text.Has(key+"."+transitionTriggers[taken.Entity]):
		key += "." + transitionTriggers[taken.Entity]
	}
	return b.text.Format(key)
}

func (b *panelBuilder) brokerStates() Panel {
	panel := NewBrokerMachine(b.text)
	m := panel.Machine
	m.ListText = b.text.Format("panel.broker.list")
	for _, broker := range b.ids("broker") {
		state, _ := b.doc.Get("broker", broker, "state").(int64)
		label := b.text.Format("panel.broker.token", "broker", broker)
		m.Tokens = append(m.Tokens, Token{ID: broker, Label: label, State: server.State(state).String()})
	}
	for _, event := range b.events {
		if broker, from, to := brokerStateChange(event); broker != "" {
			cause := cmp.Or(brokerEdgeCauses[[2]server.State{from, to}], "died")
			m.addTransition(broker, from.String(), to.String(), b.text.Format("panel.cause."+cause))
		}
	}
	return panel
}

// brokerStateChange returns the change that event makes to a BrokerState. If there is none, broker
// is empty.
func brokerStateChange(event *trace.Event) (broker string, from, to server.State) {
	for _, diff := range event.Diff {
		before, _ := diff.Before.(int64)
		after, _ := diff.After.(int64)
		if len(diff.Path) == 3 && diff.Path[0] == "broker" && diff.Path[2] == "state" && before != after {
			return diff.Path[1], server.State(before), server.State(after)
		}
	}
	return "", 0, 0
}
