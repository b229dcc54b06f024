package kafkawire

// These tests cover the encoding and decoding of Kafka requests and responses.

import (
	"bytes"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

var (
	topicA, topicB = kafka.UUID{0: 0xa, 15: 1}, kafka.UUID{0: 0xb, 15: 2}
	a0, a1, b0     = kafka.TopicPartition{Topic: "a"}, kafka.TopicPartition{Topic: "a", Partition: 1},
		kafka.TopicPartition{Topic: "b"}
	sampleHeader = request.Control{ControllerID: 1, ControllerEpoch: 7, BrokerEpoch: 0x7fffffff00000001}
)

func state(leader kafka.BrokerID, epoch, version int32, isr ...kafka.BrokerID) kafka.LeaderAndIsr {
	return kafka.LeaderAndIsr{Leader: leader, LeaderEpoch: epoch, ISR: isr, ZkVersion: version}
}

// exchange is a sample request and response.
type exchange struct {
	key      int16
	request  request.Request
	response request.Response
}

var exchanges = map[string]exchange{
	"LeaderAndIsr": {4, request.LeaderAndIsr{Control: sampleHeader,
		LiveLeaders: []kafka.Broker{{ID: 2, Endpoints: []kafka.Endpoint{{Host: "127.0.0.1", Port: 19092}}}},
		Partitions: []request.LeaderAndIsrPartition{
			{TopicPartition: a0, TopicID: topicA, ControllerEpoch: 6, LeaderAndIsr: state(2, 3, 4, 2, 1), IsNew: true,
				Assignment: kafka.ReplicaAssignment{
					Replicas: []kafka.BrokerID{2, 1, 3},
					Adding:   []kafka.BrokerID{3},
					Removing: []kafka.BrokerID{1},
				}},
			{TopicPartition: a1, TopicID: topicA, ControllerEpoch: 5, LeaderAndIsr: state(kafka.NoLeader, 9, 11, 1),
				Assignment: kafka.ReplicaAssignment{Replicas: []kafka.BrokerID{1}}},
			{TopicPartition: b0, TopicID: topicB, ControllerEpoch: 7, LeaderAndIsr: state(2, 0, 0, 2),
				Assignment: kafka.ReplicaAssignment{Replicas: []kafka.BrokerID{2}}}}},
		request.ControlResponse{RequestKind: "LeaderAndIsr", Error: kafka.NONE, Errors: []request.PartitionError{
			{TopicPartition: a0, Error: kafka.NONE}, {TopicPartition: a1, Error: kafka.STALE_CONTROLLER_EPOCH},
			{TopicPartition: b0, Error: kafka.INCONSISTENT_TOPIC_ID}}}},
	"UpdateMetadata": {6, request.UpdateMetadata{Control: sampleHeader,
		LiveBrokers: []kafka.Broker{{ID: 1, Rack: "r1", Endpoints: []kafka.Endpoint{
			{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: "127.0.0.1", Port: 9092},
			{Listener: "OUT", Protocol: "SASL_SSL", Host: "h", Port: 9093}}}, {ID: 2}},
		Partitions: []request.UpdateMetadataPartition{
			{
				TopicPartition:  a0,
				TopicID:         topicA,
				ControllerEpoch: 6,
				LeaderAndIsr:    state(2, 3, 4, 2, 1),
				Replicas:        []kafka.BrokerID{2, 1, 3},
				Offline:         []kafka.BrokerID{3},
			},
			{
				TopicPartition:  b0,
				TopicID:         topicB,
				ControllerEpoch: 7,
				LeaderAndIsr:    state(kafka.LeaderDuringDelete, 0, 0),
				Replicas:        []kafka.BrokerID{2},
			}}},
		request.ControlResponse{RequestKind: "UpdateMetadata", Error: kafka.STALE_BROKER_EPOCH}},
	"StopReplica": {5, request.StopReplica{Control: sampleHeader, Partitions: []request.StopReplicaPartition{
		{TopicPartition: a0, LeaderEpoch: kafka.EpochDuringDelete, Delete: true},
		{TopicPartition: a1, LeaderEpoch: 5}, {TopicPartition: b0, LeaderEpoch: kafka.NoEpoch}}},
		request.ControlResponse{RequestKind: "StopReplica", Error: kafka.NONE, Errors: []request.PartitionError{
			{TopicPartition: a0, Error: kafka.FENCED_LEADER_EPOCH},
			{TopicPartition: a1, Error: kafka.KAFKA_STORAGE_ERROR}}}},
	"AlterIsr": {56, request.AlterIsr{BrokerID: 2, BrokerEpoch: 0x44, Partitions: []request.AlterIsrPartition{
		{TopicPartition: a0, LeaderEpoch: 3, ISR: []kafka.BrokerID{2, 3}, ZkVersion: 4},
		{TopicPartition: b0, LeaderEpoch: 1, ISR: []kafka.BrokerID{2}, ZkVersion: 9}}},
		request.AlterIsrResponse{Error: kafka.NONE, Partitions: []request.AlterIsrResult{
			{TopicPartition: a0, LeaderAndIsr: state(2, 3, 5, 2, 3)},
			{TopicPartition: b0, Error: kafka.INVALID_UPDATE_VERSION}}}},
	"ControlledShutdown": {7, request.ControlledShutdown{BrokerID: 3, BrokerEpoch: 0x45},
		request.ControlledShutdownResponse{Error: kafka.STALE_BROKER_EPOCH, Remaining: []kafka.TopicPartition{a1, b0}}},
	"Fetch": {1, request.Fetch{ReplicaID: 3, Full: true, Partitions: []request.FetchPartition{
		{
			TopicPartition: a0,
			LeaderEpoch:    4,
			Offset:         1 << 40,
			LastEpoch:      3,
			HighWatermark:  1<<40 - 1,
		}, {TopicPartition: b0, LastEpoch: kafka.NoEpoch}}},
		request.FetchResponse{Error: kafka.NONE, Partitions: []request.FetchResult{
			{
				TopicPartition: a0,
				LeaderEpoch:    4,
				EndOffset:      1<<40 + 5,
				HighWatermark:  1 << 40,
				Epochs:         []request.EpochStart{{Epoch: 3, Offset: 12}, {Epoch: 4, Offset: 1 << 40}},
			},
			{TopicPartition: a1, LeaderEpoch: 2, Diverging: true, DivergingEpoch: 1, DivergingEnd: 0},
			{TopicPartition: b0, Error: kafka.FENCED_LEADER_EPOCH}}}},
	"Fetch, next of a session": {1, request.Fetch{ReplicaID: 3},
		request.FetchResponse{Error: kafka.UNKNOWN_SERVER_ERROR}},
	"CreateTopics": {19, request.CreateTopics{ValidateOnly: true, TimeoutMS: 5, Topics: []request.NewTopic{
		{
			Name:              "a",
			NumPartitions:     2,
			ReplicationFactor: 3,
			Config:            []request.ConfigEntry{{Key: "k", Value: "v"}, {Key: "e", Value: ""}},
		},
		{Name: "b", NumPartitions: -1, ReplicationFactor: -1, Assignment: [][]kafka.BrokerID{{1, 2}, {2, 1}}}}},
		request.TopicResponse{
			RequestKind: "CreateTopics",
			Topics: []request.TopicResult{
				{Name: "a"},
				{Name: "b", Error: kafka.TOPIC_ALREADY_EXISTS, Message: "Topic 'b' already exists."},
			},
		}},
	"DeleteTopics": {20, request.DeleteTopics{TimeoutMS: 5, IDs: []kafka.UUID{topicA}, Topics: []string{"a", "b"}},
		request.TopicResponse{
			RequestKind: "DeleteTopics",
			Topics: []request.TopicResult{
				{Name: "a"},
				{Name: "b", Error: kafka.UNKNOWN_TOPIC_OR_PARTITION, Message: "no"},
			},
		}},
	"ElectLeaders": {43, request.ElectLeaders{Unclean: true, Partitions: []kafka.TopicPartition{a0, a1, b0}},
		request.PartitionResponse{
			RequestKind: "ElectLeaders",
			Partitions: []request.PartitionResult{
				{TopicPartition: a0},
				{TopicPartition: b0, Error: kafka.ELECTION_NOT_NEEDED, Message: "no"},
			},
		}},
	"ElectLeaders, all": {43, request.ElectLeaders{}, request.PartitionResponse{RequestKind: "ElectLeaders",
		Error: kafka.NOT_CONTROLLER}},
	"AlterPartitionReassignments": {45, request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{
		{TopicPartition: a0, Replicas: []kafka.BrokerID{3, 2}}, {TopicPartition: a1},
		{TopicPartition: b0, Replicas: []kafka.BrokerID{}}}},
		request.PartitionResponse{RequestKind: "AlterPartitionReassignments", Partitions: []request.PartitionResult{
			{TopicPartition: a0}, {TopicPartition: a1, Error: kafka.NO_REASSIGNMENT_IN_PROGRESS},
			{TopicPartition: b0, Error: kafka.INVALID_REPLICA_ASSIGNMENT, Message: "empty"}}}},
	"ListPartitionReassignments": {46, request.ListPartitionReassignments{Partitions: []kafka.TopicPartition{a1, b0}},
		request.ListPartitionReassignmentsResponse{Partitions: []request.OngoingReassignment{{
			TopicPartition: a1,
			ReplicaAssignment: kafka.ReplicaAssignment{
				Replicas: []kafka.BrokerID{3, 1, 2}, Adding: []kafka.BrokerID{3}, Removing: []kafka.BrokerID{1, 2}},
		}}}},
	"ListPartitionReassignments, all": {46, request.ListPartitionReassignments{},
		request.ListPartitionReassignmentsResponse{Error: kafka.NOT_CONTROLLER}},
	"IncrementalAlterConfigs": {44, request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{
		{
			Type: "topics",
			Name: "a",
			Ops:  []request.ConfigOp{{Key: "retention.ms", Value: "1"}, {Key: "e"}, {Key: "x", Delete: true}},
		}, {Type: "brokers"}}},
		request.EntityResponse{
			RequestKind: "IncrementalAlterConfigs",
			Entities: []request.EntityResult{{Type: "topics", Name: "a"},
				{Type: "brokers", Error: kafka.INVALID_REQUEST, Message: "no"}},
		}},
	"AlterClientQuotas": {49, request.AlterClientQuotas{Entries: []request.AlterQuotas{
		{
			Entity: []request.QuotaEntity{{Type: "user", Name: "alice"}, {Type: "client-id", Default: true}},
			Ops:    []request.QuotaOp{{Key: "k", Value: 1.5}, {Key: "r", Remove: true}},
		}}},
		request.EntityResponse{
			RequestKind: "AlterClientQuotas",
			Entities: []request.EntityResult{{
				Type:    "quotas",
				Name:    "user=alice client-id=<default>",
				Error:   kafka.INVALID_REQUEST,
				Message: "no",
			}},
		}},
	"Metadata": {3, request.Metadata{Topics: []string{"a"}, AutoCreate: true}, request.MetadataResponse{
		ClusterID: "id", Controller: 1,
		Brokers: []kafka.Broker{{ID: 1, Rack: "r", Endpoints: []kafka.Endpoint{{Host: "h", Port: 9092}}}},
		Topics: []request.MetadataTopic{{Name: "a", ID: topicA, Partitions: []request.MetadataPartition{{
			Error: kafka.LEADER_NOT_AVAILABLE, Leader: kafka.NoLeader, LeaderEpoch: 4,
			Replicas: []kafka.BrokerID{1, 2, 3}, ISR: []kafka.BrokerID{2}, Offline: []kafka.BrokerID{2, 3}}}}}}},
	"Metadata, all topics": {3, request.Metadata{AllTopics: true}, request.MetadataResponse{}},
	"Metadata, no topics":  {3, request.Metadata{}, request.MetadataResponse{}},
	"DescribeConfigs": {32, request.DescribeConfigs{IncludeSynonyms: true,
		Resources: []request.ConfigResource{{Type: "topics", Name: "a", Keys: []string{"k"}}, {Type: "BROKER_LOGGER"}}},
		request.DescribeConfigsResponse{Resources: []request.DescribedResource{{
			EntityResult: request.EntityResult{Type: "topics", Name: "a"},
			Configs: []request.DescribedConfig{{
				ConfigValue: request.ConfigValue{Source: "DYNAMIC_TOPIC_CONFIG", Key: "k", Value: "1"},
				Synonyms:    []request.ConfigValue{{Source: "DEFAULT_CONFIG", Key: "log.k", Value: "2"}}}}}}}},
	"DescribeClientQuotas": {48, request.DescribeClientQuotas{Strict: true,
		Filter: []request.QuotaEntity{{Type: "user", Name: "alice"}, {Type: "client-id", Default: true}, {Type: "ip"}}},
		request.DescribeClientQuotasResponse{Entries: []request.DescribedQuotas{
			{Entity: []request.QuotaEntity{{Type: "user", Default: true}}, Values: map[string]float64{"k": 1.5}}}}},
	"Produce": {0, request.Produce{
		TopicPartition: a1, Batch: kafka.Batch{Records: 7}, Acks: kafka.AcksAll, TimeoutMS: 5,
	}, request.PartitionResponse{RequestKind: "Produce",
		Partitions: []request.PartitionResult{{TopicPartition: a1, Error: kafka.NOT_LEADER_OR_FOLLOWER}}}},
	"CreatePartitions": {37, request.CreatePartitions{TimeoutMS: 5, Topics: []request.NewPartitions{
		{Name: "a", Count: 3},
		{Name: "b", Count: 2, Assignment: [][]kafka.BrokerID{{2, 1}}},
	}},
		request.TopicResponse{
			RequestKind: "CreatePartitions",
			Topics: []request.TopicResult{{Name: "a"},
				{Name: "b", Error: kafka.INVALID_PARTITIONS, Message: "no"}},
		}},
}

// Every sample survives encoding and decoding and uses Kafka's API key.
func TestRoundTrip(t *testing.T) {
	for name, x := range exchanges {
		t.Run(name, func(t *testing.T) {
			msg, err := EncodeRequest(x.request)
			require.NoError(t, err)
			bytesOut := kmsg.NewRequestFormatter(kmsg.FormatterClientID("1")).AppendRequest(nil, msg, 42)
			frame, err := readFrame(bytes.NewReader(bytesOut))
			require.NoError(t, err)
			h, rest, err := parseHeader(frame)
			require.NoError(t, err)
			assert.Equal(t, header{x.key, maxVersion(x.key), 42, "1"}, h)
			read, err := parseBody(h, rest)
			require.NoError(t, err)
			r, err := DecodeRequest(read)
			require.NoError(t, err)
			assert.Equal(t, x.request, r)

			out, err := EncodeResponse(x.request, x.response)
			require.NoError(t, err)
			frame, err = readFrame(bytes.NewReader(appendResponse(nil, 42, out)))
			require.NoError(t, err)
			assert.Equal(t, []byte{0, 0, 0, 42}, frame[:4])
			in := read.ResponseKind()
			in.SetVersion(maxVersion(x.key))
			require.NoError(t, parseResponse(frame[4:], in))
			response, err := DecodeResponse(x.request, in)
			require.NoError(t, err)
			assert.Equal(t, x.response, response)
		})
	}
}

// The expected bytes follow version 3 of Kafka's ControlledShutdownRequest.json and
// ControlledShutdownResponse.json.
func TestControlledShutdownWireFormat(t *testing.T) {
	msg, err := EncodeRequest(request.ControlledShutdown{BrokerID: 3, BrokerEpoch: 0x45})
	require.NoError(t, err)
	assert.Equal(t, []byte{0, 0, 0, 25, // size
		0, 7, 0, 3, 0, 0, 0, 9, 0, 1, '3', 0, // key, version, correlation ID, client ID, no tagged fields
		0, 0, 0, 3, 0, 0, 0, 0, 0, 0, 0, 0x45, 0}, // broker, broker epoch, no tagged fields
		kmsg.NewRequestFormatter(kmsg.FormatterClientID("3")).AppendRequest(nil, msg, 9))
	out, err := EncodeResponse(request.ControlledShutdown{},
		request.ControlledShutdownResponse{Error: kafka.STALE_BROKER_EPOCH, Remaining: []kafka.TopicPartition{a1}})
	require.NoError(t, err)
	assert.Equal(t, []byte{0, 0, 0, 16, 0, 0, 0, 9, 0, // size, correlation ID, no tagged fields
		0, 77, 2, 2, 'a', 0, 0, 0, 1, 0, 0}, // error, one partition, its topic and number
		appendResponse(nil, 9, out))
}

func TestPartitionsAreGroupedByTopic(t *testing.T) {
	r := request.StopReplica{Partitions: []request.StopReplicaPartition{{TopicPartition: a1},
		{TopicPartition: b0}, {TopicPartition: a0}}}
	msg, err := EncodeRequest(r)
	require.NoError(t, err)
	got, err := DecodeRequest(msg)
	require.NoError(t, err)
	assert.Equal(t, []request.StopReplicaPartition{{TopicPartition: a1}, {TopicPartition: a0},
		{TopicPartition: b0}}, got.(request.StopReplica).Partitions)
}

func TestTopLevelErrorIsRepeatedPerTopic(t *testing.T) {
	requested := request.DeleteTopics{Topics: []string{"a", "b"}}
	out, err := EncodeResponse(requested, request.TopicResponse{RequestKind: "DeleteTopics",
		Error: kafka.NOT_CONTROLLER})
	require.NoError(t, err)
	response, err := DecodeResponse(requested, out)
	require.NoError(t, err)
	assert.Equal(t, request.TopicResponse{RequestKind: "DeleteTopics", Topics: []request.TopicResult{
		{Name: "a", Error: kafka.NOT_CONTROLLER}, {Name: "b", Error: kafka.NOT_CONTROLLER}}}, response)
}

// Topics without IDs are matched by their order in the request.
func TestTopicsWithoutIDs(t *testing.T) {
	r := request.LeaderAndIsr{Partitions: []request.LeaderAndIsrPartition{{TopicPartition: a0}, {TopicPartition: b0}}}
	want := request.ControlResponse{
		RequestKind: "LeaderAndIsr",
		Errors: []request.PartitionError{{TopicPartition: a0},
			{TopicPartition: b0, Error: kafka.KAFKA_STORAGE_ERROR}},
	}
	msg, err := EncodeResponse(r, want)
	require.NoError(t, err)
	got, err := DecodeResponse(r, msg)
	require.NoError(t, err)
	assert.Equal(t, want, got)
}

type unknownTopicRequest struct{ request.CreateTopics }

func (unknownTopicRequest) Kind() string { return "Unknown" }

func TestCodecErrors(t *testing.T) {
	errorText := func(_ any, err error) string { require.Error(t, err); return err.Error() }
	assert.Equal(t, "cannot encode request type Unknown", errorText(EncodeRequest(unknownTopicRequest{})))
	assert.Equal(t, `broker 1 has unknown security protocol "TLS"`,
		errorText(EncodeRequest(request.UpdateMetadata{
			LiveBrokers: []kafka.Broker{{ID: 1, Endpoints: []kafka.Endpoint{{Protocol: "TLS"}}}}})))
	assert.Equal(t, "UpdateMetadata: broker 1 has unknown security protocol 9",
		errorText(DecodeRequest(&kmsg.UpdateMetadataRequest{
			LiveBrokers: []kmsg.UpdateMetadataRequestLiveBroker{{
				ID:        1,
				Endpoints: []kmsg.UpdateMetadataRequestLiveBrokerEndpoint{{SecurityProtocol: 9}},
			}}})))
	assert.Equal(t, "JoinGroup is not supported", errorText(DecodeRequest(&kmsg.JoinGroupRequest{})))
	assert.Equal(t, "response type Fetch does not match request type StopReplica",
		errorText(EncodeResponse(request.StopReplica{}, request.FetchResponse{})))
	assert.Equal(t, "LeaderAndIsr response has unexpected partition a-0",
		errorText(EncodeResponse(request.LeaderAndIsr{},
			request.ControlResponse{
				RequestKind: "LeaderAndIsr",
				Errors:      []request.PartitionError{{TopicPartition: a0}},
			})))
	assert.Equal(t, "LeaderAndIsr response has unexpected topic ID CgAAAAAAAAAAAAAAAAAAAQ",
		errorText(DecodeResponse(request.LeaderAndIsr{},
			&kmsg.LeaderAndISRResponse{Topics: []kmsg.LeaderAndISRResponseTopic{{TopicID: topicA}}})))
	untagged := kmsg.NewFetchResponseTopicPartition()
	assert.Equal(t, "fetch response has no valid log summary for a-0",
		errorText(DecodeResponse(request.Fetch{},
			&kmsg.FetchResponse{Topics: []kmsg.FetchResponseTopic{{Topic: "a",
				Partitions: []kmsg.FetchResponseTopicPartition{untagged}}}})))
}
