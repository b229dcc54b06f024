package lesson

import (
	"cmp"
	"fmt"
	"slices"

	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
)

// This file defines the questions that a lesson can ask and checks that they are well formed.

// The kinds of questions.
const (
	Choice = "choice" // pick one option; any correct one is accepted
	Value  = "value"  // type a value; the option IDs are the answer and common mistakes
)

// Question follows a step and asks the learner to predict what happens next.
type Question struct {
	AnswerKey `yaml:",inline"`
	// Correct lists the IDs of the correct options.
	Correct  []string  `yaml:"correct"`
	Practice *Practice `yaml:"practice"`
}

// AnswerKey says how to derive the answer to a question from a trace.
type AnswerKey struct {
	Kind    string   `yaml:"kind" enum:"choice,value"` // the default is Choice
	Options []Option `yaml:"options"`
	// Value is the expression that computes the answer, for kind Value.
	Value string `yaml:"value"`
	// When is the anchor of the event at which Value and the keys are evaluated. The default is the
	// end of the next step.
	When string `yaml:"when"`
}

// Option is a possible answer. Key, if set, is an expression that is true exactly when the option
// is correct.
type Option struct {
	ID  string `yaml:"id"`
	Key string `yaml:"key"`
}

func (k AnswerKey) kind() string { return cmp.Or(k.Kind, Choice) }

func (k AnswerKey) optionIDs() []string {
	var ids []string
	for _, option := range k.Options {
		ids = append(ids, option.ID)
	}
	return ids
}

func keyField(option int) string { return fmt.Sprintf("options[%d].key", option) }

func (k AnswerKey) validate() error {
	switch {
	case k.kind() != Choice && k.kind() != Value:
		return source.FieldErrorf("kind", "unknown kind %q (want choice or value)", k.Kind)
	case (k.Value != "") != (k.Kind == Value):
		return source.FieldErrorf("value", "must be set for kind value, and for no other")
	case len(k.Options) < 2 && k.Kind != Value:
		return source.FieldErrorf("options", "want at least 2")
	}
	errs := []error{query.CheckAnchor("when", k.When)}
	if k.Value != "" {
		errs = append(errs, query.Check("value", k.Value))
	}
	ids := k.optionIDs()
	for i, option := range k.Options {
		if option.ID == "" || slices.Contains(ids[:i], option.ID) {
			return source.FieldErrorf(fmt.Sprintf("options[%d]", i), "missing or duplicate id")
		}
		if option.Key != "" {
			errs = append(errs, query.Check(keyField(i), option.Key))
		}
	}
	return cmp.Or(errs...)
}

func (q *Question) validate() error {
	if err := q.AnswerKey.validate(); err != nil {
		return err
	}
	ids := q.optionIDs()
	for i, id := range q.Correct {
		if !slices.Contains(ids, id) || slices.Contains(q.Correct[:i], id) {
			return source.FieldErrorf("correct", "unknown or duplicate option %q (the options are %v)", id, ids)
		}
	}
	switch {
	case len(q.Correct) == 0:
		return source.FieldErrorf("correct", "must list at least one option")
	case q.Kind != Value && len(q.Correct) == len(ids):
		return source.FieldErrorf("correct", "at least one option must be wrong")
	case q.Practice != nil:
		return source.InField("practice", q.Practice.validate())
	}
	return nil
}
