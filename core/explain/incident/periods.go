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

// explain notes what causes an incident now, and starts a period if that has changed.
func (t *Tracker) explain(r *record, cause Cause) {
	if r.Cause.IsUnexplained() && cause.IsKnown() && t.Now().TimeMS-r.Start.TimeMS < view.StallMS {
		r.Cause, r.periods = nil, nil // the cause took a moment to show
	}
	if !cause.IsKnown() && !r.Cause.IsKnown() {
		cause = t.lastResort(r.Key, cause)
	} else if !cause.IsKnown() { // the dependencies lead nowhere, so nothing has taken the place of the earlier roots
		cause = join(r.present().filter(func(l Link) bool { return l.IsRoot() && !t.isUndone(l) }), cause)
	}
	isSame := func(a, b Link) bool { return a.repeats(b) && a.Lapsed == b.Lapsed }
	if len(r.periods) == 0 {
		r.periods = []period{{r.Start.TimeMS, cause}}
	} else if slices.EqualFunc(cause, r.present(), isSame) {
		r.periods[len(r.periods)-1].cause = cause
	} else {
		r.periods = append(r.periods[max(0, len(r.periods)+1-maxPeriods):], period{t.changed.TimeMS, cause})
	}
	if len(r.periods) == 1 {
		r.Onset = cause.Current().Commands().latest()
	}
	// These outlast any number of other faults. While they continue, only the present obstacle is worth removing.
	if cause.IsKnown() && slices.Contains([]Kind{ReducedRedundancy, BlockedReassignment, BlockedDeletion}, r.Kind) {
		r.Cause = nil
	}
	current := cause.Current()
	r.Cause = r.Cause.Merge(cause).marked(func(l Link) bool { return r.isLasting && !current.has(l) })
	if !r.isLasting {
		current = r.history(func(Link) bool { return true })
	}
	// A command is the mechanism only if no other has ever been known.
	decisive := current.decisive()
	if decisive.Reason != Command || r.Decisive.Reason == Command || len(r.periods) == 1 {
		r.Decisive = decisive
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
// that has stood in the way only for a moment. Killing a paused leader, for one, ends an outage.
func (r *record) summarize() {
	lasted := r.history(func(l Link) bool {
		heldMS := r.timeMS(func(c Cause) bool { return c.has(l) })
		return !l.IsRoot() || heldMS >= view.StallMS || r.DurationMS()-heldMS < min(view.StallMS, 10*heldMS)
	})
	r.Cause, r.Decisive = Cause(nil).Merge(lasted).marked(func(Link) bool { return false }), Link{}
	// The decisive link is the last that was more than a passing phase, or else the first, if there was little else.
	for i, p := range slices.Backward(r.periods) {
		link := p.cause.decisive()
		heldMS := r.timeMS(func(c Cause) bool { return c.decisive().repeats(link) })
		isFirst := i == 0 && (link.IsRoot() || r.DurationMS()-heldMS < passingMS)
		if (heldMS >= passingMS && link.Reason != Command || isFirst) && r.Cause.has(link) {
			r.Decisive, r.Decisive.Lapsed = link, false
			return
		}
	}
}
