package availability

// This file decides which leaders clients find. They never read ZooKeeper, but ask any broker, and remember the answer.

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// NamedLeader returns the leader that a broker tells clients to connect to for a partition, or kafka.NoLeader.
func NamedLeader(doc *trace.Document, broker, partition string) kafka.BrokerID {
	metadata := state.Broker(broker).Metadata()
	cached, isCached := metadata.Partition(partition).Lookup(doc)
	if !isCached || metadata.Brokers().Get(doc)[cached.Leader.String()] == nil {
		return kafka.NoLeader
	}
	return cached.Leader
}

// Answering returns the brokers that answer a client's Metadata request. After any other, it goes on to the next.
func Answering(doc *trace.Document) []string {
	return slices.DeleteFunc(state.Brokers.Names(doc), func(broker string) bool {
		return len(state.Broker(broker).Metadata().Brokers().Get(doc)) == 0 || !view.IsResponsive(doc, broker)
	})
}

// named returns one of some leaders that the metadata of one of some brokers names, or kafka.NoLeader. Unless
// isUnanimous, it depends on which broker a client asks whether it finds one.
func (c *cluster) named(brokers []string, partition string, leaders []kafka.BrokerID) (kafka.BrokerID, bool) {
	leader, isUnanimous := kafka.NoLeader, len(brokers) > 0
	for _, broker := range brokers {
		if named := NamedLeader(c.doc, broker, partition); slices.Contains(leaders, named) {
			leader = named
		} else {
			isUnanimous = false
		}
	}
	return leader, isUnanimous
}

// found is like named, but also counts a leader that a running producer already knows.
func (c *cluster) found(brokers []string, partition string, leaders []kafka.BrokerID) (kafka.BrokerID, bool) {
	leader, isUnanimous := c.named(brokers, partition, leaders)
	for _, name := range state.Producers.Names(c.doc) {
		producer := state.Producer(name)
		known, ok := producer.Leader().Lookup(c.doc)
		if ok && leader == kafka.NoLeader && slices.Contains(leaders, known) &&
			producer.Running().Get(c.doc) && producer.Partition().Get(c.doc).String() == partition {
			leader = known
		}
	}
	return leader, isUnanimous
}
