package fuzz_test

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
)

// requireReproduces checks that a script causes only the violations of a defect, and none once its fix is on.
func requireReproduces(t *testing.T, defect fuzz.Defect, script string) {
	t.Helper()
	result, err := fuzz.Fuzzer{NewStore: emulator}.Check(script, 1)
	require.NoError(t, err)
	require.NotEmpty(t, result.Violations, script)
	for _, name := range result.Violations {
		require.True(t, defect.CanCause(name), "%s:\n%s", name, script)
	}
	result, err = fuzz.Fuzzer{NewStore: emulator}.Check(fuzz.WithSwitches(script, "fix."+defect.Fix+" on"), 1)
	require.NoError(t, err)
	require.Empty(t, result.Violations, script)
}

// Each script in testdata/rare reaches the defect that it is named after by another route than the
// defect's own reproducer.
func TestDefectReproducers(t *testing.T) {
	rare, err := filepath.Glob("testdata/rare/*.txt")
	require.NoError(t, err)
	replayed := 0
	for _, defect := range fuzz.Defects {
		t.Run(defect.Name, func(t *testing.T) {
			requireReproduces(t, defect, defect.Script)
			published := fuzz.Result{Script: defect.Script, Violations: defect.Breaks}.Reproducer()
			run, err := scenario.Start(scenario.Inputs{Script: published, Seed: 1},
				scenario.Options{Store: emulator(), Record: true, MaxActions: 20_000})
			require.NoError(t, err)
			require.NoError(t, errors.Join(run.Finish(), run.Close()), "it must end on its own")
			if script, err := os.ReadFile("testdata/rare/" + defect.Name + ".txt"); err == nil {
				requireReproduces(t, defect, string(script))
				replayed++
			}
		})
	}
	require.Len(t, rare, replayed)
}

// The invariants skip a topic that is being deleted, but one whose deletion is postponed has to work.
func TestPostponedTopicIsChecked(t *testing.T) {
	result, err := fuzz.Fuzzer{NewStore: emulator}.Check(`fix.deletion-waits on
broker start 0
until idle
broker start 1
broker start 2
until idle
topic create t [1,0] [1,0]
until idle
broker crash 2
reassign t-0 [1,0,2]
until idle
topic delete t
until idle
broker kill 1
until idle
zk lose-reply 0 /brokers/topics/t/partitions/1/state
broker start 1
until idle
`, 1)
	require.NoError(t, err)
	require.Contains(t, result.Violations, "context-equals-zookeeper /brokers/topics/t/partitions/1/state")
	require.Contains(t, result.Violations, "leaders-rebalanced t-1")
}

func TestNothingIsViolatedWhileTheControllerRetries(t *testing.T) {
	const script = "broker start 0; until idle; broker start 1; until idle; broker start 2; " +
		"until event.name = ControlRequestSent; drop net.0>1#2; until idle; topic create t [1]; until idle"
	result, err := fuzz.Fuzzer{NewStore: emulator}.Check(strings.ReplaceAll(script, "; ", "\n"), 1)
	require.NoError(t, err)
	require.Empty(t, result.Violations)
}

func TestStrayReplicaFixKeepsRecords(t *testing.T) {
	const (
		// The reordering gives both logs their topic ID, which they take from their second LeaderAndIsr request.
		setup = "fix.stray-replica on; broker start 0; until idle; broker start 1; topic create t [0,1]; until idle; " +
			"reassign t-0 [1,0]; until idle; elect preferred t-0; until idle; produce t-0 5 acks=all; until idle; "
		move     = "until idle; reassign t-0 [0]; until idle; "
		recreate = "until idle; topic delete t; until idle; topic create t [0]; until idle; " +
			"produce t-0 2 acks=all; until idle; "
		onlyDeleted = "; clock 1m; expect producer[produce].lost = 5"
		isGone      = "expect not broker[1].log[t-0]"
	)
	for name, script := range map[string]string{
		"the stray still leads": "broker pause 1; zk expire 1; " + move + "broker resume 1; " + recreate +
			"produce t-0 broker=1" + onlyDeleted,
		"the stray is only on disk": "broker kill 1; " + move + "broker start 1; " + recreate + isGone,
		"the broker misses the deletion": "broker kill 1; " + move + recreate + "broker start 1; until idle; " +
			"reassign t-0 [0,1]; until event.name = ReplicaDeleted and event.args.stray" + onlyDeleted,
		"a live topic gets a new ID": `zk set /brokers/topics/t {"version":2,"partitions":{"0":[1,0]}}; ` +
			"zk delete /controller; clock 1m; expect broker[0].log[t-0] = 5; expect broker[1].log[t-0] = 5",
	} {
		result, err := fuzz.Fuzzer{NewStore: emulator}.Check(strings.ReplaceAll(setup+script, "; ", "\n"), 1)
		assert.NoError(t, err, name)
		assert.Empty(t, result.Violations, name)
	}
}

func TestDeletionWaitsForReassignment(t *testing.T) {
	const setup = "fix.deletion-waits on\nbroker start 0\nuntil idle\nbroker start 1\nbroker start 2\nuntil idle\n" +
		"topic create orders [1]\nuntil idle\n"
	const deletion = "reassign orders-0 [2]\nuntil idle\ntopic delete orders\nuntil idle\n" +
		"expect zk[/brokers/topics/orders]\n"
	for name, script := range map[string]string{
		"the target restarts": "broker crash 2\n" + deletion + "broker start 2\nuntil idle\n",
		"the leader returns under a new controller": "broker kill 1\nuntil idle\n" + deletion +
			"broker stop 0\nbroker stop 2\nuntil idle\nbroker start 0\nbroker start 1\nbroker start 2\nuntil idle\n",
		"the reassignment is canceled": "broker crash 2\n" + deletion + "reassign cancel orders-0\nuntil idle\n",
	} {
		result, err := fuzz.Fuzzer{NewStore: emulator}.Check(setup+script+"expect not zk[/brokers/topics/orders]\n", 1)
		require.NoError(t, err, name)
		require.Empty(t, result.Violations, name)
	}
}
