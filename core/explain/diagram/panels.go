package diagram

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// This file connects the panels to the scene builder and holds what they have in common.

// panelNames lists the valid entries of Show.Panels, apart from comparisons.
var panelNames = []string{"broker-states", "notifications"}

// panelKinds holds the implementation of each panel, by name.
var panelKinds = map[string]struct {
	build  func(*panelBuilder) Panel
	change func(*trace.Event) string
}{
	"broker-states": {(*panelBuilder).brokerStates, brokerPanelChange},
	"notifications": {(*panelBuilder).notifications, notificationPanelChange},
}

// panelBuilder builds the panels of one frame.
type panelBuilder struct {
	trace   *trace.Trace
	cursor  *trace.Cursor
	doc     *trace.Document
	from    int
	nowMS   int64          // virtual time, which may be later than the last event
	events  []*trace.Event // the scene's events up to this frame
	brokers []string
	show    Show
	text    *locale.Catalog
}

// buildPanels returns the panels of a frame. The cursor is at the frame's event, and the scene
// started after event from.
func buildPanels(
	t *trace.Trace, cursor *trace.Cursor, from int, nowMS int64, brokers []string, show Show, text *locale.Catalog,
) []Panel {
	from = max(-1, min(from, cursor.Index()))
	b := &panelBuilder{
		trace: t, cursor: cursor, doc: cursor.Doc(), brokers: brokers, show: show, text: text,
		from: from, nowMS: nowMS, events: t.Events[from+1 : cursor.Index()+1],
	}
	var panels []Panel
	for _, name := range show.Panels {
		var panel Panel
		if kind, ok := panelKinds[name]; ok {
			panel = kind.build(b)
		} else if fact, ok := parseComparison(name); ok {
			panel = b.comparison(fact)
		} else {
			continue
		}
		panel.ID = "panel:" + name
		panels = append(panels, panel)
	}
	return panels
}

// panelChange names the kind of change that event makes to a shown panel, or returns "". Successive
// changes of the same kind share a stage.
func panelChange(event *trace.Event, show Show) string {
	for _, name := range show.Panels {
		if kind, ok := panelKinds[name]; ok {
			if change := kind.change(event); change != "" {
				return name + " " + change
			}
		}
	}
	return ""
}

// describe returns the panel's text alternative.
func (p Panel) describe(text *locale.Catalog) []string {
	var phrases []string
	switch {
	case p.Machine != nil:
		phrases = p.Machine.describe(text)
	case p.Notifications != nil:
		phrases = p.Notifications.describe(text)
	case p.Comparison != nil:
		phrases = p.Comparison.describe(text)
	}
	return append([]string{p.Title}, phrases...)
}

// panelPhrase formats a label and its values for a text alternative, skipping empty values.
func panelPhrase(text *locale.Catalog, label string, values ...string) string {
	return text.Format("panel.phrase", "label", label, "value", joinNonEmpty(", ", values...))
}

// ids returns the children of a node in numeric order.
func (b *panelBuilder) ids(node state.Node) []string {
	return slices.SortedFunc(slices.Values(b.doc.Names(node.Path...)), compareNumbered)
}
