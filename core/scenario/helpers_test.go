// This file has helpers for running scripts in tests and inspecting their traces.

package scenario_test

import (
	"fmt"
	"os"
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
	"controllerscope/lessons"
)

// lessonRuns returns the inputs of the lessons' runs. Unless exhaustive is set, it returns about
// one in six, with an offset derived from the test's name so that tests cover different lessons.
func lessonRuns(t testing.TB) []scenario.Inputs {
	t.Helper()
	var out []scenario.Inputs
	for _, name := range lessons.Names() {
		l, err := lessons.Embedded(name)
		require.NoError(t, err)
		for _, r := range l.Runs {
			out = append(out, l.Inputs(r))
		}
	}
	if exhaustive {
		return out
	}
	const stride = 6
	var sampled []scenario.Inputs
	for i := len(t.Name()) % stride; i < len(out); i += stride {
		sampled = append(sampled, out[i])
	}
	require.NotEmpty(t, sampled)
	return sampled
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

// exhaustive is true under "make test-all". Otherwise the long runs are sampled.
var exhaustive = os.Getenv("CONTROLLERSCOPE_TEST_ALL") != ""

// runScript runs a script and compares the state document with a full dump at every tenth trace
// event and at each admin response.
func runScript(t *testing.T, script string) *scenario.Run {
	t.Helper()
	var r *scenario.Run
	r = start(t, scenario.Inputs{Name: t.Name(), Script: script},
		scenario.Options{OnEvent: func(e *trace.Event, doc *trace.Document) {
			if e.Index%10 == 0 || e.Msg == "admin.answer" {
				requireMatchesDump(t, r, e, doc)
			}
		}})
	require.NoError(t, r.Finish())
	return r
}

// findEvents returns the trace events with the given message ID.
func findEvents(r *scenario.Run, key string) (out []*trace.Event) {
	for _, e := range r.Trace().Events {
		if e.Msg == key {
			out = append(out, e)
		}
	}
	return out
}

// adminResults returns the results of the admin requests, in order, as "entity: ERROR".
func adminResults(r *scenario.Run) (out []string) {
	for _, e := range r.Trace().Events {
		if e.Msg == "admin.answer" {
			out = append(out, e.Arg("entity").(string)+": "+e.Arg("result").(string))
		}
	}
	return out
}

// dumpChecker compares each dumped value with a state document.
type dumpChecker struct {
	doc      *trace.Document
	leaves   int
	mismatch string // the first mismatch
}

func (a *dumpChecker) Set(after any, path ...string) {
	if after == nil {
		return
	}
	a.leaves++
	got := a.doc.Get(path...)
	same := false
	switch after.(type) {
	case []any, env.Record:
		same = reflect.DeepEqual(after, got)
	default:
		same = after == got
	}
	if !same && a.mismatch == "" {
		a.mismatch = trace.Diff{Path: slices.Clone(path), Before: got, After: after}.Text()
	}
}

// requireMatchesDump checks that doc, which was built from diffs, equals a full dump of the
// simulation.
func requireMatchesDump(t *testing.T, r *scenario.Run, e *trace.Event, doc *trace.Document) {
	full := &dumpChecker{doc: doc}
	r.Simulation().Dump(full)
	if full.mismatch == "" && full.leaves != doc.Leaves() {
		full.mismatch = fmt.Sprintf("%d leaves are dumped, the document has %d", full.leaves, doc.Leaves())
	}
	if full.mismatch != "" {
		require.Fail(t, "document and dump differ", "after event %d %s %s %s %v:\n%s", e.Index, e.ID,
			e.Kind, e.Msg, e.Args, full.mismatch)
	}
}

func countEvents(r *scenario.Run, messageID string) int { return len(findEvents(r, messageID)) }
