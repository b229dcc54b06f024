package fuzz

// This file generates what operators do by hand, when the tools fail them or they don't know better.

import (
	"fmt"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

// edits lists the kinds of command that Generator.Edits adds.
var edits = []weightedCommand{
	{7, (*builder).removeTopic},
	{7, (*builder).recreateTopic},
	{6, (*builder).editMarker},
	{6, (*builder).editAssignment},
	{8, (*builder).editState},
	{6, (*builder).editPlan},
	{6, (*builder).deleteController},
	{8, (*builder).startProducer}, // to see what the edits do to writes
}

// removeTopic deletes a topic's znodes, which the brokers never learn.
func (b *builder) removeTopic() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		b.emit("deleteall %s", zkdata.TopicPath(tp.Topic))
		return b.oneIn(2) || b.emit("deleteall %s", zkdata.ConfigEntityPath(zkdata.ConfigTypeTopics, tp.Topic))
	})
}

// recreateTopic creates a topic under a name that has been used, often right after removing it.
func (b *builder) recreateTopic() bool {
	if b.oneIn(2) {
		b.removeTopic()
	}
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		replicas := strings.ReplaceAll(strings.Trim(b.replicaList(), "[]"), ",", ":")
		return b.emit("kafka-topics --zookeeper localhost:2181 --create --topic %s --replica-assignment %s &",
			tp.Topic, replicas)
	})
}

func (b *builder) editMarker() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		return b.emit("zk %s %s", pick(&b.rng, "create", "delete"), zkdata.DeleteTopicPath(tp.Topic))
	})
}

func (b *builder) editAssignment() bool {
	return b.onPartition(func(edited kafka.TopicPartition) bool {
		var lists []string
		for _, tp := range b.partitions {
			if tp.Topic == edited.Topic {
				lists = append(lists, fmt.Sprintf(`"%d":%s`, tp.Partition, b.replicaList()))
			}
		}
		return b.emit(`zk set %s {"version":1,"partitions":{%s}}`, zkdata.TopicPath(edited.Topic),
			strings.Join(lists, ","))
	})
}

// editState sets a partition's leader and ISR, with or without raising the leader epoch as the controller would.
func (b *builder) editState() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		isr := b.replicaList()
		leader := pick(&b.rng, append(strings.Split(strings.Trim(isr, "[]"), ","), "-1")...)
		b.emit(`zk set %s {"controller_epoch":1,"leader":%s,"version":1,"leader_epoch":%d,"isr":%s}`,
			view.StateZnode(tp.String()), leader, pick(&b.rng, 0, 1, 20), isr)
		return b.oneIn(2) || b.deleteController() // which makes the edit take effect
	})
}

// editPlan deletes or overwrites /admin/reassign_partitions, neither of which the controller acts on.
func (b *builder) editPlan() bool {
	return b.onPartition(func(tp kafka.TopicPartition) bool {
		if b.oneIn(3) {
			return b.emit("zk delete %s", zkdata.ReassignPartitionsPath)
		}
		return b.emit(`zk %s %s {"version":1,"partitions":[{"topic":%q,"partition":%d,"replicas":%s}]}`,
			pick(&b.rng, "create", "set"), zkdata.ReassignPartitionsPath, tp.Topic, tp.Partition, b.replicaList())
	})
}
