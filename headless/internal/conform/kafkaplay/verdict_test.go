package kafkaplay

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check when a comparison with recorded Kafka behavior counts as failed, inconclusive
// or skipped, and that a replay interprets commands and ports like the recorder.

func TestExhaustedSearchIsInconclusive(t *testing.T) {
	report, err := Play(readRecording(t, "37-config-coalesce"), Options{Budget: 1})
	require.NoError(t, err)
	require.Equal(t, []int{7}, failedSteps(report))
	require.Equal(t, []int{7, 0, 1}, []int{report.Passed(), report.Failed(), report.Inconclusive()})
}

// Step 7 needs a search, and its epoch is wrong under every schedule. Some budget must be enough to
// find the schedule but not to finish the search, and then only the epoch is reported.
func TestInconclusiveStepShowsClosestMismatch(t *testing.T) {
	rec := readRecording(t, "37-config-coalesce")
	rec.Steps[6].ControllerEpoch++
	for budget := 1000; ; budget *= 2 {
		report, err := Play(rec, Options{Budget: budget})
		require.NoError(t, err)
		step := report.Steps[6]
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

func TestEachCommandAccountsForOneAlterIsr(t *testing.T) {
	var sent object
	require.NoError(t, json.Unmarshal([]byte(`{"kind":"AlterIsr","from":2,"to":1,"brokerEpoch":"E2.2",
		"partitions":[{"topic":"t","partition":0,"leaderEpoch":3,"zkVersion":4,"newIsr":[2]}]}`), &sent))
	for line, want := range map[string]map[int]bool{
		"alterisr 1 2 t-0 3 4 [2]":      {0: true},
		"alterisr 1 2 t-0 3 4 [2] E2.2": {0: true},
		"alterisr 1 2 t-0 3 4 [2] E2.1": {},
		"alterisr 1 2 t-0 9 4 [2]":      {},
	} {
		group := []Step{{Do: line}, {Do: "wait 1s"}, {Do: "wait 1s", ToController: []object{sent, sent}}}
		require.Equal(t, want, scriptedRequests(group), line)
	}
}

func TestPortsAreNormalizedLikeTheRecorder(t *testing.T) {
	for data, want := range map[string]string{
		`{"host":null,"jmx_port":-1,"port":-1}`: `{"host":null,"jmx_port":-1,"port":"-1"}`,
		`{"host":"other","port":9092}`:          `{"host":"other","port":"9092"}`,
		`{"host":"broker5","port":9092}`:        `{"host":"127.0.0.1","port":"P5"}`,
		`{"host":"broker5","port":9292}`:        `{"host":"127.0.0.1","port":"X5"}`,
	} {
		require.Equal(t, want, canonical(newNormalizer().data("/brokers/ids/5", []byte(data))))
	}
}

func TestAdminRequestsFollowTheControllerZnode(t *testing.T) {
	p, err := newPlayer(readRecording(t, "extended/named-controller-asked"), Options{})
	require.NoError(t, err)
	defer p.simulation.Close()
	require.EqualError(t, p.runCommand("topic delete logs"), "no controller")
	for step := range 3 {
		_, err := p.playGroup(step, step)
		require.NoError(t, err)
	}
	require.NoError(t, p.runCommand(`zk set /controller {"version":1,"brokerid":9,"timestamp":"7"}`))
	for _, line := range []string{"topic create a [5]", "topic delete logs", "request shutdown 6"} {
		require.EqualError(t, p.runCommand(line), "client: dial tcp 127.0.0.1", line)
	}
}
