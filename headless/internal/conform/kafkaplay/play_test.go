package kafkaplay

import (
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/site/fidelity"
)

func read(t *testing.T, name string) *Recording {
	t.Helper()
	file := filepath.Join("testdata", name+".json.gz")
	data, err := os.ReadFile(file)
	require.NoError(t, err)
	rec, err := Read(file, data)
	require.NoError(t, err)
	return rec
}

// failing are the steps of a report that failed, from 1.
func failing(r Report) []int {
	out := []int{}
	for i, s := range r.Steps {
		if len(s.Failures) > 0 {
			out = append(out, i+1)
		}
	}
	return out
}

// recordings are the names of all recordings with their numbers of steps.
var recordings = map[string]int{
	"01-start-racks":                    8,
	"02-topic-create-delete":            8,
	"03-add-partitions":                 8,
	"04-follower-dies":                  8,
	"05-leader-dies":                    7,
	"06-controller-dies":                6,
	"07-controller-is-leader":           9,
	"08-all-die-wrong-order":            11,
	"09-unclean-by-topic-config":        9,
	"10-unclean-live-topic":             10,
	"11-controlled-shutdown":            7,
	"12-controlled-shutdown-controller": 6,
	"13-controlled-shutdown-rf1":        9,
	"14-bounce":                         7,
	"15-session-expiry-broker":          7,
	"16-session-expiry-controller":      6,
	"17-controller-znode-deleted":       8,
	"18-zombie-expired":                 8,
	"19-zombie-alive":                   10,
	"20-elect-preferred-api":            11,
	"21-elect-preferred-znode":          8,
	"22-auto-rebalance":                 8,
	"23-reassign-full":                  8,
	"24-reassign-half":                  10,
	"25-reassign-cancel":                11,
	"26-reassign-target-dead":           13,
	"27-reassign-controller-dies":       11,
	"28-reassign-znode":                 10,
	"29-delete-dead-replica":            8,
	"30-delete-disabled":                6,
	"31-delete-while-reassigning":       11,
	"32-alter-isr":                      9,
	"33-isr-ibp26":                      10,
	"34-reassign-ibp26":                 8,
	"35-logdir-failure":                 11,
	"36-config-entities":                14,
	"37-config-coalesce":                8,
	"38-config-notices-by-hand":         13,
	"39-config-purge":                   10,
	"40-stale-ephemeral":                7,
	"41-listener-change":                6,
	"42-upgrade-ibp":                    9,
	"43-invalid-requests":               13,
	"44-elect-unclean-api":              10,
	"45-poisoned-batch":                 10,
	"46-born-reassigning":               5,
	"47-imbalance-drift":                9,
	"48-reassign-unknown-broker":        8,
	"49-lost-reply-state-create":        8,
	"50-lost-reply-registration":        5,
	"f01a-all-fail-wrong-order":         11,
	"f01b-leader-was-controller":        6,
	"f02-bounce":                        6,
	"f03-lost-reply":                    13,
	"f04-controller-deleted-while-busy": 9,
	"f05-expiry-with-queue":             7,
	"f06-delete-dead-replica":           8,
	"f07-topic-znode-removed":           12,
	"f09-auto-rebalance-threshold":      15,
	"f10-reassign-every-step":           7,
	"f11-reassign-znode-overwritten":    13,
	"f12-broker-without-replicas-dies":  9,
}

// TestRecordings: every step of every recording passes. Nothing differs, the known defects of 2.8.2
// included, even the gauge that drifts by a different amount in each run: the order of answers that
// is found gives the recorded one.
func TestRecordings(t *testing.T) {
	files, err := filepath.Glob("testdata/*.json.gz")
	require.NoError(t, err)
	require.Len(t, files, len(recordings))
	var rows []fidelity.Row
	for _, name := range kafka.SortedKeys(recordings) {
		t.Run(name, func(t *testing.T) {
			report, err := Play(read(t, name), Options{exact: true, order: unordered[name] == ""})
			require.NoError(t, err)
			require.Len(t, report.Steps, recordings[name])
			rows = append(rows, row(name, report))
			for _, s := range report.Steps {
				for _, f := range s.Failures {
					t.Error(f)
				}
			}
		})
	}
	checkPublished(t, "kafka-basic", rows, len(files))
}

// TestDamagedRecording changes one value at a time in what was recorded; each change must be found
// where it was made.
func TestDamagedRecording(t *testing.T) {
	for _, c := range []struct {
		name string
		hurt func(s *Step)
		path string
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
		{"answer", func(s *Step) { delete(s.Requests[2], "partitionResponses") }, "requests 1→1 #3 partitionResponses"},
		{"proposal", func(s *Step) {
			s.ToController = []object{{
				"from":        3.0,
				"to":          1.0,
				"kind":        "AlterIsr",
				"brokerEpoch": "E3.1",
				"partitions":  []any{},
				"response":    "STALE_BROKER_EPOCH",
			}}
		}, "requests controller 3→1 #1"},
		{"place of an event", func(s *Step) { s.Zk[1], s.Zk[2] = s.Zk[2], s.Zk[1] }, "zk 1 main events"},
		{"conversation", func(s *Step) { s.Zk[2]["err"] = "NONODE" }, "zk 1 main #1"},
		{"event", func(s *Step) { s.Zk = s.Zk[1:] }, "zk 1 main events"},
	} {
		t.Run(c.name, func(t *testing.T) {
			rec := read(t, "05-leader-dies")
			rec.Steps = rec.Steps[:5] // ends with broker kill 2
			require.Equal(t, "broker kill 2", rec.Steps[4].Do)
			c.hurt(&rec.Steps[4])
			report, err := Play(rec, Options{})
			require.NoError(t, err)
			require.Equal(t, []int{5}, failing(report))
			var paths []string
			for _, f := range report.Steps[4].Failures {
				paths = append(paths, f.Path)
			}
			require.Contains(t, paths, c.path)
		})
	}
}

func TestOnlyOnePart(t *testing.T) {
	rec := read(t, "05-leader-dies")
	rec.Steps = rec.Steps[:5]
	rec.Steps[4].Znodes.Deleted = nil
	report, err := Play(rec, Options{Only: []Part{Zk, Gauges}})
	require.NoError(t, err)
	require.Empty(t, failing(report))
	report, err = Play(rec, Options{Only: []Part{Znodes}})
	require.NoError(t, err)
	require.Equal(t, []int{5}, failing(report))
}

func TestUnknownLineFailsByName(t *testing.T) {
	rec := read(t, "05-leader-dies")
	rec.Steps = rec.Steps[:5]
	rec.Steps[4].Do = "broker juggle 2"
	report, err := Play(rec, Options{})
	require.NoError(t, err)
	require.Equal(t, []int{5}, failing(report))
	require.Contains(t, report.Steps[4].Failures[0].Got, "this line is not understood")
}

// An unsettled line belongs to the next settled one, where everything is compared.
func TestUnsettledSteps(t *testing.T) {
	rec := read(t, "05-leader-dies")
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
	require.Empty(t, failing(report), "%v", report.Steps)
}

func TestReadRefuses(t *testing.T) {
	for name, c := range map[string]struct{ text, want string }{
		"no json": {"steps: 1", "it is not JSON"},
		"other": {`{"format":"zkcases/1"}`,
			`its format is "zkcases/1"; only controllerscope-golden/1 can be read`},
		"wrong type": {`{"format":"controllerscope-golden/1","steps":7}`,
			"is a damaged recording: field steps: a list is wanted"},
		"in a step": {`{"format":"controllerscope-golden/1","steps":[{"do":"start 1"},{"controller":"x"}]}`,
			"f.json is a damaged recording: step 2: field controller: got string, want integer"},
		"brokers": {`{"format":"controllerscope-golden/1","cluster":{"brokers":{"id":1}}}`,
			"f.json is a damaged recording: field cluster.brokers: got object, want array"},
		"format": {`{"format":1}`, `its format is ""`},
		"cut": {`{"format":"controllerscope-golden/1","steps":[`,
			"it is not JSON (unexpected end of JSON input)"},
		"name": {`{"format":"controllerscope-golden/1","name":[]}`,
			"f.json is a damaged recording: field name: got array, want string"},
		"no brokers": {`{"format":"controllerscope-golden/1"}`, "needs at least one broker"},
		"no steps": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1}]},"steps":[]}`,
			"steps is empty; a recording without steps proves nothing"},
		"gzip": {"\x1f\x8bxx", "it is compressed with gzip and damaged: "},
		"clock": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1,"clock":"soon"}]}}`,
			`f.json: broker 1: clock "soon" is not a duration like +20m`},
		"logDirs": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1,"logDirs":2000000000}]}}`,
			"f.json: broker 1: logDirs is 2000000000; a broker has 1 to 100, 0 stands for one"},
		"start": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1}],"start":[2]}}`,
			"f.json: cluster.start names 2, which is not among cluster.brokers"},
		"two lines": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1}]},"steps":[{"do":"start 1\nstart 2"}]}`, `step 1 has several lines (do): "start 1\nstart 2"; a step is one`},
		"no line": {`{"format":"controllerscope-golden/1","cluster":{"brokers":[{"id":1}]},"steps":[{}]}`,
			"step 1 has no line"},
	} {
		t.Run(name, func(t *testing.T) {
			_, err := Read("f.json", []byte(c.text))
			require.ErrorContains(t, err, c.want)
			require.False(t, strings.Contains(err.Error(), "\n"))
		})
	}
}

// The same recording gives the same report each time.
func TestSameReport(t *testing.T) {
	var texts []string
	for range 3 {
		report, err := Play(read(t, "12-controlled-shutdown-controller"), Options{})
		require.NoError(t, err)
		text, err := json.Marshal(report)
		require.NoError(t, err)
		texts = append(texts, string(text))
	}
	require.Equal(t, texts[0], texts[1])
	require.Equal(t, texts[0], texts[2])
}
