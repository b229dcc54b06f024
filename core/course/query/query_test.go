package query_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/query"
	"controllerscope/core/scenario"
)

func TestExplainNoMatch(t *testing.T) {
	run, err := scenario.Start(scenario.Inputs{Script: "broker start 1\nuntil idle"},
		scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	require.NoError(t, run.Finish())
	e := query.New(run.Trace())
	const isElected = "event.name = ControllerElected"
	elected, found := e.Find(isElected, -1)
	require.True(t, found)

	assert.Equal(t, fmt.Sprintf("%s\n    it last matches event %d", isElected, elected),
		e.ExplainNoMatch(isElected, elected))
	assert.Equal(t, fmt.Sprintf(`%s and event.thread = 0.controller
    at the closest event, %d:
    event.name is ControllerElected
    event.thread is 1.controller`, isElected, elected),
		e.ExplainNoMatch(isElected+" and event.thread = 0.controller", -1))
	assert.Equal(t,
		fmt.Sprintf("context[1].epoch = 2\n    at the last event, %d:\n    context[1].epoch is 1", e.Last()),
		e.ExplainNoMatch("context[1].epoch = 2", -1))
}
