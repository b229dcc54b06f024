package kafkawire

// This file responds to producers and consumers, which cannot work because our brokers store no
// records. Leaving their APIs out would make most clients retry silently, so the server accepts the
// requests and fails them with an error that clients do not retry.

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
)

// Refusal describes a request that failed because our brokers lack a feature.
type Refusal struct {
	Reason RefusalReason
	API    string // such as "Produce"
}

// RefusalReason says what a refused client wanted.
type RefusalReason string

// The reasons for a Refusal.
const (
	RefusedProducer    RefusalReason = "producer"
	RefusedConsumer    RefusalReason = "consumer"
	RefusedCoordinator RefusalReason = "coordinator" // of a consumer group or a transaction
	RefusedAPI         RefusalReason = "api"         // an API or version that is not advertised
)

const (
	refusalCode    = int16(kafka.POLICY_VIOLATION)
	refusalMessage = "Controllerscope brokers store no records, so producers and consumers cannot use them."
)

func (s *Server) refuse(reason RefusalReason, key int16) {
	if s.Refused != nil {
		s.Refused(Refusal{reason, kmsg.NameForKey(key)})
	}
}

// dataPlaneResponse responds to a producer or consumer. It returns nil for any other request.
func (s *Server) dataPlaneResponse(msg kmsg.Request) (kmsg.Response, error) {
	switch msg := msg.(type) {
	case *kmsg.ProduceRequest:
		if _, err := decodeProduce(msg); err != nil {
			s.refuse(RefusedProducer, msg.Key())
			return refuseProduce(msg)
		}
	case *kmsg.FetchRequest:
		if isFollower := msg.ReplicaID >= 0 && msg.Version == maxVersion(msg.Key()); !isFollower {
			s.refuse(RefusedConsumer, msg.Key())
			return refuseFetch(msg), nil
		}
	case *kmsg.InitProducerIDRequest:
		// librdkafka retries most errors here, so let an idempotent producer go on to Produce.
		return &kmsg.InitProducerIDResponse{}, nil
	case *kmsg.FindCoordinatorRequest:
		s.refuse(RefusedCoordinator, msg.Key())
		return &kmsg.FindCoordinatorResponse{
			ErrorCode: refusalCode, ErrorMessage: new(refusalMessage), NodeID: -1, Port: -1}, nil
	case *kmsg.ListGroupsRequest:
		return &kmsg.ListGroupsResponse{}, nil
	}
	return nil, nil
}

func refuseProduce(msg *kmsg.ProduceRequest) (kmsg.Response, error) {
	if msg.Acks == 0 {
		// The producer expects no response, so Kafka reports an error by disconnecting.
		return nil, kafka.POLICY_VIOLATION
	}
	response := &kmsg.ProduceResponse{}
	result := kmsg.NewProduceResponseTopicPartition()
	result.ErrorCode, result.ErrorMessage, result.BaseOffset = refusalCode, new(refusalMessage), -1
	for _, t := range msg.Topics {
		topic := kmsg.ProduceResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			result.Partition = p.Partition
			topic.Partitions = append(topic.Partitions, result)
		}
		response.Topics = append(response.Topics, topic)
	}
	return response, nil
}

func refuseFetch(msg *kmsg.FetchRequest) *kmsg.FetchResponse {
	response := &kmsg.FetchResponse{}
	result := kmsg.NewFetchResponseTopicPartition()
	result.ErrorCode, result.HighWatermark = refusalCode, -1
	result.RecordBatches = []byte{} // librdkafka cannot parse null.
	for _, t := range msg.Topics {
		topic := kmsg.FetchResponseTopic{Topic: t.Topic}
		for _, p := range t.Partitions {
			result.Partition = p.Partition
			topic.Partitions = append(topic.Partitions, result)
		}
		response.Topics = append(response.Topics, topic)
	}
	return response
}
