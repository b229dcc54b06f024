package diagram

// This file draws the open controller's two state machines, whose states and edges come from machine.go.
// Each selected partition or replica is a token in the state that the controller's cache has for it. A move
// is an event that changes such a state. The scene's moves so far are drawn as transitions, with a reason.

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// hasToken reports whether the machines show a partition and its replicas.
func (s *selection) hasToken(partition string) bool {
	_, found := slices.BinarySearchFunc(s.partitions, partition, compareNumbered)
	return found
}

// partitionMove returns the state that an event puts a shown partition in, or "".
func (s *selection) partitionMove(event *trace.Event) string {
	if e, ok := event.Data.(events.PartitionStateChanged); ok && s.hasToken(event.Entity) {
		return e.To.String()
	}
	return ""
}

// replicaMove is like partitionMove for a replica.
func (s *selection) replicaMove(event *trace.Event) string {
	partition, _ := kafka.SplitReplica(event.Entity)
	if e, ok := event.Data.(events.ReplicaStateChanged); ok && s.hasToken(partition) {
		return e.To.String()
	}
	return ""
}

func (s *selection) partitionChange(event *trace.Event) string {
	if s.isElection(event) || events.Is[events.PartitionStatesInitialized](event.Data) {
		return event.Name()
	}
	return s.partitionMove(event)
}

func (s *selection) replicaChange(event *trace.Event) string {
	return pick(events.Is[events.ReplicaStatesInitialized](event.Data), event.Name(), s.replicaMove(event))
}

func (s *snapshot) partitionTokens() (tokens []Token) {
	for _, partition := range s.partitions {
		current := cachedState(s, state.Context(s.openBroker).PartitionStates(), partition, kafka.NonExistentPartition)
		tokens = append(tokens, Token{ID: partition, Label: partition, State: current})
	}
	return tokens
}

func (s *snapshot) fillPartitions(part *Part) {
	m := NewPartitionMachine(s.text)
	m.Tokens, m.Failure = s.partitionTokens(), s.failedElection()
	s.addTransitions(m, s.partitionMove, func(partition string) string { return partition })
	s.fitToRun(m, s.partitionMove)
	part.Machine, part.Table = m, s.past.election
}

// failedEdge returns the transition that an event reports an election to have failed to make, if it does.
func failedEdge(event *trace.Event) (from, to string) {
	switch e := event.Data.(type) {
	case events.NoLiveReplica:
		return e.From.String(), e.To.String()
	case events.PartitionStateChangeFailed:
		if e.Strategy != "" {
			return e.From.String(), e.To.String()
		}
	}
	return "", ""
}

// failedElection returns Machine.Failure.
func (s *snapshot) failedElection() *Transition {
	movedOn := map[string]bool{}
	for _, event := range slices.Backward(keep(s.eventsSoFar(), s.isInOpenBroker)) {
		if from, to := failedEdge(event); from != "" && s.hasToken(event.Entity) && !movedOn[event.Entity] {
			rule, _ := electionResult(event)
			key := "panel.failed" + pick(s.text.Has("panel.failed."+rule), "."+rule, "")
			return &Transition{From: from, To: to, Cause: s.text.Format(key), Tokens: []string{event.Entity}}
		}
		movedOn[event.Entity] = movedOn[event.Entity] || s.partitionMove(event) != ""
	}
	return nil
}

// addEdgeUse indexes an event if it is a move or a failed election.
func (x *indexer) addEdgeUse(event *trace.Event) {
	if from, to := failedEdge(event); from != "" && x.edgeUses[EdgeID(from, to)] == nil {
		x.edgeUses[EdgeID(from, to)] = eventLog{}
	}
	if from, to := events.Transition(event.Data); from != "" {
		edge, taken := EdgeID(from, to), x.taken[event.Process()].latest(event.Index)
		if x.edgeUses[edge].latest(event.Index).Index <= taken.Index {
			x.edgeUses[edge] = append(x.edgeUses[edge], event)
		}
	}
}

// fitToRun leaves out what the run does not need of a machine, and adds the title and the labels of earlier steps.
func (s *snapshot) fitToRun(m *Machine, move func(*trace.Event) string) {
	m.Title = s.text.Format("panel."+m.Kind+".title", "count", max(1, len(s.partitions)))
	isForDeletion := func(edge string) bool { return strings.Contains(edge, "Deletion") }
	hasBegunDeleting := slices.ContainsFunc(m.Edges, func(edge string) bool {
		return isForDeletion(edge) && len(s.edgeUses[edge].upTo(s.to)) > 0
	})
	isEarly := func(edge string) bool { return s.hasDetail(EarlierCauses) && isForDeletion(edge) && !hasBegunDeleting }
	m.Partial = !s.show.Unfolded &&
		slices.ContainsFunc(m.Edges, func(edge string) bool { return s.edgeUses[edge] != nil && isEarly(edge) })
	m.reduce(func(edge string) bool {
		short := StateLabel(edge)
		isBasic := short == "Online>Offline" || short == "Offline>Online"
		return s.show.Unfolded || isBasic || s.edgeUses[edge] != nil && !isEarly(edge)
	})
	m.Labels = maps.Clone(s.past.edgeLabels)
	maps.DeleteFunc(m.Labels, func(edge string, _ []string) bool { return !slices.Contains(m.Edges, edge) })
	s.unlistStillTokens(m, move)
}

// EarlierCauses is the entry of Show.Details that builds up the machines: an arrow keeps its label once it has
// been used, and the states for deletion appear only then.
const EarlierCauses = "earlier-causes"

// edgeLabels returns Machine.Labels for both machines: the last two causes of each edge before the scene.
func (d *drawer) edgeLabels() map[string][]string {
	const window = 4 // moves for each edge, so that a long run costs no more than a short one
	labels := map[string][]string{}
	for _, edge := range slices.Sorted(maps.Keys(d.edgeUses)) {
		moves := d.edgeUses[edge].upTo(d.from)
		for _, move := range slices.Backward(moves[max(0, len(moves)-window):]) {
			switch cause, known := d.builder.causeOf(move), labels[edge]; {
			case cause == "":
			case known == nil:
				labels[edge] = []string{cause}
			case len(known) == 1 && known[0] != cause:
				labels[edge] = []string{d.text.Format("panel.causes", "first", cause, "second", known[0]), known[0]}
			}
		}
	}
	return labels
}

// causeOf returns the reason for a move. It remembers them, because going back to an old state takes long.
func (b *Builder) causeOf(move *trace.Event) string {
	if _, isKnown := b.moveCauses[move.Index]; !isKnown {
		s := &selection{index: b.index, wording: b.wording, openBroker: move.Process()}
		b.moveCauses[move.Index] = b.snapshot(s, move.Index, past{}).reasonForMove()
	}
	return b.moveCauses[move.Index]
}

// replicaTokenID shortens the name of a replica to its broker, if only one partition is shown.
func (s *selection) replicaTokenID(replica string) string {
	_, broker := kafka.SplitReplica(replica)
	return pick(len(s.partitions) == 1, broker, replica)
}

// replicaTokens returns the replicas of the shown partitions, including any that the scene has deleted. They
// have no labels yet, because a large cluster needs few of those.
func (s *snapshot) replicaTokens() (tokens []Token) {
	cache := state.Context(s.openBroker)
	states := cache.ReplicaStates()
	// A reassignment drops a replica from the cached assignment before it stops it.
	replicas := states.Names(s.doc)
	for _, event := range s.eventsSoFar() {
		if s.replicaMove(event) != "" {
			replicas = append(replicas, event.Entity)
		}
	}
	tracked := map[string][]string{} // brokers, by partition
	for _, replica := range replicas {
		partition, broker := kafka.SplitReplica(replica)
		tracked[partition] = append(tracked[partition], broker)
	}
	for _, partition := range s.partitions {
		brokers := append(plainAll(cache.Assignment(partition).Get(s.doc).Replicas), tracked[partition]...)
		slices.SortFunc(brokers, compareNumbered)
		for _, broker := range slices.Compact(brokers) {
			replica := kafka.ReplicaName(partition, broker)
			current := cachedState(s, states, replica, kafka.NonExistentReplica)
			tokens = append(tokens, Token{ID: s.replicaTokenID(replica), State: current})
		}
	}
	return tokens
}

func (s *selection) replicaLabel(tokenID string) string {
	if len(s.partitions) == 1 {
		return s.text.Format("panel.replica.mark", "broker", tokenID)
	}
	partition, broker := kafka.SplitReplica(tokenID)
	return s.text.Format("panel.replica.token", "partition", partition, "broker", broker)
}

func (s *snapshot) fillReplicas(part *Part) {
	m := NewReplicaMachine(s.text)
	m.Tokens = s.replicaTokens()
	s.addTransitions(m, s.replicaMove, s.replicaTokenID)
	s.fitToRun(m, s.replicaMove)
	for i, token := range m.Tokens {
		m.Tokens[i].Label = s.replicaLabel(token.ID)
		if len(s.partitions) == 1 {
			m.Tokens[i].Mark = token.ID
		}
	}
	part.Machine = m
}

// maxListedTokens is the most tokens that a machine can draw by name.
const maxListedTokens = 12

// unlistStillTokens replaces the tokens that do not move in the scene with their number, if m has many.
func (s *selection) unlistStillTokens(m *Machine, move func(*trace.Event) string) {
	if len(m.Tokens) <= maxListedTokens || len(s.partitions) == 1 {
		return
	}
	moves, still := map[string]bool{}, map[string]int{}
	for _, event := range s.events() {
		if move(event) != "" {
			moves[event.Entity] = true
		}
	}
	m.Tokens = keep(m.Tokens, func(token Token) bool {
		if !moves[token.ID] {
			still[token.State]++
		}
		return moves[token.ID]
	})
	for i, state := range m.States {
		m.States[i].Unlisted = still[state.ID]
	}
}

// cachedState returns a state from the controller cache, where no entry means the initial state.
// States live only in that cache, so there are none until a new controller has derived them.
func cachedState[S fmt.Stringer](s *snapshot, states state.Map[state.Leaf[S]], name string, initial S) string {
	if current, ok := states.At(name).Lookup(s.doc); ok {
		return current.String()
	}
	taken := s.processingAt(s.openBroker, s.event)
	isFailingOver := taken != nil && transitionTriggers[taken.Entity] == "failover"
	if !states.Exists(s.doc) && (isFailingOver || !view.ClaimsControl(s.doc, s.openBroker)) {
		return ""
	}
	return initial.String()
}

// addTransitions adds the scene's transitions of one of the controller's state machines to m.
func (s *snapshot) addTransitions(m *Machine, move func(*trace.Event) string, tokenID func(entity string) string) {
	for _, event := range s.eventsSoFar() {
		if event.Process() == s.openBroker && move(event) != "" {
			from, to := events.Transition(event.Data)
			m.addTransition(tokenID(event.Entity), from, to, s.past.moveReasons[event.Index])
		}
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

// isShownMove reports whether an event moves a token in a machine that has contents.
func (s *selection) isShownMove(event *trace.Event) bool {
	return event.Process() == s.openBroker &&
		(slices.Contains(s.filledParts, PartitionStates) && s.partitionMove(event) != "" ||
			slices.Contains(s.filledParts, ReplicaStates) && s.replicaMove(event) != "")
}

// reasonForMove explains the transition that the snapshot's own event reports. It takes the first reason
// that the catalog has for the edge, or else for the new state. Failing that, only a move that always has the same
// cause gets one, and any other gets "".
func (s *snapshot) reasonForMove() string {
	move := s.trace.Events[s.event]
	from, to := events.Transition(move.Data)
	onEdge, inState := "panel.cause."+EdgeID(from, to), "panel.cause."+to
	var keys []string
	for _, reason := range s.possibleReasons(move) {
		keys = append(keys, onEdge+"."+reason, inState+"."+reason)
	}
	for _, key := range append(keys, onEdge, inState) {
		if s.text.Has(key) {
			return s.text.Format(key)
		}
	}
	return ""
}

// possibleReasons returns the circumstances of a move, the most telling first. Each concerns the partition or
// replica itself, because one controller event can move many for different reasons.
func (s *snapshot) possibleReasons(move *trace.Event) []string {
	cache := state.Context(s.openBroker)
	from, to := events.Transition(move.Data)
	partition, broker := kafka.SplitReplica(move.Entity)
	topic, _ := kafka.SplitPartition(partition)
	trigger := ""
	if taken := s.processingAt(s.openBroker, move.Index); taken != nil {
		trigger = transitionTriggers[taken.Entity]
	}
	if dropped := s.whyDropped(move); dropped != nil {
		return dropped
	}
	if trigger == "failover" && from == kafka.ReplicaDeletionIneligible.String() {
		return []string{trigger} // ReplicaStateMachine.startup makes this move, with or without a deletion
	}
	changes, _ := s.inSameEvent(s.brokerChanges[s.openBroker], move).(events.BrokersChanged)
	changed := plainAll(slices.Concat(changes.New, changes.Dead, changes.Bounced))
	switch {
	case broker == "":
		broker = cache.Leadership(partition).Get(s.doc).Leader.String()
		trigger = s.whyLeaderIsOffline(partition, broker)
	case trigger == "broker" && !slices.Contains(changed, broker):
		trigger = "reassignment" // another broker's start has completed it
	}
	hasDied := trigger == "broker" && !s.isUp(broker) && state.Broker(broker).Crashed().Get(s.doc)
	return []string{
		// Many kinds of event resume a deletion, so only the cache can tell that this is one.
		pick(cache.TopicsToBeDeleted().Has(s.doc, topic), "deletion", ""),
		pick(from == to, "again", ""),
		pick(s.hasBounced(broker, move), "bounce", ""),
		pick(hasDied, "died", ""),
		trigger,
	}
}

// whyDropped returns the reasons for the move of a replica that a reassignment has just unassigned, or nil.
func (s *snapshot) whyDropped(move *trace.Event) []string {
	partition, broker := kafka.SplitReplica(move.Entity)
	drops := func(a state.Assignment) bool { return broker != "" && !slices.Contains(plainAll(a.Replicas), broker) }
	switch e := s.inSameEvent(s.reassignments[partition], move).(type) {
	case events.TargetAssignmentCached:
		if drops(e.Assignment) {
			return []string{"reassignment"}
		}
	case events.ReassignmentAccepted: // it cancels or replaces the reassignment that was adding the replica
		if drops(e.Assignment) {
			return []string{"interruption", "reassignment"}
		}
	}
	return nil
}

// whyLeaderIsOffline returns the check of ControllerContext.isReplicaOnline that a partition's leader fails. After
// any failure, the controller takes all such partitions offline, so its event says nothing about this one.
func (s *snapshot) whyLeaderIsOffline(partition, leader string) string {
	switch cache := state.Context(s.openBroker); {
	case leader == kafka.NoLeader.String():
		return ""
	case !cache.LiveBrokerEpochs().Has(s.doc, leader):
		return "broker"
	case cache.ReplicasOnOfflineDirs().At(leader).Has(s.doc, partition):
		return "disk"
	default:
		return pick(cache.ShuttingDownBrokerIDs().Has(s.doc, leader), "shutdown", "")
	}
}

// hasBounced reports whether a transition belongs to a BrokerChange event that has found a broker to have bounced.
func (s *selection) hasBounced(broker string, move *trace.Event) bool {
	changes, _ := s.inSameEvent(s.brokerChanges[s.openBroker], move).(events.BrokersChanged)
	return slices.Contains(plainAll(changes.Bounced), broker)
}

// inSameEvent returns the latest entry of a log before a move, if one controller event has led to both.
func (s *selection) inSameEvent(log eventLog, move *trace.Event) events.Event {
	taken, latest := s.processingAt(s.openBroker, move.Index), log.latest(move.Index)
	if taken == nil || latest.Index <= taken.Index || latest.Thread != move.Thread {
		return nil
	}
	return latest.Data
}
