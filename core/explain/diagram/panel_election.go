package diagram

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// This file builds the leader election panel. It never chooses a leader: the winner comes from the
// trace, and the replicas that the controller passed over are annotated with facts from its cache.

// electionRules maps Kafka's strategies to their names in the catalog.
var electionRules = map[string]string{
	"OfflinePartitionLeaderElectionStrategy":            "offline",
	"ReassignPartitionLeaderElectionStrategy":           "reassign",
	"PreferredReplicaPartitionLeaderElectionStrategy":   "preferred",
	"ControlledShutdownPartitionLeaderElectionStrategy": "shutdown",
}

// electionRule returns the rule whose result event reports, or "" if it is not an election.
func electionRule(event *trace.Event) string {
	switch event.Msg {
	case "psm.first", "psm.noLiveReplica":
		return "first"
	case "election.unclean":
		return "unclean"
	case "election.chosen":
		return electionRules[as[string](event.Arg("strategy"))]
	case "psm.failed":
		_, strategy, _ := strings.Cut(as[string](event.Arg("error")), " under strategy ")
		return electionRules[strategy]
	}
	return ""
}

func electionPanelChange(event *trace.Event, show Show) string {
	if electionRule(event) == "" || !show.hasPartition(event.Entity) {
		return ""
	}
	return event.Entity
}

// electionFacts holds what a controller knows about a partition, as lists of broker IDs.
type electionFacts struct {
	partition                                               string
	replicas, removing, isr, live, shuttingDown, failedDisk []string
}

func (b *panelBuilder) election() Panel {
	index, found := b.latestElection()
	if !found {
		return b.electionPanel(b.electionFacts(b.controller(), b.nextToElect()))
	}
	defer b.cursor.Seek(b.cursor.Index())
	b.cursor.Seek(index)
	event := b.cursor.Event()
	facts := b.electionFacts(processOf(event), event.Entity)
	if isr := event.Arg("isrBefore"); isr != nil {
		facts.isr = brokerList(isr) // the znode may have changed since the controller read it
	}
	panel := b.electionPanel(facts)
	b.addVerdicts(panel.Election, facts, event)
	return panel
}

// latestElection returns the index of the election to show. It looks back to the start of the
// controller event in which the scene opens, so that a result stays up while it is being stored.
func (b *panelBuilder) latestElection() (index int, found bool) {
	start := b.from
	if taken := b.controllerEventAt(b.controller(), b.from); taken != nil {
		start = max(taken.Index, 0)
	}
	for i := b.cursor.Index(); i > start; i-- {
		event := b.trace.Events[i]
		if electionPanelChange(event, b.show) != "" {
			return i, true
		}
		if partitionPanelChange(event, b.show) == kafka.OfflinePartition.String() {
			break // a new election is due
		}
	}
	return 0, false
}

// nextToElect returns the first shown partition whose leader is gone, or else the first one.
func (b *panelBuilder) nextToElect() string {
	controller := b.controller()
	for _, partition := range b.show.Partitions {
		leadership := b.doc.Get("ctx", controller, "partitionLeadershipInfo", partition)
		leader := plain(entryField(leadership, "leader"))
		if !b.doc.Has("ctx", controller, "liveBrokerEpochs", leader) ||
			b.doc.Has("ctx", controller, "shuttingDownBrokerIds", leader) {
			return partition
		}
	}
	return cmp.Or(b.show.Partitions...)
}

func (b *panelBuilder) electionFacts(controller, partition string) electionFacts {
	assignment := b.doc.Get("ctx", controller, "partitionAssignments", partition)
	facts := electionFacts{
		partition:    partition,
		replicas:     brokerList(entryField(assignment, "replicas")),
		removing:     brokerList(entryField(assignment, "removing")),
		isr:          b.storedISR(partition),
		live:         b.ids("ctx", controller, "liveBrokerEpochs"),
		shuttingDown: b.ids("ctx", controller, "shuttingDownBrokerIds"),
	}
	for _, broker := range facts.replicas {
		if b.doc.Has("ctx", controller, "replicasOnOfflineDirs", broker, partition) {
			facts.failedDisk = append(facts.failedDisk, broker)
		}
	}
	return facts
}

// storedISR returns the ISR in ZooKeeper, which is where an election reads it.
func (b *panelBuilder) storedISR(partition string) []string {
	state, ok := decodeState([]byte(as[string](b.doc.Get("zk", stateZnode(partition), "data"))))
	if !ok {
		return nil
	}
	return plainAll(state.ISR)
}

// electionPanel returns a panel with the inputs and the candidates, but no verdicts.
func (b *panelBuilder) electionPanel(facts electionFacts) Panel {
	e := &Election{}
	title := b.text.Format("panel.election.title")
	if len(facts.replicas) == 0 {
		return Panel{Title: title, Election: e}
	}
	addInput := func(name string, brokers []string) {
		value := cmp.Or(strings.Join(brokers, ", "), b.text.Format("value.none"))
		e.Inputs = append(e.Inputs, ElectionInput{Label: b.text.Format("panel.election." + name), Value: value})
	}
	addInput("assignment", facts.replicas)
	addInput("isr", facts.isr)
	addInput("live", facts.live)
	if len(facts.shuttingDown) > 0 {
		addInput("shuttingDown", facts.shuttingDown)
	}
	if len(facts.removing) > 0 {
		addInput("removing", facts.removing)
	}
	for _, broker := range facts.replicas {
		label := b.text.Format("scene.title.broker", "name", broker)
		e.Candidates = append(e.Candidates, Candidate{Label: label})
	}
	return Panel{Title: panelPhrase(b.text, title, facts.partition), Election: e}
}

// addVerdicts marks the leader that event reports, and rejects the candidates before it. An unclean
// election has also been through the ones after it, in search of a clean leader.
func (b *panelBuilder) addVerdicts(e *Election, facts electionFacts, event *trace.Event) {
	rule := electionRule(event)
	winner := slices.Index(facts.replicas, plain(event.Arg("leader")))
	e.Explanation = b.text.Format("panel.election." + rule)
	if winner < 0 {
		e.Explanation = b.text.Format("panel.election." + rule + ".failed")
	}
	for i, broker := range facts.replicas {
		c := &e.Candidates[i]
		switch {
		case i == winner && rule == "unclean":
			c.Verdict, c.Reason = "elected", b.text.Format("panel.election.electedUnclean")
		case i == winner:
			c.Verdict, c.Reason = "elected", b.text.Format("panel.election.elected")
		case i < winner || winner < 0 || rule == "unclean" && slices.Contains(facts.isr, broker):
			c.Verdict, c.Reason = "rejected", b.text.Format("panel.election.reason."+facts.obstacle(broker, rule))
		}
	}
}

// obstacle names the fact that explains why the controller passed over a replica.
func (f electionFacts) obstacle(broker, rule string) string {
	switch {
	case rule == "preferred" && broker != f.replicas[0]:
		return "notPreferred"
	case !slices.Contains(f.live, broker):
		return "dead"
	case slices.Contains(f.shuttingDown, broker):
		return "shuttingDown"
	case slices.Contains(f.failedDisk, broker):
		return "disk"
	}
	return "outOfSync"
}

func (e *Election) describe(text *locale.Catalog) []string {
	var phrases []string
	for _, input := range e.Inputs {
		phrases = append(phrases, panelPhrase(text, input.Label, input.Value))
	}
	for _, candidate := range e.Candidates {
		if candidate.Verdict != "" {
			phrases = append(phrases, panelPhrase(text, candidate.Label, candidate.Reason))
		}
	}
	if e.Explanation != "" {
		phrases = append(phrases, e.Explanation)
	}
	return phrases
}
