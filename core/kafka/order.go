package kafka

import (
	"cmp"
	"maps"
	"slices"

	"controllerscope/core/locale"
)

// This file decides the order in which the controller visits topics, partitions and replicas. It
// can reproduce the order of the Scala hash collections that real Kafka uses.

// Order selects the iteration order of maps and sets wherever it is observable.
//
// Kafka iterates over hash collections, so the order of its ZooKeeper requests and of the
// partitions in a control request depends on hash codes. Sorted order is easier to follow in a
// lesson. Scala order reproduces Kafka's, so that a run can be compared with a recording request by
// request.
//
// Each method models one kind of collection. With Sorted, the methods return their input unchanged,
// so callers must pass it in a deterministic order.
type Order int

// The supported iteration orders.
const (
	Sorted Order = iota
	Scala        // as in the Scala 2.13 build of Kafka
)

// maxSmallSet is the size up to which an immutable Scala Set keeps insertion order (Set1 to Set4).
// Larger sets are hash tries.
const maxSmallSet = 4

// ParseOrder parses "sorted" or "scala".
func ParseOrder(s string) (Order, error) {
	switch s {
	case "sorted":
		return Sorted, nil
	case "scala":
		return Scala, nil
	}
	return Sorted, locale.NewMessage("sim.invalidOrder", "order", locale.Quoted(s))
}

// PartitionSet returns partitions in the order of an immutable Set.
func (o Order) PartitionSet(partitions []TopicPartition) []TopicPartition {
	return o.PartitionSubset(len(partitions), partitions)
}

// PartitionSubset orders partitions that were filtered from an immutable Set with the given number
// of members. The original size matters because a hash trie remains one when it shrinks.
func (o Order) PartitionSubset(members int, partitions []TopicPartition) []TopicPartition {
	if o == Sorted || members <= maxSmallSet {
		return partitions
	}
	return trieOrder(partitions, hashPartition)
}

// ReplicaSet is PartitionSet for replicas.
func (o Order) ReplicaSet(replicas []PartitionReplica) []PartitionReplica {
	return o.ReplicaSubset(len(replicas), replicas)
}

// ReplicaSubset is PartitionSubset for replicas.
func (o Order) ReplicaSubset(members int, replicas []PartitionReplica) []PartitionReplica {
	if o == Sorted || members <= maxSmallSet {
		return replicas
	}
	return trieOrder(replicas, hashReplica)
}

// NameSet is PartitionSet for strings.
func (o Order) NameSet(names []string) []string {
	if o == Sorted || len(names) <= maxSmallSet {
		return names
	}
	return trieOrder(names, hashString)
}

// TopicReads returns topics in the order in which KafkaZkClient reads their znodes. It maps a Set
// of topics to a Set of GetDataRequests, so the hashes of the requests determine the order.
func (o Order) TopicReads(topics []string) []string {
	if o == Sorted || len(topics) <= maxSmallSet {
		return topics
	}
	return trieOrder(topics, hashTopicRead)
}

// MutableNameSet returns names in the order of a mutable.Set.
func (o Order) MutableNameSet(names []string) []string {
	if o == Sorted {
		return names
	}
	return hashOrder(names, hashString, &HashTable{})
}

// FilteredSet orders the keys of a mutable.Map that was filtered and converted to an immutable Set,
// as in ControllerContext.partitionsInStates.
func (o Order) FilteredSet(sorted []TopicPartition) []TopicPartition {
	return o.PartitionSet(PartitionOrder(o, sorted, nil))
}

// AssignedPartitions returns partitions in the order of ControllerContext.partitionAssignments, a
// mutable.Map from topics to mutable.Maps keyed by partition number.
func (o Order) AssignedPartitions(sorted []TopicPartition) []TopicPartition {
	if o == Sorted {
		return sorted
	}
	_, groups := byTopic(sorted)
	hashNumber := func(tp TopicPartition) uint32 { return uint32(tp.Partition) }
	out := make([]TopicPartition, 0, len(sorted))
	for _, topic := range HashOrderedKeys(groups) {
		out = append(out, hashOrder(groups[topic], hashNumber, &HashTable{})...)
	}
	return out
}

// MutableReplicaSet returns replicas in the order of a mutable.Set.
func (o Order) MutableReplicaSet(sorted []PartitionReplica) []PartitionReplica {
	if o == Sorted {
		return sorted
	}
	return hashOrder(sorted, hashReplica, &HashTable{})
}

// GroupedByTopic returns partitions in the order of groupBy(_.topic), which always builds a hash
// trie. The partitions of each topic keep their order.
func (o Order) GroupedByTopic(partitions []TopicPartition) []TopicPartition {
	if o == Sorted {
		return partitions
	}
	_, groups := byTopic(partitions)
	out := make([]TopicPartition, 0, len(partitions))
	for _, topic := range trieOrder(slices.Sorted(maps.Keys(groups)), hashString) {
		out = append(out, groups[topic]...)
	}
	return out
}

// IsrChangeSet returns partitions in the order of an ISR change notification.
// IsrChangeNotificationSequenceZNode.encode maps them to a set of Java maps, so the hashes of those
// maps determine the order.
func (o Order) IsrChangeSet(partitions []TopicPartition) []TopicPartition {
	if o == Sorted {
		return partitions
	}
	return hashOrder(partitions, hashIsrChange, &HashTable{})
}

// GroupedByBroker returns brokers in the key order of a groupBy, which always builds a hash trie.
func (o Order) GroupedByBroker(brokers []BrokerID) []BrokerID {
	if o == Sorted {
		return brokers
	}
	return trieOrder(brokers, func(b BrokerID) uint32 { return uint32(b) })
}

// HashTable tracks the capacity of a long-lived mutable.HashMap. Clearing such a map does not
// shrink it, so its iteration order depends on the largest size it ever had. The zero value
// represents a new map.
type HashTable struct{ buckets int }

// PartitionKeys returns the keys of m, sorted and then ordered by PartitionOrder.
func PartitionKeys[V any](o Order, m map[TopicPartition]V, t *HashTable) []TopicPartition {
	return PartitionOrder(o, slices.SortedFunc(maps.Keys(m), ComparePartitions), t)
}

// PartitionOrder returns keys in the order of a mutable.HashMap with capacity t, which it grows as
// needed. A nil t represents a new map.
func PartitionOrder(o Order, keys []TopicPartition, t *HashTable) []TopicPartition {
	if o == Scala {
		keys = t.order(keys)
	}
	return keys
}

// Grow enlarges the table to hold n entries. Like mutable.HashMap, it starts with 16 buckets and
// doubles at a load factor of 0.75.
func (t *HashTable) Grow(n int) {
	t.buckets = max(16, t.buckets)
	for n >= t.buckets*3/4 {
		t.buckets *= 2
	}
}

func (t *HashTable) order(partitions []TopicPartition) []TopicPartition {
	if t == nil {
		t = &HashTable{}
	}
	return hashOrder(partitions, hashPartition, t)
}

// RequestPartitions groups partitions by topic as Kafka's request builders do. They fill a
// java.util.HashMap with computeIfAbsent, which inserts each new key at the front of its bucket.
func (o Order) RequestPartitions(partitions []TopicPartition) []TopicPartition {
	if o == Sorted {
		return partitions
	}
	topics, groups := byTopic(partitions)
	buckets := uint32(16)
	for len(topics) > int(buckets*3/4)+1 { // computeIfAbsent resizes one insertion late
		buckets *= 2
	}
	slices.Reverse(topics)
	bucket := func(topic string) uint32 { return spreadHash(hashString(topic)) & (buckets - 1) }
	slices.SortStableFunc(topics, func(a, b string) int { return cmp.Compare(bucket(a), bucket(b)) })
	out := make([]TopicPartition, 0, len(partitions))
	for _, topic := range topics {
		out = append(out, groups[topic]...)
	}
	return out
}

// byTopic groups partitions by topic and lists the topics in order of first appearance.
func byTopic(partitions []TopicPartition) (topics []string, groups map[string][]TopicPartition) {
	groups = map[string][]TopicPartition{}
	for _, tp := range partitions {
		if groups[tp.Topic] == nil {
			topics = append(topics, tp.Topic)
		}
		groups[tp.Topic] = append(groups[tp.Topic], tp)
	}
	return topics, groups
}

// HashOrderedKeys returns the keys of m in the order of a mutable.HashMap. This is also the order
// of java.util.Properties, except possibly among keys that share a bucket.
func HashOrderedKeys[V any](m map[string]V) []string {
	return hashOrder(slices.Sorted(maps.Keys(m)), hashString, &HashTable{})
}

// JavaMapOrder returns keys in the order of a java.util.HashMap with the given initial capacity
// into which they were put one by one.
func JavaMapOrder(keys []string, capacity int) []string {
	buckets := 1
	for buckets < capacity || len(keys) > buckets*3/4 {
		buckets *= 2
	}
	bucket := func(key string) uint32 { return spreadHash(hashString(key)) & uint32(buckets-1) }
	byBucket := func(a, b string) int { return cmp.Compare(bucket(a), bucket(b)) }
	return slices.SortedStableFunc(slices.Values(keys), byBucket)
}
