package livetrace

// This file checks the state document against what an independent client reads from ZooKeeper.

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
)

// Survey is what an independent client read from ZooKeeper after the last observation of a burst.
type Survey struct {
	// Reads has the list of brokers, their registrations, /controller and /controller_epoch. It is nil if
	// ZooKeeper could not be read.
	Reads []*Call
	// Topics has the lists of topics, deletion requests and partitions, the assignments and the partition
	// states, unless TooLarge is set.
	Topics   []*Call
	TooLarge bool
	SinceMS  int64 // from when a change in ZooKeeper may have gone unnoticed
	TimeMS   int64 // when the burst ended
	// Overtaken is set if the brokers did more in the meantime, or one of the znodes changed. The reads may
	// then belong to different moments, so they are left to the next burst.
	Overtaken bool
	// OpenSessions returns the IDs of the open sessions, in one list for each server that tells. It asks
	// the servers, so it is called only when an ephemeral znode has gone and nothing else says why.
	OpenSessions func() [][]int64
}

func (s *Survey) succeeded() bool { return s != nil && s.Reads != nil }

// isSnapshot reports whether the reads show ZooKeeper as it was at the end of the burst.
func (s *Survey) isSnapshot() bool { return s.succeeded() && !s.Overtaken }

// findsOwner reports whether a session owns an ephemeral znode, which proves that it has not ended.
func (s *Survey) findsOwner(session string) bool {
	return s != nil && slices.ContainsFunc(s.Reads, func(read *Call) bool {
		return read.Result.Stat.EphemeralOwner != 0 && ownerOf(read.Result.Stat) == session
	})
}

// listedFate looks a session up in the servers' lists. A follower may still list one that has ended.
// The lists are newer than the event, so a deletion in the last second before an expiry can pass for the expiry.
func (s *Survey) listedFate(session string) sessionFate {
	fate := sessionUnknown
	for _, ids := range s.OpenSessions() {
		if !slices.ContainsFunc(ids, func(id int64) bool { return state.TagSession(id) == session }) {
			return sessionEnded
		}
		fate = sessionAlive
	}
	return fate
}

// NeedsSurvey reports whether an observation may go with a change in ZooKeeper, unlike the fetches
// and timers of an idle cluster.
func (o *Observation) NeedsSurvey() bool {
	_, isCommand := o.Data.(events.Command)
	return isCommand || o.Call != nil || o.Notification != nil || o.Request != nil || o.IDs.Session != ""
}

// awaitSurvey marks the znodes as unchecked until the next snapshot, if other processes can change them.
func (a *Assembler) awaitSurvey() {
	if survey := a.burst.survey; survey != nil && state.RemoteBrokers.Exists(a.doc) && !remote.IsUnchecked(a.doc) {
		a.deduce(env.TraceEvent{
			Data: events.RemoteCheckDue{}, Changes: state.Changes{state.UncheckedSinceMS.Set(survey.SinceMS)},
		})
	}
}

// check records whatever a survey shows that no broker has noticed, and whether there was an answer.
func (a *Assembler) check(survey *Survey) {
	a.current = &Observation{TimeMS: survey.TimeMS}
	a.awaitSurvey()
	var changes state.Changes
	if survey.isSnapshot() {
		for _, read := range survey.Reads {
			if read.Op.Path == zkdata.ControllerEpochPath {
				a.checkEpoch(read)
			} else {
				a.checkEphemeral(read)
			}
		}
		a.checkOthers(survey)
		a.hasSurveyed = true
		if !survey.TooLarge && a.hasConnectedController() { // otherwise its write may be unread, or still on its way
			a.hasUncertainWrites = false
		}
		unread := survey.TooLarge && state.RemoteBrokers.Exists(a.doc) && !a.hasOwnController()
		if unread != state.TopicsUnread.Get(a.doc) {
			changes.Add(state.TopicsUnread.SetIf(unread, true))
		}
	}
	failed := !survey.succeeded()
	if failed != state.Unverified.Get(a.doc) && (failed || survey.isSnapshot()) {
		changes.Add(state.Unverified.SetIf(failed, true))
	}
	if remote.IsUnchecked(a.doc) && (failed || survey.isSnapshot()) {
		changes.Add(state.UncheckedSinceMS.Unset())
	}
	a.recordChecked(!failed, changes)
}

// checkEphemeral checks /controller, a registration or the list of brokers.
func (a *Assembler) checkEphemeral(read *Call) {
	znode, result := read.Op.Path, read.Result
	switch owner, actual := a.owner(znode), ownerOf(result.Stat); {
	case read.Op.Kind != zk.Get || result.Err != zk.OK:
	case owner != "" && owner != actual:
		a.explainRemoval(znode, result.Zxid)
		a.explainContent(znode, result)
	case owner == "" && (!a.hasSurveyed || a.tree.has(znode) || state.Sessions.Has(a.doc, actual)):
		a.explainRead(read)
		a.recordChecked(true, a.corrections(read)) // no other process has just created it
	case owner == "":
		a.explainContent(znode, result)
	}
	a.explainRead(read)
}

// checkEpoch records another client's write to /controller_epoch, which no broker watches. Only while a
// controller elected in this process holds /controller is it certain that no election made the change.
func (a *Assembler) checkEpoch(read *Call) {
	controller, _ := view.CurrentController(a.doc)
	switch znode := read.Op.Path; {
	case !state.Context(controller).Epoch().Exists(a.doc):
	case read.Result.Err == zk.OK:
		a.explainContent(znode, read.Result)
	case a.tree.has(znode):
		a.explainRemoval(znode, read.Result.Zxid)
	}
}
