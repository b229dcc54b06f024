package cli

import (
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
)

// This file turns trace events into readable sentences in the user's language.

// messageTemplates maps the message IDs of trace events to sentences in one language, as defined in
// lessons/messages. In a template, {name} is an argument and {entity} is the event's subject.
type messageTemplates map[string]string

// format returns the sentence for an event. Without a template, it lists the ID and the arguments.
func (m messageTemplates) format(event *trace.Event) string {
	template, ok := m[event.Msg]
	if !ok {
		parts := []string{event.Msg}
		for _, arg := range event.Args {
			parts = append(parts, arg.Name+"="+trace.ValueText(arg.Value))
		}
		return strings.Join(parts, " ")
	}
	var pairs []string
	for _, arg := range event.Args {
		pairs = append(pairs, "{"+arg.Name+"}", m.formatValue(arg.Value))
	}
	pairs = append(pairs, "{entity}", event.Entity) // last, so that an argument named entity wins
	return strings.NewReplacer(pairs...).Replace(template)
}

// formatValue formats an argument for use in a sentence, without quotes or type tags. It spells out
// -1, which is Kafka's marker for "none".
func (m messageTemplates) formatValue(value any) string {
	var parts []string
	switch value := value.(type) {
	case bool:
		if value {
			return m["value.yes"]
		}
		return m["value.no"]
	case int64:
		if value == -1 {
			return m["value.none"] + " (-1)"
		}
		return trace.ValueText(value)
	case string:
		if value != "" {
			return strings.TrimPrefix(strings.TrimPrefix(value, "zxid:"), "session:")
		}
	case []any:
		for _, item := range value {
			parts = append(parts, m.formatValue(item))
		}
	case env.Record:
		for _, field := range value {
			parts = append(parts, field.Name+"="+m.formatValue(field.Value))
		}
	}
	if len(parts) == 0 {
		return m["value.none"]
	}
	return strings.Join(parts, ", ")
}
