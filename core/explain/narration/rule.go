package narration

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// This file defines a narration rule and the conditions that rules are written with.

// rule says how to narrate an event that deserves a step. The zero rule means that it deserves none.
type rule struct {
	// key selects the step's text; see phrases.describe.
	key string
	// variant is appended to key, if there is such a text.
	variant string
	// about holds the step's subjects. If it is nil, the subject is the event's entity.
	about []string
	// brokers, if it is not nil, holds the brokers that the text lists in place of the subjects.
	brokers []string
	// same names the placeholders whose values the facts of a step must share, because its title or text
	// states them for all. The facts also share their process, unless anyProcess is set.
	same       []string
	anyProcess bool
	// retried is set if a retry loop tells the same story again, which then gets no second step.
	retried bool
	// takesTurns is set if, in a loop of elections, each round tells the story of another broker and epoch.
	takesTurns bool
	// gathered is set if one step, in the place of the last fact, tells an episode's facts; see grouper.add.
	gathered bool
	// args holds the names and values of placeholders that the event itself does not provide.
	args []any
	// awaits selects the event with which the same thread reports that a decision has been stored.
	// The step ends there, so whatever other brokers do in the meantime is told first.
	awaits filter
	// through selects later events that the step includes unless another step has begun.
	through filter
	// note is the key of a sentence that is added to the text. With the suffix ".explanation" in the
	// catalog, it is an explanation; see phrases.describe. With ".some", it replaces the sentence if only some of
	// the step's subjects have the note.
	note string
	// recap overrides the key of the sentence that the next outcome recalls the step with.
	recap string
	// tally, if it is set, makes the steps with the same value share one recap, about their distinct subjects.
	tally string
	// controller is the broker that {theController} stands for. It defaults to the event's process.
	controller string
	// term is "old" or "new" if "the controller" would not identify that broker. It is set by ruleFor.
	term string
	// examples overrides how many events are described individually.
	examples int
	// raced is set if several processes do the same to one entity, which is then described and counted once.
	raced bool
	// show is a template for the step's diagram; see group.show.
	show diagram.Show
}

// ruleFor returns the rule for an event, given the state just after it.
func (s snapshot) ruleFor(event *trace.Event) rule {
	r, isCustom := s.customRule(event)
	if !isCustom {
		r = s.builtInRule(event)
	}
	if r.key != "" {
		r.controller = cmp.Or(r.controller, process(event))
		r.term = s.term(r.controller)
	}
	return r
}

func (s snapshot) builtInRule(event *trace.Event) rule {
	// Method values would each hold a copy of s, for every event.
	for _, find := range [...]func(snapshot, *trace.Event) rule{
		snapshot.commandRule, snapshot.sessionRule, snapshot.controllerRule, snapshot.partitionRule,
		snapshot.writeRule, snapshot.adminRule, snapshot.liveRule, snapshot.ensembleRule,
	} {
		if r := find(s, event); r.key != "" {
			return r
		}
	}
	return rule{}
}

// per returns r with more placeholders that the facts of a step must share.
func (r rule) per(placeholders ...string) rule {
	r.same = slices.Concat(r.same, placeholders)
	return r
}

// merged returns r for a step that can tell of several processes.
func (r rule) merged() rule {
	r.anyProcess = true
	return r
}

// inTurn returns r for a part of a controller's term, which the next controller may repeat.
func (r rule) inTurn() rule {
	r.takesTurns = true
	return r
}

// story returns what the facts of one step have in common.
func (r rule) story(event *trace.Event) string {
	parts := list{r.key, r.variant}
	if !r.anyProcess {
		parts = append(parts, process(event), r.term, r.controller)
	}
	if slices.Contains(r.same, "entity") {
		parts = append(parts, event.Entity)
	}
	if slices.Contains(r.same, "znode") {
		parts = append(parts, znodeOf(event))
	}
	for _, arg := range events.Args(event.Data) {
		if slices.Contains(r.same, arg.Name) {
			parts = append(parts, trace.ValueText(arg.Value))
		}
	}
	return strings.Join(parts, "\x00")
}

func (r rule) subjects(event *trace.Event) []string {
	if r.about == nil {
		return list{event.Entity}
	}
	return r.about
}

// names returns brokers, partitions or numbers as the subjects of a step.
func names[T any](subjects ...T) []string { return state.Names(subjects...) }

// process returns the broker ID or client name that an event belongs to.
func process(event *trace.Event) string {
	if client, ok := events.Client(event.Data); ok {
		return client
	}
	return event.Process()
}

// filter selects events.
type filter func(*trace.Event) bool

// is selects the events of one type.
func is[T events.Event](event *trace.Event) bool { return events.Is[T](event.Data) }

func changesFate(event *trace.Event) bool {
	return is[events.RecordsLost](event) || is[events.RecordsRestored](event)
}

func processStops(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.ProcessExited, events.SessionDisconnected, events.HeartbeatsStopped:
		return true
	}
	return false
}

func liveSetUpdate(event *trace.Event) bool {
	return is[events.LiveBrokersAdded](event) || is[events.LiveBrokersRemoved](event)
}

func configSettles(event *trace.Event) bool {
	return is[events.BrokerConfigUpdated](event) || is[events.NotificationProcessed](event)
}

func requestArrives(event *trace.Event) bool {
	return is[events.RequestDelivered](event) || is[events.ControlRequestDelivered](event)
}

func proposalArrives(event *trace.Event) bool {
	delivered, ok := event.Data.(events.RequestDelivered)
	return ok && delivered.API == request.AlterIsrAPI
}

func adminRequestArrives(event *trace.Event) bool {
	return requestArrives(event) && view.ChannelRoute(event.Thread).Process == view.Operator
}

// scriptRequestServed selects ZooKeeper's handling of a write by the operator or a standalone
// client. Unlike a broker's, their names do not start with a digit.
func scriptRequestServed(event *trace.Event) bool {
	switch event.Data.(type) {
	case events.ZkCreate, events.ZkSetData, events.ZkDelete:
		return strings.IndexAny(process(event), "0123456789") != 0
	}
	return false
}

var anyReplica = state.Broker(state.Any).Replica(state.Any)

// writesChildOf reports whether a request is a broker's successful write to a child of a znode.
func (s snapshot) writesChildOf(call events.ZkCall, parent string) bool {
	name, ok := strings.CutPrefix(call.Path, parent+"/")
	return ok && !strings.Contains(name, "/") && call.Code == zk.OK && s.isBroker(call.Client)
}

// isByOperator reports whether a request comes from a command such as "zk set" or from ZooKeeper's shell, unlike
// one by a broker or one of Kafka's tools.
func (s snapshot) isByOperator(call events.ZkCall) bool {
	return call.Client == view.Operator && (!s.toolRunning || s.toolIsShell)
}

// term returns "old" for a controller that has been replaced, "new" for one whose predecessor does not
// know that yet, and otherwise "".
func (s snapshot) term(broker string) string {
	switch {
	case view.HasOutdatedEpoch(s.Document, broker) && s.controller().broker != broker:
		return "old"
	case slices.ContainsFunc(view.Controllers(s.Document), func(other string) bool { return other != broker }):
		return pick(view.IsZombie(s.Document, broker), "old", "new")
	}
	return ""
}

// owner returns the client whose session owns an ephemeral znode, or "".
func (s snapshot) owner(znode string) string {
	return state.Session(state.Znode(znode).EphemeralOwner().Get(s)).Client().Get(s)
}

// The session timeouts that ZooKeeper grants with its default tickTime. The trace does not have the requested one.
const minSessionTimeoutMS, maxSessionTimeoutMS = 4000, 40_000

// withSessionTimeout adds the timeout of a broker's session to r, if its registration can expire.
func (s snapshot) withSessionTimeout(r rule, broker kafka.BrokerID) rule {
	session := state.Znode(zkdata.BrokerIDsPath + "/" + broker.String()).EphemeralOwner().Get(s)
	if ms := state.Session(session).TimeoutMS().Get(s); ms > 0 && !state.QuorumLost.Get(s) {
		r.note, r.args = "sessionTimeout", []any{"timeout", millis(ms)}
		if ms == minSessionTimeoutMS || ms == maxSessionTimeoutMS {
			r.note = "sessionTimeout.limit"
		}
	}
	return r
}

// withSessionState points out that a broker which can reach ZooKeeper again has kept its session. If it
// has not, the step in which it finds out says so.
func (s snapshot) withSessionState(r rule, broker kafka.BrokerID) rule {
	r.note = pick(!s.isLive() && s.owner(zkdata.BrokerIDsPath+"/"+broker.String()) != "", "stillRegistered", "")
	return r
}

// withClockError adds by how much a broker's clock is ahead of ZooKeeper's to r.
func withClockError(r rule, skewMS int64) rule {
	r.note = pick(skewMS == 0, "clock.right", pick(skewMS > 0, "clock.fast", "clock.slow"))
	r.args = append(r.args, "skew", millis(max(skewMS, -skewMS)))
	return r
}

// forgottenElections returns the partitions whose leader a controller has removed during its current
// event, and that it leaves without one although an in-sync replica is online.
func (s snapshot) forgottenElections(controller string) (partitions []string) {
	for _, partition := range s.deposed[controller] {
		cached := state.Context(controller).Leadership(partition).Get(s)
		isOnline := func(broker string) bool { return s.isOnline(controller, broker, partition) }
		if cached.Leader == kafka.NoLeader && slices.ContainsFunc(names(cached.ISR...), isOnline) {
			partitions = append(partitions, partition)
		}
	}
	return partitions
}

// delayedDeletions returns the ineligible topics whose deletion really has to wait. Ineligibility only keeps a
// controller from starting to delete replicas, so it does not affect a topic for which it has started them all.
func (s snapshot) delayedDeletions(controller string, ineligible []string) []string {
	states, waits := state.Context(controller).ReplicaStates(), map[string]bool{}
	for _, replica := range states.Names(s) {
		current := states.At(replica).Get(s)
		if current != kafka.ReplicaDeletionStarted && current != kafka.ReplicaDeletionSuccessful {
			partition, _ := kafka.SplitReplica(replica)
			topic, _ := kafka.SplitPartition(partition)
			waits[topic] = true
		}
	}
	return slices.DeleteFunc(slices.Clone(ineligible), func(topic string) bool { return !waits[topic] })
}

// holdsControl reports whether a broker is the current controller and no other can take over.
func (s snapshot) holdsControl(broker kafka.BrokerID) bool {
	return s.controller().broker == broker.String() && s.owner(zkdata.ControllerPath) == broker.String()
}

// staysOnNote explains why a rejected write does not end a controller's term, if /controller still names it.
func (s snapshot) staysOnNote(event *trace.Event) string {
	return pick(view.RoleOf(s.Document, event.Process()) == view.Fenced, "fenced.staysOn", "")
}

// isOnline mirrors ControllerContext.isReplicaOnline for the cache of a controller.
func (s snapshot) isOnline(controller, broker, partition string) bool {
	cache := state.Context(controller)
	return cache.LiveBrokerEpochs().Has(s, broker) && !cache.ShuttingDownBrokerIDs().Has(s, broker) &&
		!cache.ReplicasOnOfflineDirs().At(broker).Has(s, partition)
}

// hasOnlineReplica reports whether the controller that is handling a partition sees any replica online.
func (s snapshot) hasOnlineReplica(event *trace.Event) bool {
	replicas := names(state.Context(event.Process()).Assignment(event.Entity).Get(s).Replicas...)
	return slices.ContainsFunc(replicas, func(id string) bool { return s.isOnline(event.Process(), id, event.Entity) })
}

// leavingNote explains why a replica is not online, if its broker has asked to shut down.
func (s snapshot) leavingNote(event *trace.Event) string {
	cache := state.Context(event.Process())
	isLeaving := func(id kafka.BrokerID) bool { return cache.ShuttingDownBrokerIDs().Has(s, id.String()) }
	return pick(slices.ContainsFunc(cache.Assignment(event.Entity).Get(s).Replicas, isLeaving), "leavingIsOffline", "")
}

// ineligibleNote explains the first state of a replica on a dead broker, if a new controller has loaded one.
func (s snapshot) ineligibleNote(controller string) string {
	cache := state.Context(controller)
	isDead := func(id kafka.BrokerID) bool { return !cache.LiveBrokerEpochs().Has(s, id.String()) }
	hasDeadReplica := func(partition string) bool {
		return slices.ContainsFunc(cache.Assignment(partition).Get(s).Replicas, isDead)
	}
	return pick(slices.ContainsFunc(cache.Assignments().Names(s), hasDeadReplica), "startsIneligible", "")
}

// isAddedAgain reports whether an illegal transition is routine. Whenever a reassignment is resumed or replaced,
// KafkaController.onPartitionReassignment asks for NewReplica for all that it adds, even if they have been started.
func (s snapshot) isAddedAgain(event *trace.Event, e events.ReplicaStateChangeInvalid) bool {
	partition, broker := kafka.SplitReplica(event.Entity)
	adding := state.Context(event.Process()).Assignment(partition).Get(s).Adding
	isStarted := e.From == kafka.NewReplica || e.From == kafka.OnlineReplica || e.From == kafka.OfflineReplica
	return isStarted && e.To == kafka.NewReplica && slices.Contains(names(adding...), broker)
}

// isRoutineRejection reports whether a StopReplica request that a broker rejects is part of its controlled shutdown.
// KafkaController.doControlledShutdown sends one before it raises the leader epoch, so any up-to-date follower
// rejects it. Whatever the error, that does no harm, since the broker is about to stop all of its replicas.
func (s snapshot) isRoutineRejection(broker string) bool {
	return s.brokerState(broker) >= server.PendingControlledShutdown && len(s.toDelete[broker]) == 0
}

// logStaysNote points out that a broker keeps a log, if the fenced request was to delete it. A broker that has
// rejected the request to stop a replica can still accept the one to delete it, which has a later leader epoch.
func (s snapshot) logStaysNote(event *trace.Event, e events.StopReplicaRejected) string {
	return pick(e.Error == kafka.FENCED_LEADER_EPOCH && s.toDelete[event.Process()][event.Entity], "logStays", "")
}

// emptyLogNote points out that a partition's next leader has no records, if another broker has some.
func (s snapshot) emptyLogNote(leader kafka.BrokerID, partition string) string {
	hasRecords := func(broker string) bool { return state.Broker(broker).Log(partition).Get(s) > 0 }
	isEmpty := s.isBroker(leader.String()) && !hasRecords(leader.String())
	return pick(isEmpty && slices.ContainsFunc(state.Brokers.Names(s), hasRecords), "leaderHasNoRecords", "")
}

// withGoneLeader gives an election its own step if the winner is live only in the controller's cache. A real-time
// trace may learn of a registration after the controller does, so it cannot tell.
func (s snapshot) withGoneLeader(r rule, leader kafka.BrokerID) rule {
	if s.isLive() || s.isRegistered(leader.String()) {
		return r
	}
	r.note = "leaderIsGone"
	return r.per("leader")
}

// rebalanceNote points out that nobody has asked a controller for an election.
func (s snapshot) rebalanceNote(strategy events.Strategy, controller string) string {
	return pick(strategy == events.PreferredStrategy && s.balancer == controller, "rebalance", "")
}

// outdatedRoleNote points out that a broker has become the leader although ZooKeeper has moved on.
func (s snapshot) outdatedRoleNote(event *trace.Event) string {
	stored, ok := view.StoredState(s.Document, event.Entity)
	isNewer := stored.LeaderEpoch > state.Broker(event.Process()).Replica(event.Entity).LeaderEpoch().Get(s)
	return pick(ok && isNewer && stored.Leader.String() != event.Process(), "roles.outdated", "")
}

// unreplicated returns the partitions that a broker leads and, as a controller knows, nobody follows.
func (s snapshot) unreplicated(broker string, controller kafka.BrokerID) []string {
	replicas := state.Broker(broker).Replicas()
	return s.where(replicas.Node, func(partition string) bool {
		assigned := state.Context(controller.String()).Assignment(partition).Get(s).Replicas
		if len(assigned) == 0 { // the controller is behind, or has resigned since it responded
			assigned = state.Broker(broker).Metadata().Partitions().At(partition).Get(s).Replicas
		}
		leads := replicas.At(partition).Role().Get(s) == state.RoleLeader
		return leads && slices.Equal(names(assigned...), list{broker})
	})
}

func (s snapshot) hasSuccessor(broker string) bool {
	active := s.controller().broker
	return active != "" && active != broker
}

// failureUnnoticed reports whether a broker's registration is gone, but a stalled controller still
// caches it.
func (s snapshot) failureUnnoticed(broker string) bool {
	active := s.controller().broker
	return view.IsControllerStalled(s.Document, active) && state.Context(active).LiveBrokerEpochs().Has(s, broker) &&
		!s.isRegistered(broker)
}

// beingDeleted reports whether the controller that is handling a partition has queued its topic.
func (s snapshot) beingDeleted(event *trace.Event) bool {
	topic, _ := kafka.SplitPartition(event.Entity)
	return state.Context(event.Process()).TopicsToBeDeleted().Has(s, topic) &&
		!view.IsDeletionPostponed(s.Document, topic)
}

func (s snapshot) beingReassigned(event *trace.Event) bool {
	return state.Context(event.Process()).PartitionsBeingReassigned().Has(s, event.Entity)
}

// endsWithLeavingBroker reports whether the newest member of an ISR is shutting down.
func (s snapshot) endsWithLeavingBroker(isr []kafka.BrokerID) bool {
	return len(isr) > 0 && s.brokerState(isr[len(isr)-1].String()) >= server.PendingControlledShutdown
}

// endsWithStoppedBroker reports whether the newest member of an ISR is no longer running.
func (s snapshot) endsWithStoppedBroker(isr []kafka.BrokerID) bool {
	return len(isr) > 0 && s.isBroker(isr[len(isr)-1].String()) && !s.isUp(isr[len(isr)-1].String())
}
