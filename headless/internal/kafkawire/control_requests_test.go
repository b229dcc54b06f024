package kafkawire

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// Control requests must use the versions that Kafka's ControllerChannelManagerTest expects for
// inter.broker.protocol.version 2.8-IV1.
func TestControlRequestVersions(t *testing.T) {
	for want, r := range map[int16]request.Request{
		5: request.LeaderAndIsr{},
		7: request.UpdateMetadata{},
		3: request.StopReplica{},
	} {
		msg, err := EncodeRequest(r)
		require.NoError(t, err)
		require.Equal(t, want, msg.GetVersion(), r.Kind())
	}
}

// BenchmarkControlRequests measures both ends of a controller failover with 100,000 partitions.
func BenchmarkControlRequests(b *testing.B) {
	var metadata request.UpdateMetadata
	var leaders request.LeaderAndIsr
	current := state(1, 5, 5, 1, 2, 3)
	for i := range int32(100_000) {
		tp := kafka.TopicPartition{Topic: fmt.Sprint("topic-", i/100), Partition: i % 100}
		metadata.Partitions = append(metadata.Partitions,
			request.UpdateMetadataPartition{TopicPartition: tp, LeaderAndIsr: current, Replicas: current.ISR})
		leaders.Partitions = append(leaders.Partitions, request.LeaderAndIsrPartition{
			TopicPartition: tp, LeaderAndIsr: current, Assignment: kafka.ReplicaAssignment{Replicas: current.ISR}})
	}
	for _, r := range []request.Request{metadata, leaders} {
		encode := func() []byte {
			client := &Client{queue: newWriteQueue(), pending: map[int32]call{}}
			client.Send(1, r, nil)
			return client.queue.frames[0]
		}
		b.Run(r.Kind()+"/encode", func(b *testing.B) {
			for b.Loop() {
				encode()
			}
		})
		b.Run(r.Kind()+"/decode", func(b *testing.B) {
			h, body, err := parseHeader(encode()[4:])
			require.NoError(b, err)
			for b.Loop() {
				msg, err := parseBody(h, body)
				require.NoError(b, err)
				_, err = DecodeRequest(msg)
				require.NoError(b, err)
			}
		})
	}
}
