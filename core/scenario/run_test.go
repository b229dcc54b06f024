// This file tests that runs are deterministic and that their traces faithfully describe the
// simulation.

package scenario_test

import (
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/headless/testkit/testsize"
)

// randomSeeds returns the number of random scripts to test.
func randomSeeds() uint64 { return testsize.Pick[uint64](1, 2, 50) }

func lessonAndRandomRuns(t *testing.T) []scenario.Inputs {
	all := lessonRuns(t)
	for seed := range randomSeeds() {
		all = append(all, randomRun(t, seed))
	}
	return all
}

func TestTraceIsDeterministic(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, in := range lessonRuns(t) {
		first := string(runToEnd(t, in).Trace().JSON())
		for n := range 3 {
			runtime.GOMAXPROCS(1 + n%4)
			require.Equal(t, first, string(runToEnd(t, in).Trace().JSON()), "%s, time %d", in.Name, n)
		}
	}
}

// After every trace event, the state document must match a full dump of the simulation and a second
// execution. Undoing the diffs must restore each earlier hash.
func TestTraceIsConsistent(t *testing.T) {
	for _, in := range lessonAndRandomRuns(t) {
		t.Run(in.Name, func(t *testing.T) {
			t.Parallel()
			var r *scenario.Run
			r = start(t, in,
				scenario.Options{OnEvent: func(e *trace.Event, doc *trace.Document) {
					requireMatchesDump(t, r, e, doc)
				}})
			require.NoError(t, r.Finish(), in.Script)
			tr := r.Trace()
			require.NoError(t, tr.Verify())
			requireCauses(t, tr)
			cursor := trace.NewCursor(tr)
			again := start(t, in, scenario.Options{OnEvent: func(e *trace.Event, doc *trace.Document) {
				cursor.Seek(e.Index)
				d, differs := cursor.Doc().FirstDifference(doc)
				require.False(t, differs, "seek and execution differ at event %d: %s", e.Index, d.Text())
			}})
			require.NoError(t, again.Finish(), in.Script)
			require.Equal(t, string(tr.JSON()), string(again.Trace().JSON()), "traces differ")
			for cursor.Index() > 0 {
				cursor.Seek(cursor.Index() - 1)
				require.Equal(t, cursor.Event().Hash, cursor.Doc().Hash(), "back to event %d", cursor.Index())
			}
			cursor.Seek(-1)
			require.True(t, cursor.Doc().Equal(tr.Initial), "back to the start")
		})
	}
}

// requireCauses checks that script commands have no cause, that all other trace events have one,
// and that dequeuing a controller event is caused by enqueuing it.
func requireCauses(t *testing.T, tr *trace.Trace) {
	put := map[string]int{}
	for _, e := range tr.Events {
		event := strings.Split(e.Thread, ".")[0] + " " + e.IDs.Event
		if e.IsCommand() {
			require.Empty(t, e.Causes, eventJSON(e))
		} else if !hasInitialState(tr) {
			require.NotEmpty(t, e.Causes, eventJSON(e))
		}
		switch e.Data.(type) {
		case events.EventQueued:
			put[event] = e.Index
		case events.EventStarted, events.EventPreempted:
			if at, known := put[event]; known {
				require.Contains(t, e.Causes, at, eventJSON(e))
			}
		}
	}
}

// hasInitialState reports whether the trace starts from existing state, in which case some causes
// precede it.
func hasInitialState(tr *trace.Trace) bool { return len(tr.Initial.Names()) > 0 }

// dumpOf returns the state document of a run, which need not be recorded.
func dumpOf(r *scenario.Run) *trace.Document {
	var changes state.Changes
	r.Simulation().Dump(&changes)
	recorder := trace.NewRecorder()
	recorder.Begin(changes...)
	return recorder.Doc()
}

func TestRecordingDoesNotAffectState(t *testing.T) {
	for seed := range randomSeeds() {
		in := randomRun(t, seed)
		bare, err := scenario.Start(in, scenario.Options{})
		require.NoError(t, err)
		require.NoError(t, bare.Finish())
		want, got := dumpOf(runToEnd(t, in)), dumpOf(bare)
		d, differs := want.FirstDifference(got)
		require.False(t, differs, "%s: %s", in.Name, d.Text())
		require.NoError(t, bare.Close())
	}
}
