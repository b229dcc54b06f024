package diagram

// This file lists what happens in a scene in a few lines, for a terminal, which cannot show the picture.

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Change is something that ZooKeeper, a controller, a broker or a client does, or a fact about it. Its text is
// translated.
type Change struct {
	Actor  string     // such as "ZooKeeper" or "Broker 1"
	Text   string     // such as "writes /controller_epoch"
	Table  [][]string // the candidates of an election, below a row of headings; may be nil
	Detail string     // such as "1 → 2"; may be empty
	Time   string     // such as "2 s", in a scene of the time view; may be empty
	event  int
}

// Changes lists what the scene with the same arguments shows, and leaves out what that leaves out: in order, its
// ZooKeeper calls, watches, messages, the controller's work and the brokers' reactions, and then the results.
// On a fixed axis, it leaves out the bars and arrows that remain from earlier scenes.
func (b *Builder) Changes(from, to int, show Show) []Change {
	s := b.selection(from, to, show)
	scene, draft := b.animate(s, false)
	var changes []Change
	if !s.hides("zookeeper") {
		changes = slices.Concat(b.callChanges(s), b.watchChanges(s), b.writeChanges(s, s.shownWrites()))
	}
	if show.HasFixedAxis() {
		changes = slices.Concat(changes, b.controllerChanges(s), b.messageChanges(s, scene), s.producerChanges(scene))
		return b.timedChanges(s, changes)
	}
	changes = slices.Concat(changes, b.electionChanges(s), b.controllerChanges(s), b.nodeChanges(draft),
		b.messageChanges(s, scene))
	sortChanges(changes)
	if s.hasRow(notificationsRow) {
		isNews := func(fact Change) bool {
			return !slices.ContainsFunc(changes, func(c Change) bool {
				return c.Actor == fact.Actor && c.Text == fact.Text
			})
		}
		changes = append(changes, keep(s.notificationFacts(b.animateTime(s, false).Still().Time), isNews)...)
	}
	return slices.Concat(changes, b.subjectFacts(s, scene), s.recordChanges(scene), s.producerChanges(scene))
}

func sortChanges(changes []Change) {
	slices.SortStableFunc(changes, func(a, b Change) int { return cmp.Compare(a.event, b.event) })
}

// actor names the process or controller with an ID at an event. Every broker has a controller thread, but
// only an active one is called the controller, and it needs a number only while there are two.
func (b *Builder) actor(id string, event int) string {
	kind, name, _ := strings.Cut(id, ":")
	switch controllers := view.Controllers(b.stateAt(event)); {
	case kind != "controller":
		return b.title(id)
	case !slices.Contains(controllers, name):
		return b.title(processID(name))
	case len(controllers) > 1:
		return b.text.Format("change.controllerOn", "name", name)
	}
	return b.text.Format("change.controller")
}

// messageChanges lists the scene's Kafka requests and responses.
func (b *Builder) messageChanges(s *selection, scene Scene) (changes []Change) {
	for _, m := range scene.Messages {
		if m.From == ZooKeeperID || m.To[0] == ZooKeeperID {
			continue
		}
		sent := max(m.Trips[0].Sent, s.from)
		var names []string
		for _, id := range append([]string{m.From}, m.To...) {
			names = append(names, pick(id == OperatorID, scene.Start.Operator, b.actor(id, sent)))
		}
		key, event := pick(m.Outcome == "lost", "change.lost", "change.message"), sent
		if slices.Contains(s.show.InFlight, m.Trips[0].Key) { // the previous scene has listed that it was sent
			if m.Outcome == "pending" {
				continue
			}
			key, event = key+".earlier", max(s.from, min(m.Trips[0].Arrives, s.to))
		}
		if key == "change.message" && m.Kind == "request" && m.Outcome == "" && b.areRecovering(m.To, s.to) {
			key += ".unread"
		}
		to := strings.Join(names[1:], ", ")
		text := s.text.Format(key, "from", names[0], "to", to, "text", m.Text)
		if key == "change.message.earlier" {
			for _, receiver := range names[1:] {
				changes = append(changes, Change{Actor: receiver, Text: text, event: event})
			}
		} else {
			changes = append(changes, Change{Actor: names[0], Text: text, event: event})
		}
	}
	return changes
}

// areRecovering reports whether some nodes are all brokers whose port is open after an event, but which do not yet
// process requests.
func (b *Builder) areRecovering(ids []string, event int) bool {
	return !slices.ContainsFunc(ids, func(id string) bool {
		_, name, _ := strings.Cut(id, ":")
		return !isBrokerID(name) || server.State(state.Broker(name).State().Get(b.stateAt(event))) != server.Recovery
	})
}

// controllerChanges lists the controller's decisions, and the work of the parts that the scene follows.
func (b *Builder) controllerChanges(s *selection) []Change {
	if s.hides("controller") {
		return nil
	}
	work := newTally(s.text)
	for _, event := range s.events() {
		follows := func(part string) bool { return s.isInOpenBroker(event) && slices.Contains(s.followedParts, part) }
		if (follows(PartitionStates) || follows(ReplicaStates)) && s.isShownMove(event) {
			work.addTransition(event, s.text.Format("panel.because", "cause", b.causeOf(event)))
		}
		switch rule, leader := s.shownElection(event); {
		case rule == "":
		case leader == kafka.NoLeader:
			work.add(event, "change.noLeader", event.Entity)
		default:
			isUnclean := events.Is[events.UncleanLeaderChosen](event.Data)
			work.add(event, pick(isUnclean, "change.choosesUnclean", "change.chooses"), event.Entity, "broker", leader)
		}
		switch e := event.Data.(type) {
		case events.EventQueued, events.EventStarted:
			if follows(EventQueue) && s.queueChange(event) != "" {
				key := pick(events.Is[events.EventQueued](e), "change.queues", "change.processes")
				work.add(event, key, "", "name", event.Entity)
			}
		case events.EventPreempted:
			if follows(EventQueue) && s.queueChange(event) != "" {
				work.add(event, "change.drops", "", "name", event.Entity)
			}
		case events.ReassignmentChecked:
			if s.inFocus[event.Entity] && !e.Complete && s.isResumption(event) {
				work.add(event, "change.resumesMove", event.Entity)
			}
		case events.ControllerElected:
			work.add(event, "change.elected", "", "broker", e.Controller, "epoch", e.Epoch)
		case events.ResignationStarted:
			if e.Epoch > 0 {
				work.add(event, "change.resigns", "")
			}
		case events.BrokersChanged:
			if s.isControllerOpen() || s.isShown(zkdata.BrokerIDsPath) || len(s.rowsOf(cachedBrokerRow)) > 0 ||
				slices.ContainsFunc(s.show.Controller, isCacheField) {
				work.addBrokerChanges(event, e)
			}
		}
	}
	return work.changes(func(event *trace.Event) string {
		if events.Is[events.ResignationStarted](event.Data) { // the sentence names the role
			return b.title(processID(event.Process()))
		}
		return b.actor(ControllerPrefix+event.Process(), event.Index)
	})
}

// isResumption reports whether the controller checks a reassignment as part of its failover.
func (s *selection) isResumption(check *trace.Event) bool {
	for _, event := range slices.Backward(s.trace.Events[:check.Index]) {
		switch event.Data.(type) {
		case events.EventStarted, events.ControllerElected:
			if event.Thread == check.Thread {
				return events.Is[events.ControllerElected](event.Data)
			}
		}
	}
	return false
}

// shownElection is like electionResult, but ignores the partitions that the scene does not show.
func (s *selection) shownElection(event *trace.Event) (rule string, leader kafka.BrokerID) {
	rule, leader = electionResult(event)
	return pick(s.hasToken(event.Entity) && !s.hides("controller"), rule, ""), leader
}

// listedElections returns the elections of the scene or, if there are many, the first.
func (s *selection) listedElections() []*trace.Event {
	elections := keep(s.events(), func(event *trace.Event) bool {
		rule, _ := s.shownElection(event)
		return rule != ""
	})
	return elections[:pick(len(elections) > maxSubjects, 1, len(elections))]
}

// electionChanges lists the candidates of the elections.
func (b *Builder) electionChanges(s *selection) (changes []Change) {
	for _, event := range s.listedElections() {
		table := b.snapshot(s, event.Index, past{}).election()
		rows := [][]string{append(slices.Clone(table.Rows), "")}
		for _, candidate := range table.Columns {
			row := []string{candidate.Title}
			for _, cell := range candidate.Cells {
				row = append(row, cell.Text)
			}
			rows = append(rows, append(row, candidate.Verdict))
		}
		actor := b.actor(ControllerPrefix+event.Process(), event.Index)
		changes = append(changes, Change{
			Actor: actor, Text: table.Title, Table: rows, Detail: table.Note, event: event.Index,
		})
	}
	return changes
}

// nodeChanges lists the statuses and items of brokers and clients that differ at the end of the scene.
func (b *Builder) nodeChanges(d *draft) (changes []Change) {
	for i, node := range d.frames[len(d.frames)-1].Nodes {
		add := func(text string, event int) {
			changes = append(changes, Change{Actor: node.Title, Text: withCommas(text), event: event})
		}
		// The scene that restarts a broker has said so. That it then runs is no news.
		hasSettled := node.Status == "" && d.start.Nodes[i].Status == d.format("status.restarted")
		// A broker that wakes up may go straight on to another status, which would not say so.
		if d.start.Nodes[i].State == "paused" && node.State == "up" && node.Status != "" {
			if event, resumes := d.resumeEvent(d.nodes[i]); resumes { // or else it was restarted
				add(d.text.Format("change.resumes"), event)
			}
		}
		if p := d.lastChange(node.ID); p != nil && !hasSettled {
			running := joinNonEmpty(" → ", d.start.Nodes[i].Status, d.format("status.running"))
			add(cmp.Or(node.Status, running), b.changeEvent(d, p, node.ID))
		}
		if node.State == "down" {
			continue // that its replicas are offline goes without saying
		}
		for _, item := range slices.Concat(node.Replicas, node.Fields) {
			if p := d.lastChange(item.ID); p != nil && !item.Dimmed {
				add(d.format("labeled", "label", item.Label, "value", item.Value), b.changeEvent(d, p, item.ID))
			}
		}
	}
	return changes
}

// resumeEvent returns the event of the scene at which a broker's pause ends, if there is one.
func (s *selection) resumeEvent(broker string) (index int, found bool) {
	for _, event := range s.events() {
		if e, ok := event.Data.(events.ResumeBroker); ok && plain(e.Broker) == broker {
			return event.Index, true
		}
	}
	return 0, false
}

// lastChange returns the phase in which an item takes its final value, or nil if it had that value at the start.
func (d *draft) lastChange(id string) *phase {
	final := d.frames[len(d.frames)-1].values[id].parts
	hasFinal := func(frame drawnFrame) bool { return slices.Equal(frame.values[id].parts, final) }
	if hasFinal(d.start) {
		return nil
	}
	i := len(d.frames) - 1
	for i > 0 && hasFinal(d.frames[i-1]) {
		i--
	}
	return d.phases[i]
}

// changeEvent returns the event of a phase at which an item takes its final value. The phase may also have
// the consequences, which must be listed after it.
func (b *Builder) changeEvent(d *draft, p *phase, id string) int {
	final := d.frames[len(d.frames)-1].values[id].parts
	return min(p.last, p.first+sort.Search(p.last-p.first, func(i int) bool {
		drawer, event := b.newDrawer(d.selection, d.plan), p.first+i
		drawer.past.startValues = d.start.values
		return slices.Equal(drawer.drawAt(event, d.timeAt(event)).values[id].parts, final)
	}))
}

// producerChanges lists what the scene has changed for the producers.
func (s *selection) producerChanges(scene Scene) (changes []Change) {
	for i, after := range scene.Still().Producers {
		before := scene.Start.Producers[i]
		if after.Status != before.Status || after.Counts != before.Counts {
			text := joinNonEmpty(separator, after.Status, pick(after.Counts != before.Counts, after.Counts, ""))
			change := Change{Actor: s.format("title.producer"), Text: withCommas(text), event: s.to}
			if !slices.Equal(after.Queue, before.Queue) && len(after.Queue) > 0 {
				labels := pick(after.Pending > int64(len(after.Queue)), "… ", "") + strings.Join(after.Queue, " ")
				change.Detail = s.text.Format("change.records.pending", "list", labels)
			}
			changes = append(changes, change)
		}
	}
	return changes
}

func withCommas(value string) string { return strings.ReplaceAll(value, separator, ", ") }
