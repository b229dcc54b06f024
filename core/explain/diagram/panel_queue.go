package diagram

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file builds the panel that shows a controller's event queue.

// maxQueueEntries is the number of entries that fit on a phone.
const maxQueueEntries = 4

func queuePanelChange(event *trace.Event, _ Show) string {
	switch event.Kind {
	case env.EventPut, env.EventTake, env.EventDone, env.EventPreempt:
		return string(event.Kind)
	}
	return ""
}

func (b *panelBuilder) queue() Panel {
	section := func(label, empty string) QueueSection {
		return QueueSection{Label: b.text.Format(label), EmptyText: b.text.Format(empty)}
	}
	q := &Queue{
		Processing: section("panel.queue.processing", "panel.queue.idle"),
		Waiting:    section("panel.queue.waiting", "panel.queue.empty"),
	}
	broker := b.queueOwner()
	if broker == "" {
		return Panel{Title: b.text.Format("panel.queue.title"), Queue: q}
	}
	if b.doc.Has("hold", broker+".controller") {
		q.Processing.EmptyText = b.text.Format("scene.status.busy")
	}
	if b.doc.Has("ctl", broker, "event") {
		if taken := b.controllerEventAt(broker, b.cursor.Index()); taken != nil {
			q.Processing.Entries = []QueueEntry{{ID: taken.IDs.Event, Text: taken.Entity}}
		}
	}
	dropped := b.countRuns(b.droppedEvents(broker), maxQueueEntries/2)
	waiting := b.countRuns(b.waitingEvents(broker), maxQueueEntries-len(dropped))
	q.Waiting.Entries = append(waiting, dropped...)
	return Panel{Title: b.text.Format("panel.queue.titleOn", "broker", broker), Queue: q}
}

// queueOwner chooses the broker whose queue is shown; every running broker has one. A controller
// that is losing its events comes before its successor.
func (b *panelBuilder) queueOwner() string {
	for _, event := range slices.Backward(b.events) {
		if event.Kind == env.EventPreempt {
			return processOf(event)
		}
	}
	for _, broker := range b.ids("queue") {
		if view.IsZombie(b.doc, broker) {
			return broker
		}
	}
	if running := b.ids("ctl"); b.controller() == "" && len(running) > 0 {
		return running[0]
	}
	return b.controller()
}

func (b *panelBuilder) waitingEvents(broker string) []QueueEntry {
	var events []QueueEntry
	for _, id := range b.ids("queue", broker) {
		name := as[string](entryField(b.doc.Get("queue", broker, id), "name"))
		events = append(events, QueueEntry{ID: id, Text: name})
	}
	return events
}

func (b *panelBuilder) droppedEvents(broker string) []QueueEntry {
	var events []QueueEntry
	note := b.text.Format("panel.queue.dropped")
	for _, event := range b.events {
		if event.Kind == env.EventPreempt && processOf(event) == broker {
			events = append(events, QueueEntry{ID: event.IDs.Event, Text: event.Entity, Dropped: note})
		}
	}
	return events
}

// countRuns merges successive events of the same name. If that leaves more than limit entries, the
// last one counts all the remaining events.
func (b *panelBuilder) countRuns(events []QueueEntry, limit int) []QueueEntry {
	var runs []QueueEntry
	for len(events) > 0 {
		run, key := events[0], "panel.queue.run"
		count := slices.IndexFunc(events, func(event QueueEntry) bool { return event.Text != run.Text })
		if count < 0 {
			count = len(events)
		} else if len(runs) == limit-1 {
			count, key = len(events), "panel.queue.more"
		}
		run.Text = b.text.Format(key, "name", run.Text, "count", count)
		runs, events = append(runs, run), events[count:]
	}
	return runs
}

func (s QueueSection) describe(text *locale.Catalog) string {
	if len(s.Entries) == 0 {
		return panelPhrase(text, s.Label, s.EmptyText)
	}
	var names []string
	for _, entry := range s.Entries {
		if entry.Dropped != "" {
			entry.Text += " (" + entry.Dropped + ")"
		}
		names = append(names, entry.Text)
	}
	return panelPhrase(text, s.Label, names...)
}
