package trace

import (
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file holds the recent part of a trace that never ends.

// Window is a trace that can drop its past. Its events are renumbered to match their positions, and
// lose the causes that have been dropped.
type Window struct {
	*Trace
	dropped int
}

// Append adds the next events of the whole trace, without modifying them.
func (w *Window) Append(events []*Event) {
	for _, event := range events {
		copied := *event
		copied.Index, copied.Causes = event.Index-w.dropped, nil
		for _, cause := range event.Causes {
			if cause >= w.dropped {
				copied.Causes = append(copied.Causes, cause-w.dropped)
			}
		}
		w.Events = append(w.Events, &copied)
	}
}

// Slide replaces a nonempty trace with one that starts in its final state. The new trace has a single
// event, which does nothing but mark the time.
func (w *Window) Slide() {
	last, cursor := len(w.Events)-1, NewCursor(w.Trace)
	cursor.Seek(last)
	initial := NewDocument() // a fork would keep all earlier documents alive
	cursor.Doc().Walk(func(path state.Path, value any) bool {
		initial.Set(value, path...)
		return true
	})
	w.Trace = &Trace{Initial: initial, Events: []*Event{{Data: events.ClockAdvanced{}, TimeMS: w.Events[last].TimeMS}}}
	w.dropped += last
}
