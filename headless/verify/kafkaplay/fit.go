package kafkaplay

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

// This file rates each action that the simulation could take next, such as delivering a message, by
// whether it keeps to the order of events recorded from real Kafka.

// A fit rates how well taking a pending action now would agree with the recording. Lower is better.
type fit int

const (
	fits          fit = iota
	deferred          // fits, but waits for other actions that do
	wrongOrder        // would reorder a notification or a session close
	wrongResponse     // would get a different response, or reorder writes
	unrecorded        // is not among the thread's next recorded requests
	forbidden         // did not happen in this step and is never chosen
)

// fit rates an action, taking the hints into account.
func (s *scheduler) fit(action *sim.Action) fit {
	if f := s.fitIgnoringHints(action); f != fits || !s.hints.deferred[action.ID()] {
		return f
	}
	return deferred
}

func (s *scheduler) fitIgnoringHints(action *sim.Action) fit {
	switch {
	case action.Kind == sim.SessionExpiry:
		return s.expiryFit(action)
	case action.ReconnectingClient() != "" && action.ReconnectingClient() != "admin" &&
		s.resumeResult(action.ReconnectingClient()) == "":
		return forbidden // The step ended during the client's reconnect backoff.
	}
	if action.Kind == sim.ControlResponse && s.responseMissing(action) {
		return forbidden
	}
	if action.Kind == sim.ThreadWake && strings.HasPrefix(action.ID(), action.Process()+".shutdown#") &&
		s.sentAllShutdownRequests(action.Process()) {
		if f := s.closeSessionFit(action.Process()); f != fits {
			return f
		}
	}
	client, id, op, ok := action.ZKRequest()
	if !ok || client == "admin" {
		return fits
	}
	k := threadKey{client, s.observer.thread(client, id, op, op.Kind.String())}
	e := s.find(k, keyOf(s.observer.normalizer.encodeOp(withoutData(op))), false)
	switch {
	case e == nil:
		return unrecorded
	case !s.responseMatches(e, op):
		return wrongResponse
	case e.writeRank > 0 && s.nextWriteRank() < s.batchRank(k, e):
		return wrongResponse
	case s.awaitsEvent(k, e) || e.writeRank > 0 && s.firesTooEarly(op):
		return wrongOrder
	}
	return fits
}

// withoutData returns op without its payloads, which are slow to decode and not part of its key.
func withoutData(op zk.Op) zk.Op {
	op.Data, op.Ops = nil, slices.Clone(op.Ops)
	for i := range op.Ops {
		op.Ops[i].Data = nil
	}
	return op
}

// expiryFit rates a session expiry, which is allowed only if the recording shows one. It normally
// waits until the cluster is idle. Retries to a dead broker can prevent that, so it also fits once
// the session timeout has passed.
func (s *scheduler) expiryFit(action *sim.Action) fit {
	client := strings.TrimPrefix(action.Description, "session of ")
	since, silent := s.deadSince[action.ID()]
	if !silent && !s.simulation.Running(brokerID(client)) {
		s.deadSince[action.ID()] = s.simulation.Now()
	}
	switch {
	case !s.expectsExpiry(client):
		return forbidden
	case silent && s.simulation.Now() >= since+sessionTimeoutMS:
		return fits
	}
	return deferred
}

// sentAllShutdownRequests reports whether a broker has sent as many ControlledShutdown requests as
// were recorded.
func (s *scheduler) sentAllShutdownRequests(client string) bool {
	sent := 0
	for _, r := range s.observer.toController {
		if r.from == client && r.fields["kind"] == (request.ControlledShutdown{}).Kind() {
			sent++
		}
	}
	return sent >= s.shutdowns[client]
}

// closeSessionFit rates letting a broker that is shutting down close its session. It must first
// send its recorded control requests. If no command stopped it, this step must also contain the
// closeSession, and all earlier requests must have been matched.
func (s *scheduler) closeSessionFit(client string) fit {
	if s.hasUnsentRequests(client) {
		return wrongOrder
	}
	if !s.launched[brokerID(client)] {
		return fits
	}
	for _, e := range s.want[threadKey{client, controllerThread}] {
		switch {
		case e.fields.text("op") == "closeSession":
			return fits
		case !e.matched && !e.event && !e.connect:
			return wrongOrder
		}
	}
	return forbidden
}

// responseMissing reports whether action delivers a running broker's response that did not arrive
// before the recorded step ended.
func (s *scheduler) responseMissing(action *sim.Action) bool {
	channel, _, _ := strings.Cut(strings.TrimPrefix(action.ID(), "response."), "#")
	_, id, _ := strings.Cut(action.Description, " ")
	sent := s.observer.inFlight[channel+"/"+id]
	if sent == nil || !s.simulation.Running(brokerID(sent.to)) {
		return false
	}
	r := s.counterpart(sent)
	return r != nil && r.response["response"] == noResponse
}

// noResponse is the recorded response of a request that got none within its step.
const noResponse = "none"

// hasUnsentRequests reports whether a controller has sent fewer requests than were recorded.
// Kafka's RequestSendThreads keep running while the rest of the broker shuts down.
func (s *scheduler) hasUnsentRequests(client string) bool {
	sent, recorded := 0, 0
	for _, r := range s.observer.requests {
		if r.from == client {
			sent++
		}
	}
	for channel, list := range s.requests {
		if from, _, _ := strings.Cut(channel, "→"); from == client {
			recorded += len(list)
		}
	}
	return sent < recorded
}

// responseMatches reports whether op would get the response recorded in e if it ran now.
func (s *scheduler) responseMatches(e *entry, op zk.Op) bool {
	want := e.fields.text("err")
	if want == "" {
		return true // No response was recorded.
	}
	code := s.store.predictCode(op)
	if want == "failed" {
		return code != zk.OK
	}
	if code.Error() != want {
		return false
	}
	if version, ok := e.fields[readVersionField]; ok {
		return canonical(version) == canonical(s.store.peek(op).Stat.Version)
	}
	if children, ok := e.fields["children"].([]any); ok {
		return sameSet(children, s.store.peek(op).Children)
	}
	return true
}

func sameSet(want []any, got []string) bool {
	if len(want) != len(got) {
		return false
	}
	for _, x := range want {
		s, _ := x.(string)
		if !slices.Contains(got, s) {
			return false
		}
	}
	return true
}

// nextWriteRank returns the lowest rank of an unmatched write, or lastRank if there is none.
func (s *scheduler) nextWriteRank() int {
	low := lastRank
	for _, list := range s.want {
		for _, e := range list {
			if e.writeRank > 0 && !e.matched {
				low = min(low, e.writeRank)
			}
		}
	}
	return low
}

// batchRank returns the lowest rank of an unmatched write in e's batch. Writes within a batch may
// run in any order.
func (s *scheduler) batchRank(k threadKey, e *entry) int {
	low := e.writeRank
	for _, x := range s.want[k] {
		if x.batch == e.batch && x.writeRank > 0 && !x.matched {
			low = min(low, x.writeRank)
		}
	}
	return low
}

// awaitsEvent reports whether a notification that was recorded before the response to e has yet to
// fire.
func (s *scheduler) awaitsEvent(k threadKey, e *entry) bool {
	position := 0
	for _, x := range s.want[k] {
		if x == e {
			break
		}
		if !x.event && !x.connect {
			position++
		}
	}
	for _, x := range s.want[k] {
		if x.event && !x.matched && x.position <= position && !firedBy(x, e) {
			return true
		}
	}
	return false
}

// firedBy reports whether the write e may itself trigger the notification x.
func firedBy(x, e *entry) bool {
	return e.writeRank > 0 && strings.Contains(e.key, x.fields.text("path"))
}

// firesTooEarly reports whether op would notify a thread that has not reached the position at which
// the notification was recorded.
func (s *scheduler) firesTooEarly(op zk.Op) bool {
	for k, list := range s.want {
		for _, x := range list {
			if !x.event || x.matched {
				continue
			}
			if causes(op, x) && x.position > s.observer.traffic.requestCount(k) {
				return true
			}
			break
		}
	}
	return false
}

// causes reports whether op would trigger the notification x, given a watch.
func causes(op zk.Op, x *entry) bool {
	if op.Kind == zk.Multi {
		return slices.ContainsFunc(op.Ops, func(o zk.Op) bool { return causes(o, x) })
	}
	path := x.fields.text("path")
	switch x.fields.text("event") {
	case zk.NodeChildrenChanged.String():
		return (op.Kind == zk.Create || op.Kind == zk.Delete) && parent(op.Path) == path
	case zk.NodeDataChanged.String():
		return op.Kind == zk.Set && op.Path == path
	case zk.NodeCreated.String():
		return op.Kind == zk.Create && op.Path == path
	}
	return op.Kind == zk.Delete && op.Path == path
}
