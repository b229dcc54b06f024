//go:build slow

package render

// These tests check the schedules that the site's pages play against the traces that they come from.

import (
	"encoding/json"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/explain/diagram/motiontest"
	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
	"controllerscope/lessons/load"
	"controllerscope/site/render/lessonjson"
)

// assertWatchable checks the rules of motion, and that a step is neither too long nor too quick.
func assertWatchable(t *testing.T, recorded *trace.Trace, name string, previous diagram.Scene, step motiontest.Step) {
	t.Helper()
	scene := step.Scene
	assert.NoError(t, motiontest.Check(recorded, previous, step), name)
	assert.LessOrEqual(t, scene.DurationMS, diagram.MaxDurationMS, "%s is too long; split it", name)
	for _, m := range scene.Messages {
		if leg := m.Legs[0]; leg.From == diagram.Sender {
			assert.GreaterOrEqual(t, leg.EndMS-leg.StartMS, 500, "%s is too quick to read; split it", name)
			break
		}
	}
}

func TestLessonsShowCausesFirst(t *testing.T) {
	b := testBuilder(t)
	for _, l := range b.lessons {
		doc, err := b.lessonDocument(b.newLessonRenderer(l, page{Lang: "en"}))
		require.NoError(t, err)
		traces := tracesOf(t, l)
		for i, s := range l.steps {
			var previous diagram.Scene
			if !s.StartsRun && s.Slider == nil { // a slider has runs of its own
				previous = doc.Steps[i-1].Scene
			} else if s.Origin > 0 { // an alternative continues the step that offers it
				previous = doc.Steps[s.Origin-1].Scene
			}
			step := motiontest.Step{Scene: doc.Steps[i].Scene, From: s.From, To: s.To}
			assertWatchable(t, traces[s.RunIndex], l.ID+": "+s.ID, previous, step)
		}
	}
}

func TestSliderRunsAreShortEnoughToWatch(t *testing.T) {
	b, err := sharedBuilder()
	require.NoError(t, err)
	for _, l := range b.lessons {
		for _, s := range l.steps {
			if s.Slider == nil {
				continue
			}
			var runs [][]lessonjson.SliderRun
			require.NoError(t, json.Unmarshal(b.files["a/"+s.pictures["en"].SliderFile], &runs))
			for _, run := range slices.Concat(runs...) {
				assert.LessOrEqual(t, run.Scene.DurationMS, diagram.MaxDurationMS, "%s:\n%s", l.ID, run.Script)
			}
		}
	}
}

// A caption such as "18 s later" counts the time that a step plays, so it must not skip any.
func TestElapsedTimeIsComplete(t *testing.T) {
	b := testBuilder(t)
	for _, l := range b.lessons {
		doc, err := b.lessonDocument(b.newLessonRenderer(l, page{Lang: "en"}))
		require.NoError(t, err)
		assert.Empty(t, doc.Steps[0].Scene.Still().Caption, "nothing precedes the first step of %s", l.ID)
		traces := tracesOf(t, l)
		for i, s := range l.steps {
			if !s.StartsRun && doc.Steps[i].Scene.Still().Caption != "" {
				skippedMS := traces[s.RunIndex].TimeAt(s.From) - traces[s.RunIndex].TimeAt(l.steps[i-1].To)
				assert.Less(t, skippedMS, int64(1000), "%s: %s skips time before its first event", l.ID, s.ID)
			}
		}
	}
}

func TestBugStoriesShowCausesFirst(t *testing.T) {
	b := testBuilder(t)
	for _, name := range slices.Concat(env.Guards(), env.GalleryFixes()) {
		l, err := load.LessonFolder("../text/bugs/" + name)
		require.NoError(t, err)
		for index, run := range l.Runs {
			recorded, err := traceScenario(l.Inputs(run))
			require.NoError(t, err)
			resolved, err := l.Resolve(run, recorded)
			require.NoError(t, err)
			embedded, err := b.newLessonRenderer(&tracedLesson{Lesson: l}, page{Lang: "en"}).recordBugRun(index)
			require.NoError(t, err)
			var previous diagram.Scene
			for i, s := range resolved {
				step := motiontest.Step{Scene: embedded.Steps[i].Scene, From: s.From, To: s.To}
				assertWatchable(t, recorded, name+": "+s.ID, previous, step)
				previous = step.Scene
			}
		}
	}
}
