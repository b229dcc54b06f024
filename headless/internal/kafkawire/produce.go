package kafkawire

// This file encodes and decodes the Produce request of a script, which has a count in place of
// records.

import (
	"encoding/binary"
	"errors"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

func encodeProduce(r request.Produce) *kmsg.ProduceRequest {
	partition := kmsg.ProduceRequestTopicPartition{Partition: r.Partition, Records: []byte{}}
	partition.UnknownTags.Set(logTag, binary.AppendVarint(nil, r.Records))
	acks := int16(1) // also for acks=0, because the sender expects a response
	if r.Acks == kafka.AcksAll {
		acks = -1
	}
	return &kmsg.ProduceRequest{Acks: acks, TimeoutMillis: int32(r.TimeoutMS), Topics: []kmsg.ProduceRequestTopic{
		{Topic: r.Topic, Partitions: []kmsg.ProduceRequestTopicPartition{partition}}}}
}

// decodeProduce fails for the request of a real producer.
func decodeProduce(msg *kmsg.ProduceRequest) (request.Produce, error) {
	if len(msg.Topics) == 1 && len(msg.Topics[0].Partitions) == 1 {
		partition := msg.Topics[0].Partitions[0]
		if count, size := binary.Varint(logField(partition.UnknownTags)); size > 0 && count >= 0 {
			tp := kafka.TopicPartition{Topic: msg.Topics[0].Topic, Partition: partition.Partition}
			r := request.Produce{TopicPartition: tp, Acks: kafka.AcksLeader, TimeoutMS: int64(msg.TimeoutMillis)}
			r.Records = count
			if msg.Acks == -1 {
				r.Acks = kafka.AcksAll
			}
			return r, nil
		}
	}
	return request.Produce{}, errors.New("cannot store records")
}

func encodeProduceResponse(response request.PartitionResponse) *kmsg.ProduceResponse {
	msg := &kmsg.ProduceResponse{}
	for _, p := range response.Partitions {
		partition := kmsg.NewProduceResponseTopicPartition()
		partition.Partition, partition.ErrorCode = p.Partition, int16(p.Error)
		msg.Topics = append(msg.Topics,
			kmsg.ProduceResponseTopic{Topic: p.Topic, Partitions: []kmsg.ProduceResponseTopicPartition{partition}})
	}
	return msg
}

func decodeProduceResponse(msg *kmsg.ProduceResponse) request.PartitionResponse {
	response := request.PartitionResponse{RequestKind: request.Produce{}.Kind()}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			response.Partitions = append(response.Partitions,
				partitionResult(t.Topic, p.Partition, p.ErrorCode, p.ErrorMessage))
		}
	}
	return response
}
