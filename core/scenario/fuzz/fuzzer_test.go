package fuzz_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario/fuzz"
)

// These tests check that the fuzzer finds nothing with all fixes on, notices when a fix or one of Kafka's
// safeguards is turned off, and shortens failing scripts.

func newFuzzer(controllerOnly bool, switches ...string) fuzz.Fuzzer {
	generator := fuzz.Generator{Switches: fuzz.WithAllFixes(switches...), ControllerOnly: controllerOnly}
	return fuzz.Fuzzer{Generator: generator, NewStore: emulator}
}

func TestFuzzerFindsNothingWithAllFixes(t *testing.T) {
	// Seed 701542 restarts a broker while a deletion waits, and 706611 makes a stopping broker lag.
	seeds := []uint64{701542, 706611}
	for seed := range sample(20, 1000) {
		seeds = append(seeds, seed)
	}
	for _, seed := range seeds {
		result, err := newFuzzer(false).Try(seed)
		require.NoError(t, err)
		require.Empty(t, result.Violations, "seed %d:\n%s\n%s", seed, result.Script, result.FirstEvent)
	}
}

// Seed 59 loses the response to a write. Four of its commands are enough to reproduce the violation.
func TestFuzzerShrinksFindings(t *testing.T) {
	fuzzer := newFuzzer(true, "fix.retried-write off")
	found, err := fuzzer.Try(59)
	require.NoError(t, err)
	require.Greater(t, strings.Count(found.Script, "\n"), 30)
	replayed, err := fuzzer.Check(found.Script, 59)
	require.NoError(t, err)
	require.Equal(t, found, replayed, "generating a script must be the same as running it")

	shrunk := fuzzer.Shrink(found)
	require.Equal(t, strings.Join(fuzzer.Switches, "\n")+"\n"+
		"broker start 1\ntopic create t0 [0,1]\nzk lose-reply 1 /brokers/topics/t0/partitions/0/state\nuntil idle\n",
		shrunk.Script)
	require.Equal(t, []string{"context-equals-zookeeper /brokers/topics/t0/partitions/0/state"}, shrunk.Violations)
	require.Contains(t, shrunk.FirstEvent, "VIOLATED")
}

// Disabling one of Kafka's safeguards must produce a finding. The table gives the first seed
// that does; the full test also checks the seeds before it.
func TestFuzzerDetectsDisabledGuards(t *testing.T) {
	for guard, firstSeed := range map[string]uint64{"broker-epoch": 9, "controller-epoch": 115} {
		seed := sample(firstSeed, 1)
		for ; seed <= 200; seed++ {
			result, err := newFuzzer(true, "guard."+guard+" off").Try(seed)
			require.NoError(t, err)
			if len(result.Violations) > 0 {
				break
			}
		}
		require.Equal(t, firstSeed, seed, guard)
	}
}
