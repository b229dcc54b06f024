package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// These tests cover the requests that a batch builds. Most are ported from Kafka's
// ControllerChannelManagerTest. Where Kafka checks a request's version number, they check the
// fields that the protocol version includes.

// batchFixture holds the batch of controller 1 at epoch 1. Brokers 1, 2 and 3 are live with broker
// epoch 1, and topics foo and bar have two partitions each. There is no event thread, so response
// events stay in the queue.
type batchFixture struct {
	*testing.T
	cluster  *testCluster
	broker   *testBroker
	received map[kafka.BrokerID][]request.ControlRequest
	reply    func(request.Request) request.ControlResponse
}

func newBatchFixture(t *testing.T, protocol kafka.APIVersion, dead ...kafka.BrokerID) *batchFixture {
	cluster, p := stateMachineFixture(t, 1, 2, 3)
	f := &batchFixture{
		T:        t,
		cluster:  cluster,
		broker:   p,
		received: map[kafka.BrokerID][]request.ControlRequest{},
		reply:    successResponse,
	}
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		f.received[to] = append(f.received[to], r.(request.ControlRequest))
		return f.reply(r), nil
	}
	p.controller.config.Protocol = protocol
	p.controller.batch.controllerID, p.controller.batch.protocol = 1, protocol
	ctx := p.controller.ctx
	ctx.setEpoch(1, 0)
	ctx.setAllTopics(setOf("foo", "bar"))
	for i, topic := range []string{"foo", "bar"} {
		require.NoError(t, ctx.addTopicID(topic, kafka.UUID{byte(i + 1)}))
		for n, list := range [][]kafka.BrokerID{ids(1, 2, 3), ids(2, 3, 1)} {
			require.NoError(t, ctx.putAssignment(topicPartition(topic, int32(n)), replicas(list...)))
		}
	}
	ctx.removeLiveBrokers(dead)
	return f
}

// setLeader caches a leader and ISR with controller epoch 1 and leader epoch 0.
func (f *batchFixture) setLeader(
	tp kafka.TopicPartition, leader kafka.BrokerID, isr ...kafka.BrokerID,
) {
	require.NoError(f, f.broker.controller.ctx.putLeadership(tp,
		kafka.Leadership{ControllerEpoch: 1, LeaderAndIsr: kafka.LeaderAndIsr{Leader: leader, ISR: isr}}))
}

var threePartitions = []kafka.TopicPartition{topicPartition("foo", 0), topicPartition("foo", 1),
	topicPartition("bar", 1)}

// setThreeLeaders makes brokers 1, 2 and 3 the leaders of threePartitions.
func (f *batchFixture) setThreeLeaders(isrs ...[]kafka.BrokerID) {
	for i, tp := range threePartitions {
		var isr []kafka.BrokerID
		if len(isrs) > 0 {
			isr = isrs[i]
		}
		f.setLeader(tp, kafka.BrokerID(i+1), isr...)
	}
}

// send sends a batch filled by add and delivers the responses.
func (f *batchFixture) send(add func(b *requestBatch)) {
	f.broker.runOnThread(func() {
		require.NoError(f, f.broker.controller.batch.newBatch())
		add(f.broker.controller.batch)
		require.NoError(f, f.broker.controller.batch.sendRequestsToBrokers(1))
	})
}

// events returns the queued response events.
func (f *batchFixture) events() (out []controlResponse) {
	q := f.broker.controller.eventManager
	for _, item := range q.events {
		out = append(out, item.event.(controlResponse))
	}
	return out
}

func (f *batchFixture) addLeaderAndIsr(to []kafka.BrokerID, partitions ...kafka.TopicPartition) {
	f.send(func(b *requestBatch) {
		for _, tp := range partitions {
			b.addLeaderAndIsr(to, tp, leadershipOf(b.ctx, tp), replicas(1, 2, 3), false)
		}
	})
}

func (f *batchFixture) addStopReplica(to []kafka.BrokerID, partitions ...kafka.TopicPartition) {
	f.send(func(b *requestBatch) {
		for _, tp := range partitions {
			b.addStopReplica(to, tp, false)
		}
	})
}

func recipientsOf(to map[kafka.BrokerID][]request.ControlRequest) []kafka.BrokerID {
	return sortedKeys(to)
}

// forEachProtocol runs f for every inter.broker.protocol.version.
func forEachProtocol(t *testing.T, f func(t *testing.T, v kafka.APIVersion)) {
	for v := kafka.APIVersion(0); v <= kafka.LatestAPIVersion(); v++ {
		t.Run(v.String(), func(t *testing.T) { f(t, v) })
	}
}

// expectedHeader returns the common request fields. There is no broker epoch before 2.2-IV0.
func expectedHeader(v kafka.APIVersion) request.Control {
	h := request.Control{ControllerID: 1, ControllerEpoch: 1, BrokerEpoch: 1}
	if v < kafka.V2_2_IV0 {
		h.BrokerEpoch = -1
	}
	return h
}

// requireStopsThreePartitions asserts that r stops threePartitions at leader epoch 0 without
// deleting them.
func requireStopsThreePartitions(t *testing.T, r request.ControlRequest) {
	got := map[kafka.TopicPartition]request.StopReplicaPartition{}
	for _, p := range r.(request.StopReplica).Partitions {
		got[p.TopicPartition] = p
	}
	want := map[kafka.TopicPartition]request.StopReplicaPartition{}
	for _, tp := range threePartitions {
		want[tp] = request.StopReplicaPartition{TopicPartition: tp}
	}
	require.Equal(t, want, got)
}

func TestLeaderAndIsrCombinesPartitions(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion())
	f.setThreeLeaders(ids(1, 2), ids(2, 3), ids(1, 3))
	f.addLeaderAndIsr(ids(2), threePartitions...)
	require.Len(t, f.received[2], 2)
	l := f.received[2][0].(request.LeaderAndIsr)
	require.IsType(t, request.UpdateMetadata{}, f.received[2][1])
	require.Equal(t, request.Control{ControllerID: 1, ControllerEpoch: 1, BrokerEpoch: 1}, l.Control)
	got := map[kafka.TopicPartition]kafka.LeaderAndIsr{}
	for _, p := range l.Partitions {
		got[p.TopicPartition] = p.LeaderAndIsr
		require.Equal(t, f.broker.controller.ctx.topicIDs[p.Topic], p.TopicID)
		require.NotEqual(t, kafka.UUID{}, p.TopicID)
	}
	require.Equal(t, map[kafka.TopicPartition]kafka.LeaderAndIsr{topicPartition("foo", 0): {Leader: 1, ISR: ids(1, 2)},
		topicPartition("foo", 1): {Leader: 2, ISR: ids(2, 3)},
		topicPartition("bar", 1): {Leader: 3, ISR: ids(1, 3)}}, got)
	responses := filter(f.events(), func(ev controlResponse) bool {
		return ev.name() == "LeaderAndIsrResponseReceived"
	})
	require.Len(t, responses, 1)
	require.Equal(t, kafka.BrokerID(2), responses[0].broker)
	require.Equal(t, successResponse(l), responses[0].response, "the response covers all three partitions")
	for _, other := range ids(1, 3) {
		require.Len(t, f.received[other], 1)
		require.IsType(t, request.UpdateMetadata{}, f.received[other][0])
	}
}

func TestLeaderAndIsrSkipsDeadBrokers(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion(), 3)
	f.broker.controller.ctx.setShuttingDown(2)
	f.setLeader(topicPartition("foo", 0), 1, 1, 2)
	var before int
	f.send(func(b *requestBatch) {
		b.addLeaderAndIsr(ids(1, 2, 3), topicPartition("foo", 0),
			leadershipOf(b.ctx, topicPartition("foo", 0)), replicas(1, 2, 3), false)
		before = f.broker.controller.eventManager.len()
	})
	require.Zero(t, before, "no event is enqueued before the response")
	require.Equal(t, ids(1, 2), recipientsOf(f.received))
	for _, id := range ids(1, 2) {
		require.Len(t, f.received[id], 2)
		l := f.received[id][0].(request.LeaderAndIsr)
		require.Len(t, l.Partitions, 1)
		require.Equal(t, topicPartition("foo", 0), l.Partitions[0].TopicPartition)
		require.IsType(t, request.UpdateMetadata{}, f.received[id][1])
	}
}

func TestLeaderAndIsrFollowsProtocolVersion(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, v kafka.APIVersion) {
		f := newBatchFixture(t, v)
		f.setLeader(topicPartition("foo", 0), 1, 1, 2)
		f.addLeaderAndIsr(ids(2), topicPartition("foo", 0))
		l := f.received[2][0].(request.LeaderAndIsr)
		require.Equal(t, expectedHeader(v), l.Control)
		require.Equal(t, v >= kafka.V2_8_IV1, l.Partitions[0].TopicID == kafka.UUID{1})
		require.Equal(t, v < kafka.V2_8_IV1, l.Partitions[0].TopicID == kafka.UUID{})
	})
}

func TestUpdateMetadataContentsAndResponse(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion())
	f.setThreeLeaders(ids(1, 2), ids(2, 3), ids(1, 3))
	f.reply = func(r request.Request) request.ControlResponse {
		return request.ControlResponse{RequestKind: r.Kind(), Error: kafka.STALE_BROKER_EPOCH}
	}
	f.send(func(b *requestBatch) { b.addUpdateMetadata(ids(2), threePartitions) })
	require.Equal(t, ids(2), recipientsOf(f.received))
	require.Len(t, f.received[2], 1)
	u := f.received[2][0].(request.UpdateMetadata)
	require.Equal(t, expectedHeader(kafka.LatestAPIVersion()), u.Control)
	got := map[kafka.TopicPartition]kafka.LeaderAndIsr{}
	topics := map[string]kafka.UUID{}
	for _, p := range u.Partitions {
		got[p.TopicPartition], topics[p.Topic] = p.LeaderAndIsr, p.TopicID
	}
	require.Equal(t, map[kafka.TopicPartition]kafka.LeaderAndIsr{topicPartition("foo", 0): {Leader: 1, ISR: ids(1, 2)},
		topicPartition("foo", 1): {Leader: 2, ISR: ids(2, 3)},
		topicPartition("bar", 1): {Leader: 3, ISR: ids(1, 3)}}, got)
	require.Equal(t, map[string]kafka.UUID{"foo": {1}, "bar": {2}}, topics)
	require.Equal(t, []kafka.Broker{reachableBroker(1), reachableBroker(2), reachableBroker(3)}, u.LiveBrokers)
	require.Len(t, f.events(), 1)
	ev := f.events()[0]
	require.Equal(t, "UpdateMetadataResponseReceived", ev.name())
	require.Equal(t, kafka.BrokerID(2), ev.broker)
	require.Equal(t, kafka.STALE_BROKER_EPOCH, ev.response.Error)
}

func TestUpdateMetadataSkipsDeadBrokers(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion(), 3)
	f.broker.controller.ctx.setShuttingDown(2)
	f.send(func(b *requestBatch) { b.addUpdateMetadata(ids(1, 2, 3), nil) })
	require.Equal(t, ids(1, 2), recipientsOf(f.received))
	for _, id := range ids(1, 2) {
		require.Len(t, f.received[id], 1)
		u := f.received[id][0].(request.UpdateMetadata)
		require.Empty(t, u.Partitions)
		require.Equal(t, []kafka.Broker{reachableBroker(1), reachableBroker(2)}, u.LiveBrokers)
	}
}

func TestUpdateMetadataFollowsProtocolVersion(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, v kafka.APIVersion) {
		f := newBatchFixture(t, v)
		var before int
		f.send(func(b *requestBatch) {
			b.addUpdateMetadata(ids(2), nil)
			before = f.broker.controller.eventManager.len()
		})
		require.Zero(t, before)
		require.Equal(t, ids(2), recipientsOf(f.received))
		require.Equal(t, expectedHeader(v), f.received[2][0].(request.UpdateMetadata).Control)
	})
}

func TestStopReplicaWithoutDeleteEnqueuesNoEvent(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion())
	f.setThreeLeaders()
	f.addStopReplica(ids(2), threePartitions...)
	require.Equal(t, ids(2), recipientsOf(f.received))
	require.Len(t, f.received[2], 1)
	requireStopsThreePartitions(t, f.received[2][0])
	require.Empty(t, f.events())
}

func TestStopReplicaIsGroupedByBroker(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion())
	f.setThreeLeaders()
	f.addStopReplica(ids(2, 3), threePartitions...)
	require.Equal(t, ids(2, 3), recipientsOf(f.received))
	for _, id := range ids(2, 3) {
		require.Len(t, f.received[id], 1)
		requireStopsThreePartitions(t, f.received[id][0])
	}
	require.Empty(t, f.events())
}

func TestStopReplicaSkipsDeadBrokers(t *testing.T) {
	f := newBatchFixture(t, kafka.LatestAPIVersion(), 3)
	f.broker.controller.ctx.setShuttingDown(2)
	f.setThreeLeaders()
	f.addStopReplica(ids(2, 3), threePartitions...)
	require.Equal(t, ids(2), recipientsOf(f.received))
	require.Len(t, f.received[2], 1)
	requireStopsThreePartitions(t, f.received[2][0])
	require.Empty(t, f.events())
}

func TestStopReplicaFollowsProtocolVersion(t *testing.T) {
	forEachProtocol(t, func(t *testing.T, v kafka.APIVersion) {
		f := newBatchFixture(t, v)
		f.setLeader(topicPartition("foo", 0), 1, 1, 2)
		f.addStopReplica(ids(2), topicPartition("foo", 0))
		require.Equal(t, ids(2), recipientsOf(f.received))
		s := f.received[2][0].(request.StopReplica)
		require.Equal(t, expectedHeader(v), s.Control)
		epoch := int32(-1)
		if v >= kafka.V2_6_IV0 {
			epoch = 0
		}
		require.Equal(t, []request.StopReplicaPartition{{TopicPartition: topicPartition("foo", 0), LeaderEpoch: epoch}},
			s.Partitions)
		require.Empty(t, f.events())
	})
}
