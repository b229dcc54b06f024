package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
	"controllerscope/headless/testkit/testsize"
)

// Cluster fixtures and assertions shared by the simulation tests.

// noControlledShutdown makes brokers stop without contacting the controller.
var noControlledShutdown = map[string]string{"controlled.shutdown.enable": "false"}

// checkedCluster returns a checked simulation with three running brokers and the topic "orders".
// Broker 0 is the controller.
func checkedCluster(t *testing.T, props map[string]string) (*sim.Simulation, *trace.Recorder) {
	t.Helper()
	s, r := checkedSimulation(t, threeBrokers(props))
	if !testsize.IsExhaustive() {
		// Dumping after every event is slow, and TestThreeBrokersAndATopic covers this setup.
		check := r.Sink
		r.Sink = nil
		defer func() { r.Sink = check }()
	}
	startBrokers(t, s, 0, 1, 2)
	out := s.SendToController(createOrders(), "orders")
	runToIdle(t, s)
	require.Equal(t, "", out.Error)
	return s, r
}

// uncheckedCluster is a faster checkedCluster without the per-event checks. The caller must close
// it.
func uncheckedCluster(t *testing.T, props map[string]string) (*sim.Simulation, *trace.Recorder) {
	t.Helper()
	r := trace.NewRecorder()
	s := sim.New(sim.Config{Setup: threeBrokers(props), Seed: 1, Store: zkmem.New(zkmem.Options{}), Recorder: r})
	startBrokers(t, s, 0, 1, 2)
	s.SendToController(createOrders(), "orders")
	runToIdle(t, s)
	return s, r
}

func runToIdle(t *testing.T, s *sim.Simulation) {
	t.Helper()
	require.NoError(t, s.RunToIdle(200_000, nil))
}

// runUntilEvent runs until a trace event matches and returns it. The test fails if none does.
func runUntilEvent(t *testing.T, s *sim.Simulation, r *trace.Recorder, match func(*trace.Event) bool) *trace.Event {
	t.Helper()
	var found *trace.Event
	next := len(r.Events())
	require.NoError(t, s.RunToIdle(200_000, func() bool {
		for ; next < len(r.Events()) && found == nil; next++ {
			if e := r.Events()[next]; match(e) {
				found = e
			}
		}
		return found != nil
	}))
	require.NotNil(t, found, "no trace event matched; %s", s.Summary())
	return found
}

// eventsSince returns the matching trace events from index i onward.
func eventsSince(r *trace.Recorder, i int, match func(*trace.Event) bool) []*trace.Event {
	var out []*trace.Event
	for _, e := range r.Events()[i:] {
		if match(e) {
			out = append(out, e)
		}
	}
	return out
}

// writesBy returns a predicate that matches a client's successful ZooKeeper writes.
func writesBy(client string) func(*trace.Event) bool {
	return func(e *trace.Event) bool {
		r, ok := e.Data.(events.ZkRequest)
		return ok && r.Call().Client == client && r.Op().IsWrite() && r.Call().Code == zk.OK
	}
}

// is reports whether e is a T.
func is[T events.Event](e *trace.Event) bool { return events.Is[T](e.Data) }

// dataSince returns the trace events of type T from index i onward.
func dataSince[T events.Event](r *trace.Recorder, i int) (out []T) {
	for _, e := range eventsSince(r, i, is[T]) {
		out = append(out, e.Data.(T))
	}
	return out
}

// storedLeader returns a partition's leader in ZooKeeper. It assumes single-digit numbers.
func storedLeader(r *trace.Recorder, topic string, partition int32) string {
	path := zkdata.TopicPartitionStatePath(kafka.TopicPartition{Topic: topic, Partition: partition})
	data := state.Znode(path).Data().Get(r.Doc())
	i := len(`{"controller_epoch":1,"leader":`)
	return data[i : i+1]
}

// sessionTimeoutMS is the session timeout that shortSession configures.
const sessionTimeoutMS = 6000

var shortSession = map[string]string{"controlled.shutdown.enable": "false", "zookeeper.session.timeout.ms": "6000"}

// brokerEpoch returns the broker's epoch in ZooKeeper, or nil if it is not registered.
func brokerEpoch(r *trace.Recorder, id kafka.BrokerID) any {
	return r.Doc().Get(state.Znode(zkdata.BrokerIDPath(id)).Czxid().Path...)
}

// anyController makes requireHealthy accept any broker as the controller.
const anyController kafka.BrokerID = -2

// requireHealthy runs until idle and checks that all three brokers are registered and agree on the
// given controller.
func requireHealthy(t *testing.T, s *sim.Simulation, r *trace.Recorder, controller kafka.BrokerID) {
	t.Helper()
	runToIdle(t, s)
	require.True(t, s.Settled(), s.Summary())
	if controller == anyController {
		controller = s.ActiveController()
	}
	require.Equal(t, controller, s.ActiveController())
	for id := range kafka.BrokerID(3) {
		require.True(t, s.Started(id), "broker %d", id)
		require.NotNil(t, brokerEpoch(r, id), "broker %d", id)
		require.Equal(t, brokerEpoch(r, id),
			state.Context(controller.String()).LiveBrokerEpoch(id.String()).Get(r.Doc()), "broker %d", id)
		require.Equal(t, controller, s.Server(id).Controller().ActiveControllerID(), "broker %d", id)
	}
	require.Empty(t, sim.CheckSettled(r.Doc()))
}

func countEvents[T events.Event](r *trace.Recorder, thread string) int {
	return len(eventsSince(r, 0, func(e *trace.Event) bool { return is[T](e) && e.Thread == thread }))
}

// threeBrokers returns a setup with brokers 0, 1 and 2.
func threeBrokers(props map[string]string) sim.Setup {
	return sim.Setup{Brokers: []sim.BrokerSetup{{ID: 0}, {ID: 1}, {ID: 2}}, Props: props}
}

// checkedSimulation returns a simulation that compares the traced state document with a full dump
// after every trace event or, in a quick run, after every tenth.
func checkedSimulation(t *testing.T, setup sim.Setup) (*sim.Simulation, *trace.Recorder) {
	t.Helper()
	r := trace.NewRecorder()
	s := sim.New(sim.Config{Setup: setup, Seed: 1, Store: zkmem.New(zkmem.Options{}), Recorder: r})
	r.Check = sim.NewChecker().Check
	stride := testsize.Pick(10, 1, 1)
	r.Sink = func(e *trace.Event) {
		if e.Index%stride != 0 {
			return
		}
		var full state.Changes
		s.Dump(&full)
		if d, differs := r.Doc().FirstDifference(trace.NewDocument(full...)); differs {
			tr := r.Trace(trace.Trace{})
			require.Fail(t, "document and dump differ", "after %s\n%s", tr.Text(e), d.Text())
		}
	}
	t.Cleanup(func() {
		require.NoError(t, s.Close())
		require.Zero(t, s.Threads(), "coroutines left")
	})
	return s, r
}

func startBrokers(t *testing.T, s *sim.Simulation, ids ...kafka.BrokerID) {
	t.Helper()
	for _, id := range ids {
		require.NoError(t, s.StartBroker(id))
		require.NoError(t, s.RunToIdle(200_000, nil))
		require.True(t, s.Started(id), "broker %d has not started: %s", id, s.Summary())
	}
}

func createOrders() request.CreateTopics {
	return request.CreateTopics{Topics: []request.NewTopic{{Name: "orders",
		Assignment: [][]kafka.BrokerID{{1, 2, 0}, {2, 0, 1}}}}}
}
