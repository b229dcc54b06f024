package controlleronly

// These tests check which requests the node relays, serves itself or refuses.

import (
	"net"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/headless/internal/kafkawire"
)

// fakeBroker sends an empty response to every request, or disconnects if failure is set.
func fakeBroker(t *testing.T, id kafka.BrokerID, failure error) kafka.Broker {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	server := kafkawire.NewServer(nil)
	server.Relay = func(_ string, msg kmsg.Request) (kmsg.Response, error) { return msg.ResponseKind(), failure }
	go server.Serve(listener)
	t.Cleanup(server.Close)
	port := int32(listener.Addr().(*net.TCPAddr).Port)
	return kafka.Broker{ID: id, Endpoints: []kafka.Endpoint{{Listener: "A", Host: "127.0.0.1", Port: port}}}
}

func describe(kind kmsg.ConfigResourceType, name string) kmsg.Request {
	return &kmsg.DescribeConfigsRequest{
		Resources: []kmsg.DescribeConfigsRequestResource{{ResourceType: kind, ResourceName: name}},
	}
}

func TestRelay(t *testing.T) {
	broken, working := fakeBroker(t, 1, net.ErrClosed), fakeBroker(t, 2, nil)
	byRefresh := map[bool][]kafka.Broker{false: {broken}, true: {broken, working}}
	relay := &Relay{
		Self:     9,
		Listener: "A",
		Brokers:  func(refresh bool) []kafka.Broker { return byRefresh[refresh] },
		Warn:     func(string, ...any) {},
	}
	for msg, relayed := range map[kmsg.Request]bool{
		&kmsg.MetadataRequest{Version: 11}:           true,
		&kmsg.FindCoordinatorRequest{}:               true,
		&kmsg.InitProducerIDRequest{}:                true,
		&kmsg.DescribeACLsRequest{}:                  true,
		describe(kmsg.ConfigResourceTypeTopic, "9"):  true,
		describe(kmsg.ConfigResourceTypeBroker, "9"): false,
		&kmsg.CreateTopicsRequest{}:                  false,
		&kmsg.UpdateMetadataRequest{}:                false,
	} {
		response, err := relay.Respond("client", msg)
		require.NoError(t, err)
		assert.Equal(t, relayed, response != nil, "%#v", msg)
	}

	_, err := relay.Respond("client", &kmsg.ProduceRequest{})
	assert.ErrorIs(t, err, errNoReplicas)
	_, err = relay.Respond(relayClientID, &kmsg.MetadataRequest{})
	assert.ErrorIs(t, err, errRelayLoop)
	relay.Listener = "B"
	_, err = relay.Respond("client", &kmsg.MetadataRequest{})
	assert.ErrorIs(t, err, errNoBroker)
}

func TestReplicasFromAnotherControllerAreRefused(t *testing.T) {
	tp := kafka.TopicPartition{Topic: "orders"}
	var got []request.PartitionError
	New(Config{}).Handler(nil).Receive("1",
		request.LeaderAndIsr{Partitions: []request.LeaderAndIsrPartition{{TopicPartition: tp}}},
		func(response request.Response) { got = response.(request.ControlResponse).Errors })
	assert.Equal(t, []request.PartitionError{{TopicPartition: tp, Error: kafka.KAFKA_STORAGE_ERROR}}, got)
}
