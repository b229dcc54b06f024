package controller

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
)

// These tests cover the order in which a partitionMap lists the entries of a request.

func TestPartitionMapKeepsLatestEntryInSortedOrder(t *testing.T) {
	var m partitionMap[string]
	m.put(topicPartition("b", 0), "replaced")
	m.put(topicPartition("a", 10), "second")
	m.put(topicPartition("a", 9), "first")
	m.put(topicPartition("b", 0), "third")
	require.Equal(t, []string{"first", "second", "third"}, m.values(kafka.Sorted, nil))
}

func TestReplacingAnEntryCanChangeScalaOrder(t *testing.T) {
	var m partitionMap[int32]
	for p := range int32(11) { // one short of the size at which a mutable.HashMap first grows
		m.put(topicPartition("a", 3*p), p)
	}
	before := m.values(kafka.Scala, nil)
	m.put(topicPartition("a", 0), 0)
	after := m.values(kafka.Scala, nil)
	require.ElementsMatch(t, before, after)
	require.NotEqual(t, before, after)
}
