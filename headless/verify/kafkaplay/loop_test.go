//go:build slow

package kafkaplay

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check the verdicts for a recording in which real Kafka never left an election loop.

const (
	loopRecording = "divergent/election-loop"
	loopCause     = 4 // index of the step that requests the preferred leader election
	loopStep      = 5 // index of the step that deletes /controller
)

// playCountingAttempts also returns the number of schedules that the search tried.
func playCountingAttempts(t *testing.T, rec *Recording, options Options) (report Report, attempts int) {
	t.Helper()
	options.Progress = func(int, int) { attempts++ }
	report, err := Play(rec, options)
	require.NoError(t, err)
	return report, attempts
}

func TestElectionLoopIsInconclusiveWithoutSearch(t *testing.T) {
	report, attempts := playCountingAttempts(t, readRecording(t, loopRecording), Options{Budget: 1})
	require.Equal(t, []int{5, 0, 1}, []int{report.Passed(), report.Failed(), report.Inconclusive()})
	require.Empty(t, failedSteps(report))
	require.Contains(t, report.Steps[loopStep].Reason, "election loop")
	require.Zero(t, attempts)
}

func TestElectionLoopOnlyInKafkaFails(t *testing.T) {
	rec := readRecording(t, loopRecording)
	rec.Steps = slices.Delete(rec.Steps, loopCause, loopStep)
	report, err := Play(rec, Options{Budget: 1})
	require.NoError(t, err)
	failures := report.Steps[len(rec.Steps)-1].Failures
	require.Len(t, failures, 1)
	require.Equal(t, "elections", failures[0].Path)
}

// A cluster can also be busy for harmless reasons, which do not excuse a loop in the simulation.
func TestElectionLoopOnlyInSimulationFails(t *testing.T) {
	rec := readRecording(t, loopRecording)
	rec.Steps[loopStep].Zk = rec.Steps[loopStep].Zk[:1]
	report, err := Play(rec, Options{Budget: 1})
	require.NoError(t, err)
	require.Len(t, report.Steps[loopStep].Failures, 1)
	require.Equal(t, "elections", report.Steps[loopStep].Failures[0].Path)
}

func TestWrongResultInElectionLoopIsReported(t *testing.T) {
	rec := readRecording(t, loopRecording)
	rec.Steps[loopStep].Result = "error: NONODE"
	report, err := Play(rec, Options{Budget: 1})
	require.NoError(t, err)
	require.Len(t, report.Steps[loopStep].Failures, 1)
	require.Equal(t, "result", report.Steps[loopStep].Failures[0].Path)
}

// The controller epoch after a loop depends on the number of rounds, so no schedule can match it.
func TestMismatchAfterElectionLoopIsInconclusive(t *testing.T) {
	rec := readRecording(t, loopRecording)
	rec.Steps = append(rec.Steps,
		Step{Do: "zk delete /admin/preferred_replica_election", Result: "ok", Controller: 1, ControllerEpoch: 600})
	report, attempts := playCountingAttempts(t, rec, Options{Budget: 1})
	require.Equal(t, []int{5, 0, 2}, []int{report.Passed(), report.Failed(), report.Inconclusive()})
	require.Equal(t, []int{loopStep + 2}, failedSteps(report))
	require.Zero(t, attempts)
}
