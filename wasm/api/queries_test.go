package api

import (
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
)

// These tests cover listing pending actions and commands, and evaluating expressions.

// TestChoicesThenAct checks that act can continue the run that choices replayed.
func TestChoicesThenAct(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	at := len(tr.Events) / 3
	c := call(t, a, "choices", choicesRequest{At: at})
	require.NotEmpty(t, c.Choices)
	require.Equal(t, "deliver "+c.Choices[0].ID, c.Choices[0].Line)
	require.Contains(t, c.Verbs, scenario.Suggestion{Line: "broker kill 0", Legal: true})
	require.Contains(t, c.Verbs, scenario.Suggestion{
		Line:   "broker start 0",
		Reason: "broker 0 is already running; stop or kill it first",
	})
	refused := call(t, a, "act", actRequest{Base: at, Command: "broker start 0"})
	require.Contains(t, refused.Error, "broker 0 is already running")
	act := call(t, a, "act", actRequest{Base: at, Command: c.Choices[0].Line})
	require.Equal(t, traceOf(t, act.Inputs), string(act.Trace))
}

func TestRandomFaultIsExecutable(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	last := len(tr.Events) - 1
	for _, level := range []string{"breezy", "storm"} {
		var out struct {
			Fault string `json:"gust"`
		}
		unmarshal(t, a.Call("choices", `{"at":`+strconv.Itoa(last)+`,"weather":"`+level+`"}`), &out)
		require.NotEmpty(t, out.Fault)
		require.Empty(t, call(t, a, "act", actRequest{Base: last, Command: out.Fault}).Error)
		call(t, a, "load", scriptRequest(sampleScript))
	}
	require.NotContains(t, a.Call("choices", `{"at":3}`), `"gust"`)
}

func TestChoicesListsActionsCompletionsAndSyntax(t *testing.T) {
	a, tr := loadScript(t, sampleScript+"broker start 2\n")
	var r struct {
		Choices []struct {
			Kind string
			Ways []scenario.Suggestion
		}
		Controller string `json:"office"`
		Complete   []string
		Forms      []struct {
			Words string
			Slots []struct {
				Name   string
				Values []string
			}
		}
	}
	at := strconv.Itoa(len(tr.Events) - 1)
	unmarshal(t, a.Call("choices", `{"at":`+at+`,"line":"broker kill ","forms":true}`), &r)
	require.Equal(t, "0", r.Controller)
	require.Equal(t, []string{"0", "1", "2"}, r.Complete)
	require.Len(t, r.Forms, len(scenario.Commands()))
	require.Equal(t, "broker start", r.Forms[1].Words)
	require.Equal(t, []string{"0", "1", "2"}, r.Forms[1].Slots[0].Values)
	require.NotEmpty(t, r.Choices)
	for _, c := range r.Choices {
		require.Len(t, c.Ways, 5)
		require.True(t, c.Ways[0].Legal)
		require.Equal(t, c.Kind == "control", c.Ways[4].Legal)
		require.Equal(t, c.Ways[4].Legal, c.Ways[4].Reason == "")
	}
	unmarshal(t, a.Call("choices", `{"at":`+at+`,"line":"topic delete "}`), &r)
	require.Contains(t, r.Complete, "orders")
	unmarshal(t, a.Call("choices", `{"at":`+at+`,"line":"reassign orders-"}`), &r)
	require.Equal(t, []string{"orders-0", "orders-1"}, r.Complete)
}

func TestEval(t *testing.T) {
	a, tr := loadScript(t, sampleScript)
	last := len(tr.Events) - 1
	eval := func(at int, expression string) anyResponse {
		return call(t, a, "eval", evalRequest{At: at, Expression: expression})
	}
	require.Equal(t, "1", eval(last, "zk[/controller_epoch].data").Value)
	require.Equal(t, []string{"0", "1"}, eval(last, "ctx[0].liveBrokerEpochs").Below)
	require.Equal(t, true, eval(last, "broker[2].up = false").Value)
	require.Equal(t, false, eval(-1, "broker[2].up = false").Value)
	require.Nil(t, eval(last, "zk[/nothing]").Value)
}
