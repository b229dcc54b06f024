package kafkawire

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file encodes and decodes the requests that the controller sends to brokers: LeaderAndIsr,
// UpdateMetadata and StopReplica.

// sizeHint estimates the encoded size of the requests that can reach megabytes, where growing a
// buffer would take longer than filling it.
func sizeHint(r request.Request) int {
	const partitionSize = 56 // with three replicas
	switch r := r.(type) {
	case request.LeaderAndIsr:
		return partitionSize * len(r.Partitions)
	case request.UpdateMetadata:
		return partitionSize * len(r.Partitions)
	}
	return 0
}

func encodeLeaderAndIsr(r request.LeaderAndIsr) *kmsg.LeaderAndISRRequest {
	msg := &kmsg.LeaderAndISRRequest{
		ControllerID:    int32(r.ControllerID),
		ControllerEpoch: r.ControllerEpoch,
		BrokerEpoch:     r.BrokerEpoch,
	}
	for _, b := range r.LiveLeaders {
		leader := kmsg.LeaderAndISRRequestLiveLeader{BrokerID: int32(b.ID)}
		if len(b.Endpoints) > 0 {
			leader.Host, leader.Port = b.Endpoints[0].Host, b.Endpoints[0].Port
		}
		msg.LiveLeaders = append(msg.LiveLeaders, leader)
	}
	topics, sizes := topicIndex{}, map[string]int{}
	for _, p := range r.Partitions {
		sizes[p.Topic]++
	}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.TopicStates = append(msg.TopicStates, kmsg.LeaderAndISRRequestTopicState{
				Topic:           p.Topic,
				TopicID:         p.TopicID,
				PartitionStates: make([]kmsg.LeaderAndISRRequestTopicPartition, 0, sizes[p.Topic]),
			})
		}
		msg.TopicStates[i].PartitionStates = append(msg.TopicStates[i].PartitionStates,
			kmsg.LeaderAndISRRequestTopicPartition{
				Partition:        p.Partition,
				ControllerEpoch:  p.ControllerEpoch,
				Leader:           int32(p.Leader),
				LeaderEpoch:      p.LeaderEpoch,
				ISR:              encodeIDs(p.ISR),
				ZKVersion:        p.ZkVersion,
				Replicas:         encodeIDs(p.Assignment.Replicas),
				AddingReplicas:   encodeIDs(p.Assignment.Adding),
				RemovingReplicas: encodeIDs(p.Assignment.Removing),
				IsNew:            p.IsNew,
			})
	}
	return msg
}

func decodeLeaderAndIsr(msg *kmsg.LeaderAndISRRequest) request.LeaderAndIsr {
	r := request.LeaderAndIsr{Control: controlHeader(msg.ControllerID, msg.ControllerEpoch, msg.BrokerEpoch)}
	for _, b := range msg.LiveLeaders {
		r.LiveLeaders = append(r.LiveLeaders, kafka.Broker{
			ID:        kafka.BrokerID(b.BrokerID),
			Endpoints: []kafka.Endpoint{{Host: b.Host, Port: b.Port}},
		})
	}
	count := 0
	for _, t := range msg.TopicStates {
		count += len(t.PartitionStates)
	}
	r.Partitions = slices.Grow(r.Partitions, count)
	for _, t := range msg.TopicStates {
		for _, p := range t.PartitionStates {
			r.Partitions = append(r.Partitions, request.LeaderAndIsrPartition{
				TopicPartition:  kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				TopicID:         t.TopicID,
				ControllerEpoch: p.ControllerEpoch,
				LeaderAndIsr:    leaderAndIsr(p.Leader, p.LeaderEpoch, p.ISR, p.ZKVersion),
				Assignment: kafka.ReplicaAssignment{
					Replicas: decodeIDs(p.Replicas),
					Adding:   decodeIDs(p.AddingReplicas),
					Removing: decodeIDs(p.RemovingReplicas),
				},
				IsNew: p.IsNew,
			})
		}
	}
	return r
}

// encodeLeaderAndIsrResponse needs the request because version 5 identifies topics by ID only.
func encodeLeaderAndIsrResponse(
	r request.LeaderAndIsr, response request.ControlResponse,
) (*kmsg.LeaderAndISRResponse, error) {
	msg := &kmsg.LeaderAndISRResponse{ErrorCode: int16(response.Error)}
	ids := map[string]kafka.UUID{}
	for _, p := range r.Partitions {
		ids[p.Topic] = p.TopicID
	}
	topics := topicIndex{}
	for _, e := range response.Errors {
		id, requested := ids[e.Topic]
		if !requested {
			return nil, fmt.Errorf("LeaderAndIsr response has unexpected partition %s", e.TopicPartition)
		}
		i, isNew := topics.add(e.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.LeaderAndISRResponseTopic{TopicID: id})
		}
		msg.Topics[i].Partitions = append(msg.Topics[i].Partitions,
			kmsg.LeaderAndISRResponseTopicPartition{Partition: e.Partition, ErrorCode: int16(e.Error)})
	}
	return msg, nil
}

// decodeLeaderAndIsrResponse resolves topic IDs using the request. Topics that share an ID, such as
// the zero ID, are matched in request order.
func decodeLeaderAndIsrResponse(
	r request.LeaderAndIsr, msg *kmsg.LeaderAndISRResponse,
) (request.ControlResponse, error) {
	response := request.ControlResponse{RequestKind: r.Kind(), Error: kafka.Error(msg.ErrorCode)}
	response.Errors = slices.Grow(response.Errors, len(r.Partitions))
	names, known := map[kafka.UUID][]string{}, map[string]bool{}
	for _, p := range r.Partitions {
		if !known[p.Topic] {
			known[p.Topic] = true
			names[p.TopicID] = append(names[p.TopicID], p.Topic)
		}
	}
	for _, t := range msg.Topics {
		candidates := names[t.TopicID]
		if len(candidates) == 0 {
			return response, fmt.Errorf("LeaderAndIsr response has unexpected topic ID %s",
				kafka.UUID(t.TopicID))
		}
		names[t.TopicID] = candidates[1:]
		for _, p := range t.Partitions {
			response.Errors = append(response.Errors, partitionError(candidates[0], p.Partition, p.ErrorCode))
		}
	}
	return response, nil
}

func encodeUpdateMetadata(r request.UpdateMetadata) (*kmsg.UpdateMetadataRequest, error) {
	msg := &kmsg.UpdateMetadataRequest{
		ControllerID:    int32(r.ControllerID),
		ControllerEpoch: r.ControllerEpoch,
		BrokerEpoch:     r.BrokerEpoch,
	}
	for _, b := range r.LiveBrokers {
		live := kmsg.UpdateMetadataRequestLiveBroker{ID: int32(b.ID)}
		if b.Rack != "" {
			live.Rack = &b.Rack
		}
		for _, e := range b.Endpoints {
			protocol, known := protocolIDs[e.Protocol]
			if !known {
				return nil, fmt.Errorf("broker %d has unknown security protocol %q", b.ID, e.Protocol)
			}
			live.Endpoints = append(live.Endpoints, kmsg.UpdateMetadataRequestLiveBrokerEndpoint{
				Port:             e.Port,
				Host:             e.Host,
				ListenerName:     e.Listener,
				SecurityProtocol: protocol,
			})
		}
		msg.LiveBrokers = append(msg.LiveBrokers, live)
	}
	topics, sizes := topicIndex{}, map[string]int{}
	for _, p := range r.Partitions {
		sizes[p.Topic]++
	}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.TopicStates = append(msg.TopicStates, kmsg.UpdateMetadataRequestTopicState{
				Topic:           p.Topic,
				TopicID:         p.TopicID,
				PartitionStates: make([]kmsg.UpdateMetadataRequestTopicPartition, 0, sizes[p.Topic]),
			})
		}
		msg.TopicStates[i].PartitionStates = append(msg.TopicStates[i].PartitionStates,
			kmsg.UpdateMetadataRequestTopicPartition{
				Partition:       p.Partition,
				ControllerEpoch: p.ControllerEpoch,
				Leader:          int32(p.Leader),
				LeaderEpoch:     p.LeaderEpoch,
				ISR:             encodeIDs(p.ISR),
				ZKVersion:       p.ZkVersion,
				Replicas:        encodeIDs(p.Replicas),
				OfflineReplicas: encodeIDs(p.Offline),
			})
	}
	return msg, nil
}

func decodeUpdateMetadata(msg *kmsg.UpdateMetadataRequest) (request.UpdateMetadata, error) {
	r := request.UpdateMetadata{Control: controlHeader(msg.ControllerID, msg.ControllerEpoch, msg.BrokerEpoch)}
	for _, live := range msg.LiveBrokers {
		b := kafka.Broker{ID: kafka.BrokerID(live.ID)}
		if live.Rack != nil {
			b.Rack = *live.Rack
		}
		for _, e := range live.Endpoints {
			protocol, known := protocolNames[e.SecurityProtocol]
			if !known {
				return r, fmt.Errorf(
					"UpdateMetadata: broker %d has unknown security protocol %d",
					live.ID, e.SecurityProtocol)
			}
			b.Endpoints = append(b.Endpoints,
				kafka.Endpoint{Listener: e.ListenerName, Protocol: protocol, Host: e.Host, Port: e.Port})
		}
		r.LiveBrokers = append(r.LiveBrokers, b)
	}
	count := 0
	for _, t := range msg.TopicStates {
		count += len(t.PartitionStates)
	}
	r.Partitions = slices.Grow(r.Partitions, count)
	for _, t := range msg.TopicStates {
		for _, p := range t.PartitionStates {
			r.Partitions = append(r.Partitions, request.UpdateMetadataPartition{
				TopicPartition:  kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				TopicID:         t.TopicID,
				ControllerEpoch: p.ControllerEpoch,
				LeaderAndIsr:    leaderAndIsr(p.Leader, p.LeaderEpoch, p.ISR, p.ZKVersion),
				Replicas:        decodeIDs(p.Replicas),
				Offline:         decodeIDs(p.OfflineReplicas),
			})
		}
	}
	return r, nil
}

func encodeStopReplica(r request.StopReplica) *kmsg.StopReplicaRequest {
	msg := &kmsg.StopReplicaRequest{
		ControllerID:    int32(r.ControllerID),
		ControllerEpoch: r.ControllerEpoch,
		BrokerEpoch:     r.BrokerEpoch,
	}
	topics := topicIndex{}
	for _, p := range r.Partitions {
		i, isNew := topics.add(p.Topic)
		if isNew {
			msg.Topics = append(msg.Topics, kmsg.StopReplicaRequestTopic{Topic: p.Topic})
		}
		msg.Topics[i].PartitionStates = append(msg.Topics[i].PartitionStates,
			kmsg.StopReplicaRequestTopicPartitionState{
				Partition:   p.Partition,
				LeaderEpoch: p.LeaderEpoch,
				Delete:      p.Delete,
			})
	}
	return msg
}

func decodeStopReplica(msg *kmsg.StopReplicaRequest) request.StopReplica {
	r := request.StopReplica{Control: controlHeader(msg.ControllerID, msg.ControllerEpoch, msg.BrokerEpoch)}
	for _, t := range msg.Topics {
		for _, p := range t.PartitionStates {
			r.Partitions = append(r.Partitions, request.StopReplicaPartition{
				TopicPartition: kafka.TopicPartition{Topic: t.Topic, Partition: p.Partition},
				LeaderEpoch:    p.LeaderEpoch,
				Delete:         p.Delete,
			})
		}
	}
	return r
}

func encodeStopReplicaResponse(response request.ControlResponse) *kmsg.StopReplicaResponse {
	msg := &kmsg.StopReplicaResponse{ErrorCode: int16(response.Error)}
	for _, e := range response.Errors {
		msg.Partitions = append(msg.Partitions, kmsg.StopReplicaResponsePartition{
			Topic:     e.Topic,
			Partition: e.Partition,
			ErrorCode: int16(e.Error),
		})
	}
	return msg
}

func decodeStopReplicaResponse(msg *kmsg.StopReplicaResponse) request.ControlResponse {
	response := request.ControlResponse{RequestKind: request.StopReplica{}.Kind(), Error: kafka.Error(msg.ErrorCode)}
	for _, p := range msg.Partitions {
		response.Errors = append(response.Errors, partitionError(p.Topic, p.Partition, p.ErrorCode))
	}
	return response
}
