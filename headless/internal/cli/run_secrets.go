package cli

// This file keeps the secrets of a script out of what "controllerscope run" writes and prints.

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// withoutSecrets replaces the secrets that the commands of a script are known to have. It refuses a script that may
// have others, if its trace is to be written.
func (r *runner) withoutSecrets(inputs scenario.Inputs) (scenario.Inputs, error) {
	secrets := new(redact.Redactor)
	inputs, replaced, err := inputs.Redacted(secrets)
	if replaced != nil {
		fmt.Fprintf(r.stderr, "note: %s: replaced the secrets in %s with placeholders\n",
			inputs.Name, lineList(replaced))
	}
	if err != nil || r.asTyped {
		return inputs, err
	}
	var lines []int
	for _, suspect := range inputs.SuspectLines(secrets) {
		lines = append(lines, suspect.Number)
	}
	if r.hasSuspect = lines != nil; r.hasSuspect && (r.json || r.recordFile != "") {
		if _, _, err := inputs.Parse(); err != nil {
			return inputs, err
		}
		return inputs, fmt.Errorf("%s: %s may hold a secret, which the trace would contain\n"+
			"Remove any secret, or add --as-typed to write the script as it is", inputs.Name, lineList(lines))
	}
	return inputs, nil
}

// printable returns a trace as it may be printed.
func (r *runner) printable(tr *trace.Trace) *trace.Trace {
	if r.hasSuspect {
		return redactedTrace(tr)
	}
	return tr
}

// redactedTrace returns a copy of a trace without anything that looks like a secret, as a live cluster would have
// recorded it. It is only for display, because it has no script, and keeps the hashes of the original.
func redactedTrace(t *trace.Trace) *trace.Trace {
	redacted := &trace.Trace{Version: t.Version, Seed: t.Seed, Initial: trace.NewDocument()}
	redacted.Events = make([]*trace.Event, len(t.Events))
	trace.NewCursor(t).Doc().Walk(func(path state.Path, value any) bool {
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
			d.Before, d.After = redact.StateValue(d.Path, d.Before), redact.StateValue(d.Path, d.After)
			event.Diff[j] = d
		}
		redacted.Events[i] = &event
	}
	return redacted
}

// lineList returns "line 3" or "lines 3, 7, 8".
func lineList(lines []int) string {
	if len(lines) == 1 {
		return fmt.Sprint("line ", lines[0])
	}
	return "lines " + strings.ReplaceAll(strings.Trim(fmt.Sprint(lines), "[]"), " ", ", ")
}
