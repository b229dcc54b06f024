package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
)

// This file records changes to the controller's cache of cluster metadata in the trace.

// setPath is the path of a set in the state document.
type setPath = state.Map[state.Leaf[bool]]

func (t *tracer) unsetContext() { t.Stage(t.cache.Unset()) }

func (t *tracer) setEpoch(epoch, zkVersion int32) {
	t.Stage(t.cache.Epoch().Set(epoch), t.cache.EpochZkVersion().Set(zkVersion))
}

func (t *tracer) setLiveBroker(b liveBroker) {
	t.Stage(t.cache.LiveBroker(b.ID.String()).Set(brokerValue(b.Broker)),
		t.cache.LiveBrokerEpoch(b.ID.String()).Set(state.TagZxid(b.epoch)))
}

func (t *tracer) unsetLiveBroker(id kafka.BrokerID) {
	t.Stage(t.cache.LiveBroker(id.String()).Unset(), t.cache.LiveBrokerEpoch(id.String()).Unset())
}

func (t *tracer) setBrokerMetadata(b zkdata.BrokerInfo) {
	t.Stage(t.cache.LiveBroker(b.ID.String()).Set(brokerValue(b.Broker)))
}

func (t *tracer) setShuttingDown(id kafka.BrokerID) {
	t.setMember(t.cache.ShuttingDownBrokerIDs(), id.String(), true)
}

func (t *tracer) unsetShuttingDown(id kafka.BrokerID) {
	t.setMember(t.cache.ShuttingDownBrokerIDs(), id.String(), false)
}

func (t *tracer) setOfflineDirs(b kafka.BrokerID, previous, offline set[kafka.TopicPartition]) {
	if !t.Enabled() {
		return
	}
	path := t.cache.ReplicasOnOfflineDirs().At(b.String())
	for _, tp := range sortedPartitions(previous) {
		if !offline.has(tp) {
			t.setMember(path, tp.String(), false)
		}
	}
	for _, tp := range sortedPartitions(offline) {
		if !previous.has(tp) {
			t.setMember(path, tp.String(), true)
		}
	}
}

func (t *tracer) setAllTopics(previous, topics set[string]) {
	if !t.Enabled() {
		return
	}
	for _, topic := range sortedKeys(previous) {
		if !topics.has(topic) {
			t.unsetTopic(topic)
		}
	}
	for _, topic := range sortedKeys(topics) {
		if !previous.has(topic) {
			t.setMember(t.cache.AllTopics(), topic, true)
		}
	}
}

func (t *tracer) unsetTopic(topic string) { t.setMember(t.cache.AllTopics(), topic, false) }

func (t *tracer) setTopicID(topic string, id kafka.UUID) {
	if t.Enabled() {
		t.Stage(t.cache.TopicID(topic).Set(id.String()))
	}
}

func (t *tracer) unsetTopicID(topic string) {
	if t.Enabled() {
		t.Stage(t.cache.TopicID(topic).Unset())
	}
}

func (t *tracer) unsetPartition(tp kafka.TopicPartition) {
	if t.Enabled() {
		t.Stage(t.cache.Assignment(tp.String()).Unset(), t.cache.Leadership(tp.String()).Unset())
	}
}

func (t *tracer) setAssignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	if t.Enabled() {
		t.Stage(t.cache.Assignment(tp.String()).Set(assignmentValue(a)))
	}
}

func (t *tracer) setLeadership(tp kafka.TopicPartition, info kafka.Leadership) {
	if t.Enabled() {
		t.Stage(t.cache.Leadership(tp.String()).Set(leadershipValue(info)))
	}
}

func (t *tracer) setPartitionState(tp kafka.TopicPartition, target kafka.PartitionState) {
	if t.Enabled() {
		t.Stage(t.cache.PartitionState(tp.String()).Set(target))
	}
}

func (t *tracer) unsetPartitionState(p *cachedPartition) {
	if t.Enabled() {
		t.Stage(t.cache.PartitionState(p.String()).Unset())
	}
}

func (t *tracer) setReplicaState(r kafka.PartitionReplica, target kafka.ReplicaState) {
	if t.Enabled() {
		t.Stage(t.cache.ReplicaState(r.String()).Set(target))
	}
}

func (t *tracer) unsetReplicaState(r kafka.PartitionReplica) {
	if t.Enabled() {
		t.Stage(t.cache.ReplicaState(r.String()).Unset())
	}
}

func (t *tracer) setCounts(ctx *controllerContext) {
	if t.Enabled() {
		t.Stage(t.cache.OfflinePartitionCount().Set(ctx.offlinePartitionCount),
			t.cache.PreferredReplicaImbalanceCount().Set(ctx.preferredReplicaImbalanceCount))
	}
}

// setMember adds member to a set or removes it.
func (t *tracer) setMember(path setPath, member string, present bool) {
	if t.Enabled() {
		t.Stage(path.At(member).SetIf(present, true))
	}

}

func leadershipValue(l kafka.Leadership) state.Leadership {
	return state.Leadership{
		Leader: l.Leader, LeaderEpoch: l.LeaderEpoch, ISR: l.ISR, ZkVersion: l.ZkVersion,
		ControllerEpoch: l.ControllerEpoch,
	}
}

func brokerValue(b kafka.Broker) state.BrokerInfo {
	return state.BrokerInfo{Endpoints: state.Names(b.Endpoints...), Rack: b.Rack}
}

func assignmentValue(a kafka.ReplicaAssignment) state.Assignment {
	return state.Assignment{Replicas: a.Replicas, Adding: a.Adding, Removing: a.Removing}
}
