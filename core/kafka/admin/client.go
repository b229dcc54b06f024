package admin

import (
	"cmp"
	"errors"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file implements the admin client that kafka-reassign-partitions uses to reach the brokers.

// An admin client can address a request to these destinations instead of a specific broker.
const (
	Controller kafka.BrokerID = kafka.NoBroker     // the active controller
	AnyBroker  kafka.BrokerID = kafka.NoBroker - 1 // any live broker
)

// Transport sends a request and waits up to default.api.timeout.ms for the response. After
// NOT_CONTROLLER it looks up the controller again and retries. It mirrors
// KafkaAdminClient.AdminClientRunnable.
type Transport interface {
	RoundTrip(to kafka.BrokerID, r request.Request) (request.Response, error)
}

// Client is the subset of KafkaAdminClient that the reassignment tool uses.
type Client struct{ Transport }

// DescribeCluster returns the live brokers, sorted by ID.
func (c Client) DescribeCluster() ([]kafka.Broker, error) {
	r, err := c.metadata(nil)
	return r.Brokers, err
}

// DescribeTopics looks up topics in any broker's metadata cache. Failures for individual topics are
// reported in MetadataTopic.Error.
func (c Client) DescribeTopics(names []string) (map[string]request.MetadataTopic, error) {
	out := map[string]request.MetadataTopic{}
	if len(names) == 0 {
		return out, nil
	}
	r, err := c.metadata(names)
	for _, t := range r.Topics {
		out[t.Name] = t
	}
	return out, err
}

func (c Client) metadata(topics []string) (request.MetadataResponse, error) {
	response, err := c.RoundTrip(AnyBroker, request.Metadata{Topics: topics})
	r, _ := response.(request.MetadataResponse)
	return r, err
}

// ListPartitionReassignments returns the ongoing reassignments of the given partitions, or of all
// partitions if tps is nil.
func (c Client) ListPartitionReassignments(
	tps []kafka.TopicPartition,
) (map[kafka.TopicPartition]kafka.ReplicaAssignment, error) {
	response, err := c.RoundTrip(Controller, request.ListPartitionReassignments{Partitions: tps})
	if err != nil {
		return nil, err
	}
	out := map[kafka.TopicPartition]kafka.ReplicaAssignment{}
	r, _ := response.(request.ListPartitionReassignmentsResponse)
	for _, p := range r.Partitions {
		out[p.TopicPartition] = p.ReplicaAssignment
	}
	return out, executionError(r.Error, "")
}

// AlterPartitionReassignments starts or cancels reassignments. It returns an error message for each
// partition that was rejected.
func (c Client) AlterPartitionReassignments(
	list []request.PartitionReassignment,
) (map[kafka.TopicPartition]string, error) {
	response, err := c.RoundTrip(Controller, request.AlterPartitionReassignments{Partitions: list})
	if err != nil {
		return nil, err
	}
	r, _ := response.(request.PartitionResponse)
	rejected := map[kafka.TopicPartition]string{}
	for _, p := range list {
		if r.Error != kafka.NONE {
			rejected[p.TopicPartition] = errorMessage(r.Error, "")
		}
	}
	for _, p := range r.Partitions {
		if p.Error != kafka.NONE {
			rejected[p.TopicPartition] = errorMessage(p.Error, p.Message)
		}
	}
	return rejected, nil
}

// IncrementalAlterConfigs sends each per-broker change to that broker and all other changes to any
// broker. It attempts every change and returns the first error.
func (c Client) IncrementalAlterConfigs(resources []request.AlterConfigs) error {
	var rest request.IncrementalAlterConfigs
	var failures []error
	for _, x := range resources {
		id, err := strconv.ParseInt(x.Name, 10, 32)
		if x.Type != zkdata.ConfigTypeBrokers || err != nil {
			rest.Resources = append(rest.Resources, x)
			continue
		}
		failures = append(failures,
			c.alterConfigs(kafka.BrokerID(id), request.IncrementalAlterConfigs{Resources: []request.AlterConfigs{x}}))
	}
	if len(rest.Resources) > 0 {
		failures = append(failures, c.alterConfigs(AnyBroker, rest))
	}
	return cmp.Or(failures...)
}

func (c Client) alterConfigs(to kafka.BrokerID, r request.IncrementalAlterConfigs) error {
	response, err := c.RoundTrip(to, r)
	if err != nil {
		return err
	}
	entities, _ := response.(request.EntityResponse)
	for _, x := range entities.Entities {
		if err := executionError(x.Error, x.Message); err != nil {
			return err
		}
	}
	return executionError(entities.Error, "")
}

// executionError returns an error that reads like the ExecutionException of a failed admin client
// call, or nil for NONE.
func executionError(code kafka.Error, message string) error {
	if code == kafka.NONE {
		return nil
	}
	return errors.New(code.Exception() + ": " + errorMessage(code, message))
}

// errorMessage returns message, or the default message of code if message is empty.
func errorMessage(code kafka.Error, message string) string {
	if message == "" {
		return code.Message()
	}
	return message
}
