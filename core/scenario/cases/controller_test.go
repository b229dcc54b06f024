// This file tests controller election and the controller's responses to changes in ZooKeeper.

package cases

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// Restates ControllerIntegrationTest.testEmptyCluster.
func TestFirstBrokerBecomesController(t *testing.T) {
	startCluster(t, 1).run(`
		expect zk[/controller].data.brokerid = 0
		expect zk[/controller_epoch].data = 1
		expect zk[/controller_epoch].version = 1`)
}

// Restates ControllerIntegrationTest.testControllerEpochPersistsWhenAllBrokersDown.
func TestControllerEpochOutlivesAllBrokers(t *testing.T) {
	startCluster(t, 1).run(`
		broker stop 0
		until idle
		expect not exists(zk[/controller])
		expect zk[/controller_epoch].data = 1`)
}

// Restates ControllerIntegrationTest.testControllerMoveIncrementsControllerEpoch.
func TestReelectionIncrementsControllerEpoch(t *testing.T) {
	startCluster(t, 1).run(`
		broker stop 0
		until idle
		broker start 0
		until idle
		expect zk[/controller].data.brokerid = 0
		expect zk[/controller_epoch].data = 2`)
}

// Restates ControllerIntegrationTest.testMetadataPropagationOnControlPlane. Unlike the original, it
// uses no separate control plane listener.
func TestEmptyClusterSendsOneUpdateMetadata(t *testing.T) {
	c := startCluster(t, 1)
	require.Equal(t, 1, c.countEvents("event.name = ControlRequestSent"))
	require.Equal(t, 1, c.countEvents("event.name = ControlRequestSent and event.args.api = UpdateMetadata"))
	c.run("expect broker[0].metadata.brokers contains '0'")
}

// Restates ControllerIntegrationTest.testTopicCreation.
func TestTopicCreationInitializesPartitionState(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		topic create t [0]
		until idle`)
	c.requireState("t-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
}

// Restates ControllerIntegrationTest.testTopicCreationWithOfflineReplica.
func TestTopicCreationSkipsOfflineReplica(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		broker stop 1
		until idle
		topic create t [1,0]
		until idle`)
	c.requireState("t-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
}

// Restates ControllerIntegrationTest.testTopicPartitionExpansion.
func TestTopicZnodeUpdateAddsPartition(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		topic create t [0]
		until idle
		zk set /brokers/topics/t ` +
		`{"version":2,"partitions":{"0":[0],"1":[0]},"adding_replicas":{},"removing_replicas":{}}
		until idle
		expect broker[0].metadata.partition[t-1].leader = 0`)
	c.requireState("t-1", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
}

// Restates ControllerIntegrationTest.testPartitionReassignment. The leader epoch is bumped three
// times: at the start, for the election, and when the old replica leaves the ISR.
func TestReassignmentMovesOnlyReplica(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		topic create t [0]
		until idle
		zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1]}]}
		until idle
		expect zk[/brokers/topics/t].data.partitions.0 = [1]
		expect count(zk[/brokers/topics/t].data.adding_replicas) = 0
		expect count(zk[/brokers/topics/t].data.removing_replicas) = 0
		expect not exists(zk[/admin/reassign_partitions])`)
	c.requireState("t-0", "leader=1 leader_epoch=3 isr=[1] controller_epoch=1 version=4")
	require.Positive(t, c.countEvents("event.name = EventFinished and event.args.event = ZkPartitionReassignment"),
		"the event behind PartitionReassignmentRateAndTimeMs")
}

// Restates ControllerIntegrationTest.testPartitionReassignmentWithOfflineReplicaHaltingProgress.
func TestReassignmentWaitsForOfflineReplica(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		topic create t [0]
		until idle
		broker stop 1
		until idle
		zk create /admin/reassign_partitions {"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1]}]}
		until idle
		expect exists(zk[/admin/reassign_partitions])
		expect zk[/brokers/topics/t].data.partitions.0 = [1,0]
		expect zk[/brokers/topics/t].data.adding_replicas.0 = [1]
		expect zk[/brokers/topics/t].data.removing_replicas.0 = [0]`)
	c.requireState("t-0", "leader=0 leader_epoch=1 isr=[0] controller_epoch=1 version=1")
}

// Restates ControllerIntegrationTest.testPreferredReplicaLeaderElection.
func TestPreferredElectionViaZnode(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		topic create t [1,0]
		until idle
		broker stop 1
		until idle`)
	c.requireState("t-0", "leader=0 leader_epoch=1 isr=[0] controller_epoch=1 version=1")
	c.run(`
		broker start 1
		until idle
		expect zk[/brokers/topics/t/partitions/0/state].data.isr = [0,1]
		zk create /admin/preferred_replica_election {"version":1,"partitions":[{"topic":"t","partition":0}]}
		until idle
		expect not exists(zk[/admin/preferred_replica_election])`)
	c.requireState("t-0", "leader=1 leader_epoch=2 isr=[0, 1] controller_epoch=1 version=3")
}

// Restates ControllerIntegrationTest.testAutoPreferredReplicaLeaderElection.
func TestAutoRebalanceRestoresPreferredLeader(t *testing.T) {
	c := startCluster(t, 2, "auto.leader.rebalance.enable=true leader.imbalance.check.interval.seconds=1")
	c.run(`
		topic create t [1,0]
		until idle
		broker stop 1
		until idle`)
	c.requireState("t-0", "leader=0 leader_epoch=1 isr=[0] controller_epoch=1 version=1")
	c.run(`
		broker start 1
		until idle
		clock +10s`)
	c.requireState("t-0", "leader=1 leader_epoch=2 isr=[0, 1] controller_epoch=1 version=3")
}

// Restates this test from ControllerIntegrationTest:
// testLeaderAndIsrWhenEntireIsrOfflineAndUncleanLeaderElectionDisabled.
func TestLastISRMemberIsKeptWhenOffline(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		topic create t [1]
		until idle`)
	c.requireState("t-0", "leader=1 leader_epoch=0 isr=[1] controller_epoch=1 version=0")
	c.run(`
		broker stop 1
		until idle`)
	c.requireState("t-0", "leader=-1 leader_epoch=1 isr=[1] controller_epoch=1 version=1")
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

// ReplicaManager.makeFollowers starts no fetcher during a shutdown. The partition "stuck" has no
// successor, which keeps broker 1 running long enough to rejoin the ISR of t-0 if it did fetch.
func TestFormerLeaderStaysOutOfISRDuringShutdown(t *testing.T) {
	startCluster(t, 3).run(`
		topic create t [1,0]
		topic create stuck [1,2]
		until idle
		broker kill 2
		until idle
		broker stop 1
		clock +3s
		expect broker[1].up
		expect broker[1].replica[t-0].role = follower
		expect zk[/brokers/topics/t/partitions/0/state].data.isr = [0]`)
}
