package exercise_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
)

// These tests end a repair with a crash of broker 3, which leads orders-0 while broker 2 is stopped.

func withFaults(t *testing.T, then string) *exercise.Exercise {
	e := sample(t, "restore")
	e.Parts[0].Then = then
	e.Parts[0].Goals[0].End = "writes[orders-0].broker = 2"
	return e
}

const crashThree = "broker crash 3\nuntil idle"

func prepare(t *testing.T, e *exercise.Exercise, commands ...string) *exercise.Screen {
	screen, err := e.Variant("", "Ada").Present("restore", exercise.PartWork{Commands: commands}, "en", english(t))
	require.NoError(t, err)
	return screen
}

func TestGoalsAreJudgedThroughTheFaults(t *testing.T) {
	e := withFaults(t, crashThree)
	assert.Zero(t, prepare(t, e).Points)

	screen := prepare(t, e, "broker start 2")
	assert.Equal(t, 3, screen.Points)
	assert.True(t, screen.HasFaults)
	assert.False(t, screen.HasQuestions, "checking goals is free")
	assert.Equal(t, 1, screen.Used)
	assert.Equal(t, "3", finalValue(t, screen.Visible, storedLeader))
	assert.Equal(t, "2", finalValue(t, screen.Full, storedLeader))

	outage := prepare(t, e, "broker stop 1").Items[1]
	assert.False(t, outage.Met, "the crash leaves no leader")
	assert.Greater(t, outage.Event, screen.Ends[0])
}

func TestPreventedFaultsScoreNothing(t *testing.T) {
	for name, c := range map[string]struct{ then, command, problem string }{
		"the broker is stopped": {crashThree, "broker stop 3", "broker crash 3"},
		"a wait never ends":     {"until not broker[2].up", "elect preferred orders-0", "until not broker[2].up"},
		"over budget": {"producer start app orders-0 every=10ms\nclock +1m", "elect preferred orders-0",
			"too much work"},
	} {
		t.Run(name, func(t *testing.T) {
			// Without the faults, these commands meet every goal.
			commands := []string{"broker start 2", c.command}
			require.Equal(t, 3, prepare(t, withFaults(t, ""), commands...).Points)

			screen := prepare(t, withFaults(t, c.then), commands...)
			assert.Zero(t, screen.Points)
			assert.Contains(t, screen.FaultProblem, c.problem)
			assert.Empty(t, screen.Problem, "the student can go on entering commands")
			assert.Equal(t, "2", finalValue(t, screen.Full, storedLeader))
		})
	}
}

func TestVerifyReportsImpossibleFaults(t *testing.T) {
	assert.ErrorContains(t, withFaults(t, "broker start 0").Verify(1), "cannot run after the solution")
}
