package api

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/lessons/load"
)

// These tests check that an exercise survives the trip through JSON.

func TestExerciseAndSubmit(t *testing.T) {
	e, err := load.Exercise(os.DirFS("../../lessons/load/testdata/every-kind"), "every-kind")
	require.NoError(t, err)
	require.NotContains(t, encode(e), "elect preferred", "solutions stay out of the browser")
	model, err := e.Variant("fall", "Ada").Solve()
	require.NoError(t, err)
	for part, attempts := range model.Parts {
		request := exerciseRequest{partRequest{*e, "Ada", "fall", part}, attempts[0], "en", nil}
		response := New().Call("exercise", encode(request))
		screen, err := decode[exercise.Screen](response)
		require.NoError(t, err, response)
		assert.Equal(t, screen.MaxPoints, screen.Points, part)
	}

	work := encode(map[string]any{"exercise": e, "parts": model.Parts})
	const header = `"student":"Ada L","originalName":"Ada","class":"fall","attempts":2`
	file := New().Call("submit", "{"+header+`,"work":[`+work+"]}")
	resumed, err := decode[resumeResponse](New().Call("resume", file))
	require.NoError(t, err)
	assert.Equal(t, encode(model), encode(resumed.Submission.Work[e.ID]))
	assert.Equal(t, 2, resumed.Submission.Attempts)
	assert.Contains(t, New().Call("resume", strings.Replace(file, "fall", "spring", 1)), "different variant")
	assert.Contains(t, New().Call("submit", "{}"), "missing student name")
}
