package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover ISR changes that brokers report through AlterIsr or ZooKeeper notifications.

func TestAlterIsr(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2, 3))
	resp := cluster.alterIsr(one, 1, "a-0", 0, ids(1, 3), 0)
	require.Equal(t, kafka.NONE, resp.Error)
	require.Equal(t, []request.AlterIsrResult{{TopicPartition: topicPartition("a", 0),
		LeaderAndIsr: kafka.LeaderAndIsr{Leader: 1, ISR: ids(1, 3), ZkVersion: 1}}}, resp.Partitions)
	require.Equal(t, "1/[1 3]/0", cluster.state("a-0"), "the leader epoch stays")
	require.Equal(t, []string{
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/0/state 1/[1 3]/0)",
		"1: get /brokers/topics/a/partitions/0/state",
	}, cluster.zkRequests)
	require.Equal(t, []string{
		"UpdateMetadata>1 live=[1 2 3]; a-0 1/[1 3]/0 offline=[]",
		"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 3]/0 offline=[]",
		"UpdateMetadata>3 live=[1 2 3]; a-0 1/[1 3]/0 offline=[]",
	}, cluster.sent, "no LeaderAndIsr")
}

func TestAlterIsrValidation(t *testing.T) {
	cluster, one, two, three := threeBrokers(t, "a", ids(1, 2))
	for _, c := range []struct {
		name     string
		send     func() request.AlterIsrResponse
		topLevel kafka.Error
		first    kafka.Error
	}{
		{"unchanged", func() request.AlterIsrResponse {
			return cluster.alterIsr(one, 1, "a-0", 0, ids(1, 2), 99)
		}, kafka.NONE, kafka.NONE},
		{"unknown", func() request.AlterIsrResponse {
			return cluster.alterIsr(one, 1, "b-0", 0, ids(1), 0)
		}, kafka.NONE, kafka.UNKNOWN_TOPIC_OR_PARTITION},
		{"version", func() request.AlterIsrResponse {
			return cluster.alterIsr(one, 1, "a-0", 0, ids(1), 7)
		}, kafka.NONE, kafka.INVALID_UPDATE_VERSION},
		{"not the controller", func() request.AlterIsrResponse {
			return cluster.alterIsr(two, 1, "a-0", 0, ids(1), 0)
		}, kafka.NOT_CONTROLLER, kafka.NONE},
		{"unknown broker", func() request.AlterIsrResponse {
			return cluster.alterIsr(one, 9, "a-0", 0, ids(1), 0)
		}, kafka.STALE_BROKER_EPOCH, kafka.NONE},
	} {
		resp := c.send()
		require.Equal(t, c.topLevel, resp.Error, c.name)
		if len(resp.Partitions) > 0 {
			require.Equal(t, c.first, resp.Partitions[0].Error, c.name)
		}
	}
	require.Equal(t, "1/[1 2]/0", cluster.state("a-0"))
	cluster.kill(three)
	cluster.kill(two)
	require.Equal(t, "1/[1]/1", cluster.state("a-0"))
	require.Equal(t, kafka.FENCED_LEADER_EPOCH, cluster.alterIsr(one, 1, "a-0", 0, ids(1, 2), 1).Partitions[0].Error)
	require.Equal(t, kafka.NONE, cluster.alterIsr(one, 1, "a-0", 1, ids(1, 2), 1).Partitions[0].Error,
		"the controller does not check that ISR members are alive")
}

func TestFencedAlterIsrDoesNotResign(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2))
	cluster.apply(zk.Op{Kind: zk.Set, Path: "/controller_epoch", Data: []byte("5"), Version: -1})
	require.Equal(t, kafka.UNKNOWN_SERVER_ERROR, cluster.alterIsr(one, 1, "a-0", 0, ids(1), 0).Error)
	require.True(t, one.controller.IsActive())
	require.Empty(t, cluster.tracedNames(eventFailures...))
}

func TestIsrChangeAndLogDirNotifications(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2))
	cluster.do(zk.Op{
		Kind:    zk.Set,
		Path:    "/brokers/topics/a/partitions/0/state",
		Version: -1,
		Data: zkdata.EncodeTopicPartitionState(kafka.Leadership{
			ControllerEpoch: 1,
			LeaderAndIsr:    kafka.LeaderAndIsr{Leader: 1, ISR: ids(1)},
		}),
	})
	cluster.clearLogs()
	cluster.do(zk.Op{
		Kind: zk.Create,
		Mode: zk.PersistentSequential,
		Path: zkdata.IsrChangeSequencePath,
		Data: zkdata.EncodeIsrChange([]kafka.TopicPartition{topicPartition("a", 0)}),
	})
	require.Equal(t, ids(1), leadershipOf(one.controller.ctx, topicPartition("a", 0)).ISR)
	require.Equal(t, []string{"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1]/0 offline=[]"}, cluster.sentTo(2))

	cluster.clearLogs()
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		resp := successResponse(r)
		if to == 1 && len(resp.Errors) > 0 {
			resp.Errors[0].Error = kafka.KAFKA_STORAGE_ERROR
		}
		return resp, nil
	}
	cluster.do(zk.Op{
		Kind: zk.Create,
		Mode: zk.PersistentSequential,
		Path: zkdata.LogDirEventSequencePath,
		Data: zkdata.EncodeLogDirEvent(1),
	})
	require.Equal(t, "-1/[1]/1", cluster.state("a-0"), "the only ISR member is on the failed directory")
	require.Equal(t, kafka.OfflinePartition, one.controller.ctx.partitionState(topicPartition("a", 0)))
	for _, path := range []string{"/isr_change_notification", "/log_dir_event_notification"} {
		_, stat, _ := cluster.store.Node(path)
		require.Zero(t, stat.NumChildren, path)
	}
	require.Empty(t, cluster.tracedNames(eventFailures...))
}
