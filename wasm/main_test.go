//go:build slow && !js

package main_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/need"
	"controllerscope/headless/testkit/testsize"
	"controllerscope/lessons/load"
	"controllerscope/wasm/api"
	"controllerscope/wasm/wasmbuild"
	"controllerscope/wasm/wasmtest"
)

// This test sends the same API calls, including random runs, to the WebAssembly and native builds
// of the simulator and compares the responses.

// TestWASMMatchesNative runs the production WebAssembly module under Node.js and checks that its
// responses, including whole traces, are byte for byte those of the native build.
func TestWASMMatchesNative(t *testing.T) {
	need.Program(t, "node")
	module, err := wasmbuild.Build(t.Context(), t.TempDir())
	require.NoError(t, err)
	runs, err := wasmtest.LessonRuns()
	require.NoError(t, err)

	t.Run("traces", func(t *testing.T) {
		var calls []call
		for _, inputs := range append(randomRuns(t), runs...) {
			calls = append(calls, loadCall(t, inputs),
				call{Method: "narrate", Request: `{"from":-1,"language":"zh"}`})
		}
		compareCalls(t, module, calls)
	})
	t.Run("methods", func(t *testing.T) {
		calls := slices.Concat(runCalls(t, runs[0]), textCalls(t), exerciseCalls(t))
		for _, method := range api.Methods() {
			assert.True(t, slices.ContainsFunc(calls, func(c call) bool { return c.Method == method && !c.mayFail }),
				"add a call of %q that succeeds", method)
		}
		compareCalls(t, module, calls)
	})
}

// runCalls returns calls of the methods that use the current run.
func runCalls(t *testing.T, inputs scenario.Inputs) []call {
	calls := []call{
		{Method: "actions", Request: `{"at":0}`, mayFail: true},
		loadCall(t, inputs),
		{Method: "load", Request: `{"speed":1}`, mayFail: true},
		{Method: "prepare", Request: `{"at":30}`},
		{Method: "actions", Request: `{"at":30}`},
		{Method: "actions", Request: `{"at":30,"faultLevel":"heavy"}`},
		{Method: "act", Request: `{"base":30,"command":"broker kill 0"}`},
		{Method: "trace", Request: `{"after":-1}`},
		{Method: "act", Request: `{"base":99999,"command":"until idle"}`, mayFail: true},
		{Method: "act", Request: `{"base":30,"command":"broker kil 0"}`, mayFail: true},
		{Method: "act", Request: `{"base":20,"command":"until idle"}`},
		{Method: "trace", Request: `{"after":10}`},
		{Method: "narrate", Request: `{"from":10,"language":"en"}`},
		{Method: "why", Request: `{"at":20,"sources":[["broker"]],"language":"en"}`},
		{Method: "scene", Request: `{"from":-1,"to":20,"show":{"znodes":["/*"]},"language":"en"}`},
		{Method: "beat", Request: `{"from":-1,"after":10,"language":"en"}`},
		{Method: "open", Request: `{"text":"cluster brokers=0\nbroker start 0\nuntil idle"}`},
		{Method: "configure", Request: `{"language":"zh"}`},
		{Method: "load", Request: `not JSON`, mayFail: true},
	}
	for event := range 20 { // some of the first events of a startup send a request
		calls = append(calls, newCall(t, "intercept", object{"event": event, "kind": "request"}))
	}
	return calls
}

// textCalls returns calls of the methods that read or write a text without running it.
func textCalls(t *testing.T) []call {
	const script = "cluster brokers=0\nconfig set brokers/0 ssl.key.password=hunter2\nuntil idle\n"
	tree, err := os.ReadFile("../core/diagnosis/testdata/kafka-3.9/healthy/cluster.tree")
	require.NoError(t, err)
	return []call{
		newCall(t, "identify", object{"sample": script}),
		newCall(t, "check", object{"text": script}),
		newCall(t, "split", object{"script": script}),
		newCall(t, "redact", object{"text": script}),
		newCall(t, "suspect", object{"text": script}),
		newCall(t, "export", scenario.Inputs{Script: script, Seed: 1 << 40}),
		{Method: "summarize", Request: `{"state":{"broker":{"0":{"up":true}},"controller":{"0":{"isActive":true}}}}`},
		newCall(t, "diagnose", object{"language": "en", "files": []object{{"name": "tree", "text": string(tree)}}}),
		newCall(t, "explain", object{"language": "en", "text": "[2021-01-01 00:00:00,000] INFO [Controller id=0] " +
			"Resigned (kafka.controller.KafkaController)"}),
	}
}

// exerciseCalls returns the calls with which a page presents, checks, redraws and submits every part of the
// course. The grader must reach the same variants and scores natively.
func exerciseCalls(t *testing.T) (calls []call) {
	const student, class = "Zoë 张", "fall"
	course, err := load.BuiltInCourse()
	require.NoError(t, err)
	var submitted []object
	for _, builtIn := range course.Exercises {
		// The solutions of the programming tasks are not embedded.
		e, err := load.Exercise(os.DirFS("../lessons/"+builtIn.ID), builtIn.ID)
		require.NoError(t, err)
		model, err := e.Variant(class, student).Solve()
		require.NoError(t, err)
		submitted = append(submitted, object{"exercise": e, "parts": model.Parts})
		for _, part := range e.Parts {
			partCall := func(method string, request object) call {
				maps.Copy(request, object{"exercise": e, "student": student, "class": class, "part": part.ID})
				return newCall(t, method, request)
			}
			solution := model.Parts[part.ID][0]
			solution.Checked = true
			calls = append(calls,
				partCall("exercise", object{"language": "zh", "work": object{}}),
				partCall("exercise", object{"language": "en", "work": solution}))
			if len(solution.Answers) > 0 { // only revealed answers call for another variant
				calls = append(calls, partCall("draw", object{"revealed": []int{0}}))
			}
		}
	}
	submit := newCall(t, "submit", object{"student": student, "class": class, "attempts": 3, "work": submitted})
	return append(calls, submit, call{Method: "resume", Request: api.New().Call(submit.Method, submit.Request)})
}

type call struct {
	Method  string `json:"method"`
	Request string `json:"request"`
	mayFail bool
}

type object = map[string]any

func newCall(t *testing.T, method string, request any) call {
	text, err := json.Marshal(request)
	require.NoError(t, err)
	return call{Method: method, Request: string(text)}
}

func loadCall(t *testing.T, inputs scenario.Inputs) call {
	inputs.Name = ""
	return newCall(t, "load", inputs)
}

func randomRuns(t *testing.T) []scenario.Inputs {
	seeds := testsize.Pick[uint64](3, 3, 50)
	var runs []scenario.Inputs
	for seed := range seeds {
		script, err := fuzz.Generator{}.Script(seed, zkmem.New(zkmem.Options{}))
		require.NoError(t, err)
		runs = append(runs, scenario.Inputs{Script: script, Seed: seed})
	}
	return runs
}

// compareCalls makes the same calls on the module and on a native API. It compares digests because
// responses can be megabytes long.
func compareCalls(t *testing.T, module string, calls []call) {
	methods, digests := callModule(t, module, calls)
	require.ElementsMatch(t, api.Methods(), methods)
	require.Len(t, digests, len(calls))

	native := api.New()
	for i, c := range calls {
		response := []byte(native.Call(c.Method, c.Request))
		if !c.mayFail && bytes.HasPrefix(response, []byte("{")) { // a list reports no problems
			var problems struct{ Error, Failure, Panic any }
			require.NoError(t, json.Unmarshal(response, &problems))
			require.Zero(t, problems, "%s %.2000s", c.Method, c.Request)
		}
		require.Equal(t, fmt.Sprintf("%x", sha256.Sum256(response)), digests[i], "%s %.2000s", c.Method, c.Request)
	}
}

// callModule returns the methods that the module exports and the SHA-256 of each call's response.
func callModule(t *testing.T, module string, calls []call) (methods, digests []string) {
	goroot, err := exec.CommandContext(t.Context(), "go", "env", "GOROOT").Output()
	require.NoError(t, err)
	loader := filepath.Join(strings.TrimSpace(string(goroot)), "lib", "wasm", "wasm_exec.js")
	input, err := json.Marshal(calls)
	require.NoError(t, err)

	cmd := exec.CommandContext(t.Context(), "node", filepath.Join("testdata", "calls.cjs"), loader, module)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(input), t.Output()
	output, err := cmd.Output()
	require.NoError(t, err)
	var result struct{ Methods, Digests []string }
	require.NoError(t, json.Unmarshal(output, &result))
	return result.Methods, result.Digests
}
