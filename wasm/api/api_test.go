package api

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

// This file tests how the API reports errors and panics, and holds the package's test helpers.

const (
	setup = "cluster brokers=0,1,2\n" +
		"broker start 0\nuntil idle\nbroker start 1\nuntil idle\nbroker start 2\nuntil idle\n"
	sampleScript = "topic create orders 2x3\nuntil idle\nbroker kill 2\nuntil idle\n"
)

// anyResponse combines the fields of the responses to all methods.
type anyResponse struct {
	Trace          json.RawMessage
	Inputs         scenario.Inputs
	EventCount     int
	From           int
	Failure        string
	PendingActions []scenario.PendingAction
	Menu           scenario.Menu
	Error          string
	Panic          *panicReport
}

func scriptRequest(script string) loadRequest {
	return loadRequest{Setup: setup, Script: script, Seed: 1}
}

func unmarshal(t *testing.T, response string, target any) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(response), target))
}

func call(t *testing.T, a *API, method string, request any) anyResponse {
	t.Helper()
	text, err := json.Marshal(request)
	require.NoError(t, err)
	var r anyResponse
	unmarshal(t, a.Call(method, string(text)), &r)
	return r
}

func loadScript(t *testing.T, script string) (*API, *trace.Trace) {
	t.Helper()
	a := New()
	r := call(t, a, "load", scriptRequest(script))
	require.Empty(t, r.Error)
	tr, err := trace.Read("response", r.Trace)
	require.NoError(t, err)
	require.NoError(t, tr.Verify())
	return a, tr
}

// traceOf runs a script without going through the API and returns its trace as JSON.
func traceOf(t *testing.T, in scenario.Inputs) string {
	t.Helper()
	r, err := scenario.Start(in, scenario.Options{Record: true})
	require.NoError(t, err)
	defer r.Close()
	require.NoError(t, r.Finish())
	return string(r.Trace().JSON())
}

func TestInvalidRequests(t *testing.T) {
	a := New()
	for _, c := range []struct{ method, request, want string }{
		{"act", `{"base":0,"command":"until idle"}`, "no run is loaded; load one first"},
		{"actions", `{"at":0}`, "no run is loaded; load one first"},
		{"save", `{}`, "unknown method \"save\" (want one of " +
			"[act actions beat check configure diagnose draw exercise explain export identify intercept load " +
			"narrate open prepare redact resume scene split submit summarize suspect trace why])"},
		{"load", `{"setup":{},"script":"","seed":1}`, "invalid request: field setup: got object, want string"},
		{"load", `{"script":"","sead":1}`, `unknown field "sead"`},
		{"load", `{`, "invalid request: unexpected EOF"},
		{"load", `[]`, "invalid request: got array, want object"},
		{"load", `null`, "invalid request: want exactly one JSON object"},
		{"load", `{} {}`, "invalid request: want exactly one JSON object"},
		{"load", `{"script":"","seed":-1}`, "invalid request: field seed: got number -1, want unsigned integer"},
		{"load", `{"script":"broker kil 1","seed":1}`, "script:1:"},
		{"load", `{"script":"broker kill 1","seed":1}`,
			"script:1: broker kill 1: broker 1 is not running; start it first"},
	} {
		var r anyResponse
		unmarshal(t, a.Call(c.method, c.request), &r)
		require.Contains(t, r.Error, c.want, "%v", c)
	}
	a, tr := loadScript(t, sampleScript)
	for _, c := range []struct{ method, request, want string }{
		{"act", `{"base":100000,"command":"until idle"}`, "no trace event 100000; the run has "},
		{"act", `{"base":3,"command":"broker kil 1"}`, "kil"},
		{"act", `{"base":3,"command":"broker kill 7"}`, "no broker 7; the cluster has [0 1 2]"},
		{"actions", `{"at":-7}`, "no trace event -7; the run has "},
	} {
		var r anyResponse
		unmarshal(t, a.Call(c.method, c.request), &r)
		require.NotEmpty(t, r.Error, "%v", c)
		require.Contains(t, r.Error, c.want, "%v", c)
	}
	again := call(t, a, "load", scriptRequest(sampleScript))
	require.Equal(t, string(tr.JSON()), string(again.Trace), "bad input must not change the run")
}

// panickingStore panics when /boom is created.
type panickingStore struct{ zk.Store }

func (s panickingStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	if op.Kind == zk.Create && op.Path == "/boom" {
		panic("the store is broken")
	}
	return s.Store.Apply(now, id, op)
}

// TestPanicIsReported checks that the report reproduces the panic and that the API recovers.
func TestPanicIsReported(t *testing.T) {
	a := New()
	a.newStore = func() zk.Store { return panickingStore{zkmem.New(zkmem.Options{})} }
	require.Empty(t, call(t, a, "load", scriptRequest(sampleScript)).Error)
	require.Empty(t, call(t, a, "act", actRequest{Base: 9, Command: "zk create /boom"}).Error)
	last := a.current.EventCount() - 1
	p := call(t, a, "act", actRequest{Base: last, Command: "until idle"}).Panic
	require.NotNil(t, p)
	require.Equal(t, "the store is broken", p.Message)
	require.Equal(t, setup, p.Setup)
	require.Equal(t, "topic create orders 2x3\nuntil event.index >= 9\nzk create /boom\nuntil idle\n", p.Script)
	require.Equal(t, uint64(1), p.Seed)
	require.GreaterOrEqual(t, p.LastEvent, last)
	require.Contains(t, p.Stack, "panickingStore.Apply")
	require.Empty(t, call(t, a, "load", scriptRequest(sampleScript)).Error)
	require.NotNil(t, call(t, a, "load", scriptRequest(p.Script)).Panic)
}
