package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover preferred and unclean leader elections and the automatic leader rebalance.

func TestElectLeaders(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(2, 3), ids(1), ids(2))
	cluster.kill(two)
	require.Equal(t, "3/[3]/1", cluster.state("a-0"))
	elect := func(unclean bool, partitions ...kafka.TopicPartition) (got map[kafka.TopicPartition]kafka.Error) {
		got = map[kafka.TopicPartition]kafka.Error{}
		one.controller.ElectLeaders(partitions, unclean, func(r map[kafka.TopicPartition]ElectionResult) {
			for tp, result := range r {
				got[tp] = result.Error
			}
		})
		cluster.run()
		return got
	}
	require.Equal(t, map[kafka.TopicPartition]kafka.Error{topicPartition("a", 0): kafka.PREFERRED_LEADER_NOT_AVAILABLE,
		topicPartition("a", 1): kafka.ELECTION_NOT_NEEDED, topicPartition("x", 0): kafka.UNKNOWN_TOPIC_OR_PARTITION},
		elect(false, topicPartition("a", 0), topicPartition("a", 1), topicPartition("x", 0)))
	require.Equal(t, map[kafka.TopicPartition]kafka.Error{topicPartition("a", 0): kafka.ELECTION_NOT_NEEDED,
		topicPartition("a", 2): kafka.ELIGIBLE_LEADERS_NOT_AVAILABLE},
		elect(true, topicPartition("a", 0), topicPartition("a", 2)))
}

func TestPreferredElectionThroughZNode(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(2, 1))
	cluster.kill(two)
	cluster.start(2)
	require.Equal(t, "1/[1]/1", cluster.state("a-0"))
	cluster.alterIsr(one, 1, "a-0", 1, ids(1, 2), 1)
	require.Equal(t, "1/[1 2]/1", cluster.state("a-0"))
	cluster.clearLogs()
	cluster.do(zk.Op{
		Kind: zk.Create,
		Path: zkdata.PreferredReplicaElectionPath,
		Data: zkdata.EncodePreferredReplicaElection([]kafka.TopicPartition{{Topic: "a", Partition: 0}}),
	})
	require.Equal(t, "2/[1 2]/2", cluster.state("a-0"))
	require.Equal(t, []string{
		"1: exists /admin/preferred_replica_election watch",
		"1: get /admin/preferred_replica_election watch",
		"1: get /brokers/topics/a/partitions/0/state",
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/0/state 2/[1 2]/2)",
		"1: multi(check /controller_epoch, delete /admin/preferred_replica_election)",
		"1: exists /admin/preferred_replica_election watch NONODE",
	}, cluster.zkRequests)
}

func TestUncleanElection(t *testing.T) {
	for _, from := range []string{"broker", "topic"} {
		t.Run(from, func(t *testing.T) {
			cluster := newTestCluster(t)
			cluster.start(1, func(c *Config) { c.UncleanLeaderElection = from == "broker" })
			two := cluster.start(2)
			cluster.createTopic("a", ids(2, 3))
			cluster.start(3)
			require.Equal(t, "2/[2]/0", cluster.state("a-0"))
			if from == "topic" {
				cluster.do(zk.Op{
					Kind: zk.Create,
					Path: "/config/topics/a",
					Data: zkdata.EncodeConfig(map[string]string{"unclean.leader.election.enable": "true"}),
				})
			}
			cluster.clearLogs()
			cluster.kill(two)
			require.Equal(t, "3/[3]/1", cluster.state("a-0"))
			require.NotEmpty(t, traced[events.UncleanLeaderChosen](cluster))
		})
	}
}

func TestAutoRebalance(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1, func(c *Config) { c.AutoLeaderRebalance = true })
	two := cluster.start(2)
	cluster.createTopic("a", ids(2, 1))
	cluster.kill(two)
	cluster.start(2)
	cluster.alterIsr(one, 1, "a-0", 1, ids(1, 2), 1)
	require.Equal(t, int64(5000), one.timers[0].MS)
	cluster.clearLogs()
	one.fireTimer("auto-leader-rebalance-task")
	require.Equal(t, "2/[1 2]/2", cluster.state("a-0"))
	require.Equal(t, int64(300_000), one.timers[0].MS)
	require.NotContains(t, cluster.zkRequests,
		"1: multi(check /controller_epoch, delete /admin/preferred_replica_election NONODE)")
}
