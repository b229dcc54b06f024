package exercise_test

// These tests look for holes in the goals of the built-in exercises; see search_test.go.

import (
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// sampleRuns limits a search, except in an exhaustive run. TestSearchFindsProxies shows that it is enough for the
// holes that are known.
const sampleRuns = 100

func TestHarmNeverPays(t *testing.T) {
	testsize.SkipIfQuick(t, "simulates each part a hundred times")
	runs, variants := sampleRuns, uint64(1)
	if testsize.IsExhaustive() {
		runs, variants = 2000, 2
	}
	c, err := load.BuiltInCourse()
	require.NoError(t, err)
	for _, e := range c.Exercises {
		for i, part := range e.Parts {
			if part.Kind != exercise.Reach && part.Kind != exercise.Incident {
				continue
			}
			for k := range max(1, len(part.Cases)) {
				name := path.Join(e.ID, part.ID)
				if len(part.Cases) > 0 {
					name = path.Join(name, part.Cases[k].ID)
				}
				t.Run(name, func(t *testing.T) {
					t.Parallel()
					for variant := range variants {
						search, err := e.SearchHoles(i, k, variant+1, runs)
						require.NoError(t, err)
						t.Logf("%d states in %d runs, with %s", search.States, search.Runs, search.Values)
						for _, hole := range search.Holes {
							t.Errorf("run %d earns full marks although %s:\n%s",
								hole.Runs, hole.Harm, strings.Join(hole.Commands, "\n"))
						}
					}
				})
			}
		}
	}
}

func TestSearchFindsProxies(t *testing.T) {
	for _, c := range []struct {
		exercise, part, harm string
		proxy                exercise.Goal
	}{
		{"17-lost-write", "rescue", "records are lost", exercise.Goal{
			ID: "intact", Still: "broker[{b}].log[orders-0] = 5",
		}},
		{"03-election", "move", "that depends on which broker is the fastest", exercise.Goal{
			ID: "unopposed", End: "controller[{b}].isActive",
		}},
		{"07-topic", "second", "orders-0 is leaderless", exercise.Goal{
			ID: "online", Never: "not (broker[{a}].up or broker[{b}].up or broker[{controller}].up)",
		}},
	} {
		e, err := load.Exercise(os.DirFS("../../../lessons/"+c.exercise), c.exercise)
		require.NoError(t, err)
		i := slices.IndexFunc(e.Parts, func(p exercise.Part) bool { return p.ID == c.part })
		part := &e.Parts[i]
		part.Goals[slices.IndexFunc(part.Goals, func(g exercise.Goal) bool { return g.ID == c.proxy.ID })] = c.proxy
		part.Mistakes = nil // they would give the hole away
		search, err := e.SearchHoles(i, 0, 1, sampleRuns)
		require.NoError(t, err)
		require.Len(t, search.Holes, 1, c.part)
		assert.Equal(t, c.harm, search.Holes[0].Harm)
	}
}
