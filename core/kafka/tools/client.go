package tools

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file implements the admin client that the tools use to reach the brokers.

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

// Client is the subset of KafkaAdminClient that the tools use.
type Client struct{ Transport }

// DescribeCluster returns the live brokers, sorted by ID.
func (c Client) DescribeCluster() ([]kafka.Broker, error) {
	r, err := c.metadata(nil)
	return r.Brokers, err
}

// DescribeTopics looks up topics in any broker's metadata cache. Failures for individual topics are
// reported in MetadataTopic.Error.
func (c Client) DescribeTopics(names []string) (map[string]request.MetadataTopic, error) {
	if len(names) == 0 {
		return nil, nil
	}
	response, err := c.metadata(names)
	return topicsByName(response), err
}

// topicsByName indexes a response, in which a real broker lists topics in any order.
func topicsByName(response request.MetadataResponse) map[string]request.MetadataTopic {
	topics := map[string]request.MetadataTopic{}
	for _, topic := range response.Topics {
		topics[topic.Name] = topic
	}
	return topics
}

func (c Client) metadata(topics []string) (request.MetadataResponse, error) {
	return call[request.MetadataResponse](c, AnyBroker, request.Metadata{Topics: topics})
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

func (c Client) alterConfigs(to kafka.BrokerID, r request.Request) error {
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

// ListTopics returns the names of all topics in any broker's metadata cache, in hash order.
func (c Client) ListTopics() ([]string, error) {
	response, err := call[request.MetadataResponse](c, AnyBroker, request.Metadata{AllTopics: true})
	names := map[string]bool{}
	for _, topic := range response.Topics {
		names[topic.Name] = true
	}
	return kafka.HashOrderedKeys(names), err
}

// alterTopics sends a request that creates, expands or deletes topics, and returns the first error.
func (c Client) alterTopics(r request.Request) error {
	response, err := call[request.TopicResponse](c, Controller, r)
	for _, topic := range response.Topics {
		err = cmp.Or(err, executionError(topic.Error, topic.Message))
	}
	return err
}

// DescribeConfigs returns the configs of each named entity.
func (c Client) DescribeConfigs(
	to kafka.BrokerID, entityType string, names []string,
) ([][]request.DescribedConfig, error) {
	r := request.DescribeConfigs{IncludeSynonyms: true}
	for _, name := range names {
		r.Resources = append(r.Resources, request.ConfigResource{Type: entityType, Name: name})
	}
	response, err := call[request.DescribeConfigsResponse](c, to, r)
	var configs [][]request.DescribedConfig
	for _, resource := range response.Resources {
		configs = append(configs, resource.Configs)
		err = cmp.Or(err, exactExecutionError(resource.Error, resource.Message))
	}
	return configs, err
}

// DescribeClientQuotas returns the quotas of the matching entities.
func (c Client) DescribeClientQuotas(match []request.QuotaEntity) ([]request.DescribedQuotas, error) {
	response, err := call[request.DescribeClientQuotasResponse](c, AnyBroker,
		request.DescribeClientQuotas{Filter: match, Strict: true})
	return response.Entries, err
}

// call sends a request and turns a top-level error code into an error.
func call[R request.Response](c Client, to kafka.BrokerID, r request.Request) (R, error) {
	response, err := c.RoundTrip(to, r)
	typed, _ := response.(R)
	return typed, cmp.Or(err, executionError(typed.TopLevelError(), ""))
}

// TimeoutError returns the error that a Transport reports when r times out at the given Unix time.
func TimeoutError(r request.Request, nowMS int64) error {
	name := strings.ToLower(r.Kind()[:1]) + r.Kind()[1:]
	if metadata, _ := r.(request.Metadata); metadata.AllTopics {
		name = "listTopics"
	}
	const retryBackoffMS = 100
	return executionError(kafka.REQUEST_TIMED_OUT, fmt.Sprintf(
		"Call(callName=%s, deadlineMs=%d, tries=1, nextAllowedTryMs=%d) timed out at %[2]d after 1 attempt(s)",
		name, nowMS, nowMS+retryBackoffMS))
}
