package kafkawire

import (
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes CreateTopics, DeleteTopics and CreatePartitions.

// adminTimeoutMS is the timeout sent in admin requests, the default of default.api.timeout.ms.
const adminTimeoutMS = 60_000

func encodeCreateTopics(r request.CreateTopics) *kmsg.CreateTopicsRequest {
	msg := &kmsg.CreateTopicsRequest{TimeoutMillis: adminTimeoutMS}
	for _, t := range r.Topics {
		topic := kmsg.CreateTopicsRequestTopic{
			Topic:             t.Name,
			NumPartitions:     t.NumPartitions,
			ReplicationFactor: t.ReplicationFactor,
		}
		for i, replicas := range t.Assignment {
			topic.ReplicaAssignment = append(topic.ReplicaAssignment,
				kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(i), Replicas: encodeIDs(replicas)})
		}
		for _, e := range t.Config {
			topic.Configs = append(topic.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: e.Key, Value: &e.Value})
		}
		msg.Topics = append(msg.Topics, topic)
	}
	return msg
}

func decodeCreateTopics(msg *kmsg.CreateTopicsRequest) (request.CreateTopics, error) {
	var r request.CreateTopics
	if msg.ValidateOnly {
		return r, errors.New("CreateTopics with validateOnly is not supported")
	}
	for _, t := range msg.Topics {
		topic := request.NewTopic{Name: t.Topic, NumPartitions: t.NumPartitions, ReplicationFactor: t.ReplicationFactor}
		if n := len(t.ReplicaAssignment); n > 0 {
			topic.Assignment = make([][]kafka.BrokerID, n)
		}
		for _, a := range t.ReplicaAssignment {
			if a.Partition < 0 || int(a.Partition) >= len(topic.Assignment) || topic.Assignment[a.Partition] != nil {
				return r, fmt.Errorf("CreateTopics: invalid or duplicate partition %d of topic %s "+
					"(want 0 to %d)", a.Partition, t.Topic, len(topic.Assignment)-1)
			}
			topic.Assignment[a.Partition] = append([]kafka.BrokerID{}, decodeIDs(a.Replicas)...)
		}
		for _, e := range t.Configs {
			entry := request.ConfigEntry{Key: e.Name}
			if e.Value != nil {
				entry.Value = *e.Value
			}
			topic.Config = append(topic.Config, entry)
		}
		r.Topics = append(r.Topics, topic)
	}
	return r, nil
}

func encodeDeleteTopics(r request.DeleteTopics) *kmsg.DeleteTopicsRequest {
	return &kmsg.DeleteTopicsRequest{TopicNames: r.Topics, TimeoutMillis: adminTimeoutMS}
}

func encodeCreatePartitions(r request.CreatePartitions) *kmsg.CreatePartitionsRequest {
	msg := &kmsg.CreatePartitionsRequest{TimeoutMillis: adminTimeoutMS}
	for _, t := range r.Topics {
		topic := kmsg.CreatePartitionsRequestTopic{Topic: t.Name, Count: t.Count}
		for _, replicas := range t.Assignment {
			topic.Assignment = append(topic.Assignment,
				kmsg.CreatePartitionsRequestTopicAssignment{Replicas: encodeIDs(replicas)})
		}
		msg.Topics = append(msg.Topics, topic)
	}
	return msg
}

func decodeCreatePartitions(msg *kmsg.CreatePartitionsRequest) (request.CreatePartitions, error) {
	var r request.CreatePartitions
	if msg.ValidateOnly {
		return r, errors.New("CreatePartitions with validateOnly is not supported")
	}
	for _, t := range msg.Topics {
		topic := request.NewPartitions{Name: t.Topic, Count: t.Count}
		for _, a := range t.Assignment {
			topic.Assignment = append(topic.Assignment, decodeIDs(a.Replicas))
		}
		r.Topics = append(r.Topics, topic)
	}
	return r, nil
}

// topicResults returns the per-topic results. The wire format has no top-level error, so such an
// error is repeated for each topic.
func topicResults(names []string, response request.TopicResponse) []request.TopicResult {
	if response.Error == kafka.NONE {
		return response.Topics
	}
	var out []request.TopicResult
	for _, name := range names {
		out = append(out, request.TopicResult{Name: name, Error: response.Error})
	}
	return out
}

// nullableString encodes the empty string as null.
func nullableString(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

func topicResult(name *string, code int16, text *string) request.TopicResult {
	r := request.TopicResult{Error: kafka.Error(code)}
	if name != nil {
		r.Name = *name
	}
	if text != nil {
		r.Message = *text
	}
	return r
}

func encodeCreateTopicsResponse(r request.CreateTopics, response request.TopicResponse) *kmsg.CreateTopicsResponse {
	msg := &kmsg.CreateTopicsResponse{}
	var names []string
	for _, t := range r.Topics {
		names = append(names, t.Name)
	}
	for _, t := range topicResults(names, response) {
		topic := kmsg.NewCreateTopicsResponseTopic()
		topic.Topic, topic.ErrorCode, topic.ErrorMessage = t.Name, int16(t.Error), nullableString(t.Message)
		msg.Topics = append(msg.Topics, topic)
	}
	return msg
}

func decodeCreateTopicsResponse(msg *kmsg.CreateTopicsResponse) request.TopicResponse {
	response := request.TopicResponse{RequestKind: request.CreateTopics{}.Kind()}
	for _, t := range msg.Topics {
		response.Topics = append(response.Topics, topicResult(&t.Topic, t.ErrorCode, t.ErrorMessage))
	}
	return response
}

func encodeDeleteTopicsResponse(r request.DeleteTopics, response request.TopicResponse) *kmsg.DeleteTopicsResponse {
	msg := &kmsg.DeleteTopicsResponse{}
	for _, t := range topicResults(r.Topics, response) {
		msg.Topics = append(msg.Topics, kmsg.DeleteTopicsResponseTopic{
			Topic:        &t.Name,
			ErrorCode:    int16(t.Error),
			ErrorMessage: nullableString(t.Message),
		})
	}
	return msg
}

func decodeDeleteTopicsResponse(msg *kmsg.DeleteTopicsResponse) request.TopicResponse {
	response := request.TopicResponse{RequestKind: request.DeleteTopics{}.Kind()}
	for _, t := range msg.Topics {
		response.Topics = append(response.Topics, topicResult(t.Topic, t.ErrorCode, t.ErrorMessage))
	}
	return response
}

func encodeCreatePartitionsResponse(
	r request.CreatePartitions, response request.TopicResponse,
) *kmsg.CreatePartitionsResponse {
	msg := &kmsg.CreatePartitionsResponse{}
	var names []string
	for _, t := range r.Topics {
		names = append(names, t.Name)
	}
	for _, t := range topicResults(names, response) {
		msg.Topics = append(msg.Topics, kmsg.CreatePartitionsResponseTopic{
			Topic:        t.Name,
			ErrorCode:    int16(t.Error),
			ErrorMessage: nullableString(t.Message),
		})
	}
	return msg
}

func decodeCreatePartitionsResponse(msg *kmsg.CreatePartitionsResponse) request.TopicResponse {
	response := request.TopicResponse{RequestKind: request.CreatePartitions{}.Kind()}
	for _, t := range msg.Topics {
		response.Topics = append(response.Topics, topicResult(&t.Topic, t.ErrorCode, t.ErrorMessage))
	}
	return response
}
