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

// Answering returns the brokers that answer a client's Metadata request. A client that asks any other broker moves on
// to the next one, so only these decide which leader it finds.
func Answering(doc *trace.Document) []string {
	return slices.DeleteFunc(state.Brokers.Names(doc), func(broker string) bool {
		return len(state.Broker(broker).Metadata().Brokers().Get(doc)) == 0 || !view.IsResponsive(doc, broker)
	})
}

// markUnchecked notes that the brokers' metadata may no longer name the leader of a partition.
func (c *cluster) markUnchecked(partition string) {
	c.unchecked[partition] = true
	c.hasNewUnchecked = true
}

// markAllUnchecked is like markUnchecked for every partition.
func (c *cluster) markAllUnchecked() {
	c.isAllUnchecked = true
	c.hasNewUnchecked = true
}

// checkMetadata adds to c.misinformed the unchecked partitions that have several leaders, or one that not every broker
// names. It reports whether it has added any. Call it only once the cluster has settled: until then, a broker may
// merely be waiting for an UpdateMetadata request that is on its way.
func (c *cluster) checkMetadata() (hasFound bool) {
	if len(c.unchecked) == 0 && !c.isAllUnchecked {
		return false
	}
	candidates := maps.Keys(c.unchecked)
	if c.isAllUnchecked {
		candidates = maps.Keys(c.leaders)
	}
	brokers := Answering(c.doc)
	for partition := range candidates { // takeAffected sorts them
		leaders := c.actingLeaders(partition)
		_, isUnanimous := c.namedAmong(brokers, partition, leaders)
		isAmbiguous := len(leaders) > 1 || len(leaders) == 1 && !isUnanimous
		if isAmbiguous && !c.misinformed[partition] {
			c.misinformed[partition] = true
			c.affectPartition(partition)
			hasFound = true
		}
	}
	clear(c.unchecked)
	c.isAllUnchecked = false
	return hasFound
}

// isStillMisinformed reports whether a partition is in c.misinformed, and some broker still disagrees with ZooKeeper
// about its leader, either in its metadata or by acting as the leader itself.
func (c *cluster) isStillMisinformed(partition string) bool {
	if !c.misinformed[partition] {
		return false
	}
	recorded := c.recordedLeader(partition)
	namesAnother := func(broker string) bool { return NamedLeader(c.doc, broker, partition) != recorded }
	isStale := func(leader kafka.BrokerID) bool { return leader != recorded }
	return slices.ContainsFunc(Answering(c.doc), namesAnother) ||
		slices.ContainsFunc(c.actingLeaders(partition), isStale)
}

// leaderSearch says whether clients find one of a given set of leaders.
type leaderSearch struct {
	// named is a leader that some broker's metadata names, or kafka.NoLeader.
	named kafka.BrokerID
	// isUnanimous is set if every broker names one of the leaders, so it does not matter which broker a client asks.
	isUnanimous bool
	// found is named or, failing that, a leader that a running producer already knows, or else kafka.NoLeader.
	found kafka.BrokerID
}

// findLeader works out whether clients that can ask the given brokers find one of the given leaders of a partition.
func (c *cluster) findLeader(brokers []string, partition string, leaders []kafka.BrokerID) leaderSearch {
	named, isUnanimous := c.namedAmong(brokers, partition, leaders)
	search := leaderSearch{named: named, isUnanimous: isUnanimous, found: named}
	if named == kafka.NoLeader {
		search.found = c.knownToProducer(partition, leaders)
	}
	return search
}

// namedAmong returns one of the leaders that a broker's metadata names, or kafka.NoLeader. It also reports whether
// there are brokers, and each of them names one of the leaders.
func (c *cluster) namedAmong(brokers []string, partition string, leaders []kafka.BrokerID) (kafka.BrokerID, bool) {
	leader := kafka.NoLeader
	isUnanimous := len(brokers) > 0
	for _, broker := range brokers {
		if named := NamedLeader(c.doc, broker, partition); slices.Contains(leaders, named) {
			leader = named
		} else {
			isUnanimous = false
		}
	}
	return leader, isUnanimous
}

// knownToProducer returns one of the leaders that a running producer of the partition sends to, or kafka.NoLeader.
func (c *cluster) knownToProducer(partition string, leaders []kafka.BrokerID) kafka.BrokerID {
	for _, name := range state.Producers.Names(c.doc) {
		producer := state.Producer(name)
		known, hasLeader := producer.Leader().Lookup(c.doc)
		if !hasLeader || !slices.Contains(leaders, known) {
			continue
		}
		if producer.Running().Get(c.doc) && producer.Partition().Get(c.doc).String() == partition {
			return known
		}
	}
	return kafka.NoLeader
}
