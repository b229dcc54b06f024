package main

import (
	"fmt"
	"strconv"
	"strings"

	"controllerscope/core/course/lesson"
	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

// This file runs every lesson's scripts in the simulator and saves the resulting traces (event
// logs) for the browser to play back.

// tracedLesson is a lesson together with the traces of its scripts. Running the scripts at build
// time lets the browser play a lesson without waiting for the WASM engine.
type tracedLesson struct {
	*lesson.Lesson
	number     int
	steps      []tracedStep
	traces     map[string]*trace.Trace // by run ID
	traceFiles []string                // one per run, relative to the site root
	messages   map[string]env.Message  // messages that occur in the traces, by key
}

// traceLessons runs every lesson and writes its traces to out.
func traceLessons(out *siteFolder) ([]*tracedLesson, error) {
	var all []*tracedLesson
	for _, name := range lessons.Names() {
		l, err := lessons.Embedded(name)
		if err != nil {
			return nil, err
		}
		traced, err := traceLesson(l, out)
		if err != nil {
			return nil, fmt.Errorf("lesson %s: %w", name, err)
		}
		all = append(all, traced)
	}
	return all, out.err
}

// traceLesson runs the scripts of one lesson and resolves each step to its trace event.
func traceLesson(l *lesson.Lesson, out *siteFolder) (*tracedLesson, error) {
	digits, _, _ := strings.Cut(l.ID, "-")
	number, err := strconv.Atoi(digits)
	if err != nil {
		return nil, fmt.Errorf("folder name must start with the lesson number: %w", err)
	}
	traced := &tracedLesson{
		Lesson:   l,
		number:   number,
		traces:   map[string]*trace.Trace{},
		messages: map[string]env.Message{},
	}
	for runIndex, run := range l.Runs {
		t, err := traceScenario(l.Inputs(run))
		if err != nil {
			return nil, err
		}
		eventIndexes, err := l.Resolve(run, t)
		if err != nil {
			return nil, err
		}
		for i, step := range run.Steps {
			traced.steps = append(traced.steps, tracedStep{
				Step:       step,
				lesson:     traced,
				number:     len(traced.steps) + 1,
				runIndex:   runIndex,
				trace:      t,
				eventIndex: eventIndexes[i],
			})
		}
		for _, event := range t.Events {
			traced.messages[event.Msg] = t.Messages[event.Msg]
		}
		traced.traces[run.ID] = t
		traced.traceFiles = append(traced.traceFiles, out.hashed(l.ID+"-"+run.ID+".json", t.Pack()))
	}
	return traced, nil
}

// traceScenario runs a scenario to its end on the ZooKeeper emulator.
func traceScenario(inputs scenario.Inputs) (*trace.Trace, error) {
	options := scenario.Options{Store: zkmem.New(zkmem.Options{}), Record: true}
	run, err := scenario.Start(inputs, options)
	if err != nil {
		return nil, err
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return nil, err
	}
	return run.Trace(), nil
}

// path returns the URL of the lesson, relative to the language root.
func (l *tracedLesson) path() string { return "lessons/" + l.ID + "/" }

func (b *builder) findLesson(id string) (*tracedLesson, error) {
	for _, l := range b.lessons {
		if l.ID == id {
			return l, nil
		}
	}
	return nil, fmt.Errorf("unknown lesson %q", id)
}
