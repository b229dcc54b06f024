package lesson_test

// These tests cover actions, their alternatives and marked phrases.

import (
	"errors"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load"
)

func TestButtons(t *testing.T) {
	l := sample(t)
	assert.Equal(t, []lesson.Button{
		{Label: "Crash the leader", Target: "broker:2", Next: 2},
		{Label: "Crash a follower", Target: "broker:1", Next: 6},
	}, l.Buttons(l.Steps()[0], "en"))
}

func TestAlternativeContinuesFromItsAction(t *testing.T) {
	l := sample(t)
	l.Runs[0].Script = "produce orders-0 3\nuntil idle\n" + l.Runs[0].Script
	l.Runs[0].Steps[0].Anchor = "broker[1].log[orders-0] = 3"
	inputs := l.Inputs(l.Runs[2])
	assert.Equal(t, "produce orders-0 3\nuntil idle\nbroker kill 1\nuntil idle\n", inputs.Script)
	assert.Equal(t, l.Inputs(l.Runs[0]).Setup, inputs.Setup)

	steps, err := resolve(t, l)
	require.NoError(t, err)
	action, alternative := steps[0], steps[5]
	assert.Positive(t, action.To)
	assert.Equal(t, action.To, alternative.From)
	assert.Equal(t, 1, alternative.Origin)
	assert.Equal(t, action.Show, alternative.Show)
	assert.Equal(t, "failure", alternative.Section)

	locate := func(text string) string { return l.LocateError(l.Runs[2], errors.New(text)).Error() }
	assert.Equal(t, l.ErrorAt("runs[0].script", errors.New("x")).Error(), locate("00-sample/follower:1: x"))
	assert.Equal(t, l.ErrorAt("runs[2].script", errors.New("x")).Error(), locate("00-sample/follower:3: x"))
}

func TestInvalidAction(t *testing.T) {
	const action = "action: {line: until idle}"
	checkMistakes(t, "lesson.yaml", []mistake{
		{"target: broker:2", "target: broker:7", `HERE: step healthy: .*"broker:7" is not a broker or a client`},
		{"target: 'broker:1'", "target: controller:0", `HERE: step healthy: .*"controller:0" is not a broker`},
		{"target: broker:2", "target: request:broker:2", `HERE: step healthy: .* one request from "broker:2" on its`},
		{"line: broker crash 2", "line: ''", `step healthy: action: needs a line`},
		{"line: broker crash 2", "line: broker crash 1", `HERE: .* "broker crash 1" is not in the script of run main`},
		{"line: broker crash 2", "line: until idle", `HERE: step healthy: line: runs at events \[\d+\], but must`},
		{"{run: follower, target: 'broker:1'}", "{run: x}", `HERE: step healthy: .* unknown run "x"`},
		{"id: follower", "id: follower\n    setup: until idle", `HERE: run follower is an alternative, so it has`},
		{"{run: follower,", "{run: unguarded,", `run unguarded is an alternative`},
		{"at: end", action + "\n        at: end", `HERE: step recovered: action: needs a next step`},
		{"id: unaffected", "id: unaffected\n        " + action, `HERE: .* alternative cannot have an action`},
		{"summary: recovered", "summary: x", `HERE: unknown step "x"`},
		{"summary: recovered", "contrast: y", `HERE: unknown step "y"`},
		{"summary: recovered", "contrast: recovered", "HERE: missing summary"},
	})
}

// A new run would replace the broker that the learner has acted on, and the znodes that they are watching.
func TestActionAndItsResultShareARun(t *testing.T) {
	const endOfRun = "  - id: unguarded\n"
	const steps = "        action: {target: 'broker:2', line: broker stop 2}\n  - id: rewound\n    setup: *cluster\n" +
		"    script: broker stop 2\n    steps: [{id: stopped, at: end}]\n"
	checkMistakes(t, "lesson.yaml", []mistake{
		{endOfRun, steps + endOfRun, `HERE: step recovered: .*belongs to this run, so the next step must too`},
	})
}

func TestRequestAsTarget(t *testing.T) {
	l, err := load.BuiltInLesson("03-election")
	require.NoError(t, err)
	race := &l.Runs[0].Steps[slices.IndexFunc(l.Runs[0].Steps, func(s lesson.Step) bool { return s.ID == "race" })]
	require.Equal(t, "request:broker:0", race.Action.Target)
	_, err = resolve(t, l)
	require.NoError(t, err)

	race.Show.Messages = []string{"write /controller @1 request"}
	_, err = resolve(t, l)
	assert.ErrorContains(t, err,
		`one request from "broker:0" on its way to ZooKeeper, but its diagram has those from ["broker:1"]`)
}

func TestInvalidActionText(t *testing.T) {
	checkMistakes(t, "en.md", []mistake{
		{"### action · Crash the leader", "### action", `HERE: expected .* ### action · BUTTON`},
		{"### action", "### note", `step healthy: an action needs both`},
		{"## run follower · Crash a follower", "## run follower", `HERE: an alternative, and no other run, needs`},
		{"## run unguarded", "## run unguarded · Go", `HERE: an alternative, and no other run, needs`},
		{"(diagram:broker:2)", "(diagram:broker:5)", `HERE: step unaffected: "broker:5" is not in the diagram`},
		{"detects the failure", "[detects](diagram:zookeeper)", `HERE: a diagram: link must be in a step`},
	})
}
