package broker

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file handles the controller's LeaderAndIsr request: it validates each partition's entry and
// makes the broker its leader or a follower.

// HandleLeaderAndIsr makes this broker the leader or a follower of each partition whose leader
// epoch in the request is newer than the local one. It mirrors KafkaApis.handleLeaderAndIsrRequest
// and ReplicaManager.becomeLeaderOrFollower.
func (b *Broker) HandleLeaderAndIsr(r request.LeaderAndIsr) request.ControlResponse {
	if accept := b.env.Rules().AcceptLeaderAndIsr; accept != nil {
		return b.handleWithRule(r, accept)
	}
	if b.isBrokerEpochStale(r) {
		return rejectAll(r, kafka.STALE_BROKER_EPOCH)
	}
	b.lock()
	defer b.unlock()
	if b.fenceStaleController(r) {
		return rejectAll(r, kafka.STALE_CONTROLLER_EPOCH)
	}
	return b.becomeLeaderOrFollower(r, true)
}

// becomeLeaderOrFollower applies the valid entries of a request. The caller must hold the lock, and
// may skip the leader epoch check only if a custom rule has made it.
func (b *Broker) becomeLeaderOrFollower(r request.LeaderAndIsr, checkLeaderEpoch bool) request.ControlResponse {
	codes := make([]kafka.Error, len(r.Partitions))
	var leaders, followers []int
	for i, x := range r.Partitions {
		b.fixStrayOfEarlierTopic(x)
		codes[i] = b.validatePartitionState(x, checkLeaderEpoch)
		switch {
		case codes[i] != kafka.NONE:
		case x.Leader == b.config.ID:
			leaders = append(leaders, i)
		default:
			followers = append(followers, i)
		}
	}
	for _, i := range leaders {
		codes[i] = b.makeLeader(r.Partitions[i])
	}
	for _, i := range followers {
		codes[i] = b.makeFollower(r.Partitions[i])
	}
	b.afterLeaderAndIsr(r)
	response := request.ControlResponse{
		RequestKind: r.Kind(),
		Errors:      make([]request.PartitionError, len(r.Partitions)),
	}
	for i, x := range r.Partitions {
		response.Errors[i] = request.PartitionError{TopicPartition: x.TopicPartition, Error: codes[i]}
	}
	return response
}

func rejectAll(r request.LeaderAndIsr, err kafka.Error) request.ControlResponse {
	response := request.ControlResponse{RequestKind: r.Kind(), Error: err}
	for _, x := range r.Partitions {
		response.Errors = append(response.Errors, request.PartitionError{TopicPartition: x.TopicPartition, Error: err})
	}
	return response
}

// validatePartitionState checks one entry of a LeaderAndIsr request. As in Kafka, an unknown
// partition is created even if the entry is rejected, and a stale leader epoch is reported as
// STALE_CONTROLLER_EPOCH.
func (b *Broker) validatePartitionState(x request.LeaderAndIsrPartition, checkLeaderEpoch bool) kafka.Error {
	p := b.partitions[x.TopicPartition]
	if p == nil {
		p = newPartition(x.TopicPartition)
		b.partitions[x.TopicPartition] = p
	}
	switch {
	case p.role == state.RoleOffline:
		return b.traceRejection(x, p, kafka.KAFKA_STORAGE_ERROR)
	case !p.checkOrSetTopicID(x.TopicID):
		return b.traceRejection(x, p, kafka.INCONSISTENT_TOPIC_ID)
	case x.LeaderEpoch <= p.leaderEpoch && checkLeaderEpoch:
		return b.traceRejection(x, p, kafka.STALE_CONTROLLER_EPOCH)
	case !slices.Contains(x.Assignment.Replicas, b.config.ID):
		return b.traceRejection(x, p, kafka.UNKNOWN_TOPIC_OR_PARTITION)
	}
	return kafka.NONE
}

// traceRejection records that x is rejected with err, and returns err.
func (b *Broker) traceRejection(x request.LeaderAndIsrPartition, p *partition, err kafka.Error) kafka.Error {
	if b.trace.Enabled() {
		b.trace.Read(b.path.Replica(x.TopicPartition.String()).LeaderEpoch().Path)
		b.trace.Emit(x.TopicPartition.String(), events.LeaderAndIsrRejected{
			LeaderEpoch: x.LeaderEpoch, CurrentEpoch: p.leaderEpoch, Error: err,
		})
	}
	return err
}

// makeLeader makes this broker the leader of a partition. It mirrors Partition.makeLeader.
func (b *Broker) makeLeader(x request.LeaderAndIsrPartition) kafka.Error {
	p := b.partitions[x.TopicPartition]
	b.stopFetching(p)
	p.assignment, p.isr, p.proposal = x.Assignment, slices.Clone(x.ISR), nil
	if err := b.ensureLog(p, x.IsNew); err != kafka.NONE {
		return reportedLogError(err)
	}
	p.epochStartOffset = p.log.EndOffset
	p.leaderEpoch, p.zkVersion, p.controllerEpoch = x.LeaderEpoch, x.ZkVersion, x.ControllerEpoch
	b.proposals.clear(p.tp)
	p.log.startEpoch(p.leaderEpoch)
	b.resetFollowers(p)
	p.role, p.leader = state.RoleLeader, b.config.ID
	b.advanceHighWatermark(p)
	b.stagePartition(p)
	if b.trace.Enabled() {
		b.trace.Emit(p.tp.String(), events.BecameLeader{LeaderEpoch: p.leaderEpoch, ISR: p.isr, ZkVersion: p.zkVersion})
	}
	b.wakeFollowers(p)
	return kafka.NONE
}

// resetFollowers initializes follower state for a new leader epoch. ISR members count as caught up,
// which gives them the full lag time to start fetching.
func (b *Broker) resetFollowers(p *partition) {
	wasLeader, old := p.role == state.RoleLeader, p.followers
	p.followers = map[kafka.BrokerID]*followerState{}
	replicas := p.assignment.Replicas
	replicas = b.fixUnassignedIsr(p, replicas)
	for _, r := range kafka.Without(replicas, []kafka.BrokerID{b.config.ID}) {
		f := &followerState{endOffset: -1}
		if wasLeader && old[r] != nil {
			f = old[r]
		}
		f.lastFetchEnd, f.lastFetchMS, f.lastCaughtUpMS = p.epochStartOffset, b.env.Now(), 0
		if slices.Contains(p.isr, r) {
			f.lastCaughtUpMS = b.env.Now()
		}
		p.followers[r] = f
	}
}

// makeFollower makes this broker a follower of a partition. If the leader is not alive according to
// the metadata cache, it only creates the log, keeps the old leader epoch and still returns NONE.
// It mirrors ReplicaManager.makeFollowers.
func (b *Broker) makeFollower(x request.LeaderAndIsrPartition) kafka.Error {
	p := b.partitions[x.TopicPartition]
	leader, alive := b.metadata.aliveBroker(x.Leader)
	if !alive {
		if err := b.ensureLog(p, x.IsNew); err != kafka.NONE {
			return reportedLogError(err)
		}
		b.stagePartition(p)
		if b.trace.Enabled() {
			b.trace.Read(b.path.Metadata().Brokers().Path)
			b.trace.Emit(p.tp.String(), events.LeaderUnavailable{Leader: x.Leader, LeaderEpoch: x.LeaderEpoch})
		}
		return kafka.NONE
	}
	p.assignment, p.isr, p.proposal = x.Assignment, nil, nil
	if err := b.ensureLog(p, x.IsNew); err != kafka.NONE {
		return reportedLogError(err)
	}
	p.leaderEpoch, p.zkVersion = x.LeaderEpoch, x.ZkVersion
	b.proposals.clear(p.tp)
	p.role, p.leader, p.followers = state.RoleFollower, x.Leader, nil
	b.sourceBrokers[x.Leader] = leader
	b.stagePartition(p)
	if b.trace.Enabled() {
		b.trace.Emit(p.tp.String(), events.BecameFollower{
			Leader: p.leader, LeaderEpoch: p.leaderEpoch, ZkVersion: p.zkVersion,
		})
	}
	b.wakeFollowers(p)
	if b.shuttingDown {
		b.stopFetching(p)
	} else {
		b.startFetching(p)
	}
	return kafka.NONE
}

// reportedLogError maps a failure to create a log to the code in the response. Only storage errors
// are reported; the controller never learns that a topic config could not be read.
func reportedLogError(err kafka.Error) kafka.Error {
	if err == kafka.KAFKA_STORAGE_ERROR {
		return err
	}
	return kafka.NONE
}

// afterLeaderAndIsr marks each requested partition that has no log as offline, even if its entry
// was rejected. It then completes waiting fetches and starts new ones.
func (b *Broker) afterLeaderAndIsr(r request.LeaderAndIsr) {
	for _, x := range r.Partitions {
		if p := b.partitions[x.TopicPartition]; p != nil && p.log == nil && p.role != state.RoleOffline {
			b.markOffline(p)
		}
	}
	b.flushSessions()
	b.sendFetches()
}
