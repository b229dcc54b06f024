package load

// This test makes sure that the engine's version changes when the simulator's behavior does, which
// is how the grader knows to warn about work from another release.

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

// engineRecord is what one version of the engine made of the built-in exercises.
type engineRecord struct {
	Version string `json:"version"`
	// Behavior has a digest for each part. The key covers the part and its solution, so that editing
	// an exercise is not mistaken for a change to the engine.
	Behavior map[string]string `json:"behavior"`
}

// behavior runs the model solution on a few variants of a part. It digests what went in, and what
// came out: the correct answers, and the events at which commands end and results are decided.
func behavior(t *testing.T, e *exercise.Exercise, part string, catalog *locale.Catalog) (in, out string) {
	inputs, outputs := sha256.New(), sha256.New()
	for _, student := range []string{"Ada", "Grace", "Edsger"} {
		variant := e.Variant("", student)
		work, err := variant.SolveDraw(part, 0)
		require.NoError(t, err)
		screen, err := variant.Present(part, exercise.PartWork{Commands: work.Commands}, "en", catalog)
		require.NoError(t, err)
		fmt.Fprintln(inputs, work.Hash, work.Commands)
		if screen.Program != nil { // a function that fails says more than one that passes
			starter := screen.Program.Starter
			screen, err = variant.Present(part, exercise.PartWork{Code: starter}, "en", catalog)
			require.NoError(t, err)
			fmt.Fprintln(inputs, starter)
			fmt.Fprintln(outputs, screen.Program.Calls)
		}
		fmt.Fprintln(outputs, work.Answers, screen.Ends)
		for _, item := range screen.Items {
			fmt.Fprintln(outputs, item.Met, item.Event)
		}
	}
	return fmt.Sprintf("%.8x", inputs.Sum(nil)), fmt.Sprintf("%.8x", outputs.Sum(nil))
}

func TestEngineVersion(t *testing.T) {
	t.Parallel()
	const file = "testdata/engine.json"
	var recorded engineRecord
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &recorded))
	c, err := Course("..")
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)

	current := engineRecord{scenario.Version, map[string]string{}}
	for _, e := range c.Exercises {
		for _, part := range e.Parts {
			in, out := behavior(t, e, part.ID, catalog)
			key := e.ID + "/" + part.ID + " " + in
			current.Behavior[key] = out
			// Not even -update accepts this.
			if want, known := recorded.Behavior[key]; known && recorded.Version == current.Version {
				require.Equal(t, want, out, "%s runs differently now; raise scenario.Version", key)
			}
		}
	}
	if *update {
		data, err := json.MarshalIndent(current, "", "  ")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, append(data, '\n'), 0o644))
		return
	}
	require.Equal(t, recorded, current, "run: go test ./lessons/load -run EngineVersion -update")
}
