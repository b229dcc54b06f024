package cli

import (
	"encoding/json"
	"fmt"
	"slices"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/terminal"
)

// This file formats the output of the run command: lesson narration, trace events, the simulated
// cluster's state, and the chain of events that caused a given event.

func (r *runner) printIntroduction(l *lesson.Lesson) {
	if !r.json {
		text := l.Texts[r.language]
		fmt.Fprintf(r.stdout, "%s\n\n%s\n\n", r.style.Bold(text.Title), text.Intro)
	}
}

// printLessonRun prints the steps of a lesson run and, with --verbose, the events between them.
// Step i follows the event with index anchors[i].
func (r *runner) printLessonRun(tr *trace.Trace, l *lesson.Lesson, run lesson.Run, anchors []int) {
	if r.json {
		r.printEvents(tr)
		return
	}
	next, section := 0, ""
	for i, event := range tr.Events {
		if r.verbose {
			fmt.Fprintln(r.stdout, r.formatEvent(event))
		}
		for ; next < len(anchors) && anchors[next] == i; next++ {
			step := run.Steps[next]
			if step.Section != section {
				section = step.Section
				fmt.Fprintf(r.stdout, "\n=== %s ===\n", r.style.Cyan(l.Texts[r.language].Sections[section]))
			}
			r.printStep(l, step)
		}
	}
}

// printStep prints a step. Its question comes first, because the headline gives the answer away.
func (r *runner) printStep(l *lesson.Lesson, step lesson.Step) {
	text, options := l.Texts[r.language].Steps[step.ID], l.Options(step, r.language)
	if question := step.Question; question != nil {
		fmt.Fprintf(r.stdout, "\n  ? %s\n", r.style.Yellow(text.Question))
		if question.Listed() {
			for _, option := range options {
				fmt.Fprintf(r.stdout, "    - %s\n", option.Text)
			}
		}
		if question.Kind == "order" { // list the feedback in the order of the solution
			slices.SortFunc(options, func(a, b lesson.Option) int {
				return slices.Index(question.Correct, a.ID) - slices.Index(question.Correct, b.ID)
			})
		}
	}
	fmt.Fprintf(r.stdout, "\n  * %s\n    %s\n", r.style.Bold(text.Headline), text.Explanation)
	for _, option := range options {
		fmt.Fprintf(r.stdout, "    - %s: %s\n", option.Text, option.Feedback)
	}
	if r.verbose {
		fmt.Fprintln(r.stdout)
	}
}

func (r *runner) printEvents(tr *trace.Trace) {
	for _, event := range tr.Events {
		if r.json {
			fmt.Fprintf(r.stdout, "%s\n", event.AppendJSON(nil))
		} else {
			fmt.Fprintln(r.stdout, r.formatEvent(event))
		}
	}
}

// formatEvent returns an event's index, virtual time, thread, message and violated invariants.
func (r *runner) formatEvent(event *trace.Event) string {
	position := fmt.Sprintf("%5d %8.3f s", event.Index, float64(event.TimeMS)/1000)
	thread := fmt.Sprintf("%-18s", terminal.Escape(event.Thread))
	line := r.style.Dim(position) + "  " + r.style.Cyan(thread) + " " + terminal.Escape(r.templates.format(event))
	for _, invariant := range event.Violations {
		line += r.style.Red("  !! " + terminal.Escape(invariant))
	}
	return line
}

// printState prints the state document at the end of a trace, one leaf per line.
func (r *runner) printState(tr *trace.Trace) {
	cursor := trace.NewCursor(tr)
	cursor.Seek(len(tr.Events) - 1)
	cursor.Doc().Walk(func(path env.Path, value any) bool {
		switch {
		case path[0] == "view": // only the website uses this subtree
		case r.json:
			segments, _ := json.Marshal(path) // cannot fail on strings
			fmt.Fprintf(r.stdout, `{"path":%s,"value":%s}`+"\n", segments, trace.ValueText(value))
		default:
			fmt.Fprintln(r.stdout, terminal.Escape(trace.PathText(path)+" = "+trace.ValueText(value)))
		}
		return true
	})
}

// printCauses prints the chain of events behind the value that --why names, latest first.
func (r *runner) printCauses(tr *trace.Trace) error {
	if r.whyExpr != nil {
		if tr = truncateTrace(tr, r.whyExpr); tr == nil {
			return fmt.Errorf("--why %s: the condition after @ is never true", r.why)
		}
	}
	links := trace.Why(tr, r.whyPath, len(tr.Events)-1)
	if len(links) == 0 {
		return fmt.Errorf("--why %s: no event wrote this path", r.why)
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
