package cli

import (
	"encoding/json"
	"fmt"
	"strings"

	"controllerscope/core/explain/incident"
	"controllerscope/core/explain/narration"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// This file formats the output of the run command: trace events, the simulated
// cluster's state, and the chain of events that caused a given event.

// printRun prints the automatic narration of a script or trace. With --verbose, each step follows
// its events.
func (r *runner) printRun(tr *trace.Trace) {
	if r.json {
		r.printEvents(tr)
		for _, found := range incident.Find(tr) {
			line, _ := json.Marshal(map[string]incident.Incident{"incident": found}) // it has no value that could fail
			r.printEncoded(line)
		}
	}
	if !r.narrates() || len(tr.Events) == 0 && !state.Znodes.Has(trace.NewCursor(tr).Doc(), "/brokers") {
		return
	}
	narrate := narration.Abridge
	if r.full {
		narrate = narration.NarrateInFull
	}
	for _, step := range narrate(tr, r.catalog) {
		if r.verbose > 0 && step.To > step.From {
			for _, event := range tr.Events[step.From+1 : step.To+1] {
				fmt.Fprintln(r.stdout, r.formatEvent(event))
			}
			fmt.Fprintln(r.stdout)
		}
		var timeMS int64
		if len(tr.Events) > 0 {
			timeMS = tr.Events[max(step.MainEvent, 0)].TimeMS
		}
		r.printNarratedStep(step, timeMS, toolOutput(tr, step))
	}
}

// printEncoded prints a line that is already JSON.
func (r *runner) printEncoded(line []byte) { fmt.Fprintf(r.stdout, "%s\n", terminal.EscapeJSON(line)) }

// toolOutput returns the lines that Kafka's tools printed during a step.
func toolOutput(tr *trace.Trace, step narration.Step) (lines []string) {
	for _, event := range tr.Events[step.From+1 : step.To+1] {
		if printed, ok := event.Data.(events.ToolPrinted); ok {
			lines = append(lines, printed.Line)
		}
	}
	return lines
}

// narrates reports whether to print steps. With --why, only the answer is wanted.
func (r *runner) narrates() bool { return !r.json && (r.why == "" || r.verbose > 0) }

func (r *runner) printNarratedStep(step narration.Step, timeMS int64, output []string) {
	if step.Title == r.catalog.Format("narration.tool.output.title") {
		step.Text = nil // an excerpt of the output, which follows in full
	}
	title := stepHeading(r.style, step.Kind, step.Title)
	fmt.Fprintf(r.stdout, "%s %s\n", title, r.style.Dim(fmt.Sprintf("(%.3f s)", float64(timeMS)/1000)))
	for _, block := range formatProblems(r.style, step.Problems, r.width()) {
		fmt.Fprintln(r.stdout, block)
	}
	for _, paragraph := range step.Text {
		fmt.Fprintln(r.stdout, prose.Indent("  ", prose.Wrap(terminal.Escape(paragraph), r.width()-2)))
	}
	for _, line := range output {
		fmt.Fprintln(r.stdout, terminal.Escape(line))
	}
	fmt.Fprintln(r.stdout)
}

// formatProblems returns the problems of an outcome as blocks of text. Those that share a cause are indented
// below it.
func formatProblems(style terminal.Style, problems []narration.Problem, width int) (blocks []string) {
	for i, problem := range problems {
		if problem.Cause == "" {
			blocks = append(blocks, formatProblem(style, problem, width))
			continue
		}
		if i == 0 || problems[i-1].Cause != problem.Cause {
			blocks = append(blocks, prose.Indent("  ", prose.Wrap(terminal.Escape(problem.Cause), width-2)))
		}
		blocks = append(blocks, prose.Indent("  ", formatProblem(style, problem, width-2)))
	}
	return blocks
}

// formatProblem returns a problem of an outcome as a list item, wrapped to a width. One that is critical
// starts with "!".
func formatProblem(style terminal.Style, problem narration.Problem, width int) string {
	wrap := func(text string) string { return prose.Indent("    ", prose.Wrap(terminal.Escape(text), width-4)) }
	title := style.Bold("  - " + strings.TrimSpace(wrap(problem.Title)))
	if problem.Severity == "critical" {
		title = style.Red("  ! " + strings.TrimSpace(wrap(problem.Title)))
	}
	if problem.Text == "" {
		return title
	}
	return title + "\n" + wrap(problem.Text)
}

// stepHeading marks a title with the kind of its step or log entry.
func stepHeading(style terminal.Style, kind, title string) string {
	title = terminal.Escape(title)
	switch kind {
	case "command":
		return style.Cyan("> " + title)
	case "event":
		return style.Bold("* " + title)
	case "notice":
		return "- " + title
	case "warning":
		return style.Red("! " + title)
	}
	return style.Yellow("= " + title)
}

func (r *runner) printEvents(tr *trace.Trace) {
	for _, event := range tr.Events {
		if r.json {
			r.printEncoded(event.AppendJSON(nil))
		} else {
			fmt.Fprintln(r.stdout, r.formatEvent(event))
		}
	}
}

// formatEvent returns an event's index, virtual time, thread, name, sentence and violated invariants.
// With -vv, a second line has the expression that matches the event.
func (r *runner) formatEvent(event *trace.Event) string {
	position := fmt.Sprintf("%5d %8.3f s", event.Index, float64(event.TimeMS)/1000)
	thread := fmt.Sprintf("%-18s", terminal.Escape(event.Thread))
	name := fmt.Sprintf("%-22s", event.Name())
	sentence := terminal.Escape(describeEvent(event, r.sentences, r.catalog))
	line := r.style.Dim(position) + "  " + r.style.Cyan(thread) + " " + r.style.Dim(name) + " " + sentence
	for _, invariant := range event.Violations {
		line += r.style.Red("  !! " + terminal.Escape(invariant))
	}
	if r.verbose > 1 {
		line += "\n" + strings.Repeat(" ", len(position+"  ")) + r.style.Dim(eventExpression(event))
	}
	return line
}

// printState prints the state document at the end of a trace, one leaf per line.
func (r *runner) printState(tr *trace.Trace) {
	cursor := trace.NewCursor(tr)
	cursor.Seek(len(tr.Events) - 1)
	cursor.Doc().Walk(func(path state.Path, value any) bool {
		if r.json {
			segments, _ := json.Marshal(path) // cannot fail on strings
			r.printEncoded(fmt.Appendf(nil, `{"path":%s,"value":%s}`, segments, trace.ValueText(value)))
		} else {
			fmt.Fprintln(r.stdout, terminal.Escape(trace.PathText(path)+" = "+trace.ValueText(value)))
		}
		return true
	})
}

// printCauses prints the chain of events behind the value that --why names, latest first. The arguments are as
// for finish.
func (r *runner) printCauses(tr, printed *trace.Trace) error {
	if r.whyExpr != nil {
		if tr = truncateTrace(tr, r.whyExpr); tr == nil {
			return locale.At("--why "+r.why, locale.NewMessage("cli.whyNeverTrue"))
		}
	}
	links := trace.Why(printed, r.whyPath, len(tr.Events)-1)
	if len(links) == 0 {
		return locale.At("--why "+r.why, locale.NewMessage("cli.neverWritten"))
	}
	fmt.Fprintln(r.stdout, r.style.Bold("why "+trace.PathText(r.whyPath)))
	for _, link := range links {
		fmt.Fprintf(r.stdout, "  %s\n", r.formatEvent(link.Event))
		for _, fact := range link.Facts {
			fmt.Fprintf(r.stdout, "        read %s\n", terminal.Escape(fact.Text()))
		}
		if link.OmittedFacts > 0 {
			fmt.Fprintf(r.stdout, "        and %d more\n", link.OmittedFacts)
		}
	}
	return nil
}
