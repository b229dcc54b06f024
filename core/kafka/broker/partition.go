package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
)

// This file holds the broker's state for each partition that it hosts, reports that state for
// display, and has basic operations on it, such as appending records and going offline.

// Roles of a hosted partition. A partition is idle until a LeaderAndIsr request names a live
// leader. It is offline if its log could not be created or its directory has failed.
const (
	RoleIdle     = "idle"
	RoleLeader   = "leader"
	RoleFollower = "follower"
	RoleOffline  = "offline"
)

// partition is a local replica. It mirrors kafka.cluster.Partition and HostedPartition.
type partition struct {
	tp          kafka.TopicPartition
	role        string
	log         *Log // nil until ensureLog succeeds
	leader      kafka.BrokerID
	leaderEpoch int32
	zkVersion   int32
	// controllerEpoch comes from the request that made this broker the leader. It is needed when
	// the leader writes ISR changes to ZooKeeper.
	controllerEpoch int32
	isr             []kafka.BrokerID // the committed ISR; empty on a follower
	// proposal is the uncommitted ISR change, if any (PendingExpandIsr or PendingShrinkIsr).
	proposal         *proposal
	assignment       kafka.ReplicaAssignment
	epochStartOffset int64 // first offset of the current leader epoch
	followers        map[kafka.BrokerID]*followerState
	fetcher          *fetcher // set while fetching as a follower
	published        bool     // present in the state document
}

// followerState is the leader's view of a follower. It mirrors kafka.cluster.Replica.
type followerState struct {
	endOffset      int64 // -1 until it fetches
	lastCaughtUpMS int64
	lastFetchMS    int64
	lastFetchEnd   int64 // leader's log end at the last fetch
}

func newPartition(tp kafka.TopicPartition) *partition {
	return &partition{tp: tp, role: RoleIdle, leader: kafka.NoLeader, leaderEpoch: -1}
}

// ReplicaState is a snapshot of a hosted partition.
type ReplicaState struct {
	Role        string
	Leader      kafka.BrokerID
	LeaderEpoch int32
	ZkVersion   int32
	ISR         []kafka.BrokerID
	Pending     []kafka.BrokerID // the proposed ISR, or nil
	EndOffset   int64
	HW          int64
}

// Hosted returns the state of the local replica of tp and whether there is one.
func (b *Broker) Hosted(tp kafka.TopicPartition) (ReplicaState, bool) {
	p := b.partitions[tp]
	if p == nil {
		return ReplicaState{}, false
	}
	s := ReplicaState{Role: p.role, Leader: p.leader, LeaderEpoch: p.leaderEpoch, ZkVersion: p.zkVersion,
		ISR: slices.Clone(p.isr)}
	if p.proposal != nil {
		s.Pending = slices.Clone(p.proposal.ISR)
	}
	if p.log != nil {
		s.EndOffset, s.HW = p.log.EndOffset, p.log.HighWatermark
	}
	return s, true
}

// HostedPartitions returns the partitions that have a local replica, sorted.
func (b *Broker) HostedPartitions() []kafka.TopicPartition {
	return slices.SortedFunc(maps.Keys(b.partitions), kafka.ComparePartitions)
}

// maximalISR returns the union of the committed and proposed ISRs. The controller may already have
// committed the proposal, so the high watermark must wait for both. It mirrors IsrState.maximalIsr.
func (p *partition) maximalISR() []kafka.BrokerID {
	if p.proposal == nil {
		return p.isr
	}
	all := slices.Clone(p.isr)
	for _, r := range p.proposal.ISR {
		if !slices.Contains(all, r) {
			all = append(all, r)
		}
	}
	return all
}

// visitFields calls f for each of the partition's fields in the state document.
func (p *partition) visitFields(f func(after any, field string)) {
	if !p.published {
		return
	}
	f(p.role, "role")
	if p.role == RoleOffline {
		return
	}
	f(env.Int(p.leader), "leader")
	f(env.Int(p.leaderEpoch), "leaderEpoch")
	f(env.Int(p.zkVersion), "zkVersion")
	if p.role == RoleLeader {
		f(env.Ints(p.isr), "isr")
	}
	if p.log != nil {
		f(p.log.EndOffset, "leo")
		f(p.log.HighWatermark, "hw")
	}
}

// stagePartition adds the partition's current state to the next trace event.
func (b *Broker) stagePartition(p *partition) {
	p.published = true
	if !b.tracing() {
		return
	}
	name := p.tp.String()
	if p.role == RoleOffline {
		b.unset("broker", b.id, "replica", name)
	} else if p.role != RoleLeader {
		b.unset("broker", b.id, "replica", name, "isr")
	}
	p.visitFields(func(after any, field string) { b.set(after, "broker", b.id, "replica", name, field) })
	if l := b.disk.Logs[p.tp]; l != nil {
		b.set(l.EndOffset, "broker", b.id, "log", name)
	}
}

// checkOrSetTopicID reports whether id is consistent with the log's topic ID, setting that if it is
// unset. The check precedes log creation, so a log gets its ID only from the second request. It
// mirrors Partition.checkOrSetTopicId.
func (p *partition) checkOrSetTopicID(id kafka.UUID) bool {
	if id.IsZero() || p.log == nil {
		return true
	}
	if p.log.TopicID.IsZero() {
		p.log.TopicID = id
	}
	return p.log.TopicID == id
}

// markOffline makes later requests for the partition fail with KAFKA_STORAGE_ERROR. It mirrors
// ReplicaManager.markPartitionOffline.
func (b *Broker) markOffline(p *partition) {
	b.stopFetching(p)
	p.role, p.log, p.isr, p.proposal, p.followers = RoleOffline, nil, nil, nil, nil
	b.stagePartition(p)
	if b.tracing() {
		b.emit(env.BrokerState, p.tp.String(), "broker.offline")
	}
}

// Append adds n records to a partition that this broker leads. It mirrors
// Partition.appendRecordsToLeader.
func (b *Broker) Append(tp kafka.TopicPartition, n int64) kafka.Error {
	p := b.partitions[tp]
	switch {
	case p == nil:
		return kafka.UNKNOWN_TOPIC_OR_PARTITION
	case p.role == RoleOffline:
		return kafka.KAFKA_STORAGE_ERROR
	case p.role != RoleLeader:
		return kafka.NOT_LEADER_OR_FOLLOWER
	}
	p.log.EndOffset += n
	b.advanceHighWatermark(p)
	b.stagePartition(p)
	if b.tracing() {
		b.emit(env.BrokerState, tp.String(), "broker.append", env.Arg("records", n), env.Arg("leo", p.log.EndOffset))
	}
	b.wakeFollowers(p)
	b.flushSessions()
	return kafka.NONE
}
