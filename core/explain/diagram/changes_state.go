package diagram

// This file puts in words what a picture shows at a glance: the state of the cluster, the records in each log,
// the state machines, and the config notifications.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/trace/view"
)

// State lists the controller, the brokers, and each partition's assignment, leader and ISR after an event.
// Of the Show, only Hide and Partitions matter.
func (b *Builder) State(event int, show Show) (facts []Change) {
	s := b.snapshot(b.selection(event, event, show), event, past{})
	brokers := keep(s.nodes, isBrokerID)
	if len(brokers) == 0 {
		return nil
	}
	if !s.hides("controller") {
		text := s.text.Format("value.none")
		if claimants := view.Controllers(s.doc); len(claimants) > 0 {
			text = s.text.Format("change.brokerList", "list", strings.Join(claimants, ", "), "count", len(claimants))
		}
		facts = append(facts, Change{Actor: s.text.Format("change.controller"), Text: text})
	}
	var statuses []string
	for _, group := range groupBy(brokers, func(broker string) string {
		_, status := s.condition(broker, s.currentSession(broker))
		return s.format("status." + cmp.Or(status, "running"))
	}) {
		ids := strings.Join(group.names, ", ")
		statuses = append(statuses, s.text.Format("change.brokers.status", "list", ids, "status", group.text))
	}
	text := strings.Join(statuses, s.format("describe.separator"))
	return slices.Concat(facts, []Change{{Actor: s.text.Format("change.brokers"), Text: text}}, s.partitionFacts())
}

// partitionFacts lists the partitions as ZooKeeper has them. Of many, it lists the first that the scene shows.
func (s *snapshot) partitionFacts() (facts []Change) {
	for _, partition := range s.allPartitions {
		if assignment := s.storedAssignment(partition); assignment != nil {
			text := s.text.Format("change.assignment", "list", bracketed(assignment))
			if stored, ok := view.StoredState(s.doc, partition); ok && !s.hides("roles") {
				text += separator + s.joinParts(stateParts(stored)[:2], nil)
			}
			facts = append(facts, Change{Actor: partition, Text: withCommas(text)})
		}
	}
	if len(facts) <= maxPartitions {
		return facts
	}
	shown := keep(facts, func(fact Change) bool { return s.inFocus[fact.Actor] })
	shown = shown[:min(len(shown), maxSubjects)]
	return append(shown, Change{Actor: "…", Text: s.text.Format("change.allPartitions", "count", len(facts))})
}

// storedAssignment returns the replicas of a partition in its topic's znode, or nil.
func (s *snapshot) storedAssignment(partition string) []kafka.BrokerID {
	topic, number := kafka.SplitPartition(partition)
	stored, _ := zkdata.DecodeTopic(topic, []byte(readZnode(s.doc, zkdata.TopicPath(topic)).data))
	n, _ := strconv.ParseInt(number, 10, 32)
	return stored.Partitions[int32(n)].Replicas
}

// subjectFacts lists the emphasized znodes and fields as they are at the end of a scene, where its changes do not
// tell. No change has the details of a znode, such as its owner, or the values in a closed controller.
func (b *Builder) subjectFacts(s *selection, scene Scene) (facts []Change) {
	add := func(actor string, item Item) {
		if !slices.Contains(scene.Subjects, item.ID) {
			return
		}
		// After a comma, a list of watchers would seem to continue the owner.
		semicolon := s.format("describe.separator")
		value := withCommas(s.format("labeled", "label", item.Label, "value", item.Value))
		text := joinNonEmpty(semicolon, value, strings.ReplaceAll(item.Note, separator, semicolon))
		facts = append(facts, Change{Actor: actor, Text: text})
	}
	still, end := scene.Still(), b.snapshot(s, s.to, past{})
	if still.ZooKeeper != nil {
		calls := keep(s.selectTransfers(), (*transfer).usesZooKeeper)
		for _, item := range still.ZooKeeper.Znodes {
			znode := strings.TrimPrefix(item.ID, ZnodePrefix)
			isCalled := slices.ContainsFunc(calls, func(t *transfer) bool { return t.concerns(znode) })
			if !item.Changed && !isCalled || end.znodeNote(znode) != "" {
				add(s.title(ZooKeeperID), item)
			}
		}
	}
	for _, node := range still.Nodes {
		for _, item := range keep(node.Fields, func(item Item) bool { return !item.Changed }) {
			add(node.Title, item)
		}
		if node.Controller != nil {
			for _, item := range node.Controller.Fields {
				add(b.actor(node.Controller.ID, s.to), item)
			}
		}
	}
	return facts
}

// Records lists the records after an event in the logs that a Show draws.
func (b *Builder) Records(event int, show Show) []Change {
	s := b.selection(event, event, show)
	return s.recordFacts(b.scene(s, false).Start)
}

// recordChanges is like Records at the end of a scene, but returns nothing if the scene has changed no log,
// unless it compares them.
func (s *selection) recordChanges(scene Scene) []Change {
	before, after := s.recordFacts(scene.Start), s.recordFacts(scene.Still())
	isSame := slices.EqualFunc(before, after, func(a, b Change) bool { return a.Text == b.Text })
	return pick(isSame && !s.comparesLogs, nil, after)
}

// recordFacts returns a line for each group of replicas that have the same records.
func (s *selection) recordFacts(frame Frame) (facts []Change) {
	for _, partition := range s.drawn {
		logs := map[string]string{}
		for i, node := range frame.Nodes {
			for _, replica := range node.Replicas {
				if replica.Label == partition && replica.Log != nil && len(replica.Log.Records) > 0 {
					logs[s.nodes[i]] = s.describeLog(replica.Log)
				}
			}
		}
		holders := keep(s.nodes, func(broker string) bool { return logs[broker] != "" })
		for _, group := range groupBy(holders, func(broker string) string { return logs[broker] }) {
			replicas := s.text.Format("change.replicas",
				"name", partition, "list", strings.Join(group.names, ", "), "count", len(group.names))
			text := s.format("labeled", "label", replicas, "value", group.text)
			facts = append(facts, Change{Actor: s.text.Format("change.records"), Text: text})
		}
	}
	return facts
}

// describeLog is like describeRecords, but tells the lost records that a broker still has from those that were
// deleted with its log, which has no count.
func (s *selection) describeLog(log *Log) string {
	records := slices.Clone(log.Records)
	if log.Count == "" {
		for i := range records {
			records[i].State = "deleted"
		}
	}
	return s.describeRecords(records)
}

// describeRecords returns text such as "A B; uncommitted: C D". An ellipsis stands for records that are left out.
func (s *selection) describeRecords(records []Record) string {
	noteOn := func(record Record) string {
		return pick(s.text.Has("change.records."+record.State), "."+record.State, ".plain")
	}
	var runs, labels []string
	next := int64(0)
	for i, record := range records {
		labels = append(labels, pick(record.Offset > next, "… ", "")+record.Label)
		next = record.Offset + 1
		if note := noteOn(record); i+1 == len(records) || noteOn(records[i+1]) != note {
			runs, labels = append(runs, s.text.Format("change.records"+note, "list", strings.Join(labels, " "))), nil
		}
	}
	return strings.Join(runs, s.format("describe.separator"))
}

// notificationFacts lists the config notifications that exist, and each broker's read position, clock and
// configs. It also has ZooKeeper's copy of a config, unless the write to it has been listed in its place.
func (s *selection) notificationFacts(view *TimeView) (facts []Change) {
	written := map[string]bool{}
	for _, write := range s.shownWrites() {
		written[ZnodePrefix+write.Path] = true
	}
	for _, row := range view.Rows {
		add := func(text string) { facts = append(facts, Change{Actor: row.Title, Text: text}) }
		for _, lane := range keep(row.Lanes, func(l Lane) bool { return l.Kind == CardsLane && len(l.Marks) > 0 }) {
			lane.Marks = keep(lane.Marks, func(card Mark) bool { return card.Style != "absent" }) // deleted
			key := pick(len(lane.Marks) > 0, "change.notifications", "change.notifications.none")
			add(s.text.Format(key, "znode", lane.Label))
			for _, card := range lane.Marks {
				add("  " + s.text.Format("change.notification",
					"name", card.Title, "subject", card.Subtitles[0], "age", card.Texts[0]))
			}
		}
		var notes []string
		isAboutReading := func(l Lane) bool { return l.Kind == BookmarkLane || l.Kind == WindowLane }
		for _, lane := range keep(row.Lanes, isAboutReading) {
			for _, mark := range keep(lane.Marks, func(m Mark) bool { return len(m.Texts) > 0 }) {
				notes = append(notes, mark.Texts[0])
			}
		}
		if len(notes) > 0 {
			add(strings.Join(notes, s.format("describe.separator")))
		}
		if items := keep(row.Facts, func(item Item) bool { return !written[item.ID] }); len(items) > 0 {
			add(withCommas(s.describeItems(items)))
		}
	}
	return facts
}

// MachineStates lists where the partitions, replicas or brokers are at the end of a scene, with a line for each state
// machine that the scene is about. An asterisk marks those that have made a transition in the scene.
func (b *Builder) MachineStates(from, to int, show Show) (facts []Change, hasMoved bool) {
	s := b.selection(from, to, show)
	still := b.scene(s, false).Still()
	var machines []*Machine
	if still.Inside != nil {
		for i, name := range Parts() {
			if m := still.Inside.Parts[i].Machine; m != nil && slices.Contains(s.followedParts, name) {
				machines = append(machines, m)
			}
		}
	}
	for _, panel := range still.Panels {
		machines = append(machines, panel.Machine)
	}
	for _, m := range machines {
		if states := s.describeTokens(m); len(states) > 0 {
			title := s.text.Format("change.machine." + m.Kind)
			facts = append(facts, Change{Actor: title, Text: strings.Join(states, s.format("describe.separator"))})
			hasMoved = hasMoved || len(m.Transitions) > 0
		}
	}
	return facts, hasMoved
}

// describeTokens returns a phrase such as "replica 1: Offline*" for each token or, of many, for each state.
func (w wording) describeTokens(m *Machine) (phrases []string) {
	add := func(subject, state string) {
		phrases = append(phrases, w.format("labeled", "label", subject, "value", state))
	}
	labels, moved := map[string]string{}, map[string]bool{}
	for _, state := range m.States {
		labels[state.ID] = state.Label
	}
	for _, t := range m.Transitions {
		for _, id := range t.Tokens {
			moved[id] = true
		}
	}
	tokens, counts := keep(m.Tokens, func(t Token) bool { return t.State != "" }), map[string]int{}
	for _, token := range tokens {
		state := labels[token.State] + pick(moved[token.ID], "*", "")
		if len(tokens) <= maxListedTokens {
			add(token.Label, state)
		} else {
			counts[state]++
		}
	}
	for _, state := range m.States {
		counts[state.Label] += state.Unlisted
		for _, label := range []string{state.Label + "*", state.Label} {
			if counts[label] > 0 {
				add(m.count(counts[label]), label)
			}
		}
	}
	return phrases
}

// FigureLines is NewFigure in words: a line for each state, with the states that can follow it.
func FigureLines(text *locale.Catalog) (lines []Change) {
	for _, panel := range NewFigure(nil, text).Start.Panels {
		m := panel.Machine
		for _, from := range m.States {
			var targets []string
			for _, to := range m.States {
				if slices.Contains(m.Edges, EdgeID(from.ID, to.ID)) {
					targets = append(targets, to.Label)
				}
			}
			lines = append(lines, Change{Actor: m.Title, Text: from.Label + " → " + strings.Join(targets, ", ")})
		}
	}
	return lines
}

// textGroup holds the names about which the same text is true.
type textGroup struct {
	text  string
	names []string
}

// groupBy groups names by their text, in the order of first occurrence.
func groupBy(names []string, textOf func(name string) string) (groups []textGroup) {
	for _, name := range names {
		text := textOf(name)
		i := slices.IndexFunc(groups, func(g textGroup) bool { return g.text == text })
		if i < 0 {
			i, groups = len(groups), append(groups, textGroup{text: text})
		}
		groups[i].names = append(groups[i].names, name)
	}
	return groups
}
