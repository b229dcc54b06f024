package controller

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// These tests cover the delivery of requests to an unreachable broker.

func TestChannelRetriesTheSameRequest(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(2, 1))
	fail := true
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		if to == 2 && fail {
			return request.ControlResponse{}, errors.New("the connection broke")
		}
		return successResponse(r), nil
	}
	cluster.createTopic("b", ids(2))
	require.Equal(t, []string{"LeaderAndIsr>2 b-0 2/[2]/0 new=true"}, cluster.sentTo(2),
		"the UpdateMetadata waits behind it")
	require.Len(t, state.Requests.At("1>2").Names(cluster.doc), 2, "the failed request is queued again")
	one.fireTimer("retry 2")
	require.Len(t, cluster.sentTo(2), 2)
	fail = false
	one.fireTimer("retry 2")
	require.Equal(t, []string{
		"LeaderAndIsr>2 b-0 2/[2]/0 new=true",
		"LeaderAndIsr>2 b-0 2/[2]/0 new=true",
		"LeaderAndIsr>2 b-0 2/[2]/0 new=true",
		"UpdateMetadata>2 live=[1 2 3]; b-0 2/[2]/0 offline=[]",
	}, cluster.sentTo(2))
	require.Empty(t, state.Requests.At("1>2").Names(cluster.doc))
	require.Len(t, cluster.sentTo(3), 1, "other brokers are not blocked")
}

// makeUnreachable makes every request to a broker fail, so that the requests for it stay queued.
func (cluster *testCluster) makeUnreachable(id kafka.BrokerID) {
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		if to == id {
			return request.ControlResponse{}, errors.New("the connection broke")
		}
		return successResponse(r), nil
	}
}

func TestRemoveBrokerDiscardsQueuedRequests(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(2, 1))
	cluster.makeUnreachable(2)
	cluster.createTopic("b", ids(2, 1))
	cluster.kill(two)
	require.Empty(t, one.timers, "the retry timer is canceled")
	require.Empty(t, state.Requests.At("1>2").Names(cluster.doc))
	require.False(t, state.Channel("1", "2").Exists(cluster.doc))
	require.Equal(t, []string{"r13", "r15"}, firstTraced[events.ChannelClosed](cluster).Dropped)
}

func TestBounceDiscardsRequestsQueuedOnTheOldChannel(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(2, 1))
	cluster.makeUnreachable(2)
	cluster.createTopic("b", ids(2, 1))
	queued := state.Requests.At("1>2").Names(cluster.doc)
	require.Len(t, queued, 2, "the new topic's LeaderAndIsr and UpdateMetadata")

	var epochs []int64 // those in the requests that reach the restarted broker
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		if to == 2 {
			epochs = append(epochs, r.(request.ControlRequest).Header().BrokerEpoch)
		}
		return successResponse(r), nil
	}
	cluster.clearLogs()
	bounce(cluster, two)
	require.Empty(t, one.timers, "the old channel's retry is canceled")
	require.Equal(t, queued, firstTraced[events.ChannelClosed](cluster).Dropped)
	require.Empty(t, state.Requests.At("1>2").Names(cluster.doc))
	epoch := one.controller.ctx.liveBrokerEpochs[2]
	require.Equal(t, []int64{epoch, epoch, epoch}, epochs, "only the three requests of its startup arrive")
}
