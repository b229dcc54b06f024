package api

import (
	"encoding/json"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
)

// These tests cover simulating scripts through the site's API, and continuing a simulation
// differently from an earlier event.

func TestBranchesMatchFreshRuns(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	middle := len(tr.Events) / 2
	first := call(t, a, "act", actRequest{Base: middle, Command: "broker kill 1"})
	require.Equal(t, traceOf(t, first.Inputs), string(a.current.Trace().JSON()))
	branch := a.current.Trace()
	require.Len(t, branch.Events, first.EventCount)
	require.Equal(t, events.KillBroker{Broker: 1}, branch.Events[first.From].Data)

	// continues the open run
	resumed := call(t, a, "act", actRequest{Base: len(branch.Events) - 1, Command: "until idle"})
	require.Equal(t, traceOf(t, resumed.Inputs), string(a.current.Trace().JSON()))
	require.Equal(t, first.Inputs.Script+"until idle\n", resumed.Inputs.Script)

	back := call(t, a, "act", actRequest{Base: 3, Command: "zk delete /controller"})
	require.Equal(t, traceOf(t, back.Inputs), string(a.current.Trace().JSON()))
	again := call(t, a, "load", scriptRequest(sampleScript))
	require.Equal(t, string(tr.JSON()), string(again.Trace))
}

func TestTraceOmitsKnownEvents(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	base := len(tr.Events) / 2
	tail := call(t, a, "act", actRequest{Base: base, Command: "broker kill 1"})
	require.Empty(t, tail.Trace)
	require.Contains(t, call(t, a, "trace", traceRequest{After: tail.EventCount}).Error, "no trace event")
	head, rest, found := strings.Cut(a.Call("trace", encode(traceRequest{After: base})), `"events":[`)
	require.True(t, found)
	require.Contains(t, head, `"initial":[],`)
	full := traceOf(t, tail.Inputs)
	lastKnown := string(tr.Events[base].AppendJSON(nil)) // the last event that the client has
	require.True(t, strings.HasSuffix(full, lastKnown+","+rest), "the tail must match the end of the full trace")
	require.Contains(t, rest, `{"index":`+strconv.Itoa(tail.From)+`,`)

	back := call(t, a, "load", map[string]any{"setup": setup, "script": sampleScript, "seed": 1, "omitTrace": true})
	require.Empty(t, back.Trace)
	require.Len(t, tr.Events, back.EventCount)
	require.Equal(t, scenario.Inputs{Setup: setup, Script: sampleScript, Seed: 1}, back.Inputs)
}

func TestScriptFailureStillReturnsTrace(t *testing.T) {
	a, _ := loadScript(t, sampleScript)
	r := call(t, a, "load", scriptRequest("broker kill 0\nexpect broker[0].up = true\n"))
	require.Empty(t, r.Error)
	require.Contains(t, r.Failure, "script:2: expect broker[0].up = true: expression is false")
	require.Contains(t, string(r.Trace), events.Name(events.KillBroker{}))
	branch := call(t, a, "act", actRequest{Base: 0, Command: "broker start 0"})
	require.Empty(t, branch.Error+branch.Failure)
}

func TestCommandAfterAFailureIsReportedAsSkipped(t *testing.T) {
	for script, want := range map[string]bool{
		"never broker[0].up = false\nbroker kill 0\nuntil idle\n": true,
		"broker kill 0\nexpect broker[0].up = true\n":             false, // it has no events, so it is left out
	} {
		a := New()
		failed := call(t, a, "load", scriptRequest(script))
		require.NotEmpty(t, failed.Failure)
		response, err := a.act(actRequest{Base: failed.EventCount - 1, Command: "broker kill 1"})
		require.NoError(t, err)
		require.Equal(t, want, response.(actResponse).Skipped, script)
		require.Equal(t, want, response.(actResponse).EventCount == failed.EventCount, script)
	}
}

func TestLoadStartsFromZooKeeperDump(t *testing.T) {
	tree := zktree.Tree{zktree.Node("/brokers", nil, zk.Stat{Cversion: 1, NumChildren: 1}),
		zktree.Node("/brokers/topics", nil, zk.Stat{Cversion: 1, NumChildren: 1}),
		zktree.Node("/brokers/topics/orders",
			[]byte(`{"version":2,"partitions":{"0":[1,0]},"adding_replicas":{},"removing_replicas":{}}`),
			zk.Stat{})}.String()
	request, err := json.Marshal(map[string]any{"tree": tree, "script": "broker start 0\nuntil idle\n", "seed": 1})
	require.NoError(t, err)
	a := New()
	var r anyResponse
	unmarshal(t, a.Call("load", string(request)), &r)
	require.Empty(t, r.Error)
	require.True(t, state.Context("0").AllTopic("orders").Get(a.current.Doc()))
	require.Contains(t, a.Call("load", `{"tree":"nonsense","seed":1}`), "tree is not a dump")
}
