package diagnosis

import (
	"cmp"
	"slices"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file compares a dump with the brokers' own view, the output of kafka-topics --describe. The
// two are never taken at the same moment, so most differences are questions, not problems.

// dispute holds the two views of a partition on which ZooKeeper and the brokers disagree.
type dispute struct{ dumped, described *partition }

// describedPartitions returns the partitions in a description, sorted.
func describedPartitions(description *dump.Description) (partitions []*partition) {
	for _, name := range sortedKeys(description.Topics) {
		topic := description.Topics[name]
		for _, number := range sortedKeys(topic.Partitions) {
			described := topic.Partitions[number]
			p := &partition{id: kafka.TopicPartition{Topic: name, Partition: number}, hasState: true}
			p.ReplicaAssignment, p.Leader, p.ISR = described.ReplicaAssignment, described.Leader, described.ISR
			partitions = append(partitions, p)
		}
	}
	return partitions
}

// compareWith adds a symptom for each difference from a description, which may be nil.
func (c *cluster) compareWith(description *dump.Description) {
	if description == nil {
		return
	}
	if c.isUndescribed(description) {
		c.flag(describeFailed, wholeCluster)
	} else {
		for _, topic := range c.undescribedTopics(description) {
			c.flag(notDescribed, zkdata.TopicPath(topic))
		}
	}
	for _, described := range describedPartitions(description) {
		if dumped := c.partition(described.id); dumped != nil && c.disagrees(dumped, described) {
			c.disputes[dumped.id] = dispute{dumped, described}
			c.blame(dumped, disputed, viewsDiffer, kafka.NoBroker)
		}
	}
	comparesMinISR := c.isFromBroker(description) && !c.anyBrokerOverrides(minISRKey)
	for _, name := range sortedKeys(description.Topics) {
		c.compareTopic(name, description.Topics[name], comparesMinISR)
	}
}

// isUndescribed reports whether the tool failed, or listed no topic although the cluster has some.
func (c *cluster) isUndescribed(description *dump.Description) bool {
	return description.Failed || len(description.Topics) == 0 && len(c.partitions) > 0
}

func (c *cluster) disagrees(dumped, described *partition) bool {
	if dumped.unknown || dumped.deleting {
		return false
	}
	// A broker reports a dead leader as "none".
	sameLeader := dumped.Leader == described.Leader || described.Leader == kafka.NoLeader && !c.isLive(dumped.Leader)
	return !sameLeader || !sameBrokers(dumped.ISR, described.ISR) || !slices.Equal(dumped.Replicas, described.Replicas)
}

func sameBrokers(a, b []kafka.BrokerID) bool {
	return len(kafka.Without(a, b)) == 0 && len(kafka.Without(b, a)) == 0
}

func (c *cluster) compareTopic(name string, described *dump.DescribedTopic, comparesMinISR bool) {
	znode, config := zkdata.TopicPath(name), topicConfigPath(name)
	topic, decoded := c.topics[name]
	switch {
	case c.isRemovedByHand(name):
		c.flag(topicRemoved, config)
	case c.nodes[znode] == nil, decoded && described.PartitionCount > len(topic.Partitions):
		c.flag(notDumped, znode)
	case !decoded:
	case topic.ID.IsZero() && !described.ID.IsZero():
		c.flagLostID(name)
	case topic.ID != described.ID && !described.ID.IsZero():
		c.flag(topicIDDiffers, znode)
		c.suspectIDs[name] = true
	case comparesMinISR && described.Configs != nil:
		dumped := cmp.Or(minISROf(c.configs[config]), minISROf(c.props), 1)
		if dumped != max(minISROf(described.Configs), 1) {
			c.flag(minISRDiffers, config)
		}
	}
}

// undescribedTopics returns the topics of which the description lacks a partition.
func (c *cluster) undescribedTopics(description *dump.Description) (topics []string) {
	for _, p := range c.partitions {
		topic := description.Topics[p.id.Topic]
		if !p.deleting && (topic == nil || !hasKey(topic.Partitions, p.id.Partition)) {
			topics = append(topics, p.id.Topic)
		}
	}
	return slices.Compact(topics)
}

// isRemovedByHand reports whether a topic has a config znode but no topic znode. The controller
// deletes the two together.
func (c *cluster) isRemovedByHand(topic string) bool {
	znode := zkdata.TopicPath(topic)
	return c.nodes[znode] == nil && !c.hidden(znode) && c.nodes[topicConfigPath(topic)] != nil
}
