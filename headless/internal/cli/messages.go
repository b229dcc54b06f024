package cli

import (
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
)

// This file turns trace events into readable sentences in the user's language.

// describeEvent returns the sentence for an event. Without a template, it lists the message key and
// the arguments.
func describeEvent(event *trace.Event, sentences, words *locale.Catalog) string {
	if !sentences.Has(event.Msg) {
		parts := []string{event.Msg}
		for _, arg := range event.Args {
			parts = append(parts, arg.Name+"="+trace.ValueText(arg.Value))
		}
		return strings.Join(parts, " ")
	}
	var args []any
	for _, arg := range event.Args {
		args = append(args, arg.Name, formatValue(arg.Value, words))
	}
	args = append(args, "entity", event.Entity) // last, so that an argument named entity wins
	return sentences.Format(event.Msg, args...)
}

// formatValue formats an argument for use in a sentence, without quotes or type tags. It spells out
// -1, which is Kafka's marker for "none".
func formatValue(value any, words *locale.Catalog) string {
	var parts []string
	switch value := value.(type) {
	case bool:
		if value {
			return words.Format("value.yes")
		}
		return words.Format("value.no")
	case int64:
		if value == -1 {
			return words.Format("value.none") + " (-1)"
		}
		return trace.ValueText(value)
	case string:
		if value != "" {
			return strings.TrimPrefix(strings.TrimPrefix(value, "zxid:"), "session:")
		}
	case []any:
		for _, item := range value {
			parts = append(parts, formatValue(item, words))
		}
	case env.Record:
		for _, field := range value {
			parts = append(parts, field.Name+"="+formatValue(field.Value, words))
		}
	}
	if len(parts) == 0 {
		return words.Format("value.none")
	}
	return strings.Join(parts, ", ")
}
