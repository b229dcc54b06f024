package api

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// These tests cover the API through which the site lists what can happen next in a simulation and
// derives values from the cluster's state.

// TestActContinuesReplayedRun checks that act can continue the run that "actions" replayed.
func TestActContinuesReplayedRun(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	at := len(tr.Events) / 3
	c := call(t, a, "actions", actionsRequest{At: at})
	require.NotEmpty(t, c.PendingActions)
	require.Equal(t, "deliver "+c.PendingActions[0].ID, c.PendingActions[0].Line)
	require.Contains(t, c.Menu.Operations, scenario.Operation{Name: "crash", Broker: "0", Script: "broker crash 0"})
	refused := call(t, a, "act", actRequest{Base: at, Command: "broker start 0"})
	require.Contains(t, refused.Error, "broker 0 is already running")
	act := call(t, a, "act", actRequest{Base: at, Command: c.PendingActions[0].Line})
	require.Equal(t, traceOf(t, act.Inputs), string(a.current.Trace().JSON()))
}

func TestRandomFaultIsExecutable(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	last := len(tr.Events) - 1
	for _, level := range []string{"light", "heavy"} {
		var out struct {
			Fault string `json:"fault"`
		}
		unmarshal(t, a.Call("actions", `{"at":`+strconv.Itoa(last)+`,"faultLevel":"`+level+`"}`), &out)
		require.NotEmpty(t, out.Fault)
		require.Empty(t, call(t, a, "act", actRequest{Base: last, Command: out.Fault}).Error)
		call(t, a, "load", scriptRequest(sampleScript))
	}
	require.NotContains(t, a.Call("actions", `{"at":3}`), `"fault"`)
}

func TestActionsListsPendingActionsCompletionsAndSyntax(t *testing.T) {
	a, tr := loadScript(t, sampleScript+"broker start 2\n")
	var r struct {
		PendingActions []struct {
			Kind        string
			Suggestions []scenario.Suggestion
		}
		Completions []string
		Syntax      []struct {
			Name       string
			Parameters []struct {
				Name        string
				Suggestions []string
			}
		}
	}
	at := strconv.Itoa(len(tr.Events) - 1)
	unmarshal(t, a.Call("actions", `{"at":`+at+`,"prefix":"broker kill ","syntax":true}`), &r)
	require.Equal(t, []string{"0", "1", "2"}, r.Completions)
	require.Len(t, r.Syntax, len(scenario.Commands()))
	require.Equal(t, "broker start", r.Syntax[1].Name)
	require.Equal(t, []string{"0", "1", "2"}, r.Syntax[1].Parameters[0].Suggestions)
	require.NotEmpty(t, r.PendingActions)
	for _, c := range r.PendingActions {
		require.Len(t, c.Suggestions, 5)
		require.True(t, c.Suggestions[0].Legal)
		require.Equal(t, c.Kind == "control", c.Suggestions[4].Legal)
		require.Equal(t, c.Suggestions[4].Legal, c.Suggestions[4].Reason == "")
	}
	unmarshal(t, a.Call("actions", `{"at":`+at+`,"prefix":"topic delete "}`), &r)
	require.Contains(t, r.Completions, "orders")
	unmarshal(t, a.Call("actions", `{"at":`+at+`,"prefix":"reassign orders-"}`), &r)
	require.Equal(t, []string{"orders-0", "orders-1"}, r.Completions)
}

func TestSplitNeedsNoRun(t *testing.T) {
	require.JSONEq(t, `["run", "echo 'a\nb'"]`, New().Call("split", `{"script":"run\n\necho 'a\nb'\n"}`))
	require.Equal(t, "[]", New().Call("split", `{"script":"# a comment"}`))
}

func TestCheck(t *testing.T) {
	require.Equal(t, "{}", New().Call("check", `{"text":"cluster brokers=1\nbroker start 1"}`))
	require.Contains(t, New().Call("check", `{"text":"cluster brokers=1\nbroker kil 1"}`), `"error":"script:2:`)
	for text, want := range map[string]string{
		"cluster brokers=1\ntopic create t 1001x1":   "1001 partitions are too many for a browser",
		"#@seed 9007199254740992\ncluster brokers=1": "too large for a browser",
		"#@seed x\ncluster brokers=1":                `"error":"script:1:`,
	} {
		response := callWithText(t, New(), "check", text)
		require.Contains(t, response, want)
		require.Equal(t, callWithText(t, New(), "open", text), response)
	}
}

func TestSummarize(t *testing.T) {
	const state = `{"broker":{"0":{"up":true}},"controller":{"0":{"isActive":true}},` +
		`"context":{"0":{"partitionAssignments":{"t-0":[{"replicas":[1]}]}}}}`
	response := New().Call("summarize", `{"state":`+state+`}`)
	require.Contains(t, response, `"role":"stale"`)
	require.Contains(t, response, `"inISR":{"1":{"t-0":false}}`)
	require.JSONEq(t, `{"error":"invalid state: want an object"}`, New().Call("summarize", `{"state":1}`))
}
