package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/trace"
	"controllerscope/lessons/load/prose"
)

// This file plays a lesson in the terminal.

const (
	lessonWidth = 80 // columns
	stepIndent  = "    "
)

// lessonPlayer prints one lesson in one language.
type lessonPlayer struct {
	*runner
	lesson  *lesson.Lesson
	text    *lesson.Text
	section string // ID of the section being printed; empty before the first step
}

func (r *runner) runLesson(ctx context.Context, name string) error {
	l, err := openLesson(name)
	if err != nil {
		return err
	}
	if l.Texts[r.language] == nil {
		return fmt.Errorf("%s has no %s.md; pass --lang %s", name, r.language, l.Languages()[0])
	}
	runs, err := r.selectRuns(l)
	if err != nil {
		return err
	}
	player := &lessonPlayer{runner: r, lesson: l, text: l.Texts[r.language]}
	for _, run := range runs {
		if err := player.play(ctx, run); err != nil {
			return err
		}
	}
	return nil
}

func (r *runner) selectRuns(l *lesson.Lesson) ([]lesson.Run, error) {
	switch i := slices.Index(runIDs(l), r.only); {
	case i >= 0:
		return l.Runs[i : i+1], nil
	case r.only != "":
		return nil, fmt.Errorf("lesson %s has no run %q (want one of %s)", l.ID, r.only, strings.Join(runIDs(l), ", "))
	case r.recordFile != "" || r.upto != "" || r.why != "":
		return l.Runs[:1], nil // these flags refer to a single trace
	}
	return l.Runs, nil
}

// play simulates and prints one run. It prints even if an anchor or claim is wrong, because the
// author needs the output to correct it.
func (p *lessonPlayer) play(ctx context.Context, run lesson.Run) error {
	locate := func(err error) error { return p.lesson.LocateError(run, err) }
	tr, failure := p.simulate(ctx, p.lesson.Inputs(run), locate)
	if tr == nil || exitCode(failure) == exitUsage { // the steps of an invalid lesson cannot be resolved
		return failure
	}
	steps, err := p.lesson.Resolve(run, tr)
	if err != nil {
		failure = withExitCode(exitFailed, errors.Join(failure, err))
	}
	if tr, err = p.applyUpto(tr); err != nil {
		return supersede(failure, err)
	}
	if p.json {
		p.printEvents(tr)
	} else if p.narrates() {
		failure = supersede(failure, p.printSteps(tr, steps))
	}
	return supersede(failure, p.finish(tr))
}

func (p *lessonPlayer) printSteps(tr *trace.Trace, steps []lesson.ResolvedStep) error {
	scenes, printed := diagram.NewBuilder(tr, p.catalog), 0
	for _, step := range steps {
		if step.To >= len(tr.Events) {
			break // cut off by --upto
		}
		p.printHeadings(step.Step)
		p.printIfVerbose(tr.Events[printed : step.To+1])
		printed = step.To + 1
		p.printStep(step, scenes)
		if err := p.printSlider(step.Step); err != nil {
			return withExitCode(exitFailed, err)
		}
		if step.Number == p.lesson.MainPathLength() {
			p.printSectionTitle(p.catalog.Format("lesson.summary"))
			p.printMarkdown(p.text.Summary)
		}
	}
	p.printIfVerbose(tr.Events[printed:])
	return nil
}

func (p *lessonPlayer) printIfVerbose(events []*trace.Event) {
	if p.verbose == 0 || len(events) == 0 {
		return
	}
	for _, event := range events {
		fmt.Fprintln(p.stdout, p.formatEvent(event))
	}
	fmt.Fprintln(p.stdout)
}

// printHeadings introduces the lesson, the section and the run, if they begin with this step.
func (p *lessonPlayer) printHeadings(step lesson.Step) {
	if p.section == "" {
		p.printBlock("", p.style.Bold(p.text.Title))
		p.printBlock("", prose.Wrap(p.text.Description, lessonWidth))
	}
	if step.Origin > 0 && step.StartsRun {
		p.section = step.Section
		label := p.text.Labels[p.lesson.Runs[step.RunIndex].ID]
		p.printSectionTitle(p.catalog.Format("lesson.alternative", "n", step.Origin, "label", label))
	} else if step.Section != p.section {
		p.section = step.Section
		title := p.text.Sections[step.Section]
		if p.lesson.Sections[step.SectionIndex].Optional {
			title = p.catalog.Format("lesson.optional", "title", title)
		}
		p.printSectionTitle(title)
	}
	if step.StartsRun && step.RunIndex > 0 {
		p.printBlock("", prose.Wrap(p.text.Runs[p.lesson.Runs[step.RunIndex].ID], lessonWidth))
	}
}

func (p *lessonPlayer) printStep(step lesson.ResolvedStep, scenes *diagram.Builder) {
	text := p.text.Steps[step.ID]
	p.printBlock(fmt.Sprintf("%2d. ", step.Number), p.style.Bold(text.Title))
	p.printMarkdown(text.Body)
	if step.Command != "" {
		p.printBlock(stepIndent+"$ ", step.Command)
	}
	if p.scenes {
		p.printLabel(fmt.Sprintf("[%s: after event %d, through event %d]", step.ID, step.From, step.To))
		p.printBlock(stepIndent, scenes.Scene(step.From, step.To, step.Show).Text())
	}
	for _, note := range text.Notes {
		p.printLabel(p.catalog.Format("lesson.note", "title", note.Title))
		p.printMarkdown(note.Body)
	}
	if step.Method != "" {
		p.printLabel(p.catalog.Format("lesson.source", "method", step.Method))
		p.printMarkdown(text.Source)
	}
	if step.Question != nil {
		p.printQuestion(p.lesson.Prompt(step.Step, p.language))
	}
	if step.Action != nil {
		p.printAction(text.Action.Body, p.lesson.Buttons(step.Step, p.language))
	}
}

// printSlider runs the slider of a step, if it has one, and prints its regions as a table.
func (p *lessonPlayer) printSlider(step lesson.Step) error {
	chart, err := p.lesson.Chart(step)
	if chart == nil {
		return err
	}
	text := p.text.Steps[step.ID].Slider
	p.printMarkdown(text.Prompt)
	// An explanation is too long for a cell, so each follows the table.
	var table, explanations []string
	addRow := func(first, second string, rest []string) {
		cells := slices.Concat([]string{first, second}, rest)
		for i, cell := range cells {
			cells[i] = strings.ReplaceAll(cell, "|", `\|`)
		}
		table = append(table, "| "+strings.Join(cells, " | ")+" |")
	}
	var headings []string
	for _, quantity := range step.Slider.Quantities {
		headings = append(headings, text.Labels[quantity.ID])
	}
	addRow(text.Label, p.catalog.Format("slider.result"), headings)
	addRow("-", "-", slices.Repeat([]string{"-"}, len(headings)))
	for _, row := range p.lesson.Table(step, chart, p.language) {
		if row.Variant != "" {
			row.Values += " (" + row.Variant + ")"
		}
		addRow(row.Values, row.Region, row.Measures)
		if item := "- " + row.Region + " — " + row.Explanation; !slices.Contains(explanations, item) {
			explanations = append(explanations, item)
		}
	}
	p.printMarkdown(strings.Join(table, "\n") + "\n\n" + strings.Join(explanations, "\n"))
	return nil
}

func (p *lessonPlayer) printAction(markdown string, buttons []lesson.Button) {
	fmt.Fprintln(p.stdout, stepIndent+p.style.Yellow(p.catalog.Format("lesson.yourTurn")))
	p.printMarkdown(markdown)
	for _, b := range buttons {
		p.printItem("- ", b.Label+" → "+p.catalog.Format("lesson.step", "n", b.Next))
	}
	fmt.Fprintln(p.stdout)
}

func (p *lessonPlayer) printQuestion(prompt lesson.Prompt) {
	fmt.Fprintln(p.stdout, stepIndent+p.style.Yellow(p.catalog.Format("lesson.question."+prompt.Kind)))
	p.printMarkdown(prompt.Text)
	if prompt.Kind != lesson.Value {
		for i, option := range prompt.Options {
			p.printItem(fmt.Sprintf("%c. ", 'A'+i), option.Text)
		}
		fmt.Fprintln(p.stdout)
	}
	p.printLabel(p.catalog.Format("lesson.answer"))
	correct, wrong := prompt.Solution()
	for _, option := range correct {
		p.printItem("✓ ", option.Text+" — "+option.Feedback)
	}
	for _, option := range wrong {
		p.printItem("✗ ", option.Text+" — "+option.Feedback)
	}
	fmt.Fprintln(p.stdout)
}

func (p *lessonPlayer) printSectionTitle(title string) {
	p.printBlock("", p.style.Cyan("=== "+title+" ==="))
}

func (p *lessonPlayer) printLabel(label string) {
	fmt.Fprintln(p.stdout, stepIndent+p.style.Dim(label))
}

func (p *lessonPlayer) printItem(marker, markdown string) {
	marker = stepIndent + marker
	fmt.Fprintln(p.stdout, prose.Indent(marker, prose.Wrap(prose.InlineText(markdown), lessonWidth-len(marker))))
}

func (p *lessonPlayer) printMarkdown(markdown string) {
	p.printBlock(stepIndent, prose.Text(markdown, lessonWidth-len(stepIndent)))
}

// printBlock prints text, if there is any, followed by a blank line.
func (p *lessonPlayer) printBlock(marker, text string) {
	if text != "" {
		fmt.Fprintln(p.stdout, prose.Indent(marker, strings.TrimRight(text, "\n")))
	}
	fmt.Fprintln(p.stdout)
}
