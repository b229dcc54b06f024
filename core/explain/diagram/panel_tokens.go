package diagram

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

// This file fills the state machines with tokens, and with the scene's transitions and their causes.

func partitionPanelChange(event *trace.Event, show Show) string {
	if e, ok := event.Data.(events.PartitionStateChanged); ok && show.hasPartition(event.Entity) {
		return e.To.String()
	}
	return ""
}

func replicaPanelChange(event *trace.Event, show Show) string {
	partition, _ := kafka.SplitReplica(event.Entity)
	if e, ok := event.Data.(events.ReplicaStateChanged); ok && show.hasPartition(partition) {
		return e.To.String()
	}
	return ""
}

func brokerPanelChange(event *trace.Event, _ Show) string {
	if broker, _, to := brokerStateChange(event); broker != "" {
		return to.String()
	}
	return ""
}

func (b *panelBuilder) partitionStates() Panel {
	panel := NewPartitionMachine(b.text)
	m, states := panel.Machine, state.Context(b.controller()).PartitionStates()
	for _, partition := range b.show.Partitions {
		current := cachedState(b, states, partition, kafka.NonExistentPartition)
		m.Tokens = append(m.Tokens, Token{ID: partition, Label: partition, State: current})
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
		labelKey, prefix = "panel.broker.token", kafka.ReplicaName(b.show.Partitions[0], "")
		panel.Title = panelPhrase(b.text, panel.Title, b.show.Partitions[0])
		m.ListText = b.text.Format("panel.broker.list")
	}
	tokenID := func(replica string) string { return strings.TrimPrefix(replica, prefix) }
	for _, replica := range b.shownReplicas() {
		partition, broker := kafka.SplitReplica(replica)
		m.Tokens = append(m.Tokens, Token{
			ID:    tokenID(replica),
			Label: b.text.Format(labelKey, "partition", partition, "broker", broker),
			State: cachedState(b, state.Context(b.controller()).ReplicaStates(), replica, kafka.NonExistentReplica),
		})
	}
	b.addTransitions(m, replicaPanelChange, tokenID)
	return panel
}

// shownReplicas returns the replicas of the shown partitions, including any that the scene deleted.
func (b *panelBuilder) shownReplicas() []string {
	controller, replicas := b.controller(), map[string]bool{}
	for _, partition := range b.show.Partitions {
		for _, broker := range state.Context(controller).Assignment(partition).Get(b.doc).Replicas {
			replicas[kafka.ReplicaName(partition, broker.String())] = true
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
func cachedState[S fmt.Stringer](b *panelBuilder, states state.Map[state.Leaf[S]], name string, initial S) string {
	if !states.Exists(b.doc) && b.failingOver(b.controller()) {
		return ""
	}
	if current, ok := states.At(name).Lookup(b.doc); ok {
		return current.String()
	}
	return initial.String()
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
		broker := event.Process()
		if events.Is[events.EventStarted](event.Data) {
			processing[broker] = event
		}
		if target(event, b.show) == "" {
			continue
		}
		if _, known := processing[broker]; !known {
			processing[broker] = b.controllerEventAt(broker, b.from)
		}
		b.cursor.Seek(b.from + 1 + i)
		from, to := events.Transition(event.Data)
		m.addTransition(tokenID(event.Entity), from, to, b.cause(event, to, processing[broker]))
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
func (b *panelBuilder) cause(move *trace.Event, to string, taken *trace.Event) string {
	key := "panel.cause." + to
	partition, _ := kafka.SplitReplica(move.Entity)
	topic, _ := kafka.SplitPartition(partition)
	// Many kinds of event resume a deletion, so only the cache can tell that this is one.
	deleting := state.Context(move.Process()).TopicsToBeDeleted().Has(b.doc, topic)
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
	for _, broker := range b.ids(state.Brokers.Node) {
		current := server.State(state.Broker(broker).State().Get(b.doc))
		label := b.text.Format("panel.broker.token", "broker", broker)
		m.Tokens = append(m.Tokens, Token{ID: broker, Label: label, State: current.String()})
	}
	for _, event := range b.events {
		if broker, from, to := brokerStateChange(event); broker != "" {
			cause := cmp.Or(brokerEdgeCauses[[2]server.State{from, to}], "died")
			m.addTransition(broker, from.String(), to.String(), b.text.Format("panel.cause."+cause))
		}
	}
	return panel
}

var anyBrokerState = state.Broker(state.Any).State()

// brokerStateChange returns the change that event makes to a BrokerState. If there is none, broker
// is empty.
func brokerStateChange(event *trace.Event) (broker string, from, to server.State) {
	for _, diff := range event.Diff {
		if !anyBrokerState.Matches(diff.Path) {
			continue
		}
		if before, after := anyBrokerState.Decode(diff.Before), anyBrokerState.Decode(diff.After); before != after {
			return anyBrokerState.Keys(diff.Path)[0], server.State(before), server.State(after)
		}
	}
	return "", 0, 0
}
