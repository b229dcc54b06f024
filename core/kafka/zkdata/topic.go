package zkdata

import (
	"bytes"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strconv"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the topic znodes and the partition state znodes.

// TopicAssignment is the content of /brokers/topics/TOPIC. ID is zero if the topic has no ID. It
// mirrors TopicZNode.TopicIdReplicaAssignment.
type TopicAssignment struct {
	Topic      string
	ID         kafka.UUID
	Partitions map[int32]kafka.ReplicaAssignment
}

// EncodeTopic encodes a version 3 topic znode. It omits topic_id if id is zero. It mirrors
// TopicZNode.encode.
func EncodeTopic(id kafka.UUID, partitions map[int32]kafka.ReplicaAssignment) []byte {
	type lists = map[string][]kafka.BrokerID
	replicas, adding, removing := lists{}, lists{}, lists{}
	for partition, a := range partitions {
		key := strconv.Itoa(int(partition))
		replicas[key] = a.Replicas
		if len(a.Adding) > 0 {
			adding[key] = a.Adding
		}
		if len(a.Removing) > 0 {
			removing[key] = a.Removing
		}
	}
	b := fmt.Appendf(nil, `{"partitions":%s,`, formatReplicaMap(replicas))
	if !id.IsZero() {
		b = fmt.Appendf(b, `"topic_id":"%s",`, id)
	}
	return fmt.Appendf(b, `"adding_replicas":%s,"removing_replicas":%s,"version":3}`,
		formatReplicaMap(adding), formatReplicaMap(removing))
}

func formatReplicaMap(lists map[string][]kafka.BrokerID) string {
	return formatObject(kafka.HashOrderedKeys(lists), func(partition string) string {
		return formatReplicas(lists[partition])
	})
}

func formatReplicas(ids []kafka.BrokerID) string { return formatList(ids, kafka.BrokerID.String) }

// DecodeTopic decodes a topic znode of any version. Invalid JSON yields a topic with no ID or
// partitions, but valid JSON of the wrong shape is an error. It mirrors TopicZNode.decode.
func DecodeTopic(topic string, data []byte) (TopicAssignment, error) {
	t, err := decodeTopic(topic, data)
	return t, withPath(TopicPath(topic), err)
}

func decodeTopic(topic string, data []byte) (TopicAssignment, error) {
	t := TopicAssignment{Topic: topic, Partitions: map[int32]kafka.ReplicaAssignment{}}
	o, ok, err := parseObject(data)
	if err != nil || !ok {
		return t, err
	}
	if _, found := o["topic_id"]; found {
		text, err := o.string("topic_id")
		if err != nil {
			return t, err
		}
		if t.ID, err = kafka.ParseUUID(text); err != nil {
			return t, err
		}
	}
	replicas, err1 := o.object("partitions")
	adding, err2 := o.object("adding_replicas")
	removing, err3 := o.object("removing_replicas")
	if err := errors.Join(err1, err2, err3); err != nil {
		return t, err
	}
	for _, key := range slices.Sorted(maps.Keys(replicas)) {
		p, err := strconv.ParseInt(key, 10, 32)
		if err != nil {
			return t, fmt.Errorf("%q is not a partition number", key)
		}
		var a kafka.ReplicaAssignment
		if a.Replicas, err = asBrokers(replicas[key]); err != nil {
			return t, fmt.Errorf("partition %s: %w", key, err)
		}
		if a.Adding, err = optionalReplicas(adding, key); err != nil {
			return t, err
		}
		if a.Removing, err = optionalReplicas(removing, key); err != nil {
			return t, err
		}
		t.Partitions[int32(p)] = a
	}
	return t, nil
}

// optionalReplicas returns the replicas listed for partition in o, or nil if it has no entry.
func optionalReplicas(o object, partition string) ([]kafka.BrokerID, error) {
	v, found := o[partition]
	if !found {
		return nil, nil
	}
	ids, err := asBrokers(v)
	if err != nil {
		return nil, fmt.Errorf("partition %s: %w", partition, err)
	}
	return ids, nil
}

// EncodeTopicPartitionState encodes a partition state znode. It mirrors
// TopicPartitionStateZNode.encode.
func EncodeTopicPartitionState(l kafka.Leadership) []byte {
	return fmt.Appendf(nil,
		`{"controller_epoch":%d,"leader":%d,"version":1,"leader_epoch":%d,"isr":%s}`,
		l.ControllerEpoch, l.Leader, l.LeaderEpoch, formatReplicas(l.ISR))
}

// DecodeTopicPartitionState decodes a partition state znode whose data version is zkVersion.
// Invalid JSON sets ok to false, as if the znode did not exist. Valid JSON of the wrong shape is an
// error. It mirrors TopicPartitionStateZNode.decode.
func DecodeTopicPartitionState(
	p kafka.TopicPartition, data []byte, zkVersion int32,
) (l kafka.Leadership, ok bool, err error) {
	if l, ok = decodeCanonicalState(data); ok {
		l.ZkVersion = zkVersion
		return l, true, nil
	}
	fail := func(err error) (kafka.Leadership, bool, error) {
		return kafka.Leadership{}, false, withPath(TopicPartitionStatePath(p), err)
	}
	o, ok, err := parseObject(data)
	if err != nil || !ok {
		return fail(err)
	}
	leader, err := o.int32("leader")
	if err != nil {
		return fail(err)
	}
	if l.LeaderEpoch, err = o.int32("leader_epoch"); err != nil {
		return fail(err)
	}
	if l.ISR, err = asBrokers(o["isr"]); err != nil {
		return fail(fmt.Errorf(`field "isr": %w`, err))
	}
	if l.ControllerEpoch, err = o.int32("controller_epoch"); err != nil {
		return fail(err)
	}
	l.Leader, l.ZkVersion = kafka.BrokerID(leader), zkVersion
	return l, true, nil
}

// decodeCanonicalState decodes a state that is formatted exactly as Kafka writes it, several times
// faster than the JSON parser. It picks out the numbers and checks that they encode to the same data.
func decodeCanonicalState(data []byte) (l kafka.Leadership, ok bool) {
	numbers := make([]int32, 0, 16)
	for field := range bytes.FieldsFuncSeq(data, func(r rune) bool { return r != '-' && (r < '0' || r > '9') }) {
		n, _ := strconv.Atoi(string(field)) // an invalid number fails the comparison
		numbers = append(numbers, int32(n))
	}
	if len(numbers) < 5 {
		return l, false
	}
	l.ControllerEpoch, l.Leader, l.LeaderEpoch = numbers[0], kafka.BrokerID(numbers[1]), numbers[3]
	l.ISR = make([]kafka.BrokerID, len(numbers[4:]))
	for i, id := range numbers[4:] {
		l.ISR[i] = kafka.BrokerID(id)
	}
	return l, bytes.Equal(data, EncodeTopicPartitionState(l))
}

// HasReassignment reports whether the data of a topic's znode has a partition that is being reassigned.
func HasReassignment(topic string, data []byte) bool {
	decoded, _ := DecodeTopic(topic, data)
	for _, assignment := range decoded.Partitions { // order is irrelevant
		if assignment.IsReassigning() {
			return true
		}
	}
	return false
}
