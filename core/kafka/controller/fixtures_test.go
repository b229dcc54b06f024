package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file contains the cluster fixtures and value constructors that several test files share.

// threeBrokers starts brokers 1 (the controller), 2 and 3, and creates one topic.
func threeBrokers(
	t *testing.T, topic string, assignment ...[]kafka.BrokerID,
) (cluster *testCluster, one, two, three *testBroker) {
	cluster = newTestCluster(t)
	one, two, three = cluster.start(1), cluster.start(2), cluster.start(3)
	cluster.createTopic(topic, assignment...)
	cluster.clearLogs()
	return cluster, one, two, three
}

// sixBrokers starts brokers 1 (the controller) to 6, and creates partition a-0 on 1, 2 and 3.
func sixBrokers(t *testing.T) (*testCluster, *testBroker) {
	cluster := newTestCluster(t)
	cluster.skipDumpCheck = true
	one := cluster.start(1)
	for id := kafka.BrokerID(2); id <= 6; id++ {
		cluster.start(id)
	}
	cluster.createTopic("a", ids(1, 2, 3))
	cluster.skipDumpCheck = false
	cluster.clearLogs()
	return cluster, one
}

// onePartitionCluster starts brokers 1 (the controller) to 3, and creates partition a-0 on 1 and 2.
func onePartitionCluster(t *testing.T) (*testCluster, *testBroker) {
	cluster := newTestCluster(t)
	cluster.skipDumpCheck = true
	one := cluster.start(1)
	cluster.start(2)
	cluster.start(3)
	cluster.createTopic("a", ids(1, 2))
	cluster.clearLogs()
	return cluster, one
}

// stateMachineFixture reproduces the setup of Kafka's state machine tests: controller 5 at epoch
// 50, with no event thread. Its cache holds only the given live brokers, each with broker epoch 1.
// Topic t has a znode but no partitions.
func stateMachineFixture(t *testing.T, alive ...kafka.BrokerID) (*testCluster, *testBroker) {
	cluster := newTestCluster(t)
	cluster.skipDumpCheck = true
	for _, path := range []string{"/brokers", "/brokers/topics", "/brokers/topics/t"} {
		cluster.apply(zk.Op{Kind: zk.Create, Path: path})
	}
	cluster.apply(zk.Op{Kind: zk.Create, Path: zkdata.ControllerEpochPath, Data: []byte("50")})
	p := &testBroker{cluster: cluster, id: 5, disabledGuards: map[string]bool{}}
	p.zk = zkclient.New(p, p, zkclient.Options{Client: "5", TimeoutMS: 18_000})
	p.controller = New(Config{BrokerID: 5, Protocol: kafka.LatestAPIVersion()}, p, p.zk, p)
	cluster.brokers = append(cluster.brokers, p)
	p.runOnThread(func() { require.NoError(t, p.zk.Connect()) })
	ctx := p.controller.ctx
	ctx.setEpoch(50, 0)
	for _, id := range alive {
		ctx.addLiveBrokers([]liveBroker{{Broker: reachableBroker(id), epoch: 1}})
	}
	require.NoError(t, p.controller.channelManager.startup(ctx.liveOrShuttingDownBrokers()))
	cluster.clearLogs()
	return cluster, p
}

var testPartition = topicPartition("t", 0)

// sentPartition holds the fields of a single-partition LeaderAndIsr request that tests compare.
type sentPartition struct {
	requestEpoch    int32
	state           kafka.LeaderAndIsr
	controllerEpoch int32
	assignment      kafka.ReplicaAssignment
	isNew           bool
}

// onlyLeaderAndIsr asserts that p sent one LeaderAndIsr request with one partition, and returns it.
func onlyLeaderAndIsr(t *testing.T, p *testBroker) sentPartition {
	require.Len(t, p.leaderAndIsr, 1)
	require.Len(t, p.leaderAndIsr[0].Partitions, 1)
	sent := p.leaderAndIsr[0].Partitions[0]
	return sentPartition{
		requestEpoch:    p.leaderAndIsr[0].ControllerEpoch,
		state:           sent.LeaderAndIsr,
		controllerEpoch: sent.ControllerEpoch,
		assignment:      sent.Assignment,
		isNew:           sent.IsNew,
	}
}

// reachableBroker returns a broker to which the controller can open a channel.
func reachableBroker(id kafka.BrokerID) kafka.Broker {
	return kafka.Broker{ID: id, Endpoints: []kafka.Endpoint{{Listener: "PLAINTEXT", Host: "localhost"}}}
}

func ids(list ...kafka.BrokerID) []kafka.BrokerID { return list }

func topicPartition(topic string, p int32) kafka.TopicPartition {
	return kafka.TopicPartition{Topic: topic, Partition: p}
}

func replicas(ids ...kafka.BrokerID) kafka.ReplicaAssignment {
	return kafka.ReplicaAssignment{Replicas: ids}
}

func leadershipOf(ctx *controllerContext, tp kafka.TopicPartition) kafka.Leadership {
	l, _ := ctx.leadership(tp)
	return l
}
