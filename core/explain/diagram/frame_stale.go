package diagram

// This file marks the copies of a value that differ from ZooKeeper's. It does so only if Show.Details asks for it,
// because every copy lags for a moment, and because noticing one that stays behind is often the reader's task.

import (
	"slices"

	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace/view"
)

func (s *selection) marksStale() bool { return s.hasDetail("stale") }

// asStale marks an item. It must follow withValue, because a copy that falls behind has not changed.
func (w wording) asStale(item Item) Item {
	item.Stale, item.Style, item.Note = true, "problem", joinNonEmpty(separator, w.format("stale"), item.Note)
	return item
}

// isFieldStale reports whether one of a broker's fields shows another value than ZooKeeper has.
func (s *snapshot) isFieldStale(broker, name string) bool {
	switch local := state.Broker(broker); name {
	case "epoch":
		epoch := plain(local.Epoch().Get(s.doc))
		return isKnown(epoch) && epoch != plain(state.Znode(zkdata.BrokerIDsPath+"/"+broker).Czxid().Get(s.doc))
	case "metadata":
		namesAnotherLeader := func(partition string) bool {
			cached, ok := local.Metadata().Partition(partition).Lookup(s.doc)
			stored, isStored := view.StoredState(s.doc, partition)
			return ok && (!isStored || cached.Leader != stored.Leader)
		}
		return !view.ListsRegisteredBrokers(s.doc, s.metadataBrokers(broker)) ||
			slices.ContainsFunc(s.drawn, namesAnotherLeader)
	}
	entityType, entity, key, ok := parseConfigField(name)
	if ok && entity == "" { // the broker's own config hides the cluster-wide one
		_, isOwn := state.Config(broker, "brokers", broker).Get(s.doc)[key]
		return view.IsConfigKeyStale(s.doc, broker, "brokers", broker, key) ||
			!isOwn && view.IsConfigKeyStale(s.doc, broker, "brokers", "<default>", key)
	}
	return ok && view.IsConfigKeyStale(s.doc, broker, entityType, entity, key)
}

// markedIfStale returns an item of a controller's cache, marked if anything at or below its path is stale.
func (s *snapshot) markedIfStale(controller string, item Item) Item {
	if !s.marksStale() {
		return item
	}
	cache, shown := state.Context(controller), state.Node{Path: item.Path}
	if live := cache.LiveBrokers(); live.Matches(item.Path) {
		return pick(view.ListsRegisteredBrokers(s.doc, live.Names(s.doc)), item, s.asStale(item))
	}
	var stale []string
	for _, entry := range view.CompareCache(s.doc, controller) { // sorted below
		if entry.Stale && shown.Matches(entry.Source) {
			stale = append(stale, entry.Source[len(entry.Source)-1])
		}
	}
	if len(stale) == 0 {
		return item
	}
	item = s.asStale(item)
	if cache.LiveBrokerEpochs().Matches(item.Path) { // one item has the epochs of all brokers
		slices.SortFunc(stale, compareNumbered)
		item.Note = s.format("labeled", "label", item.Note, "value", s.format("value.broker", "value", s.list(stale)))
	}
	return item
}

// isReplicaStale reports whether ZooKeeper names another leader than the one that a replica acts on, if any.
func (s *snapshot) isReplicaStale(broker, partition string) bool {
	stored, isStored := view.StoredState(s.doc, partition)
	leader, isTold := state.Broker(broker).Replica(partition).Leader().Lookup(s.doc)
	return isStored && stored.Leader != pick(isTold, leader, -1)
}
