package view

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file decodes the znodes in a state document, and the controller's cached copies of them.

// StoredState decodes the state znode of a partition such as "orders-0". It returns false if the
// znode is missing or malformed.
func StoredState(doc *trace.Document, partition string) (kafka.LeaderAndIsr, bool) {
	data := znodeData(doc, statePath(partition))
	state, ok, err := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, data, 0)
	return state.LeaderAndIsr, ok && err == nil
}

// assignments holds replica assignments, by partition.
type assignments map[string]kafka.ReplicaAssignment

// storedAssignments decodes all topic znodes.
func storedAssignments(doc *trace.Document) assignments {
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
	cached := assignments{}
	for _, partition := range doc.Names("ctx", controller, "partitionAssignments") {
		record, _ := doc.Get("ctx", controller, "partitionAssignments", partition).(env.Record)
		cached[partition] = kafka.ReplicaAssignment{
			Replicas: brokerIDs(record.Get("replicas")),
			Adding:   brokerIDs(record.Get("adding")),
			Removing: brokerIDs(record.Get("removing")),
		}
	}
	return cached
}

func brokerIDs(value any) []kafka.BrokerID {
	list, _ := value.([]any)
	ids := make([]kafka.BrokerID, len(list))
	for i, element := range list {
		id, _ := element.(int64)
		ids[i] = kafka.BrokerID(id)
	}
	return ids
}

func znodeData(doc *trace.Document, path string) []byte {
	data, _ := doc.Get("zk", path, "data").(string)
	return []byte(data)
}

// children returns the names of a znode's children. It scans all znodes.
func children(doc *trace.Document, parent string) []string {
	var names []string
	for _, path := range doc.Names("zk") {
		if name, ok := strings.CutPrefix(path, parent+"/"); ok && !strings.Contains(name, "/") {
			names = append(names, name)
		}
	}
	return names
}

func statePath(partition string) string {
	topic, number := kafka.SplitPartition(partition)
	return zkdata.TopicPartitionsPath(topic) + "/" + number + "/state"
}
