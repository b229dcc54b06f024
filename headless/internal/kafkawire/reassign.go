package kafkawire

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes AlterPartitionReassignments and ListPartitionReassignments
// (KIP-455).

func encodeReassign(r request.AlterPartitionReassignments) *kmsg.AlterPartitionAssignmentsRequest {
	msg := &kmsg.AlterPartitionAssignmentsRequest{TimeoutMillis: adminTimeoutMS}
	topics := topicIndex{}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.AlterPartitionAssignmentsRequestTopic{Topic: p.Topic})
		}
		replicas := encodeIDs(p.Replicas)
		if replicas == nil && p.Replicas != nil {
			replicas = []int32{} // Keep empty, which is invalid, distinct from null, which cancels.
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions,
			kmsg.AlterPartitionAssignmentsRequestTopicPartition{Partition: p.Partition, Replicas: replicas})
	}
	return msg
}

func decodeReassign(msg *kmsg.AlterPartitionAssignmentsRequest) request.AlterPartitionReassignments {
	var r request.AlterPartitionReassignments
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			replicas := decodeIDs(p.Replicas)
			if replicas == nil && p.Replicas != nil {
				replicas = []kafka.BrokerID{}
			}
			r.Partitions = append(r.Partitions, request.PartitionReassignment{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				Replicas:       replicas,
			})
		}
	}
	return r
}

func encodeReassignResponse(response request.PartitionResponse) *kmsg.AlterPartitionAssignmentsResponse {
	msg := &kmsg.AlterPartitionAssignmentsResponse{ErrorCode: int16(response.Error)}
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.AlterPartitionAssignmentsResponseTopic{Topic: p.Topic})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions,
			kmsg.AlterPartitionAssignmentsResponseTopicPartition{
				Partition:    p.Partition,
				ErrorCode:    int16(p.Error),
				ErrorMessage: nullableString(p.Message),
			})
	}
	return msg
}

func decodeReassignResponse(msg *kmsg.AlterPartitionAssignmentsResponse) request.PartitionResponse {
	response := request.PartitionResponse{
		RequestKind: request.AlterPartitionReassignments{}.Kind(),
		Error:       kafka.Error(msg.ErrorCode),
	}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			response.Partitions = append(response.Partitions,
				partitionResult(t.Topic, p.Partition, p.ErrorCode, p.ErrorMessage))
		}
	}
	return response
}

func encodeListReassignments(r request.ListPartitionReassignments) *kmsg.ListPartitionReassignmentsRequest {
	return &kmsg.ListPartitionReassignmentsRequest{
		TimeoutMillis: adminTimeoutMS,
		Topics: groupByTopic(r.Partitions,
			func(topic string, partitions []int32) kmsg.ListPartitionReassignmentsRequestTopic {
				return kmsg.ListPartitionReassignmentsRequestTopic{Topic: topic, Partitions: partitions}
			}),
	}
}

func decodeListReassignments(msg *kmsg.ListPartitionReassignmentsRequest) request.ListPartitionReassignments {
	return request.ListPartitionReassignments{Partitions: flattenTopics(msg.Topics,
		func(t kmsg.ListPartitionReassignmentsRequestTopic) (string, []int32) { return t.Topic, t.Partitions })}
}

func encodeListReassignmentsResponse(
	response request.ListPartitionReassignmentsResponse,
) *kmsg.ListPartitionReassignmentsResponse {
	msg := &kmsg.ListPartitionReassignmentsResponse{ErrorCode: int16(response.Error)}
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.ListPartitionReassignmentsResponseTopic{Topic: p.Topic})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions,
			kmsg.ListPartitionReassignmentsResponseTopicPartition{
				Partition:        p.Partition,
				Replicas:         encodeIDs(p.Replicas),
				AddingReplicas:   encodeIDs(p.Adding),
				RemovingReplicas: encodeIDs(p.Removing),
			})
	}
	return msg
}

func decodeListReassignmentsResponse(
	msg *kmsg.ListPartitionReassignmentsResponse,
) request.ListPartitionReassignmentsResponse {
	response := request.ListPartitionReassignmentsResponse{Error: kafka.Error(msg.ErrorCode)}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			response.Partitions = append(response.Partitions, request.OngoingReassignment{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				ReplicaAssignment: kafka.ReplicaAssignment{
					Replicas: decodeIDs(p.Replicas),
					Adding:   decodeIDs(p.AddingReplicas),
					Removing: decodeIDs(p.RemovingReplicas),
				},
			})
		}
	}
	return response
}
