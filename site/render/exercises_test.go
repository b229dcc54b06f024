//go:build slow

package render

// This test passes the narration of every part of an exercise through the page's own filter.

import (
	"encoding/json"
	"maps"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/headless/testkit/need"
	"controllerscope/lessons/load"
	"controllerscope/wasm/api"
)

// adaptScript prints the steps that a student sees before answering. It first gives each step and
// problem a field that the filter cannot know. Without a catalog, a text is its key.
const adaptScript = `
import { readFileSync } from 'node:fs';
import { adaptNarration } from './src/features/exercise/narration.ts';
for (const line of readFileSync(0, 'utf8').split('\n')) {
  const { screen, steps } = JSON.parse(line);
  for (const step of steps) {
    for (const object of [step, ...(step.problems ?? [])]) object.newField = true;
  }
  console.log(JSON.stringify(adaptNarration(screen, false, steps)));
}`

// narratedPart is a part of an exercise with some commands, and its narration before the filter.
type narratedPart struct {
	name   string
	Screen *exercise.Screen `json:"screen"`
	Steps  json.RawMessage  `json:"steps"`
}

// narrateParts narrates every built-in part that has a simulation: as it opens and, if it takes
// commands, after one that only lets time pass.
func narrateParts(t *testing.T) (parts []narratedPart) {
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for _, e := range c.Exercises {
		for _, part := range e.Parts {
			for _, commands := range [][]string{nil, {"clock 1s"}} {
				work := exercise.PartWork{Commands: commands}
				screen, err := e.Variant("fall", "student 1").Present(part.ID, work, "en", catalog)
				require.NoError(t, err)
				isSimulated := screen.Program == nil || screen.Program.Election == nil
				if !isSimulated || commands != nil && len(screen.Ends) < 2 {
					continue
				}
				simulator, run := api.New(), screen.Visible
				inputs := toJSON(map[string]any{"setup": run.Setup, "script": run.Script, "seed": run.Seed})
				narrate := toJSON(map[string]any{"from": screen.From, "language": "en"})
				simulator.Call("load", string(inputs))
				steps := simulator.Call("narrate", string(narrate))
				parts = append(parts, narratedPart{e.ID + "/" + part.ID, screen, json.RawMessage(steps)})
			}
		}
	}
	return parts
}

func TestExercisesHideTheirSetupAndAnswers(t *testing.T) {
	need.NodeModules(t, "..")
	parts := narrateParts(t)
	var inputs [][]byte
	for _, part := range parts {
		inputs = append(inputs, toJSON(part))
	}
	visible := map[string]string{} // by part, after its last command
	for i, output := range runTypeScript(t, adaptScript, inputs...) {
		part := parts[i]
		visible[part.name] = output
		assert.NotRegexp(t, `newField|was loaded|already in effect`, output, part.name)
		var steps []map[string]any
		require.NoError(t, json.Unmarshal([]byte(output), &steps))
		if part.Screen.Kind == exercise.Incident {
			assert.Empty(t, steps, part.name)
		} else if len(part.Screen.Ends) <= 1 {
			opening := steps[len(steps)-1]
			assert.Contains(t, []string{"exercise.yourTurn", "exercise.question"}, opening["title"], part.name)
			assert.Equal(t, []string{"from", "kind", "mainEvent", "show", "slot", "text", "timeMs", "title", "to"},
				slices.Sorted(maps.Keys(opening)), part.name)
		}
	}
	// The task is to find out which broker blocks the deletion.
	assert.Contains(t, visible["13-deletion/stuck"], "The deletion of topic orders")
	assert.NotContains(t, visible["13-deletion/stuck"], "on broker 0")
}
