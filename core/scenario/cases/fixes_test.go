// This file tests that the "fix.NAME on" switches correct the Kafka 2.8.2 defects they target.

package cases

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// replayWithFix runs the first n steps of an incident with a fix enabled, without checking their
// expectations.
func replayWithFix(t *testing.T, id, fix string, n int) *incidentRun {
	c := readIncident(t, id)
	first, rest, _ := strings.Cut(c.Setup, "\n")
	r := &incidentRun{testCluster: startScript(t, first+"\nfix."+fix+" on\n"+rest)}
	for _, step := range c.Steps[:n] {
		r.seen = len(r.Trace().Events)
		r.runStep(step.Script)
	}
	return r
}

// The controller recognizes its own write after a lost response. It elects only once, and it
// accepts the proposed ISR.
func TestRetriedWriteFix(t *testing.T) {
	r := replayWithFix(t, "lost-write-response", "retried-write", 1)
	r.requireState("t-0", "leader=2 leader_epoch=1 isr=[2, 3] controller_epoch=1 version=1")
	r.requireState("t-1", "leader=2 leader_epoch=1 isr=[2, 3] controller_epoch=1 version=1")
	r.runStep("zk lose-reply 4 /brokers/topics/t/partitions/0/state\nalterisr 4 2 t-0 1 1 [2]")
	r.requireState("t-0", "leader=2 leader_epoch=1 isr=[2] controller_epoch=1 version=2")
	require.Equal(t, "t-0: leader=2 leader_epoch=1 isr=[2] version=2", r.calls[0].formatResponse())
}

// Reassigning b-0 no longer blocks the rebalancing of other partitions, which happens in step 5
// instead of step 7.
func TestRebalanceDuringReassignmentFix(t *testing.T) {
	r := replayWithFix(t, "auto-rebalance-blocked", "rebalance-during-reassignment", 5)
	r.requireState("a-0", "leader=1 leader_epoch=4 isr=[2, 1] controller_epoch=1 version=6")
	r.requireState("a-9", "leader=1 leader_epoch=3 isr=[2, 1] controller_epoch=1 version=5")
	r.run("expect metric[3].PreferredReplicaImbalanceCount = 0")
}

// The remaining brokers learn immediately that the broker without replicas has failed.
func TestMetadataNewOfflineFix(t *testing.T) {
	r := replayWithFix(t, "empty-broker-fails", "metadata-new-offline", 2)
	require.ElementsMatch(t, []string{"UpdateMetadata from 4 (epoch 1) to 2, live brokers [2, 4]: no partitions",
		"UpdateMetadata from 4 (epoch 1) to 4, live brokers [2, 4]: no partitions"},
		formatRequests(r.Trace().Events[r.seen:]))
}

// Broker 3 leads t-0 while it is still being added. The fix rejects only the requests that would
// leave the partition without a leader.
func TestRetargetKeepsLeaderFix(t *testing.T) {
	const script = `cluster brokers=1,2,3,4,5
fix.retarget-keeps-leader %s
broker start 1
until idle
broker start 2
broker start 3
broker start 4
broker start 5
topic create t [1,2]
until idle
broker crash 4
reassign t-0 [3,4]
until idle
elect preferred t-0
until idle
%s
until idle
expect zk[/brokers/topics/t/partitions/0/state].data.leader = %d`
	for name, c := range map[string]struct {
		commands              string
		leader, leaderWithFix int
	}{
		"the target must catch up":    {"reassign t-0 [5]", -1, 3},
		"part of it must catch up":    {"reassign t-0 [2,5]", -1, 3},
		"the target is in sync":       {"reassign t-0 [2]", 2, 2},
		"the target keeps the leader": {"reassign t-0 [5,3]", 3, 3},
		"canceled":                    {"reassign cancel t-0", 1, 1},
		"canceled afterward":          {"reassign t-0 [5]\nuntil idle\nreassign cancel t-0", 1, 1},
		"a failover afterward":        {"reassign t-0 [5]\nuntil idle\nzk delete /controller", 5, 3},
	} {
		t.Run(name, func(t *testing.T) {
			startScript(t, fmt.Sprintf(script, "off", c.commands, c.leader))
			startScript(t, fmt.Sprintf(script, "on", c.commands, c.leaderWithFix))
		})
	}
}
