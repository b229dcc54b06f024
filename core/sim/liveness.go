package sim

import (
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// This file checks that a simulated cluster has recovered once its faults are over.

// CheckLiveness verifies that the cluster has recovered. Call it when all faults are healed and
// the simulation is idle. It checks these properties:
//
//   - controller-elected: /controller exists if any broker is live.
//   - live-isr-has-leader: a partition with a live ISR member has a live leader.
//   - deletion-finishes: a topic deletion completes if all replicas are on live brokers.
//   - reassignment-finishes: a reassignment completes if all replicas are on live brokers.
//   - metadata-lists-live-brokers: each live broker tells its clients about exactly the registered brokers.
//
// Each violation is a property name followed by the topic, partition or broker, if any.
// Without a controller no progress is expected, so the other properties are not checked.
func CheckLiveness(doc *trace.Document) []string {
	if !state.Znodes.Has(doc, zkdata.ControllerPath) {
		if slices.ContainsFunc(state.Brokers.Names(doc), func(b string) bool { return isLive(doc, b) }) {
			return []string{"controller-elected"}
		}
		return nil
	}
	live := map[kafka.BrokerID]bool{}
	for _, b := range state.Brokers.Names(doc) {
		if id, err := strconv.ParseInt(b, 10, 32); err == nil {
			live[kafka.BrokerID(id)] = isLive(doc, b)
		}
	}
	dead := func(id kafka.BrokerID) bool { return !live[id] }
	violations := checkBrokerLists(doc)
	for _, topic := range storedTopics(doc) {
		partitions := storedAssignment(doc, topic)
		if state.Znodes.Has(doc, zkdata.DeleteTopicPath(topic)) && !slices.ContainsFunc(allReplicas(partitions), dead) {
			violations = append(violations, "deletion-finishes "+topic)
		}
		for _, p := range slices.Sorted(maps.Keys(partitions)) {
			tp := kafka.TopicPartition{Topic: topic, Partition: p}
			if view.IsBeingDeleted(doc, tp.String()) {
				continue
			}
			current, ok := decodeState(tp, state.Znode(zkdata.TopicPartitionStatePath(tp)).Data().Get(doc))
			if ok && dead(current.Leader) && slices.ContainsFunc(current.ISR,
				func(b kafka.BrokerID) bool { return live[b] }) {
				violations = append(violations, "live-isr-has-leader "+tp.String())
			}
			if a := partitions[p]; a.IsReassigning() && !slices.ContainsFunc(a.Replicas, dead) {
				violations = append(violations, "reassignment-finishes "+tp.String())
			}
		}
	}
	return violations
}

func checkBrokerLists(doc *trace.Document) (violations []string) {
	brokers := state.Brokers.Names(doc)
	for _, broker := range brokers {
		listed := state.Broker(broker).Metadata().Brokers().Get(doc)
		isWrong := func(other string) bool {
			_, isListed := listed[other]
			return isListed != state.Znodes.Has(doc, zkdata.BrokerIDsPath+"/"+other)
		}
		if isLive(doc, broker) && slices.ContainsFunc(brokers, isWrong) {
			violations = append(violations, "metadata-lists-live-brokers "+broker)
		}
	}
	return violations
}

// CheckBalance verifies the property leaders-rebalanced: a live broker whose imbalance exceeds the threshold, in
// percent, leads each partition that prefers it, has it in the ISR, and is not being reassigned or deleted. Call it
// in a settled simulation, after the controller's periodic check.
func CheckBalance(doc *trace.Document, threshold int) (violations []string) {
	preferring, misplaced := map[kafka.BrokerID]int{}, map[kafka.BrokerID]int{}
	movable := map[kafka.BrokerID][]string{}
	for _, topic := range storedTopics(doc) {
		for number, assignment := range storedAssignment(doc, topic) { // the result is sorted
			partition := kafka.TopicPartition{Topic: topic, Partition: number}.String()
			if len(assignment.Replicas) == 0 || view.IsBeingDeleted(doc, partition) {
				continue
			}
			preferred := assignment.Replicas[0]
			preferring[preferred]++
			if stored, ok := view.StoredState(doc, partition); ok && stored.Leader != preferred {
				misplaced[preferred]++
				if slices.Contains(stored.ISR, preferred) && !assignment.IsReassigning() {
					movable[preferred] = append(movable[preferred], "leaders-rebalanced "+partition)
				}
			}
		}
	}
	for broker, partitions := range movable {
		if isLive(doc, broker.String()) && misplaced[broker]*100 > threshold*preferring[broker] {
			violations = append(violations, partitions...)
		}
	}
	slices.Sort(violations)
	return violations
}

// storedTopics returns the topics that have a znode.
func storedTopics(doc *trace.Document) (topics []string) {
	for _, path := range state.Znodes.Names(doc) {
		if topic, ok := strings.CutPrefix(path, zkdata.TopicsPath+"/"); ok && !strings.Contains(topic, "/") {
			topics = append(topics, topic)
		}
	}
	return topics
}

// allReplicas returns the replicas of all partitions, including duplicates.
func allReplicas(partitions map[int32]kafka.ReplicaAssignment) (out []kafka.BrokerID) {
	for _, p := range slices.Sorted(maps.Keys(partitions)) {
		out = append(out, partitions[p].Replicas...)
	}
	return out
}
