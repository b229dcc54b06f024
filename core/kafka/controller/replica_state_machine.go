package controller

import (
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
)

// This file implements the controller's state transitions for replicas, from creation to deletion,
// and the ZooKeeper updates that remove offline replicas from the ISR.

// replicaStateMachine tracks the life cycle of each replica. Its transitions start and stop
// replicas on brokers and remove failed replicas from the ISR. It mirrors ZkReplicaStateMachine.
//
//	state                      meaning
//	NewReplica                 being added by topic creation or reassignment
//	OnlineReplica              running as a leader or follower, not necessarily in sync
//	OfflineReplica             stopped, or on a failed broker or log directory
//	ReplicaDeletionStarted     the broker was asked to delete it
//	ReplicaDeletionSuccessful  deleted
//	ReplicaDeletionIneligible  cannot be deleted at the moment
//	NonExistentReplica         not created yet, or removed from the assignment
//
// The valid transitions are defined with [kafka.ReplicaState].
type replicaStateMachine struct {
	ctx   *controllerContext
	zk    *zkclient.Client
	trace *tracer
	batch *requestBatch
}

func newReplicaStateMachine(c *Controller) *replicaStateMachine {
	return &replicaStateMachine{
		ctx:   c.ctx,
		zk:    c.zk.OwnedBy(state.OwnedByReplicaStateMachine),
		trace: c.trace,
		batch: newRequestBatch(state.OwnedByReplicaStateMachine, c),
	}
}

// startup derives each replica's state from the cache. It then resends the leader and ISR to all
// online replicas, in case the previous controller died before sending them, and removes the other
// replicas from the ISRs. It mirrors ReplicaStateMachine.startup.
func (m *replicaStateMachine) startup() error {
	ctx := m.ctx
	all := ctx.replicasForPartitions(ctx.allPartitions())
	var online, offline []kafka.PartitionReplica
	for _, r := range all {
		if ctx.isReplicaOnline(r.Replica, r.TopicPartition) {
			ctx.putReplicaState(r, kafka.OnlineReplica)
			online = append(online, r)
		} else {
			// Kafka uses this state for any replica that is down, in case its topic is being deleted.
			ctx.putReplicaState(r, kafka.ReplicaDeletionIneligible)
			offline = append(offline, r)
		}
	}
	m.trace.replicaStatesInitialized()
	if err := m.handleStateChanges(ctx.order.MutableReplicaSet(online), kafka.OnlineReplica); err != nil {
		return err
	}
	return m.handleStateChanges(ctx.order.MutableReplicaSet(offline), kafka.OfflineReplica)
}

// handleStateChanges moves replicas to the target state and sends the resulting requests. It
// returns an error only if the controller has moved; other errors are traced and dropped. It
// mirrors ZkReplicaStateMachine.handleStateChanges.
func (m *replicaStateMachine) handleStateChanges(
	replicas []kafka.PartitionReplica, target kafka.ReplicaState,
) error {
	if len(replicas) == 0 {
		return nil
	}
	err := m.applyAndSend(replicas, target)
	if err == nil {
		return nil
	}
	m.trace.batchUpdated(m.batch)
	if isControllerMoved(err) {
		m.trace.replicaChangesFenced(target, err)
		return err
	}
	m.trace.replicaChangesAborted(target, err)
	return nil
}

// applyAndSend performs the transitions, broker by broker, within one request batch.
func (m *replicaStateMachine) applyAndSend(
	replicas []kafka.PartitionReplica, target kafka.ReplicaState,
) error {
	if err := m.batch.newBatch(); err != nil {
		return err
	}
	byBroker := map[kafka.BrokerID][]kafka.PartitionReplica{}
	for _, r := range replicas {
		byBroker[r.Replica] = append(byBroker[r.Replica], r)
	}
	for _, b := range m.ctx.order.GroupedByBroker(sortedKeys(byBroker)) {
		if err := m.doHandleStateChanges(b, byBroker[b], target); err != nil {
			return err
		}
	}
	return m.batch.sendRequestsToBrokers(m.ctx.epoch)
}

// doHandleStateChanges performs the valid transitions for the replicas on broker b and skips the
// invalid ones. It mirrors ZkReplicaStateMachine.doHandleStateChanges.
func (m *replicaStateMachine) doHandleStateChanges(
	b kafka.BrokerID, replicas []kafka.PartitionReplica, target kafka.ReplicaState,
) error {
	ctx := m.ctx
	for _, r := range replicas {
		if ctx.replicaState(r) == 0 {
			ctx.putReplicaState(r, kafka.NonExistentReplica)
		}
	}
	m.trace.replicaStatesDefaulted()
	valid := make([]kafka.PartitionReplica, 0, len(replicas))
	for _, r := range replicas {
		if ctx.replicaState(r).CanBecome(target) {
			valid = append(valid, r)
		} else {
			m.trace.invalidReplicaTransition(ctx, r, target)
		}
	}
	switch target {
	case kafka.NewReplica:
		m.toNew(valid)
	case kafka.OnlineReplica:
		return m.toOnline(valid)
	case kafka.OfflineReplica:
		return m.toOffline(b, valid)
	case kafka.ReplicaDeletionStarted:
		m.toDeletionStarted(valid)
	case kafka.NonExistentReplica:
		return m.toNonExistent(valid)
	default:
		for _, r := range valid {
			m.transition(r, target)
		}
	}
	return nil
}

// toNew starts replicas as followers if their partition already has a leader, as it does during a
// reassignment. The current leader cannot become a new replica.
func (m *replicaStateMachine) toNew(replicas []kafka.PartitionReplica) {
	ctx := m.ctx
	var moved []kafka.PartitionReplica
	for _, r := range replicas {
		info, ok := ctx.leadership(r.TopicPartition)
		if ok && info.Leader == r.Replica {
			m.trace.leaderCannotBeNew(ctx, r)
			continue
		}
		if ok {
			a := ctx.assignment(r.TopicPartition)
			m.batch.addLeaderAndIsr([]kafka.BrokerID{r.Replica}, r.TopicPartition, info, a, true)
		}
		moved = append(moved, r)
	}
	m.trace.batchUpdated(m.batch)
	for _, r := range moved {
		m.transition(r, kafka.NewReplica)
	}
}

// toOnline sends each replica the current leader and ISR. Replicas in NewReplica change state
// without a request, because partition creation or reassignment sends its own.
func (m *replicaStateMachine) toOnline(replicas []kafka.PartitionReplica) error {
	ctx := m.ctx
	for _, r := range replicas {
		a := ctx.assignment(r.TopicPartition)
		if ctx.replicaState(r) != kafka.NewReplica {
			if info, ok := ctx.leadership(r.TopicPartition); ok {
				m.batch.addLeaderAndIsr([]kafka.BrokerID{r.Replica}, r.TopicPartition, info, a, false)
			}
		} else if !slices.Contains(a.Replicas, r.Replica) {
			m.trace.replicaNotAssigned(ctx, r)
			a.Replicas = append(slices.Clone(a.Replicas), r.Replica)
			if err := ctx.putAssignment(r.TopicPartition, a); err != nil {
				return err
			}
		}
	}
	m.trace.batchUpdated(m.batch)
	for _, r := range replicas {
		m.transition(r, kafka.OnlineReplica)
	}
	return nil
}

// toOffline stops the replicas on broker b, removes b from their ISRs, and notifies the remaining
// replicas. Leaders can then acknowledge acks=all writes without waiting for b to time out. If b is
// dead, the batch drops its StopReplica request.
func (m *replicaStateMachine) toOffline(b kafka.BrokerID, replicas []kafka.PartitionReplica) error {
	ctx := m.ctx
	var initialized, uninitialized []kafka.TopicPartition
	for _, r := range replicas {
		m.batch.addStopReplica([]kafka.BrokerID{b}, r.TopicPartition, false)
		if _, ok := ctx.leadership(r.TopicPartition); ok {
			initialized = append(initialized, r.TopicPartition)
		} else {
			uninitialized = append(uninitialized, r.TopicPartition)
		}
	}
	m.trace.batchUpdated(m.batch)
	updated, err := m.removeReplicasFromIsr(b, initialized)
	if err != nil {
		return err
	}
	for _, tp := range initialized {
		info, ok := updated[tp]
		if ok && !ctx.isTopicQueuedUpForDeletion(tp.Topic) {
			a := ctx.assignment(tp)
			others := kafka.Without(a.Replicas, []kafka.BrokerID{b})
			m.batch.addLeaderAndIsr(others, tp, info, a, false)
		}
	}
	m.trace.batchUpdated(m.batch)
	for _, tp := range initialized {
		if _, ok := updated[tp]; ok {
			m.transition(kafka.PartitionReplica{TopicPartition: tp, Replica: b}, kafka.OfflineReplica)
		}
	}
	if len(uninitialized) > 0 {
		m.batch.addUpdateMetadata(ctx.liveOrShuttingDownBrokerIDs(), uninitialized)
		m.trace.batchUpdated(m.batch)
	}
	for _, tp := range uninitialized {
		m.transition(kafka.PartitionReplica{TopicPartition: tp, Replica: b}, kafka.OfflineReplica)
	}
	return nil
}

// toDeletionStarted asks the brokers to delete the replicas' logs.
func (m *replicaStateMachine) toDeletionStarted(replicas []kafka.PartitionReplica) {
	for _, r := range replicas {
		m.batch.addStopReplica([]kafka.BrokerID{r.Replica}, r.TopicPartition, true)
	}
	m.trace.batchUpdated(m.batch)
	for _, r := range replicas {
		m.transition(r, kafka.ReplicaDeletionStarted)
	}
}

// toNonExistent removes replicas from the cached assignments and discards their states.
func (m *replicaStateMachine) toNonExistent(replicas []kafka.PartitionReplica) error {
	ctx := m.ctx
	for _, r := range replicas {
		a := ctx.assignment(r.TopicPartition)
		if err := ctx.putAssignment(r.TopicPartition, a.RemoveReplica(r.Replica)); err != nil {
			return err
		}
		from := ctx.replicaState(r)
		ctx.removeReplicaState(r)
		m.trace.replicaTransition(r, from, kafka.NonExistentReplica)
	}
	return nil
}

// transition records a state change that has already been validated.
func (m *replicaStateMachine) transition(r kafka.PartitionReplica, target kafka.ReplicaState) {
	from := m.ctx.replicaState(r)
	m.ctx.putReplicaState(r, target)
	m.trace.replicaTransition(r, from, target)
}

// removeReplicasFromIsr removes broker b from the ISRs of partitions, retrying version conflicts.
// It returns the resulting state of each partition that succeeded, including those whose ISR did
// not contain b. It mirrors ZkReplicaStateMachine.removeReplicasFromIsr.
func (m *replicaStateMachine) removeReplicasFromIsr(
	b kafka.BrokerID, partitions []kafka.TopicPartition,
) (map[kafka.TopicPartition]kafka.Leadership, error) {
	done := map[kafka.TopicPartition]kafka.Leadership{}
	for len(partitions) > 0 {
		retry, err := m.doRemoveReplicasFromIsr(b, partitions, done)
		if err != nil {
			return nil, err
		}
		partitions = retry
	}
	return done, nil
}

// doRemoveReplicasFromIsr makes one read-modify-write attempt, adds the successes to done, and
// returns the partitions to retry. It mirrors ZkReplicaStateMachine.doRemoveReplicasFromIsr.
func (m *replicaStateMachine) doRemoveReplicasFromIsr(
	b kafka.BrokerID,
	partitions []kafka.TopicPartition,
	done map[kafka.TopicPartition]kafka.Leadership,
) ([]kafka.TopicPartition, error) {
	ctx := m.ctx
	responses, err := m.zk.GetTopicPartitionStatesRaw(partitions)
	if err != nil {
		for _, tp := range partitions {
			m.logFailedStateChange(tp, b, err)
		}
		return nil, nil
	}
	var updates []zkclient.PartitionLeaderAndIsr
	for i, tp := range partitions {
		info, ok, err := decodeState(tp, responses[i])
		switch {
		case err != nil:
			m.logFailedStateChange(tp, b, err)
		case !ok && ctx.isTopicQueuedUpForDeletion(tp.Topic):
			// Not an error during deletion. The replica keeps its state.
		case !ok:
			m.logFailedStateChange(tp, b,
				stateChangeFailed("failed to change state of replica %d for partition %s since the "+
					"leader and isr path is empty in ZooKeeper", b, tp))
		case info.ControllerEpoch > ctx.epoch:
			m.logFailedStateChange(tp, b,
				stateChangeFailed("leader and isr path of %s was written by another controller: its "+
					"epoch is %d, ours is %d",
					tp, info.ControllerEpoch, ctx.epoch))
		case !slices.Contains(info.ISR, b):
			// Typically the election that preceded this call has already removed b.
			done[tp] = kafka.Leadership{LeaderAndIsr: info.LeaderAndIsr, ControllerEpoch: ctx.epoch}
			if err := ctx.putLeadership(tp, done[tp]); err != nil {
				return nil, err
			}
		default:
			shrunk := withoutReplica(info.LeaderAndIsr, b)
			updates = append(updates, zkclient.PartitionLeaderAndIsr{TopicPartition: tp, LeaderAndIsr: shrunk})
			m.trace.isrShrunk(tp, b, info.LeaderAndIsr, shrunk)
		}
	}
	m.trace.alreadyOutOfIsr(b)
	updates = ctx.orderShrinkUpdates(updates, partitions, done)
	written, err := m.zk.UpdateLeaderAndIsr(updates, ctx.epoch, ctx.epochZkVersion)
	if err != nil {
		return nil, err
	}
	for _, f := range written.Finished {
		if f.Err != nil {
			m.logFailedStateChange(f.TopicPartition, b, f.Err)
			continue
		}
		done[f.TopicPartition] = kafka.Leadership{LeaderAndIsr: f.LeaderAndIsr, ControllerEpoch: ctx.epoch}
		if err := ctx.putLeadership(f.TopicPartition, done[f.TopicPartition]); err != nil {
			return nil, err
		}
	}
	m.trace.shrunkIsrsStored(b)
	return written.PartitionsToRetry, nil
}

// withoutReplica returns the partition state after replica b goes offline.
//
// The last ISR member is never removed. It is the only replica known to hold every committed
// record, and keeping it listed allows a clean election when it returns.
func withoutReplica(l kafka.LeaderAndIsr, b kafka.BrokerID) kafka.LeaderAndIsr {
	if l.Leader == b {
		l.Leader = kafka.NoLeader
	}
	if len(l.ISR) > 1 {
		l.ISR = kafka.Without(l.ISR, []kafka.BrokerID{b})
	}
	l.LeaderEpoch++ // even if the leader stays, since brokers ignore a state whose epoch is not newer
	return l
}

// logFailedStateChange reports that a replica could not be taken offline and keeps its state. It
// mirrors ZkReplicaStateMachine.logFailedStateChange.
func (m *replicaStateMachine) logFailedStateChange(
	tp kafka.TopicPartition, b kafka.BrokerID, err error,
) {
	m.trace.replicaTransitionFailed(m.ctx, kafka.PartitionReplica{TopicPartition: tp, Replica: b}, err)
}
