package redact

// This file removes secrets from the events of a trace, and from the values of its state document.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// TraceEvent redacts a trace event. It must run before the event is recorded, so that the hashes in
// the trace cover the redacted values.
func TraceEvent(event env.TraceEvent) env.TraceEvent {
	event.Data = EventData(event.Data)
	event.Changes = slices.Clone(event.Changes)
	for i, change := range event.Changes {
		event.Changes[i].After = StateValue(change.Path, change.After)
	}
	return event
}

// EventData redacts the arguments of a trace event. One that is JSON, such as a znode that a tool has printed, is
// redacted value by value, because Text would cut it off.
func EventData(data events.Event) events.Event {
	return events.MapText(data, func(text string) string {
		if strings.ContainsAny(text, "{[") {
			return string(Znode("", []byte(text)))
		}
		return Text(text)
	})
}

var znodeData = state.Znode(state.Any).Data()

// StateValue redacts the value at a path of the state document.
func StateValue(path state.Path, value any) any {
	switch after := value.(type) {
	case string:
		if znodeData.Matches(path) {
			return string(Znode(znodeData.Keys(path)[0], []byte(after)))
		}
	case state.Record:
		if state.Configs.Matches(path) {
			config := make(state.Record, len(after))
			for i, entry := range after {
				text, _ := entry.Value.(string)
				config[i] = state.NewField(entry.Name, configValue(entry.Name, text))
			}
			return config
		}
	}
	return MapText(value, Text)
}

// MapText returns a copy of a value of the state document in which hide has been applied to every string.
func MapText(value any, hide func(string) string) any {
	switch value := value.(type) {
	case string:
		return hide(value)
	case state.Record:
		fields := slices.Clone(value)
		for i := range fields {
			fields[i].Value = MapText(fields[i].Value, hide)
		}
		return fields
	case []any:
		items := slices.Clone(value)
		for i := range items {
			items[i] = MapText(items[i], hide)
		}
		return items
	}
	return value
}
