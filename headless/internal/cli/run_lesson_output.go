package cli

// This file prints the steps of a lesson.

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/trace"
	"controllerscope/lessons/load/prose"
)

const stepIndent = "  "

// printStep prints a step up to its question, once a real ZooKeeper has reached its end.
func (p *lessonPlayer) printStep(step lesson.ResolvedStep) error {
	run, text := p.run, p.text.Steps[step.ID]
	now, scenes := pause{trace: run.trace}, run.scenes
	if run.real != nil {
		var err error
		if now, err = p.advance(step); err != nil {
			p.run = nil // it has ended
			return err
		}
		// The real events have the real broker epochs. The later ones say what becomes of a message in flight.
		scenes = diagram.NewBuilder(continued(now.trace, run.trace), p.catalog)
	}
	p.printHeadings(step.Step)
	p.printRoot(now)
	p.printClusterState(step)
	printedTo := run.printed - 1
	run.printed = step.To + 1
	n, total := p.lesson.Position(step.Step)
	number := fmt.Sprintf("%d/%d  ", n, total)
	p.printBlock(number, p.style.Bold(prose.Wrap(text.Title, p.width()-len(number))))
	p.printMarkdown(text.Body)
	// Among commands that are meant to be pasted, one that acts on a real Kafka cluster would be dangerous.
	if step.Command != "" && run.real == nil {
		p.printLabel(p.catalog.Format("terminal.command"))
		p.printBlock(stepIndent+"$ ", step.Command)
	}
	p.printIfVerbose(now.trace.Events[printedTo+1 : step.To+1])
	if step.Slider == nil { // which is about other runs
		p.printChanges(step, printedTo, scenes)
		p.printMachines(step, scenes)
		p.printTable(p.shellRows(step, now))
	}
	if p.scenes {
		p.printLabel(fmt.Sprintf("[%s: after event %d, through event %d]", step.ID, step.From, step.To))
		p.printBlock(stepIndent, run.scenes.Scene(step.From, step.To, step.Show).Text())
	}
	if p.full {
		p.printNotes(step.Step)
	}
	return p.printSlider(step.Step)
}

// printChanges prints what happens in a step or, in a recap, what has happened in its run. The earlier steps
// have covered the events through printedTo.
func (p *lessonPlayer) printChanges(step lesson.ResolvedStep, printedTo int, scenes *diagram.Builder) {
	from, show := step.From, step.Show
	if p.isRecap(step) {
		from, show.InFlight = -1, nil
		p.printLabel(p.catalog.Format("terminal.recap"))
	}
	var skipped []diagram.Change
	if printedTo < from && !step.StartsRun { // an alternative starts after events that the reader has seen
		skipped = scenes.ConfigWrites(printedTo, from, show)
	}
	p.printTable(changeRows(append(skipped, scenes.Changes(from, step.To, show)...)))
}

// isRecap reports whether a step turns from the picture of the cluster to a time axis, which shows the whole run.
// If the axis's zero is still to come, there is nothing to go over again.
func (p *lessonPlayer) isRecap(step lesson.ResolvedStep) bool {
	i := slices.IndexFunc(p.run.steps, func(s lesson.ResolvedStep) bool { return s.Number == step.Number })
	hasPast := step.From >= max(0, p.run.scenes.ZeroEvent())
	return i > 0 && hasPast && step.Show.HasFixedAxis() && !p.run.steps[i-1].Show.HasFixedAxis()
}

// printMachines prints the states in the machines that a step shows. The step that introduces the controller's
// machines also has their figure.
func (p *lessonPlayer) printMachines(step lesson.ResolvedStep, scenes *diagram.Builder) {
	if slices.Contains(step.Defines, "partition-state-machine") {
		p.printLabel(p.catalog.Format("terminal.figure"))
		p.printTable(changeRows(diagram.FigureLines(p.catalog)))
	}
	states, hasMoved := scenes.MachineStates(step.From, step.To, step.Show)
	if hasMoved {
		p.printLabel(p.catalog.Format("terminal.states.moved"))
	} else if len(states) > 0 {
		p.printLabel(p.catalog.Format("terminal.states"))
	}
	p.printTable(changeRows(states))
}

// printClusterState prints the state from which a step starts, unless the previous step has ended in it. It differs
// in a new run, after events that the lesson skips, and once the lesson reveals something that it has hidden.
func (p *lessonPlayer) printClusterState(step lesson.ResolvedStep) {
	if step.Slider != nil {
		return
	}
	run := p.run
	rows := changeRows(run.scenes.State(step.From, step.Show))
	if !slices.Equal(rows, run.state) {
		p.printLabel(p.catalog.Format("terminal.state"))
		p.printTable(append(rows, changeRows(run.scenes.Records(step.From, step.Show))...))
	}
	run.state = changeRows(run.scenes.State(step.To, step.Show))
}

func (p *lessonPlayer) printNotes(step lesson.Step) {
	text := p.text.Steps[step.ID]
	for _, note := range text.Notes {
		p.printLabel(p.catalog.Format("lesson.note", "title", note.Title))
		p.printMarkdown(note.Body)
	}
	if step.Method != "" {
		p.printLabel(p.catalog.Format("lesson.source", "method", step.Method))
		p.printMarkdown(text.Source)
	}
}

// changeRows returns the rows of a table. If changes have times, each time precedes the first actor that has it.
func changeRows(changes []diagram.Change) (rows []row) {
	timeWidth := 0
	for _, change := range changes {
		timeWidth = max(timeWidth, locale.Columns(change.Time))
	}
	for i, change := range changes {
		isSameTime := i > 0 && changes[i-1].Time == change.Time
		switch {
		case timeWidth == 0:
		case isSameTime && changes[i-1].Actor == change.Actor:
			change.Actor = rows[len(rows)-1].label // which formatTable omits
		case isSameTime:
			change.Actor = strings.Repeat(" ", timeWidth) + "  " + change.Actor
		default:
			padding := strings.Repeat(" ", timeWidth-locale.Columns(change.Time))
			change.Actor = padding + change.Time + "  " + change.Actor
		}
		rows = append(rows, row{label: change.Actor, text: change.Text})
		if change.Table != nil {
			rows = append(rows, row{label: change.Actor, text: markdownTable(change.Table), isTable: true})
		}
		if change.Detail != "" {
			rows = append(rows, row{label: change.Actor, text: "  " + change.Detail})
		}
	}
	return rows
}

// printTable prints rows, if there are any, followed by a blank line.
func (p *lessonPlayer) printTable(rows []row) {
	if len(rows) > 0 {
		p.printBlock(stepIndent, formatTable(p.style, rows, p.width()-len(stepIndent)))
	}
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
	if !p.hasBegun {
		p.hasBegun = true
		p.printBlock("", p.style.Bold(prose.Wrap(p.text.Title, p.width())))
		p.printBlock("", prose.Wrap(p.text.Description, p.width()))
		if !p.full {
			p.printBlock("", p.style.Dim(prose.Wrap(p.catalog.Format("terminal.full"), p.width())))
		}
		p.printEnsemble()
	}
	if step.Origin > 0 && step.StartsRun {
		p.section = step.Section
		label := p.text.Labels[p.lesson.Runs[step.RunIndex].ID]
		origin, _ := p.lesson.Position(p.lesson.Steps()[step.Origin-1])
		p.printSectionTitle(p.catalog.Format("lesson.alternative", "n", origin, "label", label))
	} else if step.Section != p.section {
		p.section = step.Section
		title := p.text.Sections[step.Section]
		if p.lesson.Sections[step.SectionIndex].Optional {
			title = p.catalog.Format("lesson.optional", "title", title)
		}
		p.printSectionTitle(title)
	}
	if step.StartsRun && step.RunIndex > 0 {
		p.printBlock("", prose.Wrap(p.text.Runs[p.lesson.Runs[step.RunIndex].ID], p.width()))
	}
}

// printSlider runs the slider of a step, if it has one, takes a guess, and prints its regions as a table.
func (p *lessonPlayer) printSlider(step lesson.Step) error {
	runs, err := p.lesson.RunSlider(step, p.language)
	if runs == nil {
		return withExitCode(exitFailed, err)
	}
	text := p.text.Steps[step.ID].Slider
	p.printMarkdown(text.Prompt)
	answer := step.Slider.Answer(runs, 0, text, p.catalog) // the question is about the first variant
	values := text.Format(fmt.Sprintf("%d–%d", step.Slider.From, step.Slider.To))
	if err := p.readAnswer(answer.Grade, "slider", "values", values); err != nil {
		return err
	}
	p.printMarkdown(answer.Text + "\n" + answer.Race)
	// An explanation is too long for a cell, so each follows the table.
	var explanations []string
	table := [][]string{append([]string{text.Label, p.catalog.Format("slider.result")}, runs.Headings()...)}
	for _, row := range p.lesson.Table(step, runs, p.language) {
		if row.Variant != "" {
			row.Values += " (" + row.Variant + ")"
		}
		table = append(table, append([]string{row.Values, row.Region}, row.Measures...))
		if item := "- " + row.Region + " — " + row.Explanation; !slices.Contains(explanations, item) {
			explanations = append(explanations, item)
		}
	}
	for i, id := range step.Slider.VariantIDs() {
		if race := step.Slider.Answer(runs, i, text, p.catalog).Race; race != "" && race != answer.Race {
			// It is a paragraph, because as an item it would read as one more result.
			note := p.catalog.Format("terminal.slider.race", "variant", text.Labels[id], "race", race)
			explanations = append(explanations, "\n"+note)
		}
	}
	p.printMarkdown(markdownTable(table) + "\n\n" + strings.Join(explanations, "\n"))
	return nil
}

func (p *lessonPlayer) printSectionTitle(title string) {
	p.printBlock("", p.style.Cyan(prose.Wrap("=== "+title+" ===", p.width())))
}

func (p *lessonPlayer) printLabel(label string) {
	fmt.Fprintln(p.stdout, prose.Indent(stepIndent, p.style.Dim(prose.Wrap(label, p.width()-len(stepIndent)))))
}

func (p *lessonPlayer) printItem(marker, markdown string) {
	marker = stepIndent + marker
	text := prose.Wrap(prose.Links(p.link).InlineText(markdown), p.width()-locale.Columns(marker))
	fmt.Fprintln(p.stdout, prose.Indent(marker, text))
}

func (p *lessonPlayer) printMarkdown(markdown string) {
	p.printBlock(stepIndent, prose.Links(p.link).Text(markdown, p.width()-len(stepIndent)))
	if p.hasLinkedToSite && !p.hasExplainedSite {
		p.hasExplainedSite = true
		p.printLabel(p.catalog.Format("terminal.link.serve"))
		fmt.Fprintln(p.stdout)
	}
}

// link adds to the text of a link where it leads: a lesson by the number that the run command takes, and a page by
// its address under the serve command. A term or a part of the diagram is only a phrase.
func (p *lessonPlayer) link(text, target string) string {
	switch kind, name, _ := strings.Cut(target, ":"); kind {
	case "lesson":
		name, step, _ := strings.Cut(name, "#")
		if name == p.lesson.ID && step != "" {
			return p.catalog.Format("terminal.link.step", "text", text, "title", p.text.Steps[step].Title)
		}
		prefix, _, _ := strings.Cut(name, "-")
		if number, err := strconv.Atoi(prefix); err == nil {
			name = strconv.Itoa(number)
		}
		return p.catalog.Format("terminal.link.lesson", "text", text, "lesson", name)
	case "page":
		if p.language != lesson.Languages()[0] {
			name = p.language + "/" + name
		}
		p.hasLinkedToSite = true
		return fmt.Sprintf("%s (http://localhost:%d/%s)", text, defaultSitePort, name)
	}
	return text
}

// printBlock prints text, if there is any, followed by a blank line.
func (p *lessonPlayer) printBlock(marker, text string) {
	if text != "" {
		fmt.Fprintln(p.stdout, prose.Indent(marker, strings.TrimRight(text, "\n")))
	}
	fmt.Fprintln(p.stdout)
}
