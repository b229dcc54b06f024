package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
	"controllerscope/headless/testkit/testsize"
)

// Tests for the cluster's behavior when znodes contain malformed data.

// corruptPayloads are znode contents that Kafka never writes.
var corruptPayloads = []string{"", "{", "null", "[]", "7", `"x"`, "{}", `{"version":9}`,
	`{"version":1,"brokerid":"x"}`, "\x00\xff",
	`{"version":1,"partitions":{"0":["a"]}}`, `{"version":1,"partitions":{"x":[0]}}`, `{"version":1,"partitions":[]}`,
	`{"version":3,"partitions":{"0":[9,9]},"topic_id":"?"}`,
	`{"version":1,"leader":5,"isr":[],"leader_epoch":-1,"controller_epoch":99}`,
	`{"version":5,"endpoints":["nonsense"],"host":null,"port":-7,"listener_security_protocol_map":{}}`}

// writeZnode sets a znode's data as the operator, creating the znode if necessary.
func writeZnode(t *testing.T, s *sim.Simulation, path, data string) {
	t.Helper()
	out := s.SendToZooKeeper(zk.Op{Kind: zk.Set, Path: path, Data: []byte(data), Version: zk.AnyVersion})
	runBounded(t, s)
	if out.Error == zk.NoNode.Error() {
		out = s.SendToZooKeeper(zk.Op{Kind: zk.Create, Path: path, Data: []byte(data)})
		runBounded(t, s)
	}
	require.Equal(t, "", out.Error, path)
}

// runBounded runs until the simulation is idle or reaches an action limit. An unreadable znode can
// make every failover fail, so that brokers are elected and resign forever, as in real Kafka.
func runBounded(t *testing.T, s *sim.Simulation) {
	t.Helper()
	if err := s.RunToIdle(1200, nil); err != nil {
		require.ErrorAs(t, err, &sim.ActionLimitError{})
	}
}

// Corrupt data causes no panic and no untraced state change, whether it is read by the active
// controller, during failover or at startup.
func TestCorruptZnodes(t *testing.T) {
	paths := []string{
		"/brokers/ids/1",
		"/controller",
		"/controller_epoch",
		"/brokers/topics/orders",
		"/brokers/topics/orders/partitions/0/state",
		"/admin/reassign_partitions",
		"/admin/preferred_replica_election",
		"/isr_change_notification/isr_change_0000000001",
		"/log_dir_event_notification/log_dir_event_0000000001",
		"/admin/delete_topics/orders",
		"/config/changes/config_change_0000000001",
		"/config/topics/orders",
		"/feature",
		"/cluster/id",
	}
	for pathIndex, path := range paths {
		t.Run(path, func(t *testing.T) {
			for i, data := range corruptPayloads {
				// The sample covers every path and every payload at least once.
				if !testsize.IsExhaustive() && i%len(paths) != pathIndex {
					continue
				}
				s, r := uncheckedCluster(t, shortSession)
				writeZnode(t, s, path, data)
				for id := range kafka.BrokerID(3) {
					if s.Running(id) {
						require.NoError(t, s.CrashBroker(id))
						runBounded(t, s)
					}
				}
				for id := range kafka.BrokerID(3) {
					require.NoError(t, s.StartBroker(id))
					runBounded(t, s)
				}
				var full state.Changes
				s.Dump(&full)
				d, differs := r.Doc().FirstDifference(trace.NewDocument(full...))
				require.False(t, differs, "%s: %s", data, d.Text())
				require.NoError(t, s.Close())
				require.Zero(t, s.Threads())
			}
		})
	}
}

// An unreadable broker registration fails one controller event, and the controller stays active.
func TestCorruptRegistration(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	before := len(r.Events())
	writeZnode(t, s, "/brokers/ids/1", "{")
	failed := dataSince[events.EventFailed](r, before)
	require.Len(t, failed, 1)
	require.Equal(t, "BrokerModifications", failed[0].Event)
	require.Empty(t, dataSince[events.ControllerMoved](r, before))
	require.Equal(t, kafka.BrokerID(0), s.ActiveController())
	require.True(t, state.Context("0").LiveBrokerEpoch("1").Exists(r.Doc()))
}

// If /controller is not valid JSON, the controller resigns, and no broker can be elected until the
// znode is deleted.
func TestCorruptControllerZnode(t *testing.T) {
	s, r := checkedCluster(t, shortSession)
	writeZnode(t, s, "/controller", "{")
	require.Equal(t, kafka.NoBroker, s.ActiveController())
	require.Equal(t, 1, countEvents[events.ResignationStarted](r, "0.controller"))
	s.SendToZooKeeper(zk.Op{Kind: zk.Delete, Path: "/controller", Version: zk.AnyVersion})
	requireHealthy(t, s, r, anyController)
	require.Equal(t, "2", state.Znode("/controller_epoch").Data().Get(r.Doc()))
}
