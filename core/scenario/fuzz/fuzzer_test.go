package fuzz_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario/fuzz"
)

// These tests check that the fuzzer finds only known Kafka bugs, shortens failing scripts, and
// notices when one of Kafka's safeguards is turned off.

// Every invariant violation in a random script must be explained by a known defect of Kafka 2.8.2.
func TestFuzzerFindsOnlyKnownDefects(t *testing.T) {
	for seed := range sample(4, 50) {
		found, err := fuzz.Fuzzer{NewStore: emulator}.Try(seed)
		require.NoError(t, err)
		if found != nil {
			require.NotNil(t, found.Known, "seed %d violates %v:\n%s\n%s", seed, found.Violations,
				found.Shrunk, found.FirstEvent)
		}
	}
}

// Seed 59 loses the response to a write. Four of its lines are enough to reproduce the violation.
func TestFuzzerShrinksFindings(t *testing.T) {
	found, err := fuzz.Fuzzer{Generator: fuzz.Generator{ControllerOnly: true}, NewStore: emulator}.Try(59)
	require.NoError(t, err)
	require.NotNil(t, found)
	require.Equal(t,
		"broker start 1\ntopic create t0 [0,1]\nzk lose-reply 1 /brokers/topics/t0/partitions/0/state\nuntil idle\n",
		found.Shrunk)
	require.Greater(t, strings.Count(found.Script, "\n"), 20)
	require.Equal(t, []string{"context-equals-zookeeper /brokers/topics/t0/partitions/0/state"}, found.Violations)
	require.Contains(t, found.FirstEvent, "VIOLATED")
	require.Equal(t, "lost-partition-state-response", found.Known.Name)
}

// Each defect's script causes only the listed violations, and none once its fix is on.
func TestDefectReproducers(t *testing.T) {
	for _, d := range fuzz.Defects {
		t.Run(d.Name, func(t *testing.T) {
			violations, err := fuzz.Fuzzer{NewStore: emulator}.Violations(d.Script, 1)
			require.NoError(t, err)
			require.NotEmpty(t, violations)
			for _, name := range violations {
				require.True(t, d.CanCause(name), name)
			}
			violations, err = fuzz.Fuzzer{NewStore: emulator}.Violations(d.WithFix(d.Script), 1)
			require.NoError(t, err)
			require.Empty(t, violations)
		})
	}
}

// Disabling one of Kafka's safeguards must produce a new finding. The table gives the first seed
// that does; the full test also checks the seeds before it.
func TestFuzzerDetectsDisabledGuards(t *testing.T) {
	for guard, firstSeed := range map[string]uint64{"broker-epoch": 9, "controller-epoch": 115} {
		line := "guard." + guard + " off"
		generator := fuzz.Generator{Switches: []string{line}, ControllerOnly: true}
		fuzzer := fuzz.Fuzzer{Generator: generator, NewStore: emulator}
		seed := sample(firstSeed, 1)
		for ; seed <= 200; seed++ {
			found, err := fuzzer.Try(seed)
			require.NoError(t, err)
			if found != nil && found.Known == nil && strings.Contains(found.Shrunk, line) {
				break
			}
		}
		require.Equal(t, firstSeed, seed, guard)
	}
}
