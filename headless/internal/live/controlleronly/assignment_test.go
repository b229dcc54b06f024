package controlleronly

// These tests check how the node's replicas leave an assignment. Package e2e/cluster tests whole nodes.

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

type ids = []kafka.BrokerID

func TestEvict(t *testing.T) {
	for name, test := range map[string]struct {
		replicas, adding, isr, want ids
		outcome                     outcome
	}{
		"new partition":      {replicas: ids{9, 1}, want: ids{2, 1}, outcome: replaced},
		"no spare broker":    {replicas: ids{1, 9, 2}, want: ids{1, 2}, outcome: dropped},
		"existing partition": {replicas: ids{9, 1}, isr: ids{1}, want: ids{1}, outcome: dropped},
		"in the ISR":         {replicas: ids{9, 1}, isr: ids{9, 1}, want: ids{9, 1}, outcome: kept},
		"being added":        {replicas: ids{9, 1}, adding: ids{9}, isr: ids{1}, want: ids{9, 1}, outcome: kept},
		"only replica":       {replicas: ids{9}, isr: ids{}, want: ids{9}, outcome: kept},
	} {
		t.Run(name, func(t *testing.T) {
			topic := zkdata.TopicAssignment{
				Partitions: map[int32]kafka.ReplicaAssignment{0: {Replicas: test.replicas, Adding: test.adding}},
			}
			isrs := map[int32]ids{}
			if test.isr != nil {
				isrs[0] = test.isr
			}
			assert.Equal(t, map[outcome]int{test.outcome: 1}, evict(9, topic, isrs, []kafka.Broker{{ID: 1}, {ID: 2}}))
			assert.Equal(t, test.want, topic.Partitions[0].Replicas)
		})
	}
}

func TestEvictBalancesReplicas(t *testing.T) {
	type partitions = map[int32]kafka.ReplicaAssignment
	got := partitions{0: {Replicas: ids{9}}, 1: {Replicas: ids{1}}, 2: {Replicas: ids{9}}}
	evict(9, zkdata.TopicAssignment{Partitions: got}, nil, []kafka.Broker{{ID: 1}, {ID: 2}, {ID: 3}})
	assert.Equal(t, partitions{0: {Replicas: ids{2}}, 1: {Replicas: ids{1}}, 2: {Replicas: ids{3}}}, got)
}
