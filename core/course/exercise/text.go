package exercise

import (
	"errors"
	"fmt"
	"strings"
)

// This file parses and validates the prose of an exercise, which is written in Markdown.

// Text is the prose of an exercise in one language, parsed from the end of a lesson's Markdown
// file.
type Text struct {
	Title       string              `json:"title"`
	Goal        string              `json:"goal"`
	Parts       map[string]PartText `json:"parts"`
	currentPart string
}

// PartText is the prose of one part. Hints are ordered from least to most revealing.
type PartText struct {
	Title    string                   `json:"title"`
	Task     string                   `json:"task"`
	Hints    []string                 `json:"hints,omitempty"`
	Criteria map[string]CriterionText `json:"criteria"`
	Choices  map[string]string        `json:"choices,omitempty"` // by CRITERION.CHOICE
}

// CriterionText holds a criterion's prompt and the feedback shown when it is not met.
type CriterionText struct {
	Prompt   string `json:"ask"`
	Feedback string `json:"missed"`
}

// NewText returns an empty Text to be filled by ParseLine.
func NewText(title string) *Text { return &Text{Title: title, Parts: map[string]PartText{}} }

// ParseLine consumes the next nonblank line after the "## exercise" heading, calling join to
// concatenate the lines of a paragraph. The format is:
//
//	GOAL
//	### PART · TITLE
//	TASK
//	> HINT
//	- **CRITERION** PROMPT — FEEDBACK
//	- **CRITERION.CHOICE** TEXT
func (t *Text) ParseLine(line string, join func(a, b string) string) error {
	if strings.HasPrefix(line, "## ") {
		return errors.New("the exercise must come last; move this heading above it")
	}
	if heading, ok := strings.CutPrefix(line, "### "); ok {
		id, title, ok := strings.Cut(heading, " · ")
		if !ok {
			return errors.New("expected ### PART · TITLE")
		}
		if _, duplicate := t.Parts[id]; duplicate {
			return fmt.Errorf("duplicate part %s", id)
		}
		t.currentPart = id
		t.Parts[id] = PartText{Title: title, Criteria: map[string]CriterionText{}, Choices: map[string]string{}}
		return nil
	}
	if t.currentPart == "" {
		t.Goal = join(t.Goal, line)
		return nil
	}
	p := t.Parts[t.currentPart]
	err := p.parseLine(line, join)
	t.Parts[t.currentPart] = p
	return err
}

func (p *PartText) parseLine(line string, join func(a, b string) string) error {
	if hint, ok := strings.CutPrefix(line, "> "); ok {
		p.Hints = append(p.Hints, hint)
		return nil
	}
	item, ok := strings.CutPrefix(line, "- **")
	if !ok {
		p.Task = join(p.Task, line)
		return nil
	}
	id, rest, ok := strings.Cut(item, "** ")
	if !ok {
		return errors.New("expected - **CRITERION** PROMPT — FEEDBACK")
	}
	if strings.Contains(id, ".") {
		p.Choices[id] = rest
		return nil
	}
	prompt, feedback, ok := strings.Cut(rest, " — ")
	if !ok {
		return fmt.Errorf("criterion %s has no feedback; write PROMPT — FEEDBACK", id)
	}
	p.Criteria[id] = CriterionText{prompt, feedback}
	return nil
}

// Validate checks that the text covers exactly the parts, criteria and options of e. Both are nil
// for a lesson without an exercise.
func (t *Text) Validate(e *Exercise) error {
	switch {
	case e == nil && t == nil:
		return nil
	case e == nil:
		return errors.New("exercise is not defined in lesson.yaml")
	case t == nil:
		return fmt.Errorf("exercise %s has no text; add a heading: ## exercise %s · TITLE", e.ID, e.ID)
	case t.Goal == "":
		return fmt.Errorf("exercise %s: missing goal; add a paragraph under the heading", e.ID)
	case len(t.Parts) != len(e.Parts):
		return fmt.Errorf("exercise %s: found %d parts, but lesson.yaml has %d", e.ID, len(t.Parts), len(e.Parts))
	}
	for i := range e.Parts {
		p := &e.Parts[i]
		if err := t.Parts[p.ID].validate(p); err != nil {
			return fmt.Errorf("exercise %s: part %s: %w", e.ID, p.ID, err)
		}
	}
	return nil
}

func (t PartText) validate(p *Part) error {
	if t.Task == "" {
		return fmt.Errorf("no text; add a heading ### %s · TITLE followed by the task", p.ID)
	}
	choices := 0
	for _, c := range p.Criteria {
		if text := t.Criteria[c.ID]; text.Prompt == "" || text.Feedback == "" {
			return fmt.Errorf("criterion %s needs a list item: - **%s** PROMPT — FEEDBACK", c.ID, c.ID)
		}
		for _, choice := range c.Choices {
			if choices++; t.Choices[c.ID+"."+choice.ID] == "" {
				return fmt.Errorf("choice %s needs a list item: - **%s.%s** TEXT", choice.ID, c.ID, choice.ID)
			}
		}
	}
	if len(t.Criteria) != len(p.Criteria) || len(t.Choices) != choices {
		return fmt.Errorf("found %d criteria and %d choices, but lesson.yaml has %d and %d",
			len(t.Criteria), len(t.Choices), len(p.Criteria), choices)
	}
	return nil
}
