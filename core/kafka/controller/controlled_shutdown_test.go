package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// These tests cover the handover of partitions by a broker that is shutting down.

func TestControlledShutdownMovesLeadersAndShrinksIsrs(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(2, 1, 3), ids(1, 2, 3))
	_, stat, _ := cluster.store.Node("/brokers/ids/2")
	send := func(epoch int64) (got request.ControlledShutdownResponse) {
		one.controller.ControlledShutdown(request.ControlledShutdown{BrokerID: 2, BrokerEpoch: epoch},
			func(r request.ControlledShutdownResponse) { got = r })
		cluster.run()
		return got
	}
	require.Equal(t, kafka.STALE_BROKER_EPOCH, send(stat.Czxid-1).Error)
	require.Equal(t, request.ControlledShutdownResponse{}, send(stat.Czxid))
	require.Equal(t, "1/[1 3]/1", cluster.state("a-0"))
	require.Equal(t, "1/[1 3]/1", cluster.state("a-1"))
	require.Equal(t, []string{
		"LeaderAndIsr>2 a-0 1/[1 3]/1 new=false",
		"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 3]/1 offline=[2]",
		"StopReplica>2 a-1 epoch=0 delete=false",
		"UpdateMetadata>2 live=[1 2 3]; a-1 1/[1 3]/1 offline=[2]",
		"StopReplica>2 a-1 epoch=0 delete=false",
	}, cluster.sentTo(2))
}

func TestControlledShutdownOfLastIsrMember(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2, 3))
	for _, c := range []struct {
		id        kafka.BrokerID
		remaining []kafka.TopicPartition
		state     string
	}{{3, nil, "1/[1 2]/1"}, {2, nil, "1/[1]/2"}, {1, []kafka.TopicPartition{topicPartition("a", 0)}, "1/[1]/2"}} {
		var got request.ControlledShutdownResponse
		one.controller.ControlledShutdown(request.ControlledShutdown{
			BrokerID:    c.id,
			BrokerEpoch: kafka.UnknownBrokerEpoch,
		}, func(r request.ControlledShutdownResponse) {
			got = r
		})
		cluster.run()
		require.Equal(t, c.remaining, got.Remaining)
		require.Equal(t, c.state, cluster.state("a-0"))
	}
}
