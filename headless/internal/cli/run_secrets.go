package cli

// This file keeps the secrets of a script out of what "controllerscope run" writes and prints.

import (
	"slices"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// withoutSecrets replaces the secrets that the commands of a script are known to have. It refuses a script that may
// have others, if its trace is to be written.
func (r *runner) withoutSecrets(inputs scenario.Inputs) (scenario.Inputs, error) {
	secrets := new(redact.Redactor)
	inputs, replaced, err := inputs.Redacted(secrets)
	if replaced != nil {
		r.notify(locale.NewMessage("cli.replacedSecrets", "file", inputs.Name, "lines", lineList(replaced)))
	}
	if err != nil || r.asTyped {
		return inputs, err
	}
	suspects := inputs.SuspectLines(secrets)
	if suspects == nil {
		return inputs, nil
	}
	r.secrets = secrets
	for _, suspect := range suspects {
		r.suspectLines = append(r.suspectLines, suspect.Text)
	}
	if !r.json && r.recordFile == "" {
		return inputs, nil
	}
	if _, _, err := inputs.Parse(); err != nil {
		_, printableError := r.printable(nil)
		return inputs, printableError(err)
	}
	return inputs, suspectError(inputs.Name, suspects)
}

// printable returns the trace of a script as it may be printed, and a function that does the same for an error. The
// trace may be nil.
func (r *runner) printable(tr *trace.Trace) (*trace.Trace, func(error) error) {
	if r.secrets == nil {
		return tr, func(err error) error { return err }
	}
	hide := r.secrets.HideRepeats(r.suspectLines, namesIn(tr))
	if tr != nil {
		tr = redactedTrace(tr, hide)
	}
	return tr, func(err error) error {
		if err == nil {
			return nil
		}
		return withExitCode(exitCode(err), &hiddenError{err, hide})
	}
}

// hiddenError is an error without its secrets, in any language. It does not unwrap, because its cause still has them.
type hiddenError struct {
	err  error
	hide func(string) string
}

func (e *hiddenError) Error() string               { return e.Text("en") }
func (e *hiddenError) Text(language string) string { return e.hide(locale.Describe(e.err, language)) }

// namesIn returns the processes of a trace, and the segments of its state's paths, which include the topics.
func namesIn(tr *trace.Trace) map[string]bool {
	names := map[string]bool{}
	if tr == nil {
		return names
	}
	add := func(path state.Path, _ any) bool {
		for _, segment := range path {
			names[segment] = true
		}
		return true
	}
	trace.NewCursor(tr).Doc().Walk(add)
	for _, event := range tr.Events {
		names[event.Process()] = true
		for _, diff := range event.Diff {
			add(diff.Path, nil)
		}
	}
	return names
}

// redactedTrace returns a copy of a trace as a live cluster would have recorded it, after hide has been applied to its
// text. It is only for display, because it has no script, and keeps the hashes of the original.
func redactedTrace(t *trace.Trace, hide func(string) string) *trace.Trace {
	value := func(path state.Path, value any) any { return redact.StateValue(path, redact.MapText(value, hide)) }
	redacted := &trace.Trace{Version: t.Version, Seed: t.Seed, Initial: trace.NewDocument()}
	redacted.Events = make([]*trace.Event, len(t.Events))
	trace.NewCursor(t).Doc().Walk(func(path state.Path, leaf any) bool {
		redacted.Initial.Set(value(path, leaf), path...)
		return true
	})
	for i, original := range t.Events {
		event := *original
		event.Data, event.Diff = redact.EventData(events.MapText(event.Data, hide)), slices.Clone(event.Diff)
		for j, d := range event.Diff {
			event.Diff[j].Before, event.Diff[j].After = value(d.Path, d.Before), value(d.Path, d.After)
		}
		redacted.Events[i] = &event
	}
	return redacted
}
