package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file moves partitions between the NonExistent, New, Online and Offline states, and writes
// the first leader and ISR of a new partition to ZooKeeper.

// partitionStateMachine tracks whether each partition has a working leader, and elects one when it
// does not. It mirrors ZkPartitionStateMachine.
//
//	state                 meaning                       valid previous states
//	NewPartition          assigned, never had a leader  NonExistent
//	OnlinePartition       has a leader                  New, Online, Offline
//	OfflinePartition      lost its leader               New, Online, Offline
//	NonExistentPartition  not created yet, or deleted   Offline
//
// Only the transition to OnlinePartition writes to ZooKeeper and sends requests. The states
// themselves exist only in the controller's memory.
type partitionStateMachine struct {
	env    env.Env
	config *Config
	ctx    *controllerContext
	zk     *zkclient.Client
	trace  *tracer
	batch  *requestBatch
}

func newPartitionStateMachine(c *Controller) *partitionStateMachine {
	return &partitionStateMachine{
		env:    c.env,
		config: &c.config,
		ctx:    c.ctx,
		zk:     c.zk.OwnedBy(state.OwnedByPartitionStateMachine),
		trace:  c.trace,
		batch:  newRequestBatch(state.OwnedByPartitionStateMachine, c),
	}
}

// startup derives each partition's state from the cache, then tries to bring new and offline
// partitions online. It mirrors PartitionStateMachine.startup.
func (m *partitionStateMachine) startup() error {
	ctx := m.ctx
	for _, tp := range ctx.allPartitions() {
		info, ok := ctx.leadership(tp)
		switch {
		case !ok:
			ctx.putPartitionState(tp, kafka.NewPartition)
		case ctx.isReplicaOnline(info.Leader, tp):
			ctx.putPartitionState(tp, kafka.OnlinePartition)
		default:
			ctx.putPartitionState(tp, kafka.OfflinePartition)
		}
	}
	m.trace.partitionStatesInitialized()
	return m.triggerOnlinePartitionStateChange()
}

// triggerOnlinePartitionStateChange tries to find a leader for every new or offline partition,
// except in topics queued for deletion. It mirrors
// PartitionStateMachine.triggerOnlinePartitionStateChange.
func (m *partitionStateMachine) triggerOnlinePartitionStateChange() error {
	return m.triggerOnline(m.ctx.partitionsNewOrOffline())
}

// triggerOnlineForTopic is triggerOnlinePartitionStateChange for a single topic.
func (m *partitionStateMachine) triggerOnlineForTopic(topic string) error {
	return m.triggerOnline(filter(m.ctx.partitionsForTopic(topic), func(tp kafka.TopicPartition) bool {
		s := m.ctx.partitionState(tp)
		return s == kafka.NewPartition || s == kafka.OfflinePartition
	}))
}

func (m *partitionStateMachine) triggerOnline(partitions []kafka.TopicPartition) error {
	eligible := filter(partitions, func(tp kafka.TopicPartition) bool {
		return !m.ctx.isTopicQueuedUpForDeletion(tp.Topic)
	})
	partitions = m.ctx.order.PartitionSubset(len(partitions), eligible)
	_, err := m.handleStateChanges(partitions, kafka.OnlinePartition, offlineStrategy(false))
	return err
}

// handleStateChanges moves partitions to the target state and sends the resulting requests. A
// strategy is required only for OnlinePartition. It returns the outcomes of the elections held. It
// mirrors ZkPartitionStateMachine.handleStateChanges.
//
// The error is non-nil only if the controller has moved. Any other error is reported as the outcome
// of every partition, including those whose transition had succeeded.
func (m *partitionStateMachine) handleStateChanges(
	partitions []kafka.TopicPartition, target kafka.PartitionState, s *electionStrategy,
) (electionOutcomes, error) {
	if len(partitions) == 0 {
		return nil, nil
	}
	results, err := m.applyAndSend(partitions, target, s)
	if err == nil {
		return results, nil
	}
	m.trace.batchUpdated(m.batch)
	if isControllerMoved(err) {
		m.trace.partitionChangesFenced(target, err)
		return nil, err
	}
	m.trace.partitionChangesAborted(partitions, target, err)
	results = electionOutcomes{}
	for _, tp := range partitions {
		results[tp] = electionOutcome{err: err}
	}
	return results, nil
}

// applyAndSend performs the transitions within one request batch.
func (m *partitionStateMachine) applyAndSend(
	partitions []kafka.TopicPartition, target kafka.PartitionState, s *electionStrategy,
) (electionOutcomes, error) {
	if err := m.batch.newBatch(); err != nil {
		return nil, err
	}
	results, err := m.doHandleStateChanges(partitions, target, s)
	if err != nil {
		return nil, err
	}
	if err := m.batch.sendRequestsToBrokers(m.ctx.epoch); err != nil {
		return nil, err
	}
	return results, nil
}

// doHandleStateChanges performs the valid transitions and skips the invalid ones. It mirrors
// ZkPartitionStateMachine.doHandleStateChanges.
func (m *partitionStateMachine) doHandleStateChanges(
	partitions []kafka.TopicPartition, target kafka.PartitionState, s *electionStrategy,
) (electionOutcomes, error) {
	ctx := m.ctx
	for _, tp := range partitions {
		if !ctx.hasState(tp) {
			ctx.putPartitionState(tp, kafka.NonExistentPartition)
		}
	}
	m.trace.partitionStatesDefaulted()
	valid := make([]kafka.TopicPartition, 0, len(partitions))
	for _, tp := range partitions {
		if ctx.partitionState(tp).CanBecome(target) {
			valid = append(valid, tp)
		} else {
			m.trace.invalidPartitionTransition(ctx, tp, target)
		}
	}
	if target != kafka.OnlinePartition {
		for _, tp := range valid {
			m.transition(tp, target)
		}
		return nil, nil
	}

	// A new partition has no state znode yet, and so no ISR to elect from.
	isNew := func(tp kafka.TopicPartition) bool {
		return ctx.partitionState(tp) == kafka.NewPartition
	}
	uninitialized := filter(valid, isNew)
	toElect := filter(valid, func(tp kafka.TopicPartition) bool { return !isNew(tp) })
	if len(uninitialized) > 0 {
		created, err := m.initializeLeaderAndIsrForPartitions(uninitialized)
		if err != nil {
			return nil, err
		}
		for _, tp := range created {
			m.transition(tp, kafka.OnlinePartition)
		}
	}
	if len(toElect) == 0 {
		return nil, nil
	}
	results, err := m.electLeaderForPartitions(toElect, s)
	if err != nil {
		return nil, err
	}
	for _, tp := range toElect {
		if r, ok := results[tp]; ok && r.err == nil {
			m.transition(tp, kafka.OnlinePartition)
		}
	}
	return results, nil
}

// initializeLeaderAndIsrForPartitions creates the state znodes of new partitions and returns the
// partitions for which it succeeded. With no data yet, every live replica is in sync, and the first
// becomes the leader. A partition without a live replica stays in NewPartition. It mirrors
// ZkPartitionStateMachine.initializeLeaderAndIsrForPartitions.
func (m *partitionStateMachine) initializeLeaderAndIsrForPartitions(
	partitions []kafka.TopicPartition,
) ([]kafka.TopicPartition, error) {
	ctx := m.ctx
	states := map[kafka.TopicPartition]kafka.Leadership{}
	var toCreate []kafka.TopicPartition
	for _, tp := range partitions {
		live := filter(ctx.assignment(tp).Replicas, func(b kafka.BrokerID) bool {
			return ctx.isReplicaOnline(b, tp)
		})
		if len(live) == 0 {
			m.trace.noLiveReplica(ctx, tp)
			continue
		}
		states[tp] = kafka.Leadership{
			ControllerEpoch: ctx.epoch,
			LeaderAndIsr: kafka.LeaderAndIsr{
				Leader:      live[0],
				LeaderEpoch: kafka.InitialLeaderEpoch,
				ISR:         live,
			},
		}
		toCreate = append(toCreate, tp)
		m.trace.initialLeaderChosen(ctx, tp, states[tp].LeaderAndIsr)
	}
	errs, err := m.createStateZNodes(toCreate, states)
	if isControllerMoved(err) {
		return nil, err
	}
	if err != nil {
		for _, tp := range toCreate {
			m.logFailedStateChange(tp, err)
		}
		return nil, nil
	}
	// The failures come first, so that their trace events do not fall between the changes below.
	var created []kafka.TopicPartition
	for i, tp := range toCreate {
		if errs[i] != nil {
			m.logFailedStateChange(tp, errs[i])
		} else {
			created = append(created, tp)
		}
	}
	for _, tp := range created {
		if err := ctx.putLeadership(tp, states[tp]); err != nil {
			return nil, err
		}
		m.batch.addLeaderAndIsr(states[tp].ISR, tp, states[tp], ctx.assignment(tp), true)
	}
	m.trace.leadershipStored(m.batch)
	return created, nil
}

// createStateZNodes creates the state znodes and returns one error, or nil, per partition.
func (m *partitionStateMachine) createStateZNodes(
	partitions []kafka.TopicPartition, states map[kafka.TopicPartition]kafka.Leadership,
) ([]error, error) {
	list := make([]zkclient.PartitionLeadership, len(partitions))
	for i, tp := range partitions {
		list[i] = zkclient.PartitionLeadership{TopicPartition: tp, Leadership: states[tp]}
	}
	responses, err := m.zk.CreateTopicPartitionStatesRaw(list, m.ctx.epochZkVersion)
	if err != nil {
		return nil, err
	}
	errs := make([]error, len(partitions))
	for i, tp := range partitions {
		if responses[i].Err != zk.OK {
			errs[i] = &zkclient.Error{Code: responses[i].Err, Path: zkdata.TopicPartitionStatePath(tp)}
		}
	}
	return errs, nil
}

// transition records a state change that has already been validated.
func (m *partitionStateMachine) transition(tp kafka.TopicPartition, target kafka.PartitionState) {
	from := m.ctx.partitionState(tp)
	m.ctx.putPartitionState(tp, target)
	m.trace.partitionTransition(tp, from, target)
}

// logFailedStateChange reports that tp could not be brought online and keeps its state. It mirrors
// ZkPartitionStateMachine.logFailedStateChange.
func (m *partitionStateMachine) logFailedStateChange(tp kafka.TopicPartition, err error) {
	m.trace.partitionTransitionFailed(m.ctx, tp, err)
}
