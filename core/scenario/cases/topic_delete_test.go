// This file tests topic deletion.

package cases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// requireDeleted checks that the topic's znode and deletion marker are gone, and that the brokers
// no longer have partition 0.
func (c *testCluster) requireDeleted(topic string, brokers ...int) {
	c.Helper()
	c.run("expect not exists(zk[/admin/delete_topics/" + topic +
		"])\nexpect not exists(zk[/brokers/topics/" + topic + "])")
	require.Equal(c, 1, c.countEvents("event.name = ZkMulti and event.entity = /admin/delete_topics/"+topic)+
		c.countEvents("event.name = ZkDelete and event.entity = /admin/delete_topics/"+topic),
		"the marker is deleted once")
	for _, id := range brokers {
		c.run(fmt.Sprintf("expect not exists(broker[%d].replica[%s-0])\nexpect not exists(broker[%d].log[%s-0])",
			id, topic, id, topic))
	}
}

func (c *testCluster) requireLogOnAllBrokers(tp string) {
	c.Helper()
	for id := range 3 {
		c.run(fmt.Sprintf("expect exists(broker[%d].log[%s])", id, tp))
	}
}

// deletionCluster returns three brokers, without controlled shutdown, that all host the topic
// "test".
func deletionCluster(t *testing.T, options ...string) *testCluster {
	c := startCluster(t, 3, append(options, "controlled.shutdown.enable=false")...)
	c.run("topic create test [0,1,2]\nuntil idle")
	c.requireLogOnAllBrokers("test-0")
	return c
}

// Restates DeleteTopicTest.testRecreateTopicAfterDeletion.
func TestRecreatedTopicGetsNewID(t *testing.T) {
	c := deletionCluster(t)
	id := state.Context("0").TopicID("test").Get(c.Doc())
	c.run("topic delete test\nuntil idle")
	c.requireDeleted("test", 0, 1, 2)
	c.run("topic create test [0,1,2]\nuntil idle")
	c.requireLogOnAllBrokers("test-0")
	c.requireState("test-0", "leader=0 leader_epoch=0 isr=[0, 1, 2] controller_epoch=1 version=0")
	again := state.Context("0").TopicID("test").Get(c.Doc())
	require.NotEmpty(t, again)
	require.NotEqual(t, id, again)
}

// Restates DeleteTopicTest.testDeleteTopicAlreadyMarkedAsDeleted. The second request gets
// NODEEXISTS for the deletion marker. ZkAdminManager.deleteTopics ignores that error and waits for
// the deletion.
func TestDeleteTopicTwice(t *testing.T) {
	c := deletionCluster(t)
	first := c.Simulation().SendToController(request.DeleteTopics{Topics: []string{"test"}}, "test")
	second := c.Simulation().SendToController(request.DeleteTopics{Topics: []string{"test"}}, "test")
	c.run("until idle")
	require.True(t, first.Done && second.Done)
	require.Empty(t, first.Error+second.Error)
	require.Equal(t, 1, c.countEvents("event.entity = /admin/delete_topics/test and event.args.code = NODEEXISTS"))
	c.requireDeleted("test", 0, 1, 2)
}
