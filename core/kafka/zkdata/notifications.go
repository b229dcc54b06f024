package zkdata

import (
	"fmt"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the sequential znodes that announce ISR changes, log directory
// failures and config changes.

// EncodeIsrChange encodes an ISR change notification, preserving the order of partitions. It
// mirrors IsrChangeNotificationSequenceZNode.encode.
func EncodeIsrChange(partitions []kafka.TopicPartition) []byte { return encodePartitions(partitions) }

// DecodeIsrChange decodes an ISR change notification. Invalid JSON yields no partitions and no
// error. The sequence number is used in error messages. It mirrors
// IsrChangeNotificationSequenceZNode.decode.
func DecodeIsrChange(sequence string, data []byte) ([]kafka.TopicPartition, error) {
	partitions, err := decodePartitions(data)
	return partitions, withPath(IsrChangePath(sequence), err)
}

// EncodeLogDirEvent encodes a notification that a log directory failed on broker id. It mirrors
// LogDirEventNotificationSequenceZNode.encode.
func EncodeLogDirEvent(id kafka.BrokerID) []byte {
	return fmt.Appendf(nil, `{"version":1,"broker":%d,"event":1}`, id)
}

// DecodeLogDirEvent returns the broker in a log directory notification. Invalid JSON sets ok to
// false without an error. It mirrors LogDirEventNotificationSequenceZNode.decode.
func DecodeLogDirEvent(sequence string, data []byte) (id kafka.BrokerID, ok bool, err error) {
	o, ok, err := parseObject(data)
	if err != nil || !ok {
		return kafka.NoBroker, false, withPath(LogDirEventPath(sequence), err)
	}
	n, err := o.int32("broker")
	if err != nil {
		return kafka.NoBroker, false, withPath(LogDirEventPath(sequence), err)
	}
	return kafka.BrokerID(n), true, nil
}

// EncodeConfigChange encodes a version 2 config change notification for an entity path such as
// "topics/orders" or "users/alice/clients/app-1". It mirrors
// ConfigEntityChangeNotificationSequenceZNode.encode.
func EncodeConfigChange(entityPath string) []byte {
	return fmt.Appendf(nil, `{"version":2,"entity_path":%s}`, Quote(entityPath))
}
