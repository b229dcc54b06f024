// This file tests controller election and the controller's responses to changes in ZooKeeper.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Restates ControllerIntegrationTest.testMetadataPropagationOnControlPlane. Unlike the original, it
// uses no separate control plane listener.
func TestEmptyClusterSendsOneUpdateMetadata(t *testing.T) {
	c := startCluster(t, 1)
	require.Equal(t, 1, c.countEvents("event.name = ControlRequestSent"))
	require.Equal(t, 1, c.countEvents("event.name = ControlRequestSent and event.args.api = UpdateMetadata"))
	c.run("expect broker[0].metadata.brokers contains '0'")
}

// fenceController makes a fictitious broker 1 the controller in epoch 2 while controller 0 is held,
// then releases controller 0 and expects it to resign.
const fenceController = `
		zk delete /controller
		zk create /controller {"version":1,"brokerid":1,"timestamp":"0"}
		zk set /controller_epoch 2
		until idle
		release 0
		until idle
		expect controller[0].isActive = false
		expect controller[0].activeControllerId = 1`

// Restates ControllerIntegrationTest.testControllerMoveOnTopicCreation.
func TestFencedControllerResignsOnTopicCreation(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		hold 0
		zk create /brokers/topics/t {"version":2,"partitions":{"0":[0]},"adding_replicas":{},"removing_replicas":{}}
		until idle` + fenceController + `
		expect not exists(zk[/brokers/topics/t/partitions])
		expect zk[/brokers/topics/t].version = 0
		expect not exists(zk[/brokers/topics/t].data.topic_id)`)
	require.Equal(t, 1, c.countEvents("event.name = ControllerMoved and event.entity = TopicChange"))
}

// Restates ControllerIntegrationTest.testControllerMoveOnPreferredReplicaElection.
func TestFencedControllerResignsOnPreferredElection(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		topic create t [0]
		until idle
		hold 0
		zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0}]}
		until idle` + fenceController + `
		expect exists(zk[/admin/preferred_replica_election])`)
	require.Equal(t, 1, c.countEvents("event.name = ControllerMoved and event.entity = ReplicaLeaderElection"))
}
