package tools

import (
	"math"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file implements kafka-topics --bootstrap-server.

// clientTopics mirrors TopicCommand.AdminClientTopicService.
type clientTopics struct{ *process }

func (t clientTopics) allTopics() ([]string, error) { return t.Client.ListTopics() }

func (t clientTopics) create(spec topicSpec) error {
	switch {
	case t.options.has("replication-factor") && (spec.replication < 1 || spec.replication > math.MaxInt16):
		return throw(illegalArgument, "The replication factor must be between 1 and %d inclusive", math.MaxInt16)
	case t.options.has("partitions") && spec.partitions < 1:
		return throw(illegalArgument, "The partitions must be greater than 0")
	}
	topic := request.NewTopic{
		Name:              spec.name,
		NumPartitions:     int32(spec.partitions),
		ReplicationFactor: int16(spec.replication),
		Assignment:        spec.assignment,
	}
	for _, op := range spec.config.ops() {
		topic.Config = append(topic.Config, request.ConfigEntry{Key: op.Key, Value: op.Value})
	}
	return t.Client.alterTopics(request.CreateTopics{Topics: []request.NewTopic{topic}})
}

func (t clientTopics) alter(topics []string, spec topicSpec) error {
	described, err := t.Client.DescribeTopics(topics)
	if err != nil {
		return err
	}
	var r request.CreatePartitions
	for _, topic := range topics {
		r.Topics = append(r.Topics, spec.newPartitions(topic, len(described[topic].Partitions)))
	}
	return t.Client.alterTopics(r)
}

func (t clientTopics) list(topics []string) error {
	t.printf("%s", strings.Join(topics, "\n"))
	return nil
}

func (t clientTopics) delete(topics []string) error {
	return t.Client.alterTopics(request.DeleteTopics{Topics: topics})
}

func (t clientTopics) describe(topics []string) error {
	topics = kafka.JavaMapOrder(topics, len(topics))
	configs, err := t.Client.DescribeConfigs(AnyBroker, zkdata.ConfigTypeTopics, topics)
	if err != nil {
		return err
	}
	metadata, err := t.Client.metadata(topics)
	if err != nil {
		return err
	}
	reassignments, err := t.Client.ListPartitionReassignments(nil)
	if err != nil && !hasCode(err, kafka.CLUSTER_AUTHORIZATION_FAILED) {
		return err
	}
	live, described := brokersOf(nil, metadata.Brokers), topicsByName(metadata)
	for i, name := range topics {
		topic := described[name]
		if err := executionError(topic.Error, ""); err != nil {
			return err
		}
		d := topicDescription{MetadataTopic: topic, liveBrokers: live, reassignments: reassignments}
		d.overrides, d.minISR = summarizeConfig(configs[i])
		d.print(t.process)
	}
	return nil
}

func summarizeConfig(entries []request.DescribedConfig) (overrides string, minISR int) {
	var pairs []string
	for _, entry := range entries {
		if entry.Source != "DEFAULT_CONFIG" {
			pairs = append(pairs, entry.Key+"="+entry.Value)
		}
		if entry.Key == "min.insync.replicas" {
			size, _ := configdef.Int(entry.Value)
			minISR = int(size)
		}
	}
	return strings.Join(pairs, ","), minISR
}
