package server_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/sim"
)

// A log directory failure moves leadership only for the partitions in that directory. Here,
// creating d-0 fails the directory that holds b-0 (recording 35-logdir-failure).
func TestLogDirFailure(t *testing.T) {
	cluster, store := newClusterWith(t, nil, sim.BrokerSetup{ID: 1}, sim.BrokerSetup{ID: 2, LogDirs: 2},
		sim.BrokerSetup{ID: 3})
	start(t, cluster, 1, 2, 3)
	for _, x := range []struct {
		name     string
		replicas []kafka.BrokerID
	}{{"a", []kafka.BrokerID{2, 1}}, {"b", []kafka.BrokerID{2, 3}}, {"c", []kafka.BrokerID{2}}} {
		createTopics(t, cluster, request.NewTopic{Name: x.name, Assignment: [][]kafka.BrokerID{x.replicas}})
	}
	require.NoError(t, cluster.BlockLog(2, 1, "d-0", true))
	n, m := len(store.requests[store.sessions[0]]), len(store.requests[store.sessions[1]])
	createTopics(t, cluster, request.NewTopic{Name: "d", Assignment: [][]kafka.BrokerID{{2, 1}}})
	require.Equal(t, []string{"create /log_dir_event_notification/log_dir_event_"},
		store.matching(store.sessions[1], m, "log_dir_event"))
	require.Equal(t, []string{"children /log_dir_event_notification",
		"get /log_dir_event_notification/log_dir_event_0000000000",
		"multi check /controller_epoch + delete /log_dir_event_notification/log_dir_event_0000000000",
		"children /log_dir_event_notification"},
		store.matching(store.sessions[0], n, "log_dir_event"))
	for topic, want := range map[string]string{
		"a": `"leader":2,"version":1,"leader_epoch":0,"isr":[2,1]`,
		"b": `"leader":3,"version":1,"leader_epoch":1,"isr":[3]`,
		"c": `"leader":2,"version":1,"leader_epoch":0,"isr":[2]`,
		"d": `"leader":2,"version":1,"leader_epoch":0,"isr":[2,1]`,
	} {
		require.Equal(t, `{"controller_epoch":1,`+want+"}",
			znodeData(t, store, "/brokers/topics/"+topic+"/partitions/0/state"), topic)
	}
	require.Equal(t, "KAFKA_STORAGE_ERROR",
		await(t, cluster, cluster.SendToBroker(2, request.Produce{
			TopicPartition: tp("b", 0), Batch: kafka.Batch{Records: 1},
		}, "b-0")))
	require.NoError(t, cluster.StopBroker(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.NoError(t, cluster.BlockLog(2, 1, "d-0", false))
	start(t, cluster, 2)
	require.Contains(t, znodeData(t, store, "/brokers/topics/b/partitions/0/state"), `"isr":[3,2]`)

	require.NoError(t, cluster.FailLogDir(2, 0))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.EqualError(t, cluster.FailLogDir(2, 0), "log directory 0 of broker 2 has already failed")
	require.NoError(t, cluster.FailLogDir(2, 1))
	require.NoError(t, cluster.RunToIdle(1_000_000, nil))
	require.False(t, cluster.Running(2), "a broker with no online directory should exit")
}
