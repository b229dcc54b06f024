package trace

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
)

// Redacted returns a copy of the trace without anything that looks like a secret, as a live cluster would have recorded
// it. It is only for display, because it has no script, and keeps the hashes of the original.
func (t *Trace) Redacted() *Trace {
	redacted := &Trace{Version: t.Version, Seed: t.Seed, Initial: NewDocument(), Events: slices.Clone(t.Events)}
	NewCursor(t).Doc().Walk(func(path state.Path, value any) bool {
		redacted.Initial.Set(redact.StateValue(path, value), path...)
		return true
	})
	for i, original := range t.Events {
		event := *original
		hide := redact.Text
		if _, ok := event.Data.(events.ToolPrinted); ok { // often a znode's JSON, which Text would cut off
			hide = func(line string) string { return string(redact.Znode("", []byte(line))) }
		}
		event.Data, event.Diff = events.MapText(event.Data, hide), slices.Clone(event.Diff)
		for j, d := range event.Diff {
			event.Diff[j] = Diff{d.Path, redact.StateValue(d.Path, d.Before), redact.StateValue(d.Path, d.After)}
		}
		redacted.Events[i] = &event
	}
	return redacted
}
