package cli

import (
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/terminal"
)

// This file turns trace events into sentences in the user's language, and into script expressions.

// describeEvent returns the sentence for an event.
func describeEvent(event *trace.Event, sentences, words *locale.Catalog) string {
	args := []any{"entity", event.Entity}
	for _, arg := range events.Args(event.Data) {
		args = append(args, arg.Name, formatValue(arg.Value, words))
		if arg.Name == "records" { // which selects the singular
			args = append(args, "count", arg.Value)
		}
	}
	return sentences.Format(event.Name(), args...)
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
	case state.Record:
		for _, field := range value {
			parts = append(parts, field.Name+"="+formatValue(field.Value, words))
		}
	}
	if len(parts) == 0 {
		return words.Format("value.none")
	}
	return strings.Join(parts, ", ")
}

// eventExpression returns a script expression that is true for an event, such as
//
//	event.name = BrokerRegistered and event.entity = "broker 1" and event.args.epoch = "zxid:0x19"
//
// It leaves out values with line breaks or control characters, for which expressions have no syntax.
func eventExpression(event *trace.Event) string {
	terms := []string{"event.name = " + event.Name()}
	var add func(path []string, value any)
	add = func(path []string, value any) {
		if record, ok := value.(state.Record); ok {
			for _, field := range record {
				add(append(path, field.Name), field.Value)
			}
			return
		}
		term := trace.PathText(path) + " = " + literal(value)
		if !strings.Contains(term, "\n") && terminal.Escape(term) == term {
			terms = append(terms, term)
		}
	}
	if event.Thread != "" {
		add([]string{"event", "thread"}, event.Thread)
	}
	if event.Entity != "" {
		add([]string{"event", "entity"}, event.Entity)
	}
	add([]string{"event", "args"}, events.Args(event.Data))
	return strings.Join(terms, " and ")
}

// literal formats a value in the syntax of expressions, which escapes a quote by doubling it.
func literal(value any) string {
	switch value := value.(type) {
	case string:
		return `"` + strings.ReplaceAll(value, `"`, `""`) + `"`
	case []any:
		items := make([]string, len(value))
		for i, item := range value {
			items[i] = literal(item)
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	return trace.ValueText(value)
}
