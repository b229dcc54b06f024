package lesson

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"controllerscope/core/course/exercise"
)

// This file parses and validates the Markdown file that holds a lesson's prose in one language.

// Text is the prose of a lesson in one language, parsed from Markdown by [ParseText].
type Text struct {
	Title, Intro string
	Sections     map[string]string   // titles by section ID
	Steps        map[string]StepText // by step ID
	Recap        *Recap
	Exercise     *exercise.Text // nil if the lesson has no exercise
	order        []string       // step IDs in file order
}

// StepText is the prose of one step.
type StepText struct {
	Title       string       `json:"title"`    // shown in the outline
	Headline    string       `json:"headline"` // what just happened
	Explanation string       `json:"sentence"` // one paragraph
	Question    string       `json:"question,omitempty"`
	Choices     []ChoiceText `json:"choices,omitempty"`
	Practice    PracticeText `json:"-"`
}

// ChoiceText is an option's label and the feedback shown after answering.
type ChoiceText struct {
	ID       string `json:"id"`
	Text     string `json:"text"`
	Feedback string `json:"why"`
}

// validate checks that the text covers the step and its questions.
func (t StepText) validate(s Step) error {
	switch {
	case t.Headline == "":
		return fmt.Errorf("missing headline; write one line in **bold** under the heading")
	case t.Explanation == "":
		return fmt.Errorf("missing explanation under the headline")
	}
	if s.Question == nil {
		if t.Question != "" {
			return fmt.Errorf("question is not defined in lesson.yaml")
		}
		return nil
	}
	if t.Question == "" {
		return fmt.Errorf("missing question; add ### ask, the question, and one list item per choice")
	}
	if err := validateChoiceTexts(t.Choices, s.Question.Choices); err != nil {
		return err
	}
	return t.validatePractice(s.Question)
}

// validateChoiceTexts checks that there is exactly one complete text for each choice.
func validateChoiceTexts(texts []ChoiceText, choices []Choice) error {
	for _, c := range choices {
		i := slices.IndexFunc(texts, func(text ChoiceText) bool { return text.ID == c.ID })
		if i < 0 || texts[i].Text == "" || texts[i].Feedback == "" {
			return fmt.Errorf("choice %s needs a list item: - **%s** ANSWER — FEEDBACK", c.ID, c.ID)
		}
	}
	if len(texts) != len(choices) {
		return fmt.Errorf("%d choices found, but lesson.yaml has %d", len(texts), len(choices))
	}
	return nil
}

// ParseText parses a lesson's Markdown file, whose name is used only in errors. The format is:
//
//	# TITLE
//	INTRODUCTION
//	## act ID · SECTION TITLE
//	## ID · STEP TITLE
//	**HEADLINE**
//	EXPLANATION
//	### ask (or ### again, for the practice question)
//	QUESTION
//	- **CHOICE** ANSWER — FEEDBACK
//	## recap
//	## exercise ID · TITLE
//
// See lessons/README.md for details.
func ParseText(file, markdown string) (*Text, error) {
	t := &Text{Sections: map[string]string{}, Steps: map[string]StepText{}}
	var step, subheading string
	for n, line := range strings.Split(markdown, "\n") {
		line = strings.TrimSpace(line)
		switch {
		case line == "":
		case strings.HasPrefix(line, "# "):
			t.Title = line[2:]
		case t.Exercise != nil:
			if err := t.Exercise.ParseLine(line, joinLines); err != nil {
				return nil, fmt.Errorf("%s:%d: %w", file, n+1, err)
			}
		case line == "## recap":
			t.Recap, step, subheading = &Recap{}, "", ""
		case strings.HasPrefix(line, "## "):
			id, title, ok := strings.Cut(line[3:], " · ")
			if !ok {
				return nil, fmt.Errorf("%s:%d: expected ## ID · TITLE", file, n+1)
			}
			step, subheading = "", ""
			if section, isSection := strings.CutPrefix(id, "act "); isSection {
				t.Sections[section] = title
				continue
			}
			if strings.HasPrefix(id, "exercise ") {
				t.Exercise = exercise.NewText(title)
				continue
			}
			if _, duplicate := t.Steps[id]; duplicate {
				return nil, fmt.Errorf("%s:%d: step %s is defined twice", file, n+1, id)
			}
			step = id
			t.order = append(t.order, id)
			t.Steps[id] = StepText{Title: title}
		case step == "" && t.Recap != nil:
			if err := t.Recap.parseLine(line); err != nil {
				return nil, fmt.Errorf("%s:%d: %w", file, n+1, err)
			}
		case step == "" && len(t.Sections)+len(t.order) > 0:
			return nil,
				fmt.Errorf("%s:%d: text under a section heading; move it to a step: ## ID · TITLE", file, n+1)
		case step == "":
			t.Intro = joinLines(t.Intro, line)
		case line == "### ask" || line == "### again":
			subheading = line[4:]
		default:
			text := t.Steps[step]
			if err := text.parseLine(line, subheading); err != nil {
				return nil, fmt.Errorf("%s:%d: %w", file, n+1, err)
			}
			t.Steps[step] = text
		}
	}
	if t.Title == "" {
		return nil, fmt.Errorf("%s: missing title; start the file with # TITLE", file)
	}
	return t, nil
}

// parseLine consumes a line of a step's text. The subheading is "", "ask" or "again".
func (t *StepText) parseLine(line, subheading string) error {
	switch {
	case subheading == "ask":
		return parseQuestionLine(line, &t.Question, &t.Choices)
	case subheading == "again":
		return parseQuestionLine(line, &t.Practice.Question, &t.Practice.Choices)
	case strings.HasPrefix(line, "**") && strings.HasSuffix(line, "**"):
		t.Headline = strings.Trim(line, "*")
	default:
		t.Explanation = joinLines(t.Explanation, line)
	}
	return nil
}

// parseQuestionLine appends a list item to choices, or any other line to question.
func parseQuestionLine(line string, question *string, choices *[]ChoiceText) error {
	if !strings.HasPrefix(line, "- **") {
		*question = joinLines(*question, line)
		return nil
	}
	id, rest, ok := strings.Cut(line[4:], "** ")
	text, feedback, hasFeedback := strings.Cut(rest, " — ")
	if !ok || !hasFeedback {
		return fmt.Errorf("expected - **CHOICE** ANSWER — FEEDBACK")
	}
	*choices = append(*choices, ChoiceText{id, text, feedback})
	return nil
}

// cjkStart is the start of the CJK blocks in Unicode.
const cjkStart = 0x2e80

// joinLines joins two lines of a paragraph with a space, unless the first ends in a CJK character.
func joinLines(a, b string) string {
	if a == "" {
		return b
	}
	last, _ := utf8.DecodeLastRuneInString(a)
	if last > cjkStart {
		return a + b
	}
	return a + " " + b
}
