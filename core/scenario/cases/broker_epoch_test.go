// This file tests broker epochs (KIP-380), which distinguish successive registrations of a broker.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// Restates BrokerEpochIntegrationTest.testControlRequestWithCorrectBrokerEpoch. The test poses as
// controller 2.
func TestControlRequestsWithCurrentBrokerEpochAreAccepted(t *testing.T) {
	c := startCluster(t, 2)
	c.run("topic create new-topic [0,1]\nuntil idle")
	b, err := c.Simulation().RegistrationEpoch(1)
	require.NoError(t, err)
	head := request.Control{ControllerID: 2, ControllerEpoch: 1, BrokerEpoch: b}
	tp := kafka.TopicPartition{Topic: "new-topic"}
	id, err := kafka.ParseUUID(state.Context("0").TopicID("new-topic").Get(c.Doc()))
	require.NoError(t, err)
	both := []kafka.BrokerID{0, 1}
	leads := kafka.LeaderAndIsr{Leader: 1, LeaderEpoch: 1, ISR: both}
	send := func(r request.Request) {
		out := c.Simulation().SendToBroker(1, r, "new-topic-0")
		c.run("until idle")
		require.True(t, out.Done)
		response := out.Response.(request.ControlResponse)
		require.Equal(t, kafka.NONE, response.Error)
		for _, p := range response.Errors {
			require.Equal(t, kafka.NONE, p.Error)
		}
	}
	brokers := []kafka.Broker{{ID: 0}, {ID: 1}}
	send(request.LeaderAndIsr{
		Control:     head,
		LiveLeaders: brokers,
		Partitions: []request.LeaderAndIsrPartition{{TopicPartition: tp, TopicID: id,
			ControllerEpoch: 1, LeaderAndIsr: leads, Assignment: kafka.ReplicaAssignment{Replicas: both}}},
	})
	c.run("expect broker[1].replica[new-topic-0].role = leader")
	send(request.UpdateMetadata{
		Control:     head,
		LiveBrokers: brokers,
		Partitions: []request.UpdateMetadataPartition{{TopicPartition: tp, TopicID: id,
			ControllerEpoch: 1, LeaderAndIsr: leads, Replicas: both}},
	})
	c.run("expect broker[1].metadata.partition[new-topic-0].leader = 1")
	send(request.StopReplica{
		Control:    head,
		Partitions: []request.StopReplicaPartition{{TopicPartition: tp, LeaderEpoch: 2, Delete: true}},
	})
	c.run("expect not exists(broker[1].replica[new-topic-0])")
}
