// This file has helpers shared by the fuzzer's tests.

package fuzz_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

func emulator() zk.Store { return zkmem.New(zkmem.Options{}) }

// start starts a recorded run. When the test ends, it closes the run and checks for leaked threads.
func start(t *testing.T, inputs scenario.Inputs) *scenario.Run {
	t.Helper()
	r, err := scenario.Start(inputs, scenario.Options{Store: emulator(), Record: true})
	require.NoError(t, err)
	t.Cleanup(func() {
		require.NoError(t, r.Close())
		if s := r.Simulation(); s != nil {
			require.Zero(t, s.Threads(), "leaked threads")
		}
	})
	return r
}
