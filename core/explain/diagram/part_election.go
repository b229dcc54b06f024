package diagram

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file draws a leader election. It never chooses a leader: the winner comes from the trace, and
// the candidates are annotated with facts from the controller's cache.

// electionRules maps Kafka's strategies to their names in the catalog.
var electionRules = map[events.Strategy]string{
	events.OfflineStrategy:            "offline",
	events.ReassignStrategy:           "reassign",
	events.PreferredStrategy:          "preferred",
	events.ControlledShutdownStrategy: "shutdown",
	events.CustomStrategy:             "custom",
}

// electionResult returns the rule whose result an event reports, and the leader or kafka.NoLeader.
// The rule is "" if the event is not an election.
func electionResult(event *trace.Event) (rule string, leader kafka.BrokerID) {
	switch e := event.Data.(type) {
	case events.FirstLeaderChosen:
		return "first", e.Leader
	case events.NoLiveReplica:
		return "first", kafka.NoLeader
	case events.UncleanLeaderChosen:
		return pick(e.Strategy == events.CustomStrategy, "custom", "unclean"), e.Leader
	case events.LeaderChosen:
		return electionRules[e.Strategy], e.Leader
	case events.PartitionStateChangeFailed:
		return electionRules[e.Strategy], kafka.NoLeader
	}
	return "", kafka.NoLeader
}

func (s *selection) isElection(event *trace.Event) bool {
	rule, _ := electionResult(event)
	return rule != "" && event.Process() == s.openBroker && s.hasToken(event.Entity)
}

// latestElection returns the election to show after an event, or nil. Of a batch, that is the first.
func (s *selection) latestElection(now int) (election *trace.Event) {
	isInBatch := false
	for _, event := range s.workUpTo(now) {
		switch e, isMove := event.Data.(events.PartitionStateChanged); {
		case s.isElection(event):
			if !isInBatch || s.inFocus[event.Entity] && !s.inFocus[election.Entity] {
				election, isInBatch = event, true
			}
		case isMove && election != nil && e.To == kafka.OfflinePartition && event.Entity == election.Entity:
			election, isInBatch = nil, false // a new election is due
		case events.Is[events.LeadersStored](event.Data), events.Is[events.EventFinished](event.Data):
			isInBatch = false
		}
	}
	return election
}

// criterion is a question that an election asks about each candidate.
type criterion struct {
	name   string
	passes func(broker string) bool
}

// criteria returns the questions of an election. Those about a rare condition appear
// only if it applies to a candidate.
func (s *snapshot) criteria(event *trace.Event, rule string, candidates []string) []criterion {
	cache, partition := state.Context(event.Process()), event.Entity
	stored, _ := view.StoredState(s.doc, partition)
	isr := stored.ISR
	switch e := event.Data.(type) { // the znode may have changed since the controller read it
	case events.LeaderChosen:
		isr = e.ISRBefore
	case events.UncleanLeaderChosen:
		isr = e.ISRBefore
	}
	criteria := []criterion{{"live", func(broker string) bool { return cache.LiveBrokerEpochs().Has(s.doc, broker) }}}
	for _, rare := range []criterion{
		{"staying", func(broker string) bool { return !cache.ShuttingDownBrokerIDs().Has(s.doc, broker) }},
		{"disk", func(broker string) bool { return !cache.ReplicasOnOfflineDirs().At(broker).Has(s.doc, partition) }},
	} {
		if len(keep(candidates, rare.passes)) < len(candidates) {
			criteria = append(criteria, rare)
		}
	}
	if rule != "first" {
		criteria = append(criteria, criterion{"isr", func(b string) bool { return slices.Contains(plainAll(isr), b) }})
	}
	return criteria
}

// election returns the table of the election that the snapshot's own event reports.
func (s *snapshot) election() *Table {
	event := s.trace.Events[s.event]
	rule, leader := electionResult(event)
	assignment := state.Context(event.Process()).Assignment(event.Entity).Get(s.doc)
	candidates := plainAll(kafka.Without(assignment.Replicas, pick(rule == "reassign", assignment.Removing, nil)))
	word := func(key string, args ...any) string { return s.text.Format("part.election."+key, args...) }
	winner := slices.Index(candidates, leader.String())
	table := &Table{
		Title: word("title", "name", event.Entity),
		Rows:  []string{word(pick(rule == "reassign", "target", "assignment"))},
		Note:  word(rule + pick(winner < 0, ".failed", "")), Turns: winner + 1,
	}
	switch {
	case rule == "preferred" || rule == "custom":
		table.Turns = 1
	case winner < 0 || rule == "unclean": // it has been through them all, in search of a clean leader
		table.Turns = len(candidates)
	}
	criteria := s.criteria(event, rule, candidates)
	for _, c := range criteria {
		table.Rows = append(table.Rows, word(c.name))
	}
	for i, broker := range candidates {
		column := Column{Rank: word("rank", "number", i+1), Title: s.title(processID(broker)), Decisive: i == winner}
		isEligible := true
		for _, c := range criteria {
			answer := pick(c.passes(broker), "yes", "no")
			isEligible = isEligible && answer == "yes"
			column.Cells = append(column.Cells, Cell{Text: word(answer), Answer: answer})
		}
		if column.Decisive {
			column.Verdict = word("chosen" + pick(rule == "unclean" || rule == "custom", "."+rule, ""))
		} else if column.Cells[0].Answer == "no" && s.hasBounced(broker, event) {
			column.Verdict = word("bounced")
		} else if i >= table.Turns && rule == "preferred" {
			column.Verdict = word("notPreferred")
		} else if i >= table.Turns && rule != "custom" && isEligible { // else its place is not why it lost
			column.Verdict = word("later")
		}
		table.Columns = append(table.Columns, column)
	}
	return table
}

// electionNote says why a partition's state znode has the leader that the scene has elected, where no table does.
func (s *snapshot) electionNote(znode string) string {
	topic, number, ok := zkdata.SplitStatePath(znode)
	if !ok || s.isControllerOpen() && slices.Contains(s.show.namedParts(), PartitionStates) {
		return ""
	}
	if s.znodeWrites[znode].latest(s.event).Index <= s.from {
		return ""
	}
	partition := topic + "-" + number
	stored, _ := view.StoredState(s.doc, partition)
	for _, event := range slices.Backward(s.workUpTo(s.event)) {
		e, ok := event.Data.(events.LeaderChosen)
		if ok && event.Entity == partition && e.Leader == stored.Leader && e.LeaderEpoch <= stored.LeaderEpoch {
			key := "part.election.note." + electionRules[e.Strategy]
			return pick(s.text.Has(key), s.text.Format(key, "list", s.brokerList(e.Replicas)), "")
		}
	}
	return ""
}
