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

// refuse reports the refusal of the command behind the current event. One that the controller has already reported, and
// that now reaches the client, takes the place of that report.
func (t *Tracker) refuse(subject, code string, cause Cause) {
	command := t.commandBehind()
	for _, key := range slices.SortedFunc(maps.Keys(t.open), compareKeys) {
		r, isAboutAll := t.open[key], events.Is[events.ToolExited](t.events[t.position].Data)
		isAbout := isAboutAll || code != "" && key.Subject == subject
		if key.Kind == RefusedRequest && key.Error == "" && isAbout && len(command) > 0 && r.Cause.has(command[0]) {
			cause = r.present()
			delete(t.open, key)
		}
	}
	if cause = join(command, cause); len(cause) == 0 || cause.decisive().Reason == Command {
		cause = cause.then(t.link(Error, "").withName(code))
	}
	t.add(Key{Kind: RefusedRequest, Subject: subject, Error: code, API: outsideAPI(t.events[t.position])}, cause)
}

// missingTopic matches what Kafka's tools print about a topic that the brokers do not list.
var missingTopic = regexp.MustCompile(`Topic '([^']+)' does not exist`)

func (t *Tracker) observeRefusals(event *trace.Event) {
	because := func(message string) Cause { return Cause{t.link(Error, "").withName(message)} }
	switch e := event.Data.(type) {
	case events.AdminResponseReceived:
		t.past.answered[event.Process()] = t.Now().Event
		results := map[string]string{e.Resource: e.Error}
		if len(e.Partitions) > 0 {
			clear(results)
			for partition, code := range e.Partitions { // they are sorted below
				results[partition] = code.Error()
			}
		}
		for _, subject := range slices.Sorted(maps.Keys(results)) {
			if code := results[subject]; code != kafka.NONE.Error() && code != kafka.ELECTION_NOT_NEEDED.Error() {
				t.refuse(subject, code, t.whyRefused(subject, code, len(e.Partitions) > 0))
			}
		}
	case events.AdminErrorExplained:
		for key, r := range t.open { // order is irrelevant
			isLatest := r.End.Event == t.past.answered[event.Process()] // the message follows its response
			if key.Kind == RefusedRequest && key.Subject == event.Entity && isLatest && r.Decisive.Reason == Error {
				cause := r.Cause.filter(func(l Link) bool { return l.Reason != Error })
				if broker, isAboutBroker := strings.CutPrefix(e.Message, request.BrokersNotAlive); isAboutBroker {
					cause = join(cause, t.whyUnregistered(broker))
				}
				r.Cause, r.periods = nil, nil
				t.explain(r, join(cause, because(e.Message)))
			}
		}
	case events.ReassignmentFailed:
		t.refuse(event.Entity, "", because(e.Error))
	case events.ReassignmentMalformed:
		t.refuse(event.Entity, "", because(e.Error))
	case events.ToolExited:
		if !e.OK && !tools.IsZooKeeperShell(e.Tool) {
			cause := because(t.past.lastPrinted)
			match := missingTopic.FindStringSubmatch(t.past.lastPrinted)
			if match != nil && t.isBeingDeleted(match[1]+"-0") {
				cause = cause.then(t.link(AlreadyDeleting, ""))
			}
			t.refuse(e.Tool, "", cause)
		}
	case events.ToolPrinted:
		if strings.TrimSpace(e.Line) != "" {
			t.past.lastPrinted = e.Line
		}
	case events.BrokerShutDown:
		t.observeExit(event.Process(), e.Error)
	case events.ZkCreate, events.ZkSetData, events.ZkDelete, events.ZkMulti:
		call := e.(events.ZkRequest).Call()
		if command := t.currentCommand(); call.Code != zk.OK && t.isByHand(event) && command != nil &&
			!events.Is[events.RunTool](command.Data) { // a tool may expect the error
			t.refuse(call.Path, call.Code.Error(), nil)
		}
		topic := path.Base(call.Path)
		if view.DiscardsDeletion(t.doc, call) {
			reason := Cause{t.link(NoPartition, "")}
			if state.Context(call.Client).AllTopics().Has(t.doc, topic) {
				reason = Cause{t.link(DeletionDisabled, "")}
			}
			delete(t.open, Key{Kind: BlockedDeletion, Subject: topic}) // it was never going to happen
			delete(t.open, Key{Kind: DormantDeletion, Subject: topic})
			// Whatever has led the controller to read the request is not why it discards it.
			t.add(Key{Kind: RefusedRequest, Subject: topic, IsDiscarded: true}, join(t.past.written[call.Path], reason))
		}
	}
}

// whyRefused explains an error code in the response to an admin request, if it comes from the state of
// the cluster and not from the request alone.
func (t *Tracker) whyRefused(subject, code string, isPartition bool) (cause Cause) {
	switch replicas := t.assigned[subject].Replicas; code {
	case kafka.PREFERRED_LEADER_NOT_AVAILABLE.Error():
		if len(replicas) > 0 {
			preferred := replica{subject, replicas[0].String()}
			cause = t.whyOffline(preferred).or(func() Cause { return t.whyNotInSync(preferred) }).
				thenIfKnown(t.link(NotEligible, preferred.broker))
		}
	case kafka.ELIGIBLE_LEADERS_NOT_AVAILABLE.Error():
		cause = t.whyNoLeader(subject)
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
		topic := strings.TrimPrefix(subject, zkdata.ConfigTypeTopics+"/")
		partition := topic + "-0"
		if isPartition {
			topic, partition = kafka.TopicOf(subject), subject
		}
		if !t.isAssigned(partition) {
			cause = t.whyDeleted(topic).thenIfKnown(t.link(NoPartition, ""))
		} else if t.isBeingDeleted(partition) {
			cause = t.whyDeleted(topic).then(t.link(AlreadyDeleting, ""))
		}
	}
	isUnanswered := strings.ToUpper(code) != code // it is not an error code
	if isUnanswered || code == kafka.NOT_CONTROLLER.Error() || code == kafka.REQUEST_TIMED_OUT.Error() {
		return t.whyAwaitsControl().or(func() Cause { return cause })
	}
	return cause
}
