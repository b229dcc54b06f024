package fuzz

// This file generates what operators and producers do. Where Kafka has both an API and a znode for an
// operation, it uses either.

import (
	"fmt"
	"slices"

	"controllerscope/core/kafka"
)

const (
	maxPartitions = 8 // across all topics
	maxProducers  = 2
)

func (b *builder) createTopic() bool {
	count := min(1+b.intN(2), maxPartitions-len(b.partitions))
	if count == 0 {
		return false
	}
	topic, lists := fmt.Sprintf("t%d", b.topics), ""
	b.topics++
	for number := range count {
		b.focus = kafka.TopicPartition{Topic: topic, Partition: int32(number)}
		b.partitions = append(b.partitions, b.focus)
		lists += " " + b.replicaList()
	}
	return b.emit("topic create %s%s", topic, lists)
}

func (b *builder) addPartition() bool {
	return len(b.partitions) < maxPartitions && b.onPartition(func(tp kafka.TopicPartition) bool {
		for slices.Contains(b.partitions, tp) {
			tp.Partition++
		}
		b.partitions = append(b.partitions, tp)
		return b.emit("topic add-partitions %s %s", tp.Topic, b.replicaList())
	})
}

// usesZnode decides whether an operation goes through its znode under /admin.
func (b *builder) usesZnode() bool { return b.oneIn(4) }

func (b *builder) deleteTopic() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		if b.usesZnode() {
			return b.emit("zk create /admin/delete_topics/%s", tp.Topic)
		}
		return b.emit("topic delete %s", tp.Topic)
	})
}

func (b *builder) reassign() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		if b.oneIn(5) {
			return b.emit("reassign cancel %s", tp)
		}
		if b.usesZnode() {
			return b.emit(`zk create /admin/reassign_partitions `+
				`{"version":1,"partitions":[{"topic":%q,"partition":%d,"replicas":%s}]}`,
				tp.Topic, tp.Partition, b.replicaList())
		}
		return b.emit("reassign %s %s", tp, b.replicaList())
	})
}

func (b *builder) listReassignments() bool {
	return b.emit("kafka-reassign-partitions --bootstrap-server localhost:9092 --list &")
}

func (b *builder) elect() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		if b.usesZnode() {
			return b.emit(`zk create /admin/preferred_replica_election `+
				`{"version":1,"partitions":[{"topic":%q,"partition":%d}]}`, tp.Topic, tp.Partition)
		}
		return b.emit("elect %s *", pick(&b.rng, "preferred", "preferred", "unclean"))
	})
}

func (b *builder) configure() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		return b.emit("config set %s %s", pick(&b.rng, "topics/"+tp.Topic, "brokers/<default>"),
			pick(&b.rng, "min.insync.replicas=2", "unclean.leader.election.enable=true"))
	})
}

func (b *builder) changeListener() bool {
	id, ok := b.pickBroker(b.isRunning)
	return ok && b.emit("broker set-listener %d broker%[1]d:%d", id, 9093+b.intN(3))
}

func (b *builder) pickAcks() string { return pick(&b.rng, "all", "all", "all", "1", "0") }

func (b *builder) startProducer() bool {
	running := len(b.cluster().Producers())
	return running < maxProducers && b.onPartition(func(tp kafka.TopicPartition) bool {
		return b.emit("producer start p%d %s every=%ds acks=%s", running, tp, 2+b.intN(6), b.pickAcks())
	})
}

// produce writes to the leader or, sometimes, to any broker, which finds stale leaders.
func (b *builder) produce() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		line := fmt.Sprintf("produce %s %d acks=%s", tp, 1+b.intN(3), b.pickAcks())
		return b.oneIn(3) && b.onBroker(line+" broker=%d", b.isRunning) || b.emit("%s", line)
	})
}
