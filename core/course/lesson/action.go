package lesson

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file defines the actions that a lesson hands to the learner, and the runs that branch off at
// an action with several choices.

// Action follows a step and lets the learner cause what the next step shows.
type Action struct {
	// Target is the broker or client that the action is done to, such as "broker:2", and that gets the
	// button. With "request:broker:2", the button is that broker's request to ZooKeeper, which the step leaves
	// on its way. An action on the whole cluster has no target.
	Target string `yaml:"target"`
	// Line is the line of the script that the button stands for. It must run after this step, and no
	// later than the next one.
	Line string `yaml:"line"`
	// Alternatives are what the learner can do instead.
	Alternatives []Alternative `yaml:"alternatives"`
}

// Alternative is another choice at an action. After its steps, the lesson returns to the action and
// continues with the action's own line.
type Alternative struct {
	// Run is the ID of the run that the choice leads to. Its script replaces the action's line and
	// everything after it.
	Run string `yaml:"run"`
	// Target is the broker, client or request that gets the button. The default is the action's.
	Target string `yaml:"target"`
}

// Button is one of the choices at an action, in one language.
type Button struct {
	Label, Target string
	// Next is the number of the step that shows the result.
	Next int
}

// Buttons returns the choices at the action of a step. The first one continues the lesson, and the
// others lead to its alternatives.
func (l *Lesson) Buttons(s Step, lang string) []Button {
	text, steps := l.Texts[lang], l.Steps()
	buttons := []Button{{text.Steps[s.ID].Action.Label, s.Action.Target, s.Number + 1}}
	for _, alternative := range s.Action.Alternatives {
		first := steps[slices.IndexFunc(steps, func(s Step) bool { return l.Runs[s.RunIndex].ID == alternative.Run })]
		target := cmp.Or(alternative.Target, s.Action.Target)
		buttons = append(buttons, Button{text.Labels[alternative.Run], target, first.Number})
	}
	return buttons
}

// offers reports whether the run with the given ID is an alternative at the step's action.
func (s Step) offers(run string) bool {
	return s.Action != nil &&
		slices.ContainsFunc(s.Action.Alternatives, func(a Alternative) bool { return a.Run == run })
}

// origin returns the run that r branches off from, and the lines of its script that they share. It
// reports false if r is not an alternative.
func (l *Lesson) origin(r Run) (parent Run, shared []string, ok bool) {
	for _, parent := range l.Runs {
		for _, step := range parent.Steps {
			if step.offers(r.ID) {
				lines := strings.Split(parent.Script, "\n")
				return parent, lines[:max(0, slices.IndexFunc(lines, step.Action.isLine))], true
			}
		}
	}
	return Run{}, nil, false
}

// isLine reports whether a line of a script is the action's, apart from a comment.
func (a *Action) isLine(line string) bool {
	command, _, _ := strings.Cut(line, " #")
	return strings.TrimSpace(command) == a.Line
}

// validateAlternative checks a run that branches off from another, or that follows one that does.
func (l *Lesson) validateAlternative(i int) error {
	r := l.Runs[i]
	_, _, isAlternative := l.origin(r)
	_, _, followsAlternative := l.origin(l.Runs[max(0, i-1)])
	switch {
	case isAlternative && r.Setup != "":
		return fmt.Errorf("run %s is an alternative, so it has the setup of the run that offers it", r.ID)
	case isAlternative && (i == 0 || r.Script == ""):
		return fmt.Errorf("run %s is an alternative, so it needs a script and an earlier run to branch off from", r.ID)
	case followsAlternative && !isAlternative:
		return fmt.Errorf("run %s must come before the alternatives, or be listed under an action's alternatives", r.ID)
	}
	return nil
}

// validateAction checks the action of a step, and that the steps of an alternative only narrate.
func (l *Lesson) validateAction(s Step) error {
	a, steps := s.Action, l.Steps()
	switch {
	case s.Origin > 0 && (a != nil || s.Question != nil || s.Section != steps[s.Origin-1].Section):
		return errors.New("a step of an alternative cannot have an action, a question or a section")
	case a == nil:
		return nil
	case a.Line == "":
		return source.FieldErrorf("action", "needs a line")
	case l.endsPath(s):
		return source.FieldErrorf("action", "needs a next step to show its result")
	}
	next := steps[s.Number]
	if run := l.Runs[next.RunIndex]; !slices.ContainsFunc(strings.Split(run.Script, "\n"), a.isLine) {
		return source.FieldErrorf("action.line", "%q is not in the script of run %s", a.Line, run.ID)
	}
	if a.Target != "" && next.StartsRun {
		return source.FieldErrorf("action.target", "belongs to this run, so the next step must too")
	}
	for i, alternative := range a.Alternatives {
		field := fmt.Sprintf("action.alternatives[%d]", i)
		offers := func(other Step) bool { return other.offers(alternative.Run) }
		switch {
		case !slices.ContainsFunc(l.Runs, func(r Run) bool { return r.ID == alternative.Run }):
			return source.FieldErrorf(field, "unknown run %q", alternative.Run)
		case slices.ContainsFunc(steps[:s.Number-1], offers):
			return source.FieldErrorf(field, "an earlier step already offers run %s", alternative.Run)
		case next.StartsRun:
			return source.FieldErrorf(field, "cannot branch off at the last step of a run")
		}
	}
	return nil
}

// verifyTargets checks that each of the action's buttons has a place in the step's scene.
func (a *Action) verifyTargets(scene diagram.Scene) error {
	nodes := scene.Still().Nodes
	if view := scene.Still().Time; view != nil {
		for _, row := range view.Rows {
			if row.Node != nil {
				nodes = append(nodes, *row.Node)
			}
		}
	}
	check := func(field, target string) error {
		if sender, ok := strings.CutPrefix(target, "request:"); ok {
			return verifyRequest(field, sender, scene)
		}
		if target == "" || slices.ContainsFunc(nodes, func(n diagram.Node) bool { return n.ID == target }) {
			return nil
		}
		return source.FieldErrorf(field,
			"%q is not a broker or a client in the diagram (omit the target to act on the whole cluster)", target)
	}
	errs := []error{check("action.target", a.Target)}
	for i, alternative := range a.Alternatives {
		errs = append(errs, check(fmt.Sprintf("action.alternatives[%d].target", i), alternative.Target))
	}
	return cmp.Or(errs...)
}

// verifyRequest checks that a scene ends with exactly one request on its way from sender to ZooKeeper.
func verifyRequest(field, sender string, scene diagram.Scene) error {
	if scene.Start.Inside != nil {
		return source.FieldErrorf(field, "a request cannot be a button while the controller is open")
	}
	var senders []string
	count := 0
	for _, m := range scene.Messages {
		if m.Outcome == "pending" && m.To[0] == "zookeeper" && m.From != "operator" {
			senders = append(senders, m.From)
			if m.From == sender {
				count++
			}
		}
	}
	if count != 1 {
		return source.FieldErrorf(field,
			"the step must end with one request from %q on its way to ZooKeeper, but its diagram has those from %q",
			sender, senders)
	}
	return nil
}

// verifyLine checks that the action's line runs after event asked, and no later than event shown. A
// trace does not say which line caused an event, so this runs the script again.
func (a *Action) verifyLine(inputs scenario.Inputs, t *trace.Trace, asked, shown int) error {
	inputs.Seed = uint64(t.Seed)
	run, err := scenario.Start(inputs, RecordingOptions())
	if err != nil {
		return err
	}
	defer run.Close()
	_ = run.Finish() // whoever recorded t has reported the error
	lines := strings.Split(inputs.Script, "\n")
	var starts []int
	for number, start := range run.ExecutedLines() {
		if a.isLine(lines[number-1]) {
			starts = append(starts, start)
		}
	}
	switch i := slices.IndexFunc(starts, func(start int) bool { return asked < start && start <= shown }); {
	case i < 0 && len(starts) > 0 && slices.Max(starts) <= asked:
		return source.FieldErrorf("line", `runs before the step ends; move the step's "at" before it: %s`, a.Line)
	case i < 0:
		return source.FieldErrorf("line", "runs at events %v, but must run after event %d and by event %d: %s",
			starts, asked, shown, a.Line)
	case i > 0 && len(a.Alternatives) > 0:
		return source.FieldErrorf("line", "alternatives branch off at its first use, which is event %d: %s",
			starts[0], a.Line)
	}
	return nil
}
