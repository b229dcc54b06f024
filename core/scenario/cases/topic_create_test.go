// This file tests the replica placement of new topics.

package cases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// Restates RackAwareAutoTopicCreationTest.testAutoCreateTopic. Automatic topic creation is not
// modeled, so the test sends CreateTopics, which uses the same placement.
func TestTopicCreationIsRackAware(t *testing.T) {
	c := startScript(t, `
		cluster brokers=0,1,2,3 racks=0,0,1,1 num.partitions=8 default.replication.factor=2
		broker start 0
		broker start 1
		broker start 2
		broker start 3
		until idle`)
	for id, rack := range []string{"0", "0", "1", "1"} {
		c.run(fmt.Sprintf("expect zk[/brokers/ids/%d].data.rack = '%s'", id, rack))
	}
	require.Equal(t, kafka.NONE, topicError(c,
		request.CreateTopics{Topics: []request.NewTopic{{Name: "auto", NumPartitions: -1, ReplicationFactor: -1}}}))
	leads, holds := map[int64]int{}, map[int64]int{}
	for p := range 8 {
		replicas := state.Context("0").Assignment(fmt.Sprintf("auto-%d", p)).Get(c.Doc()).Replicas
		require.Len(t, replicas, 2)
		a, b := int64(replicas[0]), int64(replicas[1])
		require.NotEqual(t, a/2, b/2, "two racks")
		leads[a]++
		holds[a]++
		holds[b]++
		c.run(fmt.Sprintf("expect broker[0].metadata.partition[auto-%d].leader = %d", p, a))
	}
	require.False(t, state.Context("0").Assignments().Has(c.Doc(), "auto-8"))
	require.Equal(t, map[int64]int{0: 2, 1: 2, 2: 2, 3: 2}, leads)
	require.Equal(t, map[int64]int{0: 4, 1: 4, 2: 4, 3: 4}, holds)
	c.run(`
		produce auto-0
		until idle`)
	require.Equal(t, 1,
		c.countEvents("event.name = RecordsAcknowledged and event.entity = auto-0"))
}
