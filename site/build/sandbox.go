package main

import "controllerscope/core/sim"

// This file prepares the preset clusters and invariant descriptions for the Sandbox page, where
// users run their own commands against a simulated cluster.

// sandboxData is the JSON embedded in the Sandbox page, where users run their own commands against
// a simulated cluster.
type sandboxData struct {
	Invariants []sandboxInvariant `json:"invariants"`
	Presets    []preset           `json:"presets"`
}

type sandboxInvariant struct {
	Name     string `json:"name"`
	Sentence string `json:"sentence"`
}

// preset is a starting cluster from text/presets.yaml.
type preset struct {
	ID     string           `yaml:"id" json:"id"`
	Setup  string           `yaml:"setup" json:"setup"` // runs before tracing starts
	Repeat *repeatedCommand `yaml:"repeat" json:"repeat,omitempty"`
	Script string           `yaml:"script" json:"script"` // appears in the command history
	Title  string           `yaml:"-" json:"title"`
	About  string           `yaml:"-" json:"about"`
}

// repeatedCommand keeps a large preset short. The page appends Times copies of Command to the
// setup, followed by "until idle".
type repeatedCommand struct {
	Command string `yaml:"line" json:"line"`
	Times   int    `yaml:"times" json:"times"`
}

func (b *builder) sandbox(lang string) (sandboxData, error) {
	var data sandboxData
	if err := readYAML(b.site, "presets.yaml", &data.Presets); err != nil {
		return sandboxData{}, err
	}
	for i := range data.Presets {
		p := &data.Presets[i]
		p.Title = b.catalogs[lang]["sandbox.preset."+p.ID]
		p.About = b.catalogs[lang]["sandbox.preset."+p.ID+".about"]
	}
	for _, invariant := range sim.Invariants() {
		data.Invariants = append(data.Invariants, sandboxInvariant{invariant.Name, invariant.Description})
	}
	return data, nil
}
