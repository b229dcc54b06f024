package broker

// This file compares the metadata cache's partition storage with a plain map.

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

func TestPartitionStatesBehaveLikeMap(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	var states partitionStates
	want := map[kafka.TopicPartition]*partitionState{}
	for range 200 {
		updates := make([]partitionState, random.IntN(20))
		for i, n := range random.Perm(20)[:len(updates)] {
			p := &updates[i]
			p.Topic, p.Partition, p.Leader = "abcd"[:n%4+1], int32(n), kafka.BrokerID(random.IntN(3)-2)
			want[p.TopicPartition] = p
			if isDeleted(p) {
				delete(want, p.TopicPartition)
			}
		}
		states = states.merge(updates)
		byTopic := slices.Concat(states.topic("a"), states.topic("ab"), states.topic("abc"), states.topic("abcd"))
		require.Len(t, byTopic, len(want))
		for i, tp := range slices.SortedFunc(maps.Keys(want), kafka.ComparePartitions) {
			require.Same(t, want[tp], byTopic[i])
		}
	}
}
