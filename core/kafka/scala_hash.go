package kafka

import (
	"cmp"
	"math/bits"
	"slices"
	"unicode/utf16"
)

// This file reproduces the hash functions and iteration order of Scala 2.13's hash collections.

// hashOrder returns keys in the iteration order of a mutable.HashMap: by bucket, and by signed
// hash within a bucket. Keys with equal hashes keep their order. It grows t to fit the keys.
func hashOrder[K any](keys []K, hash func(K) uint32, t *HashTable) []K {
	t.Grow(len(keys))
	mask := uint32(t.buckets - 1)
	ordered := append([]K{}, keys...)
	slices.SortStableFunc(ordered, func(a, b K) int {
		x, y := spreadHash(hash(a)), spreadHash(hash(b))
		return cmp.Or(cmp.Compare(x&mask, y&mask), cmp.Compare(int32(x), int32(y)))
	})
	return ordered
}

// trieOrder returns keys in the iteration order of an immutable.HashSet. Each level of that trie
// is indexed by five bits of the hash, and a node yields its own keys before those of its children.
// Keys with equal hashes keep their order.
func trieOrder[K any](keys []K, hash func(K) uint32) []K {
	ordered := make([]K, 0, len(keys))
	var walk func(node []K, shift int)
	walk = func(node []K, shift int) {
		if shift > 31 {
			ordered = append(ordered, node...)
			return
		}
		var slots [32][]K
		for _, key := range node {
			i := trieHash(hash(key)) >> shift & 31
			slots[i] = append(slots[i], key)
		}
		for _, slot := range slots {
			if len(slot) == 1 {
				ordered = append(ordered, slot[0])
			}
		}
		for _, slot := range slots {
			if len(slot) > 1 {
				walk(slot, shift+5)
			}
		}
	}
	walk(keys, 0)
	return ordered
}

// spreadHash mixes the upper half of a hash into the lower half, like Scala's
// mutable.HashMap.improveHash and Java's HashMap.hash.
func spreadHash(h uint32) uint32 { return h ^ h>>16 }

// trieHash scrambles a hash for the immutable collections, like Scala's Hashing.improve.
func trieHash(h uint32) uint32 {
	h += ^(h << 9)
	h ^= h >> 14
	h += h << 4
	return h ^ h>>10
}

// hashString is Java's String.hashCode, over UTF-16 units.
func hashString(s string) uint32 {
	h := uint32(0)
	for _, r := range s {
		if r > 0xffff {
			high, low := utf16.EncodeRune(r)
			h, r = 31*h+uint32(high), low
		}
		h = 31*h + uint32(r)
	}
	return h
}

// hashPartition is TopicPartition.hashCode.
func hashPartition(tp TopicPartition) uint32 {
	return 31*(31+uint32(tp.Partition)) + hashString(tp.Topic)
}

// hashIsrChange is the hash code of a Java map with the keys "topic" and "partition".
func hashIsrChange(tp TopicPartition) uint32 {
	return hashString("topic") ^ hashString(tp.Topic) + (hashString("partition") ^ uint32(tp.Partition))
}

// hashReplica is the hash of the case class PartitionAndReplica.
func hashReplica(r PartitionReplica) uint32 {
	return hashProduct("PartitionAndReplica", hashPartition(r.TopicPartition), uint32(r.Replica))
}

// hashTopicRead is the hash of the GetDataRequest for a topic's znode, which has the topic as its
// context.
func hashTopicRead(topic string) uint32 {
	context := hashProduct("Some", hashString(topic))
	return hashProduct("GetDataRequest", hashString("/brokers/topics/"+topic), context)
}

// hashProduct is the hash code of a case class, computed by Scala's MurmurHash3.productHash.
func hashProduct(name string, parts ...uint32) uint32 {
	h := uint32(0xcafebabe)
	for _, part := range append([]uint32{hashString(name)}, parts...) {
		part = bits.RotateLeft32(part*0xcc9e2d51, 15) * 0x1b873593
		h = bits.RotateLeft32(h^part, 13)*5 + 0xe6546b64
	}
	h ^= uint32(len(parts))
	h = (h ^ h>>16) * 0x85ebca6b
	h = (h ^ h>>13) * 0xc2b2ae35
	return h ^ h>>16
}
