package diagnosis

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file deals with topics that have lost their ID (KAFKA-14190).
//
// A tool older than 2.8 drops the ID when it rewrites a topic znode. Nothing happens until the next
// controller assigns a new one (KafkaController.processTopicIds). The brokers still have the old ID
// in partition.metadata, so they reject every LeaderAndIsr request for the topic from then on. A
// replica keeps its current role, but gets none after a restart.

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
