package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"strconv"
	"strings"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario/fuzz"
)

// This file builds the Fidelity page, which documents how closely the simulation matches real
// Kafka, which Kafka bugs it reproduces, and which safety checks and fixes can be switched.

// fidelityData is the generated part of the Fidelity page, which documents how closely the
// simulation matches Kafka. It comes from the code and from the published test results.
type fidelityData struct {
	Results  conformance
	Defects  []knownDefect
	Switches []behaviorSwitch
}

// knownDefect is a bug in Kafka 2.8.2 that the simulation reproduces.
type knownDefect struct {
	Name, Kafka, Fix, Script string
	Breaks                   []string // invariant names
	Text, Lang               string   // the explanation, in English if it has no translation
}

// behaviorSwitch is a script command that disables a safety check or enables a later fix.
type behaviorSwitch struct{ Command, Text string }

func (b *builder) fidelity(lang string) (data fidelityData, err error) {
	if data.Results, err = b.readConformance(lang); err != nil {
		return data, err
	}
	translations := map[string]string{}
	if lang != "en" {
		if err := readYAML(b.site, "defects."+lang+".yaml", &translations); err != nil {
			return data, err
		}
	}
	for _, d := range fuzz.Defects {
		defect := knownDefect{
			Name:   d.Name,
			Kafka:  d.Kafka,
			Fix:    d.Fix,
			Script: d.Script,
			Breaks: d.Breaks,
			Text:   d.Reason,
			Lang:   "en",
		}
		if text, ok := translations[d.Name]; ok {
			defect.Text, defect.Lang = text, lang
		}
		data.Defects = append(data.Defects, defect)
	}
	data.Switches, err = b.behaviorSwitches()
	return data, err
}

// behaviorSwitches describes each guard and fix with the comment on its constant in package env.
func (b *builder) behaviorSwitches() ([]behaviorSwitch, error) {
	const dir = "core/kafka/env"
	comments := map[string]string{} // by the constant's value
	err := b.inspectPackage(dir, func(_ string, node ast.Node) {
		spec, ok := node.(*ast.ValueSpec)
		if !ok || len(spec.Values) != 1 {
			return
		}
		if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
			value, _ := strconv.Unquote(literal.Value) // The parser has validated the literal.
			comments[value] = strings.TrimSpace(spec.Doc.Text() + spec.Comment.Text())
		}
	})
	if err != nil {
		return nil, err
	}
	var switches []behaviorSwitch
	for _, name := range env.Guards() {
		switches = append(switches, behaviorSwitch{"guard." + name + " off", comments[name]})
	}
	for _, name := range env.Fixes() {
		switches = append(switches, behaviorSwitch{"fix." + name + " on", comments[name]})
	}
	for _, s := range switches {
		if s.Text == "" {
			return nil, fmt.Errorf("%s: the constant for %q needs a comment", dir, s.Command)
		}
	}
	return switches, nil
}
