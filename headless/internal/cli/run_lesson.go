package cli

// This file plays a lesson in the terminal: it runs the lesson's scripts and decides which step comes next.

import (
	"bufio"
	"context"
	"errors"
	"slices"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// lessonPlayer plays one lesson in one language.
type lessonPlayer struct {
	*runner
	lesson *lesson.Lesson
	text   *lesson.Text
	steps  []lesson.Step // of the selected runs
	input  *bufio.Reader // nil if the player never waits
	owner  *zkreal.Owner // nil on the emulator

	hasLinkedToSite, hasExplainedSite bool // the first address of a page is followed by how to serve it

	run      *playedRun // that of the latest step
	section  string     // ID of the latest step's section
	hasBegun bool       // whether the lesson's title has been printed
	root     string     // the server path in the latest zkCli command
}

// playedRun is one of a lesson's runs, whose steps have been resolved on the emulator.
type playedRun struct {
	index   int
	trace   *trace.Trace
	steps   []lesson.ResolvedStep
	scenes  *diagram.Builder
	real    *pausedRun // nil on the emulator
	restart func() *pausedRun
	state   []row // of the cluster, as the reader knows it from the steps so far
	printed int   // the number of events that --verbose has printed
	// The steps are printed despite these errors, because the author needs the output to correct them.
	scriptErr, stepsErr error
}

func (r *runner) runLesson(ctx context.Context, l *lesson.Lesson) (err error) {
	runs, err := r.selectRuns(l)
	if err != nil {
		return err
	}
	p := &lessonPlayer{runner: r, lesson: l, text: l.Texts[r.language]}
	p.steps = slices.DeleteFunc(l.Steps(), func(s lesson.Step) bool { return !slices.Contains(runs, s.RunIndex) })
	// The flags that ask about a whole trace want their answer at once.
	if !r.noWait && !r.json && !r.needsOneTrace() && r.isInteractive {
		p.input = terminal.NewReader(ctx)
	}
	if r.address != nil {
		p.owner = zkreal.NewOwner(*r.address, nil)
		defer func() { err = closeOwner(p.owner, err) }()
	}
	err = p.play(ctx)
	if errors.Is(err, errQuit) {
		err = nil
	}
	return supersede(err, p.closeRun())
}

// needsOneTrace reports whether a flag refers to a single trace.
func (r *runner) needsOneTrace() bool { return r.recordFile != "" || r.upto != "" || r.why != "" }

// selectRuns returns the indexes of the runs to play.
func (r *runner) selectRuns(l *lesson.Lesson) (runs []int, err error) {
	switch i := slices.Index(runIDs(l), r.only); {
	case i >= 0:
		return []int{i}, nil
	case r.only != "":
		return nil, locale.NewMessage("cli.unknownRun",
			"lesson", l.ID, "run", locale.Quoted(r.only), "runs", strings.Join(runIDs(l), ", "))
	case r.needsOneTrace():
		return []int{0}, nil
	}
	for i := range l.Runs {
		runs = append(runs, i)
	}
	return runs, nil
}

// play shows the steps until none is left, the reader quits, or a step cannot be shown.
func (p *lessonPlayer) play(ctx context.Context) error {
	for number := p.steps[0].Number; p.hasStep(number); {
		if err := p.openRun(ctx, p.step(number).RunIndex); err != nil {
			return err
		}
		i := slices.IndexFunc(p.run.steps, func(s lesson.ResolvedStep) bool { return s.Number == number })
		if i < 0 {
			break // its anchor is wrong, or --upto has cut it off
		}
		step := p.run.steps[i]
		if !p.narrates() {
			number++
			continue
		}
		err := p.printStep(step)
		if err == nil && step.Question != nil {
			err = p.ask(p.lesson.Prompt(step.Step, p.language))
		}
		if err == nil {
			number, err = p.next(step.Step)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (p *lessonPlayer) hasStep(number int) bool {
	return p.steps[0].Number <= number && number < p.steps[0].Number+len(p.steps)
}

func (p *lessonPlayer) step(number int) lesson.Step { return p.steps[number-p.steps[0].Number] }

// next waits for the reader and returns the number of the step after s, or 0 at the end. Without a reader,
// the alternatives follow the other steps.
func (p *lessonPlayer) next(s lesson.Step) (int, error) {
	n, total := p.lesson.Position(s)
	following, prompt := s.Number+1, "terminal.next"
	switch {
	case s.Action != nil:
		return p.choose(s)
	case s.Origin > 0 && n == total && p.input != nil && p.hasStep(s.Origin):
		origin, _ := p.lesson.Position(p.step(s.Origin))
		p.printSectionTitle(p.catalog.Format("terminal.back", "n", origin))
		p.section = s.Section
		return p.choose(p.step(s.Origin))
	case s.Number == p.lesson.MainPathLength() && p.text.Summary == "":
		prompt = "terminal.deeper"
	case s.Number == p.lesson.MainPathLength():
		if err := p.wait(prompt); err != nil {
			return 0, err
		}
		p.printSectionTitle(p.catalog.Format("lesson.summary"))
		p.printMarkdown(p.text.Summary)
		prompt = "terminal.deeper"
	}
	switch {
	case p.hasStep(following) && (p.input == nil || n < total || p.step(following).Origin == 0):
		p.announceRun(following)
		return following, p.wait(prompt)
	case p.run.real != nil:
		return 0, p.wait("terminal.finish")
	}
	return 0, nil
}

// openRun switches to the run with an index, unless that is the current one.
func (p *lessonPlayer) openRun(ctx context.Context, index int) error {
	if p.run != nil && p.run.index == index {
		return nil
	}
	if err := p.closeRun(); err != nil {
		return err
	}
	definition := p.lesson.Runs[index]
	inputs := p.lesson.Inputs(definition)
	locate := func(err error) error { return p.lesson.LocateError(definition, err) }
	tr, scriptErr := p.simulateOn(newEmulator(), inputs, locate, nil)
	if tr == nil || exitCode(scriptErr) == exitUsage { // the steps of an invalid lesson cannot be resolved
		return scriptErr
	}
	steps, stepsErr := p.lesson.Resolve(definition, tr)
	run := &playedRun{index: index, scriptErr: scriptErr, stepsErr: withExitCode(exitFailed, stepsErr)}
	var err error
	if run.trace, err = p.applyUpto(tr); err != nil {
		return supersede(supersede(run.scriptErr, run.stepsErr), err)
	}
	run.steps = slices.DeleteFunc(steps, func(s lesson.ResolvedStep) bool { return s.To >= len(run.trace.Events) })
	run.scenes = diagram.NewBuilder(run.trace, p.catalog)
	if p.address != nil {
		run.restart = func() *pausedRun { return p.newPausedRun(ctx, inputs, locate) }
		run.real = run.restart()
	}
	p.run = run
	return nil
}

// closeRun ends the current run, if there is one, and produces the output that follows its steps.
func (p *lessonPlayer) closeRun() error {
	run := p.run
	p.run = nil
	if run == nil {
		return nil
	}
	tr := run.trace
	switch {
	case run.real != nil && p.input != nil:
		// The reader has seen what they wanted to see, and may have edited znodes.
		return supersede(supersede(run.scriptErr, run.stepsErr), run.real.abandon())
	case run.real != nil:
		if tr, run.scriptErr = run.real.finish(); tr == nil {
			return run.scriptErr
		}
		tr.Events = tr.Events[:min(len(tr.Events), len(run.trace.Events))] // as --upto has cut it
	}
	if p.json {
		p.printEvents(tr)
	} else if p.input == nil {
		p.printIfVerbose(tr.Events[min(run.printed, len(tr.Events)):])
	}
	return supersede(supersede(run.scriptErr, run.stepsErr), p.finish(tr, tr))
}
