package diagram

// This file draws what is given in a run, for a reader who has yet to guess what comes of it.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
)

// Premise returns a still picture of a run in the time view that has none of its results: the state at the axis's
// zero, and after that only what the script imposes. On a fixed axis, that is the times in which a broker is paused,
// isolated or stopped, or the controller is busy. Among notifications, it is the first that the run creates.
func (b *Builder) Premise(show Show) Scene {
	event, last := b.ZeroEvent(), len(b.trace.Events)-1
	for event < last && b.timeAt(event+1) == b.timeAt(event) {
		event++
	}
	if !show.HasFixedAxis() {
		if i := slices.IndexFunc(b.notifications, func(n *notification) bool { return n.created >= 0 }); i >= 0 {
			event = max(event, b.notifications[i].created)
		}
		// Every copy is behind at that moment, and which of them stay so is the result.
		show.Details = keep(show.Details, func(detail string) bool { return detail != "stale" })
		return b.Scene(event, event, show)
	}
	scene, whole := b.Scene(event, event, show), b.planTime(b.selection(-1, last, show))
	b.findSpans(whole)
	end, view := b.snapshot(whole.selection, last, past{}), scene.Start.Time
	for i, row := range view.Rows {
		sources := keep(whole.rows[i].lanes, func(lane *laneSource) bool { return lane.Kind != "" })
		for j, source := range sources {
			row.Lanes[j].Bars = append(row.Lanes[j].Bars, source.imposedBars(end, row.ID)...)
		}
	}
	view.NowMS = view.ToMS // since nothing is drawn beyond the present
	scene.Description = b.describeTime(view)
	return scene
}

// imposedBars returns the bars of a lane, in a row with an ID, whose start and end the script alone decides.
func (l *laneSource) imposedBars(end *snapshot, rowID string) (bars []Bar) {
	history := end.lifecycle[strings.TrimPrefix(rowID, BrokerPrefix)]
	for _, bar := range l.bars(end) {
		i := slices.IndexFunc(l.spans, func(s span) bool { return s.fromMS == bar.FromMS && s.style == bar.Style })
		switch span := l.spans[i]; span.key {
		case "paused", "isolated", "busy":
			bars = append(bars, bar)
		case "down", "crashed":
			if events.Is[events.StartBroker](history.latest(span.event).Data) {
				continue // it has failed by itself
			}
			// If the next start fails, the bar goes on.
			for _, next := range history.between(span.event, end.event) {
				if events.Is[events.StartBroker](next.Data) && next.TimeMS < bar.ToMS {
					bar.ToMS, bar.IsOngoing = next.TimeMS, false
				}
			}
			bar.Style = "absent" // a gap would have nothing after it to show where it ends
			bars = append(bars, bar)
		}
	}
	return bars
}
