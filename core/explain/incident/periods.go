package incident

// This file keeps the history of an incident, as a list of periods that each have one cause.

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/trace/remote"
	"controllerscope/core/trace/view"
)

// record is an incident, and what it takes to update it. Its Cause and Decisive are derived from its periods.
type record struct {
	Incident
	// isLasting is true for a condition, and false for an incident made of events, which counts however brief it is.
	isLasting bool
	// isIntended marks an outage that began with its topic's deletion. It is an incident only if that is canceled.
	isIntended bool
	closed     int // the event at which the tracker learned of its end, or corrected its totals
	periods    []period
}

// period is a part of an incident. It lasts until the next one starts.
type period struct {
	startMS int64
	cause   Cause
}

const (
	// passingMS is the length of a passing phase, such as a reconnection at the end of an outage.
	passingMS = 2000
	// maxPeriods bounds the history of an incident in a cluster that runs indefinitely.
	maxPeriods = 32
)

// present returns the cause of the last period.
func (r *record) present() Cause {
	if len(r.periods) == 0 {
		return nil
	}
	return r.periods[len(r.periods)-1].cause
}

// explain notes what causes an incident now, and updates its periods, Onset, Cause and Decisive accordingly.
func (t *Tracker) explain(r *record, cause Cause) {
	isYoung := t.Now().TimeMS-r.Start.TimeMS < view.StallMS
	if isYoung && r.Cause.IsUnexplained() && cause.IsKnown() { // the cause took a moment to show
		r.forgetCause()
	}
	if !cause.IsKnown() {
		cause = t.completeCause(r, cause)
	}
	r.addPeriod(cause, t.changed.TimeMS)
	if len(r.periods) == 1 {
		r.Onset = cause.Current().Commands().latest()
	}

	// These outlast any number of other faults. While they continue, only the present obstacle is worth removing.
	if cause.IsKnown() && slices.Contains([]Kind{ReducedRedundancy, BlockedReassignment, BlockedDeletion}, r.Kind) {
		r.Cause = nil
	}
	current := cause.Current()
	r.Cause = r.Cause.Merge(cause).marked(func(l Link) bool { return r.isLasting && !current.has(l) })
	if !r.isLasting { // the causes of events do not lapse
		current = r.history(func(Link) bool { return true })
	}
	r.updateDecisive(current)
	r.Cause = r.withOneSuccessorLink()
}

func (r *record) forgetCause() {
	r.Cause = nil
	r.periods = nil
}

// discard removes links that have turned out to make no difference, and the periods that they have started.
func (r *record) discard(isHarmless func(Link) bool) {
	r.Cause = r.Cause.filter(func(l Link) bool { return !isHarmless(l) })
	r.periods = slices.DeleteFunc(r.periods, func(p period) bool { return slices.ContainsFunc(p.cause, isHarmless) })
}

// completeCause looks for a root for a cause that Kafka's dependencies have not traced back to one.
func (t *Tracker) completeCause(r *record, cause Cause) Cause {
	if !r.Cause.IsKnown() {
		return t.lastResort(r.Key, cause)
	}
	// Nothing has taken the place of the incident's earlier roots, so they stay unless they have been undone.
	roots := r.present().filter(func(l Link) bool { return l.IsRoot() && !t.isUndone(l) })
	return join(roots, cause)
}

// addPeriod starts a period at the given time, unless the last one has the same cause. The first period always starts
// with the incident.
func (r *record) addPeriod(cause Cause, startMS int64) {
	isSame := func(a, b Link) bool { return a.repeats(b) && a.Lapsed == b.Lapsed }
	switch {
	case len(r.periods) == 0:
		r.periods = []period{{r.Start.TimeMS, cause}}
	case slices.EqualFunc(cause, r.present(), isSame):
		r.periods[len(r.periods)-1].cause = cause // details such as Peers may have changed
	default:
		excess := max(0, len(r.periods)+1-maxPeriods)
		r.periods = append(r.periods[excess:], period{startMS, cause})
	}
}

// updateDecisive sets Decisive to the last of the links that hold now. A bare command does not say how it did harm, so
// it does not replace a mechanism from an earlier period. That one stays for as long as it holds.
func (r *record) updateDecisive(current Cause) {
	last := current.decisive()
	wouldReplaceMechanism := last.Reason == Command && r.Decisive.Reason != Command && len(r.periods) > 1
	if !wouldReplaceMechanism {
		r.Decisive = last
	} else if !current.has(r.Decisive) {
		r.Decisive = Link{}
	}
}

// isUndone reports whether a root of a chain is known to hold no longer. The effects of other commands stay.
func (t *Tracker) isUndone(l Link) bool {
	if l.Reason != Command {
		return l.Reason == NotJoined && remote.IsRegistered(t.doc, l.Broker)
	}
	if e, ok := l.Command.Data.(events.PauseBroker); ok { // unless its session has expired
		return !view.IsPaused(t.doc, e.Broker.String()) && !t.past.broker(e.Broker.String()).unregistered.has(l)
	}
	return t.isRestarted(l)
}

// history joins some of the links of all periods.
func (r *record) history(isKept func(Link) bool) (cause Cause) {
	for _, p := range r.periods {
		cause = join(cause, p.cause.filter(isKept))
	}
	return cause
}

// timeMS returns the total length of those periods of an incident that has ended whose causes satisfy a condition.
func (r *record) timeMS(applies func(Cause) bool) (totalMS int64) {
	endMS := r.End.TimeMS
	for _, p := range slices.Backward(r.periods) {
		if p.startMS < endMS && applies(p.cause) {
			totalMS += endMS - p.startMS
		}
		endMS = min(endMS, p.startMS)
	}
	return totalMS
}

// summarize sets the cause of a lasting incident that has ended to what has made it last. That leaves out a root
// that was an obstacle only for a moment. For example, killing a paused leader ends an outage rather than causing it.
func (r *record) summarize() {
	lasted := r.history(func(l Link) bool {
		heldMS := r.timeMS(func(c Cause) bool { return c.has(l) })
		heldAlmostThroughout := r.DurationMS()-heldMS < min(view.StallMS, 10*heldMS) // matters for a short incident
		return !l.IsRoot() || heldMS >= view.StallMS || heldAlmostThroughout
	})
	r.Cause = Cause(nil).Merge(lasted).marked(func(Link) bool { return false })
	r.Decisive = r.finalDecisive()
	r.Cause = r.withOneSuccessorLink()
}

// finalDecisive returns the decisive link of an incident that has ended: the last mechanism that was more than a
// passing phase. Failing that, it is the first period's link, if that is a root or there was little else.
func (r *record) finalDecisive() Link {
	for i, p := range slices.Backward(r.periods) {
		link := p.cause.decisive()
		heldMS := r.timeMS(func(c Cause) bool { return c.decisive().repeats(link) })
		isLastingMechanism := heldMS >= passingMS && link.Reason != Command
		isFallback := i == 0 && (link.IsRoot() || r.DurationMS()-heldMS < passingMS)
		if (isLastingMechanism || isFallback) && r.Cause.has(link) {
			link.Lapsed = false
			return link
		}
	}
	return Link{}
}
