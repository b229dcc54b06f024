// This file tests branching a run at a trace event and appending commands to a run.

package scenario_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/testsize"
)

// forkAt returns the inputs of a branch that replays r through trace event i and then executes line.
func forkAt(t *testing.T, r *scenario.Run, i int, line string) scenario.Inputs {
	t.Helper()
	in, err := r.At(i)
	require.NoError(t, err)
	in.Script += line + "\n"
	return in
}

// A branch must reproduce the events and the state document of the original run up to the branch
// point. Cutting again at the branch's last event must not extend it.
func TestForkReplaysPrefix(t *testing.T) {
	all := lessonRuns(t)
	all = append(all, scenario.Inputs{Name: "clock and bounce", Seed: 3, Script: `cluster brokers=0,1,2
broker start 0
broker start 1
until idle
topic create orders 2x2
clock +40s
broker start 2
wait 9ms
until idle
broker bounce 2
broker crash 1
clock +20s
until idle
`})
	for n, in := range all {
		t.Run(in.Name, func(t *testing.T) {
			t.Parallel()
			whole := runToEnd(t, in)
			events, cursor := whole.Trace().Events, trace.NewCursor(whole.Trace())
			stride := testsize.Pick(163, 41, 1)
			switch {
			case !testsize.IsExhaustive():
			case in.Seed == 3:
				stride = 31 // a long script
			case n%10 != 0:
				stride = 17 // forking at every event is quadratic, so only every tenth run does
			}
			for i := -1; i < len(events); i += stride {
				// A subtest releases its runs when it ends. All of them together would take gigabytes.
				t.Run(strconv.Itoa(i), func(t *testing.T) {
					forked, err := whole.At(i)
					require.NoError(t, err)
					r := runToEnd(t, forked)
					require.Greater(t, r.EventCount(), i, "%s", forked.Script)
					requirePrefix(t, events, r.Trace().Events, forked.Script)
					cursor.Seek(r.EventCount() - 1)
					d, differs := cursor.Doc().FirstDifference(r.Doc())
					require.False(t, differs, d.Text())
					if i%8 == 0 {
						again, err := whole.At(r.EventCount() - 1)
						require.NoError(t, err)
						require.Equal(t, r.EventCount(), runToEnd(t, again).EventCount(), "%s", again.Script)
					}
				})
			}
		})
	}
}

// requirePrefix checks that part is a prefix of whole. It ignores the violations of the last event,
// which "until idle" may add to. If time passes before the next event of whole, actions that emit no
// event may also have changed whether the last one is idle.
func requirePrefix(t *testing.T, whole, part []*trace.Event, script string) {
	t.Helper()
	require.LessOrEqual(t, len(part), len(whole))
	for n, e := range part {
		want := *whole[n]
		if n == len(part)-1 {
			want.Violations = e.Violations
			if n+1 < len(whole) && whole[n+1].TimeMS > e.TimeMS {
				want.Idle = e.Idle
			}
		}
		require.Equal(t, eventJSON(&want), eventJSON(e), "%s", script)
	}
}

func TestAppendEqualsFork(t *testing.T) {
	for _, in := range lessonRuns(t) {
		whole := runToEnd(t, withoutNever(in))
		for _, i := range []int{-1, whole.EventCount() / 3, whole.EventCount() / 2, whole.EventCount() - 1} {
			prefix, err := whole.At(i)
			require.NoError(t, err)
			appended := runToEnd(t, prefix)
			line := "broker crash 0"
			if !slices.Contains(appended.Suggestions(), scenario.Suggestion{Line: line, Legal: true}) {
				line = "client open late"
			}
			forked := forkAt(t, whole, i, line)
			executed := runToEnd(t, forked)
			require.NoError(t, appended.Append(strings.Replace(line, " ", "  ", 1)))
			require.Equal(t, string(executed.Trace().JSON()), string(appended.Trace().JSON()))
			require.Equal(t, forked, appended.Inputs())
		}
	}
}

func TestRejectedCommandLeavesRunUnchanged(t *testing.T) {
	in := scenario.Inputs{Name: "refused", Script: "broker start 0\nuntil idle\n"}
	r := runToEnd(t, in)
	before := string(r.Trace().JSON())
	require.EqualError(t, r.Append("broker start 0"),
		"refused:3: broker start 0: broker 0 is already running; stop or kill it first")
	require.Equal(t, before, string(r.Trace().JSON()))
	require.NoError(t, r.Append("broker kill 0"))
	require.Equal(t, in.Script+"broker kill 0\n", r.Inputs().Script)
}

func TestForkWithBadInput(t *testing.T) {
	r := runToEnd(t, scenario.Inputs{Name: "bad", Script: "broker start 0\nuntil idle\nexpect broker[0].state = 3\n"})
	for line, want := range map[string]string{
		"broker kil 2":       "did you mean broker kill?",
		"":                   "expected a command, such as broker kill 2",
		"# only a comment":   "expected a command, such as broker kill 2",
		"broker kill":        "expected a broker ID (such as 1); usage: broker kill N",
		"clock +1s untill x": "expected until",
	} {
		require.ErrorContains(t, r.Append(line), want)
	}
	_, err := r.At(100_000)
	require.ErrorContains(t, err, "no trace event 100000; the run has ")
	_, err = r.At(-2)
	require.ErrorContains(t, err, "no trace event -2; the run has ")
}

func TestFailedRunCanBeForkedButNotContinued(t *testing.T) {
	in := scenario.Inputs{
		Name:   "fails",
		Script: "broker start 0\nuntil idle\nexpect broker[0].state = 7\nbroker kill 0\n",
	}
	r := start(t, in, scenario.Options{})
	var failure *scenario.Failure
	require.ErrorAs(t, r.Finish(), &failure)
	require.ErrorAs(t, r.Append("broker kill 0"), &failure)
	forked := forkAt(t, r, r.EventCount()-1, "broker kill 0")
	require.Equal(t, "broker start 0\nuntil idle\nbroker kill 0\n", forked.Script)
	runToEnd(t, forked)

	never := "broker start 0\nnever controller[0].isActive = true\nuntil idle\n"
	r = start(t, scenario.Inputs{Name: "never", Script: never}, scenario.Options{})
	require.ErrorAs(t, r.Finish(), &failure)
	require.Equal(t, r.EventCount()-1, failure.Event.Index)
	before, err := r.At(failure.Event.Index - 1)
	require.NoError(t, err)
	require.Equal(t, "broker start 0\nnever controller[0].isActive = true\nuntil event.index >= "+
		strconv.Itoa(failure.Event.Index-1)+"\n",
		before.Script)
}

// Advancing the clock emits an event at each end of the interval. A branch from the first event
// starts before any time has passed.
func TestForkDuringClockAdvance(t *testing.T) {
	r := runScript(t, "cluster brokers=0 auto.leader.rebalance.enable=false\nbroker start 0\nuntil idle\n")
	before := r.EventCount()
	from := r.Simulation().Now()
	require.NoError(t, r.Append("clock +15m"))
	all := r.Trace().Events
	begun, passed := all[before], all[len(all)-1]
	require.IsType(t, events.AdvanceClock{}, begun.Data)
	require.Equal(t, from, begun.TimeMS)
	require.Equal(t, events.ClockAdvanced{MS: 900_000}, passed.Data)
	require.Equal(t, from+900_000, passed.TimeMS)
	require.Equal(t, []int{before}, passed.Causes)
	require.Equal(t, "admin", passed.Thread)

	fork := runToEnd(t, forkAt(t, r, before, "skew 0 +1m"))
	all = fork.Trace().Events
	require.Len(t, all, before+2, "the branch starts before the clock advances")
	require.IsType(t, events.SkewClock{}, all[before+1].Data)
	require.Equal(t, from, fork.Simulation().Now())
}
