package lesson

import (
	"errors"
	"fmt"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/query"
	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
)

// This file generates practice questions from a template and simulates them to find their answers.

const (
	practiceDraws        = 20 // random assignments to try
	maxVariants          = 6
	maxVariantsPerAnswer = 2 // so that repeating one answer does not pay
)

// PracticeVariant is a practice question and the simulation that answers it.
type PracticeVariant struct {
	Trace           *trace.Trace
	Asked, Answered int // event indexes
	Show            diagram.Show
	Prompts         map[string]Prompt // by language
	correct         []string          // option IDs, or the value
}

// PracticeVariants returns a few distinct variants of a step's practice question, or nil if it has
// none. It fails if a variant has no valid answer or if all have the same.
func (l *Lesson) PracticeVariants(s Step) ([]PracticeVariant, error) {
	if s.Question == nil || s.Question.Practice == nil {
		return nil, nil
	}
	var variants []PracticeVariant
	tried, answers := map[string]bool{}, map[string]int{}
	for draw := 0; draw < practiceDraws && len(variants) < maxVariants; draw++ {
		values := s.Question.Practice.draw(exercise.Seed(l.ID, s.ID, fmt.Sprint(draw)))
		instance := s.Question.Practice.instantiate(values)
		assignment := values.String()
		if tried[assignment] {
			continue
		}
		tried[assignment] = true
		variant, err := instance.solve(s.Show)
		if err != nil {
			return nil, l.StepError(s, "question.practice", fmt.Errorf("practice with %s: %w", assignment, err))
		}
		answer := strings.Join(variant.correct, ",")
		answers[answer]++
		if answers[answer] > maxVariantsPerAnswer {
			continue
		}
		for _, lang := range l.Languages() {
			variant.Prompts[lang] = instance.prompt(l.Texts[lang].Steps[s.ID].Practice, values, variant.correct)
		}
		variants = append(variants, *variant)
	}
	if len(answers) < 2 {
		return nil, l.StepError(s, "question.practice", errors.New("every practice variant has the same answer"))
	}
	return variants, nil
}

// solve simulates an instantiated template and determines the answer.
func (p *Practice) solve(inherited diagram.Show) (*PracticeVariant, error) {
	err := p.checkSyntax()
	if err != nil {
		return nil, err
	}
	v := &PracticeVariant{Show: p.Show.Inherit(inherited), Prompts: map[string]Prompt{}}
	if v.Trace, v.Asked, err = p.simulate(); err != nil {
		return nil, err
	}
	if v.Answered, v.correct, err = p.answer(query.New(v.Trace), v.Asked); err != nil {
		return nil, err
	}
	catalog, err := locale.Load("en")
	if err != nil {
		return nil, err
	}
	if err := diagram.NewBuilder(v.Trace, catalog).Check(-1, v.Answered, v.Show); err != nil {
		return nil, source.FieldErrorf("show", "%w", err)
	}
	return v, nil
}

// simulate returns the trace of Script and Then, and the index of the last event of Script.
func (p *Practice) simulate() (t *trace.Trace, asked int, err error) {
	inputs := scenario.Inputs{Setup: source.Settle(p.Setup), Script: p.Script, Seed: 1}
	run, err := scenario.Start(inputs, RecordingOptions())
	if err != nil {
		return nil, 0, source.LocateInSetup(p.Setup, err)
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return nil, 0, err
	}
	asked = run.EventCount() - 1
	for line, err := range scenario.Commands().Lines("then", p.Then) {
		if err == nil && line.Command != "" {
			err = run.Append(line.String())
		}
		if err != nil {
			return nil, 0, source.InField("then", err)
		}
	}
	if run.EventCount()-1 == asked {
		return nil, 0, source.FieldErrorf("then", "produces no events")
	}
	return run.Trace(), asked, nil
}

// answer returns the index of the deciding event, and the correct option IDs or the value.
func (p *Practice) answer(e *query.Evaluator, asked int) (index int, correct []string, err error) {
	index, value, err := p.evaluate(e, asked, e.Last())
	if err != nil || p.Kind == Value {
		return index, []string{value}, err
	}
	for _, option := range p.Options {
		if e.Holds(option.Key, index) {
			correct = append(correct, option.ID)
		}
	}
	if len(correct) != 1 {
		var keys strings.Builder
		for _, option := range p.Options {
			keys.WriteString("\n  " + e.Explain(option.Key, index))
		}
		return 0, nil, source.FieldErrorf("options", "%d keys are true at event %d%s", len(correct), index, &keys)
	}
	return index, correct, nil
}

func (p *Practice) prompt(text *QuestionText, values exercise.Values, correct []string) Prompt {
	fill := func(text string) string { return strings.ReplaceAll(values.Fill(text), "{value}", correct[0]) }
	prompt := Prompt{Kind: p.kind(), Text: fill(text.Text), Correct: correct}
	// The seed of the values would correlate the order of the options with the answer.
	ids := exercise.Shuffle(p.textIDs(), exercise.Seed("", exercise.FormatSeed(values.Seed), "options"))
	for _, option := range selectOptions(text.Options, ids) {
		if p.Kind == Value {
			option.ID = correct[0]
		}
		prompt.Options = append(prompt.Options, OptionText{option.ID, fill(option.Text), fill(option.Feedback)})
	}
	return prompt
}
