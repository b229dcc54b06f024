package request_test

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

func TestResource(t *testing.T) {
	first, second := kafka.TopicPartition{Topic: "a"}, kafka.TopicPartition{Topic: "b", Partition: 2}
	for _, test := range []struct {
		request request.Request
		want    string
	}{
		{request.AlterPartitionReassignments{Partitions: []request.PartitionReassignment{
			{TopicPartition: first, Replicas: []kafka.BrokerID{1}}, {TopicPartition: second},
		}}, "a-0 b-2"},
		{request.ElectLeaders{Partitions: []kafka.TopicPartition{second}}, "b-2"},
		{request.DeleteTopics{Topics: []string{"a", "b"}}, "a b"},
		{request.ElectLeaders{}, "kafka-cluster"},
		{request.ControlledShutdown{BrokerID: 1}, "kafka-cluster"},
	} {
		assert.Equal(t, test.want, request.Resource(test.request), "%+v", test.request)
	}
}
