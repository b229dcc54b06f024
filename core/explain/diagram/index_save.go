package diagram

// This file saves and restores a Builder, for a run that may branch. Copying the index would take as long as
// building it, so a saved one shares the lists that only grow, and holds the values of what can still change.

import (
	"maps"
	"slices"

	"controllerscope/core/explain/checkpoint"
)

// Save returns a function that makes the builder forget the events that are added from now on. It can be called
// repeatedly, but not after one that an earlier Save has returned.
func (b *Builder) Save() (restore func()) {
	last := len(b.trace.Events) - 1
	b.cursor.Seek(last)
	cursor, availability := checkpoint.Copy(b.cursor), checkpoint.Copy(b.availability)
	saved, restoreValues := b.indexer.copy(), b.indexer.saveValues()
	return func() {
		b.cursor, b.availability = checkpoint.Copy(cursor), checkpoint.Copy(availability)
		b.stalls, b.moveCauses = nil, map[int]string{}
		b.indexer = saved.copy()
		b.index, b.indexer.doc = b.indexer.index, b.cursor.Doc()
		restoreValues()
		maps.DeleteFunc(b.indexer.fromZooKeeper, func(event int, _ *transfer) bool { return event > last })
		maps.DeleteFunc(b.records.fetches, func(event int, _ fetch) bool { return event > last })
	}
}

// copy returns an indexer with maps of its own, except for the two whose keys are event indexes.
func (x indexer) copy() *indexer {
	x.index = new(*x.index)
	for _, set := range []*map[string]bool{&x.nodeSet, &x.remoteSet, &x.metrics, &x.partitionSet, &x.znodeSet} {
		*set = maps.Clone(*set)
	}
	for _, logs := range []*map[string]eventLog{
		&x.lifecycle, &x.taken, &x.brokerChanges, &x.reassignments, &x.znodeWrites, &x.watches, &x.edgeUses,
		&x.records.results, &x.records.lookups, &x.records.fates, &x.records.traffic,
	} {
		*logs = maps.Clone(*logs)
	}
	x.sessions, x.sessionEnds, x.racks = maps.Clone(x.sessions), maps.Clone(x.sessionEnds), maps.Clone(x.racks)
	x.purges, x.cacheReads, x.eventful = maps.Clone(x.purges), maps.Clone(x.cacheReads), maps.Clone(x.eventful)
	x.requests, x.handling = maps.Clone(x.requests), maps.Clone(x.handling)
	x.records.produced = maps.Clone(x.records.produced)
	x.notifications, x.notificationsByPath = slices.Clone(x.notifications), maps.Clone(x.notificationsByPath)
	return &x
}

// saveValues returns a function that undoes what later events do to the transfers and notifications so far.
func (x *indexer) saveValues() (restore func()) {
	transfers, exchanges := map[*transfer]transfer{}, map[*exchange]exchange{}
	save := func(t *transfer) {
		if t != nil {
			value := *t.exchange
			value.ignored = maps.Clone(value.ignored)
			transfers[t], exchanges[t.exchange] = *t, value
		}
	}
	// Map order is irrelevant throughout.
	for t := range maps.Values(x.requests) {
		save(t)
	}
	for t := range maps.Values(x.handling) {
		save(t)
	}
	for t := range maps.Values(x.fromZooKeeper) {
		if t.arrives == never || t.reaction == 0 || t.kind == "watch" && !t.queuesEvent || t.sent == x.indexed-1 {
			save(t)
		}
	}
	save(x.answered)
	notifications := map[*notification]notification{}
	for _, n := range x.notifications {
		if n.deleted == never {
			notifications[n] = *n
		}
	}
	return func() {
		assign(transfers)
		assign(exchanges)
		for e := range exchanges {
			e.ignored = maps.Clone(e.ignored)
		}
		assign(notifications)
	}
}

func assign[T any](values map[*T]T) {
	for pointer, value := range values {
		*pointer = value
	}
}
