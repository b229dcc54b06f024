package sim_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/testkit/testsize"
)

// Tests for the script commands that reorder, drop, delay and duplicate pending actions.

// findPending returns the first action whose ID has the prefix and whose description contains what,
// or nil.
func findPending(s *sim.Simulation, prefix, what string) *sim.Action {
	for _, action := range s.PendingActions() {
		if strings.HasPrefix(action.ID(), prefix) && strings.Contains(action.Description, what) {
			return action
		}
	}
	return nil
}

// runUntilPending runs the simulation until findPending finds an action, and returns it.
func runUntilPending(t *testing.T, s *sim.Simulation, prefix, what string) *sim.Action {
	t.Helper()
	require.NoError(t, s.RunToIdle(100_000, func() bool { return findPending(s, prefix, what) != nil }))
	action := findPending(s, prefix, what)
	require.NotNil(t, action, "no action matching %s %s became pending", prefix, what)
	return action
}

// Every connection stays FIFO under random schedules and disconnections.
func TestConnectionsAreFIFO(t *testing.T) {
	rng := uint64(3)
	draw := func(n int) int {
		rng = rng*6364136223846793005 + 1442695040888963407
		return int(rng>>33) % n
	}
	for range testsize.Pick(2, 4, 20) {
		s, _ := uncheckedCluster(t, shortSession)
		s.SendToController(createOrders(), "again")
		last := map[string]int{}
		for i := range 400 {
			switch i % 97 { // errors are expected while the broker has no session
			case 40:
				_ = s.CutSession(1)
			case 60:
				_ = s.HealSession(1)
			}
			actions := s.PendingActions()
			if len(actions) == 0 {
				break
			}
			heads := map[string]bool{}
			for _, c := range actions {
				name, number, _ := strings.Cut(c.ID(), "#")
				n, err := strconv.Atoi(number)
				require.NoError(t, err)
				if strings.HasPrefix(name, "zk.") || strings.HasPrefix(name, "client.") ||
					strings.HasPrefix(name, "net.") {
					require.False(t, heads[name], "%s has two pending actions", name)
					require.Greater(t, n, last[name], name)
					heads[name] = true
				}
			}
			c := actions[draw(min(len(actions), 6))]
			if name, number, _ := strings.Cut(c.ID(), "#"); heads[name] {
				last[name], _ = strconv.Atoi(number)
			}
			s.RunAction(c)
		}
		require.NoError(t, s.Close())
		require.Zero(t, s.Threads())
	}
}

func TestHoldAndRelease(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.Hold("client.0"))
	s.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/nothing", Data: nil})
	before := len(r.Events())
	runToIdle(t, s)
	require.Nil(t, findPending(s, "client.0", ""), "held actions must not be listed")
	require.Empty(t, eventsSince(r, before, func(e *trace.Event) bool { return e.Thread == "0.controller" }))
	require.True(t, state.Hold("client.0").Get(r.Doc()))
	require.False(t, s.Settled())
	require.NoError(t, s.Release("client.0"))
	runToIdle(t, s)
	require.NotEmpty(t, eventsSince(r, before, func(e *trace.Event) bool { return e.Thread == "0.controller" }))
	require.False(t, state.Hold("client.0").Exists(r.Doc()))
	require.ErrorContains(t, s.Release("client.0"), "client.0 is not held; currently held: []")
	require.ErrorContains(t, s.Hold("nine"), `cannot hold "nine": expected a broker`)
	require.ErrorContains(t, s.Hold("9"), "no broker 9; the cluster has [0 1 2]")
}

// With deferred wakeups, a ZooKeeper response schedules its thread instead of resuming it directly.
func TestDeferredWakeups(t *testing.T) {
	for _, late := range []bool{true, false} {
		s, r := checkedCluster(t, shortSession)
		s.SetDeferredWakeups(late)
		s.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/nothing", Data: nil})
		s.RunAction(runUntilPending(t, s, "client.0", "children /admin/delete_topics OK"))
		require.Equal(t, late, findPending(s, "0.controller", "response") != nil)
		requireHealthy(t, s, r, 0)
	}
}

func TestDeliver(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	require.NoError(t, s.Hold("zk.0"))
	s.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/nothing", Data: nil})
	runToIdle(t, s)
	before := len(r.Events())
	err := s.Deliver("zk.0#1")
	require.ErrorContains(t, err, "unknown action zk.0#1; pending actions: ")
	held := strings.Fields(err.Error()[strings.Index(err.Error(), "zk.0#1")+6:])
	var id string
	for _, word := range held {
		if strings.HasPrefix(word, "zk.0#") {
			id = word
		}
	}
	require.NotEmpty(t, id, "the error should list held actions: %s", err)
	require.NoError(t, s.Deliver(id))
	require.Len(t, eventsSince(r, before, func(e *trace.Event) bool {
		read, ok := e.Data.(events.ZkRequest)
		return ok && e.Thread == "zk" && read.Call().Client == "0" && !read.Op().IsWrite()
	}), 1)
	require.NoError(t, s.PauseBroker(1))
	require.NoError(t, s.CutSession(1))
	require.NoError(t, s.HealSession(1))
	require.ErrorContains(t, s.Deliver(headOf(t, s, "client.1")), "broker 1 is paused; resume it first")
	require.NoError(t, s.ResumeBroker(1))
	require.NoError(t, s.Release("zk.0"))
	requireHealthy(t, s, r, 0)
}

// headOf returns the ID of the first action on a connection, even if it is blocked.
func headOf(t *testing.T, s *sim.Simulation, name string) string {
	t.Helper()
	for _, word := range strings.Fields(s.Deliver("none").Error()) {
		if strings.HasPrefix(word, name+"#") {
			return word
		}
	}
	require.Fail(t, "no action is pending on "+name)
	return ""
}

// The cluster recovers from a dropped ZooKeeper response and from a dropped control request.
func TestDrop(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	s.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: "/admin/delete_topics/nothing", Data: nil})
	response := runUntilPending(t, s, "client.0", "children /admin/delete_topics OK")
	require.True(t, response.Droppable())
	before := len(r.Events())
	require.NoError(t, s.DropAction(response.ID()))
	runToIdle(t, s)
	require.Len(t, eventsSince(r, before, is[events.SessionDisconnected]), 1)
	require.Len(t, eventsSince(r, before, is[events.SessionReconnected]), 1)
	requireHealthy(t, s, r, 0)

	late := createOrders()
	late.Topics[0].Name = "late"
	s.SendToController(late, "late")
	action := runUntilPending(t, s, "net.0>2", "LeaderAndIsr")
	before = len(r.Events())
	require.NoError(t, s.DropAction(action.ID()))
	runToIdle(t, s)
	require.Len(t, eventsSince(r, before, is[events.RequestLost]), 1)
	require.NotEmpty(t, eventsSince(r, before, is[events.RequestRetried]))
	require.Equal(t, state.RoleLeader, state.Broker("2").Replica("late-1").Role().Get(r.Doc()),
		"the sender tried again")
	requireHealthy(t, s, r, 0)

	s.SendToZooKeeper(zk.Op{Kind: zk.Get, Path: "/"})
	wake := runUntilPending(t, s, "admin.zk", "")
	require.ErrorContains(t, s.DropAction(wake.ID()),
		"only ZooKeeper responses and Kafka requests can be dropped")
}

// A delayed request arrives late, and a delayed timer or session expiration can still be canceled.
func TestDelay(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	late := createOrders()
	late.Topics[0].Name = "late"
	s.SendToController(late, "late")
	action := runUntilPending(t, s, "net.0>2", "LeaderAndIsr")
	due := action.Due
	require.NoError(t, s.DelayAction("net.0>2", 500), "without a number, the ID means the oldest action")
	require.ErrorContains(t, s.DelayAction(action.ID(), -1), "by a negative duration")
	arrives := runUntilEvent(t, s, r, func(e *trace.Event) bool {
		delivered, _ := e.Data.(events.ControlRequestDelivered)
		return e.Thread == "0>2" && delivered.API == request.LeaderAndIsrAPI
	})
	require.Equal(t, max(due, 0)+500, arrives.TimeMS)
	runToIdle(t, s)

	require.NoError(t, s.CutSession(2))
	require.NoError(t, s.DelayAction(findPending(s, "expiry.2", "").ID(), 1000))
	timer := findPending(s, "timer.2.", "")
	require.NotNil(t, timer)
	require.NoError(t, s.DelayAction(timer.ID(), 60_000))
	require.NoError(t, s.Advance(sessionTimeoutMS+999))
	require.NotNil(t, brokerEpoch(r, 2), "the delay should keep the session alive")
	require.NoError(t, s.HealSession(2))
	require.Nil(t, findPending(s, "expiry.2", ""), "reconnecting should cancel the expiration")
	requireHealthy(t, s, r, 0)
	require.NoError(t, s.KillBroker(2))
	require.Nil(t, findPending(s, "timer.2.", ""), "timers end with their process")
	runToIdle(t, s)
}

// Duplicates of a control request are delivered and do no harm.
func TestDuplicate(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	late := createOrders()
	late.Topics[0].Name = "late"
	s.SendToController(late, "late")
	action := runUntilPending(t, s, "net.0>2", "LeaderAndIsr")
	before := len(r.Events())
	require.NoError(t, s.DuplicateAction(action.ID()))
	require.NoError(t, s.DuplicateAction(action.ID()))
	runToIdle(t, s)
	require.Len(t, eventsSince(r, before, func(e *trace.Event) bool {
		delivered, _ := e.Data.(events.ControlRequestDelivered)
		return e.Thread == "0>2" && delivered.API == request.LeaderAndIsrAPI
	}), 3)
	requireHealthy(t, s, r, 0)
	for _, id := range state.Requests.At("0>2").Names(r.Doc()) {
		require.Equal(t, "f", id[:1], "only the follower's fetch stays")
	}
	s.SendToZooKeeper(zk.Op{Kind: zk.Get, Path: "/"})
	require.ErrorContains(t, s.DuplicateAction(runUntilPending(t, s, "admin.zk", "").ID()), "cannot duplicate")
}

func TestCommandErrors(t *testing.T) {
	s, _ := checkedSimulation(t, threeBrokers(shortSession))
	require.EqualError(t, s.StartBroker(7), "no broker 7; the cluster has [0 1 2]")
	require.EqualError(t, s.StopBroker(1), "broker 1 is not running; start it first")
	require.EqualError(t, s.SetGuard("x", false), "unknown guard x; available guards: [broker-epoch controller-epoch]")
	startBrokers(t, s, 0)
	require.EqualError(t, s.StartBroker(0), "broker 0 is already running; stop or kill it first")
	require.EqualError(t, s.ResumeBroker(0), "broker 0 is not paused")
	require.Equal(t, kafka.BrokerID(0), s.ActiveController())
}
