package controlleronly

// This file removes the node from replica assignments as the controller reads them.
//
// kafka-topics --zookeeper and a real broker's automatic topic creation choose among all registered
// brokers, including the node. Such a replica would be harmless but offline forever: a partition
// with no other replica would have no leader, and the topic could never be deleted.

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// withoutOwnReplicas takes the result of reading a topic znode. If the assignment names the node,
// it corrects the znode and returns the new content.
func (s *session) withoutOwnReplicas(read zk.Op, result zk.Result) zk.Result {
	for result.Err == zk.OK {
		topic, err := zkdata.DecodeTopic(path.Base(read.Path), result.Data)
		if err != nil || len(partitionsOn(s.self, topic)) == 0 {
			break
		}
		version := result.Stat.Version
		if s.rewriteTopic(topic, version) == zk.ConnectionLoss {
			return zk.Result{Err: zk.ConnectionLoss} // The client repeats the read after reconnecting.
		}
		// A tool may have written the znode too, so continue until it stops changing.
		if result = s.send(read); result.Stat.Version == version {
			break
		}
	}
	return result
}

// rewriteTopic removes as many of the node's replicas as it can from a version of a topic znode.
// Like the controller's own writes, it has no effect unless the node is the controller.
func (s *session) rewriteTopic(topic zkdata.TopicAssignment, version int32) zk.Code {
	current, code := s.readStatus()
	if code != zk.OK || !current.elected {
		return code
	}
	brokers, brokersCode := s.readBrokers()
	isrs, statesCode := s.readISRs(partitionsOn(s.self, topic))
	if code := cmp.Or(brokersCode, statesCode); code != zk.OK {
		return code
	}
	// Shuffling spreads the replicas of small topics, for which all brokers are tied.
	rand.Shuffle(len(brokers), func(i, j int) { brokers[i], brokers[j] = brokers[j], brokers[i] })
	counts := evict(s.self, topic, isrs, brokers)
	if counts[replaced]+counts[dropped] > 0 {
		write := zk.Op{
			Kind:    zk.Set,
			Path:    zkdata.TopicPath(topic.Topic),
			Data:    zkdata.EncodeTopic(topic.ID, topic.Partitions),
			Version: version,
		}
		if code := s.send(multi(current.fence, write)).Err; code != zk.OK {
			return code
		}
	}
	for _, outcome := range slices.Sorted(maps.Keys(counts)) {
		s.Warn(string(outcome), "broker", int(s.self), "topic", topic.Topic)
	}
	return zk.OK
}

// readISRs returns the ISRs of those partitions that have a state, by partition number.
func (s *session) readISRs(partitions []kafka.TopicPartition) (map[int32][]kafka.BrokerID, zk.Code) {
	var reads []zk.Op
	for _, tp := range partitions {
		reads = append(reads, get(zkdata.TopicPartitionStatePath(tp)))
	}
	results := s.Session.Do(reads...)
	isrs := map[int32][]kafka.BrokerID{}
	for i, tp := range partitions {
		if state, ok, _ := zkdata.DecodeTopicPartitionState(tp, results[i].Data, 0); ok {
			isrs[tp.Partition] = state.ISR
		}
	}
	return isrs, readError(results...)
}

// An outcome is what became of one of the node's replicas. Its value is the key of a notice.
type outcome string

const (
	replaced outcome = "replicaReplaced"
	dropped  outcome = "replicaDropped"
	kept     outcome = "replicaKept"
)

// evict edits topic to remove the replicas of self, and counts the outcomes.
//
// A new partition gets the broker with the fewest replicas of the topic instead. An existing one
// gets no substitute, because its leader accepts a new follower only through a reassignment. ISRs
// and reassignments are the controller's business, so a replica that is part of either stays.
func evict(
	self kafka.BrokerID, topic zkdata.TopicAssignment, isrs map[int32][]kafka.BrokerID, brokers []kafka.Broker,
) map[outcome]int {
	load := map[kafka.BrokerID]int{}
	for _, assignment := range topic.Partitions {
		for _, id := range assignment.Replicas {
			load[id]++
		}
	}
	byLoad := func(a, b kafka.Broker) int { return cmp.Compare(load[a.ID], load[b.ID]) }
	counts := map[outcome]int{}
	for _, tp := range partitionsOn(self, topic) {
		assignment := topic.Partitions[tp.Partition]
		isr, exists := isrs[tp.Partition]
		spare := slices.DeleteFunc(slices.Clone(brokers),
			func(b kafka.Broker) bool { return slices.Contains(assignment.Replicas, b.ID) })
		switch {
		case assignment.IsReassigning() || slices.Contains(isr, self):
			counts[kept]++
		case !exists && len(spare) > 0:
			substitute := slices.MinFunc(spare, byLoad).ID
			assignment.Replicas[slices.Index(assignment.Replicas, self)] = substitute
			load[substitute]++
			counts[replaced]++
		case len(assignment.Replicas) > 1:
			topic.Partitions[tp.Partition] = assignment.RemoveReplica(self)
			counts[dropped]++
		default:
			counts[kept]++
		}
	}
	return counts
}

// partitionsOn returns the partitions of topic that have a replica on a broker, in order.
func partitionsOn(id kafka.BrokerID, topic zkdata.TopicAssignment) []kafka.TopicPartition {
	var partitions []kafka.TopicPartition
	for number, assignment := range topic.Partitions {
		if slices.Contains(assignment.Replicas, id) {
			partitions = append(partitions, kafka.TopicPartition{Topic: topic.Topic, Partition: number})
		}
	}
	slices.SortFunc(partitions, kafka.ComparePartitions)
	return partitions
}
