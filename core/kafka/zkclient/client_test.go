package zkclient

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// These tests cover batching, retries, session expiration, watch handlers and tracing.

func TestRequestsAreSentAsOneBatch(t *testing.T) {
	h, c := fixture(t)
	results, err := c.RetryRequestsUntilConnected(nil)
	require.NoError(t, err)
	require.Empty(t, results)
	require.Empty(t, h.takeLog())
	results, err = c.RetryRequestsUntilConnected([]zk.Op{getOp("/controller_epoch"), getOp("/missing")})
	require.NoError(t, err)
	require.Equal(t, []zk.Code{zk.OK, zk.NoNode}, []zk.Code{results[0].Err, results[1].Err})
	require.Equal(t, []string{"2 get /controller_epoch OK", "2 get /missing NONODE"}, h.takeLog())
}

func TestOnlyLostRequestsAreSentAgain(t *testing.T) {
	h, c := fixture(t)
	c.testSession().faults = []fault{noFault, lostResponse}
	results, err := c.RetryRequestsUntilConnected([]zk.Op{createOp("/a", nil), createOp("/b", nil),
		createOp("/c", nil)})
	require.NoError(t, err)
	require.Equal(t, []string{
		"3 create /a OK",
		"3 create /b OK",
		"Disconnected",
		"Connected",
		"2 create /b NODEEXISTS",
		"2 create /c OK",
	}, h.takeLog())
	require.Equal(t, []zk.Code{zk.OK, zk.NodeExists, zk.OK}, []zk.Code{results[0].Err, results[1].Err, results[2].Err})
}

func TestRetryHasNoLimit(t *testing.T) {
	h, c := fixture(t)
	for range 20 {
		c.testSession().faults = append(c.testSession().faults, lostRequest)
	}
	exists, err := c.PathExists("/controller_epoch")
	require.NoError(t, err)
	require.True(t, exists)
	require.Equal(t, "1 exists /controller_epoch OK", h.log[len(h.log)-1])
	require.Len(t, h.log, 41)
}

func TestExpiryWhileWaitingIsFinal(t *testing.T) {
	h, c := fixture(t)
	c.testSession().faults = []fault{expiry}
	_, err := c.PathExists("/controller_epoch")
	require.ErrorIs(t, err, ErrClientExpired)
	require.Equal(t, []string{"Disconnected", "Expired"}, h.takeLog())
	_, err = c.PathExists("/controller_epoch")
	require.ErrorIs(t, err, zk.SessionExpired, "later requests fail with SESSIONEXPIRED")
}

func TestReinitialize(t *testing.T) {
	h, c := fixture(t)
	old := c.SessionID()
	var calls []string
	record := func(s string) func() { return func() { calls = append(calls, s+" "+c.State().String()) } }
	released := false
	c.RegisterStateChangeHandler(StateChangeHandler{Name: "controller", BeforeInitializingSession: func() {
		record("before controller")()
		h.Wait("expire", func() bool { return released })
	}, AfterInitializingSession: record("after controller")})
	c.RegisterStateChangeHandler(StateChangeHandler{Name: "config", AfterInitializingSession: record("after config")})
	c.RegisterStateChangeHandler(StateChangeHandler{Name: "gone", AfterInitializingSession: record("after gone")})
	c.UnregisterStateChangeHandler("gone")
	c.RegisterZNodeChangeHandler("/controller", ZNodeChangeHandler{})

	c.testSession().expire()
	h.events = append(h.events, func() {
		require.Equal(t, []string{"before controller Expired"}, calls, "the new session must wait for the handler")
		require.Equal(t, old, c.SessionID())
		released = true
	})
	h.runUntilIdle()
	require.Equal(t, []string{
		"before controller Expired",
		"after controller Connecting",
		"after config Connecting",
	}, calls)
	require.Equal(t, []string{"Expired", "Connected"}, h.takeLog())
	require.NotEqual(t, old, c.SessionID())
	_, err := c.PathExists("/controller")
	require.NoError(t, err)
	require.Equal(t, []string{"1 exists /controller watch NONODE"}, h.takeLog(), "handlers survive, watches do not")
}

func TestClosedClientOpensNoFurtherSession(t *testing.T) {
	h, c := fixture(t)
	released := false
	c.RegisterStateChangeHandler(StateChangeHandler{Name: "x", BeforeInitializingSession: func() {
		h.Wait("x", func() bool { return released })
	}})
	c.testSession().expire()
	h.events = append(h.events, func() { c.Close(); released = true })
	h.runUntilIdle()
	require.Equal(t, []string{"Expired"}, h.takeLog())
	require.Equal(t, zk.ClosedState, c.State())
}

func TestFirstConnectionTimesOut(t *testing.T) {
	h := newHarness(t)
	c := New(h, unreachableServer{h}, Options{Client: "0", TimeoutMS: 18000})
	require.ErrorIs(t, c.Connect(), ErrClientTimeout)
	_, err := New(h, unreachableServer{h}, Options{Client: "0"}).PathExists("/a")
	require.EqualError(t, err, "the ZooKeeper client was never connected: call Connect first")
}

// unreachableServer opens sessions that never connect.
type unreachableServer struct{ h *harness }

func (s unreachableServer) Open(owner zk.Owner, _ zk.Options) zk.Session {
	return &session{h: s.h, owner: owner}
}

func TestHandlersAndWatches(t *testing.T) {
	h, c := fixture(t)
	var calls []string
	record := func(s string) func() { return func() { calls = append(calls, s) } }
	handler := ZNodeChangeHandler{
		Created:     record("created"),
		Deleted:     record("deleted"),
		DataChanged: record("changed"),
	}

	exists, err := c.RegisterZNodeChangeHandlerAndCheckExistence("/foo", handler)
	require.NoError(t, err)
	require.False(t, exists)
	h.put("/foo", "")
	_, _, err = c.GetDataAndVersion("/foo")
	require.NoError(t, err)
	_, _, err = c.ConditionalUpdatePath("/foo", []byte("x"), 0, nil)
	require.NoError(t, err)
	require.Equal(t, []string{"created", "changed"}, calls)
	require.Equal(t, []string{
		"1 exists /foo watch NONODE",
		"NodeCreated /foo",
		"1 get /foo watch OK",
		"NodeDataChanged /foo",
		"1 set /foo v0 OK",
	}, h.takeLog())

	_, _ = c.GetChildren("/foo")
	c.RegisterZNodeChildChangeHandler("/foo", record("children"))
	_, _ = c.getChildren("/foo", false)
	_, _ = c.GetChildren("/foo")
	_, err = c.PathExists("/foo")
	require.NoError(t, err)
	require.Equal(t, []string{
		"1 children /foo OK",
		"1 children /foo OK",
		"1 children /foo watch OK",
		"1 exists /foo watch OK",
	}, h.takeLog())
	c.UnregisterZNodeChangeHandler("/foo")
	require.NoError(t, c.DeletePath("/foo", -1))
	require.Equal(t, []string{"created", "changed"}, calls,
		"deletion must not call child handlers or unregistered handlers")
	require.False(t, c.Interested("/foo", zk.DataWatch))
	require.True(t, c.Interested("/foo", zk.ChildWatch))
}

// A retry sets watches for handlers registered since the first attempt, without modifying the
// caller's requests.
func TestRetryUsesCurrentHandlers(t *testing.T) {
	h, c := fixture(t)
	h.put("/foo", "")
	h.takeLog()
	c.testSession().faults = []fault{lostRequest}
	h.events = append(h.events, func() {
		c.RegisterZNodeChangeHandler("/foo", ZNodeChangeHandler{})
		c.RegisterZNodeChildChangeHandler("/foo", func() {})
	})
	ops := []zk.Op{
		{Kind: zk.Children, Path: "/foo", Watch: true},
		{Kind: zk.Exists, Path: "/foo"},
		{Kind: zk.Exists, Path: "/bar"},
	}
	original := slices.Clone(ops)
	results, err := c.RetryRequestsUntilConnected(ops)
	require.NoError(t, err)
	require.Equal(t, []string{
		"Disconnected",
		"Connected",
		"3 children /foo watch OK",
		"3 exists /foo watch OK",
		"3 exists /bar NONODE",
	}, h.takeLog())
	require.Equal(t, []zk.Code{zk.OK, zk.OK, zk.NoNode}, []zk.Code{results[0].Err, results[1].Err, results[2].Err})
	require.Equal(t, original, ops)
}

func TestGetDataOnMissingZNodeSetsNoWatch(t *testing.T) {
	h, c := fixture(t)
	called := false
	c.RegisterZNodeChangeHandler("/foo", ZNodeChangeHandler{Created: func() { called = true }})
	data, version, err := c.GetDataAndVersion("/foo")
	require.NoError(t, err)
	require.Nil(t, data)
	require.EqualValues(t, -2, version)
	h.put("/foo", "")
	require.False(t, called)
}

func TestListingWithoutWatchKeepsTheWatch(t *testing.T) {
	h, c := fixture(t)
	require.NoError(t, c.CreateTopLevelPaths())
	fired := 0
	c.RegisterZNodeChildChangeHandler("/brokers/topics", func() { fired++ })
	for _, watch := range []bool{true, false} {
		topics, err := c.GetAllTopicsInCluster(watch)
		require.NoError(t, err)
		require.Empty(t, topics)
	}
	h.put("/brokers/topics/topic1", "")
	require.Equal(t, 1, fired)
}

func TestDumpMatchesTrace(t *testing.T) {
	h, c := fixture(t)
	check := func(handlers ...string) {
		t.Helper()
		var want, dumped, traced state.Changes
		for _, handler := range handlers {
			want.Add(state.Handler("0", handler).Set(true))
		}
		c.Dump(&dumped)
		require.Equal(t, want, dumped)
		for _, event := range h.traced {
			traced.Add(event.Changes...)
		}
		diff, differs := trace.NewDocument(traced...).FirstDifference(trace.NewDocument(dumped...))
		require.False(t, differs, diff.Text())
	}
	c.RegisterZNodeChangeHandler("/controller", ZNodeChangeHandler{})
	c.RegisterZNodeChangeHandler("/controller", ZNodeChangeHandler{})
	c.RegisterZNodeChildChangeHandler("/brokers/ids", func() {})
	check("data:/controller", "child:/brokers/ids")
	c.UnregisterZNodeChangeHandler("/controller")
	c.UnregisterZNodeChangeHandler("/controller")
	check("child:/brokers/ids")
	traced := len(h.traced)
	c.Close()
	check()
	require.Len(t, h.traced, traced+1)
}

func TestEveryTraceEventIsEmitted(t *testing.T) {
	h, c := fixture(t)
	h.put("/admin", "")
	h.put("/admin/reassign_partitions", "not json")
	_, err := c.GetPartitionReassignment()
	require.NoError(t, err)
	c.RegisterZNodeChangeHandler("/a", ZNodeChangeHandler{})
	c.UnregisterZNodeChangeHandler("/a")
	c.RegisterZNodeChangeHandler("/a", ZNodeChangeHandler{})
	c.testSession().faults = []fault{expiry}
	_, _ = c.PathExists("/a")
	h.runUntilIdle()
	c.Close()
	var emitted []events.Event
	for _, event := range h.traced {
		emitted = append(emitted, event.Data)
	}
	require.Subset(t, emitted, []events.Event{
		events.ReassignmentMalformed{Error: "/admin/reassign_partitions: invalid JSON"},
		events.HandlerRegistered{Path: "/a", Kind: zk.DataWatch},
		events.HandlerUnregistered{Path: "/a", Kind: zk.DataWatch},
		events.HandlersCleared{},
		events.ZkClientConnected{Client: "0"},
		events.ZkClientDisconnected{Client: "0"},
		events.ZkClientExpired{Client: "0"},
		events.ZkClientReinitialized{Client: "0"},
		events.ZkClientWaiting{Client: "0"},
	})
}
