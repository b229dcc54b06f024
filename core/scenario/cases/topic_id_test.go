// This file tests how the controller assigns and preserves topic IDs (KIP-516).

package cases

import (
	"testing"

	"controllerscope/core/kafka/state"

	"github.com/stretchr/testify/require"
)

// oldProtocol predates topic IDs.
const oldProtocol = "inter.broker.protocol.version=2.7-IV0"

// Restates ControllerIntegrationTest.testTopicIdsAreAdded.
func TestNewTopicsGetUniqueIDs(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		expect not exists(context[0].topicIds.t1)
		topic create t1 [0]
		until idle`)
	first := state.Context("0").TopicID("t1").Get(c.Doc())
	require.NotEmpty(t, first)
	c.run(`
		topic create t2 [0]
		until idle
		expect context[0].topicIds.t1 = zk[/brokers/topics/t1].data.topic_id
		expect context[0].topicIds.t2 = zk[/brokers/topics/t2].data.topic_id
		expect context[0].topicIds.t1 != context[0].topicIds.t2`)
	require.Equal(t, first, state.Context("0").TopicID("t1").Get(c.Doc()))
	c.requireState("t1-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
	c.requireState("t2-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
}

// Restates ControllerIntegrationTest.testTopicIdsAreNotAdded.
func TestOldProtocolAssignsNoTopicIDs(t *testing.T) {
	c := startCluster(t, 1, oldProtocol)
	c.run(`
		never count(context[0].topicIds) > 0
		topic create t1 [0]
		until idle
		topic create t2 [0]
		until idle`)
	c.requireState("t1-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
	c.requireState("t2-0", "leader=0 leader_epoch=0 isr=[0] controller_epoch=1 version=0")
}

const createTopicWithoutID = `
		zk create /brokers/topics/t {"version":2,"partitions":{"0":[0]},"adding_replicas":{},"removing_replicas":{}}
		until idle`

// Restates ControllerIntegrationTest.testTopicIdMigrationAndHandling.
func TestControllerAddsMissingTopicID(t *testing.T) {
	c := startCluster(t, 1)
	c.run(createTopicWithoutID + `
		expect exists(zk[/brokers/topics/t].data.topic_id)
		expect context[0].topicIds.t = zk[/brokers/topics/t].data.topic_id`)
	id := state.Context("0").TopicID("t").Get(c.Doc())
	c.run(`
		topic add-partitions t [0]
		until idle
		expect broker[0].metadata.partition[t-1].leader = 0
		expect context[0].topicIds.t = zk[/brokers/topics/t].data.topic_id`)
	require.Equal(t, id, state.Context("0").TopicID("t").Get(c.Doc()))
	c.run(`
		topic delete t
		until idle
		expect not exists(context[0].topicIds.t)
		expect not exists(zk[/brokers/topics/t])`)
}

// Restates ControllerIntegrationTest.testTopicIdMigrationAndHandlingWithOlderVersion.
func TestOldProtocolLeavesTopicIDMissing(t *testing.T) {
	startCluster(t, 1, oldProtocol).run(`
		never count(context[0].topicIds) > 0
		never exists(zk[/brokers/topics/t].data.topic_id)` + createTopicWithoutID + `
		topic add-partitions t [0]
		until idle
		expect broker[0].metadata.partition[t-1].leader = 0
		topic delete t
		until idle
		expect not exists(context[0].allTopics.t)`)
}

// Restates ControllerIntegrationTest.testTopicIdPersistsThroughControllerReelection.
func TestTopicIDSurvivesFailover(t *testing.T) {
	c := startCluster(t, 2)
	c.run(`
		topic create t [0]
		until idle`)
	id := state.Context("0").TopicID("t").Get(c.Doc())
	require.NotEmpty(t, id)
	c.run(`
		broker stop 0
		until idle
		expect controller[1].isActive`)
	require.Equal(t, id, state.Context("1").TopicID("t").Get(c.Doc()))
}

// Restates ControllerIntegrationTest.testNoTopicIdPersistsThroughControllerReelection.
func TestOldProtocolAssignsNoTopicIDOnFailover(t *testing.T) {
	startCluster(t, 2, oldProtocol).run(`
		topic create t [0]
		until idle
		broker stop 0
		until idle
		expect controller[1].isActive
		expect context[1].allTopics.t
		expect not exists(context[1].topicIds.t)`)
}

// Restates ControllerIntegrationTest.testTopicIdPersistsThroughControllerRestart.
func TestTopicIDSurvivesRestart(t *testing.T) {
	c := startCluster(t, 1)
	c.run(`
		topic create t [0]
		until idle`)
	id := state.Context("0").TopicID("t").Get(c.Doc())
	require.NotEmpty(t, id)
	c.run(`
		broker stop 0
		until idle
		broker start 0
		until idle`)
	require.Equal(t, id, state.Context("0").TopicID("t").Get(c.Doc()))
}

// Restates ControllerIntegrationTest.testTopicIdCreatedOnUpgrade.
func TestProtocolUpgradeAssignsTopicID(t *testing.T) {
	startCluster(t, 1, oldProtocol).run(`
		topic create t [0]
		until idle
		expect not exists(zk[/brokers/topics/t].data.topic_id)
		expect not exists(context[0].topicIds.t)
		broker stop 0
		until idle
		broker config 0 inter.broker.protocol.version=2.8-IV1
		broker start 0
		until idle
		expect exists(zk[/brokers/topics/t].data.topic_id)
		expect context[0].topicIds.t = zk[/brokers/topics/t].data.topic_id
		topic delete t
		until idle
		expect not exists(context[0].allTopics.t)`)
}
