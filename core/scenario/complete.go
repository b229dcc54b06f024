package scenario

import (
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/tools"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
)

// This file provides tab completion for script commands and describes their parameters for input
// forms.

// Complete returns the sorted completions for a partial script line. They include command names and
// the run's current brokers, partitions, znodes and pending actions.
func (r *Run) Complete(line string) []string { return r.vocabulary().Complete(grammar, line) }

// Vocabulary holds the names in a simulated or live cluster that can be arguments of commands.
type Vocabulary struct {
	Brokers []kafka.BrokerID
	Znodes  []string // paths, from which topics and partitions are derived
	Files   Files
	Words   []string // free-form arguments other than topics
}

func (r *Run) vocabulary() Vocabulary {
	v := Vocabulary{Files: r.files}
	if r.simulation != nil {
		v.Brokers, v.Words = r.simulation.Brokers(), r.words()
	}
	if r.recorder != nil {
		v.Znodes = state.Znodes.Names(r.Doc())
	}
	return v
}

// words returns the simulation's threads, pending actions and clients.
func (r *Run) words() (out []string) {
	for _, id := range r.simulation.Brokers() {
		out = append(out, id.String(), id.String()+".controller", "zk."+id.String())
	}
	for _, c := range r.simulation.PendingActions() {
		out = append(out, c.ID())
	}
	return slices.Concat(out, r.simulation.Clients())
}

// Complete returns the sorted completions for the last word of a partial line.
func (v Vocabulary) Complete(commands script.Grammar, line string) []string {
	cut := strings.LastIndexByte(line, ' ') + 1
	if head, err := commands.ParseLine("", 1, line); err == nil && tools.IsZooKeeperShell(head.Command) && cut > 0 {
		return commands.Complete("zk get "+line[cut:], v.valuesOf)
	}
	if head, err := commands.ParseLine("", 1, line[:cut]); err == nil && head.Shell != nil {
		tool := tools.Command{Name: head.Command, Args: head.Shell.Args, Files: v.Files}
		return tool.Complete(line[cut:], v.topics(), v.valuesOf(script.Broker))
	}
	return commands.Complete(line, v.valuesOf)
}

// valuesOf returns the candidates for an argument of the given kind.
func (v Vocabulary) valuesOf(k script.Kind) (out []string) {
	switch k {
	case script.Broker:
		for _, id := range v.Brokers {
			out = append(out, id.String())
		}
	case script.Partition:
		return v.partitions()
	case script.Path:
		return v.Znodes
	case script.Entity:
		out = []string{"brokers/<default>"}
		for _, id := range v.Brokers {
			out = append(out, "brokers/"+id.String())
		}
		for _, topic := range v.topics() {
			out = append(out, "topics/"+topic)
		}
	case script.Word:
		return append(v.topics(), v.Words...)
	}
	return out
}

func (v Vocabulary) topics() (out []string) {
	for _, path := range v.Znodes {
		if topic, ok := strings.CutPrefix(path, "/brokers/topics/"); ok && !strings.Contains(topic, "/") {
			out = append(out, topic)
		}
	}
	return out
}

// partitions returns the names of the partitions that have a state znode.
func (v Vocabulary) partitions() (out []string) {
	for _, path := range v.Znodes {
		if topic, partition, ok := zkdata.SplitStatePath(path); ok {
			out = append(out, topic+"-"+partition)
		}
	}
	return out
}

// CommandForm describes a command so that a user interface can build an input form for it. See
// script.Command for the fields.
type CommandForm struct {
	Name   string
	Usage  string
	Help   string
	Dotted bool
	Params []ParamForm
}

// ParamForm describes one parameter of a CommandForm.
type ParamForm struct {
	Name     string
	Label    string
	Keyword  string
	Optional bool
	Values   []string // suggested arguments
}

// CommandForms returns a form for every command in a language, with argument values suggested from
// the current state.
func (r *Run) CommandForms(language string) []CommandForm {
	var forms []CommandForm
	vocabulary := r.vocabulary()
	for _, c := range grammar {
		form := CommandForm{Name: c.Name, Usage: c.Usage(), Help: c.Description(language), Dotted: c.Dotted}
		for _, param := range c.Params {
			field := ParamForm{
				Name:     param.Name,
				Label:    c.Label(param, language),
				Keyword:  param.Keyword,
				Optional: param.Optional,
			}
			for _, kind := range param.Kinds {
				field.Values = append(field.Values, vocabulary.valuesOf(kind)...)
			}
			if param.Choices != nil {
				field.Values = param.Choices
			}
			form.Params = append(form.Params, field)
		}
		forms = append(forms, form)
	}
	return forms
}
