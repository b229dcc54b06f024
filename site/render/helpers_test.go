//go:build slow

package render

import (
	"sync"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/trace"
	"controllerscope/lessons/load"
)

// This file sets up the site builder that the tests in this package use.

// sharedBuilder runs every built-in lesson once and shares the recordings among all tests.
var sharedBuilder = sync.OnceValues(func() (*builder, error) {
	c, err := load.BuiltInCourse()
	if err != nil {
		return nil, err
	}
	b, err := newBuilder(c, &Assets{}, Options{})
	if err != nil {
		return nil, err
	}
	return b, b.traceLessons()
})

// testBuilder returns a builder for the built-in course that has not generated any files.
func testBuilder(t *testing.T) *builder {
	t.Helper()
	shared, err := sharedBuilder()
	require.NoError(t, err)
	return shared.fork()
}

// tracesOf returns the trace of each of a lesson's runs.
func tracesOf(t *testing.T, l *tracedLesson) (traces []*trace.Trace) {
	for _, run := range l.Runs {
		recorded, err := traceScenario(l.Inputs(run))
		require.NoError(t, err)
		traces = append(traces, recorded)
	}
	return traces
}
