package lessons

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
	// Behavior has a digest for each part. The key includes the part's hash, so that editing an
	// exercise is not mistaken for a change to the engine.
	Behavior map[string]string `json:"behavior"`
}

// behavior digests the correct answers of a few variants, and the events at which they are decided.
func behavior(t *testing.T, e *exercise.Exercise, part string, catalog *locale.Catalog) string {
	digest := sha256.New()
	for _, student := range []string{"Ada", "Grace", "Edsger"} {
		variant := e.Variant("", student)
		work, err := variant.SolveDraw(part, 0)
		require.NoError(t, err)
		screen, err := variant.Present(part, exercise.PartWork{}, "en", catalog)
		require.NoError(t, err)
		fmt.Fprintln(digest, work.Answers, screen.Ends)
		for _, item := range screen.Items {
			fmt.Fprintln(digest, item.Met, item.Event)
		}
	}
	return fmt.Sprintf("%.8x", digest.Sum(nil))
}

func TestEngineVersion(t *testing.T) {
	const file = "testdata/engine.json"
	var recorded engineRecord
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(data, &recorded))
	c, err := BuiltInCourse()
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)

	current := engineRecord{scenario.Version, map[string]string{}}
	for _, e := range c.Exercises {
		for _, part := range e.Parts {
			key := e.ID + "/" + part.ID + " " + e.Hash(part)
			current.Behavior[key] = behavior(t, e, part.ID, catalog)
			// Not even -update accepts this.
			if want, known := recorded.Behavior[key]; known && recorded.Version == current.Version {
				require.Equal(t, want, current.Behavior[key], "%s runs differently now; raise scenario.Version", key)
			}
		}
	}
	if *update {
		data, err := json.MarshalIndent(current, "", "  ")
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, append(data, '\n'), 0o644))
		return
	}
	require.Equal(t, recorded, current, "run: go test ./lessons -run EngineVersion -update")
}
