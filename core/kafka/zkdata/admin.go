package zkdata

import (
	"errors"
	"fmt"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the znodes under /admin that request partition reassignments and
// preferred replica elections.

// PartitionReplicas is an entry of a reassignment plan: a partition and its target replicas.
type PartitionReplicas struct {
	kafka.TopicPartition
	Replicas []kafka.BrokerID // nil if the field is missing or null

	nullTopic bool
}

// EncodePartitionReassignment encodes /admin/reassign_partitions, preserving the order of entries.
// It mirrors ReassignPartitionsZNode.encode.
func EncodePartitionReassignment(entries []PartitionReplicas) []byte {
	list := formatList(entries, func(e PartitionReplicas) string {
		topic, replicas := "null", "null"
		if !e.nullTopic {
			topic = Quote(e.Topic)
		}
		if e.Replicas != nil {
			replicas = formatReplicas(e.Replicas)
		}
		return fmt.Sprintf(`{"topic":%s,"partition":%d,"replicas":%s}`, topic, e.Partition, replicas)
	})
	return fmt.Appendf(nil, `{"version":1,"partitions":%s}`, list)
}

// DecodePartitionReassignment decodes /admin/reassign_partitions, preserving the order of entries.
// If a partition is repeated, its last entry wins. After any error other than ErrNullInPlan, the plan
// counts as empty. It mirrors ReassignPartitionsZNode.decode. Unlike Kafka, it also rejects replica
// IDs that are not integers.
func DecodePartitionReassignment(data []byte) ([]PartitionReplicas, error) {
	entries, err := decodePartitionReassignment(data)
	return entries, withPath(ReassignPartitionsPath, err)
}

var errUnknownField = errors.New("unknown field")

func decodePartitionReassignment(data []byte) ([]PartitionReplicas, error) {
	_, text, err := parseWithText(data)
	if errors.Is(err, errNoData) {
		return nil, fmt.Errorf("%w: %w", err, ErrNullInPlan)
	}
	if err != nil {
		return nil, err
	}
	var list []*PartitionReplicas
	err = bindObject(text, func(name, value string) (err error) {
		switch name {
		case "version":
			_, err = bindInt(value)
		case "partitions":
			list, err = bindList(value, bindPartitionReplicas)
		default:
			err = errUnknownField
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	if list == nil {
		return nil, fmt.Errorf(`field "partitions": %w`, ErrNullInPlan)
	}
	var entries []PartitionReplicas
	index := map[kafka.TopicPartition]int{}
	for i, e := range list {
		if e == nil {
			return nil, fmt.Errorf(`field "partitions": entry %d: %w`, i+1, ErrNullInPlan)
		}
		if j, seen := index[e.TopicPartition]; seen {
			entries[j] = *e
			continue
		}
		index[e.TopicPartition] = len(entries)
		entries = append(entries, *e)
	}
	return entries, nil
}

// bindPartitionReplicas binds one entry of a plan. It returns nil for null.
func bindPartitionReplicas(text string) (*PartitionReplicas, error) {
	if text == "null" {
		return nil, nil
	}
	e := &PartitionReplicas{nullTopic: true}
	err := bindObject(text, func(name, value string) (err error) {
		switch name {
		case "topic":
			e.nullTopic = value == "null"
			e.Topic, err = bindString(value)
		case "partition":
			e.Partition, err = bindInt(value)
		case "replicas":
			e.Replicas, err = bindList(value, bindReplica)
		default:
			err = errUnknownField
		}
		return err
	})
	return e, err
}

// EncodePreferredReplicaElection encodes /admin/preferred_replica_election. It mirrors
// PreferredReplicaElectionZNode.encode.
func EncodePreferredReplicaElection(partitions []kafka.TopicPartition) []byte {
	return encodePartitions(partitions)
}

// DecodePreferredReplicaElection decodes /admin/preferred_replica_election. Invalid JSON yields no
// partitions and no error. It mirrors PreferredReplicaElectionZNode.decode.
func DecodePreferredReplicaElection(data []byte) ([]kafka.TopicPartition, error) {
	partitions, err := decodePartitions(data)
	return partitions, withPath(PreferredReplicaElectionPath, err)
}

func encodePartitions(partitions []kafka.TopicPartition) []byte {
	list := formatList(partitions, func(p kafka.TopicPartition) string {
		return fmt.Sprintf(`{"topic":%s,"partition":%d}`, Quote(p.Topic), p.Partition)
	})
	return fmt.Appendf(nil, `{"version":1,"partitions":%s}`, list)
}

// decodePartitions decodes the "partitions" field and drops duplicates.
func decodePartitions(data []byte) ([]kafka.TopicPartition, error) {
	o, ok, err := parseObject(data)
	if err != nil || !ok {
		return nil, err
	}
	list, err := o.list("partitions")
	if err != nil {
		return nil, err
	}
	var partitions []kafka.TopicPartition
	seen := map[kafka.TopicPartition]bool{}
	for i, x := range list {
		m, isObject := x.(map[string]any)
		if !isObject {
			return nil, fmt.Errorf("partition entry %d: expected an object", i+1)
		}
		topic, err := object(m).string("topic")
		if err != nil {
			return nil, fmt.Errorf("partition entry %d: %w", i+1, err)
		}
		number, err := object(m).int32("partition")
		if err != nil {
			return nil, fmt.Errorf("partition entry %d: %w", i+1, err)
		}
		if p := (kafka.TopicPartition{Topic: topic, Partition: number}); !seen[p] {
			seen[p] = true
			partitions = append(partitions, p)
		}
	}
	return partitions, nil
}
