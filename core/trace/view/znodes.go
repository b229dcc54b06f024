package view

import (
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/zk"
)

// This file decodes the znodes in a state document, and the controller's cached copies of them.

// StoredState decodes the state znode of a partition such as "orders-0". It returns false if the
// znode is missing or malformed.
func StoredState(doc *trace.Document, partition string) (kafka.LeaderAndIsr, bool) {
	data := znodeData(doc, StateZnode(partition))
	stored, ok, err := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, data, 0)
	return stored.LeaderAndIsr, ok && err == nil
}

// ListsRegisteredBrokers reports whether ids holds exactly the brokers under /brokers/ids. It scans all znodes.
func ListsRegisteredBrokers(doc *trace.Document, ids []string) bool {
	return slices.Equal(union(ids), union(children(doc, zkdata.BrokerIDsPath)))
}

// IsMarkedForDeletion reports whether ZooKeeper holds a request to delete a partition's topic.
func IsMarkedForDeletion(doc *trace.Document, partition string) bool {
	topic, _ := kafka.SplitPartition(partition)
	return state.Znodes.Has(doc, zkdata.DeleteTopicPath(topic))
}

// IsBeingDeleted reports whether a partition's topic is marked for deletion, and that is not postponed. From then
// on, the partition is not expected to have a leader.
func IsBeingDeleted(doc *trace.Document, partition string) bool {
	topic, _ := kafka.SplitPartition(partition)
	return IsMarkedForDeletion(doc, partition) && !IsDeletionPostponed(doc, topic)
}

// IsDeletionPostponed reports whether env.FixDeletionWaits keeps a topic that is marked for deletion working. The
// answer comes from ZooKeeper, so that it also holds while there is no controller.
func IsDeletionPostponed(doc *trace.Document, topic string) bool {
	return state.Fixes.Has(doc, env.FixDeletionWaits) && state.Znodes.Has(doc, zkdata.DeleteTopicPath(topic)) &&
		!state.Context(PrimaryController(doc)).TopicsWithDeletionStarted().Has(doc, topic) &&
		zkdata.HasReassignment(topic, znodeData(doc, zkdata.TopicPath(topic)))
}

// DiscardsDeletion reports whether a request, which has just been applied, is a controller's removal of a
// topic deletion request that it has not acted on.
func DiscardsDeletion(doc *trace.Document, call events.ZkCall) bool {
	topic, ok := strings.CutPrefix(call.Path, zkdata.DeleteTopicsPath+"/")
	return ok && call.Code == zk.OK && !state.Znodes.Has(doc, call.Path) && ClaimsControl(doc, call.Client) &&
		!state.Context(call.Client).TopicsToBeDeleted().Has(doc, topic)
}

// assignments holds replica assignments, by partition.
type assignments map[string]kafka.ReplicaAssignment

// StoredAssignments decodes the replica assignments in all topic znodes, by partition. It skips malformed znodes.
func StoredAssignments(doc *trace.Document) map[string]kafka.ReplicaAssignment {
	stored := assignments{}
	for _, name := range children(doc, zkdata.TopicsPath) {
		topic, err := zkdata.DecodeTopic(name, znodeData(doc, zkdata.TopicPath(name)))
		if err != nil {
			continue
		}
		for number, assignment := range topic.Partitions {
			stored[name+"-"+strconv.Itoa(int(number))] = assignment
		}
	}
	return stored
}

func cachedAssignments(doc *trace.Document, controller string) assignments {
	cached, cache := assignments{}, state.Context(controller).Assignments()
	for _, partition := range cache.Names(doc) {
		a := cache.At(partition).Get(doc)
		cached[partition] = kafka.ReplicaAssignment{Replicas: a.Replicas, Adding: a.Adding, Removing: a.Removing}
	}
	return cached
}

func znodeData(doc *trace.Document, path string) []byte {
	return []byte(state.Znode(path).Data().Get(doc))
}

// children returns the names of a znode's children. It scans all znodes.
func children(doc *trace.Document, parent string) []string {
	var names []string
	for _, path := range state.Znodes.Names(doc) {
		if name, ok := strings.CutPrefix(path, parent+"/"); ok && !strings.Contains(name, "/") {
			names = append(names, name)
		}
	}
	return names
}

// StateZnode returns the path of the state znode of a partition such as "orders-0".
func StateZnode(partition string) string {
	topic, number := kafka.SplitPartition(partition)
	return zkdata.TopicPartitionsPath(topic) + "/" + number + "/state"
}
