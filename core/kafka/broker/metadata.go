package broker

import (
	"cmp"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file implements the broker's metadata cache: handling the controller's UpdateMetadata
// requests, looking up brokers and partitions, and reporting the cache's contents for display.

// metadataCache is the broker's view of the cluster, built from the controller's UpdateMetadata
// requests. It mirrors kafka.server.ZkMetadataCache.
type metadataCache struct {
	controller kafka.BrokerID
	brokers    []kafka.Broker // live brokers, sorted by ID
	partitions partitionStates
}

// HandleUpdateMetadata replaces the list of live brokers and merges the partition states into the
// metadata cache. It mirrors KafkaApis.handleUpdateMetadataRequest and
// ReplicaManager.maybeUpdateMetadataCache.
func (b *Broker) HandleUpdateMetadata(r request.UpdateMetadata) request.ControlResponse {
	response := request.ControlResponse{RequestKind: r.Kind()}
	switch {
	case b.isBrokerEpochStale(r):
		response.Error = kafka.STALE_BROKER_EPOCH
	case b.fenceStaleController(r):
		response.Error = kafka.STALE_CONTROLLER_EPOCH
	default:
		b.updateCache(r)
		b.fixStraysOfDeletedTopics(r)
	}
	return response
}

// updateCache applies a request without comparing leader epochs, so the last write wins. It mirrors
// ZkMetadataCache.updateMetadata.
func (b *Broker) updateCache(r request.UpdateMetadata) {
	m := &b.metadata
	m.controller = r.ControllerID
	b.trace.Stage(b.path.Metadata().Controller().Set(m.controller))
	before := m.brokers
	m.brokers = slices.Clone(r.LiveBrokers)
	slices.SortStableFunc(m.brokers, func(x, y kafka.Broker) int { return cmp.Compare(x.ID, y.ID) })
	if b.trace.Enabled() && (before == nil || !slices.EqualFunc(before, m.brokers, sameEndpoints)) {
		b.trace.Stage(b.path.Metadata().Brokers().Set(brokersValue(m.brokers)))
	}
	if b.trace.Enabled() {
		for i := range r.Partitions {
			b.stageCachedPartition(&r.Partitions[i])
		}
	}
	m.partitions = m.partitions.merge(r.Partitions)
	if b.trace.Enabled() {
		ids := make([]kafka.BrokerID, len(m.brokers))
		for i, x := range m.brokers {
			ids[i] = x.ID
		}
		b.trace.Emit("broker "+b.id, events.MetadataUpdated{
			Controller: m.controller, Brokers: ids, Partitions: len(r.Partitions),
		})
	}
	b.proposals.metadataChanged(b)
}

// stageCachedPartition adds the effect of an update that is not merged yet to the next trace event.
func (b *Broker) stageCachedPartition(p *partitionState) {
	previous, known := b.CachedPartition(p.TopicPartition)
	switch {
	case isDeleted(p) && known:
		b.trace.Stage(b.path.Metadata().Partition(p.TopicPartition.String()).Unset())
	case !isDeleted(p) && !(known && samePartitionValue(previous, *p)):
		b.trace.Stage(b.path.Metadata().Partition(p.TopicPartition.String()).Set(partitionValue(*p)))
	}
}

// aliveBroker looks up a live broker.
func (m *metadataCache) aliveBroker(id kafka.BrokerID) (kafka.Broker, bool) {
	i, ok := slices.BinarySearchFunc(m.brokers, id, func(b kafka.Broker, id kafka.BrokerID) int {
		return cmp.Compare(b.ID, id)
	})
	if !ok {
		return kafka.Broker{}, false
	}
	return m.brokers[i], true
}

// ActiveController returns the cached controller ID, or kafka.NoBroker before the first
// UpdateMetadata request.
func (b *Broker) ActiveController() kafka.BrokerID { return b.metadata.controller }

// AliveBrokers returns the cached live brokers, sorted by ID. The caller must not modify the slice.
func (b *Broker) AliveBrokers() []kafka.Broker { return b.metadata.brokers }

// HasTopic reports whether the topic is in the metadata cache.
func (b *Broker) HasTopic(topic string) bool { return len(b.metadata.partitions.topic(topic)) > 0 }

// CachedTopics returns the sorted names of the topics in the metadata cache.
func (b *Broker) CachedTopics() []string {
	var topics []string
	for _, p := range b.metadata.partitions {
		if len(topics) == 0 || topics[len(topics)-1] != p.Topic {
			topics = append(topics, p.Topic)
		}
	}
	return topics
}

// TopicNames maps the topic IDs in the metadata cache to names.
func (b *Broker) TopicNames() map[kafka.UUID]string {
	names := map[kafka.UUID]string{}
	for _, topic := range b.CachedTopics() {
		if id := b.metadata.partitions.topic(topic)[0].TopicID; !id.IsZero() {
			names[id] = topic
		}
	}
	return names
}

// CachedPartitions returns all partitions in the metadata cache, sorted.
func (b *Broker) CachedPartitions() []kafka.TopicPartition {
	all := make([]kafka.TopicPartition, len(b.metadata.partitions))
	for i, p := range b.metadata.partitions {
		all[i] = p.TopicPartition
	}
	return all
}

// CountCachedPartitions counts the partitions in the metadata cache, those without a leader, and
// those that have one but lack an in-sync replica.
func (b *Broker) CountCachedPartitions() (total, offline, underReplicated int) {
	for _, p := range b.metadata.partitions {
		if p.Leader < 0 {
			offline++
		} else if len(p.ISR) < len(p.Replicas) {
			underReplicated++
		}
	}
	return len(b.metadata.partitions), offline, underReplicated
}

// CachedTopic returns the cached states of a topic's partitions, sorted by partition number.
func (b *Broker) CachedTopic(topic string) []request.UpdateMetadataPartition {
	var out []request.UpdateMetadataPartition
	for _, p := range b.metadata.partitions.topic(topic) {
		out = append(out, *p)
	}
	return out
}

// CachedPartition returns the cached state of a partition.
func (b *Broker) CachedPartition(tp kafka.TopicPartition) (request.UpdateMetadataPartition, bool) {
	if i, found := b.metadata.partitions.search(tp); found {
		return *b.metadata.partitions[i], true
	}
	return partitionState{}, false
}

func (m *metadataCache) dump(path state.MetadataCachePath, d *state.Changes) {
	if m.controller == kafka.NoBroker && m.brokers == nil {
		return
	}
	d.Add(path.Controller().Set(m.controller), path.Brokers().Set(brokersValue(m.brokers)))
	for _, p := range m.partitions {
		d.Add(path.Partition(p.TopicPartition.String()).Set(partitionValue(*p)))
	}
}

// brokersValue returns the endpoints of brokers as the state document holds them.
func brokersValue(brokers []kafka.Broker) state.Endpoints {
	endpoints := state.Endpoints{}
	for _, b := range brokers {
		endpoints[b.ID.String()] = state.Names(b.Endpoints...)
	}
	return endpoints
}

// sameEndpoints reports whether a and b are equal in the fields that brokersValue uses.
func sameEndpoints(a, b kafka.Broker) bool {
	return a.ID == b.ID && slices.Equal(a.Endpoints, b.Endpoints)
}

// samePartitionValue reports whether a and b are equal in the fields that partitionValue uses.
func samePartitionValue(a, b request.UpdateMetadataPartition) bool {
	return a.Leader == b.Leader && a.LeaderEpoch == b.LeaderEpoch && slices.Equal(a.ISR, b.ISR) &&
		a.ZkVersion == b.ZkVersion &&
		a.ControllerEpoch == b.ControllerEpoch && slices.Equal(a.Replicas, b.Replicas) &&
		slices.Equal(a.Offline, b.Offline)
}

func partitionValue(p request.UpdateMetadataPartition) state.PartitionMetadata {
	return state.PartitionMetadata{
		Leader: p.Leader, LeaderEpoch: p.LeaderEpoch, ISR: p.ISR, ZkVersion: p.ZkVersion,
		ControllerEpoch: p.ControllerEpoch, Replicas: p.Replicas, OfflineReplicas: p.Offline,
	}
}
