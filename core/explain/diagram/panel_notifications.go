package diagram

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// This file builds the panel that shows config change notifications aging and being purged.

const (
	notificationParent     = "/config/changes"
	notificationPathPrefix = notificationParent + "/config_change_"
	maxNotificationRows    = 4
)

var (
	anyCtime    = state.Znode(state.Any).Ctime()
	anyMtime    = state.Znode(state.Any).Mtime()
	anyPosition = state.NotificationListener(state.Any, notificationParent).LastExecutedChange()
)

func notificationPanelChange(event *trace.Event) string {
	for _, diff := range event.Diff {
		switch {
		case createdOrDeletedNotification(diff) != "":
			return event.Name()
		case anyPosition.Matches(diff.Path):
			return "position"
		case state.ClockSkews.Matches(diff.Path):
			return "skew"
		}
	}
	return ""
}

// createdOrDeletedNotification returns the path of the notification whose ctime changes, or "".
func createdOrDeletedNotification(diff trace.Diff) string {
	if anyCtime.Matches(diff.Path) && strings.HasPrefix(anyCtime.Keys(diff.Path)[0], notificationPathPrefix) {
		return anyCtime.Keys(diff.Path)[0]
	}
	return ""
}

func (b *panelBuilder) notifications() Panel {
	n := &Notifications{
		Rows:      b.notificationRows(),
		LimitMS:   dynconfig.ExpirationMS,
		LimitText: b.text.Format("panel.notifications.limit", "age", b.text.Duration(dynconfig.ExpirationMS)),
	}
	n.Skews = b.clockSkews(n.Rows)
	if hidden := len(n.Rows) - maxNotificationRows; hidden > 0 {
		// The oldest are the next to be purged, and the newest are the next to be processed.
		n.Rows = slices.Delete(n.Rows, maxNotificationRows/2, maxNotificationRows/2+hidden)
		n.Notes = append(n.Notes, b.text.Format("panel.notifications.more", "count", hidden))
	}
	if len(n.Rows) == 0 {
		n.Notes = append(n.Notes, b.text.Format("panel.notifications.none"))
	} else {
		b.addPositions(n)
	}
	return Panel{Title: b.text.Format("panel.notifications.title"), Notifications: n}
}

// notificationRows returns the notifications that exist or that the scene deleted, oldest first. Without
// any, it returns the last one that was deleted, whose age explains why none is left.
func (b *panelBuilder) notificationRows() []Notification {
	start := b.wallClockStart()
	var rows []Notification
	for _, path := range state.Znodes.Names(b.doc) {
		if strings.HasPrefix(path, notificationPathPrefix) {
			rows = append(rows, b.notificationRow(b.doc, path, start+b.nowMS))
		}
	}
	addDeleted := func(event *trace.Event) {
		for _, diff := range event.Diff {
			if path := createdOrDeletedNotification(diff); path != "" && diff.After == nil {
				prior := trace.PriorState{Doc: b.doc, Event: event}
				row := b.notificationRow(prior, path, start+event.TimeMS)
				client, _ := events.Client(event.Data)
				row.Deleted, row.Note = true, b.deletionNote(client)
				rows = append(rows, row)
			}
		}
	}
	for _, event := range b.events {
		addDeleted(event)
	}
	for i := b.from; i >= 0 && len(rows) == 0; i-- {
		addDeleted(b.trace.Events[i])
	}
	slices.SortStableFunc(rows, func(x, y Notification) int { return cmp.Compare(x.Path, y.Path) })
	return rows
}

func (b *panelBuilder) notificationRow(doc state.Reader, path string, now int64) Notification {
	created, _ := state.ParseTime(state.Znode(path).Ctime().Get(doc))
	row := Notification{
		Path:    path,
		Label:   sequenceNumber(path) + " " + changedEntity(state.Znode(path).Data().Get(doc)),
		AgeText: b.text.Format("panel.notifications.new"),
	}
	// Whole seconds keep the panel from changing with every message.
	if seconds := (now - created + 500) / 1000; seconds > 0 {
		row.AgeMS = seconds * 1000
		row.AgeText = b.text.Duration(row.AgeMS)
	}
	return row
}

// changedEntity returns the entity that a notification names, such as "topics/orders", or else its raw data.
func changedEntity(data string) string { return cmp.Or(dynconfig.NotifiedEntity([]byte(data)), data) }

func (b *panelBuilder) deletionNote(client string) string {
	if isBrokerID(client) {
		return b.text.Format("panel.notifications.purged", "broker", client)
	}
	return b.text.Format("panel.notifications.deleted")
}

// addPositions notes each broker's lastExecutedChange on its row or, without one, below the chart.
func (b *panelBuilder) addPositions(n *Notifications) {
	positions := map[int64][]string{}
	for _, broker := range b.ids(state.NotificationListeners.Node) {
		if last, ok := state.NotificationListener(broker, notificationParent).LastExecutedChange().Lookup(b.doc); ok {
			positions[last] = append(positions[last], broker)
		}
	}
	for _, last := range slices.Sorted(maps.Keys(positions)) {
		args := []any{"brokers", strings.Join(positions[last], ", "), "count", len(positions[last]), "number", last}
		path := fmt.Sprintf("%s%010d", notificationPathPrefix, last)
		row := slices.IndexFunc(n.Rows, func(row Notification) bool { return row.Path == path && !row.Deleted })
		switch {
		case row >= 0:
			n.Rows[row].Note = b.text.Format("panel.notifications.position", args...)
		case last >= 0:
			n.Notes = append(n.Notes, b.text.Format("panel.notifications.positionAt", args...))
		default:
			n.Notes = append(n.Notes, b.text.Format("panel.notifications.noPosition", args...))
		}
	}
}

// clockSkews describes each wrong clock, and how old the first of the rows looks by it.
func (b *panelBuilder) clockSkews(rows []Notification) []ClockSkew {
	var skews []ClockSkew
	for _, broker := range b.ids(state.ClockSkews.Node) {
		skew := state.ClockSkew(broker).Get(b.doc)
		key := "panel.notifications.fast"
		if skew < 0 {
			key = "panel.notifications.slow"
		}
		text := b.text.Format(key, "broker", broker, "skew", b.text.Duration(max(skew, -skew)))
		if len(rows) > 0 && rows[0].AgeMS+skew > 0 {
			text = b.text.Format("panel.notifications.looks", "clock", text,
				"notification", sequenceNumber(rows[0].Path), "age", b.text.Duration(rows[0].AgeMS+skew))
		}
		skews = append(skews, ClockSkew{Text: text, OffsetMS: skew})
	}
	return skews
}

// wallClockStart returns ZooKeeper's clock at virtual time 0, which any write to a znode reveals.
// For a trace without writes, it uses the time at which the first broker started.
func (b *panelBuilder) wallClockStart() int64 {
	for _, event := range b.trace.Events {
		for _, diff := range event.Diff {
			if !anyMtime.Matches(diff.Path) {
				continue
			}
			if written, ok := state.ParseTime(anyMtime.Decode(diff.After)); ok && written > 0 {
				return written - event.TimeMS
			}
		}
	}
	created, _ := state.ParseTime(state.Znode(notificationParent).Ctime().Get(b.doc))
	return created
}

func (n *Notifications) describe(text *locale.Catalog) []string {
	var phrases []string
	for _, row := range n.Rows {
		phrases = append(phrases, panelPhrase(text, row.Label, row.AgeText, row.Note))
	}
	for _, skew := range n.Skews {
		phrases = append(phrases, skew.Text)
	}
	return append(phrases, n.Notes...)
}
