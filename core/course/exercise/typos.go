package exercise

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafka/state"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/scenario/spelling"
)

// This file finds the misspelled names that the expression parser cannot know, such as topics. The
// model solution does not reveal them, because a path that does not exist simply has the value none.

// validatePrefix checks that an entry of Task.Commands is the start of some command.
func validatePrefix(prefix string) error {
	words := strings.ReplaceAll(prefix, ".", " ") + " "
	if !slices.ContainsFunc(scenario.Commands(), func(c script.Command) bool {
		return strings.HasPrefix(words, c.Name+" ") || strings.HasPrefix(c.Name+" ", words)
	}) {
		return fmt.Errorf(`unknown command %q; see "controllerscope help script"`, prefix)
	}
	return nil
}

// verifyValues checks that each typed answer of a part is something other than none in some variant.
func (e *Exercise) verifyValues(partIndex int) error {
	const variantsPerCase = 50
	cases := len(e.Parts[partIndex].alternatives())
	hasValue := map[string]bool{}
	var suspects []string
	for n := 0; n < cases || len(suspects) > 0 && n < cases*variantsPerCase; n++ {
		p := e.instantiate(partIndex, n%cases, Seed("verify", strconv.Itoa(n), e.ID))
		report, err := p.grade(PartWork{})
		if err != nil {
			return e.partError(p, err)
		}
		for _, result := range report.Results {
			if key := result.key; key != nil && key.expression != "" && key.want == none {
				suspects = append(suspects, result.ID)
			} else {
				hasValue[result.ID] = true
			}
		}
		suspects = slices.DeleteFunc(suspects, func(id string) bool { return hasValue[id] })
	}
	if len(suspects) == 0 {
		return nil
	}
	return e.errorAt(fmt.Sprintf("parts[%d].questions", partIndex),
		fmt.Errorf(`question %s: the answer is always "none"; check the spelling of its path`, suspects[0]))
}

// verifyNames checks that what the goals and the diagram refer to occurs in the model solution.
func (p *instance) verifyNames() error {
	commands, solutionErr := splitCommands(p.Solution)
	catalog, err := locale.Load("en")
	if err := errors.Join(solutionErr, err); err != nil {
		return err
	}
	r, err := p.play(commands)
	if err != nil {
		return err
	}
	defer r.close()
	if err := each("goals", p.Goals, r.verifyConstraint); err != nil || p.Show == nil {
		return err
	}
	show := *p.Show
	show.Messages, show.Subjects, show.Znodes = nil, nil, nil // these may occur only in other attempts
	if err := diagram.NewBuilder(r.trace, catalog).Check(-1, r.query.Last(), show); err != nil {
		return source.FieldErrorf("show", "%w", err)
	}
	return nil
}

// verifyConstraint rejects a goal that misspells a partition or producer. No student could miss such
// a goal if the condition is negated.
func (r *run) verifyConstraint(goal Goal) error {
	existing, producers := r.query.Partitions(), state.Producers.Names(r.simulation.Doc())
	for _, c := range []struct{ field, text string }{{"never", goal.Never}, {"still", goal.Still}, {"end", goal.End}} {
		if c.text == "" {
			continue
		}
		condition, err := script.ParseExpr(c.text)
		if err != nil {
			return err
		}
		for _, partition := range condition.Partitions() {
			if !slices.Contains(existing, partition) {
				return source.FieldErrorf(c.field, "partition %s does not exist in the solution; %s",
					partition, spelling.Hint(partition, existing))
			}
		}
		for _, name := range condition.Producers() {
			if !slices.Contains(producers, name) {
				return source.FieldErrorf(c.field, "producer %s does not exist in the solution; %s",
					name, spelling.Hint(name, producers))
			}
		}
	}
	return nil
}
