package kafka

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// These tests check that Order reproduces the iteration order of Scala's collections. Most expected
// values come from recordings of Kafka 2.8.2, which the comments name.

func partitions(topic string, numbers ...int32) (out []TopicPartition) {
	for _, n := range numbers {
		out = append(out, TopicPartition{topic, n})
	}
	return out
}

// Kafka read the state znodes in these orders after broker 1 was killed in the recording
// f09-auto-rebalance-threshold.
func TestScalaSets(t *testing.T) {
	all := partitions("a", 0, 1, 2, 3, 4, 5, 6, 7, 8, 9)
	require.Equal(t, partitions("a", 9, 7, 3, 8, 1, 4, 0, 5, 6, 2), Scala.PartitionSet(all))
	require.Equal(t, all, Sorted.PartitionSet(all))
	require.Equal(t, all[:4], Scala.PartitionSet(all[:4]))

	var replicas []PartitionReplica
	for _, tp := range append(all, partitions("b", 0, 1, 2, 3, 4, 5, 6, 7, 8, 9)...) {
		replicas = append(replicas, PartitionReplica{tp, 1})
	}
	var names []string
	for _, r := range Scala.ReplicaSet(replicas) {
		names = append(names, r.TopicPartition.String())
	}
	require.Equal(t, []string{"a-1", "b-0", "b-4", "a-4", "a-8", "b-7", "b-1", "b-5", "b-2", "a-5",
		"a-6", "a-3", "b-8", "b-6", "a-7", "a-9", "a-0", "b-9", "b-3", "a-2"}, names)
	require.Equal(t, replicas, Sorted.ReplicaSet(replicas))
}

// In the last step of the recording 23-reassign-full, replica 5 is removed before replica 4.
func TestScalaGroups(t *testing.T) {
	require.Equal(t, []BrokerID{5, 4}, Scala.GroupedByBroker([]BrokerID{4, 5}))
	require.Equal(t, []BrokerID{4, 5}, Sorted.GroupedByBroker([]BrokerID{4, 5}))
}

// The hashes of consecutive partitions differ by 31, which is -1 modulo 16 or 32. A small table
// therefore yields them in descending order until the bucket index wraps around.
func TestScalaTables(t *testing.T) {
	m := map[TopicPartition]bool{}
	for _, tp := range partitions("t", 0, 1, 2, 3) {
		m[tp] = true
	}
	require.Equal(t, partitions("t", 3, 2, 1, 0), PartitionKeys(Scala, m, nil))
	require.Equal(t, partitions("t", 0, 1, 2, 3), PartitionKeys(Sorted, m, nil))
	for n := int32(4); n < 12; n++ {
		m[TopicPartition{"t", n}] = true
	}
	table := &HashTable{}
	PartitionKeys(Scala, m, table)
	require.Equal(t, 32, table.buckets)
	clear(m)
	PartitionKeys(Scala, m, table)
	require.Equal(t, 32, table.buckets, "a cleared table keeps its buckets")
}

// The orders come from the recordings h05-ibp26-controller-dies and h27-isr-order.
func TestIsrChangeOrder(t *testing.T) {
	require.Equal(t, partitions("t", 1, 0), Scala.IsrChangeSet(partitions("t", 0, 1)))
	require.Equal(t, partitions("orders", 2, 3, 6, 0, 1, 4, 5),
		Scala.IsrChangeSet(partitions("orders", 0, 1, 2, 3, 4, 5, 6)))
	require.Equal(t, partitions("t", 0, 1), Sorted.IsrChangeSet(partitions("t", 0, 1)))
}

// "Aa" and "BB" have the same hash code, so the topic inserted last comes first.
func TestScalaByTopic(t *testing.T) {
	a, b, c := TopicPartition{"Aa", 0}, TopicPartition{"BB", 0}, TopicPartition{"Aa", 1}
	require.Equal(t, []TopicPartition{b, a, c}, Scala.RequestPartitions([]TopicPartition{a, b, c}))
	require.Equal(t, []TopicPartition{a, c, b}, Scala.RequestPartitions([]TopicPartition{b, a, c}))
	require.Equal(t, []TopicPartition{a, b, c}, Sorted.RequestPartitions([]TopicPartition{a, b, c}))
}

// The twelfth key doubles the table. "0", "10" and "11" hash to 48, 1567 and 1568, which fall into
// buckets 16, 31 and 0 of 32, so "11" comes first.
func TestKeyOrderChangesWhenTableGrows(t *testing.T) {
	m := map[string]int{}
	eleven := []string{"0", "1", "2", "3", "4", "5", "6", "7", "8", "9", "10"}
	for _, key := range eleven {
		m[key] = 1
	}
	require.Equal(t, eleven, HashOrderedKeys(m))
	m["11"] = 1
	require.Equal(t, append([]string{"11"}, eleven...), HashOrderedKeys(m))
}

// Java hashes UTF-16 code units, so "😀" counts as the surrogate pair D83D DE00.
func TestStringHashes(t *testing.T) {
	require.EqualValues(t, 0, spreadHash(hashString("")))
	require.EqualValues(t, 48, spreadHash(hashString("0")))
	require.EqualValues(t, 1568, spreadHash(hashString("11")))
	h := uint32(31*0xd83d + 0xde00)
	require.Equal(t, h^h>>16, spreadHash(hashString("😀")))
}

func TestParseOrder(t *testing.T) {
	for text, want := range map[string]Order{"sorted": Sorted, "scala": Scala} {
		got, err := ParseOrder(text)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	_, err := ParseOrder("java")
	require.EqualError(t, err, `invalid order "java" (want sorted or scala)`)
}

// Each case names a controller operation and the recording that shows its order.
func TestOrderMatchesRecordings(t *testing.T) {
	parse := func(names ...string) (out []TopicPartition) {
		for _, n := range names {
			tp, err := ParseTopicPartition(n)
			require.NoError(t, err)
			out = append(out, tp)
		}
		return out
	}
	// partitionsInStates: k09-controller-stops-beside-dead, step 9. With five or more partitions,
	// the order of the map no longer matters.
	require.Equal(t, parse("a-2", "a-0"), Scala.FilteredSet(parse("a-0", "a-2")))
	require.Equal(t, Scala.PartitionSet(parse("a-0", "a-1", "a-2", "b-0", "b-1")),
		Scala.FilteredSet(parse("a-0", "a-1", "a-2", "b-0", "b-1")))
	// allPartitions: 19-zombie-alive, step 9
	require.Equal(t, parse("t-0", "t-1", "n-0"), Scala.AssignedPartitions(parse("n-0", "t-0", "t-1")))
	require.Equal(t, parse("t-16", "t-1"), Scala.AssignedPartitions(parse("t-1", "t-16")), "16 falls into bucket 0")
	// A subset of partitionsOnBroker: 11-controlled-shutdown, step 6.
	require.Equal(t, parse("t-3", "w-0", "t-0"), Scala.PartitionSubset(5, parse("t-0", "t-3", "w-0")))
	require.Equal(t, parse("t-0", "t-3", "w-0"), Scala.PartitionSubset(4, parse("t-0", "t-3", "w-0")))
	// Topic reads during failover: many-topics, step 14. Small sets keep their order.
	require.Equal(t, []string{"d", "t"}, Scala.TopicReads(Scala.MutableNameSet([]string{"d", "t"})))
	require.Equal(t, strings.Fields("d c f b a e"),
		Scala.TopicReads(Scala.MutableNameSet(strings.Fields("a b c d e f"))))
	// Topic config reads at broker startup: many-topics, step 12.
	require.Equal(t, strings.Fields("e f a b c d"), Scala.NameSet(strings.Fields("a b c d e f")))
	// Results in an ElectLeaders response: unclean-many, step 14.
	require.Equal(t, parse("a-0", "b-0", "zz-0"),
		Scala.GroupedByTopic(PartitionOrder(Scala, parse("a-0", "b-0", "zz-0"), nil)))
	all := parse("a-0", "b-0", "b-1", "c-0", "c-1")
	require.Equal(t, all, Sorted.FilteredSet(all))
	require.Equal(t, all, Sorted.AssignedPartitions(all))
	require.Equal(t, all, Sorted.GroupedByTopic(all))
	require.Equal(t, []string{"a", "b", "c", "d", "e"},
		Sorted.TopicReads(Sorted.NameSet(Sorted.MutableNameSet([]string{"a", "b", "c", "d", "e"}))))
}
