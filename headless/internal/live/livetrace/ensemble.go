package livetrace

// This file applies the election of a ZooKeeper leader to the sessions.

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

func electsLeader(o *Observation) bool {
	observed, ok := o.Data.(events.ZkServerObserved)
	return ok && observed.Role == state.ServerLeader
}

// restartCountdowns gives each silent session its whole timeout again, as a new leader does.
func (a *Assembler) restartCountdowns() state.Changes {
	var changes state.Changes
	for _, id := range state.Sessions.Names(a.doc) {
		if session := state.Session(id); session.ExpiresAtMS().Exists(a.doc) {
			changes.Add(session.ExpiresAtMS().Set(a.current.TimeMS + int64(session.TimeoutMS().Get(a.doc))))
		}
	}
	return changes
}
