package livetrace

// This file applies the election of a ZooKeeper leader to the sessions.

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// electsLeader reports whether o finds a server newly in charge of expiring sessions.
func (a *Assembler) electsLeader(o *Observation) bool {
	observed, ok := o.Data.(events.ZkServerObserved)
	return ok && (observed.Role == state.ServerLeader || observed.Role == state.ServerStandalone) &&
		observed.Role != state.ZkServer(observed.Server).Role().Get(a.doc)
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
