package availability

// This file decides which leaders clients find. They never read ZooKeeper, but ask any broker, and remember the answer.

import (
	"maps"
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

// doubt notes that the brokers' metadata may no longer name the leader of a partition or, for "", of any.
func (c *cluster) doubt(partition string) { c.unchecked[partition], c.hasChanged = true, true }

// checkMetadata finds the partitions that have a leader which not every broker names, and reports whether one is new.
// The cluster must have settled, because until then that is only a matter of an UpdateMetadata request being on its
// way.
func (c *cluster) checkMetadata() (hasFound bool) {
	if len(c.unchecked) == 0 {
		return false
	}
	candidates, brokers := maps.Keys(c.unchecked), Answering(c.doc)
	if c.unchecked[""] {
		candidates = maps.Keys(c.leaders)
	}
	for partition := range candidates { // they are sorted later
		leaders := c.actingLeaders(partition)
		_, isUnanimous := c.named(brokers, partition, leaders)
		if !c.misinformed[partition] && (len(leaders) > 1 || len(leaders) == 1 && !isUnanimous) {
			c.misinformed[partition], c.affected, hasFound = true, append(c.affected, partition), true
		}
	}
	clear(c.unchecked)
	return hasFound
}

// isStillMisinformed brings a partition's entry in c.misinformed up to date, and returns it.
func (c *cluster) isStillMisinformed(partition string) bool {
	if !c.misinformed[partition] {
		return false
	}
	recorded, isRecorded := c.recorded[partition]
	if !isRecorded {
		recorded = kafka.NoLeader
	}
	disagrees := func(broker string) bool { return NamedLeader(c.doc, broker, partition) != recorded }
	isStale := func(leader kafka.BrokerID) bool { return leader != recorded }
	if !slices.ContainsFunc(Answering(c.doc), disagrees) && !slices.ContainsFunc(c.actingLeaders(partition), isStale) {
		delete(c.misinformed, partition)
	}
	return c.misinformed[partition]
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
