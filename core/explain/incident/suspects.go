package incident

// This file keeps the interferences that explain an incident when nothing else does.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// suspect is an interference whose effects are too many to follow, such as a forged request.
type suspect struct {
	topic string // or "" for any
	cause Cause
}

func (t *Tracker) suspectEdit(znode string) {
	if rest, ok := strings.CutPrefix(znode, zkdata.TopicsPath+"/"); ok {
		topic, _, _ := strings.Cut(rest, "/")
		t.suspect(topic, t.blame())
	} else if strings.HasPrefix(znode, zkdata.BrokersPath) || strings.HasPrefix(znode, zkdata.ControllerPath) {
		t.suspect("", t.blame())
	}
}

func (t *Tracker) suspect(topic string, cause Cause) {
	const maxSuspects = 64
	suspects := t.past.suspects
	t.past.suspects = append(suspects[max(0, len(suspects)-maxSuspects):], suspect{topic, cause})
}

// lastResort completes a cause that Kafka's dependencies do not lead to. That leaves a known bug, or
// an interference that takes the cluster outside of its normal states. That conclusion needs a complete
// trace, so a real-time cluster draws it only from what has just happened.
func (t *Tracker) lastResort(key Key, cause Cause) Cause {
	var interference Cause
	for _, s := range slices.Backward(t.past.suspects) {
		isAboutTopic := key.Subject != "" && key.Kind != Malfunction
		if s.topic != "" && isAboutTopic && s.topic != key.Subject && s.topic != topicOf(key.Subject) {
			continue
		}
		if t.isLive() && len(s.cause) > 0 && t.Now().TimeMS-s.cause[len(s.cause)-1].TimeMS >= view.StallMS {
			break
		}
		if len(s.cause) > 0 && s.cause[len(s.cause)-1].Reason == KnownBug {
			return join(cause, interference, s.cause)
		}
		if len(interference) < 2 {
			interference = join(s.cause, interference)
		}
	}
	if t.isLive() {
		return join(interference.or(func() Cause { return Cause{t.link(CannotTell, "")} }), cause)
	}
	for _, node := range []state.Node{state.Guards.Node, state.LaggingServers.Node, state.Holds.Node} {
		for _, name := range t.doc.Names(node.Path...) {
			interference = join(interference, t.fault(state.Node{Path: append(slices.Clone(node.Path), name)}))
		}
	}
	switch {
	case interference.IsKnown():
		return join(interference, cause)
	case t.isLoaded:
		return join(Cause{initialState}, cause)
	}
	return cause
}
