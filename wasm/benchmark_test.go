package main_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
	"controllerscope/wasm/api"
	"controllerscope/wasm/wasmtest"
)

// BenchmarkScenario measures the simulator's throughput with tracing off and on. To measure it
// under WebAssembly, run:
//
//	GOOS=js GOARCH=wasm go test -exec "$(go env GOROOT)/lib/wasm/go_js_wasm_exec" -bench . ./wasm
func BenchmarkScenario(b *testing.B) {
	inputs := scenario.Inputs{Name: "busy", Seed: 1, Script: startCluster + strings.Repeat(restartBrokers, 5)}
	events, _, err := wasmtest.Record(inputs)
	require.NoError(b, err)

	for _, mode := range []struct {
		name    string
		options scenario.Options
	}{
		{"tracing=off", scenario.Options{}},
		{"tracing=on", scenario.Options{Record: true}},
	} {
		b.Run(mode.name, func(b *testing.B) {
			b.ReportAllocs()
			for b.Loop() {
				mode.options.Store = zkmem.New(zkmem.Options{})
				run, err := scenario.Start(inputs, mode.options)
				require.NoError(b, err)
				require.NoError(b, run.Finish())
				require.NoError(b, run.Close())
			}
			b.ReportMetric(float64(events*b.N)/b.Elapsed().Seconds(), "events/s")
		})
	}
}

const startCluster = `cluster brokers=0,1,2
broker start 0
until idle
broker start 1
broker start 2
until idle
topic create orders 6x3
until idle
`

const restartBrokers = `broker kill 2
until idle
broker start 2
until idle
broker bounce 1
until idle
broker stop 1
until idle
broker start 1
until idle
`

// BenchmarkLargeSandbox measures the calls that the sandbox makes when a broker is killed in a
// cluster of 10 brokers and 200 partitions.
func BenchmarkLargeSandbox(b *testing.B) {
	setup := "cluster brokers=0,1,2,3,4,5,6,7,8,9\n"
	for id := range 10 {
		setup += fmt.Sprintf("broker start %d\nuntil idle\n", id)
	}
	setup += "topic create orders 200x3\nuntil idle\n"
	killEvents, _, err := wasmtest.Record(scenario.Inputs{Setup: setup, Script: "broker kill 3"})
	require.NoError(b, err)

	simulator, elapsed := api.New(), map[string]time.Duration{}
	call := func(method, format string, args ...any) {
		start := time.Now()
		response := simulator.Call(method, fmt.Sprintf(format, args...))
		elapsed[method] += time.Since(start)
		require.NotRegexp(b, `^\{"(error|panic)"`, response)
	}
	for b.Loop() {
		simulator.Call("load", fmt.Sprintf(`{"setup":%q,"omitTrace":true}`, setup))
		simulator.Call("narrate", `{"from":-1,"language":"en"}`)
		call("act", `{"base":-1,"command":"broker kill 3"}`)
		call("act", `{"base":%d,"command":"until idle"}`, killEvents-1)
		call("narrate", `{"from":-1,"language":"en"}`)
		call("scene", `{"from":-1,"to":2,"show":{"partitions":["*"],"writes":["*"]},"language":"en"}`)
		call("trace", `{"after":-1}`) // while the first scene plays
	}
	for method, total := range elapsed {
		b.ReportMetric(float64(total.Milliseconds())/float64(b.N), method+"-ms/op")
	}
}
