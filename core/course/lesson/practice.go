package lesson

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
)

// This file defines and validates practice questions, which repeat a lesson's question with other
// values.

// QuestionVariant is a template for practice questions ("Another one like this"). Each instance
// assigns new values to the {name} placeholders and runs its own simulation to find the answer.
type QuestionVariant struct {
	Variables []exercise.VariableGroup `yaml:"vary"`
	Setup     string                   `yaml:"setup"`  // runs before tracing starts
	Script    string                   `yaml:"script"` // shown before the question
	Then      string                   `yaml:"then"`   // shown after the learner answers
	// At selects where the answer is evaluated: the first trace event after the question that
	// satisfies it. The default is the last event.
	At string `yaml:"at"`
	// Kind is any Question kind except "order". It defaults to the original question's kind.
	Kind string `yaml:"kind"`
	// Value is the expression that computes the answer to a value or move question.
	Value string `yaml:"value"`
	// Choices are correct if their keys are true. A value or move question instead has a single
	// choice, "right", whose text can include the answer as {value}.
	Choices []Choice `yaml:"choices"`
}

// PracticeText is the prose of a practice question in one language.
type PracticeText struct {
	Question string       `json:"question"`
	Choices  []ChoiceText `json:"choices"`
}

// computedChoiceID is the ID of the only choice in a value or move practice question.
const computedChoiceID = "right"

// KindFor returns the practice question's kind, given the question it is based on.
func (q *QuestionVariant) KindFor(original *Question) string {
	if q.Kind == "" {
		return original.Kind
	}
	return q.Kind
}

// Exercise wraps the template in an ungraded exercise in order to reuse variant generation. Part
// "seen" ends where the question is asked, and part "run" continues to the answer.
func (q *QuestionVariant) Exercise(id string) *exercise.Exercise {
	seen := exercise.Part{ID: "seen", Kind: exercise.Detect, Seed: 1, Setup: q.Setup, Script: q.Script}
	run := seen
	run.ID, run.Script = "run", q.Script+q.Then
	return &exercise.Exercise{ID: id, Version: 1, Variables: q.Variables, Parts: []exercise.Part{seen, run}}
}

// validatePractice checks that the question has either a valid practice template or a reason for
// having none.
func (q *Question) validatePractice(id string) error {
	switch {
	case (q.Practice != nil) == (q.NoPracticeReason != ""):
		return fmt.Errorf("set exactly one of again (a practice question) and fixed (why there is none)")
	case q.Practice == nil:
		return nil
	}
	if err := q.Practice.validate(q.Practice.KindFor(q)); err != nil {
		return inField("again", fmt.Errorf("again: %w", err))
	}
	return inField("again", q.Practice.Exercise(id).Validate())
}

func (q *QuestionVariant) validate(kind string) error {
	computed := kind == "value" || kind == "move"
	switch {
	case kind == "order" || !slices.Contains(questionKinds, kind):
		return fmt.Errorf("unsupported kind %q; use any question kind except order", kind)
	case len(q.Variables) == 0:
		return fmt.Errorf("missing vary; declare at least one variable")
	case strings.TrimSpace(q.Then) == "":
		return fmt.Errorf("missing then; add the commands that run after the question")
	case (q.Value != "") != computed:
		return fmt.Errorf("value must be set for kinds value and move, and for no others")
	case computed && (len(q.Choices) != 1 || q.Choices[0] != Choice{ID: computedChoiceID}):
		return fmt.Errorf("kind %s requires choices: [{id: right}]", kind)
	case !computed && len(q.Choices) < 2:
		return fmt.Errorf("%d choices; want at least 2", len(q.Choices))
	}
	fill := q.Exercise("").Variant(0).Fill
	expressions := []expression{{"value", "value", q.Value}, {"at", "at", q.At}}
	for i, c := range q.Choices {
		if c.Key == "" && !computed {
			return fmt.Errorf("choice %s needs a key", c.ID)
		}
		expressions = append(expressions, expression{fmt.Sprintf("choices[%d].key", i), c.ID, c.Key})
	}
	for i := range expressions {
		expressions[i].text = fill(expressions[i].text)
	}
	return checkSyntax(expressions)
}

// validatePractice checks that the text matches the question's practice template.
func (t StepText) validatePractice(q *Question) error {
	if q.Practice == nil {
		if t.Practice.Question != "" {
			return fmt.Errorf("practice question is not defined in lesson.yaml")
		}
		return nil
	}
	if t.Practice.Question == "" {
		return fmt.Errorf("missing practice question; add ### again, the question, and one list item per choice")
	}
	if err := validateChoiceTexts(t.Practice.Choices, q.Practice.Choices); err != nil {
		return fmt.Errorf("again: %w", err)
	}
	return t.Practice.checkPlaceholders(q.Practice)
}

// checkPlaceholders checks that every {name} in the text is {value} or a declared variable.
func (t PracticeText) checkPlaceholders(q *QuestionVariant) error {
	known := []string{"value"}
	for _, v := range q.Variables {
		known = append(known, v.Names...)
	}
	texts := []string{t.Question}
	for _, c := range t.Choices {
		texts = append(texts, c.Text, c.Feedback)
	}
	for _, text := range texts {
		for _, piece := range strings.Split(text, "{")[1:] {
			if name, _, _ := strings.Cut(piece, "}"); !slices.Contains(known, name) {
				return fmt.Errorf("again: {%s} is undefined; want one of %v", name, known)
			}
		}
	}
	return nil
}
