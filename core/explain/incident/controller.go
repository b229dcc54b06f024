package incident

// This file explains why the controller cannot do its work, or why it and a broker do not hear from each other.

import (
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// controller is like view.CurrentController. That decodes /controller, which is too costly to repeat for every replica.
func (t *Tracker) controller() (broker string, role view.ControllerRole) {
	if t.role == "" {
		t.current, t.role = view.CurrentController(t.doc)
	}
	return t.current, t.role
}

// knowsController is false if a real-time cluster cannot read ZooKeeper, unless the reason is a lost quorum.
func (t *Tracker) knowsController() bool {
	return !state.Unverified.Get(t.doc) || state.QuorumLost.Get(t.doc)
}

// controllerConditions finds a missing controller, zombie controllers, and brokers that reject the controller.
func (t *Tracker) controllerConditions() (conditions []condition) {
	if !t.knowsController() || !state.Brokers.Exists(t.doc) {
		return nil
	}
	cause := t.whyNoControl()
	if t.past.failedElection != nil { // the next winner counts only once it has survived its failover
		cause = cause.or(t.whyNoElection)
	}
	if cause != nil || view.LacksController(t.doc) {
		conditions = append(conditions, condition{Key{Kind: NoController}, cause})
	}
	for _, broker := range view.Controllers(t.doc) {
		if view.IsZombie(t.doc, broker) {
			cause := join(t.past.broker(broker).lostControl, t.whyStuck(broker, "controller")).
				then(t.link(Unaware, broker))
			conditions = append(conditions, condition{Key{Kind: StaleController, Broker: broker}, cause})
		}
	}
	for _, broker := range state.Brokers.Names(t.doc) {
		if cause := t.whyRejecting(broker); cause != nil {
			conditions = append(conditions, condition{Key{Kind: RejectedController, Broker: broker}, cause})
		}
	}
	return conditions
}

// whyNoControl explains why no controller can react to a change.
func (t *Tracker) whyNoControl() Cause {
	if cause := t.whyNoQuorum(); cause != nil {
		return cause
	}
	switch broker, role := t.controller(); {
	case role == view.Fenced: // the epoch has been edited, or /controller has been made to name a zombie
		edits := join(t.past.written[zkdata.ControllerPath], t.past.written[zkdata.ControllerEpochPath])
		return edits.then(t.link(OutdatedEpoch, broker))
	case role == view.Unelected:
		return t.past.written[zkdata.ControllerPath].then(t.link(Unelected, broker))
	case role == view.Active:
		return t.whyNotReplaced(broker)
	case state.Znodes.Has(t.doc, zkdata.ControllerPath): // but no running broker claims it
		owner := state.Session(state.Znode(zkdata.ControllerPath).EphemeralOwner().Get(t.doc)).Client().Get(t.doc)
		if edit := t.past.written[zkdata.ControllerPath]; edit != nil || !state.Brokers.Has(t.doc, owner) {
			return edit.thenIfKnown(t.link(NoCandidate, ""))
		}
		return t.whyNotReplaced(owner)
	case view.LacksController(t.doc):
		return t.whyNoElection()
	}
	return nil
}

// whyAwaitsControl explains a wait for the controller's next move, if no controller can make it.
func (t *Tracker) whyAwaitsControl() Cause {
	return t.whyNoControl().thenIfKnown(t.link(NeedsControl, ""))
}

// whyNotReplaced explains why the broker that holds /controller does not work, and still holds it.
func (t *Tracker) whyNotReplaced(broker string) Cause {
	stuck := t.whyStuck(broker, "controller")
	if undetected := t.whyUndetected(broker, zkdata.ControllerPath); undetected != nil {
		if dropped := t.past.broker(broker).dropped; dropped != nil && stuck == nil { // its session is not at stake
			return dropped.then(t.link(Reconnecting, broker))
		}
		// It may have restarted, while the old session still owns the znode.
		return join(stuck.or(func() Cause { return t.past.broker(broker).exited }), undetected)
	}
	return stuck.thenIfKnown(t.link(KeepsControl, broker))
}

// whyNoElection explains why no broker creates /controller.
func (t *Tracker) whyNoElection() Cause {
	vacancy := t.past.vacancy
	if failure := t.past.failedElection; failure != nil {
		return join(vacancy, t.whyAbnormal(""), failure)
	}
	var obstacles, missed Cause
	for _, candidate := range state.Brokers.Names(t.doc) {
		stuck := t.whyStuck(candidate, "controller").or(func() Cause { return t.whyStuck(candidate, "startup") })
		if cause := t.past.broker(candidate).missedVacancy; cause != nil {
			missed = join(missed, cause)
		} else if stuck == nil { // it is about to try
			return vacancy.thenIfKnown(t.link(AwaitsElection, ""))
		}
		obstacles = join(obstacles, stuck)
	}
	if missed != nil {
		return join(vacancy, obstacles, missed)
	}
	return join(vacancy, obstacles).thenIfKnown(t.link(NoCandidate, ""))
}

// whyRejecting explains why a broker rejects the requests of the active controller. Controller epochs only
// rise, so that takes an edit of /controller_epoch, which the latest election has since overwritten.
func (t *Tracker) whyRejecting(broker string) Cause {
	controller, role := t.controller()
	epoch, isKnown := state.Context(controller).Epoch().Lookup(t.doc)
	seen := state.Broker(broker).ControllerEpoch().Get(t.doc)
	// A controller that has yet to notice its successor is a zombie instead, and is rightly rejected.
	if role != view.Active || !isKnown || seen <= epoch || state.Unverified.Get(t.doc) {
		return nil
	}
	return t.past.edited[zkdata.ControllerEpochPath].then(t.link(EpochTooLow, controller))
}

// whyUninformed explains why the controller's requests do not take effect on a broker.
func (t *Tracker) whyUninformed(broker string) Cause {
	cause := earliest(t.whyUnresponsive(broker), t.whyUnregistered(broker))
	if controller, _ := t.controller(); controller != "" {
		cause = earliest(cause, t.whyBlocked(state.RequestRoute(controller, broker, "control")), t.whyRejecting(broker))
	}
	// A broker that does get a LeaderAndIsr request still has to read the topic's config before it creates a log.
	return cause.or(t.whyNoControl).
		or(func() Cause { return t.whyNoZooKeeper(broker).thenIfKnown(t.link(AwaitsLogConfig, broker)) })
}

// whyUnheard explains why the controller does not act on a broker's requests. The purpose, such as "alterisr",
// selects one of the broker's connections.
func (t *Tracker) whyUnheard(broker, purpose string) Cause {
	cause := t.whyNoControl()
	if controller, _ := t.controller(); controller != "" {
		cause = join(t.whyBlocked(state.RequestRoute(broker, controller, purpose)), cause)
	}
	return cause.or(func() Cause { return t.whyUninformed(broker) }) // it does not know whom to ask
}
