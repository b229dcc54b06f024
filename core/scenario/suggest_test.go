// This file tests the commands and pending actions that a run suggests to an interactive user.

package scenario_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/headless/testkit/testsize"
)

// isNoOp reports whether a suggestion is marked illegal only because it would have no effect.
func isNoOp(reason string) bool {
	return reason == "/controller does not exist" || strings.HasPrefix(reason, "guard ") ||
		strings.HasSuffix(reason, "is already held; release it first")
}

// A legal suggestion must execute, and an illegal one must fail with the stated reason.
func TestSuggestionsMatchExecution(t *testing.T) {
	for _, in := range append(lessonRuns(t), randomRun(t, 4)) {
		t.Run(in.Name, func(t *testing.T) {
			t.Parallel()
			whole := runToEnd(t, withoutNever(in))
			for i := 5; i < whole.EventCount(); i += testsize.Pick(293, 293, 97) {
				// A subtest releases its runs when it ends. All of them together would take gigabytes.
				t.Run(strconv.Itoa(i), func(t *testing.T) { checkSuggestions(t, whole, i) })
			}
		})
	}
}

// checkSuggestions tries what is suggested after event i of a run.
func checkSuggestions(t *testing.T, whole *scenario.Run, i int) {
	prefix, err := whole.At(i)
	require.NoError(t, err)
	here := runToEnd(t, prefix)
	options := here.Suggestions()
	require.Len(t, options, 9*len(here.Simulation().Brokers())+5)
	shared := runToEnd(t, prefix) // reusable, since rejected commands change nothing
	for n, o := range options {
		if !testsize.IsExhaustive() && n%3 != i%3 {
			continue
		}
		if !o.Legal && !isNoOp(o.Reason) {
			require.ErrorContains(t, shared.Append(o.Line), o.Reason, o.Line)
			continue
		}
		require.NoError(t, runToEnd(t, prefix).Append(o.Line), o.Line)
		if o.Legal {
			require.Empty(t, o.Reason)
		}
	}
	for _, c := range here.PendingActions() {
		r := runToEnd(t, prefix)
		require.NoError(t, r.Append(c.Line), c.Line)
		if c.Droppable {
			r = runToEnd(t, prefix)
			require.NoError(t, r.Append("drop"+c.Line[len("deliver"):]))
		}
	}
}

func TestSuggestionsAndPendingActions(t *testing.T) {
	r := runToEnd(t, scenario.Inputs{
		Name:   "two",
		Script: "cluster brokers=0,1\nbroker start 0\nuntil idle\nbroker start 1\nhold 1\n",
	})
	reasons := map[string]string{}
	for _, o := range r.Suggestions() {
		reasons[o.Line] = o.Reason
	}
	require.Equal(t, map[string]string{
		"broker start 0":             "broker 0 is already running; stop or kill it first",
		"broker stop 0":              "",
		"broker kill 0":              "",
		"broker crash 0":             "",
		"broker bounce 0":            "a bounce requires another broker to be the active controller",
		"broker pause 0":             "",
		"broker resume 0":            "broker 0 is not paused",
		"hold 0.controller":          "",
		"release 0.controller":       "0.controller is not held; currently held: [1.controller]",
		"broker start 1":             "broker 1 is already running; stop or kill it first",
		"broker stop 1":              "",
		"broker kill 1":              "",
		"broker crash 1":             "",
		"broker bounce 1":            "",
		"broker pause 1":             "",
		"broker resume 1":            "broker 1 is not paused",
		"hold 1.controller":          "1.controller is already held; release it first",
		"release 1.controller":       "",
		"zk delete /controller":      "",
		"guard.broker-epoch on":      "guard broker-epoch is already on",
		"guard.broker-epoch off":     "",
		"guard.controller-epoch on":  "guard controller-epoch is already on",
		"guard.controller-epoch off": "",
	}, reasons)
	first := r.PendingActions()[0]
	require.Equal(t, scenario.PendingAction{
		ID:          "1.startup#1",
		Kind:        "wake",
		Description: "start",
		Process:     "1",
		Line:        "deliver 1.startup#1",
		Suggestions: []scenario.Suggestion{
			{Line: "deliver 1.startup#1", Legal: true}, {Line: "hold 1.startup#1", Legal: true},
			{Line: "delay 1.startup#1 1s", Legal: true},
			{
				Line:   "drop 1.startup#1",
				Reason: "only ZooKeeper responses and requests between processes can be dropped",
			},
			{Line: "duplicate 1.startup#1", Reason: "only requests between processes can be duplicated"},
		},
	}, first)
}
