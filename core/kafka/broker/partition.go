package broker

import (
	"maps"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
)

// This file holds the broker's state for each partition that it hosts, reports that state for
// display, and takes a partition offline.

// partition is a local replica. It mirrors kafka.cluster.Partition and HostedPartition.
type partition struct {
	tp          kafka.TopicPartition
	role        state.Role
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
	shrinkFailed     bool     // see reportFailedShrink
}

// followerState is the leader's view of a follower. It mirrors kafka.cluster.Replica.
type followerState struct {
	endOffset      int64 // -1 until it fetches
	lastCaughtUpMS int64
	lastFetchMS    int64
	lastFetchEnd   int64 // leader's log end at the last fetch
}

func newPartition(tp kafka.TopicPartition) *partition {
	return &partition{tp: tp, role: state.RoleIdle, leader: kafka.NoLeader, leaderEpoch: -1}
}

// ReplicaState is a snapshot of a hosted partition.
type ReplicaState struct {
	Role        state.Role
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

// unassigned returns the members of a leader's ISR that it does not know as followers, because they
// are not in its assignment. It does not wait for them.
func (p *partition) unassigned() []kafka.BrokerID {
	if p.role != state.RoleLeader {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(p.isr), func(r kafka.BrokerID) bool {
		return r == p.leader || p.followers[r] != nil
	})
}

// changes returns the partition's entries in the state document. It has none until it is staged.
func (p *partition) changes(path state.ReplicaPath) state.Changes {
	switch {
	case !p.published:
		return nil
	case p.role == state.RoleOffline:
		return state.Changes{path.Unset(), path.Role().Set(p.role)}
	}
	unassigned := p.unassigned()
	changes := state.Changes{
		path.Role().Set(p.role),
		path.Leader().Set(p.leader),
		path.LeaderEpoch().Set(p.leaderEpoch),
		path.ZkVersion().Set(p.zkVersion),
		path.ISR().SetIf(p.role == state.RoleLeader, p.isr),
		path.Unassigned().SetIf(len(unassigned) > 0, unassigned),
		path.ReplicationFactor().SetIf(p.role == state.RoleLeader, int64(len(p.assignment.Origin()))),
	}
	if p.log != nil {
		changes.Add(path.LogEndOffset().Set(p.log.EndOffset), path.HighWatermark().Set(p.log.HighWatermark))
	}
	return changes
}

// stagePartition adds the partition's current state to the next trace event.
func (b *Broker) stagePartition(p *partition) {
	p.published = true
	if !b.trace.Enabled() {
		return
	}
	name := p.tp.String()
	b.trace.Stage(p.changes(b.path.Replica(name))...)
	if l := b.disk.Logs[p.tp]; l != nil {
		b.trace.Stage(l.Changes(b.path, name)...)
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
	p.role, p.log, p.isr, p.proposal, p.followers = state.RoleOffline, nil, nil, nil, nil
	b.stagePartition(p)
	if b.trace.Enabled() {
		b.trace.Emit(p.tp.String(), events.PartitionMarkedOffline{})
	}
}
