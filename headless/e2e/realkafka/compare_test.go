//go:build slow

package realkafka

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/headless/verify/kafkaplay"
)

// This file checks a recording of real Kafka running on the ZooKeeper emulator, by comparing it
// with one made on real ZooKeeper and by replaying it on the simulation.

// differences compares two recordings of one scenario, ignoring the races listed in
// headless/verify/recorder/FORMAT.md. ZooKeeper traffic is left to replayFailures, because its
// batching depends on machine load.
func differences(want, got *kafkaplay.Recording) (out []string) {
	if len(want.Steps) != len(got.Steps) {
		return []string{fmt.Sprintf("want %d steps, got %d", len(want.Steps), len(got.Steps))}
	}
	for i := range want.Steps {
		a, b := summarize(&want.Steps[i]), summarize(&got.Steps[i])
		if gauge := "UnderReplicatedPartitions"; a[gauge] == "" { // older recordings lack it
			delete(b, gauge)
		}
		for _, k := range slices.Sorted(maps.Keys(a)) {
			if _, ok := b[k]; !ok {
				b[k] = "none"
			}
		}
		for _, k := range slices.Sorted(maps.Keys(b)) {
			if _, ok := a[k]; !ok {
				a[k] = "none"
			}
			if a[k] != b[k] {
				out = append(out, fmt.Sprintf("step %d (%s), %s:\n  want %s\n  got  %s", i+1,
					want.Steps[i].Do, k, a[k], b[k]))
			}
		}
	}
	return out
}

// summarize returns the timing-independent properties of a step by name, in canonical form.
func summarize(s *kafkaplay.Step) map[string]string {
	out := map[string]string{
		"result": s.Result, "controller": fmt.Sprintf("%d in epoch %d", s.Controller, s.ControllerEpoch),
		"deleted znodes": canonical(s.Znodes.Deleted),
	}
	for name, value := range s.Metrics {
		out[name] = fmt.Sprint(value)
	}
	for path, n := range s.Znodes.Set {
		out["znode "+path] = canonical(n)
	}
	for _, t := range s.Transitions {
		k := fmt.Sprintf("transitions of %s %s-%d %d at controller %d", t.Kind, t.Topic, t.Partition,
			t.Broker, t.Controller)
		out[k] += fmt.Sprintf(" %s→%s", t.From, t.To)
		if t.Failed {
			out[k] += " failed"
		}
	}
	if !hasAlterIsr(s) {
		for _, r := range s.Requests {
			if !mayBeUnreachable(s, fmt.Sprint(r["to"])) {
				k := fmt.Sprintf("requests from %v to %v", r["from"], r["to"])
				sent := maps.Clone(r)
				for _, key := range []string{"response", "partitionResponses", "from", "to"} {
					delete(sent, key)
				}
				out[k] += "\n    " + canonical(sent)
			}
		}
	}
	return out
}

// hasAlterIsr reports whether a step has an AlterIsr request. The controller's requests then depend
// on a race between fetcher threads, and only the resulting znodes are comparable.
func hasAlterIsr(s *kafkaplay.Step) bool {
	for _, r := range s.ToController {
		if r["kind"] == "AlterIsr" {
			return true
		}
	}
	return false
}

// mayBeUnreachable reports whether a broker lost its registration in a step or was the target of
// its command. Requests to it may then be dropped or retried.
func mayBeUnreachable(s *kafkaplay.Step, id string) bool {
	path := "/brokers/ids/" + id
	return slices.Contains(s.Znodes.Deleted, path) || s.Znodes.Set[path]["recreated"] == true ||
		strings.HasSuffix(s.Do, " "+id)
}

// canonical returns v as JSON, sorting the lists whose order is not significant.
func canonical(v any) string {
	raw, _ := json.Marshal(v)
	var plain any
	_ = json.Unmarshal(raw, &plain)
	raw, _ = json.Marshal(sorted("", plain))
	return string(raw)
}

func sorted(key string, v any) any {
	switch v := v.(type) {
	case map[string]any:
		for k, x := range v {
			v[k] = sorted(k, x)
		}
	case []any:
		for i, x := range v {
			v[i] = sorted("", x)
		}
		if slices.Contains([]string{"isr", "partitions", "liveBrokers", "liveLeaders"}, key) {
			slices.SortFunc(v, func(a, b any) int { return strings.Compare(fmt.Sprint(a), fmt.Sprint(b)) })
		}
	}
	return v
}

// replayFailures replays a recording on the simulation and returns the mismatches.
func replayFailures(t *testing.T, r *kafkaplay.Recording) (out []string) {
	report, err := kafkaplay.Play(r, kafkaplay.Options{})
	require.NoError(t, err)
	for _, s := range report.Steps {
		for _, f := range s.Failures {
			out = append(out, f.String())
		}
	}
	return out
}

// TestDifferences checks that differences ignores timing-dependent changes and reports all others.
func TestDifferences(t *testing.T) {
	const recording = `{"format":"controllerscope-golden/1","name":"r",
		"cluster":{"brokers":[{"id":1},{"id":2}]},"steps":[{"do":"d","result":"ok",
		"controller":1,"controllerEpoch":3,"metrics":{"GlobalTopicCount":1},
		"transitions":[{"kind":"partition","controller":1,"topic":"t","partition":0,"from":"NonExistent","to":"New"}],
		"requests":[{"from":1,"to":2,"kind":"UpdateMetadata","epoch":3,
			"liveBrokers":[{"id":1},{"id":2}],"response":"NONE"}],
		"znodes":{"set":{"/s":{"data":{"isr":[1,2],"leader":1},"version":0}},"deleted":["/x"]}}]}`
	read := func(text string) *kafkaplay.Recording {
		r, err := kafkaplay.Read("r", []byte(text))
		require.NoError(t, err)
		return r
	}
	for from, to := range map[string]string{
		`"isr":[1,2]`:                    `"isr":[2,1]`,
		`[{"id":1},{"id":2}],"response"`: `[{"id":2},{"id":1}],"response"`,
		`"response":"NONE"`:              `"response":"none"`,
	} {
		assert.Empty(t, differences(read(recording), read(strings.Replace(recording, from, to, 1))), from)
	}
	for from, to := range map[string]string{
		`"ok"`:        `"error: NONE"`,
		`Epoch":3`:    `Epoch":4`,
		`Count":1`:    `Count":2`,
		`"New"`:       `"Online"`,
		`"leader":1`:  `"leader":2`,
		`"/x"`:        ``,
		`"version":0`: `"version":1`,
		`"epoch":3`:   `"epoch":4`,
		`"/s"`:        `"/r"`,
	} {
		assert.NotEmpty(t, differences(read(recording), read(strings.Replace(recording, from, to, 1))), from)
	}
	assert.Equal(t, []string{"step 1 (d), GlobalTopicCount:\n  want 1\n  got  2"},
		differences(read(recording), read(strings.Replace(recording, `Count":1`, `Count":2`, 1))))
}
