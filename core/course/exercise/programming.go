package exercise

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/program"
	"controllerscope/core/course/source"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
)

// This file grades, presents and verifies programming tasks. Unlike in other parts, every student gets
// the same task.

// WithTester returns a copy of v whose Grade method leaves the running of code to test.
func (v *Variant) WithTester(test Tester) *Variant {
	isolated := *v
	isolated.test = test
	return &isolated
}

// gradeCode tests a function. It earns points only if it meets all goals, because the starter code meets
// some, and so does a function that does nothing. No code means the starter code, and is not tested.
func (v *Variant) gradeCode(partIndex int, code string) (PartReport, error) {
	p := v.draw(partIndex, 0)
	report := PartReport{ID: p.id, MaxPoints: p.maxPoints, instance: p}
	if code != "" {
		var err error
		if report.outcome, err = v.test(Suite{Function: p.Function, Stage: p.Stage, Code: code}); err != nil {
			return report, err
		}
	}
	report.CodeError = report.outcome.Error
	passed, isMet := true, code != "" && report.CodeError == nil && report.outcome.Election.Passed()
	for _, goal := range p.Goals {
		result := Result{ID: goal.ID, MaxPoints: cmp.Or(goal.Points, 1), Met: isMet}
		if failure, failed := report.outcome.Failures[goal.ID]; failed {
			result.Met, result.failure = false, &failure
		}
		report.Results, passed = append(report.Results, result), passed && result.Met
	}
	if passed {
		report.Points = report.MaxPoints
		for i, result := range report.Results {
			report.Results[i].Points = result.MaxPoints
		}
	}
	return report, nil
}

// TestCode tests code for one of the exercise's programming tasks, as grading would.
func (v *Variant) TestCode(partID, code, language string, catalog *locale.Catalog) (PartFeedback, error) {
	index, err := v.partIndex(partID)
	if err != nil {
		return PartFeedback{}, err
	}
	report, err := v.gradeCode(index, code)
	if err != nil {
		return PartFeedback{}, err
	}
	return v.Feedback([]PartReport{report}, language, catalog)[0], nil
}

// presentCode tests a function, unless there is none, and describes the outcome.
func (v *Variant) presentCode(partIndex int, work PartWork, language string, catalog *locale.Catalog) (*Screen, error) {
	report, err := v.gradeCode(partIndex, work.Code)
	if err != nil {
		return nil, err
	}
	p, w := report.instance, newWording(report.instance, v.exercise.Text(language), catalog)
	s := &Screen{
		Kind: Program, Title: w.Title, Task: w.Task, Hints: w.Hints, Debrief: w.Debrief, Ends: []int{-1},
		Items: []Item{}, Points: report.Points, MaxPoints: report.MaxPoints,
		Problem: w.codeError(report.CodeError, p.Function),
		Program: &ProgramScreen{
			Starter: p.Starter,
			Calls:   report.outcome.Calls,
			Example: w.playback(report.outcome.Example),
		},
	}
	if report.CodeError != nil {
		s.Program.ErrorLine = report.CodeError.Line
	}
	if report.Points > 0 {
		s.Best, s.BestPoints = &Solution{Code: work.Code}, report.Points
	} else if len(work.Kept) > 0 { // it has passed, and code runs only when the student tests it
		s.Best, s.BestPoints = &work.Kept[len(work.Kept)-1], report.MaxPoints
	}
	for _, result := range report.Results {
		f := w.feedback(result)
		item := Item{ID: f.ID, Control: "goal", Prompt: f.Prompt, Met: f.Met}
		if failure := result.failure; failure != nil {
			item.Explanation = w.item(result).Explanation
			item.FailingCall = &Call{Text: failure.Call.Text, Result: failure.Call.Result, Output: failure.Call.Output}
			item.Failure = w.playback(failure.Trial)
			s.Program.Example = cmp.Or(s.Program.Example, item.Failure)
		}
		s.Items = append(s.Items, item)
	}
	if p.Stage != 0 {
		w.presentElection(s, report)
		return s, nil
	}
	if report.Points > 0 {
		s.Program.KafkaRule = program.KafkaRule(p.Function)
	}
	return s, p.showExample(s)
}

// showExample sets what the diagram shows until a scenario is played: the cluster after the example's setup.
func (p *instance) showExample(s *Screen) error {
	example := program.Example(p.Function)
	r, err := (&instance{Task: Task{Setup: example.Setup}}).play(nil)
	if err != nil {
		return err
	}
	defer r.close()
	start := r.replay(r.executed...)
	s.Show, s.Visible, s.Full, s.From, s.Ends = &example.Show, start, start, r.begin, []int{r.begin}
	return nil
}

func (w wording) playback(t *Trial) *Playback {
	if t == nil {
		return nil
	}
	return &Playback{
		Story: w.sentences(t.Story), Harm: w.sentences(t.Harms), Inputs: t.Replay, Show: &t.Show, Calls: t.Calls,
	}
}

func (w wording) sentences(sentences []program.Sentence) string {
	return strings.Join(transform(sentences, func(s program.Sentence) string {
		brokers := strings.Join(state.Names(s.Brokers...), w.phrase("separator"))
		return w.phrase("story."+s.Key, "count", len(s.Brokers), "brokers", brokers, "number", s.Number,
			"duration", w.catalog.Duration(s.DurationMS))
	}), w.phrase("sentenceSeparator"))
}

// explainTest explains a goal of a programming task that has earned no points.
func (w wording) explainTest(result Result) string {
	if result.Met {
		return w.phrase("allTests")
	}
	if result.failure == nil { // the check has not run, or has ended early
		return ""
	}
	call := result.failure.Call
	return joinParagraphs(w.phrase("failingCall", "call", call.Text, "result", call.Result), w.item(result).Explanation)
}

// codeError describes an error in plain text, or returns "" if there is none.
func (w wording) codeError(e *program.Error, function string) string {
	if e == nil {
		return ""
	}
	text := w.catalog.Format("exercise.code."+e.Kind, "detail", e.Detail, "limit", program.MaxBytes>>10,
		"want", w.catalog.Format("exercise.code.want."+function))
	switch found, want := e.FullWidth(); {
	case want == " ":
		text = w.catalog.Format("exercise.code.fullWidthSpace", "message", text)
	case want != "":
		text = w.catalog.Format("exercise.code.fullWidth", "message", text, "found", found, "want", want)
	}
	if e.Line > 0 {
		text = w.catalog.Format("exercise.code.atLine", "line", e.Line, "message", text)
	}
	if e.Call != "" {
		text = w.catalog.Format("exercise.code.inCall", "message", text, "call", e.Call)
	}
	if e.Output != "" {
		text = w.catalog.Format("exercise.code.printed", "message", text, "output", e.Output)
	}
	return text
}

// validateProgram checks the fields of a programming task that other parts do not have.
func (p Part) validateProgram() error {
	if p.Stage != 0 {
		return p.validateElection()
	}
	if !slices.Contains(program.Functions(), p.Function) {
		return source.FieldErrorf("function", "want one of %s", strings.Join(program.Functions(), ", "))
	}
	return p.validateRequirements(program.Requirements(p.Function))
}

// validateRequirements checks that a programming task only selects among built-in goals.
func (p Part) validateRequirements(requirements []string) error {
	if countNonzero(len(p.Cases), len(p.Variables), len(p.Setup), len(p.Script)) > 0 || p.Show != nil {
		return errors.New("the inputs and scenarios are built in; remove cases, vary, setup, script and show")
	}
	return each("goals", p.Goals, func(g Goal) error {
		if !slices.Contains(requirements, g.ID) {
			return source.FieldErrorf("id", "want one of %s", strings.Join(requirements, ", "))
		}
		if countNonzero(len(g.End), len(g.Ever), len(g.Never), len(g.Still)) > 0 {
			return fmt.Errorf("goal %s has a built-in condition; set only id and points", g.ID)
		}
		return nil
	})
}

// verifyProgram checks that the listed solutions pass, and that the starter code and the listed mistakes
// run, but fail.
func (e *Exercise) verifyProgram(partIndex int) error {
	part, v := e.Parts[partIndex], e.Variant("verify", "")
	passes := func(code string) error { return v.verifyCode(partIndex, code, true) }
	fails := func(code string) error { return v.verifyCode(partIndex, code, false) }
	return e.errorAt(fmt.Sprintf("parts[%d]", partIndex), cmp.Or(source.InField("starter", fails(part.Starter)),
		each("solutions", part.Solutions, passes), each("mistakes", part.Mistakes, fails)))
}

func (v *Variant) verifyCode(partIndex int, code string, isCorrect bool) error {
	report, err := v.gradeCode(partIndex, code)
	catalog, catalogErr := locale.Load("en")
	switch {
	case err != nil || catalogErr != nil:
		return cmp.Or(err, catalogErr)
	case report.CodeError != nil && report.outcome.Election.Violation == "":
		return fmt.Errorf("this code cannot be tested\n    %s",
			wording{catalog: catalog}.codeError(report.CodeError, report.instance.Function))
	case isCorrect && !report.outcome.Election.Passed():
		verdict := wording{catalog: catalog}.verdict(report.outcome.Election)
		return errors.New("this code must pass\n    " + strings.Join(verdict, "\n    "))
	case !isCorrect && report.Points > 0:
		return errors.New("this code must miss a goal, but meets them all")
	}
	for _, result := range report.Results {
		if failure := result.failure; isCorrect && failure != nil {
			return fmt.Errorf("goal %s is missed: %s returned %s", result.ID, failure.Call.Text, failure.Call.Result)
		}
	}
	return nil
}
