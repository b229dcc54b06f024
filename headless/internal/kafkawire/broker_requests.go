package kafkawire

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes the requests that brokers send to the controller:
// ControlledShutdown and AlterIsr, which kmsg knows by its later name, AlterPartition.

func encodeAlterIsr(r request.AlterIsr) *kmsg.AlterPartitionRequest {
	msg := &kmsg.AlterPartitionRequest{BrokerID: int32(r.BrokerID), BrokerEpoch: r.BrokerEpoch}
	topics := topicIndex{}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.AlterPartitionRequestTopic{Topic: p.Topic})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, kmsg.AlterPartitionRequestTopicPartition{
			Partition:      p.Partition,
			LeaderEpoch:    p.LeaderEpoch,
			NewISR:         encodeIDs(p.ISR),
			PartitionEpoch: p.ZkVersion,
		})
	}
	return msg
}

func decodeAlterIsr(msg *kmsg.AlterPartitionRequest) request.AlterIsr {
	r := request.AlterIsr{BrokerID: kafka.BrokerID(msg.BrokerID), BrokerEpoch: msg.BrokerEpoch}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			r.Partitions = append(r.Partitions, request.AlterIsrPartition{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				LeaderEpoch:    p.LeaderEpoch,
				ISR:            decodeIDs(p.NewISR),
				ZkVersion:      p.PartitionEpoch,
			})
		}
	}
	return r
}

func encodeAlterIsrResponse(response request.AlterIsrResponse) *kmsg.AlterPartitionResponse {
	msg := &kmsg.AlterPartitionResponse{ErrorCode: int16(response.Error)}
	topics := topicIndex{}
	for _, p := range response.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.AlterPartitionResponseTopic{Topic: p.Topic})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions, kmsg.AlterPartitionResponseTopicPartition{
			Partition:      p.Partition,
			ErrorCode:      int16(p.Error),
			LeaderID:       int32(p.Leader),
			LeaderEpoch:    p.LeaderEpoch,
			ISR:            encodeIDs(p.ISR),
			PartitionEpoch: p.ZkVersion,
		})
	}
	return msg
}

func decodeAlterIsrResponse(msg *kmsg.AlterPartitionResponse) request.AlterIsrResponse {
	response := request.AlterIsrResponse{Error: kafka.Error(msg.ErrorCode)}
	for _, t := range msg.Topics {
		for _, p := range t.Partitions {
			response.Partitions = append(response.Partitions, request.AlterIsrResult{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				Error:          kafka.Error(p.ErrorCode),
				LeaderAndIsr:   leaderAndIsr(p.LeaderID, p.LeaderEpoch, p.ISR, p.PartitionEpoch),
			})
		}
	}
	return response
}

func encodeControlledShutdownResponse(response request.ControlledShutdownResponse) *kmsg.ControlledShutdownResponse {
	msg := &kmsg.ControlledShutdownResponse{ErrorCode: int16(response.Error)}
	for _, tp := range response.Remaining {
		msg.PartitionsRemaining = append(msg.PartitionsRemaining,
			kmsg.ControlledShutdownResponsePartitionsRemaining{Topic: tp.Topic, Partition: tp.Partition})
	}
	return msg
}

func decodeControlledShutdownResponse(msg *kmsg.ControlledShutdownResponse) request.ControlledShutdownResponse {
	response := request.ControlledShutdownResponse{Error: kafka.Error(msg.ErrorCode)}
	for _, p := range msg.PartitionsRemaining {
		response.Remaining = append(response.Remaining, kafka.TopicPartition{Topic: p.Topic, Partition: p.Partition})
	}
	return response
}
