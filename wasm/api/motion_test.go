package api

// These tests check the schedules that the API gives to the exercise page and the sandbox against the
// traces that they come from.

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/diagram/motiontest"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

const english = "en"

// checkSteps plays the narrated steps of the current run after an event, as the player does. An exercise
// may replace what they show.
func checkSteps(t *testing.T, a *API, from int, evidence *diagram.Show) {
	t.Helper()
	steps, err := a.narrate(narrateRequest{Language: english, From: from})
	require.NoError(t, err)
	var previous diagram.Scene
	for _, step := range steps.([]narratedStep) {
		show := step.Show
		if evidence != nil {
			show = evidence.Inherit(show)
			if evidence.Messages == nil {
				show.Messages = step.Show.Messages
			}
		}
		show.InFlight = previous.InFlight
		response, err := a.scene(sceneRequest{step.From, step.To, show, english})
		require.NoError(t, err)
		scene := response.(diagram.Scene)
		played := motiontest.Step{Scene: scene, From: step.From, To: step.To}
		assert.NoError(t, motiontest.Check(a.current.Trace(), previous, played), step.Title)
		assert.LessOrEqual(t, scene.DurationMS, diagram.MaxDurationMS, step.Title)
		previous = scene
	}
}

// checkBeats plays the current run as the sandbox's clock does, and returns how long that takes in ms.
func checkBeats(t *testing.T, a *API, controller ...string) (durationMS int) {
	t.Helper()
	previous := beatResponse{To: -1}
	for previous.To < a.current.EventCount()-1 {
		show := diagram.Show{Controller: controller, KeepOpen: true, InFlight: previous.Scene.InFlight}
		response, err := a.beat(beatRequest{-1, previous.To, previous.TimeMS, show, "en"})
		require.NoError(t, err)
		beat := response.(beatResponse)
		played := motiontest.Step{Scene: beat.Scene, From: previous.To, To: beat.To}
		assert.NoError(t, motiontest.Check(a.current.Trace(), previous.Scene, played))
		previous, durationMS = beat, durationMS+beat.Scene.DurationMS
	}
	return durationMS
}

func loadRun(t *testing.T, inputs scenario.Inputs) *API {
	t.Helper()
	a := New()
	require.Empty(t, call(t, a, "load", inputs).Error)
	return a
}

func TestExercisesShowCausesFirst(t *testing.T) {
	course, err := load.BuiltInCourse()
	require.NoError(t, err)
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	for _, e := range testsize.Sample(course.Exercises) {
		t.Run(e.ID, func(t *testing.T) {
			t.Parallel()
			variant := e.Variant("", "Ada")
			for _, part := range e.Parts {
				if part.Stage != 0 {
					continue // it has no scenes
				}
				work, err := variant.SolveDraw(part.ID, 0)
				require.NoError(t, err)
				if work.Code != "" {
					work.Code = part.Starter // it fails, so there is a counterexample to play
				}
				screen, err := variant.Present(part.ID, work, "en", catalog)
				require.NoError(t, err)
				playbacks := []*scenario.Inputs{&screen.Full, screen.Chosen}
				if screen.Program != nil && screen.Program.Example != nil {
					playbacks = append(playbacks, &screen.Program.Example.Inputs)
				}
				for _, inputs := range playbacks {
					if inputs != nil {
						checkSteps(t, loadRun(t, *inputs), screen.From, screen.Show)
					}
				}
			}
		})
	}
}

const producing = setup + "topic create orders [1,0,2] [2,0,1]\nuntil idle\n"

func TestRandomRunsShowCausesFirst(t *testing.T) {
	// With seed 72, a controller shuts down during a request to its own broker. Seed 84 pipelines writes.
	for seed := range uint64(120) {
		if seed >= testsize.Pick[uint64](1, 6, 120) && seed != 72 && seed != 84 {
			continue
		}
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			t.Parallel()
			producer := "producer start app orders-0 acks=" + []string{"all", "1"}[seed%2] + "\n"
			a := loadRun(t, scenario.Inputs{Setup: producing + producer, Seed: seed})
			waits := []string{"until idle", "play 3ms", "play 2s"}
			for i := range 8 {
				for _, line := range []string{fuzz.RandomFault(a.current, "heavy"), waits[i%len(waits)]} {
					require.NoError(t, a.current.Append(line))
					require.NoError(t, a.current.Finish())
				}
			}
			checkSteps(t, a, -1, nil)
			checkBeats(t, a)
			checkBeats(t, a, diagram.AllParts)
			if t.Failed() {
				t.Log(a.current.Trace().Script)
			}
		})
	}
}

func TestControllerCrashPlaysInAboutTwentySeconds(t *testing.T) {
	a := loadRun(t, scenario.Inputs{
		Setup:  producing + "producer start app orders-0 acks=all\nclock +5s\n",
		Script: "broker crash 0\nuntil idle\n",
	})
	assert.InDelta(t, 20_000, checkBeats(t, a), 4000)
}
