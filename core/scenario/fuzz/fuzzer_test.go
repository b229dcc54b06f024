package fuzz_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario/fuzz"
	"controllerscope/headless/testkit/testsize"
)

// These tests check that the fuzzer finds nothing with all fixes on, notices when a fix or one of Kafka's
// safeguards is turned off, and shortens failing scripts.

func newFuzzer(switches ...string) fuzz.Fuzzer {
	generator := fuzz.Generator{Switches: fuzz.WithAllFixes(switches...)}
	return fuzz.Fuzzer{Generator: generator, NewStore: emulator}
}

func TestFuzzerFindsNothingWithAllFixes(t *testing.T) {
	coverage := fuzz.Coverage{}
	for seed := range testsize.Pick[uint64](25, 100, 100) {
		result, err := newFuzzer().Try(seed)
		require.NoError(t, err)
		require.Empty(t, result.Violations, "seed %d:\n%s\n%s", seed, result.Script, result.FirstEvent)
		coverage.Add(result.Coverage)
	}
	require.Len(t, fuzz.Transitions(), 22)
	for _, name := range []string{
		"OfflinePartition → OnlinePartition", "ApiPartitionReassignment", "ZkPartitionReassignment",
		"LogDirEventNotification", "IsrChangeNotification",
	} {
		require.Positive(t, coverage[name], name)
	}
}

// Seed 7 restarts a broker while the controller is busy.
func TestFuzzerShrinksFindings(t *testing.T) {
	fuzzer := newFuzzer("guard.broker-epoch off")
	found, err := fuzzer.Try(7)
	require.NoError(t, err)
	require.NotEmpty(t, found.Violations)
	replayed, err := fuzzer.Check(found.Script, 7)
	require.NoError(t, err)
	require.Equal(t, found, replayed, "generating a script must be the same as running it")

	shrunk := fuzzer.Shrink(found)
	switches := strings.Join(fuzzer.Switches, "\n") + "\n"
	require.Contains(t, shrunk.Script, switches)
	require.Contains(t, shrunk.FirstEvent, "VIOLATED "+found.Invariant())
	commands := slices.Collect(strings.Lines(strings.Replace(shrunk.Script, switches, "", 1)))
	require.LessOrEqual(t, len(commands), 8, shrunk.Script)
}

// Each of these scripts once failed through a fault of the simulation or of an invariant.
func TestFormerFindingsPass(t *testing.T) {
	for name, script := range map[string]string{
		"a follower catches up between two fetches": "latency 1 2ms 1ms; broker start 1; broker start 2; " +
			"topic create t0 [1,2,0] [2,1,0]; until idle; wait 46ms; hold 2; reassign t0-0 [0]; reassign t0-1 [0,1]; " +
			"zk expire 1; hold 1; until idle; release 1; release 2; broker start 0; until idle",
		"an unclean election precedes the first write": "broker start 0; topic create t [0]; until idle; " +
			"broker start 2; broker pause 0; until idle; reassign t-0 [2]; elect unclean *; " +
			"producer start p t-0 every=5s acks=all; until idle; broker resume 0; until idle",
		"a disk fails during a deletion": "cluster brokers=0,1 logdirs=2,2; broker start 0; topic create t [1,0]; " +
			"until idle; broker kill 0; zk create /admin/delete_topics/t; broker start 0; logdir fail 0 0; until idle",
		"a leader writes the ISR during a deletion": "cluster brokers=0,1,2,3 inter.broker.protocol.version=2.2; " +
			"broker start 2; broker start 3; topic create t [0,3]; until idle; broker start 0; broker stop 3; " +
			"topic delete t; until idle",
		"a target replica still lags": "broker start 0; until idle; broker start 1; topic create t [0]; until idle; " +
			"broker crash 1; reassign t-0 [1]; until idle; lag 1 t-0; broker start 1; until idle",
		"a broker is stopped while it starts": "broker start 0; wait 5ms; broker stop 0; broker start 0; until idle",
		"producers retry for long": "cluster brokers=0,1,2,3; broker start 0; broker start 1; broker start 2; " +
			"broker start 3; topic create t [2,0,1] [0,1,2]; until idle; producer start p0 t-1 every=7s acks=all; " +
			"zk cut 0; until idle; zk cut 1; until idle; broker crash 2; producer start p1 t-1 every=2s acks=all; " +
			"until idle",
	} {
		script = fuzz.WithSwitches(strings.ReplaceAll(script, "; ", "\n"), fuzz.WithAllFixes()...)
		result, err := newFuzzer().Check(script, 1)
		require.NoError(t, err, name)
		require.Empty(t, result.Violations, name)
	}
}
