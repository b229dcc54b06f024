// This file has helpers for running scripts in tests and inspecting their traces.

package scenario_test

import (
	"fmt"
	"reflect"
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
)

// lessonRuns returns the inputs of the lessons' runs. Unless the test run is exhaustive, it returns
// a sample, with an offset derived from the test's name so that tests cover different lessons.
func lessonRuns(t testing.TB) []scenario.Inputs {
	t.Helper()
	var out []scenario.Inputs
	for _, name := range load.LessonIDs() {
		l, err := load.BuiltInLesson(name)
		require.NoError(t, err)
		for _, r := range l.Runs {
			out = append(out, l.Inputs(r))
		}
	}
	stride := testsize.Pick(18, 6, 1)
	var sampled []scenario.Inputs
	for i := len(t.Name()) % stride; i < len(out); i += stride {
		sampled = append(sampled, out[i])
	}
	require.NotEmpty(t, sampled)
	return sampled
}

// withoutNever removes a script's "never" assertions, which need not hold in a branch. The site does
// the same when a reader leaves a lesson's script; see site/src/features/sandbox/detour.ts.
func withoutNever(in scenario.Inputs) scenario.Inputs {
	in.Script = regexp.MustCompile(`(?m)^never .*`).ReplaceAllString(in.Script, "")
	return in
}

// randomRun returns the inputs for the random script of a seed.
func randomRun(t testing.TB, seed uint64) scenario.Inputs {
	t.Helper()
	text, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
	require.NoError(t, err, "seed %d:\n%s", seed, text)
	return scenario.Inputs{Name: fmt.Sprintf("random %d", seed), Script: text, Seed: seed}
}

// start starts a recorded run. When the test ends, it closes the run and checks for leaked threads.
func start(t testing.TB, in scenario.Inputs, o scenario.Options) *scenario.Run {
	t.Helper()
	o.Store, o.Record = zkmem.New(zkmem.Options{}), true
	r, err := scenario.Start(in, o)
	require.NoError(t, err, in.Name)
	t.Cleanup(func() {
		require.NoError(t, r.Close())
		if w := r.Simulation(); w != nil {
			require.Zero(t, w.Threads(), "%s: leaked threads", in.Name)
		}
	})
	return r
}

// runToEnd starts a run and executes its whole script.
func runToEnd(t testing.TB, in scenario.Inputs) *scenario.Run {
	t.Helper()
	r := start(t, in, scenario.Options{})
	require.NoError(t, r.Finish(), "%s:\n%s", in.Name, in.Script)
	return r
}

func eventJSON(e *trace.Event) string { return string(e.AppendJSON(nil)) }

// runScript runs a script and compares the state document with a full dump at every tenth trace
// event and at each admin response.
func runScript(t *testing.T, script string) *scenario.Run {
	t.Helper()
	var r *scenario.Run
	r = start(t, scenario.Inputs{Name: t.Name(), Script: script},
		scenario.Options{OnEvent: func(e *trace.Event, doc *trace.Document) {
			if e.Index%10 == 0 || events.Is[events.AdminResponseReceived](e.Data) {
				requireMatchesDump(t, r, e, doc)
			}
		}})
	require.NoError(t, r.Finish())
	return r
}

// findEvents returns the trace events of type T.
func findEvents[T events.Event](r *scenario.Run) (out []*trace.Event) {
	for _, e := range r.Trace().Events {
		if events.Is[T](e.Data) {
			out = append(out, e)
		}
	}
	return out
}

func countEvents[T events.Event](r *scenario.Run) int { return len(findEvents[T](r)) }

// adminResults returns the results of the admin requests, in order, as "resource: ERROR".
func adminResults(r *scenario.Run) (out []string) {
	for _, e := range r.Trace().Events {
		if response, ok := e.Data.(events.AdminResponseReceived); ok {
			out = append(out, response.Resource+": "+response.Error)
		}
	}
	return out
}

// requireMatchesDump checks that doc, which was built from diffs, equals a full dump of the
// simulation.
func requireMatchesDump(t *testing.T, r *scenario.Run, e *trace.Event, doc *trace.Document) {
	var dump state.Changes
	r.Simulation().Dump(&dump)
	leaves := 0
	for _, change := range dump {
		if change.After == nil {
			continue
		}
		leaves++
		if got := doc.Get(change.Path...); !reflect.DeepEqual(change.After, got) {
			require.Fail(t, "document and dump differ", "after %s:\n%s", eventJSON(e),
				trace.Diff{Path: change.Path, Before: got, After: change.After}.Text())
		}
	}
	if leaves != doc.Leaves() {
		require.Fail(t, "document and dump differ", "after %s:\n%d leaves are dumped, the document has %d",
			eventJSON(e), leaves, doc.Leaves())
	}
}
