package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
)

// This file records changes to the controller's cache of cluster metadata in the trace, under the
// path ctx/<broker>.

func (t *tracer) unsetContext() {
	t.unset("ctx", t.id)
}

func (t *tracer) setEpoch(epoch, zkVersion int32) {
	if !t.enabled() {
		return
	}
	t.set(env.Int(epoch), "ctx", t.id, "epoch")
	t.set(env.Int(zkVersion), "ctx", t.id, "epochZkVersion")
}

func (t *tracer) setLiveBroker(b liveBroker) {
	if !t.enabled() {
		return
	}
	t.set(brokerRecord(b.Broker), "ctx", t.id, "liveBrokers", b.ID.String())
	t.set(env.Zxid(b.epoch), "ctx", t.id, "liveBrokerEpochs", b.ID.String())
}

func (t *tracer) unsetLiveBroker(id kafka.BrokerID) {
	if !t.enabled() {
		return
	}
	t.unset("ctx", t.id, "liveBrokers", id.String())
	t.unset("ctx", t.id, "liveBrokerEpochs", id.String())
}

func (t *tracer) setBrokerMetadata(b zkdata.BrokerInfo) {
	if !t.enabled() {
		return
	}
	t.set(brokerRecord(b.Broker), "ctx", t.id, "liveBrokers", b.ID.String())
}

func (t *tracer) setShuttingDown(id kafka.BrokerID) {
	if !t.enabled() {
		return
	}
	t.set(true, "ctx", t.id, "shuttingDownBrokerIds", id.String())
}

func (t *tracer) unsetShuttingDown(id kafka.BrokerID) {
	t.unset("ctx", t.id, "shuttingDownBrokerIds", id.String())
}

func (t *tracer) setOfflineDirs(b kafka.BrokerID, previous, offline set[kafka.TopicPartition]) {
	if !t.enabled() {
		return
	}
	for _, tp := range sortedPartitions(previous) {
		if !offline.has(tp) {
			t.unset("ctx", t.id, "replicasOnOfflineDirs", b.String(), tp.String())
		}
	}
	for _, tp := range sortedPartitions(offline) {
		if !previous.has(tp) {
			t.set(true, "ctx", t.id, "replicasOnOfflineDirs", b.String(), tp.String())
		}
	}
}

func (t *tracer) setAllTopics(previous, topics set[string]) {
	if !t.enabled() {
		return
	}
	for _, topic := range sortedKeys(previous) {
		if !topics.has(topic) {
			t.unset("ctx", t.id, "allTopics", topic)
		}
	}
	for _, topic := range sortedKeys(topics) {
		if !previous.has(topic) {
			t.set(true, "ctx", t.id, "allTopics", topic)
		}
	}
}

func (t *tracer) setTopicID(topic string, id kafka.UUID) {
	t.set(id.String(), "ctx", t.id, "topicIds", topic)
}

func (t *tracer) unsetTopic(topic string) {
	t.unset("ctx", t.id, "allTopics", topic)
}

func (t *tracer) unsetTopicID(topic string) {
	t.unset("ctx", t.id, "topicIds", topic)
}

func (t *tracer) unsetPartition(tp kafka.TopicPartition) {
	if !t.enabled() {
		return
	}
	t.unset("ctx", t.id, "partitionAssignments", tp.String())
	t.unset("ctx", t.id, "partitionLeadershipInfo", tp.String())
}

func (t *tracer) setAssignment(tp kafka.TopicPartition, a kafka.ReplicaAssignment) {
	if !t.enabled() {
		return
	}
	t.set(assignmentRecord(a), "ctx", t.id, "partitionAssignments", tp.String())
}

func (t *tracer) setLeadership(tp kafka.TopicPartition, info kafka.Leadership) {
	if !t.enabled() {
		return
	}
	t.set(leadershipRecord(info), "ctx", t.id, "partitionLeadershipInfo", tp.String())
}

func (t *tracer) setPartitionState(tp kafka.TopicPartition, target kafka.PartitionState) {
	if !t.enabled() {
		return
	}
	t.set(target.String(), "ctx", t.id, "partitionStates", tp.String())
}

func (t *tracer) setReplicaState(r kafka.PartitionReplica, target kafka.ReplicaState) {
	if !t.enabled() {
		return
	}
	t.set(target.String(), "ctx", t.id, "replicaStates", r.String())
}

func (t *tracer) unsetReplicaState(r kafka.PartitionReplica) {
	if !t.enabled() {
		return
	}
	t.unset("ctx", t.id, "replicaStates", r.String())
}

func (t *tracer) unsetPartitionState(p *cachedPartition) {
	t.unset("ctx", t.id, "partitionStates", p.String())
}

func (t *tracer) setCounts(ctx *controllerContext) {
	if !t.enabled() {
		return
	}
	t.set(env.Int(ctx.offlinePartitionCount), "ctx", t.id, "offlinePartitionCount")
	t.set(env.Int(ctx.preferredReplicaImbalanceCount), "ctx", t.id, "preferredReplicaImbalanceCount")
}

// setMember adds member to the named set or removes it.
func (t *tracer) setMember(name, member string, present bool) {
	if present {
		t.set(true, "ctx", t.id, name, member)
	} else {
		t.unset("ctx", t.id, name, member)
	}
}

func assignmentRecord(a kafka.ReplicaAssignment) env.Record {
	return env.NewRecord(
		env.Arg("adding", env.Ints(a.Adding)),
		env.Arg("removing", env.Ints(a.Removing)),
		env.Arg("replicas", env.Ints(a.Replicas)))
}

func leadershipRecord(l kafka.Leadership) env.Record {
	return env.NewRecord(
		env.Arg("controllerEpoch", env.Int(l.ControllerEpoch)),
		env.Arg("isr", env.Ints(l.ISR)),
		env.Arg("leader", env.Int(l.Leader)),
		env.Arg("leaderEpoch", env.Int(l.LeaderEpoch)),
		env.Arg("zkVersion", env.Int(l.ZkVersion)))
}

func brokerRecord(b kafka.Broker) env.Record {
	endpoints := make([]any, len(b.Endpoints))
	for i, e := range b.Endpoints {
		endpoints[i] = e.String()
	}
	return env.NewRecord(env.Arg("endpoints", endpoints), env.Arg("rack", b.Rack))
}
