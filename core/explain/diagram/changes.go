package diagram

// This file lists what happens in a scene in a few lines, for a terminal, which cannot show the picture.

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Change is something that ZooKeeper, a controller, a broker or a client does. Its text is translated.
type Change struct {
	Actor  string // such as "ZooKeeper" or "Broker 1"
	Text   string // such as "set /controller_epoch"
	Detail string // such as "1 → 2"; may be empty
	event  int
}

// Changes lists, in order, the znode writes, watches, messages and state changes of the scene with the
// same arguments, and the controller's decisions and state transitions.
func (b *Builder) Changes(from, to int, show Show) []Change {
	s := b.newScope(from, to, show)
	scene := s.scene()
	var changes []Change
	if !s.hides("zookeeper") {
		changes = slices.Concat(s.callChanges(), s.watchChanges(), s.writeChanges())
	}
	changes = slices.Concat(changes, s.controllerChanges(), s.nodeChanges(scene), s.messageChanges(scene))
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(a.event, b.event) })
	return append(changes, s.producerChanges(scene)...)
}

// events returns the events of the scene.
func (s *scope) events() []*trace.Event { return s.trace.Events[s.from+1 : s.to+1] }

// actor names the process or controller with an ID at an event. Every broker has a controller thread, but
// only an active one is called the controller, and it needs a number only while there are two.
func (s *scope) actor(id string, event int) string {
	kind, name, _ := strings.Cut(id, ":")
	s.cursor.Seek(event)
	switch controllers := view.Controllers(s.doc); {
	case kind != "controller":
		return s.title(id)
	case !slices.Contains(controllers, name):
		return s.title(processID(name))
	case len(controllers) > 1:
		return s.text.Format("change.controllerOn", "name", name)
	}
	return s.text.Format("change.controller")
}

// messageChanges lists the scene's Kafka requests and responses.
func (s *scope) messageChanges(scene Scene) (changes []Change) {
	for _, m := range scene.Messages {
		if m.From == "zookeeper" || m.To[0] == "zookeeper" {
			continue
		}
		sent := max(m.Trips[0].Sent, s.from)
		var names []string
		for _, id := range append([]string{m.From}, m.To...) {
			names = append(names, pick(id == "operator", scene.Start.Operator, s.actor(id, sent)))
		}
		key := pick(m.Outcome == "lost", "change.lost", "change.message")
		text := s.text.Format(key, "to", strings.Join(names[1:], ", "), "text", m.Text)
		changes = append(changes, Change{Actor: names[0], Text: text, event: sent})
	}
	return changes
}

// controllerChanges lists the controller's decisions and state transitions, and the work of its queue if
// the step shows that.
func (s *scope) controllerChanges() []Change {
	if s.hides("controller") {
		return nil
	}
	work := newTally(s.text)
	for _, event := range s.events() {
		work.addTransition(event)
		switch e := event.Data.(type) {
		case events.EventQueued, events.EventStarted:
			if event.Process() == s.host && slices.Contains(s.parts, "event-queue") {
				key := pick(events.Is[events.EventQueued](e), "change.queues", "change.processes")
				work.add(event, key, "", "name", event.Entity)
			}
		case events.ControllerElected:
			work.add(event, "change.elected", "", "broker", e.Controller, "epoch", e.Epoch)
		case events.ResignationStarted:
			if e.Epoch > 0 {
				work.add(event, "change.resigns", "")
			}
		case events.BrokersChanged:
			work.addBrokerChanges(event, e)
		case events.FirstLeaderChosen:
			work.add(event, "change.chooses", event.Entity, "broker", e.Leader)
		case events.LeaderChosen:
			work.add(event, "change.chooses", event.Entity, "broker", e.Leader)
		case events.UncleanLeaderChosen:
			work.add(event, "change.choosesUnclean", event.Entity, "broker", e.Leader)
		case events.PartitionStateChangeFailed:
			if e.Strategy != "" {
				work.add(event, "change.noLeader", event.Entity)
			}
		}
	}
	return work.changes(func(event *trace.Event) string { return s.actor("controller:"+event.Process(), event.Index) })
}

// nodeFact is a value that a frame shows in a broker or client.
type nodeFact struct {
	node, title, text string
	isStatus          bool
}

// nodeChanges lists what differs in the brokers and clients at the end of the scene, each where it last changes.
func (s *scope) nodeChanges(scene Scene) (changes []Change) {
	opening := s.nodeFacts(scene.Start)
	current, changedAt := opening, map[nodeFact]int{}
	for _, stage := range scene.Stages {
		previous := current
		current = s.nodeFacts(stage.Frame)
		for _, fact := range keep(current, func(fact nodeFact) bool { return !slices.Contains(previous, fact) }) {
			// A stage may show a crash together with its first consequences.
			startOrStop := s.lifecycle[fact.node].latest(stage.Last).Index
			changedAt[fact] = pick(fact.isStatus && startOrStop >= stage.First, startOrStop, stage.Last)
		}
	}
	for _, fact := range keep(current, func(fact nodeFact) bool { return !slices.Contains(opening, fact) }) {
		changes = append(changes, Change{Actor: fact.title, Text: withCommas(fact.text), event: changedAt[fact]})
	}
	return changes
}

func (s *scope) nodeFacts(frame Frame) (facts []nodeFact) {
	for _, node := range frame.Nodes {
		_, name, _ := strings.Cut(node.ID, ":")
		facts = append(facts, nodeFact{name, node.Title, cmp.Or(node.Status, s.format("status.running")), true})
		if node.State == "down" {
			continue
		}
		for _, item := range slices.Concat(node.Replicas, node.Fields) {
			text := s.format("labeled", "label", item.Label, "value", item.Value)
			facts = append(facts, nodeFact{name, node.Title, text, false})
		}
	}
	return facts
}

// producerChanges lists what the scene has changed for the producers.
func (s *scope) producerChanges(scene Scene) (changes []Change) {
	for i, after := range scene.Still().Producers {
		before := scene.Start.Producers[i]
		if after.Status != before.Status || after.Counts != before.Counts {
			text := joinNonEmpty(separator, after.Status, pick(after.Counts != before.Counts, after.Counts, ""))
			changes = append(changes, Change{Actor: s.format("title.producer"), Text: withCommas(text)})
		}
	}
	return changes
}

func withCommas(value string) string { return strings.ReplaceAll(value, separator, ", ") }
