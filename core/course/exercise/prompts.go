package exercise

import (
	"cmp"
	"slices"
	"strconv"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file prepares the picture in which a student makes the controller's moves. It shows the moment at which the
// controller takes its next event: ZooKeeper and the brokers have the news, and the cache does not.

// moveScreen returns that picture, with the prompts for the moves among the results. It returns nil if there are none.
func (r *run) moveScreen(results []Result, w wording) *MoveScreen {
	var keys []*answerKey
	for _, result := range results {
		if result.key != nil && result.key.move.kind != "" {
			keys = append(keys, result.key)
		}
	}
	if len(keys) == 0 {
		return nil
	}
	broker, event := r.handover()
	s := &MoveScreen{Event: event, Show: r.showForMoves()}
	show := s.Show
	show.OpenBroker, show.Hide, show.Rows = broker, []string{"producer"}, nil
	if !slices.ContainsFunc(keys, func(key *answerKey) bool { return key.move.kind == "leader-epoch" }) {
		show.Hide = append(show.Hide, "leader-epoch")
	}
	// The builder never sees what follows, so the picture cannot contain an answer.
	past := *r.trace
	past.Events = past.Events[:event+1]
	s.Scene = diagram.NewBuilder(&past, w.catalog).Scene(event, event, show)

	// The prompts follow the parts of the controller, whatever the event, so their order gives nothing away.
	slices.SortStableFunc(keys, func(a, b *answerKey) int {
		return cmp.Compare(slices.Index(moveKinds, a.move.kind), slices.Index(moveKinds, b.move.kind))
	})
	doc := r.query.State(event)
	for _, key := range keys {
		prompt := w.prompt(key, doc, s.Scene.Start.Inside)
		if i := slices.IndexFunc(s.Prompts, func(p Prompt) bool { return p.Title == prompt.Title }); i >= 0 {
			s.Prompts[i].Moves = append(s.Prompts[i].Moves, prompt.Moves...)
		} else {
			s.Prompts = append(s.Prompts, prompt)
		}
	}
	return s
}

var moveKinds = []string{"partition", "leader", "isr", "leader-epoch", "replica", "request"}

// handover returns the broker whose controller the student plays, and the trace event at which it starts to process
// its first event in Then. If a controller is at work before that, it returns the start of Then instead.
//
// The periodic check of the leaders' balance falls into any long wait, so it counts only if it changes something.
func (r *run) handover() (broker string, event int) {
	broker = cmp.Or(
		view.PrimaryController(r.query.State(r.from)), view.PrimaryController(r.query.State(r.to)), "0")
	event = r.from
	for _, e := range r.events() {
		if started, ok := e.Data.(events.EventStarted); ok && e.Process() == broker {
			event = e.Index
			if started.Event != "AutoPreferredReplicaLeaderElection" {
				return broker, event
			}
		}
		if events.Is[events.EventFinished](e.Data) && e.Process() == broker {
			event = r.from
		}
		_, entered := events.Transition(e.Data)
		if queued, ok := e.Data.(events.RequestQueued); entered != "" || ok && slices.Contains(moveAPIs, queued.API) {
			break
		}
	}
	return broker, event
}

// showForMoves returns the author's Show with the controller open, and with the partitions that the moves are about:
// their tokens, their assignments and the state znodes to write.
func (r *run) showForMoves() diagram.Show {
	var show diagram.Show
	if r.Show != nil {
		show = *r.Show
	}
	show.Controller = slices.Concat(show.Controller, []string{diagram.AllParts})
	for _, m := range transform(r.Moves, parseMove) {
		if m.kind != "request" {
			topic, _ := kafka.SplitPartition(m.subject)
			show.Partitions = slices.Concat(show.Partitions, []string{topic})
			show.Znodes = slices.Concat(show.Znodes, []string{zkdata.TopicPath(topic), view.StateZnode(m.subject)})
		}
	}
	return show
}

// prompt returns the prompt for a single move, given the state and the controller in the picture.
func (w wording) prompt(key *answerKey, doc *trace.Document, inside *diagram.Inside) Prompt {
	m := key.move
	say := func(name string) string {
		return w.catalog.Format("exercise.prompt."+name, "subject", m.subject, "detail", m.detail)
	}
	kind, part := m.kind, diagram.PartitionStates
	move := Move{ID: key.id, Unchanged: none}
	var p Prompt
	switch m.kind {
	case "partition":
		p.Machine = diagram.NewPartitionMachine(w.catalog)
		token := diagram.Token{ID: m.subject, Label: m.subject, State: kafka.NonExistentPartition.String()}
		p.Machine.Tokens = []diagram.Token{drawnToken(inside, part, token)}
	case "replica":
		part, p.Machine = diagram.ReplicaStates, diagram.NewReplicaMachine(w.catalog)
		token := diagram.Token{
			ID: kafka.ReplicaName(m.subject, m.detail), Mark: m.detail, State: kafka.NonExistentReplica.String(),
			Label: w.catalog.Format("panel.broker.token", "broker", m.detail),
		}
		p.Machine.Tokens = []diagram.Token{drawnToken(inside, part, token)}
	case "request":
		part, move.Request, move.Label = diagram.RequestQueues, m.subject, m.subject
		if m.detail != "" {
			move.Label = say("request.about")
		}
	default:
		// Either machine may write. Naming the one that does would tell whether there is an election.
		kind, p.Znode = "write", diagram.ZnodePrefix+view.StateZnode(m.subject)
		move.Label, move.Unchanged = say("write."+m.kind), storedValue(doc, m)
	}
	p.Part, p.Title, p.Question, p.Moves = diagram.PartPrefix+part, say(kind), say(kind+".question"), []Move{move}
	return p
}

// drawnToken returns the token that a part of the controller has in place of absent, or else absent.
func drawnToken(inside *diagram.Inside, part string, absent diagram.Token) diagram.Token {
	for _, token := range inside.Parts[slices.Index(diagram.Parts(), part)].Machine.Tokens {
		if token.ID == absent.ID || token.Mark != "" && token.Mark == absent.Mark {
			return token
		}
	}
	return absent
}

// storedValue returns the answer that leaves a field of a state znode as it is.
func storedValue(doc *trace.Document, m move) string {
	stored, exists := view.StoredState(doc, m.subject)
	switch {
	case m.kind == "isr":
		return joinAnswer(transform(slices.Sorted(slices.Values(stored.ISR)), kafka.BrokerID.String))
	case !exists:
		return kafka.NoLeader.String() // and no leader epoch is -1 too
	case m.kind == "leader":
		return stored.Leader.String()
	}
	return strconv.Itoa(int(stored.LeaderEpoch))
}
