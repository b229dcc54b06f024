//go:build slow && !js

package main_test

import (
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/need"
	"controllerscope/headless/testkit/testsize"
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
		compareCalls(t, module, []call{
			{Method: "actions", Request: `{"at":0}`},
			loadCall(t, runs[0]),
			{Method: "load", Request: `{"speed":1}`},
			{Method: "actions", Request: `{"at":30}`},
			{Method: "actions", Request: `{"at":30,"faultLevel":"heavy"}`},
			{Method: "act", Request: `{"base":30,"command":"broker kill 0"}`},
			{Method: "trace", Request: `{"after":-1}`},
			{Method: "act", Request: `{"base":99999,"command":"until idle"}`},
			{Method: "act", Request: `{"base":30,"command":"broker kil 0"}`},
			{Method: "act", Request: `{"base":20,"command":"until idle"}`},
			{Method: "trace", Request: `{"after":10}`},
			{Method: "narrate", Request: `{"from":10,"language":"en"}`},
			{Method: "scene", Request: `{"from":-1,"to":20,"show":{"znodes":["/*"]},"language":"en"}`},
			{Method: "load", Request: `not JSON`},
		})
	})
}

type call struct {
	Method      string `json:"method"`
	Request     string `json:"request"`
	mustSucceed bool
}

func loadCall(t *testing.T, inputs scenario.Inputs) call {
	inputs.Name = ""
	request, err := json.Marshal(inputs)
	require.NoError(t, err)
	return call{Method: "load", Request: string(request), mustSucceed: true}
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
		if c.mustSucceed {
			var problems struct{ Error, Failure, Panic any }
			require.NoError(t, json.Unmarshal(response, &problems))
			require.Zero(t, problems, c.Request)
		}
		require.Equal(t, fmt.Sprintf("%x", sha256.Sum256(response)), digests[i], "%s %s", c.Method, c.Request)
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
