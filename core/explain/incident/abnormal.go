package incident

// This file keeps what takes the cluster outside of its normal states, where Kafka's dependencies no longer
// explain an incident: bugs, replaced rules, disabled safeguards and znodes that were edited by hand.

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// rememberEdit notes that a znode has been written or deleted by hand.
func (t *Tracker) rememberEdit(znode string) {
	t.past.edited[znode] = t.blame()
	if strings.HasPrefix(znode, zkdata.BrokersPath) || strings.HasPrefix(znode, zkdata.ControllerPath) {
		t.past.topic(zkdata.TopicOfPath(znode)).lastEdit = t.blame()
	}
}

// whyAbnormal explains the state of a topic or, for "", of the controller and the brokers.
func (t *Tracker) whyAbnormal(topic string) Cause {
	for _, scope := range []string{topic, ""} {
		if deviation := t.past.topic(scope).deviation; deviation != nil {
			return join(t.past.topic(topic).lastEdit, deviation)
		}
	}
	cause := t.past.topic(topic).lastEdit
	for _, broker := range state.Brokers.Names(t.doc) {
		if overruled := t.past.broker(broker).overruled; overruled != nil {
			return join(cause, overruled)
		}
	}
	for _, guard := range state.Guards.Names(t.doc) {
		cause = join(cause, t.fault(state.Guard(guard).Node))
	}
	return cause
}

// lastResort completes a cause that Kafka's dependencies do not lead to, if the trace has the answer.
func (t *Tracker) lastResort(key Key, cause Cause) Cause {
	abnormal := t.whyAbnormal(t.topicBehind(key, cause))
	// A real-time cluster takes every write by another process for an edit, so only a fresh one is evidence.
	switch {
	case abnormal.IsKnown() && (!t.isLive() || t.Now().TimeMS-abnormal[len(abnormal)-1].TimeMS < view.StallMS):
		return join(abnormal, cause)
	case t.isLive():
		return join(Cause{t.link(CannotTell, "")}, cause)
	case t.isLoaded && !t.past.hasInterference:
		return join(Cause{initialState}, cause)
	}
	return cause
}

// topicBehind returns the topic that an incident is about, or "".
func (t *Tracker) topicBehind(key Key, cause Cause) string {
	switch key.Kind {
	case Malfunction:
		if len(cause) == 0 {
			return ""
		}
		return kafka.TopicOf(cause[len(cause)-1].Name) // see InvalidState
	case BlockedDeletion, DormantDeletion:
		return key.Subject
	case MissedConfig:
		return strings.TrimPrefix(key.Subject, zkdata.ConfigTypeTopics+"/")
	}
	return kafka.TopicOf(key.Subject)
}
