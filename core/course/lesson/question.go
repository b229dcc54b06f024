package lesson

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/scenario/script"
)

// This file defines the kinds of questions that a lesson can ask and checks that they are well
// formed.

// Question asks the learner to predict a step before it is shown. [Lesson.Resolve] verifies the
// answers against the trace.
type Question struct {
	// Kind determines how the learner answers:
	//
	//	choice   pick one option; any correct one is accepted
	//	stop     decide whether processing continues; the IDs are "continue" and "stop"
	//	multi    select exactly the correct options
	//	order    sort the options; Correct lists all of them in order
	//	value    type a value; the IDs are the answer and common mistakes
	//	hotspot  click a znode; the IDs are paths
	//	move     pick a state transition; the IDs have the form FROM>TO
	Kind string `yaml:"kind" json:"kind"`
	// Correct lists the IDs of the correct choices.
	Correct []string `yaml:"right" json:"right"`
	// Value is the expression that computes the answer to a value or move question.
	Value string `yaml:"value" json:"value,omitempty"`
	// When, if set, defers evaluating the keys to the first event at or after the step that
	// satisfies it.
	When    string   `yaml:"when" json:"when,omitempty"`
	Choices []Choice `yaml:"choices" json:"choices"`

	// Exactly one of the following is set.
	Practice         *QuestionVariant `yaml:"again" json:"-"` // template for similar questions
	NoPracticeReason string           `yaml:"fixed" json:"-"` // why the answer cannot vary
}

// Choice is the language-independent definition of an [Option]. Key, if set, is an expression that
// must be true exactly when the option is correct. In an order question, the keys must instead
// first become true in the correct order.
type Choice struct {
	ID  string `yaml:"id" json:"id"`
	Key string `yaml:"key" json:"key,omitempty"`
}

var questionKinds = []string{"choice", "stop", "multi", "order", "value", "hotspot", "move"}

// Listed reports whether the options are displayed with the question. For the other kinds they
// would give the answer away, so they only supply feedback.
func (q *Question) Listed() bool {
	return slices.Contains([]string{"choice", "stop", "multi", "order"}, q.Kind)
}

var statesByMachine = map[string][]string{
	"Partition": {"NonExistentPartition", "NewPartition", "OnlinePartition", "OfflinePartition"},
	"Replica": {"NonExistentReplica", "NewReplica", "OnlineReplica", "OfflineReplica",
		"ReplicaDeletionStarted", "ReplicaDeletionIneligible", "ReplicaDeletionSuccessful"},
}

// States returns the states offered by a move question: those of Kafka's PartitionStateMachine or
// ReplicaStateMachine, whichever the answer belongs to. It returns nil for other kinds.
func (q *Question) States() []string {
	if q.Kind != "move" || len(q.Correct) == 0 {
		return nil
	}
	from, _, _ := strings.Cut(q.Correct[0], ">")
	for _, machine := range []string{"Partition", "Replica"} {
		if slices.Contains(statesByMachine[machine], from) {
			return statesByMachine[machine]
		}
	}
	return nil
}

func (q *Question) ids() []string {
	var ids []string
	for _, c := range q.Choices {
		ids = append(ids, c.ID)
	}
	return ids
}

// validate performs the checks that need no trace.
func (q *Question) validate() error {
	if q == nil {
		return nil
	}
	if !slices.Contains(questionKinds, q.Kind) {
		return fmt.Errorf("unknown question kind %q; want one of %s", q.Kind, strings.Join(questionKinds, ", "))
	}
	ids := q.ids()
	for i, id := range ids {
		if slices.Contains(ids[:i], id) {
			return fmt.Errorf("choice %s is defined twice", id)
		}
	}
	for i, id := range q.Correct {
		if !slices.Contains(ids, id) {
			return fmt.Errorf("right lists %s, which is not a choice; the choices are %v", id, ids)
		}
		if slices.Contains(q.Correct[:i], id) {
			return fmt.Errorf("right lists %s twice", id)
		}
	}
	if (q.Value != "") != (q.Kind == "value" || q.Kind == "move") {
		return fmt.Errorf("value must be set for kinds value and move, and for no others")
	}
	if err := checkSyntax(q.expressions()); err != nil {
		return err
	}
	if q.Kind == "order" {
		return q.validateOrder(ids)
	}
	if len(q.Correct) == 0 || len(q.Correct) == len(ids) {
		return fmt.Errorf("%d of %d choices are correct; want at least one correct and one wrong",
			len(q.Correct), len(ids))
	}
	return q.validateIDs(ids)
}

// expression is the source text of an expression, with its YAML path and its name in errors.
type expression struct{ field, name, text string }

// checkSyntax parses the nonempty expressions and returns the first error.
func checkSyntax(all []expression) error {
	for _, e := range all {
		if e.text == "" {
			continue
		}
		if _, err := script.ParseExpr(e.text); err != nil {
			return inField(e.field, fmt.Errorf("%s: %w", e.name, err))
		}
	}
	return nil
}

func (q *Question) expressions() []expression {
	out := []expression{{"value", "value", q.Value}, {"when", "when", q.When}}
	for i, c := range q.Choices {
		out = append(out, expression{fmt.Sprintf("choices[%d].key", i), "choice " + c.ID, c.Key})
	}
	return out
}

// validateOrder checks that the answer to an order question includes every choice.
func (q *Question) validateOrder(ids []string) error {
	if len(q.Correct) != len(ids) || len(ids) < 2 {
		return fmt.Errorf("right puts %d of %d choices in order; it must list all of them (at least 2)",
			len(q.Correct), len(ids))
	}
	return q.requireKeys()
}

func (q *Question) requireKeys() error {
	for _, c := range q.Choices {
		if c.Key == "" {
			return fmt.Errorf("choice %s needs a key: kind %s requires one for every choice", c.ID, q.Kind)
		}
	}
	return nil
}

// validateIDs checks the choice IDs of the kinds that prescribe their form.
func (q *Question) validateIDs(ids []string) error {
	switch q.Kind {
	case "stop":
		if slices.Sort(ids); !slices.Equal(ids, []string{"continue", "stop"}) {
			return fmt.Errorf("the choices of kind stop are continue and stop, not %v", ids)
		}
	case "hotspot":
		for _, id := range ids {
			if !strings.HasPrefix(id, "/") {
				return fmt.Errorf("choice %s is not a znode path", id)
			}
		}
		return q.requireKeys()
	case "move":
		known := q.States()
		for _, id := range ids {
			from, to, _ := strings.Cut(id, ">")
			if !slices.Contains(known, from) || !slices.Contains(known, to) {
				return fmt.Errorf("choice %s is not a transition; write FROM>TO with states of one machine, "+
					"such as OnlinePartition>OfflinePartition", id)
			}
		}
	}
	return nil
}
