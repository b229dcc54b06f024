package view

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/trace"
	"controllerscope/core/trace/remote"
)

// This file computes the summaries of brokers, replicas and partitions that the site displays.

// replicaSeparator joins the partition and broker ID in the keys of
// ControllerContext.ReplicaStates.
const replicaSeparator = "·"

// brokerStateNames mirrors org.apache.kafka.metadata.BrokerState.
var brokerStateNames = map[int64]string{
	0:   "NOT_RUNNING",
	1:   "STARTING",
	2:   "RECOVERY",
	3:   "RUNNING",
	6:   "PENDING_CONTROLLED_SHUTDOWN",
	7:   "SHUTTING_DOWN",
	127: "UNKNOWN",
}

func (p *Projector) onBrokerChange(diff trace.Diff) {
	broker, field, rest := diff.Path[1], diff.Path[2], diff.Path[3:]
	addedOrRemoved := diff.Before == nil || diff.After == nil
	switch {
	case field == "state", field == "up":
		p.invalidate(brokerSection, broker)
		for partition := range p.ledPartitions[broker] {
			p.invalidate(partitionSection, partition)
		}
	case field == "replica" && rest[1] == "role":
		p.invalidate(replicaSection, broker, rest[0])
		p.invalidate(partitionSection, rest[0])
	case field == "log" && addedOrRemoved:
		topic, _ := kafka.SplitPartition(rest[0])
		p.invalidate(replicaSection, broker, rest[0])
		p.invalidate(staleConfigSection, configTopicsPath+"/"+topic, broker)
	case field == "meta" && rest[0] == "partition" && addedOrRemoved:
		p.invalidate(partitionSection, rest[1])
	}
}

// invalidateReplica invalidates the summary of a replica given as "orders-0·1".
func (p *Projector) invalidateReplica(replica string) {
	if partition, broker, ok := strings.Cut(replica, replicaSeparator); ok {
		p.invalidate(replicaSection, broker, partition)
	}
}

func (p *Projector) invalidateReplicas(partition string, brokers []kafka.BrokerID) {
	for _, broker := range brokers {
		p.invalidate(replicaSection, broker.String(), partition)
	}
}

func (p *Projector) updateBroker(broker string) {
	state, ok := p.doc.Get("broker", broker, "state").(int64)
	p.setIf(ok, fmt.Sprintf("%s (%d)", brokerStateNames[state], state), "broker", broker)
}

func (p *Projector) updateReplica(broker, partition string) {
	topic, number := kafka.SplitPartition(partition)
	isBroker := func(id kafka.BrokerID) bool { return id.String() == broker }
	replica := ReplicaSummary{
		State:       asString(p.doc.Get("ctx", p.primary, "replicaStates", partition+replicaSeparator+broker)),
		Role:        asString(p.doc.Get("broker", broker, "replica", partition, "role")),
		InZooKeeper: slices.ContainsFunc(p.assignments[topic][number].Replicas, isBroker),
		InCache:     slices.ContainsFunc(p.cachedAssignment(p.primary, partition).Replicas, isBroker),
		HasLog:      p.doc.Has("broker", broker, "log", partition),
	}
	if replica == (ReplicaSummary{}) { // a leftover ISR entry alone does not count
		p.unset("chip", broker, partition)
		return
	}
	replica.InISR = slices.ContainsFunc(p.states[partition].isr, isBroker)
	p.set(encodeReplica(replica), "chip", broker, partition)
}

func (p *Projector) updatePartition(partition string) {
	stored, exists := p.states[partition]
	cached, isCached := p.doc.Get("ctx", p.primary, "partitionLeadershipInfo", partition).(env.Record)
	if !exists {
		stored.leader = kafka.NoLeader
	}
	summary := PartitionSummary{
		Leader:       int64(stored.leader),
		CachedLeader: asInt(cached.Get("leader"), int64(kafka.NoLeader)),
	}
	summary.ActualRole, summary.ProduceError = p.probeLeader(stored.leader, partition)
	p.setIf(exists || isCached, encodePartition(summary), "partition", partition)
}

// probeLeader returns the actual role of a partition's supposed leader and the error that a
// producer would get. It mirrors ReplicaManager.getPartitionOrError and
// Partition.appendRecordsToLeader.
func (p *Projector) probeLeader(leader kafka.BrokerID, partition string) (role, produceError string) {
	broker := leader.String()
	role = asString(p.doc.Get("broker", broker, "replica", partition, "role"))
	switch {
	case leader < 0:
		return "nothing", "LEADER_NOT_AVAILABLE"
	case remote.IsBroker(p.doc, broker), remote.IsLive(p.doc) && !p.doc.Has("broker", broker):
		return "unknown", ""
	case p.doc.Get("broker", broker, "up") != true:
		return "down", "NETWORK_EXCEPTION"
	case role == "leader":
		return role, "NONE"
	case role == "follower":
		return role, "NOT_LEADER_OR_FOLLOWER"
	case p.doc.Has("broker", broker, "meta", "partition", partition):
		return "nothing", "NOT_LEADER_OR_FOLLOWER"
	}
	return "nothing", "UNKNOWN_TOPIC_OR_PARTITION"
}
