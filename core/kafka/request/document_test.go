package request_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// These tests check that identical partition entries share memory when requests are recorded in a
// trace.

// TestBodiesAreShared checks that BodyCache reuses the record of an identical partition entry and
// builds a new one when a field differs.
func TestBodiesAreShared(t *testing.T) {
	var cache request.BodyCache
	body := func(r request.Request) state.Record {
		out := cache.DocumentChanges(r, state.RequestQueued, "0>1", "r1")
		require.Equal(t, request.DocumentChanges(r, state.RequestQueued, "0>1", "r1"), out)
		return out[len(out)-1].After.(state.Record)
	}
	tp := kafka.TopicPartition{Topic: "orders"}
	original := request.LeaderAndIsrPartition{
		TopicPartition: tp,
		LeaderAndIsr:   kafka.LeaderAndIsr{Leader: 1, ISR: []kafka.BrokerID{1, 2}},
		Assignment:     kafka.ReplicaAssignment{Replicas: []kafka.BrokerID{1, 2}},
	}
	firstField := func(change func(*request.LeaderAndIsrPartition)) *state.Field {
		p := original
		change(&p)
		list := body(request.LeaderAndIsr{Partitions: []request.LeaderAndIsrPartition{p}}).Get("partitions").([]any)
		return &list[0].(state.Record)[0]
	}
	unchanged := func(*request.LeaderAndIsrPartition) {}
	first := firstField(unchanged)
	require.Same(t, first, firstField(func(p *request.LeaderAndIsrPartition) { p.ISR = []kafka.BrokerID{1, 2} }))
	for name, change := range map[string]func(*request.LeaderAndIsrPartition){
		"isNew": func(p *request.LeaderAndIsrPartition) { p.IsNew = true },
		"isr": func(p *request.LeaderAndIsrPartition) {
			p.ISR = []kafka.BrokerID{1}
		},
		"epoch":       func(p *request.LeaderAndIsrPartition) { p.ControllerEpoch = 2 },
		"leaderEpoch": func(p *request.LeaderAndIsrPartition) { p.LeaderEpoch = 1 },
		"replicas":    func(p *request.LeaderAndIsrPartition) { p.Assignment.Adding = []kafka.BrokerID{3} },
		"topicId":     func(p *request.LeaderAndIsrPartition) { p.TopicID[0] = 1 },
		"partition":   func(p *request.LeaderAndIsrPartition) { p.Partition = 1 }} {
		before := firstField(unchanged)
		require.NotSame(t, before, firstField(change), name)
	}
	metadata := request.UpdateMetadata{Partitions: []request.UpdateMetadataPartition{{TopicPartition: tp}}}
	require.Same(t, &body(metadata)[0], &body(metadata)[0])
	metadata.Partitions = []request.UpdateMetadataPartition{{TopicPartition: tp, Offline: []kafka.BrokerID{2}}}
	body(metadata)
}
