package api

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

// TestLoadAndGradeExercise solves part of an exercise through the API and checks that the
// resulting submission gets the same score when graded directly.
func TestLoadAndGradeExercise(t *testing.T) {
	lesson, err := lessons.Embedded("10-bounce")
	require.NoError(t, err)
	text, err := json.Marshal(lesson.Exercise)
	require.NoError(t, err)
	a := New()
	request := func(more map[string]any) string {
		fields := map[string]any{"exercise": string(text), "student": "ada", "class": "c"}
		maps.Copy(fields, more)
		out, err := json.Marshal(fields)
		require.NoError(t, err)
		return string(out)
	}
	var loaded struct {
		Variant struct {
			Seed            string `json:"seed"`
			Values          map[string]string
			MaxCommands     int
			AllowedCommands []string
		} `json:"variant"`
	}
	unmarshal(t, a.Call("load", request(map[string]any{"part": "drive"})), &loaded)
	require.Equal(t, exercise.FormatSeed(exercise.Seed("c", "ada", "E10")), loaded.Variant.Seed)
	require.Equal(t, 5, loaded.Variant.MaxCommands)
	b := loaded.Variant.Values["b"]
	require.Contains(t, []string{"1", "2"}, b)
	const solution = "hold 0\nbroker kill {b}\nbroker start {b}\nuntil broker[{b}].state = 3\nrelease 0\n"
	commands := strings.ReplaceAll(solution, "{b}", b)
	work, err := json.Marshal(map[string]any{"ops": map[string]string{"drive": commands}})
	require.NoError(t, err)
	var graded struct {
		Report struct {
			Points, MaxPoints int
			Results           []struct{ Points int }
		}
		File, Line string
	}
	unmarshal(t, a.Call("eval", request(map[string]any{"submission": string(work), "part": "drive"})), &graded)
	require.Equal(t, 6, graded.Report.Points)
	require.Len(t, graded.Report.Results, 3)
	submission, err := exercise.ParseSubmission([]byte(graded.Line))
	require.NoError(t, err)
	require.Equal(t, "ada", submission.Student)
	report, err := lesson.Exercise.Grade(submission, "c", func() zk.Store { return zkmem.New(zkmem.Options{}) })
	require.NoError(t, err)
	require.Equal(t, 6, report.Points)
	require.Empty(t, report.Notes)
	require.Contains(t, a.Call("load", request(map[string]any{"part": "none"})), `exercise E10 has no part`)
	require.Contains(t, a.Call("eval", request(map[string]any{"submission": "[]"})),
		"invalid submission: got array, want object")
}
