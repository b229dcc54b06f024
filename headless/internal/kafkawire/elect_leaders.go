package kafkawire

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes ElectLeaders (KIP-460).

func encodeElectLeaders(r request.ElectLeaders) *kmsg.ElectLeadersRequest {
	msg := &kmsg.ElectLeadersRequest{TimeoutMillis: adminTimeoutMS}
	if r.Unclean {
		msg.ElectionType = 1
	}
	msg.Topics = groupByTopic(r.Partitions, func(topic string, partitions []int32) kmsg.ElectLeadersRequestTopic {
		return kmsg.ElectLeadersRequestTopic{Topic: topic, Partitions: partitions}
	})
	return msg
}

func decodeElectLeaders(msg *kmsg.ElectLeadersRequest) request.ElectLeaders {
	return request.ElectLeaders{Unclean: msg.ElectionType == 1, Partitions: flattenTopics(msg.Topics,
		func(t kmsg.ElectLeadersRequestTopic) (string, []int32) { return t.Topic, t.Partitions })}
}

func encodeElectLeadersResponse(response request.PartitionResponse) *kmsg.ElectLeadersResponse {
	msg := &kmsg.ElectLeadersResponse{ErrorCode: int16(response.Error)}
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.ElectLeadersResponseTopic{Topic: p.Topic})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, kmsg.ElectLeadersResponseTopicPartition{
			Partition:    p.Partition,
			ErrorCode:    int16(p.Error),
			ErrorMessage: nullableString(p.Message),
		})
	}
	return msg
}

func decodeElectLeadersResponse(msg *kmsg.ElectLeadersResponse) request.PartitionResponse {
	response := request.PartitionResponse{RequestKind: request.ElectLeaders{}.Kind(), Error: kafka.Error(msg.ErrorCode)}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			response.Partitions = append(response.Partitions,
				partitionResult(t.Topic, p.Partition, p.ErrorCode, p.ErrorMessage))
		}
	}
	return response
}

func partitionResult(topic string, partition int32, code int16, text *string) request.PartitionResult {
	return request.PartitionResult{
		TopicPartition: kafka.TopicPartition{Topic: topic, Partition: partition},
		Error:          kafka.Error(code),
		Message:        stringValue(text),
	}
}
