package kafkawire

import (
	"cmp"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes CreateTopics, DeleteTopics and CreatePartitions.

// adminTimeoutMS is the timeout of an admin request that sets none (request.timeout.ms).
const adminTimeoutMS = 30_000

func encodeTimeout(ms int64) int32 { return int32(cmp.Or(ms, adminTimeoutMS)) }

// decodeTimeout avoids zero, which means "do not wait" on the wire but selects a default in a
// request.
func decodeTimeout(ms int32) int64 { return int64(max(1, ms)) }

func encodeCreateTopics(r request.CreateTopics) *kmsg.CreateTopicsRequest {
	msg := &kmsg.CreateTopicsRequest{TimeoutMillis: encodeTimeout(r.TimeoutMS), ValidateOnly: r.ValidateOnly}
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

func decodeCreateTopics(msg *kmsg.CreateTopicsRequest) request.CreateTopics {
	r := request.CreateTopics{ValidateOnly: msg.ValidateOnly, TimeoutMS: decodeTimeout(msg.TimeoutMillis)}
	for _, t := range msg.Topics {
		topic := request.NewTopic{Name: t.Topic, NumPartitions: t.NumPartitions, ReplicationFactor: t.ReplicationFactor}
		if n := len(t.ReplicaAssignment); n > 0 {
			topic.Assignment = make([][]kafka.BrokerID, n)
		}
		for _, a := range t.ReplicaAssignment {
			// An invalid or repeated partition leaves a gap, which the broker rejects.
			if a.Partition >= 0 && int(a.Partition) < len(topic.Assignment) {
				topic.Assignment[a.Partition] = decodeIDs(a.Replicas)
			}
		}
		for _, e := range t.Configs {
			topic.Config = append(topic.Config, request.ConfigEntry{Key: e.Name, Value: stringValue(e.Value)})
		}
		r.Topics = append(r.Topics, topic)
	}
	return r
}

func encodeDeleteTopics(r request.DeleteTopics) *kmsg.DeleteTopicsRequest {
	msg := &kmsg.DeleteTopicsRequest{TimeoutMillis: encodeTimeout(r.TimeoutMS)}
	for _, name := range r.Topics {
		msg.Topics = append(msg.Topics, kmsg.DeleteTopicsRequestTopic{Topic: &name})
	}
	for _, id := range r.IDs {
		msg.Topics = append(msg.Topics, kmsg.DeleteTopicsRequestTopic{TopicID: id})
	}
	return msg
}

func decodeDeleteTopics(msg *kmsg.DeleteTopicsRequest) request.DeleteTopics {
	r := request.DeleteTopics{Topics: msg.TopicNames, TimeoutMS: decodeTimeout(msg.TimeoutMillis)}
	for _, t := range msg.Topics { // replaces TopicNames in version 6
		if t.Topic != nil {
			r.Topics = append(r.Topics, *t.Topic)
		} else {
			r.IDs = append(r.IDs, t.TopicID)
		}
	}
	return r
}

func encodeCreatePartitions(r request.CreatePartitions) *kmsg.CreatePartitionsRequest {
	msg := &kmsg.CreatePartitionsRequest{TimeoutMillis: encodeTimeout(r.TimeoutMS), ValidateOnly: r.ValidateOnly}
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

func decodeCreatePartitions(msg *kmsg.CreatePartitionsRequest) request.CreatePartitions {
	r := request.CreatePartitions{ValidateOnly: msg.ValidateOnly, TimeoutMS: decodeTimeout(msg.TimeoutMillis)}
	for _, t := range msg.Topics {
		topic := request.NewPartitions{Name: t.Topic, Count: t.Count}
		for _, a := range t.Assignment {
			topic.Assignment = append(topic.Assignment, decodeIDs(a.Replicas))
		}
		r.Topics = append(r.Topics, topic)
	}
	return r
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

func topicResult(name *string, code int16, text *string) request.TopicResult {
	return request.TopicResult{Name: stringValue(name), Error: kafka.Error(code), Message: stringValue(text)}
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
		if t.Created != nil {
			topic.TopicID = t.ID
			topic.NumPartitions, topic.ReplicationFactor = t.Created.NumPartitions, t.Created.ReplicationFactor
			for _, config := range t.Created.Configs {
				c := encodeConfig(config)
				topic.Configs = append(topic.Configs, kmsg.CreateTopicsResponseTopicConfig{
					Name: c.Name, Value: c.Value, Source: int8(c.Source), IsSensitive: c.IsSensitive})
			}
		}
		msg.Topics = append(msg.Topics, topic)
	}
	return msg
}

// decodeCreateTopicsResponse keeps only the outcomes, which is all that our tools report.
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
			TopicID:      t.ID,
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
