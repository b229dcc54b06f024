package controller

import (
	"fmt"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file defines the controller's in-memory view of the cluster, with the methods that track
// live brokers, topics, and deletions and reassignments in progress.

// controllerContext is the controller cache: a copy of the cluster metadata in ZooKeeper, plus
// state that exists only in memory, such as partition and replica states. It is rebuilt on failover
// and cleared on resignation. It mirrors ControllerContext.
type controllerContext struct {
	trace *tracer
	order kafka.Order // see scala_order.go

	epoch          int32 // controller epoch; fences requests to brokers
	epochZkVersion int32 // version of /controller_epoch; fences writes to ZooKeeper
	epochSet       bool  // both are in the state document

	liveBrokers           map[kafka.BrokerID]kafka.Broker // includes brokers that are shutting down
	liveBrokerEpochs      map[kafka.BrokerID]int64
	brokerFeatures        map[kafka.BrokerID]zkdata.Features
	shuttingDownBrokerIDs set[kafka.BrokerID]
	liveIDs               []kafka.BrokerID // cached sorted keys of liveBrokerEpochs, or nil

	allTopics  set[string]
	topicIDs   map[string]kafka.UUID
	topicNames map[kafka.UUID]string

	partitions                map[string]map[int32]*cachedPartition // by topic and number
	leadershipCount           int                                   // entries with hasLeadership
	partitionsBeingReassigned set[kafka.TopicPartition]
	replicasOnOfflineDirs     map[kafka.BrokerID]set[kafka.TopicPartition]

	topicsToBeDeleted           set[string]
	topicsWithDeletionStarted   set[string]
	topicsIneligibleForDeletion set[string]
	// topicsWithDeletionPostponed holds those of topicsToBeDeleted that remain ordinary topics until their
	// reassignments have finished. Kafka has no such set; see fixDeletionWaits.
	topicsWithDeletionPostponed set[string]

	offlinePartitionCount          int
	preferredReplicaImbalanceCount int
	countsSet                      bool // both are in the state document

	// Indexes that Kafka does not have. They avoid scanning every partition on each event.
	partitionsByBroker brokerIndex
	partitionsByLeader brokerIndex // includes kafka.NoLeader
	newOrOffline       set[*cachedPartition]
	deletionCounts     map[string]deletionCount // see countDeletion
}

func newContext(trace *tracer, order kafka.Order) *controllerContext {
	ctx := &controllerContext{trace: trace, order: order}
	ctx.clear()
	return ctx
}

func (ctx *controllerContext) clear() {
	*ctx = controllerContext{
		trace:                       ctx.trace,
		order:                       ctx.order,
		liveBrokers:                 map[kafka.BrokerID]kafka.Broker{},
		liveBrokerEpochs:            map[kafka.BrokerID]int64{},
		brokerFeatures:              map[kafka.BrokerID]zkdata.Features{},
		shuttingDownBrokerIDs:       set[kafka.BrokerID]{},
		allTopics:                   set[string]{},
		topicIDs:                    map[string]kafka.UUID{},
		topicNames:                  map[kafka.UUID]string{},
		partitions:                  map[string]map[int32]*cachedPartition{},
		partitionsBeingReassigned:   set[kafka.TopicPartition]{},
		replicasOnOfflineDirs:       map[kafka.BrokerID]set[kafka.TopicPartition]{},
		topicsToBeDeleted:           set[string]{},
		topicsWithDeletionStarted:   set[string]{},
		topicsIneligibleForDeletion: set[string]{},
		topicsWithDeletionPostponed: set[string]{},
		partitionsByBroker:          brokerIndex{},
		partitionsByLeader:          brokerIndex{},
		newOrOffline:                set[*cachedPartition]{},
		deletionCounts:              map[string]deletionCount{},
	}
}

// resetContext empties the cache. This resets epochZkVersion to 0, so any stray write after a
// resignation is fenced. It mirrors ControllerContext.resetContext.
func (ctx *controllerContext) resetContext() {
	ctx.clear()
	ctx.trace.unsetContext()
}

func (ctx *controllerContext) setEpoch(epoch, zkVersion int32) {
	ctx.epoch, ctx.epochZkVersion, ctx.epochSet = epoch, zkVersion, true
	ctx.trace.setEpoch(epoch, zkVersion)
}

// liveBroker is a broker's registration. Its epoch is the czxid of the registration znode.
type liveBroker struct {
	kafka.Broker
	epoch    int64
	features zkdata.Features
}

func (ctx *controllerContext) setLiveBrokers(brokers []liveBroker) {
	ctx.removeLiveBrokers(ctx.liveOrShuttingDownBrokerIDs())
	ctx.addLiveBrokers(brokers)
}

func (ctx *controllerContext) addLiveBrokers(brokers []liveBroker) {
	for _, b := range brokers {
		ctx.liveBrokers[b.ID] = b.Broker
		ctx.brokerFeatures[b.ID] = b.features
		ctx.liveBrokerEpochs[b.ID] = b.epoch
		ctx.liveIDs = nil
		ctx.trace.setLiveBroker(b)
	}
}

func (ctx *controllerContext) removeLiveBrokers(ids []kafka.BrokerID) {
	for _, id := range ids {
		delete(ctx.liveBrokers, id)
		delete(ctx.brokerFeatures, id)
		delete(ctx.liveBrokerEpochs, id)
		ctx.liveIDs = nil
		ctx.trace.unsetLiveBroker(id)
	}
}

// updateBrokerMetadata replaces a broker's cached registration but keeps its epoch.
func (ctx *controllerContext) updateBrokerMetadata(b zkdata.BrokerInfo) {
	ctx.liveBrokers[b.ID], ctx.brokerFeatures[b.ID] = b.Broker, b.Features
	ctx.trace.setBrokerMetadata(b)
}

func (ctx *controllerContext) setShuttingDown(id kafka.BrokerID) {
	ctx.shuttingDownBrokerIDs.add(id)
	ctx.trace.setShuttingDown(id)
}

// clearShuttingDown ends a broker's controlled shutdown and reports whether one was in progress.
func (ctx *controllerContext) clearShuttingDown(id kafka.BrokerID) bool {
	if !ctx.shuttingDownBrokerIDs.has(id) {
		return false
	}
	delete(ctx.shuttingDownBrokerIDs, id)
	ctx.trace.unsetShuttingDown(id)
	return true
}

// liveOrShuttingDownBrokerIDs returns the sorted IDs of all registered brokers. The caller must not
// modify the result.
func (ctx *controllerContext) liveOrShuttingDownBrokerIDs() []kafka.BrokerID {
	if ctx.liveIDs == nil {
		ctx.liveIDs = sortedKeys(ctx.liveBrokerEpochs)
	}
	return ctx.liveIDs
}

func (ctx *controllerContext) liveOrShuttingDownBrokers() []kafka.Broker {
	out := make([]kafka.Broker, 0, len(ctx.liveBrokers))
	for _, id := range sortedKeys(ctx.liveBrokers) {
		out = append(out, ctx.liveBrokers[id])
	}
	return out
}

// isLiveOrShuttingDown reports whether b is registered, and so receives requests.
func (ctx *controllerContext) isLiveOrShuttingDown(b kafka.BrokerID) bool {
	_, ok := ctx.liveBrokerEpochs[b]
	return ok
}

// isLive reports whether b is registered and has not begun a controlled shutdown.
func (ctx *controllerContext) isLive(b kafka.BrokerID) bool {
	return ctx.isLiveOrShuttingDown(b) && !ctx.shuttingDownBrokerIDs.has(b)
}

// isReplicaOnline reports whether the replica is on a live broker and a working log directory. Only
// such a replica can be elected. It mirrors ControllerContext.isReplicaOnline.
func (ctx *controllerContext) isReplicaOnline(b kafka.BrokerID, tp kafka.TopicPartition) bool {
	return ctx.isLive(b) && !ctx.replicasOnOfflineDirs[b].has(tp)
}

// isReplicaOnlineOrShuttingDown is like isReplicaOnline but accepts a broker that is shutting down.
func (ctx *controllerContext) isReplicaOnlineOrShuttingDown(
	b kafka.BrokerID, tp kafka.TopicPartition,
) bool {
	return ctx.isLiveOrShuttingDown(b) && !ctx.replicasOnOfflineDirs[b].has(tp)
}

// setReplicasOnOfflineDirs replaces the set of broker b's replicas on failed log directories.
func (ctx *controllerContext) setReplicasOnOfflineDirs(
	b kafka.BrokerID, offline set[kafka.TopicPartition],
) {
	ctx.trace.setOfflineDirs(b, ctx.replicasOnOfflineDirs[b], offline)
	delete(ctx.replicasOnOfflineDirs, b)
	if len(offline) > 0 {
		ctx.replicasOnOfflineDirs[b] = offline
	}
}

func (ctx *controllerContext) setAllTopics(topics set[string]) {
	ctx.trace.setAllTopics(ctx.allTopics, topics)
	ctx.allTopics = topics
}

// addTopicID records a topic's ID. It fails if the topic is unknown or if either the name or the ID
// is already mapped differently. It mirrors ControllerContext.addTopicId.
func (ctx *controllerContext) addTopicID(topic string, id kafka.UUID) error {
	if !ctx.allTopics.has(topic) {
		return illegalState(fmt.Sprintf("topic %s is not contained in all topics", topic))
	}
	if known, ok := ctx.topicIDs[topic]; ok && known != id {
		return illegalState(fmt.Sprintf("topic id map already contained id for topic %s and new id "+
			"%s did not match existing id %s", topic, id, known))
	}
	if known, ok := ctx.topicNames[id]; ok && known != topic {
		return illegalState(fmt.Sprintf("topic name map already contained id %s and new name %s did "+
			"not match existing name %s", id, topic, known))
	}
	if _, ok := ctx.topicIDs[topic]; !ok {
		ctx.trace.setTopicID(topic, id)
	}
	ctx.topicIDs[topic], ctx.topicNames[id] = id, topic
	return nil
}

// removeTopic removes a topic's ID, assignments and leaders. As in Kafka, its partition and replica
// states remain, as do its entries in topicsIneligibleForDeletion and partitionsBeingReassigned. It
// mirrors ControllerContext.removeTopic.
func (ctx *controllerContext) removeTopic(topic string) {
	if !ctx.topicsToBeDeleted.has(topic) {
		ctx.cleanPreferredReplicaImbalanceMetric(topic)
	}
	ctx.markToBeDeleted(topic, false)
	ctx.markDeletionStarted(topic, false)
	if ctx.allTopics.has(topic) {
		delete(ctx.allTopics, topic)
		ctx.trace.unsetTopic(topic)
	}
	if id, ok := ctx.topicIDs[topic]; ok {
		delete(ctx.topicIDs, topic)
		delete(ctx.topicNames, id)
		ctx.trace.unsetTopicID(topic)
	}
	for _, tp := range ctx.partitionsForTopic(topic) {
		p := ctx.partition(tp)
		for _, b := range p.assignment.Replicas {
			ctx.partitionsByBroker.remove(b, p)
		}
		if p.hasLeadership {
			ctx.partitionsByLeader.remove(p.leadership.Leader, p)
			ctx.leadershipCount--
		}
		p.assignment, p.hasAssignment = kafka.ReplicaAssignment{}, false
		p.leadership, p.hasLeadership = kafka.Leadership{}, false
		ctx.trace.unsetPartition(tp)
	}
	delete(ctx.deletionCounts, topic)
}

// queueTopicDeletion adds topics to topicsToBeDeleted. It subtracts their imbalanced partitions
// from the metric even if they were already queued, so the metric can drift, as in Kafka 2.8.2. It
// mirrors ControllerContext.queueTopicDeletion.
func (ctx *controllerContext) queueTopicDeletion(topics []string) {
	for _, t := range topics {
		ctx.markToBeDeleted(t, true)
	}
	for _, t := range topics {
		ctx.cleanPreferredReplicaImbalanceMetric(t)
	}
}

func (ctx *controllerContext) isTopicQueuedUpForDeletion(topic string) bool {
	return ctx.topicsToBeDeleted.has(topic) && !ctx.topicsWithDeletionPostponed.has(topic)
}

func (ctx *controllerContext) markToBeDeleted(topic string, present bool) {
	ctx.mark(ctx.topicsToBeDeleted, ctx.trace.cache.TopicsToBeDeleted(), topic, present)
}

func (ctx *controllerContext) markDeletionStarted(topic string, present bool) {
	ctx.mark(ctx.topicsWithDeletionStarted, ctx.trace.cache.TopicsWithDeletionStarted(), topic, present)
}

func (ctx *controllerContext) markIneligible(topic string, present bool) {
	ctx.mark(ctx.topicsIneligibleForDeletion, ctx.trace.cache.TopicsIneligibleForDeletion(), topic, present)
}

// mark adds topic to s or removes it. path is the set's place in the state document.
func (ctx *controllerContext) mark(s set[string], path setPath, topic string, present bool) {
	if s.has(topic) == present {
		return
	}
	if present {
		s.add(topic)
	} else {
		delete(s, topic)
	}
	ctx.trace.setMember(path, topic, present)
}

func (ctx *controllerContext) markReassigning(tp kafka.TopicPartition, present bool) {
	if ctx.partitionsBeingReassigned.has(tp) == present {
		return
	}
	if present {
		ctx.partitionsBeingReassigned.add(tp)
	} else {
		delete(ctx.partitionsBeingReassigned, tp)
	}
	ctx.trace.setMember(ctx.trace.cache.PartitionsBeingReassigned(), tp.String(), present)
}

func (ctx *controllerContext) topicsBeingReassigned() set[string] {
	topics := set[string]{}
	for tp := range ctx.partitionsBeingReassigned {
		topics.add(tp.Topic)
	}
	return topics
}
