package lesson

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/course/exercise"
	"controllerscope/core/course/source"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/scenario"
)

// This file defines the templates of practice questions, which repeat a lesson's question with
// other values.

// Practice is a template for practice questions. Each variant assigns values to the {name}
// placeholders and runs its own simulation to find the answer, by default at the last event.
type Practice struct {
	AnswerKey `yaml:",inline"`
	Variables []exercise.VariableGroup `yaml:"vary"`
	Setup     string                   `yaml:"setup"`  // runs before tracing starts
	Script    string                   `yaml:"script"` // shown with the question
	Then      string                   `yaml:"then"`   // shown after the learner answers
	Show      diagram.Show             `yaml:"show"`   // inherits from the step
}

// computedOptionID identifies the text of the only option of a practice question of kind Value.
const computedOptionID = "correct"

// textIDs returns the IDs of the options that need text.
func (p *Practice) textIDs() []string {
	if p.Kind == Value {
		return []string{computedOptionID}
	}
	return p.optionIDs()
}

// draw assigns values to the variables.
func (p *Practice) draw(seed uint64) exercise.Values {
	return exercise.Draw(p.Variables, seed)
}

// instantiate returns a copy of the template with its placeholders filled in.
func (p *Practice) instantiate(values exercise.Values) *Practice {
	out := *p
	for _, text := range []*string{&out.Setup, &out.Script, &out.Then, &out.Value, &out.When} {
		*text = values.Fill(*text)
	}
	out.Options = slices.Clone(p.Options)
	for i, option := range p.Options {
		out.Options[i].Key = values.Fill(option.Key)
	}
	out.Show = values.FillShow(p.Show)
	return &out
}

func (p *Practice) validate() error {
	switch {
	case len(p.Variables) == 0:
		return source.FieldErrorf("vary", "declare at least one variable")
	case strings.TrimSpace(p.Then) == "":
		return source.FieldErrorf("then", "add the commands that run after the question")
	case p.Kind == Value && len(p.Options) > 0:
		return source.FieldErrorf("options", "a practice question of kind value has none")
	case slices.ContainsFunc(p.Options, func(o Option) bool { return o.Key == "" }):
		return source.FieldErrorf("options", "every option of a practice question needs a key")
	}
	if err := exercise.ValidateVariables(p.Variables); err != nil {
		return err
	}
	return p.instantiate(p.draw(0)).checkSyntax()
}

// checkSyntax parses the scripts and expressions of an instantiated template.
func (p *Practice) checkSyntax() error {
	return cmp.Or(checkScript("setup", p.Setup), checkScript("script", p.Script), checkScript("then", p.Then),
		p.AnswerKey.validate())
}

// checkScript parses the script in a field of a template, whose placeholders have been filled in.
func checkScript(field, text string) error {
	_, err := scenario.Parse(field, text)
	return source.InField(field, err)
}
