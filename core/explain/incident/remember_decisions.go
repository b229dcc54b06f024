package incident

// This file updates the past with the events in which Kafka's own code reports what it has decided, and why.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// rememberDecision notes the reasons that Kafka's own code reports. At most one of these functions acts on an event.
func (t *Tracker) rememberDecision(event *trace.Event) {
	t.rememberSessionEvent(event)
	t.rememberBrokerEvent(event)
	t.rememberControllerEvent(event)
	t.rememberElectionEvent(event)
	t.rememberReplicaEvent(event)
}

// rememberSessionEvent handles the events of a broker's connection to ZooKeeper.
func (t *Tracker) rememberSessionEvent(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.SessionExpiryReceived:
		b := t.past.broker(e.Client)
		b.expiredAtMS = event.TimeMS
		b.missedVacancy = nil
		b.disconnected = nil // a cut does not apply to the next session
	case events.LoseZkResponse:
		*t.past.broker(e.Broker.String()).lostReplies.at(e.Path) = t.blame()
	case events.SessionDisconnected:
		b := t.past.broker(e.Client)
		b.dropped = t.blame()
		previous := t.events[max(0, t.position-1)]
		if lost, ok := previous.Data.(events.ZkResponseLost); ok {
			// Blame the command that has dropped the response, and not whatever led to the write.
			b.dropped = b.lostReplies.at(lost.Path).or(t.blame)
			delete(b.lostReplies, lost.Path)
		}
	}
}

// rememberBrokerEvent handles the events of a broker's life cycle, its disks and its config notifications.
func (t *Tracker) rememberBrokerEvent(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.BrokerRegistered:
		t.past.broker(event.Process()).deletionDisabled = e.DeletionDisabled
	case events.RemoteEphemeralCreated: // no command in this process explains what becomes of that broker
		delete(t.past.brokers, e.Broker)
	case events.ProcessExited:
		t.rememberExit(e.Broker.String())
	case events.LogDirFailed:
		b := t.past.broker(event.Process())
		b.failedDisk = t.blame().or(func() Cause { return *b.blockedLogs.at("") })
	case events.NotificationFailed:
		if n, ok := t.past.notifications[event.Entity]; ok {
			n.skipped[event.Process()] = Cause{t.link(Skipped, "").withName(e.Error)}
		}
	case events.NotificationPurged:
		broker := event.Process()
		t.past.broker(broker).purgedAgeMS = e.TrueAgeMS(state.ClockSkew(broker).Get(t.doc))
	}
}

// rememberControllerEvent handles controller elections, and the controller's reactions to brokers and reassignments.
func (t *Tracker) rememberControllerEvent(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.EventFinished:
		broker := event.Process()
		if t.past.failedElection != nil && view.RoleOf(t.doc, broker) == view.Active { // it has survived its failover
			t.past.failedElection = nil
		}
		if e.Event == events.ControllerChange && t.missesElection(broker) {
			t.past.broker(broker).missedVacancy = Cause{t.link(KnownBug, "").withName(env.FixMissedElection)}
		}
	case events.FailoverFailed:
		// If one broker after another fails with the same error, the first stands for them all.
		isRepeated := t.past.failedElection != nil && t.past.failedElection[0].Name == e.Error
		if !t.hasSuccessor(event.Process()) && !isRepeated {
			t.past.failedElection = Cause{t.link(Error, event.Process()).withName(e.Error)}
		}
	case events.BrokersChanged:
		t.rememberUnnoticed(e)
	case events.ContextInitialized:
		t.rememberUnnoticed(events.BrokersChanged{}) // a new controller has no earlier epochs to go by
	case events.CustomBrokerChange:
		t.past.topic("").deviation = Cause{t.link(CustomRule, "")}
	case events.ReassignmentAccepted:
		t.rememberReassignment(event.Entity)
	}
}

// rememberReassignment notes the request behind a reassignment that the controller has accepted. It replaces the
// partition's earlier reassignment, which is then no longer blocked.
func (t *Tracker) rememberReassignment(partition string) {
	if !isRequest(t.currentCommand()) { // a new controller is only resuming the reassignment
		return
	}
	if r := t.open[Key{Kind: BlockedReassignment, Subject: partition}]; r != nil {
		t.close(r, t.Now())
	}
	t.past.partition(partition).reassigned = t.blame()
}

// rememberElectionEvent handles the events of a partition's leader election. They come before the write of its state
// znode, at which rememberState reads partitionPast.decision.
func (t *Tracker) rememberElectionEvent(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.ReplicaElectionStarted:
		var decision Reason
		if e.Trigger == events.AutoTriggered {
			decision = Rebalanced
		}
		for _, partition := range e.Partitions {
			t.past.partition(partition.String()).decision = decision
		}
	case events.LeaderChosen:
		if e.Strategy == events.CustomStrategy {
			t.past.partition(event.Entity).decision = CustomRule
		}
	case events.UncleanLeaderChosen:
		if e.Strategy == events.CustomStrategy {
			t.past.partition(event.Entity).decision = CustomRule
		} else if e.PermittedBy != "request" {
			t.past.partition(event.Entity).decision = UncleanEnabled
		}
	case events.PartitionStateChangesAborted:
		if e.Target == kafka.OnlinePartition && !t.hasSuccessor(event.Process()) {
			t.rememberAbortedElections(state.Names(e.Partitions...), e.Error)
		}
	case events.PartitionStateChanged:
		t.past.partition(event.Entity).aborted = nil
	case events.PartitionStateChangeFailed:
		t.past.partition(event.Entity).aborted = nil
		if e.Strategy == events.CustomStrategy {
			t.past.partition(event.Entity).decision = CustomRule
		}
	}
}

// rememberReplicaEvent handles what a broker decides about one of its replicas.
func (t *Tracker) rememberReplicaEvent(event *trace.Event) {
	r := replica{event.Entity, event.Process()}
	switch e := event.Data.(type) {
	case events.PartitionMarkedOffline:
		cause := t.past.broker(r.broker).blockedLogs.at(r.partition).or(t.blame)
		t.past.faults[faultKey(state.Broker(r.broker).Replica(r.partition).Role().Node)] = cause
	case events.CustomEpochCheck:
		t.rememberCustomEpochCheck(r, e)
	case events.LeaderAndIsrRejected:
		t.rememberRejection(r, e)
	case events.IsrShrinkFailed:
		t.past.replica(r).failedCheck = e.Partition
	case events.BecameLeader:
		past := t.past.partition(r.partition)
		if past.decision == CustomRule && t.stored[r.partition].Leader.String() == r.broker {
			past.decision = "" // the offline replica that the rule elected has returned
		}
		past.staleLeader = ""
		t.rememberRole(r)
	case events.BecameFollower:
		t.rememberRole(r)
	}
}

// rememberCustomEpochCheck notes that a learner's rule has decided whether a broker accepts a request, and whether it
// has let an outdated one through.
func (t *Tracker) rememberCustomEpochCheck(r replica, e events.CustomEpochCheck) {
	cause := Cause{t.link(CustomRule, "")}
	t.past.broker(r.broker).overruled = cause
	isOutdated := e.BrokerEpoch < e.OwnBrokerEpoch || e.ControllerEpoch < e.OwnControllerEpoch ||
		e.LeaderEpoch < e.OwnLeaderEpoch
	if e.Accepted && isOutdated {
		t.past.replica(r).misled = cause
	} else if e.Accepted {
		t.past.replica(r).misled = nil
	}
}

// rememberAbortedElections notes that an error has ended a batch of elections. If it comes from
// [dynconfig.ValidateStored], it names a topic, and the command that has written that topic's config affects them all.
func (t *Tracker) rememberAbortedElections(partitions []string, message string) {
	var edit Cause
	for _, partition := range partitions {
		entity := zkdata.ConfigTypeTopics + "/" + kafka.TopicOf(partition)
		if strings.Contains(message, entity+":") {
			edit = t.past.written[zkdata.ConfigPath+"/"+entity]
		}
	}
	for _, partition := range partitions {
		cause := edit
		if leader := t.leaderOf(partition); leader != "" {
			cause = join(edit, t.whyOffline(replica{partition, leader}).Commands())
		}
		t.past.partition(partition).aborted = cause.or(t.blame).then(t.link(ElectionFailed, "").withName(message))
	}
}

// rememberExit notes why a broker's process has ended, and forgets what was true only of that process.
func (t *Tracker) rememberExit(broker string) {
	b := t.past.broker(broker)
	cause := b.stopped.or(func() Cause { return b.failedDisk }).or(t.blame)
	// A graceful shutdown leaves its session behind only if it cannot reach ZooKeeper.
	isGraceful := len(cause) > 0 && cause[0].Name == events.Name(events.StopBroker{})
	if isGraceful && remote.IsRegistered(t.doc, broker) {
		cause = join(b.disconnected, t.fault(state.IsolatedBroker(broker).Node), cause)
	}
	b.stopped = cause
	b.exited = cause
	b.processPast = processPast{}
}

// hasSuccessor reports whether another broker is the active controller, which a zombie's failures do not disturb.
func (t *Tracker) hasSuccessor(controller string) bool {
	current, role := t.controller()
	return role == view.Active && current != controller
}

// rememberUnnoticed notes the brokers that have a new epoch, but that a controller does not treat as changed.
// That takes a disabled safeguard or a custom rule.
func (t *Tracker) rememberUnnoticed(e events.BrokersChanged) {
	for _, broker := range t.past.brokers { // order is irrelevant
		broker.unnoticed = nil
	}
	noticed := state.Names(slices.Concat(e.New, e.Dead, e.Bounced)...)
	for broker, stored := range e.StoredEpochs { // order is irrelevant
		cached, isCached := e.CachedEpochs[broker]
		hasRestarted := isCached && cached != stored
		if hasRestarted && !slices.Contains(noticed, broker) {
			cause := t.fault(state.Guard(env.GuardBrokerEpoch).Node).
				or(func() Cause { return t.past.topic("").deviation })
			t.past.broker(broker).unnoticed = join(t.past.broker(broker).exited, cause).then(t.link(Unnoticed, broker))
		}
	}
}
