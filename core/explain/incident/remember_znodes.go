package incident

// This file updates the past when a znode is created, written or deleted.

import (
	"maps"
	"path"
	"slices"
	"strings"

	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// rememberCreation forgets what was true of an earlier broker registration or topic at the same path.
func (t *Tracker) rememberCreation(znode string) {
	if broker, ok := strings.CutPrefix(znode, zkdata.BrokerIDsPath+"/"); ok {
		t.past.broker(broker).sessionEnded = nil
	}
	if topic := zkdata.TopicOfPath(znode); znode == zkdata.TopicPath(topic) {
		t.rememberNewTopic(topic)
	}
}

// rememberWrite notes which command has written a znode, if that is an edit by hand or an operator's request. Any
// other write is Kafka's own work, and clears the blame.
func (t *Tracker) rememberWrite(event *trace.Event, znode string) {
	if !t.corrupted[znode] { // a new controller rewrites such a znode without repairing it
		delete(t.past.written, znode)
	}
	isByHand := t.isByHand(event)
	if isByHand || holdsRequest(znode) {
		t.past.written[znode] = t.blame()
	}
	// If a DeleteTopics request had to wait for ZooKeeper, the trace links the write of its marker to whatever ended
	// the wait. Blame the request instead.
	topic, isMarker := strings.CutPrefix(znode, zkdata.DeleteTopicsPath+"/")
	if isMarker && !isRequest(t.currentCommand()) {
		if command := t.past.requests[topic]; command != nil && IsBlamable(command) {
			t.past.written[znode] = t.linkTo(command)
		}
	}
	if isByHand {
		t.rememberEdit(znode)
	}
}

// holdsRequest reports whether a znode holds what an operator has asked for: anything under /admin or /config, except
// for the notifications under /config/changes.
func holdsRequest(znode string) bool {
	isAdmin := strings.HasPrefix(znode, zkdata.AdminPath+"/")
	isConfig := strings.HasPrefix(znode, zkdata.ConfigPath+"/") && !strings.HasPrefix(znode, zkdata.ConfigChangesPath)
	return isAdmin || isConfig
}

// rememberDeletion updates the past with the deletion of a znode.
func (t *Tracker) rememberDeletion(event *trace.Event, znode string) {
	if t.isByHand(event) {
		t.rememberDeletionByHand(znode)
	}
	if broker, ok := strings.CutPrefix(znode, zkdata.BrokerIDsPath+"/"); ok {
		b := t.past.broker(broker)
		b.unregistered = t.whySessionEnds(event, broker)
		b.hasLeft = true
	}
	if topic := path.Base(znode); znode == zkdata.DeleteTopicPath(topic) || znode == zkdata.TopicPath(topic) {
		t.past.topic(topic).isAccepted = false
	}
	if topic := zkdata.TopicOfPath(znode); znode == zkdata.TopicPath(topic) {
		t.rememberTopicRemoval(event, topic)
	}
	if n, ok := t.past.notifications[znode]; ok {
		t.rememberPurge(event, znode, n)
	}
}

func (t *Tracker) rememberDeletionByHand(znode string) {
	t.rememberEdit(znode)
	t.past.edited[removal(znode)] = t.blame()
	if isMarker := path.Dir(znode) == zkdata.DeleteTopicsPath; isMarker {
		// The controller goes on with a deletion that it has read, so past.written keeps the request.
		t.past.edited[removal(zkdata.DeleteTopicsPath+"/")] = t.blame() // stands for any of its children
	} else {
		t.past.written[znode] = t.blame()
	}
}

// rememberTopicRemoval notes why a topic's znode has been deleted.
func (t *Tracker) rememberTopicRemoval(event *trace.Event, topic string) {
	cause := t.whyDeleted(topic)
	// In a real-time cluster, a controller in another process looks like somebody who edits znodes by hand.
	isSurelyByHand := t.isByHand(event) && !t.isLive()
	if isSurelyByHand || cause == nil {
		cause = t.blame()
	}
	t.past.topic(topic).isRemoved = true
	t.past.topic(topic).removal = cause
}

// rememberData updates the decoded copy of a znode whose data has changed, and notes what the change means.
func (t *Tracker) rememberData(event *trace.Event, znode, before string) {
	if topic, number, ok := zkdata.SplitStatePath(znode); ok {
		t.rememberStateZnode(znode, topic+"-"+number)
		return
	}
	t.decodeZnode(znode)
	data := state.Znode(znode).Data().Get(t.doc)
	switch {
	case znode == zkdata.ControllerPath:
		t.rememberControllerZnode(event, before)
	case strings.HasPrefix(znode, zkdata.ConfigChangesPath+"/"):
		t.rememberNotification(znode, data)
	case strings.HasPrefix(znode, zkdata.ConfigPath+"/"):
		t.rememberConfig(znode, before, data)
	}
}

func (t *Tracker) rememberStateZnode(znode, partition string) {
	old, existed := t.stored[partition]
	t.decodeZnode(znode)
	if stored, exists := t.stored[partition]; exists {
		t.rememberState(partition, old, stored, existed)
		t.past.partition(partition).erased = nil
	} else if existed {
		t.past.partition(partition).erased = &old
	}
}

// rememberControllerZnode notes why the broker that /controller named before the current event has lost it.
func (t *Tracker) rememberControllerZnode(event *trace.Event, before string) {
	for _, broker := range t.past.brokers { // order is irrelevant
		broker.missedVacancy = nil
	}
	if id, ok, _ := zkdata.DecodeController([]byte(before)); ok {
		t.past.vacancy = t.whySessionEnds(event, id.String())
		t.past.broker(id.String()).lostControl = t.past.vacancy
	}
}

// rememberConfig notes which command has changed each config in a znode under /config.
func (t *Tracker) rememberConfig(znode, before, after string) {
	t.past.hasConfigChanges = true
	// The configs that a topic is created with are written before its znode. They change nothing, so nobody is
	// to blame for them, however the topic is created.
	topic, isTopic := strings.CutPrefix(znode, zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, ""))
	if isTopic && !state.Znodes.Has(t.doc, zkdata.TopicPath(topic)) && !t.isLive() {
		return
	}
	old, _ := zkdata.DecodeConfig(znode, []byte(before))
	config, _ := zkdata.DecodeConfig(znode, []byte(after))
	for _, name := range slices.AppendSeq(slices.Collect(maps.Keys(old)), maps.Keys(config)) { // order is irrelevant
		if old[name] == config[name] {
			continue
		}
		t.past.written[configValueKey(znode, name, config[name])] = t.blame()
		// Lowering the minimum ISR is a remedy, even if it does not go far enough, so the earlier command stays.
		from, _ := configdef.Int(old[name])
		to, isSet := configdef.Int(config[name])
		if isRemedy := name == minISRConfig && isSet && to <= from; !isRemedy {
			t.past.written[configKey(znode, name)] = t.blame()
		}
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
