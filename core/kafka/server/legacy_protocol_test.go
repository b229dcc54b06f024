package server_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/zk"
)

// Tests for clusters that run with inter.broker.protocol.version 2.6, which predates AlterIsr.

// The leader writes ISR changes to ZooKeeper and notifies the controller later. Registrations use
// version 4, /feature is disabled and topics have no IDs (recording 33-isr-ibp26).
func TestISRThroughZooKeeper(t *testing.T) {
	cluster, store := newClusterWith(t, map[string]string{"inter.broker.protocol.version": "2.6",
		"replica.lag.time.max.ms": "3000"}, brokerSetups(1, 2, 3)...)
	start(t, cluster, 1, 2, 3)
	require.Equal(t, `{"features":{},"version":1,"status":0}`, znodeData(t, store, "/feature"))
	require.Contains(t, znodeData(t, store, "/brokers/ids/2"), `"version":4`)
	require.NotContains(t, znodeData(t, store, "/brokers/ids/2"), "features")
	require.Equal(t, []string{"get /feature NONODE", "create /feature", "get /feature"},
		store.matching(store.sessions[0], 0, "/feature"))
	require.Empty(t, store.matching(store.sessions[1], 0, "/feature"), "no feature cache below 2.7-IV0")
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 3}, {3, 2}}})
	require.Equal(t, `{"partitions":{"0":[2,3],"1":[3,2]},"adding_replicas":{},"removing_replicas":{},"version":3}`,
		znodeData(t, store, "/brokers/topics/t"))

	n, m := len(store.requests[store.sessions[1]]), len(store.requests[store.sessions[0]])
	require.NoError(t, cluster.Lag(3, tp("t", 0), true))
	require.Empty(t,
		await(t, cluster, cluster.SendToBroker(2, request.Produce{
			TopicPartition: tp("t", 0), Batch: kafka.Batch{Records: 5},
		}, "t-0")))
	require.NoError(t, cluster.AdvanceClock(5000, 0, nil))
	state := "/brokers/topics/t/partitions/0/state"
	require.Equal(t, `{"controller_epoch":1,"leader":2,"version":1,"leader_epoch":0,"isr":[2]}`,
		znodeData(t, store, state))
	require.Equal(t, []string{"set " + state}, store.matching(store.sessions[1], n, ""), "not announced yet")
	require.Empty(t, store.matching(store.sessions[0], m, ""))
	require.NoError(t, cluster.AdvanceClock(8000, 0, nil))
	require.Equal(t, []string{"set " + state, "create /isr_change_notification/isr_change_"},
		store.matching(store.sessions[1], n, ""))
	require.Equal(t, []string{"children /isr_change_notification",
		"get /isr_change_notification/isr_change_0000000000", "get " + state,
		"multi check /controller_epoch + delete /isr_change_notification/isr_change_0000000000",
		"children /isr_change_notification"},
		store.matching(store.sessions[0], m, ""))
	known, _ := cluster.Server(1).Broker().CachedPartition(tp("t", 0))
	require.Equal(t, []kafka.BrokerID{2}, known.ISR)

	require.NoError(t, cluster.Lag(3, tp("t", 0), false))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.Equal(t, `{"controller_epoch":1,"leader":2,"version":1,"leader_epoch":0,"isr":[2,3]}`,
		znodeData(t, store, state))
	known, _ = cluster.Server(1).Broker().CachedPartition(tp("t", 0))
	require.Equal(t, []kafka.BrokerID{2, 3}, known.ISR, "idle only after the announcement")
}

// A leader whose ISR write hits a version conflict does not retry.
func TestISRThroughZooKeeperGivesUp(t *testing.T) {
	cluster, store := newClusterWith(t, map[string]string{"inter.broker.protocol.version": "2.6",
		"replica.lag.time.max.ms": "3000"}, brokerSetups(1, 2, 3)...)
	start(t, cluster, 1, 2, 3)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 3}}})
	state := "/brokers/topics/t/partitions/0/state"
	writeZnode(t, cluster, zk.Set, zk.Persistent, state,
		`{"controller_epoch":1,"leader":2,"version":1,"leader_epoch":0,"isr":[2,3]}`)
	n := len(store.requests[store.sessions[1]])
	require.NoError(t, cluster.Lag(3, tp("t", 0), true))
	require.Empty(t,
		await(t, cluster, cluster.SendToBroker(2, request.Produce{
			TopicPartition: tp("t", 0), Batch: kafka.Batch{Records: 1},
		}, "t-0")))
	require.NoError(t, cluster.AdvanceClock(20_000, 0, nil))
	require.Equal(t, []string{"set " + state + " BADVERSION", "get " + state}, store.matching(store.sessions[1], n, ""))
	s, _ := cluster.Server(2).Broker().Hosted(tp("t", 0))
	require.Equal(t, []kafka.BrokerID{2, 3}, s.ISR)
	require.Equal(t, []kafka.BrokerID{2}, s.Pending)
}

// During a reassignment, the controller watches the partition state znode to learn of ISR changes
// (recording 34-reassign-ibp26).
func TestReassignThroughZooKeeper(t *testing.T) {
	cluster, store := newClusterWith(t, map[string]string{"inter.broker.protocol.version": "2.6"},
		brokerSetups(1, 2, 3, 4)...)
	start(t, cluster, 1, 2, 3, 4)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 1}}})
	n := len(store.requests[store.sessions[0]])
	out := cluster.SendToController(
		request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{{TopicPartition: tp("t", 0),
			Replicas: []kafka.BrokerID{3, 4}}}}, "t-0")
	require.Empty(t, await(t, cluster, out))
	require.Equal(t, `{"partitions":{"0":[3,4]},"adding_replicas":{},"removing_replicas":{},"version":3}`,
		znodeData(t, store, "/brokers/topics/t"))
	require.Equal(t, `{"controller_epoch":1,"leader":3,"version":1,"leader_epoch":4,"isr":[3,4]}`,
		znodeData(t, store, "/brokers/topics/t/partitions/0/state"))
	require.Equal(t, []string{"get", "multi", "get", "multi", "get", "multi", "get", "multi", "get"},
		slices.Compact(requestKinds(store.matching(store.sessions[0], n, "/partitions/0/state"))),
		"want an epoch bump, an election, two ISR removals and a read for the notification")
	require.True(t, store.watched(store.sessions[0], n, "/brokers/topics/t/partitions/0/state"))
}

func requestKinds(list []string) (out []string) {
	for _, x := range list {
		word, _, _ := strings.Cut(x, " ")
		out = append(out, word)
	}
	return out
}

// The first controller on protocol 2.8 enables /feature and assigns topic IDs (recording
// 42-upgrade-ibp).
func TestUpgrade(t *testing.T) {
	cluster, store := newClusterWith(t, map[string]string{"inter.broker.protocol.version": "2.6"},
		brokerSetups(1, 2)...)
	start(t, cluster, 1, 2)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{1, 2}, {2, 1}}})
	stop := func(id kafka.BrokerID) {
		require.NoError(t, cluster.StopBroker(id))
		require.NoError(t, cluster.RunToIdle(100_000, nil))
		require.False(t, cluster.Running(id))
	}
	stop(1)
	require.NoError(t, cluster.SetBrokerProps(1, map[string]string{"inter.broker.protocol.version": "2.8"}))
	start(t, cluster, 1)
	require.Contains(t, znodeData(t, store, "/brokers/ids/1"), `"version":5`)
	require.Equal(t, `{"features":{},"version":1,"status":0}`, znodeData(t, store, "/feature"))
	require.Contains(t, znodeData(t, store, "/brokers/topics/t/partitions/0/state"), `"isr":[2,1]`,
		"written by the leader at 2.6")
	stop(2)
	require.True(t, cluster.Server(1).Controller().IsActive())
	require.Equal(t, `{"features":{},"version":1,"status":1}`, znodeData(t, store, "/feature"))
	require.Contains(t, znodeData(t, store, "/brokers/topics/t"), `"topic_id":"`)
}
