package incident

// This file finds the requests that are refused, and the reason for each.

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// outsideAPI returns the API of the request that an event answers, if an outside client of a real-time cluster
// sent it. The entity is then the request, as in "CreatePartitions c1", instead of its resource.
func outsideAPI(event *trace.Event) (api string) {
	if e, ok := event.Data.(events.AdminResponseReceived); ok && event.Entity != e.Resource {
		api, _, _ = strings.Cut(event.Entity, " ")
	}
	return api
}

// refuse reports the refusal of the command behind the current event. The code is "" if the refusal is not a response
// with an error code.
func (t *Tracker) refuse(subject, code string, cause Cause) {
	event := t.events[t.position]
	command := t.commandBehind()
	// The controller may have reported this refusal already, without a code. Now that it reaches the client, it takes
	// the place of that report, and keeps its cause. A tool's exit does so for every subject.
	isToolExit := events.Is[events.ToolExited](event.Data)
	for _, key := range slices.SortedFunc(maps.Keys(t.open), compareKeys) {
		r := t.open[key]
		isEarlierReport := key.Kind == RefusedRequest && key.Error == "" && len(command) > 0 && r.Cause.has(command[0])
		if isEarlierReport && (isToolExit || code != "" && key.Subject == subject) {
			cause = r.present()
			delete(t.open, key)
		}
	}
	cause = join(command, cause)
	if len(cause) == 0 || cause.decisive().Reason == Command { // the code is the only reason known
		cause = cause.then(t.errorLink(code))
	}
	t.add(Key{Kind: RefusedRequest, Subject: subject, Error: code, API: outsideAPI(event)}, cause)
}

// errorLink returns a link for an error code or message.
func (t *Tracker) errorLink(message string) Link { return t.link(Error, "").withName(message) }

// missingTopic matches what Kafka's tools print about a topic that the brokers do not list.
var missingTopic = regexp.MustCompile(`Topic '([^']+)' does not exist`)

// observeRefusals reports the refusal that an event shows, if any.
func (t *Tracker) observeRefusals(event *trace.Event) {
	switch e := event.Data.(type) {
	case events.AdminResponseReceived:
		t.past.answered[event.Process()] = t.Now().Event
		t.observeAdminResponse(e)
	case events.AdminErrorExplained:
		t.observeErrorMessage(event, e.Message)
	case events.ReassignmentFailed:
		t.refuse(event.Entity, "", Cause{t.errorLink(e.Error)})
	case events.ReassignmentMalformed:
		t.refuse(event.Entity, "", Cause{t.errorLink(e.Error)})
	case events.ToolExited:
		if !e.OK && !tools.IsZooKeeperShell(e.Tool) {
			t.refuse(e.Tool, "", t.whyToolFailed())
		}
	case events.ToolPrinted:
		if strings.TrimSpace(e.Line) != "" {
			t.past.lastPrinted = e.Line
		}
	case events.BrokerShutDown:
		t.observeExit(event.Process(), e.Error)
	case events.ZkCreate, events.ZkSetData, events.ZkDelete, events.ZkMulti:
		t.observeZooKeeperWrite(event, e.(events.ZkRequest))
	}
}

// observeAdminResponse reports each error in a response: one for each partition or, if it has none, for its resource.
func (t *Tracker) observeAdminResponse(e events.AdminResponseReceived) {
	isByPartition := len(e.Partitions) > 0
	codes := map[string]string{}                // by subject
	for partition, code := range e.Partitions { // they are sorted below
		codes[partition] = code.Error()
	}
	if !isByPartition {
		codes[e.Resource] = e.Error
	}
	for _, subject := range slices.Sorted(maps.Keys(codes)) {
		if code := codes[subject]; code != kafka.NONE.Error() && code != kafka.ELECTION_NOT_NEEDED.Error() {
			t.refuse(subject, code, t.whyRefused(subject, code, isByPartition))
		}
	}
}

// observeErrorMessage handles the message that follows an error response. If the error code was the only reason known
// for that refusal, the message takes its place.
func (t *Tracker) observeErrorMessage(event *trace.Event, message string) {
	for key, r := range t.open { // order is irrelevant
		isLatest := r.End.Event == t.past.answered[event.Process()]
		if key.Kind != RefusedRequest || key.Subject != event.Entity || !isLatest || r.Decisive.Reason != Error {
			continue
		}
		cause := r.Cause.filter(func(l Link) bool { return l.Reason != Error })
		if broker, isAboutBroker := strings.CutPrefix(message, request.BrokersNotAlive); isAboutBroker {
			cause = join(cause, t.whyUnregistered(broker))
		}
		r.forgetCause()
		t.explain(r, cause.then(t.errorLink(message)))
	}
}

// whyToolFailed explains a tool's failure by the last line that it has printed.
func (t *Tracker) whyToolFailed() Cause {
	cause := Cause{t.errorLink(t.past.lastPrinted)}
	if match := missingTopic.FindStringSubmatch(t.past.lastPrinted); match != nil && t.isBeingDeleted(match[1]+"-0") {
		return cause.then(t.link(AlreadyDeleting, ""))
	}
	return cause
}

// observeZooKeeperWrite reports a write by hand that has failed, and a controller's removal of a deletion marker that
// it has not acted on.
func (t *Tracker) observeZooKeeperWrite(event *trace.Event, write events.ZkRequest) {
	call := write.Call()
	command := t.currentCommand()
	isTyped := command != nil && !events.Is[events.RunTool](command.Data) // a tool may expect the error
	if call.Code != zk.OK && isTyped && t.isByHand(event) {
		t.refuse(call.Path, call.Code.Error(), nil)
	}
	if !view.DiscardsDeletion(t.doc, call) {
		return
	}
	topic := path.Base(call.Path)
	reason := NoPartition
	if state.Context(call.Client).AllTopics().Has(t.doc, topic) {
		reason = DeletionDisabled
	}
	delete(t.open, Key{Kind: BlockedDeletion, Subject: topic}) // it was never going to happen
	delete(t.open, Key{Kind: DormantDeletion, Subject: topic})
	// Blame the marker. Whatever has led the controller to read it is not why it discards it.
	cause := t.past.written[call.Path].then(t.link(reason, ""))
	t.add(Key{Kind: RefusedRequest, Subject: topic, IsDiscarded: true}, cause)
}

// whyRefused explains an error code in the response to an admin request, if it comes from the state of
// the cluster and not from the request alone.
func (t *Tracker) whyRefused(subject, code string, isPartition bool) (cause Cause) {
	switch code {
	case kafka.PREFERRED_LEADER_NOT_AVAILABLE.Error():
		if replicas := t.assigned[subject].Replicas; len(replicas) > 0 {
			preferred := replica{subject, replicas[0].String()}
			cause = t.whyOffline(preferred).or(func() Cause { return t.whyNotInSync(preferred) }).
				thenIfKnown(t.link(NotEligible, preferred.broker))
		}
	case kafka.ELIGIBLE_LEADERS_NOT_AVAILABLE.Error():
		cause = t.whyNoRecordedLeader(subject)
	case kafka.INVALID_REPLICATION_FACTOR.Error():
		for _, broker := range state.Brokers.Names(t.doc) {
			cause = join(cause, t.whyUnregistered(broker).Commands())
		}
	case kafka.UNKNOWN_SERVER_ERROR.Error(): // an expiry fails the ZooKeeper calls that a broker was waiting for
		for _, broker := range state.Brokers.Names(t.doc) {
			if t.hasJustExpired(broker) {
				cause = join(cause, t.past.broker(broker).unregistered.Commands())
			}
		}
	case kafka.TOPIC_ALREADY_EXISTS.Error():
		if blocked := t.open[Key{Kind: BlockedDeletion, Subject: subject}]; blocked != nil {
			cause = blocked.Cause.Commands()
		} else if !state.Znodes.Has(t.doc, zkdata.TopicPath(subject)) {
			cause = t.whyEdited(subject + "-0").thenIfKnown(t.link(StillListed, ""))
		}
	case kafka.REQUEST_TIMED_OUT.Error():
		if dormant := t.open[Key{Kind: DormantDeletion, Subject: subject}]; dormant != nil {
			cause = dormant.present()
		}
	case kafka.TOPIC_DELETION_DISABLED.Error():
		cause = Cause{t.link(DeletionDisabled, "")}
	case kafka.UNKNOWN_TOPIC_OR_PARTITION.Error():
		cause = t.whyUnknown(subject, isPartition)
	}
	isUnanswered := strings.ToUpper(code) != code // error codes are in upper case, so this describes a failure
	if isUnanswered || code == kafka.NOT_CONTROLLER.Error() || code == kafka.REQUEST_TIMED_OUT.Error() {
		return t.whyAwaitsControl().or(func() Cause { return cause })
	}
	return cause
}

// whyUnknown explains UNKNOWN_TOPIC_OR_PARTITION, if a deletion is behind it. The subject is a partition, a topic, or
// a config entity such as "topics/a".
func (t *Tracker) whyUnknown(subject string, isPartition bool) Cause {
	topic := strings.TrimPrefix(subject, zkdata.ConfigTypeTopics+"/")
	partition := topic + "-0" // every topic has this one
	if isPartition {
		topic = kafka.TopicOf(subject)
		partition = subject
	}
	switch {
	case !t.isAssigned(partition):
		return t.whyDeleted(topic).thenIfKnown(t.link(NoPartition, ""))
	case t.isBeingDeleted(partition):
		return t.whyDeleted(topic).then(t.link(AlreadyDeleting, ""))
	}
	return nil
}
