package kafkawire

// This file encodes and decodes Metadata and DescribeCluster.

import (
	"cmp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// withListener records which listener received r, if the response depends on that.
func withListener(r request.Request, listener string) request.Request {
	switch r := r.(type) {
	case request.Metadata:
		r.Listener = listener
		return r
	case request.DescribeCluster:
		r.Listener = listener
		return r
	}
	return r
}

func encodeMetadata(r request.Metadata) *kmsg.MetadataRequest {
	msg := &kmsg.MetadataRequest{AllowAutoTopicCreation: r.AutoCreate}
	if !r.AllTopics {
		msg.Topics = make([]kmsg.MetadataRequestTopic, len(r.Topics))
		for i := range r.Topics {
			msg.Topics[i].Topic = &r.Topics[i]
		}
	}
	return msg
}

func decodeMetadata(msg *kmsg.MetadataRequest) request.Metadata {
	r := request.Metadata{
		AllTopics:  msg.Topics == nil || msg.Version == 0 && len(msg.Topics) == 0, // Version 0 has no null.
		AutoCreate: msg.AllowAutoTopicCreation || msg.Version < 4,
	}
	for _, t := range msg.Topics {
		r.Topics = append(r.Topics, stringValue(t.Topic))
	}
	return r
}

func encodeMetadataResponse(response request.MetadataResponse) *kmsg.MetadataResponse {
	msg := kmsg.NewPtrMetadataResponse()
	msg.ClusterID, msg.ControllerID = &response.ClusterID, int32(response.Controller)
	for _, b := range response.Brokers {
		msg.Brokers = append(msg.Brokers, kmsg.MetadataResponseBroker{
			NodeID: int32(b.ID), Host: b.Endpoints[0].Host, Port: b.Endpoints[0].Port, Rack: nullableString(b.Rack)})
	}
	for _, t := range response.Topics {
		topic := kmsg.NewMetadataResponseTopic()
		topic.Topic, topic.TopicID, topic.ErrorCode = &t.Name, t.ID, int16(t.Error)
		topic.IsInternal = kafka.IsInternalTopic(t.Name)
		for _, p := range t.Partitions {
			topic.Partitions = append(topic.Partitions, kmsg.MetadataResponseTopicPartition{
				Partition:       p.Partition,
				ErrorCode:       int16(p.Error),
				Leader:          int32(p.Leader),
				LeaderEpoch:     p.LeaderEpoch,
				Replicas:        encodeIDs(p.Replicas),
				ISR:             encodeIDs(p.ISR),
				OfflineReplicas: encodeIDs(p.Offline),
			})
		}
		msg.Topics = append(msg.Topics, topic)
	}
	return msg
}

// decodeMetadataResponse sorts brokers and partitions, which real Kafka lists in hash order.
func decodeMetadataResponse(msg *kmsg.MetadataResponse) request.MetadataResponse {
	response := request.MetadataResponse{
		ClusterID: stringValue(msg.ClusterID), Controller: kafka.BrokerID(msg.ControllerID)}
	for _, b := range msg.Brokers {
		response.Brokers = append(response.Brokers, kafka.Broker{ID: kafka.BrokerID(b.NodeID),
			Endpoints: []kafka.Endpoint{{Host: b.Host, Port: b.Port}}, Rack: stringValue(b.Rack)})
	}
	slices.SortFunc(response.Brokers, func(a, b kafka.Broker) int { return cmp.Compare(a.ID, b.ID) })
	for _, t := range msg.Topics {
		topic := request.MetadataTopic{Name: stringValue(t.Topic), ID: t.TopicID, Error: kafka.Error(t.ErrorCode)}
		for _, p := range t.Partitions {
			topic.Partitions = append(topic.Partitions, request.MetadataPartition{
				Partition:   p.Partition,
				Error:       kafka.Error(p.ErrorCode),
				Leader:      kafka.BrokerID(p.Leader),
				LeaderEpoch: p.LeaderEpoch,
				Replicas:    decodeIDs(p.Replicas),
				ISR:         decodeIDs(p.ISR),
				Offline:     decodeIDs(p.OfflineReplicas),
			})
		}
		slices.SortFunc(topic.Partitions,
			func(a, b request.MetadataPartition) int { return cmp.Compare(a.Partition, b.Partition) })
		response.Topics = append(response.Topics, topic)
	}
	return response
}

func encodeDescribeClusterResponse(response request.DescribeClusterResponse) *kmsg.DescribeClusterResponse {
	msg := kmsg.NewPtrDescribeClusterResponse()
	msg.ClusterID, msg.ControllerID = response.ClusterID, int32(response.Controller)
	for _, b := range response.Brokers {
		msg.Brokers = append(msg.Brokers, kmsg.DescribeClusterResponseBroker{
			NodeID: int32(b.ID), Host: b.Endpoints[0].Host, Port: b.Endpoints[0].Port, Rack: nullableString(b.Rack)})
	}
	return msg
}
