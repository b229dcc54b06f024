package main

import (
	"encoding/json"
	"fmt"
	"io/fs"
	"slices"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/events"
	"controllerscope/site/generator"
)

// This file generates the reference data that the Details view loads on demand: the source code
// behind each trace event, and the descriptions of the invariants.

type detailsData struct {
	Events     map[string]eventSource `json:"events"`     // by name
	Functions  map[string]*goFunction `json:"functions"`  // by eventSource.Function
	Invariants map[string]string      `json:"invariants"` // by name
}

// eventSource locates the Go code that emits a trace event and the Kafka method it mirrors.
type eventSource struct {
	Function string `json:"function"`
	Lines    []int  `json:"lines"` // offsets into the function
	Method   string `json:"method,omitempty"`
	URL      string `json:"url,omitempty"`
}

// addDetails adds the data of the Details view, and the Go functions of the name index.
func addDetails(assets *generator.Assets, repository fs.FS) error {
	details, err := readEventSources(repository)
	if err != nil {
		return err
	}
	assets.Details, assets.GoFunctions = map[string]string{}, map[string][]string{}
	for _, source := range details.Events {
		functions := append(assets.GoFunctions[source.Method], source.Function)
		slices.Sort(functions)
		assets.GoFunctions[source.Method] = slices.Compact(functions)
	}
	for _, lang := range lesson.Languages() {
		if details.Invariants, err = generator.DescribeInvariants(lang); err != nil {
			return err
		}
		data, err := json.Marshal(details)
		if err != nil {
			return err
		}
		assets.Details[lang] = assets.Files.AddHashed("details-"+lang+".json", data)
	}
	return nil
}

// readEventSources returns everything but the invariants. It fails if nothing emits an event.
func readEventSources(repository fs.FS) (detailsData, error) {
	code, err := readSources(repository)
	if err != nil {
		return detailsData{}, err
	}
	data := detailsData{Events: map[string]eventSource{}, Functions: map[string]*goFunction{}}
	var unused []string
	for _, name := range events.Names() {
		emitter, ok := code.emitterOf(name)
		if !ok {
			unused = append(unused, name)
			continue
		}
		source := eventSource{Function: emitter.name, Lines: emitter.lines, Method: code.kafkaMethods[name]}
		if link, ok := generator.FindKafkaSource(source.Method); ok {
			source.URL = link.URL
		}
		data.Events[name], data.Functions[emitter.name] = source, emitter.goFunction
	}
	if unused != nil {
		return data, fmt.Errorf("no function in %v emits the events %v", emitterDirs, unused)
	}
	return data, nil
}
