package kafkawire

// This file dispatches each Kafka request and response to its encoder or decoder.

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// EncodeRequest converts r to a wire message and sets its version. It supports the requests that our
// brokers and tools send.
func EncodeRequest(r request.Request) (msg kmsg.Request, err error) {
	switch r := r.(type) {
	case request.LeaderAndIsr:
		msg = encodeLeaderAndIsr(r)
	case request.UpdateMetadata:
		msg, err = encodeUpdateMetadata(r)
	case request.StopReplica:
		msg = encodeStopReplica(r)
	case request.AlterIsr:
		msg = encodeAlterIsr(r)
	case request.ControlledShutdown:
		msg = &kmsg.ControlledShutdownRequest{BrokerID: int32(r.BrokerID), BrokerEpoch: r.BrokerEpoch}
	case request.Fetch:
		msg = encodeFetch(r)
	case request.CreateTopics:
		msg = encodeCreateTopics(r)
	case request.DeleteTopics:
		msg = encodeDeleteTopics(r)
	case request.CreatePartitions:
		msg = encodeCreatePartitions(r)
	case request.ElectLeaders:
		msg = encodeElectLeaders(r)
	case request.AlterPartitionReassignments:
		msg = encodeReassign(r)
	case request.ListPartitionReassignments:
		msg = encodeListReassignments(r)
	case request.IncrementalAlterConfigs:
		msg = encodeAlterConfigs(r)
	case request.AlterClientQuotas:
		msg = encodeQuotas(r)
	case request.Metadata:
		msg = encodeMetadata(r)
	case request.DescribeConfigs:
		msg = encodeDescribeConfigs(r)
	case request.DescribeClientQuotas:
		msg = encodeDescribeQuotas(r)
	case request.Produce:
		msg = encodeProduce(r)
	default:
		return nil, fmt.Errorf("cannot encode request type %s", r.Kind())
	}
	if err != nil {
		return nil, err
	}
	msg.SetVersion(maxVersion(msg.Key()))
	return msg, nil
}

// DecodeRequest converts a wire message to a request. It fails for unsupported APIs and features.
func DecodeRequest(msg kmsg.Request) (request.Request, error) {
	switch k := msg.(type) {
	case *kmsg.LeaderAndISRRequest:
		return decodeLeaderAndIsr(k), nil
	case *kmsg.UpdateMetadataRequest:
		return decodeUpdateMetadata(k)
	case *kmsg.StopReplicaRequest:
		return decodeStopReplica(k), nil
	case *kmsg.AlterPartitionRequest:
		return decodeAlterIsr(k), nil
	case *kmsg.ControlledShutdownRequest:
		return request.ControlledShutdown{BrokerID: kafka.BrokerID(k.BrokerID), BrokerEpoch: k.BrokerEpoch}, nil
	case *kmsg.FetchRequest:
		return decodeFetch(k), nil
	case *kmsg.CreateTopicsRequest:
		return decodeCreateTopics(k), nil
	case *kmsg.DeleteTopicsRequest:
		return decodeDeleteTopics(k), nil
	case *kmsg.CreatePartitionsRequest:
		return decodeCreatePartitions(k), nil
	case *kmsg.ElectLeadersRequest:
		return decodeElectLeaders(k), nil
	case *kmsg.AlterPartitionAssignmentsRequest:
		return decodeReassign(k), nil
	case *kmsg.ListPartitionReassignmentsRequest:
		return decodeListReassignments(k), nil
	case *kmsg.IncrementalAlterConfigsRequest:
		return decodeAlterConfigs(k)
	case *kmsg.AlterClientQuotasRequest:
		return decodeQuotas(k), nil
	case *kmsg.MetadataRequest:
		return decodeMetadata(k), nil
	case *kmsg.DescribeConfigsRequest:
		return decodeDescribeConfigs(k), nil
	case *kmsg.DescribeClientQuotasRequest:
		return decodeDescribeQuotas(k), nil
	case *kmsg.ListOffsetsRequest:
		return decodeListOffsets(k), nil
	case *kmsg.DescribeLogDirsRequest:
		return decodeDescribeLogDirs(k), nil
	case *kmsg.DescribeUserSCRAMCredentialsRequest:
		return decodeDescribeCredentials(k), nil
	case *kmsg.AlterUserSCRAMCredentialsRequest:
		return decodeAlterCredentials(k), nil
	case *kmsg.AlterConfigsRequest:
		return decodeReplaceConfigs(k), nil
	case *kmsg.DescribeClusterRequest:
		return request.DescribeCluster{}, nil
	case *kmsg.ProduceRequest:
		return decodeProduce(k)
	}
	return nil, fmt.Errorf("%s is not supported", kmsg.NameForKey(msg.Key()))
}

// EncodeResponse converts the response to r to a wire message and sets its version.
func EncodeResponse(r request.Request, response request.Response) (msg kmsg.Response, err error) {
	if response.Kind() != r.Kind() {
		return nil, fmt.Errorf("response type %s does not match request type %s", response.Kind(), r.Kind())
	}
	switch a := response.(type) {
	case request.ControlResponse:
		msg, err = encodeControlResponse(r, a)
	case request.AlterIsrResponse:
		msg = encodeAlterIsrResponse(a)
	case request.ControlledShutdownResponse:
		msg = encodeControlledShutdownResponse(a)
	case request.FetchResponse:
		msg = encodeFetchResponse(a)
	case request.TopicResponse:
		msg = encodeTopicResponse(r, a)
	case request.ListPartitionReassignmentsResponse:
		msg = encodeListReassignmentsResponse(a)
	case request.PartitionResponse:
		msg = encodePartitionResponse(r, a)
	case request.EntityResponse:
		msg = encodeEntityResponse(r, a)
	case request.MetadataResponse:
		msg = encodeMetadataResponse(a)
	case request.DescribeConfigsResponse:
		msg = encodeDescribeConfigsResponse(a)
	case request.DescribeClientQuotasResponse:
		msg = encodeDescribeQuotasResponse(a)
	case request.ListOffsetsResponse:
		msg = encodeListOffsetsResponse(a)
	case request.DescribeLogDirsResponse:
		msg = encodeDescribeLogDirsResponse(a)
	case request.DescribeCredentialsResponse:
		msg = encodeDescribeCredentialsResponse(a)
	case request.DescribeClusterResponse:
		msg = encodeDescribeClusterResponse(a)
	}
	if err == nil && msg == nil {
		err = fmt.Errorf("cannot encode %s response", r.Kind())
	}
	if err != nil {
		return nil, err
	}
	msg.SetVersion(maxVersion(msg.Key()))
	return msg, nil
}

func encodeControlResponse(r request.Request, response request.ControlResponse) (kmsg.Response, error) {
	switch r := r.(type) {
	case request.LeaderAndIsr:
		return encodeLeaderAndIsrResponse(r, response)
	case request.UpdateMetadata:
		return &kmsg.UpdateMetadataResponse{ErrorCode: int16(response.Error)}, nil
	case request.StopReplica:
		return encodeStopReplicaResponse(response), nil
	}
	return nil, nil
}

func encodeTopicResponse(r request.Request, response request.TopicResponse) kmsg.Response {
	switch r := r.(type) {
	case request.CreateTopics:
		return encodeCreateTopicsResponse(r, response)
	case request.DeleteTopics:
		return encodeDeleteTopicsResponse(r, response)
	case request.CreatePartitions:
		return encodeCreatePartitionsResponse(r, response)
	}
	return nil
}

func encodePartitionResponse(r request.Request, response request.PartitionResponse) kmsg.Response {
	switch r.(type) {
	case request.ElectLeaders:
		return encodeElectLeadersResponse(response)
	case request.AlterPartitionReassignments:
		return encodeReassignResponse(response)
	case request.Produce:
		return encodeProduceResponse(response)
	}
	return nil
}

func encodeEntityResponse(r request.Request, response request.EntityResponse) kmsg.Response {
	switch r := r.(type) {
	case request.IncrementalAlterConfigs:
		return encodeAlterConfigsResponse(r, response)
	case request.AlterClientQuotas:
		return encodeQuotasResponse(r, response)
	case request.ReplaceConfigs:
		return encodeReplaceConfigsResponse(r, response)
	case request.AlterCredentials:
		return encodeAlterCredentialsResponse(response)
	}
	return nil
}

// DecodeResponse converts a wire message to the response to r.
func DecodeResponse(r request.Request, msg kmsg.Response) (request.Response, error) {
	switch k := msg.(type) {
	case *kmsg.LeaderAndISRResponse:
		if requested, ok := r.(request.LeaderAndIsr); ok {
			return decodeLeaderAndIsrResponse(requested, k)
		}
	case *kmsg.UpdateMetadataResponse:
		return request.ControlResponse{RequestKind: request.UpdateMetadata{}.Kind(),
			Error: kafka.Error(k.ErrorCode)}, nil
	case *kmsg.StopReplicaResponse:
		return decodeStopReplicaResponse(k), nil
	case *kmsg.AlterPartitionResponse:
		return decodeAlterIsrResponse(k), nil
	case *kmsg.ControlledShutdownResponse:
		return decodeControlledShutdownResponse(k), nil
	case *kmsg.FetchResponse:
		return decodeFetchResponse(k)
	case *kmsg.CreateTopicsResponse:
		return decodeCreateTopicsResponse(k), nil
	case *kmsg.DeleteTopicsResponse:
		return decodeDeleteTopicsResponse(k), nil
	case *kmsg.CreatePartitionsResponse:
		return decodeCreatePartitionsResponse(k), nil
	case *kmsg.ElectLeadersResponse:
		return decodeElectLeadersResponse(k), nil
	case *kmsg.AlterPartitionAssignmentsResponse:
		return decodeReassignResponse(k), nil
	case *kmsg.ListPartitionReassignmentsResponse:
		return decodeListReassignmentsResponse(k), nil
	case *kmsg.IncrementalAlterConfigsResponse:
		return decodeAlterConfigsResponse(k), nil
	case *kmsg.AlterClientQuotasResponse:
		return decodeQuotasResponse(k), nil
	case *kmsg.MetadataResponse:
		return decodeMetadataResponse(k), nil
	case *kmsg.DescribeConfigsResponse:
		return decodeDescribeConfigsResponse(k), nil
	case *kmsg.DescribeClientQuotasResponse:
		return decodeDescribeQuotasResponse(k), nil
	case *kmsg.ProduceResponse:
		return decodeProduceResponse(k), nil
	}
	return nil, fmt.Errorf("response type %s does not match request type %s", kmsg.NameForKey(msg.Key()), r.Kind())
}

// topicIndex numbers topics in order of first appearance. Encoders use it to group a flat partition
// list by topic.
type topicIndex map[string]int

// add returns the index of topic and whether it is new.
func (t topicIndex) add(topic string) (index int, isNew bool) {
	index, known := t[topic]
	if !known {
		index = len(t)
		t[topic] = index
	}
	return index, !known
}

func controlHeader(id, controllerEpoch int32, brokerEpoch int64) request.Control {
	return request.Control{ControllerID: kafka.BrokerID(id), ControllerEpoch: controllerEpoch, BrokerEpoch: brokerEpoch}
}

func leaderAndIsr(leader, epoch int32, isr []int32, zkVersion int32) kafka.LeaderAndIsr {
	return kafka.LeaderAndIsr{
		Leader:      kafka.BrokerID(leader),
		LeaderEpoch: epoch,
		ISR:         decodeIDs(isr),
		ZkVersion:   zkVersion,
	}
}

func partitionError(topic string, partition int32, code int16) request.PartitionError {
	return request.PartitionError{
		TopicPartition: kafka.TopicPartition{Topic: topic, Partition: partition},
		Error:          kafka.Error(code),
	}
}

func encodeIDs(ids []kafka.BrokerID) []int32 { return convertIDs[int32](ids) }
func decodeIDs(ids []int32) []kafka.BrokerID { return convertIDs[kafka.BrokerID](ids) }

// convertIDs returns nil for an empty list.
func convertIDs[To, From ~int32](ids []From) []To {
	if len(ids) == 0 {
		return nil
	}
	out := make([]To, len(ids))
	for i, id := range ids {
		out[i] = To(id)
	}
	return out
}

// These tables mirror Kafka's SecurityProtocol enum.
var (
	protocolIDs   = map[string]int16{"PLAINTEXT": 0, "SSL": 1, "SASL_PLAINTEXT": 2, "SASL_SSL": 3}
	protocolNames = map[int16]string{0: "PLAINTEXT", 1: "SSL", 2: "SASL_PLAINTEXT", 3: "SASL_SSL"}
)

// nullableString encodes the empty string as null.
func nullableString(text string) *string {
	if text == "" {
		return nil
	}
	return &text
}

// stringValue is the inverse of nullableString.
func stringValue(text *string) string {
	if text == nil {
		return ""
	}
	return *text
}
