package exercise

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file reads the controller's moves from a trace. A move always offers every state or every
// broker, so its form says nothing about the answer.

// move is a decision of the controller, written as "KIND SUBJECT [DETAIL]".
type move struct{ kind, subject, detail string }

var moveAPIs = []string{"LeaderAndIsr", "UpdateMetadata", "StopReplica"}

var moveSyntax = regexp.MustCompile(`^((partition|leader|isr|leader-epoch) [\w.-]+-\d+|replica [\w.-]+-\d+ \d+|` +
	`request (` + strings.Join(moveAPIs, "|") + `)( [\w.-]+-\d+)?)$`)

func validateMove(text string) error {
	if !moveSyntax.MatchString(text) {
		return fmt.Errorf("invalid move %q; want partition T-P, replica T-P BROKER, leader T-P, isr T-P, "+
			"leader-epoch T-P or request LeaderAndIsr|UpdateMetadata|StopReplica [T-P]", text)
	}
	return nil
}

func parseMove(text string) move {
	kind, rest, _ := strings.Cut(text, " ")
	subject, detail, _ := strings.Cut(rest, " ")
	return move{kind, subject, detail}
}

func (r *run) solveMove(key *answerKey) error {
	brokers := state.Brokers.Names(r.query.State(r.to))
	controller, event := r.handover()
	cache := state.Context(controller)
	switch m := key.move; m.kind {
	case "partition":
		key.options = transform(kafka.PartitionStates(), kafka.PartitionState.String)
		key.start = stateName(r.query.State(event), cache.PartitionStates(), m.subject, kafka.NonExistentPartition)
		r.solveTransitions(m.subject, key)
	case "replica":
		key.options = transform(kafka.ReplicaStates(), kafka.ReplicaState.String)
		replica := kafka.ReplicaName(m.subject, m.detail)
		key.start = stateName(r.query.State(event), cache.ReplicaStates(), replica, kafka.NonExistentReplica)
		r.solveTransitions(replica, key)
	case "request":
		key.control, key.options = multiControl, brokers
		r.solveRecipients(m.subject, m.detail, key)
	case "leader":
		key.control, key.options = choiceControl, slices.Concat(brokers, []string{"-1"})
		return r.solvePartitionState("leader", key)
	case "isr":
		key.control, key.options = multiControl, brokers
		return r.solvePartitionState("isr", key)
	default:
		key.control = textControl
		return r.solvePartitionState("leader_epoch", key)
	}
	return nil
}

// stateName returns the state that the controller has for a partition or replica, or else absent.
func stateName[S fmt.Stringer](doc *trace.Document, states state.Map[state.Leaf[S]], name string, absent S) string {
	if !states.Has(doc, name) {
		return absent.String()
	}
	return states.At(name).Get(doc).String()
}

// solveTransitions finds the states that a partition or replica enters. Kafka often re-enters the
// current state, which a student could not be expected to predict, so that does not count.
func (r *run) solveTransitions(entity string, key *answerKey) {
	var states []string
	for _, event := range r.events() {
		if from, to := events.Transition(event.Data); from != to && event.Entity == entity {
			states = append(states, to)
			key.event = min(key.event, event.Index)
		}
	}
	key.control, key.want = sequenceControl, joinAnswer(states)
}

// missingTransition returns the first move in an answer that its state machine does not allow.
func (k *answerKey) missingTransition(answer string) (from, to string, found bool) {
	path := append([]string{k.start}, strings.Split(answer, ",")...)
	for n := range len(path) - 1 {
		i, j := slices.Index(k.options, path[n]), slices.Index(k.options, path[n+1])
		if i < 0 || j < 0 {
			break
		}
		if k.move.kind == "partition" && !kafka.PartitionStates()[i].CanBecome(kafka.PartitionStates()[j]) ||
			k.move.kind == "replica" && !kafka.ReplicaStates()[i].CanBecome(kafka.ReplicaStates()[j]) {
			return path[n], path[n+1], true
		}
	}
	return "", "", false
}

// solveRecipients finds the brokers that are sent a request, optionally about a given partition.
func (r *run) solveRecipients(request, partition string, key *answerKey) {
	batched := state.Batch(state.Any, state.Any).Request(state.Any, state.Any)
	flushesPartition := func(diff trace.Diff) bool {
		return batched.Matches(diff.Path) && slices.Contains(state.Names(batched.Decode(diff.Before)...), partition)
	}
	recipients := map[string]bool{}
	for _, event := range r.events() {
		if queued, ok := event.Data.(events.RequestQueued); ok && queued.API == request &&
			(partition == "" || slices.ContainsFunc(event.Diff, flushesPartition)) {
			recipients[queued.Broker.String()] = true
			key.event = min(key.event, event.Index)
		}
	}
	key.want = joinAnswer(slices.Sorted(maps.Keys(recipients)))
}

// solvePartitionState finds the final value of a field in the partition's state znode.
func (r *run) solvePartitionState(field string, key *answerKey) error {
	znode := view.StateZnode(key.move.subject)
	r.solveValue(trace.PathText(append(state.Znode(znode).Data().Path, field)), key)
	if key.want == none {
		return fmt.Errorf("%s does not exist at the end", znode)
	}
	key.want = key.normalize(key.want)
	return nil
}
