package view

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// This file compares a controller's cache (ControllerContext) with ZooKeeper.

// CompareCache returns a controller's counterpart of each znode that it has cached or should have,
// by znode path. It reads all znodes, so it is too slow to call after every trace event.
func CompareCache(doc *trace.Document, controller string) map[string]CacheEntry {
	c := comparison{doc: doc, controller: controller, entries: map[string]CacheEntry{}}
	stored := storedAssignments(doc)
	c.compareElection()
	c.compareBrokers()
	c.compareTopics(stored)
	c.compareLeaders()
	c.compareSet(zkdata.DeleteTopicsPath, "topicsToBeDeleted", children(doc, zkdata.DeleteTopicsPath))
	c.compareSet(zkdata.ReassignPartitionsPath, "partitionsBeingReassigned", reassignments(doc, stored))
	return c.entries
}

type comparison struct {
	doc        *trace.Document
	controller string
	entries    map[string]CacheEntry
}

// source returns the path of a value in the controller's cache.
func (c comparison) source(path ...string) []string {
	return append([]string{"ctx", c.controller}, path...)
}

// cachedKeys returns the keys of a map or set in the controller's cache.
func (c comparison) cachedKeys(field string) []string { return c.doc.Names(c.source(field)...) }

func (c comparison) compareElection() {
	source := []string{"ctl", c.controller, "active"}
	matches := c.doc.Get(source...) == int64(electedController(c.doc))
	c.entries[zkdata.ControllerPath] = CacheEntry{Source: source, Stale: !matches}

	source = c.source("epoch")
	matches = !c.doc.Has("zk", zkdata.ControllerEpochPath)
	if epoch, ok := c.doc.Get(source...).(int64); ok {
		version := c.doc.Get("zk", zkdata.ControllerEpochPath, "version")
		matches = isCurrentEpoch(c.doc, epoch) && c.doc.Get(c.source("epochZkVersion")...) == version
	}
	c.entries[zkdata.ControllerEpochPath] = CacheEntry{Source: source, Stale: !matches}
}

// compareBrokers compares broker epochs, which also reveals a broker that has restarted (KIP-380).
func (c comparison) compareBrokers() {
	for _, broker := range union(children(c.doc, zkdata.BrokerIDsPath), c.cachedKeys("liveBrokerEpochs")) {
		znode, source := zkdata.BrokerIDsPath+"/"+broker, c.source("liveBrokerEpochs", broker)
		c.entries[znode] = CacheEntry{Source: source, Stale: c.doc.Get(source...) != c.doc.Get("zk", znode, "czxid")}
	}
}

func (c comparison) compareTopics(stored assignments) {
	cached := cachedAssignments(c.doc, c.controller)
	differs := map[string]bool{} // by topic
	for _, partition := range union(slices.Collect(maps.Keys(stored)), c.cachedKeys("partitionAssignments")) {
		want, isStored := stored[partition]
		got, isCached := cached[partition]
		topic, _ := kafka.SplitPartition(partition)
		differs[topic] = differs[topic] || isStored != isCached || !got.Equal(want)
	}
	topics := union(children(c.doc, zkdata.TopicsPath), c.cachedKeys("allTopics"), slices.Collect(maps.Keys(differs)))
	for _, topic := range topics {
		znode, source := zkdata.TopicPath(topic), c.source("allTopics", topic)
		stale := differs[topic] || c.doc.Has(source...) != c.doc.Has("zk", znode)
		c.entries[znode] = CacheEntry{Source: source, Stale: stale}
	}
}

func (c comparison) compareLeaders() {
	var partitions []string
	for _, znode := range c.doc.Names("zk") {
		if topic, number, ok := zkdata.SplitStatePath(znode); ok {
			partitions = append(partitions, topic+"-"+number)
		}
	}
	for _, partition := range union(partitions, c.cachedKeys("partitionLeadershipInfo")) {
		source := c.source("partitionLeadershipInfo", partition)
		cached, _ := c.doc.Get(source...).(env.Record)
		c.entries[statePath(partition)] = CacheEntry{Source: source, Stale: !c.leaderMatches(partition, cached)}
	}
}

// leaderMatches compares a partition's leader, leader epoch, ISR and znode version.
//
// The controller epoch is ignored. ZkReplicaStateMachine.doRemoveReplicasFromIsr caches the current
// epoch even for partitions that it read without writing, so a difference does not imply staleness.
func (c comparison) leaderMatches(partition string, cached env.Record) bool {
	stored, ok := StoredState(c.doc, partition)
	if !ok {
		return cached == nil
	}
	return cached.Get("leader") == int64(stored.Leader) &&
		cached.Get("leaderEpoch") == int64(stored.LeaderEpoch) &&
		slices.Equal(brokerIDs(cached.Get("isr")), stored.ISR) &&
		cached.Get("zkVersion") == c.doc.Get("zk", statePath(partition), "version")
}

// compareSet compares a set in the cache with its sorted members according to ZooKeeper.
func (c comparison) compareSet(znode, field string, members []string) {
	c.entries[znode] = CacheEntry{Source: c.source(field), Stale: !slices.Equal(c.cachedKeys(field), members)}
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
