package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
)

// These tests cover replica state transitions. Most are ported from Kafka's
// ReplicaStateMachineTest.

var testReplica = kafka.PartitionReplica{TopicPartition: testPartition, Replica: 5}

// replicaFixture is stateMachineFixture with testReplica in the given state.
func replicaFixture(
	t *testing.T, from kafka.ReplicaState, alive ...kafka.BrokerID,
) (*testCluster, *testBroker) {
	cluster, p := stateMachineFixture(t, alive...)
	if from != kafka.NonExistentReplica {
		p.controller.ctx.putReplicaState(testReplica, from)
	}
	cluster.clearLogs()
	return cluster, p
}

// moveReplica attempts a transition of testReplica and returns the resulting state.
func moveReplica(t *testing.T, p *testBroker, to kafka.ReplicaState) kafka.ReplicaState {
	p.runOnThread(func() {
		require.NoError(t,
			p.controller.replicaStateMachine.handleStateChanges([]kafka.PartitionReplica{testReplica}, to))
	})
	return p.controller.ctx.replicaState(testReplica)
}

// requireInvalidTransition asserts that a transition changes nothing and sends no request.
func requireInvalidTransition(t *testing.T, from, to kafka.ReplicaState) {
	t.Helper()
	cluster, p := replicaFixture(t, from, 5)
	require.Equal(t, from, moveReplica(t, p, to))
	require.Empty(t, cluster.zkRequests)
	require.Empty(t, cluster.sent)
}

func requireValidTransition(t *testing.T, from, to kafka.ReplicaState) {
	t.Helper()
	_, p := replicaFixture(t, from, 5)
	require.Equal(t, to, moveReplica(t, p, to))
}

// cacheLeader makes broker 5 the sole replica and leader of testPartition, in the cache only.
func cacheLeader(t *testing.T, p *testBroker) kafka.LeaderAndIsr {
	l := kafka.LeaderAndIsr{Leader: 5, ISR: ids(5)}
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	require.NoError(t, p.controller.ctx.putLeadership(testPartition,
		kafka.Leadership{LeaderAndIsr: l, ControllerEpoch: 50}))
	return l
}

func requireResendsLeaderAndIsr(t *testing.T, from kafka.ReplicaState) {
	cluster, p := replicaFixture(t, from, 5)
	l := cacheLeader(t, p)
	require.Equal(t, kafka.OnlineReplica, moveReplica(t, p, kafka.OnlineReplica))
	require.Equal(t, []string{
		"LeaderAndIsr>5 t-0 5/[5]/0 new=false",
		"UpdateMetadata>5 live=[5]; t-0 5/[5]/0 offline=[]",
	}, cluster.sent)
	require.Equal(t, sentPartition{50, l, 50, replicas(5), false}, onlyLeaderAndIsr(t, p))
	require.Empty(t, cluster.zkRequests)
}

func TestStartupMarksLiveReplicasOnline(t *testing.T) {
	_, p := stateMachineFixture(t, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	p.runOnThread(func() { require.NoError(t, p.controller.replicaStateMachine.startup()) })
	require.Equal(t, kafka.OnlineReplica, p.controller.ctx.replicaState(testReplica))
}

func TestStartupMarksDeadReplicasOffline(t *testing.T) {
	_, p := stateMachineFixture(t)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	p.runOnThread(func() { require.NoError(t, p.controller.replicaStateMachine.startup()) })
	require.Equal(t, kafka.OfflineReplica, p.controller.ctx.replicaState(testReplica))
}

func TestReplicaNonExistentToNewWithoutLeader(t *testing.T) {
	cluster, p := replicaFixture(t, kafka.NonExistentReplica, 5)
	require.Equal(t, kafka.NewReplica, moveReplica(t, p, kafka.NewReplica))
	require.Empty(t, cluster.sent)
}

func TestReplicaNewToOnlineSendsNothing(t *testing.T) {
	cluster, p := replicaFixture(t, kafka.NewReplica, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	require.Equal(t, kafka.OnlineReplica, moveReplica(t, p, kafka.OnlineReplica))
	require.Empty(t, cluster.sent)
	require.Equal(t, replicas(5), p.controller.ctx.assignment(testPartition))
}

func TestReplicaNewToOfflineSendsStopReplica(t *testing.T) {
	cluster, p := replicaFixture(t, kafka.NewReplica, 5)
	require.Equal(t, kafka.OfflineReplica, moveReplica(t, p, kafka.OfflineReplica))
	require.Equal(t, []string{"UpdateMetadata>5 live=[5]", "StopReplica>5 t-0 epoch=-1 delete=false"}, cluster.sent,
		"a partition without leadership is left out of the metadata")
	require.Empty(t, cluster.zkRequests)
}

func TestReplicaOnlineToOnline(t *testing.T) { requireResendsLeaderAndIsr(t, kafka.OnlineReplica) }

func TestReplicaOfflineToOnline(t *testing.T) {
	requireResendsLeaderAndIsr(t, kafka.OfflineReplica)
}

func TestReplicaDeletionStartedSendsDelete(t *testing.T) {
	cluster, p := replicaFixture(t, kafka.OfflineReplica, 5)
	require.Equal(t, kafka.ReplicaDeletionStarted, moveReplica(t, p, kafka.ReplicaDeletionStarted))
	require.Equal(t, []string{"StopReplica>5 t-0 epoch=-1 delete=true"}, cluster.sent)
	require.Empty(t, cluster.zkRequests)
}

func TestReplicaDeletionStartedToIneligible(t *testing.T) {
	requireValidTransition(t, kafka.ReplicaDeletionStarted, kafka.ReplicaDeletionIneligible)
}

func TestReplicaDeletionStartedToSuccessful(t *testing.T) {
	requireValidTransition(t, kafka.ReplicaDeletionStarted, kafka.ReplicaDeletionSuccessful)
}

func TestInvalidReplicaTransitions(t *testing.T) {
	for _, c := range []struct{ from, to kafka.ReplicaState }{
		{kafka.NonExistentReplica, kafka.OnlineReplica},
		{kafka.NonExistentReplica, kafka.ReplicaDeletionStarted},
		{kafka.NonExistentReplica, kafka.ReplicaDeletionSuccessful},
		{kafka.NewReplica, kafka.NonExistentReplica},
		{kafka.NewReplica, kafka.ReplicaDeletionIneligible},
		{kafka.NewReplica, kafka.ReplicaDeletionSuccessful},
		{kafka.OnlineReplica, kafka.NonExistentReplica},
		{kafka.OnlineReplica, kafka.NewReplica},
		{kafka.OnlineReplica, kafka.ReplicaDeletionSuccessful},
		{kafka.OfflineReplica, kafka.NonExistentReplica},
		{kafka.OfflineReplica, kafka.NewReplica},
		{kafka.ReplicaDeletionStarted, kafka.NonExistentReplica},
		{kafka.ReplicaDeletionStarted, kafka.NewReplica},
		{kafka.ReplicaDeletionSuccessful, kafka.NewReplica},
		{kafka.ReplicaDeletionSuccessful, kafka.OnlineReplica},
		{kafka.ReplicaDeletionIneligible, kafka.NewReplica},
		{kafka.ReplicaDeletionIneligible, kafka.ReplicaDeletionSuccessful},
	} {
		t.Run(c.from.String()+" to "+c.to.String(), func(t *testing.T) {
			requireInvalidTransition(t, c.from, c.to)
		})
	}
}

func TestAllReplicaTransitions(t *testing.T) {
	for _, from := range kafka.ReplicaStates() {
		for _, to := range kafka.ReplicaStates() {
			t.Run(from.String()+" to "+to.String(), func(t *testing.T) {
				cluster, p := onePartitionCluster(t)
				cluster.skipDumpCheck = from != kafka.OfflineReplica
				r := kafka.PartitionReplica{TopicPartition: topicPartition("a", 0), Replica: 2}
				p.controller.ctx.putReplicaState(r, from)
				p.runOnThread(func() {
					require.NoError(t,
						p.controller.replicaStateMachine.handleStateChanges([]kafka.PartitionReplica{r}, to))
				})
				got := p.controller.ctx.replicaState(r)
				switch {
				case !from.CanBecome(to):
					require.Equal(t, from, got)
					require.Equal(t, names(events.ReplicaStateChangeInvalid{}),
						cluster.tracedNames(transitionFailures...))
				case to == kafka.NonExistentReplica:
					require.Zero(t, got)
					require.Equal(t, ids(1), p.controller.ctx.assignment(r.TopicPartition).Replicas)
				default:
					require.Equal(t, to, got)
				}
			})
		}
	}
}

func TestRequestsSentByReplicaTransitions(t *testing.T) {
	for _, c := range []struct {
		replica  kafka.BrokerID
		from, to kafka.ReplicaState
		want     []string // to broker 2
		state    kafka.ReplicaState
	}{
		{2, kafka.NonExistentReplica, kafka.NewReplica, []string{
			"LeaderAndIsr>2 a-0 1/[1 2]/0 new=true",
			"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 2]/0 offline=[]",
		}, kafka.NewReplica},
		{1, kafka.NonExistentReplica, kafka.NewReplica, nil, kafka.NonExistentReplica}, // the leader cannot become new
		{2, kafka.NewReplica, kafka.OnlineReplica, nil, kafka.OnlineReplica},
		{2, kafka.OfflineReplica, kafka.OnlineReplica, []string{
			"LeaderAndIsr>2 a-0 1/[1 2]/0 new=false",
			"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 2]/0 offline=[]",
		}, kafka.OnlineReplica},
		{2, kafka.OnlineReplica, kafka.OfflineReplica,
			[]string{
				"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1]/1 offline=[]",
				"StopReplica>2 a-0 epoch=0 delete=false",
			}, kafka.OfflineReplica},
		{2, kafka.OfflineReplica, kafka.ReplicaDeletionStarted,
			[]string{"StopReplica>2 a-0 epoch=0 delete=true"}, kafka.ReplicaDeletionStarted},
		{2, kafka.ReplicaDeletionStarted, kafka.ReplicaDeletionIneligible, nil, kafka.ReplicaDeletionIneligible},
	} {
		cluster, p := onePartitionCluster(t)
		r := kafka.PartitionReplica{TopicPartition: topicPartition("a", 0), Replica: c.replica}
		p.controller.ctx.putReplicaState(r, c.from)
		p.runOnThread(func() {
			require.NoError(t, p.controller.replicaStateMachine.handleStateChanges([]kafka.PartitionReplica{r}, c.to))
		})
		require.Equal(t, c.want, cluster.sentTo(2), "%s to %s", c.from, c.to)
		require.Equal(t, c.state, p.controller.ctx.replicaState(r))
	}
}

func TestWithoutReplica(t *testing.T) {
	for _, c := range []struct {
		name string
		l    kafka.LeaderAndIsr
		b    kafka.BrokerID
		want string
	}{
		{"follower", kafka.LeaderAndIsr{Leader: 1, ISR: ids(1, 2, 3)}, 3, "1/[1 2]/1"},
		{"leader", kafka.LeaderAndIsr{Leader: 1, ISR: ids(1, 2, 3)}, 1, "-1/[2 3]/1"},
		{"last", kafka.LeaderAndIsr{Leader: 1, ISR: ids(1), LeaderEpoch: 4}, 1, "-1/[1]/5"},
	} {
		require.Equal(t, c.want, stateText(withoutReplica(c.l, c.b)), c.name)
	}
}
