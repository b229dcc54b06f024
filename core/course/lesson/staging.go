package lesson

// This file prepares a lesson's run for the reader who takes it over with "Try it yourself".

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Experiment returns inputs with the same events as those of r, from any of which the reader can go their own way.
// The holds that r marks as staging are commands "stage", and its assertions "never", which need not hold once the
// reader interferes, are gone.
func (l *Lesson) Experiment(r Run) scenario.Inputs {
	inputs, staging := l.Inputs(r), l.staging(r)
	rewrite := func(text string) string {
		lines := strings.Split(text, "\n")
		for _, line := range commandsOf(text) {
			switch source := &lines[line.Number-1]; {
			case line.Command == "never":
				*source = ""
			case line.Command == "hold" && staging.has(line.Args[0].Text):
				*source = "stage " + script.QuoteWord(line.Args[0].Text)
			}
		}
		return strings.Join(lines, "\n")
	}
	inputs.Setup, inputs.Script = rewrite(inputs.Setup), rewrite(inputs.Script)
	return inputs
}

// HasStoryHold reports whether a hold that is not staging keeps something waiting in a state of r's trace.
func (l *Lesson) HasStoryHold(r Run, doc *trace.Document) bool {
	effective, _ := view.Holds(doc)
	return len(slices.DeleteFunc(effective, l.staging(r).has)) > 0
}

// holdTargets lists targets of the command "hold".
type holdTargets []string

// has takes "2" and "2.controller" for the same thread.
func (targets holdTargets) has(target string) bool {
	short := func(name string) string { return strings.TrimSuffix(name, ".controller") }
	return slices.ContainsFunc(targets, func(other string) bool { return short(other) == short(target) })
}

// staging returns the staging of r, including that of the run which it branches off from.
func (l *Lesson) staging(r Run) holdTargets {
	parent, _, _ := l.origin(r)
	return slices.Concat(parent.Staging, r.Staging)
}

// validateStaging checks that a run holds each target that it marks.
func (l *Lesson) validateStaging(r Run) error {
	inputs := l.Inputs(r)
	var held holdTargets
	for _, line := range slices.Concat(commandsOf(inputs.Setup), commandsOf(inputs.Script)) {
		if line.Command == "hold" {
			held = append(held, line.Args[0].Text)
		}
	}
	for _, target := range r.Staging {
		if !held.has(target) {
			return fmt.Errorf("run %s has no line %q", r.ID, "hold "+target)
		}
	}
	return nil
}

// commandsOf returns the commands of a script, or none if it is invalid, which Validate reports.
func commandsOf(text string) []*script.Line {
	parsed, err := scenario.Parse("", text)
	if err != nil {
		return nil
	}
	return parsed.Commands()
}
