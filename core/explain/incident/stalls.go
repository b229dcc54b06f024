package incident

// This file finds the times in which records wait: those of a producer, and those in a leader's log.

import (
	"slices"
	"sort"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// stallKey returns the key of a steady producer's StalledWrites. Single writes wait independently, and have none.
func (t *Tracker) stallKey(name string) Key {
	// Reading the name as text saves parsing it at every event of a stall.
	partition, isSteady := state.Leaf[string](state.Producer(name).Partition()).Lookup(t.doc)
	if !isSteady {
		return Key{}
	}
	return Key{Kind: StalledWrites, Subject: partition, Producer: name, Acks: state.Producer(name).Acks().Get(t.doc)}
}

// waitingSince returns when a producer's oldest pending record was queued or, if that is later, when it last got an
// acknowledgment. A producer with a long queue is slow, but not stalled.
func (t *Tracker) waitingSince(name string) (sinceMS int64, isWaiting bool) {
	sinceMS, isWaiting = state.Producer(name).WaitingSinceMS().Lookup(t.doc)
	return max(sinceMS, t.writer(name).acknowledgedMS), isWaiting
}

// hasBacklog reports whether a partition's leader has records that it has not committed.
func (t *Tracker) hasBacklog(partition string) bool {
	leader := state.Broker(t.leaderOf(partition))
	return leader.Log(partition).Get(t.doc) > leader.Replica(partition).HighWatermark().Get(t.doc)
}

// observeProgress ends the stall that a change of the state has put an end to, without waiting for the next settle.
func (t *Tracker) observeProgress(diff trace.Diff) {
	switch path := diff.Path; {
	case anyWaitingSince.Matches(path):
		name := anyWaitingSince.Keys(path)[0]
		if r := t.open[t.stallKey(name)]; r != nil && !t.isStalled(name) {
			t.close(r, t.Now())
		}
	case anyWatermark.Matches(path) && anyWatermark.Decode(diff.After) > anyWatermark.Decode(diff.Before):
		keys := anyWatermark.Keys(path)
		t.observeCommit(replica{partition: keys[1], broker: keys[0]})
	case anyLog.Matches(path):
		t.observeBacklog(anyLog.Keys(path)[1])
	case anyRole.Matches(path): // a new leader's log is not known to be committed
		t.observeBacklog(anyRole.Keys(path)[1])
	}
}

// observeBacklog ends a partition's stall when it stops or starts being idle, so that a stall that is not idle measures
// how long records have waited. A moment between two records does not make a partition idle.
func (t *Tracker) observeBacklog(partition string) {
	stall := t.open[Key{Kind: StalledWrites, Subject: partition}]
	if stall == nil {
		return
	}
	isIdle := !t.hasBacklog(partition)
	if isIdle == stall.Idle {
		return
	}
	if t.Now().TimeMS-stall.Start.TimeMS < view.StallMS { // too brief to be an incident of its own
		stall.Idle = isIdle
		return
	}
	t.close(stall, t.Now())
	t.unsettle()
}

// observeCommit ends a partition's stall when its leader commits records. If a follower is still missing,
// another stall begins.
func (t *Tracker) observeCommit(r replica) {
	stall := t.open[Key{Kind: StalledWrites, Subject: r.partition}]
	if stall != nil && r.broker == t.leaderOf(r.partition) {
		t.close(stall, t.Now())
		t.unsettle()
	}
}

// isStalled reports whether a producer's records are held up. Giving up on the oldest ones does not end that.
func (t *Tracker) isStalled(name string) bool {
	sinceMS, isWaiting := t.waitingSince(name)
	if isWaiting && t.Now().TimeMS-sinceMS >= view.StallMS {
		return true
	}
	hasGivenUp := t.writer(name).hasTimedOut && state.Producer(name).Running().Get(t.doc)
	return hasGivenUp || t.isUnread(name)
}

// isUnread reports whether a producer with acks=0 sends to a paused broker. Its records then wait in a
// socket, and it has no way to notice.
func (t *Tracker) isUnread(name string) bool {
	producer := state.Producer(name)
	return producer.Acks().Get(t.doc) == kafka.AcksNone && producer.Running().Get(t.doc) &&
		view.IsPaused(t.doc, producer.Leader().Get(t.doc).String())
}

// openStalls begins an incident for each producer whose records will have waited too long by a time.
func (t *Tracker) openStalls(nowMS int64) {
	for _, name := range state.Producers.Names(t.doc) {
		if t.Affects(StalledWrites, name) {
			continue
		}
		if sinceMS, isWaiting := t.waitingSince(name); isWaiting && nowMS-sinceMS >= view.StallMS {
			if key := t.stallKey(name); key.Kind != "" && t.open[key] == nil {
				r := t.begin(key, t.firstMomentAt(sinceMS))
				r.isLasting = true
				t.explain(r, t.whyStalled(key))
			}
		}
	}
}

// Stalled returns the steady producers that have StalledWrites, sorted, even in the middle of a burst of activity. It
// first begins the incidents that fall between this event and the next.
func (t *Tracker) Stalled() []string {
	if next := t.position + 1; next < len(t.events) {
		t.openStalls(t.events[next].TimeMS)
	}
	return slices.DeleteFunc(state.Producers.Names(t.doc), func(name string) bool {
		return !t.Affects(StalledWrites, name)
	})
}

// Obstacle returns the link that holds now for a stalled producer. It is zero if the producer has only to try again,
// and stays the same until the next LastChange.
func (t *Tracker) Obstacle(producer string) (link Link) {
	cause := t.whyUnwritable(producer, t.stallKey(producer).Subject, state.Producer(producer).Leader().Get(t.doc))
	for _, link = range slices.Backward(cause) {
		if link.Reason != Command { // a command says nothing about how it did harm
			break
		}
	}
	return link
}

// firstMomentAt returns the first event at or after a time that has passed.
func (t *Tracker) firstMomentAt(timeMS int64) Moment {
	index := sort.Search(t.position, func(i int) bool { return t.events[i].TimeMS >= timeMS })
	return Moment{t.momentAt(index).Event, timeMS}
}

// stallConditions returns a condition for each producer whose stall goes on. Most stalls begin in openStalls instead.
func (t *Tracker) stallConditions() (conditions []condition) {
	for _, name := range state.Producers.Names(t.doc) {
		_, isWaiting := t.waitingSince(name)
		key := t.stallKey(name)
		goesOn := t.open[key] != nil && (isWaiting || t.isStalled(name))
		if goesOn || t.isUnread(name) {
			conditions = append(conditions, condition{key, t.whyStalled(key)})
		}
	}
	return conditions
}

// whyStalled explains a producer's wait. A fault that its records have waited for stays in the chain for as long as it
// is in effect, even if a later one is now the obstacle.
func (t *Tracker) whyStalled(stall Key) (cause Cause) {
	if r := t.open[stall]; r != nil {
		cause = r.present().Commands().filter(t.isInEffect)
	}
	return join(cause, t.whyNoResult(stall.Producer, stall.Subject, state.Producer(stall.Producer).Leader().Get(t.doc)))
}
