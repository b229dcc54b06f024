package tools

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file parses the options of kafka-topics that specify a topic's partitions and configs.

// topicSpec holds the arguments of --create or --alter. It mirrors CommandTopicPartition.
type topicSpec struct {
	name                    string
	partitions, replication int // -1 if not given
	assignment              [][]kafka.BrokerID
	config                  configChange
}

func parseTopicSpec(o options) (spec topicSpec, err error) {
	spec.name = o.value("topic")
	spec.partitions, spec.replication = int(o.number("partitions")), int(o.number("replication-factor"))
	if text := o.value("replica-assignment"); text != "" {
		if spec.assignment, err = parseAssignment(text); err != nil {
			return spec, err
		}
	}
	spec.config, err = parseTopicConfig(o)
	return spec, err
}

// newPartitions returns the request that expands a topic. --replica-assignment also lists the
// existing partitions, whose entries are ignored.
func (s topicSpec) newPartitions(topic string, existing int) request.NewPartitions {
	added := s.assignment[min(existing, len(s.assignment)):]
	return request.NewPartitions{Name: topic, Count: int32(s.partitions), Assignment: added}
}

// parseAssignment parses replica lists such as "0:1,1:2".
func parseAssignment(text string) (assignment [][]kafka.BrokerID, err error) {
	for i, list := range split(text, ",") {
		replicas, err := parseBrokerIDs(split(strings.ReplaceAll(list, " ", ""), ":"))
		if err != nil {
			return nil, err
		}
		if repeated := duplicates(replicas); repeated != nil {
			return nil, throw(commandFailed,
				"Partition replica lists may not contain duplicate entries: %s", join(repeated))
		}
		assignment = append(assignment, replicas)
		if len(replicas) != len(assignment[0]) {
			return nil, throw(operationFailed, "Partition %d has different replication factor: %s", i, join(replicas))
		}
	}
	return assignment, nil
}

func parseBrokerIDs(words []string) (ids []kafka.BrokerID, err error) {
	for _, word := range words {
		id, err := strconv.ParseInt(word, 10, 32)
		if err != nil {
			return nil, throw("java.lang.NumberFormatException", "For input string: %q", word)
		}
		ids = append(ids, kafka.BrokerID(id))
	}
	return ids, nil
}

func parseTopicConfig(o options) (configChange, error) {
	change := configChange{set: map[string]string{}, deleted: o.values("delete-config")}
	for _, entry := range o.values("config") {
		pair := split(entry, "=")
		if len(pair) != 2 {
			return change, malformedConfig("topic")
		}
		change.set[strings.TrimSpace(pair[0])] = strings.TrimSpace(pair[1])
	}
	for _, key := range change.deleted {
		if !dynconfig.IsValidKey(zkdata.ConfigTypeTopics, key) {
			return change, throw(illegalArgument, "Unknown topic config name: %s", hideSecrets(key, false))
		}
	}
	return change, dynconfig.ValidateTopicConfig(change.set)
}
