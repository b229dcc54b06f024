// This file replays the Kafka incidents in testdata and checks each step's znode writes, requests,
// state changes, metrics and responses. Order is checked only where it is observable: among writes
// to one znode, and among requests to one broker.

package cases

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/goccy/go-yaml"
	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/sim"
)

// incident holds the executable parts of a file in testdata. Its other keys are documentation.
type incident struct {
	Setup string `yaml:"setup"`
	Steps []struct {
		Do     string         `yaml:"do"`
		Script string         `yaml:"script"`
		Expect map[string]any `yaml:"expect"`
	} `yaml:"steps"`
	Final map[string]any `yaml:"final"`
}

// replayIncident runs testdata/<id>.yaml and checks its expectations, tolerating the given
// violations.
func replayIncident(t *testing.T, id string, allowedViolations ...string) *incidentRun {
	spec := readIncident(t, id)
	r := &incidentRun{testCluster: startScript(t, spec.Setup)}
	r.allowedViolations = allowedViolations
	r.seen = len(r.Trace().Events)
	r.states = r.cachedStates()
	for i, step := range spec.Steps {
		r.label = fmt.Sprintf("%s, step %d: %s", id, i+1, step.Do)
		r.runStep(step.Script)
		r.checkStep(step.Expect)
	}
	r.label = id + ", at the end"
	r.checkFinal(spec.Final)
	return r
}

func readIncident(t *testing.T, id string) (spec incident) {
	data, err := testdata.ReadFile("testdata/" + id + ".yaml")
	require.NoError(t, err)
	require.NoError(t, yaml.UnmarshalWithOptions(data, &spec, yaml.UseOrderedMap()), id)
	return spec
}

type incidentRun struct {
	*testCluster
	label  string            // the current step, for failure messages
	seen   int               // number of trace events already checked
	states map[string]string // cachedStates after the previous step
	calls  []*call           // every request so far
}

// call is a request that an incident has sent.
type call struct {
	outcome *sim.Outcome
}

// runStep executes script lines. After each Kafka request it runs until idle and keeps the outcome.
// The prefix "ask N" sends the request to broker N instead of its usual destination.
func (r *incidentRun) runStep(text string) {
	r.Helper()
	for _, line := range strings.Split(strings.TrimSpace(text), "\n") {
		line = strings.TrimSpace(line)
		to := kafka.NoBroker
		if rest, ok := strings.CutPrefix(line, "ask "); ok {
			id, rest, _ := strings.Cut(rest, " ")
			n, err := strconv.Atoi(id)
			require.NoError(r, err)
			to, line = kafka.BrokerID(n), rest
		}
		parsed, err := scenario.ParseLine(r.Name(), 1, line)
		require.NoError(r, err)
		built, ok, err := scenario.BuildRequest(r.Simulation(), parsed)
		require.NoError(r, err, line)
		if !ok {
			r.run(line)
			continue
		}
		if to == kafka.NoBroker {
			to = built.To
		}
		a := &call{}
		if to == kafka.NoBroker {
			a.outcome = r.Simulation().SendToController(built.Request, built.Entity)
		} else {
			a.outcome = r.Simulation().SendToBroker(to, built.Request, built.Entity)
		}
		r.calls = append(r.calls, a)
		r.run("until idle")
	}
}

// checkStep checks the effects of the latest step.
func (r *incidentRun) checkStep(expect map[string]any) {
	r.Helper()
	events := r.Trace().Events[r.seen:]
	now := r.cachedStates()
	for key, want := range expect {
		switch key {
		case "note":
		case "znode_writes":
			require.Equal(r, groupBy(asStrings(want), writtenPath),
				groupBy(formatWrites(events, r.Trace(), r.seen), writtenPath), r.label)
		case "requests":
			require.Equal(r, groupBy(expandRecipients(r, asStrings(want)), recipient),
				groupBy(formatRequests(events), recipient), r.label)
		case "state_changes":
			require.Equal(r, asStringMap(want), changes(r.states, now), r.label)
		case "metrics":
			for name, value := range asStringMap(want) {
				require.Equal(r, value, fmt.Sprint(r.Doc().Get(state.Metric(r.controller(), name).Path...)),
					"%s: %s", r.label, name)
			}
		case "reply":
			if strings.Contains(want.(string), "dropped silently") {
				continue // describes several responses, which the calling test checks
			}
			require.NotEmpty(r, r.calls, r.label)
			require.Equal(r, want, r.calls[len(r.calls)-1].formatResponse(), r.label)
		default:
			r.checkPartition(key, want)
		}
	}
	r.seen, r.states = r.seen+len(events), now
}

// controller returns the broker ID in /controller.
func (r *incidentRun) controller() string {
	data, _ := r.znode(zkdata.ControllerPath)
	id, _, err := zkdata.DecodeController([]byte(data))
	require.NoError(r, err)
	return id.String()
}

// cachedStates returns the state of each partition ("t-0") and replica ("t-0 on 2") in the active
// controller's cache.
func (r *incidentRun) cachedStates() map[string]string {
	states := map[string]string{}
	cache := state.Context(r.controller())
	for _, tp := range cache.PartitionStates().Names(r.Doc()) {
		states[tp] = cache.PartitionState(tp).Get(r.Doc()).String()
	}
	for _, replica := range cache.ReplicaStates().Names(r.Doc()) {
		tp, broker := kafka.SplitReplica(replica)
		states[tp+" on "+broker] = cache.ReplicaState(replica).Get(r.Doc()).String()
	}
	return states
}

func changes(before, after map[string]string) map[string]string {
	states := map[string]string{}
	for k, v := range after {
		if before[k] != v {
			states[k] = v
		}
	}
	for k := range before {
		if _, still := after[k]; !still {
			states[k] = "NonExistentReplica (forgotten)"
		}
	}
	return states
}

// checkPartition checks a partition's state znode.
func (r *incidentRun) checkPartition(tp string, want any) {
	r.Helper()
	w := asStringMap(want)
	r.requireState(tp, fmt.Sprintf("leader=%s leader_epoch=%s isr=%s controller_epoch=%s version=%s",
		w["leader"], w["leader_epoch"],
		w["isr"], w["controller_epoch"], w["version"]))
}

// checkFinal checks the state of ZooKeeper after the last step.
func (r *incidentRun) checkFinal(want map[string]any) {
	r.Helper()
	for key, value := range want {
		switch {
		case key == "controller":
			require.Equal(r, fmt.Sprint(value), r.controller(), r.label)
		case key == "controller_epoch":
			data, _ := r.znode(zkdata.ControllerEpochPath)
			require.Equal(r, fmt.Sprint(value), data, r.label)
		case value == "absent":
			require.False(r, state.Znodes.Has(r.Doc(), key), "%s: %s", r.label, key)
		case strings.HasPrefix(key, "/"):
			require.Equal(r, value, fmt.Sprintf("%s (version %d)",
				formatZnode(key, state.Znode(key).Data().Get(r.Doc())),
				r.Doc().Get(state.Znode(key).Version().Path...)), r.label)
		default:
			r.checkPartition(key, value)
		}
	}
}
