package diagram

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/server"
	"controllerscope/core/locale"
)

// This file builds the states and edges of the partition, replica and broker state machines.

// StateLabel returns a state's name in a drawn machine, such as "Offline" for OfflinePartition.
func StateLabel(id string) string { return machineAffixes.Replace(id) }

// NewPartitionMachine returns the partition state machine without tokens.
func NewPartitionMachine(text *locale.Catalog) *Machine {
	return newMachine("partition", kafka.PartitionStates(), kafka.PartitionState.CanBecome, text)
}

// NewReplicaMachine returns the replica state machine without tokens.
func NewReplicaMachine(text *locale.Catalog) *Machine {
	return newMachine("replica", kafka.ReplicaStates(), kafka.ReplicaState.CanBecome, text)
}

// NewBrokerMachine returns the broker life cycle without tokens.
func NewBrokerMachine(text *locale.Catalog) *Machine {
	states := []server.State{
		server.NotRunning, server.Starting, server.Recovery,
		server.Running, server.PendingControlledShutdown, server.ShuttingDown,
	}
	return newMachine("broker", states, func(from, to server.State) bool {
		return brokerEdgeCauses[[2]server.State{from, to}] != ""
	}, text)
}

// brokerEdgeCauses holds the transitions that KafkaServer.startup and shutdown make, and the cause
// of each. Kafka has no table of them because it does not validate BrokerState changes.
var brokerEdgeCauses = map[[2]server.State]string{
	{server.NotRunning, server.Starting}:                    "started",
	{server.Starting, server.Recovery}:                      "loadingLogs",
	{server.Starting, server.ShuttingDown}:                  "startupFailed",
	{server.Recovery, server.Running}:                       "ready",
	{server.Recovery, server.ShuttingDown}:                  "startupFailed",
	{server.Running, server.PendingControlledShutdown}:      "stopRequested",
	{server.Running, server.ShuttingDown}:                   "stopRequested",
	{server.PendingControlledShutdown, server.ShuttingDown}: "handoverEnded",
	{server.ShuttingDown, server.NotRunning}:                "exited",
}

// machineStateStyles omits ReplicaDeletionIneligible, which is no fault of its own: a new controller starts every
// replica of a dead broker there, whether or not anything is being deleted.
var machineStateStyles = map[string]string{
	kafka.OnlinePartition.String():  "ok",
	kafka.OnlineReplica.String():    "ok",
	server.Running.String():         "ok",
	kafka.OfflinePartition.String(): "problem",
	kafka.OfflineReplica.String():   "problem",
}

// machineAffixes removes the part of a state's name that its machine already says.
var machineAffixes = strings.NewReplacer("Partition", "", "Replica", "")

func newMachine[State interface{ String() string }](
	kind string, states []State, legal func(from, to State) bool, text *locale.Catalog,
) *Machine {
	m := &Machine{Kind: kind, CountText: text.Format("panel." + kind + ".count")}
	for _, from := range states {
		id := from.String()
		state := MachineState{ID: id, Label: StateLabel(id), Style: machineStateStyles[id]}
		m.States = append(m.States, state)
		for _, to := range states {
			if legal(from, to) {
				m.Edges = append(m.Edges, EdgeID(id, to.String()))
			}
		}
	}
	return m
}

// EdgeID returns the name that a [Machine] has for the transition between two states.
func EdgeID(from, to string) string { return from + ">" + to }

// reduce keeps the needed edges, and the states that have one of those or a token.
func (m *Machine) reduce(isNeeded func(edge string) bool) {
	m.Edges = keep(m.Edges, isNeeded)
	ends := strings.Split(strings.Join(m.Edges, ">"), ">")
	m.States = keep(m.States, func(state MachineState) bool {
		return slices.Contains(ends, state.ID) ||
			slices.ContainsFunc(m.Tokens, func(t Token) bool { return t.State == state.ID })
	})
}

// NewFigure returns a still picture of both of the controller's machines, with a label for each edge ("FROM>TO").
func NewFigure(labels map[string]string, text *locale.Catalog) (figure Scene) {
	for _, m := range []*Machine{NewPartitionMachine(text), NewReplicaMachine(text)} {
		m.Title, m.Labels = text.Format("part."+m.Kind+"-states.short"), map[string][]string{}
		for _, edge := range m.Edges {
			m.Labels[edge] = []string{labels[edge]}
		}
		figure.Start.Panels = append(figure.Start.Panels, Panel{ID: PanelPrefix + m.Kind, Title: m.Title, Machine: m})
	}
	figure.Description = (&selection{wording: wording{text}}).describe(figure)
	return figure
}

func (m *Machine) hasState(id string) bool {
	return slices.ContainsFunc(m.States, func(state MachineState) bool { return state.ID == id })
}

// addTransition records a token's move. It ignores unknown states, which a trace file may contain.
func (m *Machine) addTransition(token, from, to, cause string) {
	if !m.hasState(from) || !m.hasState(to) {
		return
	}
	for i, t := range m.Transitions {
		if t.From == from && t.To == to && t.Cause == cause {
			m.Transitions[i].Tokens = append(t.Tokens, token)
			return
		}
	}
	m.Transitions = append(m.Transitions, Transition{From: from, To: to, Cause: cause, Tokens: []string{token}})
}

func (m *Machine) describe(text *locale.Catalog) []string {
	labels, members := map[string]string{}, map[string][]string{}
	for _, token := range m.Tokens {
		labels[token.ID] = token.Label
		members[token.State] = append(members[token.State], token.Label)
	}
	var phrases []string
	for _, t := range m.Transitions {
		var moved []string
		for _, id := range t.Tokens {
			moved = append(moved, labels[id])
		}
		key := pick(t.Cause == "", "panel.transition.plain", "panel.transition")
		change := text.Format(key, "from", t.From, "to", t.To, "cause", t.Cause)
		phrases = append(phrases, panelPhrase(text, change, m.nameAll(slices.Compact(moved))...))
	}
	if f := m.Failure; f != nil {
		phrases = append(phrases, text.Format("panel.failure", "from", f.From, "to", f.To, "cause", f.Cause))
	}
	for _, state := range m.States {
		labels := members[state.ID]
		if state.Unlisted > 0 {
			phrases = append(phrases, panelPhrase(text, state.ID, m.count(len(labels)+state.Unlisted)))
		} else if len(labels) > 0 {
			phrases = append(phrases, panelPhrase(text, state.ID, m.nameAll(labels)...))
		}
	}
	for _, edge := range keep(m.Edges, func(edge string) bool { return m.Labels[edge] != nil }) {
		from, to, _ := strings.Cut(StateLabel(edge), ">")
		phrases = append(phrases, text.Format("panel.arrow", "from", from, "to", to, "cause", m.Labels[edge][0]))
	}
	return phrases
}

// nameAll returns the labels of some tokens, or their number if they are too many to listen to.
func (m *Machine) nameAll(labels []string) []string {
	if len(labels) > maxPartitions {
		return []string{m.count(len(labels))}
	}
	return labels
}

func (m *Machine) count(tokens int) string {
	return strings.ReplaceAll(m.CountText, "{count}", plain(tokens))
}
