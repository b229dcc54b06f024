//go:build slow

package kafkaplay

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check when a comparison with recorded Kafka behavior counts as failed, inconclusive
// or skipped.

func TestExhaustedSearchIsInconclusive(t *testing.T) {
	report, err := Play(readRecording(t, racyRecording), Options{Budget: 1})
	require.NoError(t, err)
	require.Equal(t, []int{racyStep + 1}, failedSteps(report))
	require.Equal(t, []int{7, 0, 1}, []int{report.Passed(), report.Failed(), report.Inconclusive()})
}

// The step needs a search, and its epoch is wrong under every schedule. Some budget must be enough
// to find the schedule but not to finish the search, and then only the epoch is reported.
func TestInconclusiveStepShowsClosestMismatch(t *testing.T) {
	rec := readRecording(t, racyRecording)
	rec.Steps[racyStep].ControllerEpoch++
	for budget := 1000; ; budget *= 2 {
		report, err := Play(rec, Options{Budget: budget})
		require.NoError(t, err)
		step := report.Steps[racyStep]
		require.True(t, step.Inconclusive, "budget %d", budget)
		if len(step.Failures) == 1 && step.Failures[0].Path == "controllerEpoch" {
			return
		}
		require.Less(t, budget, DefaultBudget)
	}
}

func TestMismatchThatNeedsNoSearchFails(t *testing.T) {
	rec := readRecording(t, "extended/registration-unmapped-listener")
	rec.Steps[1].ControllerEpoch++
	report, err := Play(rec, Options{Budget: 1})
	require.NoError(t, err)
	require.Equal(t, []int{1, 0}, []int{report.Failed(), report.Inconclusive()})
}

func TestSkippedComparisonsAreCounted(t *testing.T) {
	request := func(kind, response string) *sentRequest {
		return &sentRequest{fields: object{"kind": kind}, response: object{"response": response}}
	}
	completed, pending := request("UpdateMetadata", "NONE"), request("LeaderAndIsr", noResponse)
	c := comparison{player: &player{scheduler: &scheduler{}}, step: &Step{Quiet: new(bool)}, skipped: map[Skip]int{}}
	c.all(nil)
	c.response("", completed, completed)
	c.response("", completed, pending)
	c.response("", pending, completed)
	c.response("", pending, pending)
	c.unreachableChannel("", []*sentRequest{completed, pending}, nil)
	c.withoutRejected([]*sentRequest{completed, request("AlterIsr", "NOT_CONTROLLER")})
	require.Equal(t, map[Skip]int{
		SkipBusyStep: 1, SkipModelResponse: 1, SkipKafkaResponse: 2, SkipDyingRequest: 2,
		SkipDyingResponse: 1, SkipRetry: 1,
	}, c.skipped)
}
