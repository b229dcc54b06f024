package admin

import (
	"cmp"
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/request"
)

// This file delays the response to an admin request until the change has taken effect or the
// request times out.

// await delays a response until done holds for every item or the timeout expires, like Kafka's
// delayed operations. A zero timeout means Config.TimeoutMS.
//
// The condition is evaluated after every simulation action, so finished items are not rechecked. On
// timeout, await returns the items from the first unfinished one onward; later ones may be done.
func await[T any](m *Manager, timeoutMS int64, items []T, done func(T) bool) []T {
	if len(items) == 0 {
		return nil
	}
	timedOut := false
	cancel := m.env.After(env.Timer{Name: "request-timeout", MS: cmp.Or(timeoutMS, m.config.TimeoutMS), Quiet: true},
		func() { timedOut = true })
	m.env.Wait("metadata", func() bool {
		for len(items) > 0 && done(items[0]) {
			items = items[1:]
		}
		return timedOut || len(items) == 0
	})
	cancel()
	return items
}

// awaitLeaders waits until the metadata cache has a leader for every partition of topics, which
// maps names to partition counts. Topics that miss the deadline get REQUEST_TIMED_OUT. It mirrors
// DelayedCreatePartitions.
func (m *Manager) awaitLeaders(response *request.TopicResponse, topics map[string]int, timeoutMS int64) {
	var partitions []kafka.TopicPartition
	for _, topic := range slices.Sorted(maps.Keys(topics)) {
		for p := range topics[topic] {
			partitions = append(partitions, kafka.TopicPartition{Topic: topic, Partition: int32(p)})
		}
	}
	hasLeader := func(tp kafka.TopicPartition) bool {
		state, known := m.cache.CachedPartition(tp)
		return known && state.Leader != kafka.NoLeader
	}
	timedOut := map[string]bool{}
	for _, tp := range await(m, timeoutMS, partitions, hasLeader) {
		if !hasLeader(tp) {
			timedOut[tp.Topic] = true
		}
	}
	markTimedOut(response, timedOut)
}

// awaitDeletion waits until the topics have left the metadata cache. It mirrors
// DelayedDeleteTopics.
func (m *Manager) awaitDeletion(response *request.TopicResponse, topics []string, timeoutMS int64) {
	timedOut := map[string]bool{}
	for _, topic := range await(m, timeoutMS, topics, func(topic string) bool { return !m.cache.HasTopic(topic) }) {
		timedOut[topic] = m.cache.HasTopic(topic)
	}
	markTimedOut(response, timedOut)
}

func markTimedOut(response *request.TopicResponse, timedOut map[string]bool) {
	for i, t := range response.Topics {
		if t.Error == kafka.NONE && timedOut[t.Name] {
			response.Topics[i].Error = kafka.REQUEST_TIMED_OUT
		}
	}
}

// AwaitElected waits until the metadata cache has the given leaders and returns the partitions that
// timed out. It mirrors DelayedElectLeader.
func (m *Manager) AwaitElected(leaders map[kafka.TopicPartition]kafka.BrokerID) []kafka.TopicPartition {
	hasLeader := func(tp kafka.TopicPartition) bool {
		state, known := m.cache.CachedPartition(tp)
		return known && state.Leader == leaders[tp]
	}
	var timedOut []kafka.TopicPartition
	for _, tp := range await(m, 0, slices.SortedFunc(maps.Keys(leaders), kafka.ComparePartitions), hasLeader) {
		if !hasLeader(tp) {
			timedOut = append(timedOut, tp)
		}
	}
	return timedOut
}
