package controller

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// These tests cover the controller election and the fencing of a deposed (zombie) controller.

func TestLosingTheElectionRace(t *testing.T) {
	cluster := newTestCluster(t)
	one, two, three := cluster.start(1), cluster.start(2), cluster.start(3)
	require.True(t, one.controller.IsActive())
	cluster.clearLogs()
	// Broker 3 wins after broker 2 has read /controller but before it creates the znode.
	raced := false
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if p == two && ops[0].Kind == zk.Multi && ops[0].Ops[0].Path == "/controller" && !raced {
			raced = true
			r, effects, err := cluster.store.Apply(cluster.now, three.session.id, zk.Op{
				Kind: zk.Multi,
				Ops: []zk.Op{
					{Kind: zk.Create, Path: "/controller", Data: zkdata.EncodeController(3, 0), Mode: zk.Ephemeral},
					{Kind: zk.Set, Path: "/controller_epoch", Data: []byte("2"), Version: 1}},
			})
			require.NoError(t, err)
			require.Equal(t, zk.OK, r.Err)
			cluster.fireWatches(effects)
		}
	}
	cluster.kill(one)
	require.True(t, raced)
	require.False(t, two.controller.IsActive())
	require.Equal(t, kafka.BrokerID(3), two.controller.ActiveControllerID())
	require.NotEmpty(t, traced[events.ControllerElectionLost](cluster))
	data, _, _ := cluster.store.Node("/controller_epoch")
	require.Equal(t, "2", string(data), "the loser's multi had no effect")
}

func TestDeletingControllerZNodeForcesElection(t *testing.T) {
	cluster, one, _, _ := threeBrokers(t, "a", ids(1, 2))
	cluster.do(deleteOp("/controller"))
	require.True(t, one.controller.IsActive(), "broker 1 runs first and wins again")
	require.Equal(t, int32(2), one.controller.Epoch())
	require.Equal(t, "1/[1 2]/0", cluster.state("a-0"))
}

func TestControllerSessionExpiration(t *testing.T) {
	cluster, one, two, _ := threeBrokers(t, "a", ids(1, 2))
	var reply *request.ControlledShutdownResponse
	one.controller.ControlledShutdown(request.ControlledShutdown{BrokerID: 2},
		func(r request.ControlledShutdownResponse) { reply = &r })
	cluster.endSession(one.session, true)
	cluster.run()
	require.NotNil(t, reply)
	require.Equal(t, kafka.STALE_CONTROLLER_EPOCH, reply.Error, "preempted")
	require.False(t, one.controller.IsActive())
	require.True(t, two.controller.IsActive())
	require.Equal(t, kafka.BrokerID(2), one.controller.ActiveControllerID())
	require.Equal(t, int32(0), one.controller.Epoch())
	require.True(t, two.controller.ctx.isLive(1), "registered again")
	require.Len(t, traced[events.EventPreempted](cluster), 1)
}

func TestZombieIsFencedDuringBrokerChange(t *testing.T) {
	cluster, one, two, three := threeBrokers(t, "a", ids(3, 2), ids(2, 3))
	done := false
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if p == one && !done && ops[0].Kind == zk.Multi && strings.HasSuffix(ops[0].Ops[1].Path, "/0/state") {
			done = true
			cluster.apply(deleteOp("/controller"))
			r, effects, err := cluster.store.Apply(cluster.now, two.session.id, zk.Op{
				Kind: zk.Multi,
				Ops: []zk.Op{
					{Kind: zk.Create, Path: "/controller", Data: zkdata.EncodeController(2, 0), Mode: zk.Ephemeral},
					{Kind: zk.Set, Path: "/controller_epoch", Data: []byte("2"), Version: 1}},
			})
			require.NoError(t, err)
			require.Equal(t, zk.OK, r.Err)
			cluster.fireWatches(effects)
		}
	}
	cluster.kill(three)
	require.True(t, done)
	require.False(t, one.controller.IsActive())
	require.Equal(t, int32(0), one.controller.Epoch())
	require.Equal(t, "3/[3 2]/0", cluster.state("a-0"), "the write was fenced")
	require.Equal(t, names(events.ControllerMoved{}),
		cluster.tracedNames(eventFailures...))
	require.NotEmpty(t, traced[events.PartitionStateChangesFenced](cluster))
}

func TestZombieOverwritesStateWithoutFencing(t *testing.T) {
	cluster, one, _, three := threeBrokers(t, "a", ids(3, 2))
	one.disabledGuards[env.GuardControllerEpoch] = true
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if p == one && ops[0].Kind == zk.Set && strings.HasSuffix(ops[0].Path, "/state") {
			cluster.apply(zk.Op{
				Kind:    zk.Set,
				Path:    "/controller_epoch",
				Data:    []byte("7"),
				Version: zk.AnyVersion,
			})
		}
	}
	cluster.kill(three)
	require.Equal(t, "2/[2]/1", cluster.state("a-0"))
}

// TestFencedWriteLeavesBatchUnusable reproduces the Kafka bug described at requestBatch.newBatch.
func TestFencedWriteLeavesBatchUnusable(t *testing.T) {
	cluster, one, _, three := threeBrokers(t, "a", ids(1, 3))
	cluster.beforeZk = func(p *testBroker, ops []zk.Op) {
		if p == one && ops[0].Kind == zk.Multi && strings.HasSuffix(ops[0].Ops[1].Path, "/state") {
			cluster.beforeZk = nil
			cluster.apply(zk.Op{
				Kind:    zk.Set,
				Path:    "/controller_epoch",
				Data:    []byte("9"),
				Version: zk.AnyVersion,
			})
		}
	}
	cluster.kill(three)
	require.Equal(t, "1/[1 3]/0", cluster.state("a-0"))
	require.True(t, one.controller.IsActive(), "/controller still names it")
	require.NotEmpty(t, traced[events.ReplicaStateChangesFenced](cluster))
	require.ErrorContains(t, one.controller.replicaStateMachine.batch.newBatch(), "StopReplica")
	cluster.clearLogs()
	cluster.do(zk.Op{Kind: zk.Delete, Path: "/controller", Version: zk.AnyVersion})
	require.True(t, one.controller.IsActive(), "it is elected again")
	require.NotEmpty(t, traced[events.ReplicaStateChangesAborted](cluster))
	require.Equal(t, "1/[1 3]/0", cluster.state("a-0"), "the dead broker stays in the ISR")
}

func TestIllegalStateForcesElection(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1)
	one.controller.batch.addUpdateMetadata(ids(1), nil)
	cluster.clearLogs()
	var err error
	one.Go("test", func() { err = one.controller.sendUpdateMetadataRequest(ids(1), nil) })
	cluster.run()
	require.ErrorContains(t, err, "illegal state")
	require.Contains(t, cluster.zkRequests, "1: multi(check /controller_epoch, delete /controller)")
	require.True(t, one.controller.IsActive(), "Reelect makes it the controller again")
	require.Equal(t, int32(2), one.controller.Epoch())
}

func TestControllerMoveIsSkippedIfAnotherBrokerHasTakenOver(t *testing.T) {
	cluster := newTestCluster(t)
	one := cluster.start(1)
	one.controller.batch.addUpdateMetadata(ids(1), nil)
	cluster.clearLogs()
	// /controller names broker 2 by the time that broker 1 reads it to give up its role.
	cluster.beforeZk = func(*testBroker, []zk.Op) {
		cluster.beforeZk = nil
		cluster.apply(zk.Op{
			Kind: zk.Set, Path: "/controller", Data: zkdata.EncodeController(2, 0), Version: zk.AnyVersion,
		})
	}
	var err error
	one.Go("test", func() { err = one.controller.sendUpdateMetadataRequest(ids(1), nil) })
	cluster.run()
	require.ErrorContains(t, err, "illegal state")
	require.Equal(t, []events.ControllerMoveSkipped{{Controller: 2}}, traced[events.ControllerMoveSkipped](cluster))
	require.NotContains(t, strings.Join(cluster.zkRequests, "\n"), "delete /controller")
	require.Equal(t, kafka.BrokerID(2), one.controller.ActiveControllerID())
}
