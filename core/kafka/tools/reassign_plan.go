package tools

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/admin"
)

// This file holds the validation, planning and output that kafka-reassign-partitions shares between
// its --bootstrap-server and --zookeeper modes.

// parseExecuteArgs parses the file for --execute and rejects empty lists and duplicates. It mirrors
// ReassignPartitionsCommand.parseExecuteAssignmentArgs.
func parseExecuteArgs(text string) ([]target, error) {
	targets, err := parseTargets(text)
	if err != nil {
		return nil, err
	}
	if len(targets) == 0 {
		return nil, errors.New("Partition reassignment list cannot be empty")
	}
	var tps []kafka.TopicPartition
	var repeated []string
	for _, t := range targets {
		if len(t.Replicas) == 0 {
			return nil, errors.New("Partition replica list cannot be empty")
		}
		tps = append(tps, t.TopicPartition)
		if ids := duplicates(t.Replicas); len(ids) > 0 {
			repeated = append(repeated, fmt.Sprintf("%s contains multiple entries for %s", t.TopicPartition, join(ids)))
		}
	}
	if tps := duplicates(tps); len(tps) > 0 {
		return nil, fmt.Errorf("Partition reassignment contains duplicate topic partitions: %s", join(tps))
	}
	if len(repeated) > 0 {
		return nil, fmt.Errorf("Partition replica lists may not contain duplicate entries: %s",
			strings.Join(repeated, ". "))
	}
	return targets, nil
}

// parseGenerateArgs parses the topics file and broker list for --generate. It mirrors
// ReassignPartitionsCommand.parseGenerateAssignmentArgs.
func parseGenerateArgs(file, list string) (brokers []kafka.BrokerID, topics []string, err error) {
	if brokers, err = parseBrokerIDs(split(list, ",")); err != nil {
		return nil, nil, err
	}
	if repeated := duplicates(brokers); len(repeated) > 0 {
		return nil, nil, fmt.Errorf("Broker list contains duplicate entries: %s", join(repeated))
	}
	if topics, err = parseTopics(file); err != nil {
		return nil, nil, err
	}
	if repeated := duplicates(topics); len(repeated) > 0 {
		return nil, nil, fmt.Errorf("List of topics to reassign contains duplicate entries: %s",
			strings.Join(repeated, ","))
	}
	return brokers, topics, nil
}

// selectBrokers returns the brokers named in list, sorted by ID. If rackAware is set, all or none
// of them must have a rack; otherwise their racks are cleared. It mirrors
// ReassignPartitionsCommand.getBrokerMetadata and AdminZkClient.getBrokerMetadatas.
func selectBrokers(all []kafka.Broker, list []kafka.BrokerID, rackAware bool) ([]kafka.Broker, error) {
	var out []kafka.Broker
	racked := 0
	for _, b := range all {
		if !slices.Contains(list, b.ID) {
			continue
		}
		if !rackAware {
			b.Rack = ""
		}
		if b.Rack != "" {
			racked++
		}
		out = append(out, b)
	}
	if racked > 0 && racked < len(out) {
		return nil, errors.New(missingRackMessage)
	}
	slices.SortFunc(out, func(a, b kafka.Broker) int { return cmp.Compare(a.ID, b.ID) })
	return out, nil
}

// generate implements --generate. The callbacks read the cluster's state through either the admin
// client or ZooKeeper. It mirrors ReassignPartitionsCommand.generateAssignment.
func (t reassignTool) generate(
	replicas func(topics []string) (map[kafka.TopicPartition][]kafka.BrokerID, error),
	known func() ([]kafka.Broker, error),
) error {
	ids, topics, err := parseGenerateArgs(t.document, t.options.value("broker-list"))
	if err != nil {
		return err
	}
	current, err := replicas(topics)
	if err != nil {
		return err
	}
	all, err := known()
	if err != nil {
		return err
	}
	brokers, err := selectBrokers(all, ids, !t.options.has("disable-rack-aware"))
	if err != nil {
		return err
	}
	return t.propose(current, brokers)
}

// propose prints the current assignment and a new one. Each topic keeps the replication factor of
// its first partition. Like Kafka, it does not try to minimize data movement. It mirrors
// ReassignPartitionsCommand.calculateAssignment.
func (t reassignTool) propose(current map[kafka.TopicPartition][]kafka.BrokerID, brokers []kafka.Broker) error {
	partitions, first := map[string]int{}, map[string]kafka.TopicPartition{}
	for _, tp := range slices.SortedFunc(maps.Keys(current), kafka.ComparePartitions) {
		partitions[tp.Topic]++
		if partitions[tp.Topic] == 1 {
			first[tp.Topic] = tp
		}
	}
	proposed := map[kafka.TopicPartition][]kafka.BrokerID{}
	for _, topic := range slices.Sorted(maps.Keys(partitions)) {
		replication := len(current[first[topic]])
		placement := admin.RandomPlacement(t.Env, len(brokers))
		lists, err := admin.AssignReplicas(brokers, partitions[topic], replication, 0, placement)
		if err != nil {
			return err
		}
		for p, replicas := range lists {
			proposed[kafka.TopicPartition{Topic: topic, Partition: int32(p)}] = replicas
		}
	}
	t.printf("Current partition replica assignment\n%s\n", formatReassignment(current))
	t.printf("Proposed partition reassignment configuration\n%s", formatReassignment(proposed))
	return nil
}

// printRollback prints the current assignment of the target partitions. It mirrors
// ReassignPartitionsCommand.currentPartitionReplicaAssignmentToString.
func (t reassignTool) printRollback(targets []target, current map[kafka.TopicPartition][]kafka.BrokerID) {
	rollback := map[kafka.TopicPartition][]kafka.BrokerID{}
	for _, x := range targets {
		if replicas, found := current[x.TopicPartition]; found {
			rollback[x.TopicPartition] = replicas
		}
	}
	t.printf("Current partition replica assignment\n\n%s\n\n"+
		"Save this to use as the --reassignment-json-file option during rollback", formatReassignment(rollback))
}

func (t reassignTool) printStarted(targets []target) {
	tps := partitionsOf(targets)
	t.printf("Successfully started partition reassignment%s for %s", plural(len(tps)), join(tps))
}

// progress is the state of one partition's reassignment. It mirrors
// ReassignPartitionsCommand.PartitionReassignmentState.
type progress struct {
	current, target []kafka.BrokerID
	done            bool
}

// printProgress prints one status line per partition. It mirrors
// ReassignPartitionsCommand.partitionReassignmentStatesToString.
func (t reassignTool) printProgress(states map[kafka.TopicPartition]progress) {
	t.printf("Status of partition reassignment:")
	for _, tp := range slices.SortedFunc(maps.Keys(states), kafka.ComparePartitions) {
		switch s := states[tp]; {
		case !s.done:
			t.printf("Reassignment of partition %s is still in progress.", tp)
		case slices.Equal(s.current, s.target):
			t.printf("Reassignment of partition %s is complete.", tp)
		default:
			t.printf("There is no active reassignment of partition %s, but replica set is %s rather than %s.",
				tp, join(s.current), join(s.target))
		}
	}
}

// partitionsOf returns the sorted, distinct partitions of targets.
func partitionsOf(targets []target) []kafka.TopicPartition {
	seen := map[kafka.TopicPartition]bool{}
	for _, t := range targets {
		seen[t.TopicPartition] = true
	}
	return slices.SortedFunc(maps.Keys(seen), kafka.ComparePartitions)
}

// topicsOf returns the sorted, distinct topics of targets.
func topicsOf(targets []target) []string {
	seen := map[string]bool{}
	for _, t := range targets {
		seen[t.Topic] = true
	}
	return slices.Sorted(maps.Keys(seen))
}

// brokersOf returns the sorted, distinct broker IDs in targets and extra.
func brokersOf(targets []target, extra []kafka.Broker) []kafka.BrokerID {
	seen := map[kafka.BrokerID]bool{}
	for _, b := range extra {
		seen[b.ID] = true
	}
	for _, t := range targets {
		for _, id := range t.Replicas {
			seen[id] = true
		}
	}
	return slices.Sorted(maps.Keys(seen))
}

func (t reassignTool) printClearing(level string, names []string) {
	t.printf("Clearing %s-level throttles on %s%s %s", level, level, plural(len(names)), strings.Join(names, ","))
}

//lint:file-ignore ST1005 The capitalized errors are Kafka's messages.
