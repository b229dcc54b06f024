package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests check the exact requests that the controller issues when brokers fail, start or
// restart. Partition states are written as "leader/[ISR]/leaderEpoch".

func TestFollowerFailure(t *testing.T) {
	cluster, _, _, three := threeBrokers(t, "a", ids(1, 2, 3))
	cluster.kill(three)
	require.Equal(t, "1/[1 2]/1", cluster.state("a-0"))
	require.Equal(t, []string{
		"1: children /brokers/ids watch",
		"1: get /brokers/ids/1 watch",
		"1: get /brokers/ids/2 watch",
		"1: get /brokers/topics/a/partitions/0/state",
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/0/state 1/[1 2]/1)",
	}, cluster.zkRequests)
	require.ElementsMatch(t, []string{
		"LeaderAndIsr>1 a-0 1/[1 2]/1 new=false",
		"LeaderAndIsr>2 a-0 1/[1 2]/1 new=false",
		"UpdateMetadata>1 live=[1 2]; a-0 1/[1 2]/1 offline=[3]",
		"UpdateMetadata>2 live=[1 2]; a-0 1/[1 2]/1 offline=[3]",
		"UpdateMetadata>1 live=[1 2]",
		"UpdateMetadata>2 live=[1 2]",
	}, cluster.sent)
	require.Equal(t, names(events.RequestSkipped{}),
		cluster.tracedNames(droppedRequests...),
		"the StopReplica to 3 is dropped")
}

func TestLeaderFailureAndRestart(t *testing.T) {
	cluster, _, two, _ := threeBrokers(t, "a", ids(2, 1, 3))
	cluster.kill(two)
	require.Equal(t, "1/[1 3]/1", cluster.state("a-0"))
	require.Equal(t, []string{
		"1: children /brokers/ids watch",
		"1: get /brokers/ids/1 watch",
		"1: get /brokers/ids/3 watch",
		"1: get /brokers/topics/a/partitions/0/state",
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/0/state 1/[1 3]/1)",
		"1: get /brokers/topics/a/partitions/0/state",
	}, cluster.zkRequests)
	require.Equal(t, []string{
		"LeaderAndIsr>1 a-0 1/[1 3]/1 new=false",
		"UpdateMetadata>1 live=[1 3]; a-0 1/[1 3]/1 offline=[2]",
		"LeaderAndIsr>1 a-0 1/[1 3]/1 new=false",
		"UpdateMetadata>1 live=[1 3]; a-0 1/[1 3]/1 offline=[2]",
	}, cluster.sentTo(1), "both state machines send the same state; no empty UpdateMetadata follows")
	require.Equal(t,
		names(events.PartitionStateChanged{}, events.PartitionStateChanged{}, events.ReplicaStateChanged{}),
		cluster.tracedNames(events.PartitionStateChanged{}, events.ReplicaStateChanged{}))
	lost := firstTraced[events.ReplicasWentOffline](cluster)
	require.Equal(t, []string{"a-0@2"}, state.Names(lost.Replicas...))
	require.Equal(t, []string{"a-0"}, state.Names(lost.Leaderless...))

	cluster.clearLogs()
	cluster.start(2)
	require.Equal(t, []string{
		"UpdateMetadata>1 live=[1 2 3]",
		"UpdateMetadata>1 live=[1 2 3]; a-0 1/[1 3]/1 offline=[]",
	}, cluster.sentTo(1))
	require.Equal(t, []string{
		"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 3]/1 offline=[]",
		"LeaderAndIsr>2 a-0 1/[1 3]/1 new=false",
		"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 3]/1 offline=[]",
	}, cluster.sentTo(2))
	require.Equal(t, "1/[1 3]/1", cluster.state("a-0"))
}

func TestSoleReplicaFailureAndRestart(t *testing.T) {
	cluster, _, two, _ := threeBrokers(t, "s", ids(2))
	cluster.kill(two)
	require.Equal(t, "-1/[2]/1", cluster.state("s-0"))
	require.Equal(t, []string{"UpdateMetadata>1 live=[1 3]; s-0 -1/[2]/1 offline=[2]"}, cluster.sentTo(1))
	cluster.clearLogs()
	cluster.start(2)
	require.Equal(t, "2/[2]/2", cluster.state("s-0"))
	require.Equal(t, []string{
		"UpdateMetadata>2 live=[1 2 3]; s-0 -1/[2]/1 offline=[]",
		"LeaderAndIsr>2 s-0 -1/[2]/1 new=false",
		"UpdateMetadata>2 live=[1 2 3]; s-0 -1/[2]/1 offline=[]",
		"LeaderAndIsr>2 s-0 2/[2]/2 new=false",
		"UpdateMetadata>2 live=[1 2 3]; s-0 2/[2]/2 offline=[]",
	}, cluster.sentTo(2))
}

// bounce recreates a broker's registration before the controller can notice that it was gone.
func bounce(cluster *testCluster, p *testBroker) {
	data, _, _ := cluster.store.Node(zkdata.BrokerIDPath(p.id))
	cluster.apply(deleteOp(zkdata.BrokerIDPath(p.id)))
	r, effects, err := cluster.store.Apply(cluster.now, p.session.id, zk.Op{
		Kind: zk.Create,
		Path: zkdata.BrokerIDPath(p.id),
		Data: data,
		Mode: zk.Ephemeral,
	})
	require.NoError(cluster.t, err)
	require.Equal(cluster.t, zk.OK, r.Err)
	cluster.fireWatches(effects)
	cluster.run()
}

func TestBounceIsHandledAsFailureThenStartup(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1)
	two := cluster.start(2)
	cluster.start(3)
	cluster.createTopic("a", ids(2, 3), ids(3, 2))
	cached := one.controller.ctx.liveBrokerEpochs[2]
	cluster.clearLogs()
	bounce(cluster, two)
	read := one.controller.ctx.liveBrokerEpochs[2]
	require.Greater(t, read, cached)

	diff := firstTraced[events.BrokersChanged](cluster)
	require.Empty(t, diff.New)
	require.Empty(t, diff.Dead)
	require.Equal(t, ids(2), diff.Bounced)
	require.Equal(t, state.TagZxid(cached), diff.CachedEpochs["2"])
	require.Equal(t, state.TagZxid(read), diff.StoredEpochs["2"])

	require.Equal(t, "3/[3]/1", cluster.state("a-0"))
	require.Equal(t, "3/[3]/1", cluster.state("a-1"))
	require.Equal(t, []string{
		"UpdateMetadata>2 live=[1 2 3]; a-0 3/[3]/1 offline=[]; a-1 3/[3]/1 offline=[]",
		"LeaderAndIsr>2 a-0 3/[3]/1 new=false; a-1 3/[3]/1 new=false",
		"UpdateMetadata>2 live=[1 2 3]; a-0 3/[3]/1 offline=[]; a-1 3/[3]/1 offline=[]",
	}, cluster.sentTo(2), "the bounced broker receives the full state")
	require.Equal(t, []string{
		"LeaderAndIsr>3 a-0 3/[3]/1 new=false",
		"UpdateMetadata>3 live=[1 3]; a-0 3/[3]/1 offline=[2]",
		"LeaderAndIsr>3 a-0 3/[3]/1 new=false; a-1 3/[3]/1 new=false",
		"UpdateMetadata>3 live=[1 3]; a-0 3/[3]/1 offline=[2]; a-1 3/[3]/1 offline=[2]",
		"UpdateMetadata>3 live=[1 2 3]",
		"UpdateMetadata>3 live=[1 2 3]; a-0 3/[3]/1 offline=[]; a-1 3/[3]/1 offline=[]",
	}, cluster.sentTo(3))
	require.Equal(t, []string{
		"1: get /brokers/topics/a/partitions/0/state",
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/0/state 3/[3]/1)",
		"1: get /brokers/topics/a/partitions/0/state",
		"1: get /brokers/topics/a/partitions/1/state",
		"1: multi(check /controller_epoch, set /brokers/topics/a/partitions/1/state 3/[3]/1)",
		"1: exists /brokers/ids/2 watch",
	}, cluster.zkRequests[4:])
}

func TestBounceIsMissedWithoutBrokerEpochs(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1)
	two := cluster.start(2)
	cluster.createTopic("a", ids(2, 1))
	one.disabledGuards[env.GuardBrokerEpoch] = true
	cluster.clearLogs()
	bounce(cluster, two)
	require.Empty(t, firstTraced[events.BrokersChanged](cluster).Bounced)
	require.Equal(t, "2/[2 1]/0", cluster.state("a-0"), "the bounce is not detected")
	require.Empty(t, cluster.sent)
}

func TestNewBouncedDeadInOneEvent(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1)
	two := cluster.start(2)
	cluster.start(3)
	cluster.createTopic("a", ids(2, 3, 1), ids(3, 2, 1))
	cluster.clearLogs()
	first := true
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) { // broker 3 dies and 4 joins just before the read
		if p == one && first && ops[0].Kind == zk.Children && ops[0].Path == zkdata.BrokerIDsPath {
			first = false
			cluster.apply(deleteOp(zkdata.BrokerIDPath(3)))
			cluster.apply(zk.Op{
				Kind: zk.Create,
				Path: zkdata.BrokerIDPath(4),
				Mode: zk.Ephemeral,
				Data: zkdata.EncodeBroker(zkdata.DefaultBrokerInfo(
					kafka.Broker{
						ID: 4,
						Endpoints: []kafka.Endpoint{{Listener: "PLAINTEXT", Protocol: "PLAINTEXT",
							Host: "b4", Port: 9092}},
					}), 0),
			})
		}
	}
	bounce(cluster, two)
	diff := firstTraced[events.BrokersChanged](cluster)
	require.Equal(t, ids(4), diff.New)
	require.Equal(t, ids(3), diff.Dead)
	require.Equal(t, ids(2), diff.Bounced)
	// The bounce of broker 2 is handled first and elects broker 3, which is dead but still cached
	// as live. Handling the failure of broker 3 then requires a second election.
	require.Equal(t, []string{
		"set /brokers/topics/a/partitions/0/state 3/[3 1]/1",
		"set /brokers/topics/a/partitions/1/state 3/[3 1]/1",
		"set /brokers/topics/a/partitions/0/state 1/[1]/2",
		"set /brokers/topics/a/partitions/1/state 1/[1]/2",
	}, cluster.stateWrites())
}

func TestStorageErrorTakesReplicaOffline(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "x", ids(3))
	cluster.respond = func(to kafka.BrokerID, r request.Request) (request.ControlResponse, error) {
		resp := successResponse(r)
		if to == 2 && len(resp.Errors) > 0 {
			resp.Errors[0].Error = kafka.KAFKA_STORAGE_ERROR
		}
		return resp, nil
	}
	cluster.createTopic("a", ids(2, 1))
	require.Equal(t, "1/[1]/1", cluster.state("a-0"))
	require.True(t, one.controller.ctx.replicasOnOfflineDirs[2].has(topicPartition("a", 0)))
	require.Equal(t, kafka.OfflineReplica,
		one.controller.ctx.replicaState(kafka.PartitionReplica{TopicPartition: topicPartition("a", 0), Replica: 2}))
}
