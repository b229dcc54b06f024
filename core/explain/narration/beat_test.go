package narration

// These tests cover the narration of a running clock, and its division into beats.

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

const producing = withOrders + "; producer start app orders-1 acks=all; run"

func TestPlayIsNarratedOnlyWhenSomethingHappens(t *testing.T) {
	titles := func(script string) (titles []string) {
		for _, step := range Narrate(simulate(t, producing, script), -1, load(t, "en")) {
			titles = append(titles, step.Title)
		}
		return titles
	}
	assert.Equal(t, []string{"The starting point", "The cluster now"}, titles("play 1m"))

	const restart = "broker kill 1; run; start 1; run;"
	before, after := titles(restart), titles(restart+"play 6m")
	require.Equal(t, before, after[:len(before)])
	assert.Equal(t, []string{
		"The controller elects the preferred leader", "The replicas take up their roles", "Outcome", "The cluster now",
	}, after[len(before):])

	const failing = "config set topics/orders min.insync.replicas=3; run; broker kill 2; run;"
	assert.Len(t, titles(failing+"play 100s"), len(titles(failing+"play 10s")), "a retry loop is not told forever")
}

func TestRunningClockIsNarratedLikeItsScript(t *testing.T) {
	inputs := scenario.Inputs{Setup: strings.ReplaceAll(producing, ";", "\n"), Seed: 1}
	run, err := scenario.Start(inputs, scenario.Options{Record: true})
	require.NoError(t, err)
	defer run.Close()
	transcript, ticks := NewTranscript(load(t, "en")), slices.Repeat(list{"play 1s"}, 25)
	for _, line := range slices.Concat(ticks[:3], list{"broker isolate 0"}, ticks, list{"broker reconnect 0"}, ticks) {
		require.NoError(t, run.Append(line))
		require.Equal(t, Narrate(run.Trace(), -1, load(t, "en")), transcript.Update(run.Trace(), -1), line)
	}
}

func TestBeatsSpeedUpWaitsAndSlowDownBursts(t *testing.T) {
	beatsOf := func(setup, script string) (steps []Step, beats []Beat, routine int) {
		run := simulate(t, setup, script)
		steps = Narrate(run, -1, load(t, "en"))
		for after := -1; after < len(run.Events)-1; after = beats[len(beats)-1].To {
			beat := NextBeat(run, steps, after, run.TimeAt(after))
			require.Greater(t, beat.To, after)
			isMain := func(s Step) bool { return s.From < s.To && after < s.MainEvent && s.MainEvent <= beat.To }
			beats = append(beats, beat)
			if !slices.ContainsFunc(steps, isMain) {
				routine++
			}
		}
		return steps, beats, routine
	}

	steps, beats, routine := beatsOf(producing, "broker crash 0; run")
	assert.InDelta(t, waitBeats, routine, 1, "the session timeout")
	assert.Equal(t, len(steps)-2, len(beats)-routine, "all steps but the first state and the outcome")

	_, beats, routine = beatsOf(producing, "play 10s")
	assert.Equal(t, []int{10, 10}, []int{len(beats), routine})

	_, beats, _ = beatsOf(threeBrokers, "broker crash 0; run")
	var silenceMS int64
	for _, beat := range beats {
		silenceMS += beat.SilenceMS
	}
	assert.InDelta(t, 18_000, silenceMS, minSilenceMS, "without partitions, the timeout has hardly any events")
}
