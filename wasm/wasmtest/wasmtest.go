// Package wasmtest provides inputs and reference traces for tests that compare browser code, both
// WebAssembly and TypeScript, with the native simulator.
package wasmtest

import (
	"controllerscope/core/scenario"
	"controllerscope/lessons/load"
)

// LessonRuns returns the inputs of every run of every built-in lesson.
func LessonRuns() ([]scenario.Inputs, error) {
	var inputs []scenario.Inputs
	for _, name := range load.LessonIDs() {
		lesson, err := load.BuiltInLesson(name)
		if err != nil {
			return nil, err
		}
		for _, run := range lesson.Runs {
			inputs = append(inputs, lesson.Inputs(run))
		}
	}
	return inputs, nil
}

// Record runs a script on the ZooKeeper emulator and returns the event count and JSON of its trace.
func Record(inputs scenario.Inputs) (events int, trace []byte, err error) {
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	if err != nil {
		return 0, nil, err
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return 0, nil, err
	}
	return run.EventCount(), run.Trace().JSON(), nil
}
