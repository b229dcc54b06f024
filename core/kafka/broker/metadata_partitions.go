package broker

import (
	"slices"
	"sort"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file stores the partition states of the metadata cache.

type partitionState = request.UpdateMetadataPartition

// partitionStates is sorted by topic and partition. Every broker caches every partition, and a
// simulation runs all brokers in one process, so the entries point into the UpdateMetadata requests,
// which the brokers share and never modify.
type partitionStates []*partitionState

// search returns the position at which tp is or would be, and whether it is there.
func (s partitionStates) search(tp kafka.TopicPartition) (int, bool) {
	return slices.BinarySearchFunc(s, tp, func(p *partitionState, tp kafka.TopicPartition) int {
		return kafka.ComparePartitions(p.TopicPartition, tp)
	})
}

// topic returns the states of one topic.
func (s partitionStates) topic(name string) partitionStates {
	s = s[sort.Search(len(s), func(i int) bool { return s[i].Topic >= name }):]
	return s[:sort.Search(len(s), func(i int) bool { return s[i].Topic > name })]
}

func isDeleted(p *partitionState) bool { return p.Leader == kafka.LeaderDuringDelete }

// merge adds, replaces and deletes states.
func (s partitionStates) merge(updates []partitionState) partitionStates {
	var added partitionStates
	position, deletes := -1, false
	for i := range updates {
		update := &updates[i]
		position++ // requests tend to list consecutive partitions
		found := position < len(s) && s[position].TopicPartition == update.TopicPartition
		if !found {
			position, found = s.search(update.TopicPartition)
		}
		if found {
			s[position], deletes = update, deletes || isDeleted(update)
		} else if !isDeleted(update) {
			added = append(slices.Grow(added, len(updates)-i), update)
		}
	}
	if deletes {
		s = slices.DeleteFunc(s, isDeleted)
	}
	return s.insert(added)
}

// insert adds the states of new partitions. It works backward, so that no entry moves twice.
func (s partitionStates) insert(added partitionStates) partitionStates {
	slices.SortFunc(added, func(a, b *partitionState) int {
		return kafka.ComparePartitions(a.TopicPartition, b.TopicPartition)
	})
	added = slices.CompactFunc(added, func(a, b *partitionState) bool { return a.TopicPartition == b.TopicPartition })
	if len(s) == 0 {
		return added
	}
	end := len(s)
	s = append(s, added...)
	for i, p := range slices.Backward(added) {
		position, _ := s[:end].search(p.TopicPartition)
		copy(s[position+i+1:], s[position:end])
		s[position+i], end = p, position
	}
	return s
}
