// These tests check what lessons say would happen in situations that their own runs don't show.

package load

import (
	"testing"

	"controllerscope/core/course/lesson"
)

// runOnDefaultCluster runs a script on three brokers with default settings, of which broker 0 is the
// controller. It fails the test if an "expect" or "until" in the script fails.
func runOnDefaultCluster(t *testing.T, script string) {
	t.Helper()
	const setup = `
		cluster brokers=0,1,2
		broker start 0
		until idle
		broker start 1
		broker start 2
		until idle
	`
	recordRun(t, &lesson.Lesson{ID: t.Name()}, lesson.Run{ID: "main", Setup: setup, Script: script})
}

// See the step "expiry" of 03-election.
func TestCommitWaitsForFailoverIfControllerWasFollower(t *testing.T) {
	runOnDefaultCluster(t, `
		topic create orders [1,2,0]
		until idle
		broker crash 0
		produce orders-0 3
		clock 1m until broker[1].replica[orders-0].hw = 3
		expect broker[1].replica[orders-0].hw = 3
		expect zk[/controller_epoch].data = 2
		expect zk[/brokers/topics/orders/partitions/0/state].data.isr = [1,2]
	`)
}

// See the step "resigned" of 04-epochs.
func TestNewControllerRebalancesAfterFiveSeconds(t *testing.T) {
	runOnDefaultCluster(t, `
		clock 10s # past the first controller's own first check
		topic create orders [1,0]
		until idle
		reassign orders-0 [0,1]
		until idle
		zk delete /controller
		clock 4s
		expect broker[1].replica[orders-0].role = leader
		clock 2s
		expect broker[0].replica[orders-0].role = leader
	`)
}

// See the step "bounced" of 10-bounce.
func TestSessionExpiryCountsAsBounce(t *testing.T) {
	runOnDefaultCluster(t, `
		hold 0
		zk expire 1
		clock 2s
		release 0
		until event.name = BrokersChanged and event.args.bounced = [1]
	`)
}
