package view

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file compares a controller's cache (ControllerContext) with ZooKeeper.

// CompareCache returns a controller's counterpart of each znode that it has cached or should have,
// by znode path. It reads all znodes, so it is too slow to call after every trace event.
func CompareCache(doc *trace.Document, controller string) map[string]CacheEntry {
	c := comparison{
		doc: doc, controller: controller, cache: state.Context(controller), entries: map[string]CacheEntry{},
	}
	stored := StoredAssignments(doc)
	c.compareElection()
	c.compareBrokers()
	c.compareTopics(stored)
	c.compareLeaders()
	c.compareSet(zkdata.DeleteTopicsPath, c.cache.TopicsToBeDeleted(), children(doc, zkdata.DeleteTopicsPath))
	c.compareSet(zkdata.ReassignPartitionsPath, c.cache.PartitionsBeingReassigned(), reassignments(doc, stored))
	return c.entries
}

type comparison struct {
	doc        *trace.Document
	controller string
	cache      state.ControllerContextPath
	entries    map[string]CacheEntry
}

func (c comparison) compareElection() {
	active := state.Controller(c.controller).ActiveControllerID()
	id, known := active.Lookup(c.doc)
	c.entries[zkdata.ControllerPath] = CacheEntry{Source: active.Path, Stale: !known || id != NamedController(c.doc)}

	znode := state.Znode(zkdata.ControllerEpochPath)
	matches := !znode.Exists(c.doc)
	if epoch, ok := c.cache.Epoch().Lookup(c.doc); ok {
		stored, err := zkdata.DecodeControllerEpoch(znodeData(c.doc, zkdata.ControllerEpochPath))
		matches = err == nil && stored == epoch && !HasOutdatedEpoch(c.doc, c.controller)
	}
	c.entries[zkdata.ControllerEpochPath] = CacheEntry{Source: c.cache.Epoch().Path, Stale: !matches}
}

// compareBrokers compares broker epochs, which also reveals a broker that has restarted (KIP-380).
func (c comparison) compareBrokers() {
	for _, broker := range union(children(c.doc, zkdata.BrokerIDsPath), c.cache.LiveBrokerEpochs().Names(c.doc)) {
		znode, epoch := zkdata.BrokerIDsPath+"/"+broker, c.cache.LiveBrokerEpoch(broker)
		stale := epoch.Get(c.doc) != state.Znode(znode).Czxid().Get(c.doc)
		c.entries[znode] = CacheEntry{Source: epoch.Path, Stale: stale}
	}
}

func (c comparison) compareTopics(stored assignments) {
	cached := cachedAssignments(c.doc, c.controller)
	differs := map[string]bool{} // by topic
	for _, partition := range union(slices.Collect(maps.Keys(stored)), c.cache.Assignments().Names(c.doc)) {
		want, isStored := stored[partition]
		got, isCached := cached[partition]
		topic, _ := kafka.SplitPartition(partition)
		differs[topic] = differs[topic] || isStored != isCached || !got.Equal(want)
	}
	topics := c.cache.AllTopics()
	known := union(children(c.doc, zkdata.TopicsPath), topics.Names(c.doc), slices.Collect(maps.Keys(differs)))
	for _, topic := range known {
		znode := zkdata.TopicPath(topic)
		stale := differs[topic] || topics.Has(c.doc, topic) != state.Znodes.Has(c.doc, znode)
		c.entries[znode] = CacheEntry{Source: topics.At(topic).Path, Stale: stale}
	}
}

func (c comparison) compareLeaders() {
	var partitions []string
	for _, znode := range state.Znodes.Names(c.doc) {
		if topic, number, ok := zkdata.SplitStatePath(znode); ok {
			partitions = append(partitions, topic+"-"+number)
		}
	}
	for _, partition := range union(partitions, c.cache.Leaderships().Names(c.doc)) {
		source := c.cache.Leadership(partition).Path
		c.entries[StateZnode(partition)] = CacheEntry{Source: source, Stale: !c.leaderMatches(partition)}
	}
}

// leaderMatches compares a partition's leader, leader epoch, ISR and znode version.
//
// The controller epoch is ignored. ZkReplicaStateMachine.doRemoveReplicasFromIsr caches the current
// epoch even for partitions that it read without writing, so a difference does not imply staleness.
func (c comparison) leaderMatches(partition string) bool {
	cached, isCached := c.cache.Leadership(partition).Lookup(c.doc)
	stored, isStored := StoredState(c.doc, partition)
	if !isStored || !isCached {
		return isStored == isCached
	}
	return cached.Leader == stored.Leader && cached.LeaderEpoch == stored.LeaderEpoch &&
		slices.Equal(cached.ISR, stored.ISR) &&
		cached.ZkVersion == state.Znode(StateZnode(partition)).Version().Get(c.doc)
}

// compareSet compares a set in the cache with its sorted members according to ZooKeeper.
func (c comparison) compareSet(znode string, set state.Map[state.Leaf[bool]], members []string) {
	c.entries[znode] = CacheEntry{Source: set.Path, Stale: !slices.Equal(set.Names(c.doc), members)}
}

// reassignments returns the partitions that ZooKeeper shows as being reassigned. One submitted
// through the Admin API (KIP-455) appears only in the topic znode.
func reassignments(doc *trace.Document, stored assignments) []string {
	var partitions []string
	requests, _ := zkdata.DecodePartitionReassignment(znodeData(doc, zkdata.ReassignPartitionsPath))
	for _, request := range requests {
		partitions = append(partitions, request.TopicPartition.String())
	}
	for partition, assignment := range stored {
		if assignment.IsReassigning() {
			partitions = append(partitions, partition)
		}
	}
	return union(partitions)
}

// union returns the distinct elements of lists, sorted.
func union(lists ...[]string) []string {
	all := slices.Concat(lists...)
	slices.Sort(all)
	return slices.Compact(all)
}
