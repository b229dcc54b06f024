package sim_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/sim"
)

// This smoke test starts a cluster, creates a topic and checks that every trace event other than a
// script command has a cause.
func TestThreeBrokersAndATopic(t *testing.T) {
	s, r := checkedSimulation(t, threeBrokers(map[string]string{"controlled.shutdown.enable": "false"}))
	startBrokers(t, s, 0, 1, 2)
	require.Equal(t, kafka.BrokerID(0), s.ActiveController())
	out := s.SendToController(createOrders(), "orders")
	require.NoError(t, s.RunToIdle(100_000, nil))
	require.True(t, out.Done)
	require.Equal(t, "", out.Error)
	doc := r.Doc()
	require.Equal(t, `{"controller_epoch":1,"leader":1,"version":1,"leader_epoch":0,"isr":[1,2,0]}`,
		state.Znode("/brokers/topics/orders/partitions/0/state").Data().Get(doc))
	require.Equal(t, state.RoleLeader, state.Broker("2").Replica("orders-1").Role().Get(doc))
	require.Empty(t, sim.CheckSettled(doc))
	for _, e := range r.Events() {
		require.Equal(t, e.IsCommand(), len(e.Causes) == 0, "event %s %s has causes %v", e.ID, e.Name(), e.Causes)
		require.NotNil(t, e.Data)
	}
}
