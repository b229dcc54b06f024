package exercise

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/course/program"
	"controllerscope/core/course/source"
	"controllerscope/core/scenario"
)

// This file tests an exercise on many variants: that it can be solved, that it gives nothing away,
// and how much copying pays.

// Solve returns the model solution with the correct answers.
func (v *Variant) Solve() (Work, error) {
	work := v.EmptyWork()
	for i, part := range v.exercise.Parts {
		attempt, err := v.SolveDraw(part.ID, 0)
		if err != nil {
			return work, v.exercise.partError(v.draw(i, 0), err)
		}
		work.Parts[part.ID] = []PartWork{attempt}
	}
	return work, nil
}

// SolveDraw returns the model solution of one attempt at a part.
func (v *Variant) SolveDraw(partID string, draw int) (PartWork, error) {
	index, err := v.partIndex(partID)
	if err != nil {
		return PartWork{}, err
	}
	p := v.draw(index, draw)
	report, err := v.gradeAttempt(index, PartWork{Draw: draw})
	if err != nil {
		return PartWork{}, err
	}
	work, err := p.solve(report)
	work.Hash, work.Engine, work.Draw = v.exercise.Hash(v.exercise.Parts[index]), scenario.Version, draw
	return work, err
}

func (p *instance) solve(report PartReport) (PartWork, error) {
	switch {
	case p.Stage != 0 && len(p.Solutions) == 0:
		return PartWork{}, errors.New("the stage lists no solution")
	case p.Stage != 0:
		return PartWork{Code: p.Solutions[0]}, nil
	case p.kind == Program:
		return PartWork{Code: program.KafkaRule(p.Function)}, nil
	}
	answers := map[string]string{}
	for _, result := range report.Results {
		if result.key != nil {
			answers[result.ID] = result.key.want
		}
	}
	commands, err := splitCommands(p.Solution)
	return PartWork{Commands: commands, Answers: answers}, err
}

// Verify checks on a number of variants, and at least once per case, that the model solution gets
// full marks within par, that doing nothing gets zero, that each listed mistake loses points, and that
// no hint or feedback on a goal quotes the solution.
func (e *Exercise) Verify(variants int) error {
	// Without its withdrawn goals, a part's mistakes might no longer be mistakes.
	e = new(*e)
	e.Withdrawn = nil
	for i, part := range e.Parts {
		if part.Kind == Program {
			if err := e.verifyProgram(i); err != nil {
				return err
			}
			continue
		}
		cases := len(part.alternatives())
		for n := range max(variants, cases) {
			p := e.instantiate(i, n%cases, Seed("verify", strconv.Itoa(n), e.ID))
			err := p.verify()
			if err == nil && n < cases {
				err = p.verifyNames()
			}
			if err != nil {
				return e.partError(p, err)
			}
			for _, language := range slices.Sorted(maps.Keys(e.Texts)) {
				if err := e.Texts[language].verifyHints(p); err != nil {
					return err
				}
			}
		}
		if err := e.verifyValues(i); err != nil {
			return err
		}
	}
	return nil
}

func (p *instance) verify() error {
	empty, err := p.grade(PartWork{})
	if err != nil {
		return err
	}
	for _, result := range empty.Results {
		if result.Points > 0 {
			return source.FieldErrorf("goals", `%s is met without any command; did you mean "still"?`, result.ID)
		}
	}
	model, err := p.solve(empty)
	if err != nil {
		return err
	}
	return cmp.Or(p.verifySolution(model), each("mistakes", p.Mistakes, func(mistake string) error {
		return p.verifyMistake(PartWork{Commands: []string{mistake}, Answers: model.Answers})
	}))
}

func (p *instance) verifySolution(model PartWork) error {
	r, err := p.play(model.Commands)
	if err != nil {
		return err
	}
	defer r.close()
	report, err := r.score(model.Answers)
	switch problem := report.Problem; {
	case err != nil:
		return err
	case r.problem == nil && problem != nil:
		return source.FieldErrorf("then", "cannot run after the solution (%s) %s", problem.Kind, problem.Detail("en"))
	case problem != nil:
		return source.FieldErrorf("solution", "cannot run %q (%s) %s",
			model.Commands[problem.Entry], problem.Kind, problem.Detail("en"))
	case report.Commands > p.Par:
		return source.FieldErrorf("par", "the solution needs %d commands", report.Commands)
	}
	for _, result := range report.Results {
		if !result.Met {
			return source.FieldErrorf("solution", "misses goal %s at event %d: %s",
				result.ID, result.Event, r.explainMiss(result))
		}
	}
	return nil
}

// explainMiss returns the condition of a missed goal, with the values that it was missed by.
func (r *run) explainMiss(result Result) string {
	i := slices.IndexFunc(r.Goals, func(g Goal) bool { return g.ID == result.ID })
	if i < 0 {
		return "its answer is not accepted"
	}
	if result.damage != nil {
		return fmt.Sprintf("a goal that refers to %s requires the partition to keep its topic and its "+
			"replication factor", result.damage.partition)
	}
	goal, after := r.Goals[i], r.begin
	for _, condition := range goal.Ever {
		event, found := r.query.Find(condition, after)
		if !found {
			return r.query.ExplainNoMatch(condition, after)
		}
		after = event
	}
	return r.query.Explain(cmp.Or(goal.Never, goal.End, goal.Still, "none"), result.Event)
}

func (p *instance) verifyMistake(work PartWork) error {
	report, err := p.grade(work)
	switch {
	case err != nil:
		return err
	case report.Problem != nil && report.Problem.Kind == Invalid:
		return fmt.Errorf("cannot run this mistake: %s", report.Problem.Detail("en"))
	case report.Points == report.MaxPoints:
		return errors.New("this mistake gets full marks")
	}
	return nil
}

// verifyHints checks that the help that costs nothing, which is the hints and the feedback on goals,
// quotes no command of the solution. Commands that don't count toward par or that the task gives are exempt.
func (t *Text) verifyHints(p *instance) error {
	solution, err := scenario.Parse("solution", p.Solution)
	if err != nil {
		return err
	}
	text := t.forPart(p).convert(p.values.Fill, p.values.Fill)
	for _, line := range solution.Commands() {
		line.Comment = ""
		command := line.String()
		if isFree(line) || quotes(text.Task, command) {
			continue
		}
		const problem = "part %s: %s gives away the solution's command %q; name the mechanism or where to look instead"
		for i, hint := range text.Hints {
			if quotes(hint, command) {
				return t.errorf(text.line, problem, p.id, fmt.Sprint("hint ", i+1), command)
			}
		}
		for _, goal := range p.Goals {
			item := text.Items["goal "+goal.ID]
			isGivenAway := func(miss OptionText) bool { return quotes(miss.Text+" "+miss.Feedback, command) }
			if quotes(item.Explanation, command) || slices.ContainsFunc(item.Options, isGivenAway) {
				return t.errorf(item.line, problem, p.id, "the feedback on goal "+goal.ID, command)
			}
		}
	}
	return nil
}

// quotes reports whether a code span or block contains the words of a command, however they are wrapped.
func quotes(markdown, command string) bool {
	words := func(text string) string {
		return " " + strings.Join(strings.Fields(strings.ReplaceAll(text, "\\\n", " ")), " ") + " "
	}
	for i, piece := range strings.Split(markdown, "`") {
		if i%2 == 1 && strings.Contains(words(piece), words(command)) {
			return true
		}
	}
	return false
}

// Copying holds average scores, from 0 to 1, on the questions and moves of an exercise. Both are
// zero if it only has goals.
type Copying struct {
	// Copied is the score for handing in another student's correct answers.
	Copied float64
	// Guessed is the score for picking a random option of a choice, and otherwise a random one of the
	// answers that are correct for some student (of at least two).
	Guessed float64
}

// Copying measures how well the variants of a class of two or more students resist copying.
func (e *Exercise) Copying(students int) (Copying, error) {
	keys := map[string][]*answerKey{} // of all students, by part and question
	for n := range students {
		for i := range e.Parts {
			p := e.Variant("class", "student "+strconv.Itoa(n)).draw(i, 0)
			if len(p.Questions)+len(p.Moves) == 0 {
				continue
			}
			report, err := p.grade(PartWork{})
			if err != nil {
				return Copying{}, e.partError(p, err)
			}
			for _, result := range report.Results {
				if result.key != nil {
					id := p.id + "." + result.ID
					keys[id] = append(keys[id], result.key)
				}
			}
		}
	}
	var copied, guessed, total float64
	for _, id := range slices.Sorted(maps.Keys(keys)) {
		sharing := map[string]int{}
		for _, key := range keys[id] {
			sharing[key.asCopied()]++
		}
		for _, key := range keys[id] {
			points, candidates := float64(key.points), max(2, len(sharing))
			if key.control == choiceControl {
				candidates = len(key.options)
			}
			total += points
			copied += points * float64(sharing[key.asCopied()]-1) / float64(max(1, students-1))
			guessed += points / float64(candidates)
		}
	}
	return Copying{copied / max(1, total), guessed / max(1, total)}, nil
}

// asCopied returns the correct answer as one student would pass it to another.
func (k *answerKey) asCopied() string { return k.normalize(k.want) }
