package diagram

// This file builds the panel that shows the life cycle of the brokers as a state machine.

import (
	"cmp"

	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
)

func (b *panelBuilder) brokerStates() Panel {
	m := NewBrokerMachine(b.text)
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
	return Panel{Title: b.text.Format("panel.broker.title"), Machine: m}
}

func brokerPanelChange(event *trace.Event) string {
	if broker, _, to := brokerStateChange(event); broker != "" {
		return to.String()
	}
	return ""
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
