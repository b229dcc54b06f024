package main

import (
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/sim"
)

// This file generates the data for the inspector, the lesson page's panel of details about the
// current event: pseudocode, Go source, links to Kafka's source, and invariants.

// inspectorData is the JSON that a lesson page loads on demand for its inspector panel: the code
// behind each trace event, links to Kafka's source and the invariants. The practice questions are
// in the same file.
type inspectorData struct {
	Invariants []invariantJSON       `json:"invariants"`
	Pseudocode []pseudocode          `json:"pseudo"`
	Functions  map[string]goFunction `json:"functions"` // by Message.Src
	// Lines maps a message key to the lines that emit it, as offsets into its function.
	Lines    map[string][]int            `json:"lines"`
	Links    map[string]kafkaSource      `json:"links"`    // by "Class.method"
	Practice map[string]practiceQuestion `json:"practice"` // by step ID
}

type invariantJSON struct {
	Name     string `json:"name"`
	Sentence string `json:"sentence"`
	Settled  bool   `json:"settled"` // see sim.Invariant.Settled
}

// pseudocode summarizes one Kafka method.
type pseudocode struct {
	Kafka string           `json:"kafka"`
	Lines []pseudocodeLine `json:"lines"`
}

type pseudocodeLine struct {
	Text        string   `json:"text"`
	MessageKeys []string `json:"at,omitempty"` // trace events with these keys highlight the line
}

// writeInspectorData writes the inspectorData of a lesson and returns its path.
func (b *builder) writeInspectorData(l *tracedLesson, lang string) (file string, err error) {
	data := inspectorData{
		Functions: map[string]goFunction{},
		Lines:     map[string][]int{},
		Links:     map[string]kafkaSource{},
		Practice:  practiceQuestions(l.Lesson, lang),
	}
	if data.Pseudocode, err = readPseudocode(b.site, lang); err != nil {
		return "", err
	}
	if data.Invariants, err = readInvariants(b.site, lang); err != nil {
		return "", err
	}
	addLink := func(method string) {
		if link, ok := findKafkaSource(method); ok {
			data.Links[method] = link
		}
	}
	for _, method := range data.Pseudocode {
		addLink(method.Kafka)
	}
	for _, key := range slices.Sorted(maps.Keys(l.messages)) {
		message := l.messages[key]
		function, err := b.sources.function(message.Src)
		if err != nil {
			return "", fmt.Errorf("lesson %s: message %s: %w", l.ID, key, err)
		}
		data.Functions[message.Src] = function
		if lines := function.mentions(key); len(lines) > 0 {
			data.Lines[key] = lines
		}
		addLink(message.Kafka)
	}
	return b.hashed(l.ID+"-aside-"+lang+".json", toJSON(data)), nil
}

// readPseudocode reads text/pseudo.yaml in one language.
func readPseudocode(site, lang string) ([]pseudocode, error) {
	var file []struct {
		Kafka string
		Lines []struct {
			En, Zh string
			At     []string
		}
	}
	if err := readYAML(site, "pseudo.yaml", &file); err != nil {
		return nil, err
	}
	var methods []pseudocode
	for _, entry := range file {
		method := pseudocode{Kafka: entry.Kafka}
		for _, line := range entry.Lines {
			text := localized{"en": line.En, "zh": line.Zh}
			method.Lines = append(method.Lines, pseudocodeLine{Text: text[lang], MessageKeys: line.At})
		}
		methods = append(methods, method)
	}
	return methods, nil
}

// readInvariants returns the simulation's invariants in one language. A missing translation is an
// error.
func readInvariants(site, lang string) ([]invariantJSON, error) {
	file := "invariants." + lang + ".yaml"
	var translations map[string]string
	if lang != "en" {
		if err := readYAML(site, file, &translations); err != nil {
			return nil, err
		}
	}
	var all []invariantJSON
	for _, invariant := range sim.Invariants() {
		sentence := invariant.Description
		if lang != "en" {
			if sentence = translations[invariant.Name]; sentence == "" {
				return nil, fmt.Errorf("%s: missing translation of %q", file, invariant.Name)
			}
		}
		all = append(all,
			invariantJSON{Name: invariant.Name, Sentence: sentence, Settled: invariant.Settled})
	}
	return all, nil
}
