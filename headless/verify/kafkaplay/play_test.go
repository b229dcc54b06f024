package kafkaplay

import (
	"encoding/json"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/headless/testkit/testsize"
)

// These tests replay recordings of real Kafka, mostly altered ones, on the simulation. They check
// that each mismatch is reported at the right step and that a replay is deterministic.

func readRecording(t *testing.T, name string) *Recording {
	t.Helper()
	file := filepath.Join("testdata", name+".json.gz")
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	rec, err := Read(file, data)
	require.NoError(t, err)
	return rec
}

// failedSteps returns the 1-based numbers of the steps with mismatches.
func failedSteps(r Report) []int {
	out := []int{}
	for i, s := range r.Steps {
		if len(s.Failures) > 0 {
			out = append(out, i+1)
		}
	}
	return out
}

// TestAlteredRecordingFails changes one recorded value at a time and expects a failure at its path.
func TestAlteredRecordingFails(t *testing.T) {
	testsize.SkipIfQuick(t, "searches for schedules that do not exist")
	for _, c := range []struct {
		name  string
		alter func(s *Step)
		path  string
	}{
		{"result", func(s *Step) { s.Result = "error: X" }, "result"},
		{"controller", func(s *Step) { s.Controller = 2 }, "controller"},
		{"epoch", func(s *Step) { s.ControllerEpoch++ }, "controllerEpoch"},
		{"gauge", func(s *Step) { s.Metrics["OfflinePartitionsCount"]++ }, "metrics.OfflinePartitionsCount"},
		{"znode", func(s *Step) {
			s.Znodes.Set["/brokers/topics/t/partitions/0/state"]["version"] = 7
		}, "znodes.set /brokers/topics/t/partitions/0/state"},
		{"deleted", func(s *Step) { s.Znodes.Deleted = nil }, "znodes.deleted"},
		{"transition", func(s *Step) { s.Transitions = s.Transitions[1:] }, "transitions controller 1 t-1"},
		{"request", func(s *Step) { s.Requests[0]["epoch"] = 9 }, "requests 1→1 #1"},
		{"request missing", func(s *Step) { s.Requests = s.Requests[:len(s.Requests)-1] }, "requests 1→3 #4"},
		{"response", func(s *Step) {
			delete(s.Requests[2], "partitionResponses")
		}, "requests 1→1 #3 partitionResponses"},
		{"AlterIsr", func(s *Step) {
			s.ToController = []object{{
				"from":        3.0,
				"to":          1.0,
				"kind":        "AlterIsr",
				"brokerEpoch": "E3.1",
				"partitions":  []any{},
				"response":    "STALE_BROKER_EPOCH",
			}}
		}, "requests controller 3→1 #1"},
		{"event position", func(s *Step) { s.Zk[1], s.Zk[2] = s.Zk[2], s.Zk[1] }, "zk 1 main events"},
		{"ZooKeeper response", func(s *Step) { s.Zk[2]["err"] = "NONODE" }, "zk 1 main #1"},
		{"event", func(s *Step) { s.Zk = s.Zk[1:] }, "zk 1 main events"},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := readRecording(t, "05-leader-dies")
			rec.Steps = rec.Steps[:5] // ends with broker kill 2
			require.Equal(t, "broker kill 2", rec.Steps[4].Do)
			c.alter(&rec.Steps[4])
			report, err := Play(rec, Options{})
			require.NoError(t, err)
			require.Equal(t, []int{5}, failedSteps(report))
			var paths []string
			for _, f := range report.Steps[4].Failures {
				paths = append(paths, f.Path)
			}
			require.Contains(t, paths, c.path)
		})
	}
}

func TestOnlyOnePart(t *testing.T) {
	rec := readRecording(t, "05-leader-dies")
	rec.Steps = rec.Steps[:5]
	rec.Steps[4].Znodes.Deleted = nil
	report, err := Play(rec, Options{Only: []Part{Zk, Gauges}})
	require.NoError(t, err)
	require.Empty(t, failedSteps(report))
	report, err = Play(rec, Options{Only: []Part{Znodes}})
	require.NoError(t, err)
	require.Equal(t, []int{5}, failedSteps(report))
}

func TestUnknownCommandFails(t *testing.T) {
	rec := readRecording(t, "05-leader-dies")
	rec.Steps = rec.Steps[:5]
	rec.Steps[4].Do = "broker juggle 2"
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Equal(t, []int{5}, failedSteps(report))
	require.Contains(t, report.Steps[4].Failures[0].Got, "invalid command")
}

// TestUnsettledSteps checks that the effects of an unsettled command are compared with the next
// settled step.
func TestUnsettledSteps(t *testing.T) {
	rec := readRecording(t, "05-leader-dies")
	rec.Steps = rec.Steps[:5]
	no := false
	first := Step{Do: "zk set /brokers/topics/t/partitions/9 x", Result: "error: NONODE", Settle: &no}
	kill := rec.Steps[4]
	kill.Zk = append([]object{{
		"by":      "operator",
		"op":      "set",
		"path":    "/brokers/topics/t/partitions/9",
		"data":    "x",
		"version": -1,
		"err":     "NONODE",
	}}, kill.Zk...)
	rec.Steps = append(rec.Steps[:4:4], first, kill)
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Len(t, report.Steps, 6)
	require.Empty(t, failedSteps(report), "%v", report.Steps)
}

func TestReplayIsDeterministic(t *testing.T) {
	var texts []string
	for range 3 {
		report, err := Play(readRecording(t, "12-controlled-shutdown-controller"), Options{})
		require.NoError(t, err)
		text, err := json.Marshal(report)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	require.Equal(t, texts[0], texts[1])
	require.Equal(t, texts[0], texts[2])
}
