package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// These tests cover the initialization of a new controller and its resignation.

func TestFirstControllerOfEmptyCluster(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.start(1)
	at := 0
	for i, a := range cluster.zkRequests {
		if a == "1: exists /controller watch NONODE" {
			at = i
			break
		}
	}
	require.Equal(t, []string{
		"1: exists /controller watch NONODE",
		"1: get /controller watch NONODE",
		"1: get /controller_epoch NONODE",
		"1: create /controller_epoch",
		"1: multi(create /controller, set /controller_epoch)",
		"1: get /feature NONODE",
		"1: create /feature",
		"1: get /feature",
		"1: exists /admin/preferred_replica_election watch NONODE",
		"1: exists /admin/reassign_partitions watch NONODE",
		"1: children /log_dir_event_notification watch",
		"1: children /isr_change_notification watch",
		"1: children /brokers/ids watch",
		"1: get /brokers/ids/1",
		"1: children /brokers/topics watch",
		"1: exists /brokers/ids/1 watch",
		"1: children /admin/delete_topics watch",
		"1: exists /admin/reassign_partitions watch NONODE",
		"1: get /admin/preferred_replica_election watch NONODE",
		"1: multi(check /controller_epoch, delete /admin/preferred_replica_election NONODE)",
		"1: exists /controller watch",
		"1: get /controller watch",
		"1: exists /admin/preferred_replica_election watch NONODE",
	}, cluster.zkRequests[at:])
	require.Equal(t, []string{"UpdateMetadata>1 live=[1]"}, cluster.sent)
}

func TestFailover(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(1, 2, 3), ids(2, 3, 1))
	cluster.kill(one)
	require.True(t, two.controller.IsActive())
	require.Equal(t, int32(2), two.controller.Epoch())
	require.Equal(t, "2/[2 3]/2", cluster.state("a-0"),
		"each state machine increments the leader epoch once")
	require.Equal(t, "2/[2 3]/1", cluster.state("a-1"))
	require.Equal(t, []string{
		"set /brokers/topics/a/partitions/0/state -1/[2 3]/1",
		"set /brokers/topics/a/partitions/1/state 2/[2 3]/1",
		"set /brokers/topics/a/partitions/0/state 2/[2 3]/2",
	}, cluster.stateWrites())
	require.Equal(t, []string{
		"UpdateMetadata>3 live=[2 3]",
		"LeaderAndIsr>3 a-0 1/[1 2 3]/0 new=false; a-1 2/[2 3 1]/0 new=false",
		"UpdateMetadata>3 live=[2 3]; a-0 1/[1 2 3]/0 offline=[1]; a-1 2/[2 3 1]/0 offline=[1]",
		"LeaderAndIsr>3 a-0 -1/[2 3]/1 new=false; a-1 2/[2 3]/1 new=false",
		"UpdateMetadata>3 live=[2 3]; a-0 -1/[2 3]/1 offline=[1]; a-1 2/[2 3]/1 offline=[1]",
		"LeaderAndIsr>3 a-0 2/[2 3]/2 new=false",
		"UpdateMetadata>3 live=[2 3]; a-0 2/[2 3]/2 offline=[1]",
	}, cluster.sentTo(3))
}

// TestFailedFailoverDeletesController makes the first failover fail on a malformed /feature znode,
// which it removes in time for the second election.
func TestFailedFailoverDeletesController(t *testing.T) {
	cluster := newTestCluster(t)
	cluster.apply(zk.Op{Kind: zk.Create, Path: "/feature", Data: []byte("not JSON")})
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if ops[0].Kind == zk.Multi && len(ops[0].Ops) == 2 && ops[0].Ops[1].Path == "/controller" {
			cluster.apply(deleteOp("/feature"))
		}
	}
	one := cluster.start(1)
	require.Len(t, traced[events.FailoverFailed](cluster), 1)
	require.True(t, one.controller.IsActive())
	require.Equal(t, int32(2), one.controller.Epoch())
}

func TestShutdownResignsAndKeepsTheZNode(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2))
	one.Go("shutdown", one.controller.Shutdown)
	cluster.run()
	require.False(t, one.controller.running)
	require.Equal(t, int32(0), one.controller.Epoch())
	_, _, found := cluster.store.Node("/controller")
	require.True(t, found)
	require.False(t, state.Context("1").Exists(cluster.doc))
	require.Empty(t, state.Channels.At("1").Names(cluster.doc))
}
