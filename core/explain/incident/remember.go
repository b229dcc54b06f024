package incident

// This file updates the past with each event.

import (
	"maps"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// remember updates the past with the current event.
func (t *Tracker) remember(event *trace.Event) {
	t.past.commands = append(t.past.commands, t.commandOf(event))
	t.past.hasInterference = t.past.hasInterference || IsFault(event)
	t.rememberCommand(event)
	t.rememberDecision(event)
	for _, diff := range event.Diff { // first, because a new topic starts with an empty past
		if diff.After != nil && anyCzxid.Matches(diff.Path) {
			t.rememberCreation(anyZnode.Keys(diff.Path)[0])
		}
	}
	for _, diff := range event.Diff {
		t.rememberChange(event, diff)
	}
}

func (t *Tracker) rememberCommand(event *trace.Event) {
	p := &t.past
	if e, ok := event.Data.(events.ProcessEnder); ok {
		p.broker(e.EndsProcess().String()).stopped = t.blame()
	}
	switch e := event.Data.(type) {
	case events.StopBroker:
		p.broker(e.Broker.String()).shutdown = ""
	case events.KillBroker:
		p.broker(e.Broker.String()).sessionEnded = t.blame()
	case events.ExpireSession:
		p.broker(e.Broker.String()).sessionEnded = t.blame()
	case events.StartBroker:
		b := p.broker(e.Broker.String())
		b.stopped, b.failedDisk = nil, nil
	case events.CutSession:
		p.broker(e.Broker.String()).disconnected = t.blame()
	case events.HealSession:
		p.broker(e.Broker.String()).disconnected = nil
	case events.StopZkServer:
		p.faults[faultKey(state.ZkServer(e.Server).Node)] = t.blame()
	case events.BlockLog:
		logs := &p.broker(e.Broker.String()).blockedLogs
		*logs.at(e.Name), *logs.at("") = t.blame(), t.blame()
	case events.LagReplica:
		p.faults[faultKey(state.Broker(e.Broker.String()).Lagging().At(e.Partition.String()).Node)] = t.blame()
	case events.Hold, events.DelayAction: // it may take effect only later
		p.faults[faultKey(state.Wait(event.Entity).Node)] = t.blame()
	case events.SendZkRequest:
		p.requests[e.Path] = event
	case events.UseClient:
		p.requests[e.Client+" "+e.Path] = event
	case events.RunTool:
		deleteKeys(p.requests, func(entity string) bool { return strings.HasPrefix(entity, "/") })
	case events.SendAdminRequest:
		p.requests[event.Entity], p.sent[e.API] = event, t.blame()
		if e.API == request.LeaderAndIsrAPI || e.API == request.AlterIsrAPI { // only brokers send these
			p.topic(kafka.TopicOf(e.Resource)).lastEdit = t.blame()
		}
	}
}

func (t *Tracker) rememberExit(broker string) {
	b := t.past.broker(broker)
	cause := b.stopped.or(func() Cause { return b.failedDisk }).or(t.blame)
	// A graceful shutdown leaves its session behind only if it cannot reach ZooKeeper.
	if len(cause) > 0 && cause[0].Name == events.Name(events.StopBroker{}) && remote.IsRegistered(t.doc, broker) {
		cause = join(b.disconnected, t.fault(state.IsolatedBroker(broker).Node), cause)
	}
	b.stopped, b.exited, b.processPast = cause, cause, processPast{}
}

// rememberDecision notes the reasons that Kafka's own code reports.
func (t *Tracker) rememberDecision(event *trace.Event) {
	p, broker := &t.past, event.Process()
	noteCustom := func(isCustom bool) {
		if isCustom {
			p.partition(event.Entity).decision = CustomRule
		}
	}
	switch e := event.Data.(type) {
	case events.BrokerRegistered:
		p.broker(broker).deletionDisabled = e.DeletionDisabled
	case events.SessionExpiryReceived:
		p.broker(e.Client).expiredAtMS = event.TimeMS
		p.broker(e.Client).missedVacancy = nil
		p.broker(e.Client).disconnected = nil // a cut does not apply to the next session
	case events.LoseZkResponse:
		*p.broker(e.Broker.String()).lostReplies.at(e.Path) = t.blame()
	case events.SessionDisconnected:
		b := p.broker(e.Client)
		b.dropped = t.blame()
		if lost, ok := t.events[max(0, t.position-1)].Data.(events.ZkResponseLost); ok {
			b.dropped = b.lostReplies.at(lost.Path).or(t.blame) // and not whatever led to the write
			delete(b.lostReplies, lost.Path)
		}
	case events.EventFinished:
		if p.failedElection != nil && view.RoleOf(t.doc, broker) == view.Active { // it has survived its failover
			p.failedElection = nil
		}
		if e.Event == events.ControllerChange && t.missesElection(broker) {
			p.broker(broker).missedVacancy = Cause{t.link(KnownBug, "").withName(env.FixMissedElection)}
		}
	case events.ProcessExited:
		t.rememberExit(e.Broker.String())
	case events.LogDirFailed:
		p.broker(broker).failedDisk = t.blame().or(func() Cause { return *p.broker(broker).blockedLogs.at("") })
	case events.FailoverFailed:
		if t.hasSuccessor(broker) {
			break
		}
		if p.failedElection == nil || p.failedElection[0].Name != e.Error { // one broker stands for all that fail alike
			p.failedElection = Cause{t.link(Error, broker).withName(e.Error)}
		}
	case events.RemoteEphemeralCreated: // no command in this process explains that broker's fate
		delete(p.brokers, e.Broker)
	case events.ControlledShutdownAttempted:
		p.broker(broker).shutdown = e.Result
	case events.NotificationFailed:
		if n, ok := p.notifications[event.Entity]; ok {
			n.skipped[broker] = Cause{t.link(Skipped, "").withName(e.Error)}
		}
	case events.NotificationPurged:
		p.broker(broker).purgedAgeMS = e.TrueAgeMS(state.ClockSkew(broker).Get(t.doc))
	case events.PartitionMarkedOffline:
		cause := p.broker(broker).blockedLogs.at(event.Entity).or(t.blame)
		p.faults[faultKey(state.Broker(broker).Replica(event.Entity).Role().Node)] = cause
	case events.ReplicaElectionStarted:
		for _, partition := range e.Partitions {
			p.partition(partition.String()).decision = ""
			if e.Trigger == events.AutoTriggered {
				p.partition(partition.String()).decision = Rebalanced
			}
		}
	case events.LeaderChosen:
		noteCustom(e.Strategy == events.CustomStrategy)
	case events.UncleanLeaderChosen:
		if e.PermittedBy != "request" {
			p.partition(event.Entity).decision = UncleanEnabled
		}
		noteCustom(e.Strategy == events.CustomStrategy)
	case events.PartitionStateChangesAborted:
		if e.Target == kafka.OnlinePartition && !t.hasSuccessor(broker) {
			t.rememberAbortedElections(state.Names(e.Partitions...), e.Error)
		}
	case events.PartitionStateChanged:
		p.partition(event.Entity).aborted = nil
	case events.PartitionStateChangeFailed:
		p.partition(event.Entity).aborted = nil
		noteCustom(e.Strategy == events.CustomStrategy)
	case events.CustomEpochCheck:
		cause, r := Cause{t.link(CustomRule, "")}, replica{event.Entity, broker}
		p.broker(broker).overruled = cause
		isOutdated := e.BrokerEpoch < e.OwnBrokerEpoch || e.ControllerEpoch < e.OwnControllerEpoch ||
			e.LeaderEpoch < e.OwnLeaderEpoch
		if e.Accepted && isOutdated {
			p.replica(r).misled = cause
		} else if e.Accepted {
			p.replica(r).misled = nil
		}
	case events.LeaderAndIsrRejected:
		t.rememberRejection(replica{event.Entity, broker}, e)
	case events.BrokersChanged:
		t.rememberUnnoticed(e)
	case events.ContextInitialized:
		t.rememberUnnoticed(events.BrokersChanged{}) // a new controller has no earlier epochs to go by
	case events.CustomBrokerChange:
		p.topic("").deviation = Cause{t.link(CustomRule, "")}
	case events.ReassignmentAccepted:
		// A request replaces the reassignment before it. A new controller only takes that one up again.
		command := p.commands[t.position]
		if r := t.open[Key{Kind: BlockedReassignment, Subject: event.Entity}]; r != nil && isRequest(command) {
			t.close(r, t.Now())
		}
		if isRequest(command) {
			p.partition(event.Entity).reassigned = t.blame()
		}
	case events.IsrShrinkFailed:
		p.replica(replica{event.Entity, broker}).failedCheck = e.Partition
	case events.BecameLeader:
		if p.partition(event.Entity).decision == CustomRule && t.stored[event.Entity].Leader.String() == broker {
			p.partition(event.Entity).decision = "" // the offline replica that it elected has returned
		}
		p.partition(event.Entity).staleLeader = ""
		t.rememberRole(replica{event.Entity, broker})
	case events.BecameFollower:
		t.rememberRole(replica{event.Entity, broker})
	}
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
		if cached, ok := e.CachedEpochs[broker]; ok && cached != stored && !slices.Contains(noticed, broker) {
			cause := t.fault(state.Guard(env.GuardBrokerEpoch).Node).
				or(func() Cause { return t.past.topic("").deviation })
			t.past.broker(broker).unnoticed = join(t.past.broker(broker).exited, cause).then(t.link(Unnoticed, broker))
		}
	}
}

var (
	anyZnode   = state.Znode(state.Any)
	anySession = state.Session(state.Any)
	anyReplica = state.Broker(state.Any).Replica(state.Any)
	anyLag     = state.Broker(state.Any).Lagging().At(state.Any)
	anyLog     = state.Broker(state.Any).Log(state.Any)

	// faultNodes lists the parts of the state that exist only while a fault is in effect.
	faultNodes = []state.Node{
		state.Holds.Node, state.IsolatedBrokers.Node, state.CutLinks.Node, state.QuorumLost.Node,
		state.LaggingServers.Node, state.ClockSkews.Node, state.Guards.Node,
		state.Context(state.Any).ShuttingDownBrokerIDs().Node,
	}
)

// initialState is the cause of what was already so when the trace began.
var initialState = Link{Reason: InitialState, Moment: Moment{Event: -1}}

func faultKey(node state.Node) string { return strings.Join(node.Path, " ") }

// fault returns the command that has set a part of the state, if that part exists.
func (t *Tracker) fault(node state.Node) Cause {
	if !node.Exists(t.doc) {
		return nil
	}
	cause, wasSet := t.past.faults[faultKey(node)]
	if !wasSet && t.isLoaded && !t.isLive() {
		if node.Path[0] == state.Guards.Path[0] {
			return Cause{initialState.withName(GuardOff)}
		}
		return Cause{initialState.withName(Fault)}
	}
	return cause
}

// isInEffect reports whether a link blames a command whose fault is still part of the state.
func (t *Tracker) isInEffect(l Link) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(t.past.faults)), func(key string) bool { // order is irrelevant
		return t.past.faults[key].has(l) && state.Node{Path: strings.Fields(key)}.Exists(t.doc)
	})
}

// Building a path allocates, and these are compared with every change.
var (
	anyCzxid, anyData, anyMzxid = anyZnode.Czxid(), anyZnode.Data(), anyZnode.Mzxid()
	anyExpiry                   = anySession.ExpiresAtMS()
	anyDeletion                 = state.Context(state.Any).TopicsToBeDeleted().At(state.Any)
)

func (t *Tracker) rememberChange(event *trace.Event, diff trace.Diff) {
	switch path := diff.Path; {
	case anyCzxid.Matches(path) && diff.After == nil:
		t.rememberDeletion(event, anyZnode.Keys(path)[0])
	case anyData.Matches(path):
		t.rememberData(event, anyZnode.Keys(path)[0], anyData.Decode(diff.Before))
	case anyMzxid.Matches(path) && diff.After != nil:
		t.rememberWrite(event, anyZnode.Keys(path)[0])
	case anyDeletion.Matches(path) && diff.After != nil:
		t.past.topic(anyDeletion.Keys(path)[1]).isAccepted = true
	case anyExpiry.Matches(path) && diff.Before == nil:
		session := anySession.Keys(path)[0]
		broker := state.Session(session).Client().Get(t.doc)
		// An earlier process's session may still hold the registration.
		if owner := state.Znode(registration(broker)).EphemeralOwner().Get(t.doc); owner == "" || owner == session {
			t.past.broker(broker).silenced = t.whySilent(broker)
		}
	case state.UncheckedSinceMS.Matches(path) && diff.After == nil:
		t.endGap(state.UncheckedSinceMS.Decode(diff.Before))
	case anyLog.Matches(path):
		r := replica{anyLog.Keys(path)[1], anyLog.Keys(path)[0]}
		if anyLog.Decode(diff.After) < anyLog.Decode(diff.Before) && !events.Is[events.LogTruncated](event.Data) {
			t.rememberDamage(r)
		}
		if diff.After == nil {
			t.past.replica(r).stray = nil
		} else if s := t.past.replica(r).stray; s != nil {
			s.endOffset = min(s.endOffset, anyLog.Decode(diff.After))
		}
	case slices.ContainsFunc(faultNodes, func(node state.Node) bool { return node.Matches(path) }):
		t.past.faults[faultKey(state.Node{Path: path})] = t.blame()
	}
}

func (t *Tracker) rememberWrite(event *trace.Event, znode string) {
	if !t.corrupted[znode] { // a new controller rewrites such a znode without repairing it
		delete(t.past.written, znode)
	}
	isInput := strings.HasPrefix(znode, zkdata.AdminPath+"/") || strings.HasPrefix(znode, zkdata.ConfigPath+"/")
	if isInput && !strings.HasPrefix(znode, zkdata.ConfigChangesPath) || t.isByHand(event) {
		t.past.written[znode] = t.blame()
	}
	// A deletion that has waited for ZooKeeper follows from whatever ended the wait, and not from its request.
	topic, isMarker := strings.CutPrefix(znode, zkdata.DeleteTopicsPath+"/")
	if command := t.past.requests[topic]; isMarker && command != nil && IsBlamable(command) &&
		!isRequest(t.past.commands[t.position]) {
		t.past.written[znode] = t.linkTo(command)
	}
	if t.isByHand(event) {
		t.rememberEdit(znode)
	}
}

func (t *Tracker) rememberCreation(znode string) {
	if broker, ok := strings.CutPrefix(znode, zkdata.BrokerIDsPath+"/"); ok {
		t.past.broker(broker).sessionEnded = nil
	}
	if topic := zkdata.TopicOfPath(znode); znode == zkdata.TopicPath(topic) {
		t.rememberNewTopic(topic)
	}
}

// removal returns the key in past.edited of the command that has deleted a znode, even if it exists again.
func removal(znode string) string { return znode + " removal" }

func (t *Tracker) rememberDeletion(event *trace.Event, znode string) {
	if t.isByHand(event) {
		if path.Dir(znode) != zkdata.DeleteTopicsPath { // the controller goes on with the request that it has read
			t.past.written[znode] = t.blame()
		}
		t.rememberEdit(znode)
		t.past.edited[removal(znode)] = t.blame()
		if path.Dir(znode) == zkdata.DeleteTopicsPath {
			t.past.edited[removal(zkdata.DeleteTopicsPath+"/")] = t.blame() // stands for any of its children
		}
	}
	if broker, ok := strings.CutPrefix(znode, zkdata.BrokerIDsPath+"/"); ok {
		b := t.past.broker(broker)
		b.unregistered, b.hasLeft = t.whySessionEnds(event, broker), true
	}
	if topic := path.Base(znode); znode == zkdata.DeleteTopicPath(topic) || znode == zkdata.TopicPath(topic) {
		t.past.topic(topic).isAccepted = false
	}
	if topic := zkdata.TopicOfPath(znode); znode == zkdata.TopicPath(topic) {
		removed := t.past.topic(topic)
		removed.isRemoved, removed.removal = true, t.whyDeleted(topic)
		if t.isByHand(event) && !t.isLive() || removed.removal == nil {
			removed.removal = t.blame()
		}
	}
	if n, ok := t.past.notifications[znode]; ok {
		t.rememberPurge(event, znode, n)
	}
}

// whySessionEnds explains the deletion of a broker's ephemeral znode by the current event.
func (t *Tracker) whySessionEnds(event *trace.Event, broker string) Cause {
	if _, isCall := event.Data.(events.ZkRequest); isCall || t.isByHand(event) {
		return t.blame()
	}
	if cause := t.past.broker(broker).sessionEnded; cause != nil {
		return cause
	}
	if !events.Is[events.SessionExpired](event.Data) {
		return t.past.broker(broker).stopped.or(t.blame)
	}
	timeoutMS := int64(state.Session(event.IDs.Session).TimeoutMS().Get(t.doc))
	cause := join(t.past.broker(broker).silenced, t.whySilent(broker)) // one fault may have taken over from another
	return cause.or(t.blame).then(t.link(SessionExpired, broker).withValue(timeoutMS))
}

func (t *Tracker) rememberData(event *trace.Event, znode, before string) {
	data := state.Znode(znode).Data().Get(t.doc)
	if topic, number, ok := zkdata.SplitStatePath(znode); ok {
		partition := topic + "-" + number
		old, existed := t.stored[partition]
		t.decodeZnode(znode)
		if stored, exists := t.stored[partition]; exists {
			t.rememberState(partition, old, stored, existed)
			t.past.partition(partition).erased = nil
		} else if existed {
			t.past.partition(partition).erased = &old
		}
		return
	}
	t.decodeZnode(znode)
	switch {
	case znode == zkdata.ControllerPath:
		for _, broker := range t.past.brokers { // order is irrelevant
			broker.missedVacancy = nil
		}
		if id, ok, _ := zkdata.DecodeController([]byte(before)); ok {
			t.past.vacancy = t.whySessionEnds(event, id.String())
			t.past.broker(id.String()).lostControl = t.past.vacancy
		}
	case strings.HasPrefix(znode, zkdata.ConfigChangesPath+"/"):
		t.rememberNotification(znode, data)
	case strings.HasPrefix(znode, zkdata.ConfigPath+"/"):
		t.past.hasConfigChanges = true
		old, _ := zkdata.DecodeConfig(znode, []byte(before))
		config, _ := zkdata.DecodeConfig(znode, []byte(data))
		// The configs that a topic is created with are written before its znode. They change nothing, so nobody is
		// to blame for them, however the topic is created.
		topic, isTopic := strings.CutPrefix(znode, zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, ""))
		isForNewTopic := isTopic && !state.Znodes.Has(t.doc, zkdata.TopicPath(topic)) && !t.isLive()
		for _, key := range slices.AppendSeq(slices.Collect(maps.Keys(old)), maps.Keys(config)) { // order is irrelevant
			if old[key] == config[key] || isForNewTopic {
				continue
			}
			t.past.written[znode+" "+key+"="+config[key]] = t.blame()
			// Lowering the minimum ISR is a remedy, even if it does not go far enough.
			from, _ := configdef.Int(old[key])
			if to, isSet := configdef.Int(config[key]); key != "min.insync.replicas" || !isSet || to > from {
				t.past.written[znode+" "+key] = t.blame()
			}
		}
	}
}
