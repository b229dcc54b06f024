package fuzz_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
)

// These tests run random scripts to check that config changes reach every broker, and that a wrong
// broker clock can cause one to be missed.

// Without clock skew, every broker ends up with the dynamic configs that are stored in ZooKeeper.
func TestConfigsReachEveryBroker(t *testing.T) {
	for seed := range testsize.Pick[uint64](2, 5, 40) {
		lost, err := fuzz.ConfigFuzzer{NewStore: emulator}.Try(seed)
		require.NoError(t, err, "seed %d", seed)
		require.Nil(t, lost, "seed %d", seed)
	}
}

func TestLongConfigScript(t *testing.T) {
	lost, err := fuzz.ConfigFuzzer{NewStore: emulator, Commands: testsize.Pick(200, 800, 800)}.Try(1)
	require.NoError(t, err)
	require.Nil(t, lost)
}

// With clock skew, the fuzzer finds a lost update: a broker with a fast clock purges a notification
// before a slow broker reads it.
func TestSkewLosesAnUpdate(t *testing.T) {
	var found *fuzz.LostUpdate
	for seed := uint64(0); found == nil; seed++ {
		require.Less(t, seed, uint64(60), "no update was lost")
		var err error
		found, err = fuzz.ConfigFuzzer{NewStore: emulator, Skewed: true}.Try(seed)
		require.NoError(t, err, "seed %d", seed)
	}
	require.NotEmpty(t, found.Stale)
	require.Contains(t, found.Shrunk, "skew ")
	require.Contains(t, found.Shrunk, "config set ")
	require.Regexp(t, `hold client\.|zk expire`, found.Shrunk, "one broker must be slow to read")
	require.Less(t, len(found.Shrunk), len(found.Script))
}
