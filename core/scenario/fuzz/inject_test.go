// This file tests RandomFault, which picks the faults to inject into an interactive run.

package fuzz_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
)

const runningCluster = "cluster brokers=0,1,2\nbroker start 0\nuntil idle\nbroker start 1\nuntil idle\n" +
	"broker start 2\nuntil idle\ntopic create orders 2x3\nuntil idle\n"

// injectFaults injects count random faults into a running cluster, 3 ms apart, and returns their
// script lines. Each must execute without error.
func injectFaults(t *testing.T, level string, seed uint64, count int) (lines []string) {
	t.Helper()
	r := start(t, scenario.Inputs{Setup: runningCluster, Seed: seed})
	for range count {
		line := fuzz.RandomFault(r, level)
		require.Equal(t, line, fuzz.RandomFault(r, level), "the choice must be deterministic")
		require.NotEmpty(t, line)
		require.NoError(t, r.Append(line), "%v: %s", lines, line)
		lines = append(lines, line)
		require.NoError(t, r.Append("wait 3ms"))
	}
	return lines
}

// Only the higher level injects severe faults, and the seed determines the sequence.
func TestRandomFaultLevels(t *testing.T) {
	severeCommands := []string{"broker stop", "broker kill", "broker crash", "drop", "duplicate",
		"zk delete /controller"}
	seen := map[string]int{}
	for seed := uint64(1); seed <= testsize.Pick[uint64](10, 10, 20); seed++ {
		mild, severe := injectFaults(t, "light", seed, 24), injectFaults(t, "heavy", seed, 24)
		require.NotEqual(t, mild, severe)
		require.Equal(t, severe, injectFaults(t, "heavy", seed, 24))
		for _, command := range severeCommands {
			require.False(t, strings.Contains("\n"+strings.Join(mild, "\n"), "\n"+command), "%v", mild)
			seen[command] += strings.Count("\n"+strings.Join(severe, "\n"), "\n"+command)
		}
	}
	for _, command := range severeCommands {
		require.NotZero(t, seen[command], "%s: %v", command, seen)
	}
	require.NotEqual(t, injectFaults(t, "heavy", 1, 24), injectFaults(t, "heavy", 2, 24))
}

func TestRandomFaultWithoutCluster(t *testing.T) {
	require.Empty(t, fuzz.RandomFault(start(t, scenario.Inputs{Seed: 1}), "heavy"))
}
