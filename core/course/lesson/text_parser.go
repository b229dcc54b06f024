package lesson

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/course/source"
)

// This file splits a lesson's Markdown file at its headings. It does not interpret the Markdown
// between them, which keeps core free of a Markdown library.

// ParseText parses a lesson's Markdown file, whose name is used only in errors. The format is
// described in lessons/docs/writing-lessons.md.
func ParseText(file, markdown string) (*Text, error) {
	t := &Text{Sections: map[string]string{}, Runs: map[string]string{}, Steps: map[string]*StepText{}}
	t.Labels, t.Markdown = map[string]string{}, markdown
	parser := textParser{text: t, seen: map[string]bool{}}
	for _, b := range source.SplitBlocks(markdown) {
		if err := parser.add(b); err != nil {
			return nil, fmt.Errorf("%s:%d: %w", file, b.Line, err)
		}
	}
	return t, nil
}

type textParser struct {
	text *Text
	step *StepText       // the step that subheadings belong to
	seen map[string]bool // headings above the third level
}

func (p *textParser) add(b source.Block) error {
	section, isSection := strings.CutPrefix(b.Heading, "## section ")
	switch {
	case b.Heading == "":
		return errors.New("missing title; start the file with # TITLE")
	case isSection && b.Body() != "":
		return errors.New("a section has no text of its own; move it to a step")
	case !isSection && b.Body() == "":
		return errors.New("missing text under this heading")
	case strings.HasPrefix(b.Heading, "### "):
		return p.addToStep(b)
	case p.seen[b.Heading]:
		return fmt.Errorf("duplicate heading %q", b.Heading)
	}
	p.step, p.seen[b.Heading] = nil, true
	switch run, isRun := strings.CutPrefix(b.Heading, "## run "); {
	case b.Heading == "#":
		p.text.Title, p.text.Description = b.Title, source.PlainText(b.Lines...)
	case b.Heading == "## summary":
		p.text.Summary = b.Body()
	case isRun:
		p.text.Runs[run], p.text.Labels[run] = source.PlainText(b.Lines...), b.Title
	case b.Title == "":
		return errors.New("expected ## ID · TITLE, ## section ID · TITLE, ## run ID or ## summary")
	case isSection:
		p.text.Sections[section] = b.Title
	default:
		p.step = &StepText{Title: b.Title, Body: b.Body()}
		p.text.Steps[strings.TrimPrefix(b.Heading, "## ")] = p.step
	}
	return nil
}

func (p *textParser) addToStep(b source.Block) (err error) {
	switch step := p.step; {
	case step == nil:
		return errors.New("this heading must be under a step")
	case b.Heading == "### note" && b.Title != "":
		step.Notes = append(step.Notes, Note{Title: b.Title, Body: b.Body()})
	case b.Heading == "### action" && b.Title != "" && step.Action == nil:
		step.Action = &ActionText{Label: b.Title, Body: b.Body()}
	case b.Heading == "### slider" && b.Title != "" && step.Slider == nil:
		step.Slider, err = parseSlider(b.Title, b.Body())
	case b.Heading == "### source" && step.Source == "":
		step.Source = b.Body()
	case b.Heading == "### question" && step.Question == nil:
		step.Question, err = parseQuestion(b.Body())
	case b.Heading == "### practice" && step.Practice == nil:
		step.Practice, err = parseQuestion(b.Body())
	default:
		return errors.New("expected ### note · TITLE, " +
			"or at most one each of ### action · BUTTON, slider · LABEL, source, question and practice")
	}
	return err
}

// optionItem matches an option after its leading "- **". Any of its spaces may be a line break.
var optionItem = regexp.MustCompile(`(?s)^(.+?)\*\*\s+(.+?)\s+(?:—|--)\s+(.+)$`)

// splitItems splits Markdown into its opening text and the list items that start with "- **", without that.
func splitItems(body string) (opening string, items []string) {
	for part := range strings.SplitSeq("\n"+body, "\n- **") {
		items = append(items, strings.TrimSpace(part))
	}
	return items[0], items[1:]
}

func parseQuestion(body string) (*QuestionText, error) {
	text, items := splitItems(body)
	q := &QuestionText{Text: text}
	if q.Text == "" {
		return nil, errors.New("missing question before the options")
	}
	for i, item := range items {
		match := optionItem.FindStringSubmatch(item)
		if match == nil || strings.Contains(match[0], "\n\n") {
			return nil, fmt.Errorf("option %d: expected one paragraph, - **ID** ANSWER — FEEDBACK", i+1)
		}
		q.Options = append(q.Options, OptionText{ID: match[1], Text: match[2], Feedback: match[3]})
	}
	return q, nil
}
