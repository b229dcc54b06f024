package main_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/zk/zkmem"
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
		{"tracing=noview", scenario.Options{Record: true, SkipView: true}},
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
