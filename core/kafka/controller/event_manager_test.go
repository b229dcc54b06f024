package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/zk"
)

// These tests cover the event queue and the event thread. Several are ported from Kafka's
// ControllerEventManagerTest, with trace timestamps in place of Kafka's timing metrics.

// eventTimes returns the times of the trace events of one type for the named controller event.
func (cluster *testCluster) eventTimes(like events.Event, name string) (out []int64) {
	for i, n := range cluster.events {
		if events.Name(n.Data) == events.Name(like) && n.Entity == name {
			out = append(out, cluster.times[i])
		}
	}
	return out
}

func TestQueueIsFIFOAndKeepsDuplicates(t *testing.T) {
	p := &testBroker{cluster: newTestCluster(t), id: 7}
	q := &eventManager{trace: newTracer(p, "7")}
	p.cluster.dumps = append(p.cluster.dumps, q.dump)
	for _, ev := range []event{brokerChangeEvent, brokerChangeEvent, topicChangeEvent} {
		q.put(ev)
	}
	require.Equal(t, 3, q.len())
	for _, want := range []string{"e1 BrokerChange", "e2 BrokerChange", "e3 TopicChange"} {
		item := q.take()
		require.Equal(t, want, item.id+" "+item.event.name())
		require.True(t, item.started)
	}
	require.Zero(t, q.len())
	require.Equal(t, "e4", q.put(reelectEvent).id, "IDs are not reused")
}

func TestClearAndPutPreemptsOldestFirst(t *testing.T) {
	p := &testBroker{cluster: newTestCluster(t), id: 7}
	q := &eventManager{trace: newTracer(p, "7")}
	p.cluster.dumps = append(p.cluster.dumps, q.dump)
	q.put(startupEvent)
	currentEventID := q.take()
	q.put(brokerChangeEvent)
	q.put(topicChangeEvent)
	var preempted []string
	expire := q.clearAndPut(expireEvent, func(ev event) {
		preempted = append(preempted, ev.name())
	})
	require.Equal(t, []string{"BrokerChange", "TopicChange"}, preempted)
	require.Equal(t, 1, q.len())
	require.False(t, expire.started)
	require.Same(t, expire, q.take())
	require.True(t, currentEventID.started)
	queued, dropped := events.EventQueued{}, events.EventPreempted{}
	require.Equal(t, names(queued, queued, queued, dropped, dropped, queued), p.cluster.tracedNames(queued, dropped))
}

func TestPreemptedRequestsGetErrorResponses(t *testing.T) {
	c := New(Config{BrokerID: 1}, &testBroker{cluster: newTestCluster(t), id: 1}, &zkclient.Client{}, nil)
	var shutdown kafka.Error
	c.preempt(controlledShutdown{reply: func(r request.ControlledShutdownResponse) { shutdown = r.Error }})
	require.Equal(t, kafka.STALE_CONTROLLER_EPOCH, shutdown)
	tp := kafka.TopicPartition{Topic: "a"}
	var elected map[kafka.TopicPartition]ElectionResult
	c.preempt(replicaLeaderElection{
		partitions: []kafka.TopicPartition{tp},
		reply:      func(r map[kafka.TopicPartition]ElectionResult) { elected = r },
	})
	require.Equal(t, map[kafka.TopicPartition]ElectionResult{tp: {Error: kafka.NOT_CONTROLLER}}, elected)
	c.preempt(alterIsrReceived{reply: func(request.AlterIsrResponse) {
		t.Fatal("a preempted AlterIsr must not get a response")
	}})
}

func TestEventIsProcessedOnce(t *testing.T) {
	cluster := newTestCluster(t)
	p := cluster.start(1)
	cluster.clearLogs()
	p.controller.putEvent(controlResponse{
		eventName:  "UpdateMetadataResponseReceived",
		eventState: StateUpdateMetadataResponseReceived,
		broker:     1,
	})
	cluster.run()
	require.Equal(t, names(events.EventQueued{}, events.EventStarted{}, events.EventFinished{}),
		cluster.tracedNames(events.EventQueued{}, events.EventStarted{}, events.EventFinished{}))
	require.Len(t, cluster.eventTimes(events.EventFinished{}, "UpdateMetadataResponseReceived"), 1)
}

func TestEventQueueTime(t *testing.T) {
	cluster := newTestCluster(t)
	p := cluster.start(1)
	cluster.clearLogs()
	begin := cluster.now
	cluster.beforeZk = func(_ *testBroker, ops []zk.Op) {
		if ops[0].Kind == zk.Children && ops[0].Path == "/brokers/topics" {
			cluster.now += 500
		}
	}
	p.controller.putEvent(topicChangeEvent)
	p.controller.putEvent(topicChangeEvent)
	cluster.run()
	require.Equal(t, []int64{begin, begin}, cluster.eventTimes(events.EventQueued{}, "TopicChange"))
	require.Equal(t, []int64{begin, begin + 500}, cluster.eventTimes(events.EventStarted{}, "TopicChange"),
		"in the queue for 0 and for 500 ms")
}

func TestStateReflectsCurrentEvent(t *testing.T) {
	cluster := newTestCluster(t)
	p := cluster.start(1)
	cluster.createTopic("a", ids(1))
	cluster.clearLogs()
	var during State
	cluster.dumps = append(cluster.dumps, func(*state.Changes) { // runs on every trace event
		if p.controller.currentEventID != "" {
			during = p.controller.state
		}
	})
	require.Equal(t, StateIdle, p.controller.state)
	p.controller.putEvent(autoLeaderRebalanceEvent)
	cluster.run()
	require.Equal(t, StateAutoLeaderBalance, during)
	require.EqualValues(t, 6, during)
	require.Equal(t, StateIdle, p.controller.state)
	require.Len(t, cluster.eventTimes(events.EventStarted{}, "AutoPreferredReplicaLeaderElection"), 1,
		"one tick of AutoLeaderBalanceRateAndTimeMs")
	require.Len(t, cluster.eventTimes(events.EventFinished{}, "AutoPreferredReplicaLeaderElection"), 1)
}

func TestShutdownPreemptsQueuedEventsAndWaits(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.skipDumpCheck = true
	p := cluster.start(1)
	cluster.createTopic("a", ids(1))
	cluster.clearLogs()
	gate := false
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if ops[0].Kind == zk.Children && ops[0].Path == "/brokers/topics" && !gate {
			p.Wait("gate", func() bool { return gate })
		}
	}
	p.controller.putEvent(topicChangeEvent)
	cluster.run()
	require.NotEmpty(t, p.controller.currentEventID, "the event thread is busy")
	preempted := 0
	for range 2 {
		p.controller.ElectLeaders([]kafka.TopicPartition{topicPartition("a", 0)}, false,
			func(r map[kafka.TopicPartition]ElectionResult) {
				require.Equal(t,
					map[kafka.TopicPartition]ElectionResult{topicPartition("a", 0): {Error: kafka.NOT_CONTROLLER}}, r)
				preempted++
			})
	}
	down := false
	p.Go("shutdown", func() {
		p.controller.Shutdown()
		down = true
	})
	cluster.run()
	require.Equal(t, 2, preempted, "both events are preempted before Shutdown returns")
	require.False(t, down, "Shutdown waits for the event thread")
	gate = true
	cluster.run()
	require.True(t, down)
	require.Equal(t, 2, preempted)
	require.Len(t, traced[events.EventPreempted](cluster), 2)
	require.Empty(t, cluster.eventTimes(events.EventStarted{}, "ReplicaLeaderElection"),
		"a preempted event is never processed")
}
