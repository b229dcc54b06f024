// This file tests leader elections requested by an operator. Where Kafka's tests run a command-line
// tool, these send the ElectLeaders request directly.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// clusterWithDemotedLeader returns a cluster in which broker 1, the preferred replica of test-0, is
// an in-sync follower.
func clusterWithDemotedLeader(t *testing.T, config ...string) *testCluster {
	c := startCluster(t, 3, append(config, "controlled.shutdown.enable=false")...)
	c.run(`
		topic create test [1,2,0]
		until idle
		broker stop 1
		until idle
		broker start 1
		until idle
		expect broker[0].metadata.partition[test-0].isr contains 1
		expect broker[1].metadata.partition[test-0].isr contains 1
		expect broker[2].metadata.partition[test-0].isr contains 1
		expect broker[0].metadata.partition[test-0].leader != 1`)
	return c
}

func firstPartition(topic string) []kafka.TopicPartition {
	return []kafka.TopicPartition{{Topic: topic}}
}

const expectBroker1Leads = "expect zk[/brokers/topics/test/partitions/0/state].data.leader = 1"

// Restates PreferredReplicaLeaderElectionCommandTest.testMultipleBrokersGiven.
func TestPreferredElectionViaAnyBroker(t *testing.T) {
	for _, id := range []kafka.BrokerID{1, 0} {
		c := clusterWithDemotedLeader(t)
		out := c.Simulation().SendToBroker(id, request.ElectLeaders{}, "all")
		c.run("until idle")
		require.True(t, out.Done)
		if id != 0 { // not the controller, so the client retries there
			require.Equal(t, kafka.NOT_CONTROLLER.Error(), firstError(out.Response))
			require.Empty(t, firstError(callController[request.PartitionResponse](c, request.ElectLeaders{})))
		}
		c.run(expectBroker1Leads)
	}
}

// firstError returns the first error in a PartitionResponse, or "".
func firstError(r request.Response) string {
	if r.TopLevelError() != kafka.NONE {
		return r.TopLevelError().Error()
	}
	for _, p := range r.(request.PartitionResponse).Partitions {
		if p.Error != kafka.NONE {
			return p.Error.Error()
		}
	}
	return ""
}

// Restates PreferredReplicaLeaderElectionCommandTest.testNoPartitionsGiven. The response omits
// partitions that need no election.
func TestPreferredElectionOfAllPartitions(t *testing.T) {
	c := clusterWithDemotedLeader(t)
	c.run("topic create other [0,1,2]\nuntil idle")
	response := callController[request.PartitionResponse](c, request.ElectLeaders{})
	require.Equal(t, []request.PartitionResult{{TopicPartition: firstPartition("test")[0]}}, response.Partitions)
	c.run(expectBroker1Leads)
}

// Restates PreferredReplicaLeaderElectionCommandTest.testAuthzFailure.
func TestElectionRequiresAlterPermission(t *testing.T) {
	c := clusterWithDemotedLeader(t, "scope.deny=ALTER")
	before, _ := c.znode("/brokers/topics/test/partitions/0/state")
	response := callController[request.PartitionResponse](c, request.ElectLeaders{Partitions: firstPartition("test")})
	require.Equal(t, kafka.CLUSTER_AUTHORIZATION_FAILED, response.Error)
	require.Equal(t, []request.PartitionResult{{TopicPartition: firstPartition("test")[0],
		Error: kafka.CLUSTER_AUTHORIZATION_FAILED}}, response.Partitions)
	after, _ := c.znode("/brokers/topics/test/partitions/0/state")
	require.Equal(t, before, after)
	c.run(`
		expect broker[0].metadata.partition[test-0].leader != 1
		reassign test-0 [0,1]
		until idle
		expect zk[/brokers/topics/test].version = 0`)
	listed := callController[request.ListPartitionReassignmentsResponse](c, request.ListPartitionReassignments{})
	require.Equal(t, kafka.NONE, listed.Error, "DESCRIBE is not denied")
}

// Restates LeaderElectionCommandTest.testTopicWithoutPartition.
func TestElectRequiresPartition(t *testing.T) {
	c := startCluster(t, 3)
	require.ErrorContains(t, c.Append("elect unclean unclean-topic"), "expected")
	require.ErrorContains(t, c.Append("elect unclean"), "elect unclean T-P|*...")
}

// Restates LeaderElectionCommandTest.testMissingElectionType.
func TestElectRequiresElectionType(t *testing.T) {
	c := startCluster(t, 3)
	require.ErrorContains(t, c.Append("elect unclean-topic-0"), "expected preferred or unclean after elect")
}
