package server_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zkmem"
)

// Tests for broker shutdown, restart and session expiration.

// A clean shutdown closes the session, so another broker becomes the controller.
func TestStop(t *testing.T) {
	cluster, _ := newCluster(t, 1, 2)
	start(t, cluster, 1, 2)
	s := cluster.Server(1)
	require.NoError(t, cluster.StopBroker(1))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	done, reason := s.Exited()
	require.True(t, done)
	require.Equal(t, "", reason)
	require.Equal(t, server.NotRunning, s.State())
	require.True(t, cluster.Server(2).Controller().IsActive())
}

// After its session expires, a broker registers with a new epoch and rereads the znodes it watches.
func TestSessionExpiry(t *testing.T) {
	cluster, store := newCluster(t, 1, 2)
	start(t, cluster, 1, 2)
	before := cluster.Server(2).Epoch()
	require.NoError(t, cluster.ExpireSession(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	require.Greater(t, cluster.Server(2).Epoch(), before)
	threads := store.byThread(store.sessions[len(store.sessions)-1])
	require.Equal(t, []string{"children /config/changes"}, threads["config"])
	require.Equal(t, []string{"get /feature"}, threads["feature"])
	require.Equal(t, server.Running, cluster.Server(2).State())
}

// With the controller paused, all three controlled shutdown attempts time out, and the broker shuts
// down anyway. Each takes request.timeout.ms, as in the recording k16-shutdown-times-out.
func TestControlledShutdownGivesUp(t *testing.T) {
	cluster, _ := newCluster(t, 1, 2)
	require.NoError(t, cluster.SetBrokerProps(2, map[string]string{"controlled.shutdown.enable": "true",
		"request.timeout.ms": "1000", "controller.socket.timeout.ms": "500"}))
	start(t, cluster, 1, 2)
	s := cluster.Server(2)
	require.NoError(t, cluster.PauseBroker(1))
	require.NoError(t, cluster.StopBroker(2))
	at := cluster.Now()
	var states []server.State
	require.NoError(t, cluster.RunToIdle(100_000, func() bool {
		if n := len(states); n == 0 || states[n-1] != s.State() {
			states = append(states, s.State())
		}
		done, _ := s.Exited()
		return done
	}))
	require.InDelta(t, 3*(1000+5000), cluster.Now()-at, 100)
	require.Equal(t, []server.State{server.Running, server.PendingControlledShutdown,
		server.ShuttingDown, server.NotRunning}, states)
}

// A broker that is stopped during startup exits without a clean shutdown.
func TestStopWhileStarting(t *testing.T) {
	cluster, _ := newCluster(t, 1)
	require.NoError(t, cluster.StartBroker(1))
	s := cluster.Server(1)
	require.NoError(t, cluster.RunToIdle(100_000, func() bool { return s.Epoch() != 0 }))
	require.NoError(t, cluster.StopBroker(1))
	done, reason := s.Exited()
	require.True(t, done)
	require.Equal(t, "Kafka server is still starting up, cannot shut down!", reason)
}

// The traced state matches a full dump across a crash, a failed startup and a restart.
func TestStateDocumentAcrossRestarts(t *testing.T) {
	r := trace.NewRecorder()
	cluster := sim.New(sim.Config{Setup: sim.Setup{Brokers: []sim.BrokerSetup{{ID: 1}, {ID: 2}}}, Seed: 1,
		Store: zkmem.New(zkmem.Options{}), Recorder: r})
	r.Sink = func(s *trace.Event) {
		switch s.Data.(type) {
		case events.ProcessExited, events.SessionDisconnected, events.ChangeMissed, events.ConnectionRefused,
			events.RequestRetried, events.RequestSkipped:
			return // the simulation is in the middle of removing a process
		}
		var full state.Changes
		cluster.Dump(&full)
		if d, differs := r.Doc().FirstDifference(trace.NewDocument(full...)); differs {
			require.Fail(t, "document and dump differ", "after %d %s\n%s", s.Index, s.Name(), d.Text())
		}
	}
	defer func() { require.NoError(t, cluster.Close()) }()
	start(t, cluster, 1, 2)
	createTopics(t, cluster, request.NewTopic{Name: "t", Assignment: [][]kafka.BrokerID{{2, 1}}})
	require.NoError(t, cluster.CrashBroker(2))
	require.NoError(t, cluster.StartBroker(2))
	require.NoError(t, cluster.RunToIdle(100_000, nil))
	doc, two := r.Doc(), state.Broker("2")
	require.Equal(t, "ZooKeeper returned NODEEXISTS for /brokers/ids/2", two.ExitReason().Get(doc))
	require.Equal(t, int64(0), doc.Get(two.Log("t-0").Path...))
	start(t, cluster, 2)
	require.False(t, two.ExitReason().Exists(doc))
	require.Equal(t, state.RoleFollower, two.Replica("t-0").Role().Get(doc))
	require.Equal(t, []kafka.BrokerID{1, 2}, state.Broker("1").Replica("t-0").ISR().Get(doc))
}
