package incident

// This file opens and closes incidents. There are two sorts. A lasting incident, such as an outage, is open for as
// long as its condition holds, which settle checks. An incident that consists of events, such as failed writes, is
// opened and extended by add, and closed by settle once no more of those events are expected.

import (
	"maps"
	"slices"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// condition is a problem that holds now.
type condition struct {
	Key
	cause Cause
}

// settle opens an incident for each condition that is new, and closes those whose condition has ended. It runs once
// the cluster has stopped changing for a moment, so that the steps of an election do not each count as an incident.
func (t *Tracker) settle() {
	if t.isSettled {
		return
	}
	// Until a real-time cluster has read ZooKeeper again, its znodes may be older than the state of its brokers.
	if remote.IsUnchecked(t.doc) {
		return
	}
	t.isSettled = true
	// If a real-time cluster has been unable to read ZooKeeper, only the controller and the stalls can be checked.
	// closeEnded then discards the other lasting incidents, because they cannot be confirmed.
	hasCurrentZnodes := !state.Unverified.Get(t.doc) && !remote.IsOutdated(t.doc)
	holds := map[Key]bool{}
	if hasCurrentZnodes {
		missedConfigs := t.configConditions()
		t.rememberConfigConditions(missedConfigs)
		t.update(holds, t.znodesWereUnknown, slices.Concat(t.partitionConditions(), missedConfigs,
			t.pendingDeletions(), t.pendingReassignments(), t.blockedShutdowns(), t.blockedRequests(),
			t.invariantConditions()))
	}
	t.update(holds, t.controllerWasUnknown, t.controllerConditions())
	t.update(holds, false, t.stallConditions())
	t.closeEnded(holds, hasCurrentZnodes)

	t.controllerWasUnknown = !t.knowsController()
	t.znodesWereUnknown = !hasCurrentZnodes
	t.lastSettled = t.Now().Event
}

// update begins or explains the incident of each condition, and adds its key to holds. If startUnseen is set, the
// conditions could not be checked last time, so a new one may have held for a while.
func (t *Tracker) update(holds map[Key]bool, startUnseen bool, conditions []condition) {
	slices.SortFunc(conditions, func(a, b condition) int { return compareKeys(a.Key, b.Key) })
	for _, c := range conditions {
		holds[c.Key] = true
		if t.open[c.Key] == nil && !t.resumePartialOutage(c.Key) {
			t.beginLasting(c.Key, startUnseen)
		}
		r := t.open[c.Key]
		r.isIntended = r.isIntended && t.isBeingDeleted(c.Subject)
		if !r.isIntended {
			t.rememberCondition(c)
		}
		t.explain(r, c.cause)
		// A PartialOutage names the producer that it spares now, and an Outage the first that it has ever spared.
		if c.Kind == PartialOutage || c.Kind == Outage && r.Spared == "" {
			r.Spared = t.servedProducer(c.Subject, c.Broker)
		}
	}
}

// beginLasting opens the incident of a condition that has just begun to hold.
func (t *Tracker) beginLasting(key Key, startUnseen bool) {
	r := t.begin(key, t.boundary(key, startUnseen))
	r.isLasting = true
	r.Idle = key.Kind == StalledWrites && key.Producer == "" && !t.hasBacklog(key.Subject)
	r.StartUnseen = startUnseen || key.Kind == Outage && t.wasFoundDown(key.Subject)
	r.isIntended = key.Kind == Outage && t.isBeingDeleted(key.Subject)
}

// closeEnded closes the open incidents that are over. The keys of the conditions that still hold are in holds.
func (t *Tracker) closeEnded(holds map[Key]bool, hasCurrentZnodes bool) {
	for _, key := range slices.SortedFunc(maps.Keys(t.open), compareKeys) {
		if holds[key] {
			continue
		}
		switch r := t.open[key]; {
		case !r.isLasting:
			if !t.mayRecur(r) {
				t.close(r, r.End)
			}
		case hasCurrentZnodes:
			t.close(r, t.boundary(key, t.znodesWereUnknown))
		default: // nobody knows whether it has ended, so it is dropped
			delete(t.open, key)
		}
	}
}

// resumePartialOutage lets a partition's latest PartialOutage go on under a new key, if a change of leader has
// interrupted it only for a moment. The key changes because it names the leader. It reports whether it has done so.
func (t *Tracker) resumePartialOutage(key Key) bool {
	r := t.past.partition(key.Subject).partialOutage
	if key.Kind != PartialOutage || r == nil {
		return false
	}
	if isOpen := t.open[r.Key] == r; isOpen {
		delete(t.open, r.Key)
	} else {
		i := slices.Index(t.ended, r)
		hasJustEnded := i >= 0 && t.boundary(key, false).TimeMS-r.End.TimeMS < view.StallMS
		if !hasJustEnded {
			return false
		}
		t.ended = slices.Delete(t.ended, i, i+1)
	}
	r.Key = key
	r.Continuing = true
	t.open[key] = r
	return true
}

// boundary returns when a condition has just begun or ended. For an interruption of writes, that is the exact event,
// unless a real-time cluster has missed it. Otherwise it is the end of the burst.
func (t *Tracker) boundary(key Key, wasMissed bool) Moment {
	if !isInterruption(key.Kind) || key.Producer != "" || wasMissed {
		return t.changed
	}
	began := t.availability.Began(key.Subject, interruptions[key.Kind], t.position)
	exact := t.momentAt(began)
	// Only a PartialOutage can have begun before the last settle, because a misinformed broker is discovered late.
	if exact.Event > t.lastSettled || key.Kind == PartialOutage && began >= 0 {
		return exact
	}
	return t.changed
}

// begin opens an incident.
func (t *Tracker) begin(key Key, start Moment) *record {
	t.lastID++
	r := &record{Incident: Incident{ID: t.lastID, Key: key, Start: start, End: start, Continuing: true}}
	t.open[key] = r
	if key.Producer != "" {
		t.writer(key.Producer).latest[key.Kind] = r
	} else if key.Kind == PartialOutage {
		t.past.partition(key.Subject).partialOutage = r
	}
	return r
}

// add counts the current event as part of an incident, which it begins if necessary.
func (t *Tracker) add(key Key, cause Cause) *record {
	r := t.open[key]
	if r == nil {
		r = t.begin(key, t.Now())
		t.unsettle()
	}
	r.End = t.Now()
	t.explain(r, cause)
	return r
}

// close ends an incident. It discards a lasting one that was too brief to matter, and an outage that was only part of
// its topic's deletion.
func (t *Tracker) close(r *record, end Moment) {
	delete(t.open, r.Key)
	r.End = end
	r.Continuing = false
	r.closed = t.Now().Event
	if r.isLasting {
		r.summarize()
		isDeleted := r.isIntended && !t.availability.At(r.Subject, end.Event-t.dropped).IsPresent()
		if r.DurationMS() < view.StallMS || isDeleted {
			return
		}
	}
	t.ended = append(t.ended, r)
}

// endGap drops the lasting incidents if a real-time cluster has gone unchecked for long, since the given time. They may
// have ended or been interrupted in that gap, so those that hold now begin anew.
func (t *Tracker) endGap(sinceMS int64) {
	if remote.IsLongGap(sinceMS, t.Now().TimeMS) {
		maps.DeleteFunc(t.open, func(_ Key, r *record) bool { return r.isLasting })
		t.controllerWasUnknown, t.znodesWereUnknown = true, true
	}
}

// wasFoundDown reports whether a partition has had its present interruption since a real-time cluster first read it.
func (t *Tracker) wasFoundDown(partition string) bool {
	began := t.availability.Began(partition, availability.Leaderless, t.position)
	return t.availability.At(partition, began).StartUnseen && !t.availability.At(partition, began-1).Exists
}
