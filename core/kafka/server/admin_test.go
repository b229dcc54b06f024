package server_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// Tests for admin request validation, leader election and partition reassignment.

// Invalid requests are rejected without writing to ZooKeeper (recording 43-invalid-requests).
func TestInvalidRequests(t *testing.T) {
	cluster, store := newClusterWith(t, nil, brokerSetups(1, 2)...)
	start(t, cluster, 1, 2)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{1, 2}}})
	writes := func() (n int) {
		for _, x := range store.requests[store.sessions[0]] {
			if word, _, _ := strings.Cut(x.text, " "); word == "set" || word == "create" ||
				word == "delete" || word == "multi" {
				n++
			}
		}
		return n
	}
	before := writes()
	move := func(p kafka.TopicPartition, to []kafka.BrokerID) request.Request {
		return request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{{TopicPartition: p,
			Replicas: to}}}
	}
	for _, c := range []struct {
		ask  request.Request
		want string
	}{
		{
			request.CreateTopics{Topics: []request.NewTopic{{Name: "t", Assignment: [][]kafka.BrokerID{{1}}}}},
			"TOPIC_ALREADY_EXISTS",
		},
		{
			request.CreateTopics{Topics: []request.NewTopic{{Name: "..", Assignment: [][]kafka.BrokerID{{1}}}}},
			"INVALID_TOPIC_EXCEPTION",
		},
		{
			request.CreateTopics{Topics: []request.NewTopic{{
				Name:       "c",
				Assignment: [][]kafka.BrokerID{{1}},
				Config:     []request.ConfigEntry{{Key: "x", Value: "1"}},
			}}},
			"INVALID_CONFIG",
		},
		{move(tp("t", 0), []kafka.BrokerID{1, 9}), "INVALID_REPLICA_ASSIGNMENT"},
		{move(tp("t", 5), []kafka.BrokerID{1, 2}), "UNKNOWN_TOPIC_OR_PARTITION"},
		{move(tp("t", 0), []kafka.BrokerID{1, 1}), "INVALID_REPLICA_ASSIGNMENT"},
		{move(tp("t", 0), nil), "NO_REASSIGNMENT_IN_PROGRESS"},
		{
			request.CreatePartitions{Topics: []request.NewPartitions{{Name: "t", Count: 2,
				Assignment: [][]kafka.BrokerID{{1, 2, 3}}}}},
			"INVALID_REPLICA_ASSIGNMENT",
		},
		{setConfig("topics", "t", "retention.ms", "abc"), "INVALID_REQUEST"},
		{setConfig("topics", "t", "retention.weeks", "1"), "INVALID_CONFIG"},
		{setConfig("topics", "ghost", "retention.ms", "1"), "UNKNOWN_TOPIC_OR_PARTITION"},
		{setConfig("topics", "", "retention.ms", "1"), "INVALID_REQUEST"},
		{setConfig("topics", "t", "retention.ms", "1", "retention.ms", "2"), "INVALID_REQUEST"},
		{setConfig("topics", "t", "min.compaction.lag.ms", "9", "max.compaction.lag.ms", "8"), "INVALID_CONFIG"},
		{setConfig("brokers", "2", "log.cleaner.threads", "2"), "INVALID_REQUEST"}, // sent to broker 1
		{setConfig("brokers", "one", "log.cleaner.threads", "2"), "INVALID_REQUEST"},
		{setConfig("brokers", "", "listeners", "PLAINTEXT://x:1"), "INVALID_REQUEST"},
		{setConfig("brokers", "1", "zookeeper.connect", "x"), "INVALID_REQUEST"},
		{setConfig("brokers", "1", "num.io.threads", "17"), "INVALID_REQUEST"},
		{setConfig("brokers", "1", "advertised.listeners", "EXTRA://x:1"), "INVALID_REQUEST"},
		{quota("producer_byte_rate", 1.5, request.QuotaEntity{Type: "user", Name: "a"}), "INVALID_REQUEST"},
		{quota("bytes", 1, request.QuotaEntity{Type: "user", Name: "a"}), "INVALID_REQUEST"},
		{quota("connection_creation_rate", 1, request.QuotaEntity{Type: "ip", Name: "1.2.3"}), "INVALID_REQUEST"},
		{quota("producer_byte_rate", 1, request.QuotaEntity{Type: "ip", Name: "1.2.3.4"},
			request.QuotaEntity{Type: "user", Name: "a"}), "INVALID_REQUEST"},
		{quota("producer_byte_rate", 1), "INVALID_REQUEST"},
		{request.DeleteTopics{Topics: []string{"ghost"}}, "UNKNOWN_TOPIC_OR_PARTITION"},
		{request.ElectLeaders{Partitions: []kafka.TopicPartition{tp("t", 0)}}, "ELECTION_NOT_NEEDED"},
		{request.ElectLeaders{Partitions: []kafka.TopicPartition{tp("g", 0)}}, "UNKNOWN_TOPIC_OR_PARTITION"},
	} {
		require.Equal(t, c.want, await(t, cluster, cluster.SendToController(c.ask, "x")), "%+v", c.ask)
	}
	require.Equal(t, before, writes())
}

// ElectLeaders matches recordings 20-elect-preferred-api and 44-elect-unclean-api.
func TestElectLeaders(t *testing.T) {
	cluster, store := newClusterWith(t, nil, brokerSetups(1, 2, 3)...)
	start(t, cluster, 1, 2, 3)
	createTopics(t, cluster,
		request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 3, 1}, {3, 2, 1}, {2, 1, 3}}})
	require.NoError(t, cluster.KillBroker(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	preferred := func(tps ...kafka.TopicPartition) string {
		return await(t, cluster, cluster.SendToController(request.ElectLeaders{Partitions: tps}, "elect"))
	}
	require.Equal(t, "PREFERRED_LEADER_NOT_AVAILABLE", preferred(tp("t", 0)))
	start(t, cluster, 2)
	require.Empty(t, preferred(tp("t", 0)))
	require.Equal(t, "ELECTION_NOT_NEEDED", preferred(tp("t", 0)))
	out := cluster.SendToController(request.ElectLeaders{}, "*")
	require.Empty(t, await(t, cluster, out))
	require.Equal(t, []request.PartitionResult{{TopicPartition: tp("t", 2)}},
		out.Response.(request.PartitionResponse).Partitions,
		"partitions that need no election should be omitted")
	require.Contains(t, znodeData(t, store, "/brokers/topics/t/partitions/2/state"), `"leader":2`)

	createTopics(t, cluster, request.NewTopic{Name: "u", Assignment: [][]kafka.BrokerID{{2, 3}}})
	unclean := func() string {
		return await(t, cluster,
			cluster.SendToController(request.ElectLeaders{Unclean: true,
				Partitions: []kafka.TopicPartition{tp("u", 0)}},
				"elect"))
	}
	require.Equal(t, "ELECTION_NOT_NEEDED", unclean())
	require.NoError(t, cluster.KillBroker(3))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.NoError(t, cluster.KillBroker(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.Equal(t, "ELIGIBLE_LEADERS_NOT_AVAILABLE", unclean())
	start(t, cluster, 3)
	require.Empty(t, unclean())
	require.Contains(t, znodeData(t, store, "/brokers/topics/u/partitions/0/state"), `"leader":3`)
}

// A reassignment is accepted immediately, is listed while in progress, and completes when the new
// replicas join the ISR (recording 23-reassign-full).
func TestReassign(t *testing.T) {
	cluster, store := newClusterWith(t, nil, brokerSetups(1, 2, 3, 4, 5)...)
	start(t, cluster, 1, 2, 3, 4, 5)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 3}}})
	require.NoError(t, cluster.PauseBroker(5))
	out := cluster.SendToController(
		request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{{TopicPartition: tp("t", 0),
			Replicas: []kafka.BrokerID{4, 5}}}}, "t-0")
	require.NoError(t, cluster.RunToIdle(1_000_000, func() bool { return out.Done }))
	require.Empty(t, out.Error)
	listed := cluster.SendToController(request.ListPartitionReassignments{}, "*")
	require.NoError(t, cluster.RunToIdle(1_000_000, func() bool { return listed.Done }))
	require.Equal(t, []request.OngoingReassignment{{
		TopicPartition: tp("t", 0),
		ReplicaAssignment: kafka.ReplicaAssignment{
			Replicas: []kafka.BrokerID{4, 5, 2, 3}, Adding: []kafka.BrokerID{4, 5}, Removing: []kafka.BrokerID{2, 3}},
	}},
		listed.Response.(request.ListPartitionReassignmentsResponse).Partitions)
	require.NoError(t, cluster.ResumeBroker(5))
	require.NoError(t, cluster.RunToIdle(1_000_000, nil))
	require.Contains(t, znodeData(t, store, "/brokers/topics/t"), `"partitions":{"0":[4,5]}`)
	require.Contains(t, znodeData(t, store, "/brokers/topics/t/partitions/0/state"), `"leader":4`)
}
