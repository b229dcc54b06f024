package controller

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// TestCreateTopic checks the ZooKeeper writes and broker requests for a new topic, first with all
// replicas alive and then with one on a dead broker.
func TestCreateTopic(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.start(1)
	cluster.start(2)
	three := cluster.start(3)
	cluster.clearLogs()
	cluster.createTopic("a", ids(1, 2, 3))
	require.Equal(t, []string{
		"1: children /brokers/topics watch",
		"1: get /brokers/topics/a watch",
		"1: multi(check /controller_epoch, create /brokers/topics/a/partitions)",
		"1: multi(check /controller_epoch, create /brokers/topics/a/partitions/0)",
		"1: multi(check /controller_epoch, create /brokers/topics/a/partitions/0/state 1/[1 2 3]/0)",
	}, cluster.zkRequests)
	require.Equal(t, []string{
		"LeaderAndIsr>1 a-0 1/[1 2 3]/0 new=true",
		"LeaderAndIsr>2 a-0 1/[1 2 3]/0 new=true",
		"LeaderAndIsr>3 a-0 1/[1 2 3]/0 new=true",
		"UpdateMetadata>1 live=[1 2 3]; a-0 1/[1 2 3]/0 offline=[]",
		"UpdateMetadata>2 live=[1 2 3]; a-0 1/[1 2 3]/0 offline=[]",
		"UpdateMetadata>3 live=[1 2 3]; a-0 1/[1 2 3]/0 offline=[]",
	}, cluster.sent)

	cluster.kill(three)
	cluster.clearLogs()
	cluster.createTopic("b", ids(3, 1, 2))
	require.Equal(t, "1/[1 2]/0", cluster.state("b-0"))
	require.Equal(t, []string{
		"LeaderAndIsr>1 b-0 1/[1 2]/0 new=true",
		"LeaderAndIsr>2 b-0 1/[1 2]/0 new=true",
		"UpdateMetadata>1 live=[1 2]; b-0 1/[1 2]/0 offline=[3]",
		"UpdateMetadata>2 live=[1 2]; b-0 1/[1 2]/0 offline=[3]",
	}, cluster.sent)
}
