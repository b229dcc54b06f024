package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover partition state transitions. Most are ported from Kafka's
// PartitionStateMachineTest.

// storeState creates the state znode of testPartition with controller epoch 50, and caches it.
func storeState(t *testing.T, cluster *testCluster, p *testBroker, l kafka.LeaderAndIsr) {
	for _, path := range []string{"/brokers/topics/t/partitions", "/brokers/topics/t/partitions/0"} {
		cluster.apply(zk.Op{Kind: zk.Create, Path: path})
	}
	info := kafka.Leadership{LeaderAndIsr: l, ControllerEpoch: 50}
	cluster.apply(zk.Op{
		Kind: zk.Create,
		Path: zkdata.TopicPartitionStatePath(testPartition),
		Data: zkdata.EncodeTopicPartitionState(info),
	})
	require.NoError(t, p.controller.ctx.putLeadership(testPartition, info))
}

// stubStateWrites makes writes to state znodes succeed with the given version, like Kafka's mock.
func stubStateWrites(cluster *testCluster, version int32) {
	cluster.stubZk = func(op zk.Op) (zk.Result, bool) {
		if !isStateWrite(op) {
			return zk.Result{}, false
		}
		return zk.Result{Results: []zk.Result{{}, {Stat: zk.Stat{Version: version}}}}, true
	}
}

// movePartition attempts a transition of testPartition and returns the resulting state.
func movePartition(
	t *testing.T, p *testBroker, to kafka.PartitionState, s *electionStrategy,
) kafka.PartitionState {
	p.runOnThread(func() {
		_, err := p.controller.partitionStateMachine.handleStateChanges([]kafka.TopicPartition{testPartition}, to, s)
		require.NoError(t, err)
	})
	return p.controller.ctx.partitionState(testPartition)
}

func TestPartitionNonExistentToNew(t *testing.T) {
	_, p := stateMachineFixture(t)
	require.Equal(t, kafka.NewPartition, movePartition(t, p, kafka.NewPartition, nil))
}

func TestPartitionNonExistentToOnlineIsInvalid(t *testing.T) {
	_, p := stateMachineFixture(t)
	require.Equal(t, kafka.NonExistentPartition, movePartition(t, p, kafka.OnlinePartition, offlineStrategy(false)))
}

func TestPartitionNewToOnlineCreatesStateZNode(t *testing.T) {
	cluster, p := stateMachineFixture(t, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	p.controller.ctx.putPartitionState(testPartition, kafka.NewPartition)
	cluster.clearLogs()
	require.Equal(t, kafka.OnlinePartition, movePartition(t, p, kafka.OnlinePartition, offlineStrategy(false)))
	require.Equal(t, []string{
		"5: multi(check /controller_epoch, create /brokers/topics/t/partitions)",
		"5: multi(check /controller_epoch, create /brokers/topics/t/partitions/0)",
		"5: multi(check /controller_epoch, create /brokers/topics/t/partitions/0/state 5/[5]/0)",
	}, cluster.zkRequests)
	require.Equal(t, []string{
		"LeaderAndIsr>5 t-0 5/[5]/0 new=true",
		"UpdateMetadata>5 live=[5]; t-0 5/[5]/0 offline=[]",
	}, cluster.sent)
	data, stat, _ := cluster.store.Node(zkdata.TopicPartitionStatePath(testPartition))
	stored, ok, err := zkdata.DecodeTopicPartitionState(testPartition, data, stat.Version)
	require.NoError(t, err)
	require.True(t, ok)
	want := kafka.LeaderAndIsr{Leader: 5, ISR: ids(5)}
	require.Equal(t, kafka.Leadership{LeaderAndIsr: want, ControllerEpoch: 50}, stored)
	require.Equal(t, sentPartition{50, want, 50, replicas(5), true}, onlyLeaderAndIsr(t, p))
}

func TestPartitionNewToOffline(t *testing.T) {
	_, p := stateMachineFixture(t)
	p.controller.ctx.putPartitionState(testPartition, kafka.NewPartition)
	require.Equal(t, kafka.OfflinePartition, movePartition(t, p, kafka.OfflinePartition, nil))
}

func TestPartitionOnlineToOnlineIncrementsLeaderEpoch(t *testing.T) {
	cluster, p := stateMachineFixture(t, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	storeState(t, cluster, p, kafka.LeaderAndIsr{Leader: 5, ISR: ids(5)})
	p.controller.ctx.putPartitionState(testPartition, kafka.OnlinePartition)
	var written zk.Op
	stubStateWrites(cluster, 2)
	stub := cluster.stubZk
	cluster.stubZk = func(op zk.Op) (zk.Result, bool) {
		if isStateWrite(op) {
			written = op
		}
		return stub(op)
	}
	cluster.clearLogs()
	require.Equal(t, kafka.OnlinePartition,
		movePartition(t, p, kafka.OnlinePartition, &electionStrategy{kind: events.PreferredStrategy}))
	require.Equal(t, []string{
		"5: get /brokers/topics/t/partitions/0/state",
		"5: multi(check /controller_epoch, set /brokers/topics/t/partitions/0/state 5/[5]/1)",
	}, cluster.zkRequests)
	require.Equal(t, zk.Op{Kind: zk.Check, Path: "/controller_epoch", Version: 0}, written.Ops[0])
	require.EqualValues(t, 0, written.Ops[1].Version)
	next := kafka.LeaderAndIsr{Leader: 5, LeaderEpoch: 1, ISR: ids(5)}
	require.Equal(t,
		string(zkdata.EncodeTopicPartitionState(kafka.Leadership{LeaderAndIsr: next, ControllerEpoch: 50})),
		string(written.Ops[1].Data))
	next.ZkVersion = 2
	require.Equal(t, sentPartition{50, next, 50, replicas(5), false}, onlyLeaderAndIsr(t, p))
}

func TestPartitionOnlineToOfflineSendsNothing(t *testing.T) {
	cluster, p := stateMachineFixture(t)
	p.controller.ctx.putPartitionState(testPartition, kafka.OnlinePartition)
	require.Equal(t, kafka.OfflinePartition, movePartition(t, p, kafka.OfflinePartition, nil))
	require.Empty(t, cluster.zkRequests)
	require.Empty(t, cluster.sent)
}

func TestPartitionOnlineToNonExistentIsInvalid(t *testing.T) {
	_, p := stateMachineFixture(t)
	p.controller.ctx.putPartitionState(testPartition, kafka.OnlinePartition)
	require.Equal(t, kafka.OnlinePartition, movePartition(t, p, kafka.NonExistentPartition, nil))
}

func TestPartitionOfflineToOnlineElectsIsrMember(t *testing.T) {
	cluster, p := stateMachineFixture(t, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	storeState(t, cluster, p, kafka.LeaderAndIsr{Leader: kafka.NoLeader, ISR: ids(5)})
	p.controller.ctx.putPartitionState(testPartition, kafka.OfflinePartition)
	stubStateWrites(cluster, 2)
	cluster.clearLogs()
	require.Equal(t, kafka.OnlinePartition, movePartition(t, p, kafka.OnlinePartition, offlineStrategy(false)))
	require.Equal(t, []string{
		"5: get /brokers/topics/t/partitions/0/state",
		"5: multi(check /controller_epoch, set /brokers/topics/t/partitions/0/state 5/[5]/1)",
	}, cluster.zkRequests)
	require.Equal(t, sentPartition{50, kafka.LeaderAndIsr{
		Leader:      5,
		LeaderEpoch: 1,
		ISR:         ids(5),
		ZkVersion:   2,
	},
		50, replicas(5), false}, onlyLeaderAndIsr(t, p))
}

func TestPartitionStaysOfflineIfStateReadFails(t *testing.T) {
	cluster, p := stateMachineFixture(t, 5)
	require.NoError(t, p.controller.ctx.putAssignment(testPartition, replicas(5)))
	storeState(t, cluster, p, kafka.LeaderAndIsr{Leader: kafka.NoLeader, ISR: ids(5)})
	p.controller.ctx.putPartitionState(testPartition, kafka.OfflinePartition)
	p.session.state = zk.Expired
	p.zk.StateChanged(zk.Expired)
	cluster.clearLogs()
	require.Equal(t, kafka.OfflinePartition, movePartition(t, p, kafka.OnlinePartition, offlineStrategy(false)))
	require.Empty(t, cluster.stateWrites())
	require.Empty(t, cluster.sent, "the batch that is sent is empty")
	require.NotEmpty(t, traced[events.PartitionStateChangeFailed](cluster))
	require.NoError(t, p.controller.partitionStateMachine.batch.newBatch(), "the batch is reusable")
}

func TestPartitionOfflineToNonExistent(t *testing.T) {
	_, p := stateMachineFixture(t)
	p.controller.ctx.putPartitionState(testPartition, kafka.OfflinePartition)
	require.Equal(t, kafka.NonExistentPartition, movePartition(t, p, kafka.NonExistentPartition, nil))
}

func TestPartitionOfflineToNewIsInvalid(t *testing.T) {
	_, p := stateMachineFixture(t)
	p.controller.ctx.putPartitionState(testPartition, kafka.OfflinePartition)
	require.Equal(t, kafka.OfflinePartition, movePartition(t, p, kafka.NewPartition, nil))
}

func TestTransitionsUpdateOfflinePartitionCount(t *testing.T) {
	cluster, p := stateMachineFixture(t, 5)
	cluster.apply(zk.Op{Kind: zk.Create, Path: "/brokers/topics/test"})
	cluster.apply(zk.Op{Kind: zk.Create, Path: "/brokers/topics/test/partitions"})
	var partitions []kafka.TopicPartition
	for i := range int32(4) {
		tp := topicPartition("test", i)
		partitions = append(partitions, tp)
		require.NoError(t, p.controller.ctx.putAssignment(tp, replicas(5)))
		cluster.apply(zk.Op{Kind: zk.Create, Path: zkdata.TopicPartitionPath(tp)})
		cluster.apply(zk.Op{
			Kind: zk.Create,
			Path: zkdata.TopicPartitionStatePath(tp),
			Data: zkdata.EncodeTopicPartitionState(
				kafka.Leadership{LeaderAndIsr: kafka.LeaderAndIsr{Leader: 5, ISR: ids(5)}, ControllerEpoch: 50}),
		})
	}
	move := func(to kafka.PartitionState) int {
		p.runOnThread(func() {
			_, err := p.controller.partitionStateMachine.handleStateChanges(partitions, to, offlineStrategy(false))
			require.NoError(t, err)
		})
		return p.controller.ctx.offlinePartitionCount
	}
	require.Equal(t, 0, move(kafka.NewPartition))
	require.Equal(t, 4, move(kafka.OfflinePartition))
	require.Equal(t, 0, move(kafka.OnlinePartition))
}

func TestAllPartitionTransitions(t *testing.T) {
	for _, from := range kafka.PartitionStates() {
		for _, to := range kafka.PartitionStates() {
			t.Run(from.String()+" to "+to.String(), func(t *testing.T) {
				cluster, p := onePartitionCluster(t)
				cluster.skipDumpCheck = from != kafka.OfflinePartition
				tp := topicPartition("a", 0)
				p.controller.ctx.putPartitionState(tp, from)
				var err error
				p.runOnThread(func() {
					_, err = p.controller.partitionStateMachine.handleStateChanges([]kafka.TopicPartition{tp},
						to, offlineStrategy(false))
				})
				require.NoError(t, err)
				want := from
				if from.CanBecome(to) && !(from == kafka.NewPartition && to == kafka.OnlinePartition) {
					want = to
				}
				require.Equal(t, want, p.controller.ctx.partitionState(tp),
					"a new partition stays new if its state znode already exists")
				if !from.CanBecome(to) {
					require.Equal(t, names(events.PartitionStateChangeInvalid{}),
						cluster.tracedNames(transitionFailures...))
				}
			})
		}
	}
}

func TestElectionRetriesVersionConflicts(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(2, 1))
	conflicts := 2
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if p == one && conflicts > 0 && isStateWrite(ops[0]) {
			conflicts--
			data, _, _ := cluster.store.Node("/brokers/topics/a/partitions/0/state")
			cluster.apply(zk.Op{
				Kind:    zk.Set,
				Path:    "/brokers/topics/a/partitions/0/state",
				Data:    data,
				Version: -1,
			})
		}
	}
	cluster.kill(two)
	require.Equal(t, "1/[1]/1", cluster.state("a-0"))
	require.Equal(t, names(events.LeaderElectionRetried{}, events.LeaderElectionRetried{}),
		cluster.tracedNames(transitionFailures...))
}
