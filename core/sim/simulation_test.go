package sim_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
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
		doc.Get("zk", "/brokers/topics/orders/partitions/0/state", "data"))
	require.Equal(t, "leader", doc.Get("broker", "2", "replica", "orders-1", "role"))
	require.Empty(t, sim.CheckSettled(doc))
	for _, e := range r.Events() {
		isCommand := e.Thread == "admin" && strings.HasPrefix(e.Msg, "admin.") && e.Msg != "admin.answer"
		require.Equal(t, isCommand, len(e.Causes) == 0, "event %d %s %s has causes %v", e.Index, e.ID, e.Msg, e.Causes)
		require.NotEqual(t, env.Kind(""), e.Kind)
	}
}
