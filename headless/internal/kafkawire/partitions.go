package kafkawire

import "controllerscope/core/kafka"

// This file converts between flat partition lists and the per-topic lists used on the wire. It
// keeps nil distinct from empty, because a null list means all partitions.

// groupByTopic groups partitions by topic, in order of first appearance.
func groupByTopic[T any](tps []kafka.TopicPartition, topic func(name string, partitions []int32) T) []T {
	if tps == nil {
		return nil
	}
	var names []string
	var partitions [][]int32
	topics := topicIndex{}
	for _, tp := range tps {
		i, isNew := topics.add(tp.Topic)
		if isNew {
			names, partitions = append(names, tp.Topic), append(partitions, nil)
		}
		partitions[i] = append(partitions[i], tp.Partition)
	}
	out := make([]T, len(names))
	for i, name := range names {
		out[i] = topic(name, partitions[i])
	}
	return out
}

// flattenTopics is the inverse of groupByTopic.
func flattenTopics[T any](topics []T, unpack func(T) (name string, partitions []int32)) []kafka.TopicPartition {
	if topics == nil {
		return nil
	}
	out := []kafka.TopicPartition{}
	for _, t := range topics {
		name, partitions := unpack(t)
		for _, p := range partitions {
			out = append(out, kafka.TopicPartition{Topic: name, Partition: p})
		}
	}
	return out
}
