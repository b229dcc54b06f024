// This file tests adding partitions to an existing topic.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

func clusterWithFourTopics(t *testing.T) *testCluster {
	c := startCluster(t, 4)
	c.run(`
		topic create new-topic1 [0,1]
		until idle
		topic create new-topic2 [1,2]
		until idle
		topic create new-topic3 [2,3,0,1]
		until idle
		topic create new-topic4 [0,3]
		until idle`)
	return c
}

// Restates AddPartitionsTest.testWrongReplicaCount.
func TestAddPartitionsRejectsWrongReplicaCount(t *testing.T) {
	c := clusterWithFourTopics(t)
	c.run("never zk[/brokers/topics/new-topic1].version > 0")
	require.Equal(t, kafka.INVALID_REPLICA_ASSIGNMENT,
		topicError(c, request.CreatePartitions{Topics: []request.NewPartitions{
			{Name: "new-topic1", Count: 2, Assignment: [][]kafka.BrokerID{{0, 1, 2}}}}}))
}

// Restates AddPartitionsTest.testIncrementPartitions.
func TestAddPartitions(t *testing.T) {
	c := clusterWithFourTopics(t)
	require.Equal(t, kafka.NONE,
		topicError(c, request.CreatePartitions{Topics: []request.NewPartitions{{Name: "new-topic1", Count: 3}}}))
	c.requireState("new-topic1-1", "leader=1 leader_epoch=0 isr=[1, 2] controller_epoch=1 version=0")
	c.requireState("new-topic1-2", "leader=2 leader_epoch=0 isr=[2, 3] controller_epoch=1 version=0")
	c.run(`
		expect broker[0].metadata.partition[new-topic1-0].replicas = [0,1]
		expect broker[0].metadata.partition[new-topic1-1].replicas = [1,2]
		expect broker[0].metadata.partition[new-topic1-1].leader = 1
		expect broker[0].metadata.partition[new-topic1-2].replicas = [2,3]
		expect broker[0].metadata.partition[new-topic1-2].leader = 2
		expect not exists(broker[0].metadata.partition[new-topic1-3])`)
}

// Restates AddPartitionsTest.testManualAssignmentOfReplicas.
func TestAddPartitionsWithManualAssignment(t *testing.T) {
	c := clusterWithFourTopics(t)
	require.Equal(t, kafka.NONE, topicError(c, request.CreatePartitions{Topics: []request.NewPartitions{
		{Name: "new-topic2", Count: 3, Assignment: [][]kafka.BrokerID{{0, 1}, {2, 3}}}}}))
	c.requireState("new-topic2-1", "leader=0 leader_epoch=0 isr=[0, 1] controller_epoch=1 version=0")
	c.requireState("new-topic2-2", "leader=2 leader_epoch=0 isr=[2, 3] controller_epoch=1 version=0")
	c.run(`
		expect broker[0].metadata.partition[new-topic2-0].replicas = [1,2]
		expect broker[0].metadata.partition[new-topic2-1].replicas = [0,1]
		expect broker[0].metadata.partition[new-topic2-1].leader = 0
		expect broker[0].metadata.partition[new-topic2-2].leader = 2
		expect not exists(broker[0].metadata.partition[new-topic2-3])`)
}

// Restates AddPartitionsTest.testReplicaPlacementPartialServers.
func TestAddPartitionsContinuesRoundRobin(t *testing.T) {
	c := clusterWithFourTopics(t)
	require.Equal(t, kafka.NONE,
		topicError(c, request.CreatePartitions{Topics: []request.NewPartitions{{Name: "new-topic2", Count: 3}}}))
	c.run(`
		expect zk[/brokers/topics/new-topic2].data.partitions.0 = [1,2]
		expect zk[/brokers/topics/new-topic2].data.partitions.1 = [2,0]
		expect zk[/brokers/topics/new-topic2].data.partitions.2 = [3,1]`)
	c.requireState("new-topic2-1", "leader=2 leader_epoch=0 isr=[2, 0] controller_epoch=1 version=0")
	c.requireState("new-topic2-2", "leader=3 leader_epoch=0 isr=[3, 1] controller_epoch=1 version=0")
}

// Kafka 2.8.2 requires a rack on all brokers or on none, even for a manual assignment.
func TestAddPartitionsFailsIfOnlySomeBrokersHaveRacks(t *testing.T) {
	c := startScript(t, `
		cluster brokers=0,1,2 racks=a,,b
		broker start 0
		broker start 1
		until idle
		topic create t [0,1]
		until idle
		never zk[/brokers/topics/t].version > 0`)
	for _, assignment := range [][][]kafka.BrokerID{nil, {{1, 0}}} {
		topics := []request.NewPartitions{{Name: "t", Count: 2, Assignment: assignment}}
		require.Equal(t, kafka.UNKNOWN_SERVER_ERROR, topicError(c, request.CreatePartitions{Topics: topics}))
	}
}
