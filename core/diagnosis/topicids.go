package diagnosis

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file deals with topics that have lost their ID (KAFKA-14190).
//
// A tool older than 2.8 drops the ID when it rewrites a topic znode. Nothing happens until the next
// controller assigns a new one (KafkaController.processTopicIds). The brokers still have the old ID
// in partition.metadata, so they reject every LeaderAndIsr request for the topic from then on. A
// replica keeps its current role, but gets none after a restart.

// proposeForLostIDs writes back the IDs that the description shows, and looks up the others.
func (d *diagnoser) proposeForLostIDs() []proposal {
	var restore, lookUp []step
	for _, name := range sortedKeys(d.cluster.lostIDs) {
		var id kafka.UUID
		if description := d.options.Description; description != nil && description.Topics[name] != nil {
			id = description.Topics[name].ID
		}
		if id.IsZero() {
			lookUp = append(lookUp, d.describeTopic(name)...)
			continue
		}
		// The version makes the write fail if the assignment has changed, or a new ID has been assigned.
		znode := zkdata.TopicPath(name)
		set := d.zooKeeperShell(fmt.Sprint("set -v ", d.cluster.nodes[znode].Version), znode)
		data := zkdata.EncodeTopic(id, d.cluster.topics[name].Partitions)
		restore = append(restore, step{command: set + " " + shellQuote(string(data))})
	}
	return []proposal{{"restoreID", restore}, {"findID", lookUp}}
}

// mayHaveNewID returns those of the partitions' topics that look as if a new ID has already been
// assigned, sorted. ZooKeeper keeps no record of the old one, so this is only a suspicion.
func (c *cluster) mayHaveNewID(partitions []*partition) []string {
	return filter(topicsOf(partitions), func(topic string) bool { return c.suspectIDs[topic] })
}

// findSuspectIDs looks for a topic whose znode has been rewritten, and of which a live broker has
// every replica out of the ISR. If the broker also lags where that does not apply, its disk or its
// load is the likelier cause.
func (c *cluster) findSuspectIDs() {
	lagging := filter(c.symptoms, func(s symptom) bool {
		return s.cause == followerLags && !c.isThrottled(s.partition.Topic)
	})
	if len(lagging) == 0 {
		return
	}
	type brokerTopic struct {
		broker kafka.BrokerID
		topic  string
	}
	partlyInSync, hasOtherCause := map[brokerTopic]bool{}, map[kafka.BrokerID]bool{}
	for _, p := range c.partitions {
		for _, id := range p.ISR {
			partlyInSync[brokerTopic{id, p.id.Topic}] = true
		}
	}
	for _, s := range lagging {
		topic := s.partition.Topic
		isOriginal := c.topics[topic].ID.IsZero() || c.nodes[zkdata.TopicPath(topic)].Version == 0
		if isOriginal || partlyInSync[brokerTopic{s.broker, topic}] {
			hasOtherCause[s.broker] = true
		}
	}
	for _, s := range lagging {
		if !hasOtherCause[s.broker] {
			c.suspectIDs[s.partition.Topic] = true
		}
	}
}

// proposeForNewIDs prints the znodes of the topics. The operator finds the old IDs on a disk.
func (d *diagnoser) proposeForNewIDs(topics []string) proposal {
	p := proposal{kind: "compareTopicIDs"}
	for _, topic := range topics {
		p.steps = append(p.steps, step{command: d.zooKeeperShell("get", zkdata.TopicPath(topic))})
	}
	if len(topics) > 0 {
		p.steps = append(p.steps, manualFailover...)
	}
	return p
}
