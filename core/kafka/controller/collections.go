package controller

import (
	"cmp"
	"maps"
	"slices"

	"controllerscope/core/kafka"
)

// This file contains small set and slice helpers.

// set is an unordered set. Sort it before any iteration whose order is observable, or the
// simulation stops being deterministic.
type set[K comparable] map[K]struct{}

func setOf[K comparable](list ...K) set[K] {
	s := make(set[K], len(list))
	for _, k := range list {
		s[k] = struct{}{}
	}
	return s
}

func (s set[K]) has(k K) bool {
	_, ok := s[k]
	return ok
}

func (s set[K]) add(k K) { s[k] = struct{}{} }

func sortedKeys[K cmp.Ordered, V any](m map[K]V) []K { return slices.Sorted(maps.Keys(m)) }

// sortedPartitions returns the keys of m, ordered by topic and then by partition number.
func sortedPartitions[V any](m map[kafka.TopicPartition]V) []kafka.TopicPartition {
	return slices.SortedFunc(maps.Keys(m), kafka.ComparePartitions)
}

// filter returns a new slice with the elements that match, or nil if there are none.
func filter[T any](list []T, match func(T) bool) []T {
	var out []T
	for _, v := range list {
		if match(v) {
			out = append(out, v)
		}
	}
	return out
}

// topicsOf returns the distinct topics of replicas, sorted.
func topicsOf(replicas []kafka.PartitionReplica) []string {
	topics := set[string]{}
	for _, r := range replicas {
		topics.add(r.Topic)
	}
	return sortedKeys(topics)
}

// replicasOf returns the replicas of tp on the given brokers.
func replicasOf(tp kafka.TopicPartition, ids []kafka.BrokerID) []kafka.PartitionReplica {
	var out []kafka.PartitionReplica
	for _, b := range ids {
		out = append(out, kafka.PartitionReplica{TopicPartition: tp, Replica: b})
	}
	return out
}
