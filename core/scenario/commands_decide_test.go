package scenario_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
	"controllerscope/core/scenario"
)

const decideCluster = `
broker start 2
until idle
broker start 0
broker start 1
until idle
topic create orders [0,1,2] [0,1,2]
until idle
`

func TestDecideLeader(t *testing.T) {
	runScript(t, decideCluster+`
decide leader orders-1 2
broker kill 0
until idle
expect zk[/brokers/topics/orders/partitions/0/state].data.leader = 1  # Kafka's choice
expect zk[/brokers/topics/orders/partitions/1/state].data.leader = 2
decide leader orders-0
broker kill 1
until idle
expect writes[orders-0].reason = no-leader
broker start 0                                                        # the answers are used up
until idle
expect zk[/brokers/topics/orders/partitions/0/state].data.leader = 2`)
}

func TestDecideBrokers(t *testing.T) {
	runScript(t, decideCluster+`
decide brokers [7] [] []  # broker 7 is not registered, so it is left out
broker kill 0
until idle
expect 0 in context[2].liveBrokerEpochs and not 7 in context[2].liveBrokerEpochs
broker kill 1
until idle
expect count(context[2].liveBrokerEpochs) = 1`)
}

func TestDecideRequest(t *testing.T) {
	runScript(t, decideCluster+`
request leader-and-isr 1 orders-0 [1,0,2] 0 5
until idle
expect broker[1].replica[orders-0].role = follower
decide request accept
request leader-and-isr 1 orders-0 [1,0,2] 0 5
until idle
expect broker[1].replica[orders-0].role = leader and broker[1].controllerEpoch = 1
decide request reject
request leader-and-isr 1 orders-0 [0,1,2] 1 6
until idle
expect broker[1].replica[orders-0].leaderEpoch = 5
request leader-and-isr 1 orders-0 [0,1,2] 1 6
until idle
expect broker[1].replica[orders-0].leaderEpoch = 6`)
}

func TestDecideNotification(t *testing.T) {
	runScript(t, decideCluster+`
decide notification purge
config set topics/orders retention.ms=1000
until idle
expect count(zk[/config/changes]) = 0
config set topics/orders retention.ms=2000
until idle
expect count(zk[/config/changes]) = 1`)
}

func TestDecideRequestLeavesOtherPartitionsToKafka(t *testing.T) {
	runScript(t, decideCluster+`
decide request reject
topic create t [0] [0]
until idle
expect not writes[t-0].ok and writes[t-1].ok`)
}

// Otherwise the command would silently take the place of the student's function.
func TestDecideConflictsWithCustomRules(t *testing.T) {
	run := start(t, scenario.Inputs{Setup: decideCluster, Script: "decide notification keep"}, scenario.Options{})
	run.UseRules(env.Rules{})
	require.ErrorContains(t, run.Finish(), "not allowed while a student's rule decides")
}
