package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
)

// Tests for recovery from ZooKeeper session faults: expiration, disconnection, pauses and lost
// responses.

func TestControllerSessionExpires(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	old := brokerEpoch(r, 0)
	require.NoError(t, s.ExpireSession(0))
	requireHealthy(t, s, r, anyController)
	require.Equal(t, 1, countEvents[events.ResignationStarted](r, "0.controller"))
	require.Equal(t, 1, countEvents[events.SessionExpiryReceived](r, "0"))
	require.NotEqual(t, old, brokerEpoch(r, 0), "the broker should have registered again")
	require.Equal(t, "2", state.Znode("/controller_epoch").Data().Get(r.Doc()))
}

func TestBrokerSessionExpires(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	old := brokerEpoch(r, 2)
	require.NoError(t, s.ExpireSession(2))
	requireHealthy(t, s, r, 0)
	require.NotEqual(t, old, brokerEpoch(r, 2))
	require.Equal(t, "1", state.Znode("/controller_epoch").Data().Get(r.Doc()))
	require.Equal(t, 1, countEvents[events.ResignationStarted](r, "2.controller"),
		"the Expire event triggers resignation on any broker")
}

func TestReconnectBeforeTimeout(t *testing.T) {
	for id := range kafka.BrokerID(3) {
		s, r := checkedCluster(t, shortSession)
		old := brokerEpoch(r, id)
		require.NoError(t, s.CutSession(id))
		require.NoError(t, s.Advance(sessionTimeoutMS-1))
		require.NoError(t, s.HealSession(id))
		requireHealthy(t, s, r, 0)
		require.Equal(t, old, brokerEpoch(r, id), "the same session, the same registration")
		require.Equal(t, "1", state.Znode("/controller_epoch").Data().Get(r.Doc()))
	}
}

func TestReconnectAfterTimeout(t *testing.T) {
	for id := range kafka.BrokerID(3) {
		s, r := checkedCluster(t, shortSession)
		old := brokerEpoch(r, id)
		require.NoError(t, s.CutSession(id))
		require.NoError(t, s.Advance(sessionTimeoutMS))
		require.Nil(t, brokerEpoch(r, id), "expired after exactly its timeout")
		require.NoError(t, s.Advance(200))
		if id == 0 {
			require.Equal(t, "2", state.Znode("/controller_epoch").Data().Get(r.Doc()),
				"another broker should have been elected")
			require.True(t, s.Server(0).Controller().IsActive(), "the old controller should not know yet")
		}
		require.NoError(t, s.HealSession(id))
		requireHealthy(t, s, r, anyController)
		require.NotEqual(t, old, brokerEpoch(r, id))
		require.Equal(t, id == 0, !s.Server(0).Controller().IsActive())
	}
}

func TestPauseAndResume(t *testing.T) {
	for late, ms := range map[bool]int64{false: sessionTimeoutMS - 1, true: sessionTimeoutMS} {
		s, r := checkedCluster(t, shortSession)
		old := brokerEpoch(r, 0)
		require.NoError(t, s.PauseBroker(0))
		require.ErrorContains(t, s.PauseBroker(0), "broker 0 is already paused")
		require.NoError(t, s.Advance(ms))
		require.Equal(t, late, brokerEpoch(r, 0) == nil)
		require.NoError(t, s.ResumeBroker(0))
		runToIdle(t, s)
		controller := kafka.BrokerID(0)
		if late {
			controller = s.ActiveController()
			require.NotEqual(t, kafka.BrokerID(0), controller)
		}
		requireHealthy(t, s, r, controller)
		require.Equal(t, late, old != brokerEpoch(r, 0))
	}
}

// A paused broker does not react to disconnection, reconnection or session expiration.
func TestPausedBrokerReceivesNoEvents(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.PauseBroker(2))
	require.NoError(t, s.Advance(2000))
	before := len(r.Events())
	require.NoError(t, s.CutSession(2))
	require.NoError(t, s.HealSession(2))
	require.NoError(t, s.Advance(sessionTimeoutMS-2001))
	require.NotNil(t, brokerEpoch(r, 2), "the timeout should run from the start of the pause")
	require.NoError(t, s.Advance(1))
	require.Nil(t, brokerEpoch(r, 2))
	require.Empty(t, eventsSince(r, before, func(e *trace.Event) bool {
		return e.Thread == "2" || e.Thread == "2.controller"
	}))
	require.NoError(t, s.ResumeBroker(2))
	requireHealthy(t, s, r, 0)
}

// Requests sent on a connection that broke during a pause are lost, even if the network has
// recovered by then.
func TestDisconnectWhilePaused(t *testing.T) {
	s, r := checkedSimulation(t, threeBrokers(shortSession))
	require.NoError(t, s.Hold("0"))
	startBrokers(t, s, 0)
	require.NoError(t, s.PauseBroker(0))
	require.NoError(t, s.CutSession(0))
	require.NoError(t, s.Release("0"))
	require.NoError(t, s.ResumeBroker(0))
	require.NoError(t, s.HealSession(0))
	runToIdle(t, s)
	require.Equal(t, kafka.BrokerID(0), s.ActiveController())
	require.Equal(t, 1, countEvents[events.ControllerElected](r, "0.controller"))
}

// Killing a paused broker fails the requests that were waiting for it.
func TestKilledWhilePaused(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.PauseBroker(2))
	late := createOrders()
	late.Topics[0].Name = "late"
	s.SendToController(late, "late")
	runToIdle(t, s)
	require.NoError(t, s.KillBroker(2))
	runToIdle(t, s)
	require.Empty(t, state.Requests.At("0>2").Names(r.Doc()), "no request should remain in flight")
	require.NoError(t, s.StartBroker(2))
	requireHealthy(t, s, r, 0)
}

// A paused broker handles SIGTERM only after it resumes, even during startup.
func TestStopWhilePaused(t *testing.T) {
	s, _ := checkedSimulation(t, threeBrokers(map[string]string{"controlled.shutdown.enable": "false"}))
	startBrokers(t, s, 0)
	require.NoError(t, s.StartBroker(1))
	for _, id := range []kafka.BrokerID{0, 1} {
		require.NoError(t, s.PauseBroker(id))
		require.NoError(t, s.StopBroker(id))
		require.NoError(t, s.RunToIdle(0, nil))
		require.True(t, s.Running(id), "broker %d ended while it was paused", id)
	}
	for _, id := range []kafka.BrokerID{1, 0} {
		require.NoError(t, s.ResumeBroker(id))
		require.NoError(t, s.RunToIdle(0, nil))
		require.False(t, s.Running(id), "broker %d should have exited", id)
	}
}

func TestCrashLeavesTheSession(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.CrashBroker(1))
	require.NoError(t, s.Advance(sessionTimeoutMS-1))
	require.NotNil(t, brokerEpoch(r, 1))
	require.Equal(t, "1", storedLeader(r, "orders", 0), "the controller does not know yet")
	require.NoError(t, s.Advance(1))
	require.Nil(t, brokerEpoch(r, 1))
	runToIdle(t, s)
	require.Equal(t, "2", storedLeader(r, "orders", 0))
	require.NoError(t, s.StartBroker(1))
	requireHealthy(t, s, r, 0)
}

// A crashed broker cannot register again until its old session has expired.
func TestRestartBeforeExpiry(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.CrashBroker(1))
	require.NoError(t, s.StartBroker(1))
	runToIdle(t, s)
	require.False(t, s.Started(1), "Kafka does not start while /brokers/ids/1 belongs to another session")
	require.Nil(t, brokerEpoch(r, 1))
	require.NoError(t, s.StartBroker(1))
	requireHealthy(t, s, r, 0)
}

func TestStopClosesTheSession(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.StopBroker(0))
	runToIdle(t, s)
	require.False(t, s.Running(0))
	require.Nil(t, brokerEpoch(r, 0))
	require.Len(t, eventsSince(r, 0, is[events.SessionClosed]), 1)
	require.Equal(t, "2", state.Znode("/controller_epoch").Data().Get(r.Doc()))
	require.NoError(t, s.StartBroker(0))
	requireHealthy(t, s, r, anyController)
}

// Shutdown completes regardless of when the session expires or disconnects.
func TestStopWhileTheSessionEnds(t *testing.T) {
	for name, fault := range map[string]func(*sim.Simulation) error{
		"expire": func(s *sim.Simulation) error { return s.ExpireSession(2) },
		"cut":    func(s *sim.Simulation) error { return s.CutSession(2) },
	} {
		for steps := 0; ; steps += 5 {
			s, r := uncheckedCluster(t, shortSession)
			require.NoError(t, s.StopBroker(2))
			for range steps {
				s.Next()
			}
			if !s.Running(2) {
				require.NoError(t, s.Close())
				break
			}
			require.NoError(t, fault(s))
			runToIdle(t, s)
			require.False(t, s.Running(2), "%s after %d actions", name, steps)
			require.Nil(t, brokerEpoch(r, 2), "%s after %d actions", name, steps)
			require.NoError(t, s.StartBroker(2))
			requireHealthy(t, s, r, 0)
			require.NoError(t, s.Close())
			require.Zero(t, s.Threads())
		}
	}
}

// The cluster recovers when the response to a write is lost.
func TestLostReplies(t *testing.T) {
	for _, path := range []string{"/brokers/ids/1", "/brokers/topics/orders", "/controller_epoch", "/brokers/seqid"} {
		s, r := checkedSimulation(t, threeBrokers(shortSession))
		startBrokers(t, s, 0)
		require.NoError(t, s.StartBroker(1))
		require.NoError(t, s.LoseReply(1, path))
		require.NoError(t, s.LoseReply(0, path))
		runToIdle(t, s)
		startBrokers(t, s, 2)
		out := s.SendToController(createOrders(), "orders")
		runToIdle(t, s)
		require.True(t, out.Done, path)
		require.Equal(t, "1", storedLeader(r, "orders", 0), path)
		require.NoError(t, s.KillBroker(0))
		runToIdle(t, s)
		require.NoError(t, s.StartBroker(0))
		requireHealthy(t, s, r, anyController)
	}
}

// A watch event sent before a lost response still arrives, and does not fire again when the client
// restores its watches.
func TestEventBeforeALostReply(t *testing.T) {
	s, r := checkedSimulation(t, threeBrokers(shortSession))
	require.NoError(t, s.StartBroker(0))
	require.NoError(t, s.LoseReply(0, "/controller"))
	runToIdle(t, s)
	require.Len(t, eventsSince(r, 0, func(e *trace.Event) bool {
		return is[events.WatchFired](e) && e.Entity == "/controller"
	}), 1)
}

// If the response to creating a partition state znode is lost, the retry fails with NODEEXISTS.
// Kafka 2.8.2 treats that as a failed state change and sends no LeaderAndIsr request, so the
// partition has no acting leader until the next failover.
func TestLostPartitionStateResponse(t *testing.T) {
	s, r := checkedSimulation(t, threeBrokers(shortSession))
	startBrokers(t, s, 0, 1, 2)
	require.NoError(t, s.LoseReply(0, "/brokers/topics/orders/partitions/0/state"))
	out := s.SendToController(createOrders(), "orders")
	runToIdle(t, s)
	require.Equal(t, "REQUEST_TIMED_OUT", out.Error)
	require.Equal(t, "1", storedLeader(r, "orders", 0))
	require.False(t, state.Broker("1").Replica("orders-0").Role().Exists(r.Doc()))
	require.Equal(t, state.RoleLeader, state.Broker("2").Replica("orders-1").Role().Get(r.Doc()))
	require.NoError(t, s.ExpireSession(0))
	requireHealthy(t, s, r, anyController)
	require.Equal(t, state.RoleLeader, state.Broker("1").Replica("orders-0").Role().Get(r.Doc()))
}
