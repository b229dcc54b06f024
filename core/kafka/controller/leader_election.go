package controller

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
)

// This file handles preferred and unclean leader elections that an operator requests through the
// ElectLeaders API, the znode /admin/preferred_replica_election, or a config change. The partition
// state machine carries them out.

// electionType is the kind of election requested. It mirrors ElectionType.
type electionType uint8

const (
	preferredElection electionType = iota
	uncleanElection
)

func (t electionType) String() string { return [...]string{"PREFERRED", "UNCLEAN"}[t] }

// ElectionResult is the outcome of [Controller.ElectLeaders] for one partition.
type ElectionResult struct {
	Leader kafka.BrokerID // valid only if Error is NONE
	Error  kafka.Error
}

// ElectLeaders enqueues preferred leader elections or, if unclean is set, elections that may choose
// a leader outside the ISR. It mirrors KafkaController.electLeaders.
func (c *Controller) ElectLeaders(
	partitions []kafka.TopicPartition,
	unclean bool,
	reply func(map[kafka.TopicPartition]ElectionResult),
) {
	t := preferredElection
	if unclean {
		t = uncleanElection
	}
	c.putEvent(replicaLeaderElection{
		partitions: partitions,
		election:   t,
		trigger:    events.AdminClientTriggered,
		reply:      reply,
	})
}

// processReplicaLeaderElection runs elections for the requested partitions that need one. A
// partition that has never had a leader fails the whole event, and the client gets no response. It
// mirrors KafkaController.processReplicaLeaderElection.
func (c *Controller) processReplicaLeaderElection(ev replicaLeaderElection) error {
	if !c.IsActive() {
		ev.respondWithError(kafka.NOT_CONTROLLER)
		return nil
	}
	partitions := c.ctx.order.PartitionSet(ev.partitions)
	if ev.trigger != events.AdminClientTriggered {
		exists, err := c.registerPreferredElectionHandler()
		if err != nil || !exists {
			return err
		}
	}
	if partitions == nil {
		var err error
		if partitions, err = c.zk.GetPreferredReplicaElection(); err != nil {
			return err
		}
		partitions = c.ctx.order.PartitionSet(partitions)
	}
	responses := map[kafka.TopicPartition]ElectionResult{}
	var electable []kafka.TopicPartition
	for _, tp := range partitions {
		switch {
		case !c.ctx.isAssigned(tp):
			responses[tp] = ElectionResult{Error: kafka.UNKNOWN_TOPIC_OR_PARTITION}
		case c.deletionManager.isTopicQueuedUpForDeletion(tp.Topic):
			responses[tp] = ElectionResult{Error: kafka.INVALID_TOPIC_EXCEPTION}
		default:
			needed, err := c.electionNeeded(tp, ev.election)
			if err != nil {
				return err
			}
			if needed {
				electable = append(electable, tp)
			} else {
				responses[tp] = ElectionResult{Error: kafka.ELECTION_NOT_NEEDED}
			}
		}
	}
	electable = c.ctx.order.PartitionSubset(len(partitions), electable)
	results, err := c.onReplicaElection(electable, ev.election, ev.trigger)
	if err != nil {
		return err
	}
	for tp, r := range results {
		responses[tp] = ElectionResult{r.info.Leader, electionError(ev.election, r.err)}
	}
	ev.respond(responses)
	return nil
}

// electionNeeded reports whether an election could improve tp: a preferred election if another
// replica leads, an unclean election if no live broker does.
func (c *Controller) electionNeeded(tp kafka.TopicPartition, t electionType) (bool, error) {
	info, ok := c.ctx.leadership(tp)
	if !ok {
		return false, missingLeadership(tp)
	}
	if t == uncleanElection {
		return info.Leader == kafka.NoLeader || !c.ctx.isLive(info.Leader), nil
	}
	a := c.ctx.assignment(tp)
	if len(a.Replicas) == 0 {
		return false, noPreferredReplica(tp)
	}
	return info.Leader != a.Replicas[0], nil
}

// onReplicaElection elects leaders for partitions. Only an admin client's request overrides
// unclean.leader.election.enable. It mirrors KafkaController.onReplicaElection.
func (c *Controller) onReplicaElection(
	partitions []kafka.TopicPartition, kind electionType, trigger events.Trigger,
) (electionOutcomes, error) {
	s := &electionStrategy{kind: events.PreferredStrategy}
	if kind == uncleanElection {
		s = offlineStrategy(trigger == events.AdminClientTriggered)
	}
	c.trace.electionRequested(partitions, kind, trigger)
	results, err := c.partitionStateMachine.handleStateChanges(partitions, kafka.OnlinePartition, s)
	if trigger == events.AdminClientTriggered {
		return results, err
	}
	if cleanErr := c.removePartitionsFromPreferredReplicaElection(partitions, trigger); cleanErr != nil {
		return nil, cleanErr
	}
	return results, err
}

// resumePreferredReplicaElections runs, during failover, the elections still listed in
// /admin/preferred_replica_election. As in Kafka 2.8.2, a listed partition that has never had a
// leader aborts the failover. See KafkaController.fetchPendingPreferredReplicaElections.
func (c *Controller) resumePreferredReplicaElections() error {
	listed, err := c.zk.GetPreferredReplicaElection()
	if err != nil {
		return err
	}
	var pending []kafka.TopicPartition
	for _, tp := range c.ctx.order.PartitionSet(listed) {
		if c.fixLeaderlessElection(tp) {
			continue
		}
		a := c.ctx.assignment(tp)
		if len(a.Replicas) == 0 {
			continue
		}
		info, ok := c.ctx.leadership(tp)
		if !ok {
			return missingLeadership(tp)
		}
		if info.Leader != a.Replicas[0] && !c.deletionManager.isTopicQueuedUpForDeletion(tp.Topic) {
			pending = append(pending, tp)
		}
	}
	c.trace.pendingElectionsLoaded(listed, pending)
	_, err = c.onReplicaElection(pending, preferredElection, events.ZkTriggered)
	return err
}

// removePartitionsFromPreferredReplicaElection reports each election's outcome. If the request came
// from the znode, it deletes the znode, even after failed elections, and enqueues an event that
// sets the watch again. It mirrors KafkaController.removePartitionsFromPreferredReplicaElection.
func (c *Controller) removePartitionsFromPreferredReplicaElection(
	partitions []kafka.TopicPartition, trigger events.Trigger,
) error {
	for _, tp := range partitions {
		if c.fixLeaderlessElection(tp) {
			continue
		}
		info, ok := c.ctx.leadership(tp)
		if !ok {
			return missingLeadership(tp)
		}
		c.trace.preferredElectionFinished(tp, info.Leader, c.ctx.assignment(tp).Replicas[0])
	}
	if trigger != events.ZkTriggered {
		return nil
	}
	if err := c.zk.DeletePreferredReplicaElection(c.ctx.epochZkVersion); err != nil {
		return err
	}
	c.putEvent(replicaLeaderElection{election: preferredElection, trigger: events.ZkTriggered})
	return nil
}

// electionError maps the outcome of an election to the error code for the client.
func electionError(t electionType, err error) kafka.Error {
	switch {
	case err == nil:
		return kafka.NONE
	case isStateChangeFailed(err) && t == preferredElection:
		return kafka.PREFERRED_LEADER_NOT_AVAILABLE
	case isStateChangeFailed(err):
		return kafka.ELIGIBLE_LEADERS_NOT_AVAILABLE
	}
	return errorCode(err)
}

func (ev replicaLeaderElection) respond(responses map[kafka.TopicPartition]ElectionResult) {
	if ev.reply != nil {
		ev.reply(responses)
	}
}

func (ev replicaLeaderElection) respondWithError(e kafka.Error) {
	responses := map[kafka.TopicPartition]ElectionResult{}
	for _, tp := range ev.partitions {
		responses[tp] = ElectionResult{Error: e}
	}
	ev.respond(responses)
}

// SetUncleanLeaderElection updates the broker's default for unclean.leader.election.enable.
// Enabling it after Startup enqueues an event, even on an inactive controller. See
// KafkaController.enableDefaultUncleanLeaderElection.
func (c *Controller) SetUncleanLeaderElection(on bool) {
	before := c.config.UncleanLeaderElection
	c.config.UncleanLeaderElection = on
	if on && !before && c.startedUp {
		c.putEvent(uncleanLeaderElectionEnableEvent)
	}
}

// EnableTopicUncleanLeaderElection notifies the controller that a topic's config now allows unclean
// elections. It mirrors KafkaController.enableTopicUncleanLeaderElection.
func (c *Controller) EnableTopicUncleanLeaderElection(topic string) {
	if c.IsActive() {
		c.putEvent(topicUncleanLeaderElectionEnable{topic})
	}
}

// processUncleanLeaderElectionEnable retries the elections of all leaderless partitions. It mirrors
// KafkaController.processUncleanLeaderElectionEnable.
func (c *Controller) processUncleanLeaderElectionEnable() error {
	if !c.IsActive() {
		return nil
	}
	return c.partitionStateMachine.triggerOnlinePartitionStateChange()
}

// processTopicUncleanLeaderElectionEnable retries the elections of one topic's leaderless
// partitions. It mirrors KafkaController.processTopicUncleanLeaderElectionEnable.
func (c *Controller) processTopicUncleanLeaderElectionEnable(topic string) error {
	if !c.IsActive() {
		return nil
	}
	return c.partitionStateMachine.triggerOnlineForTopic(topic)
}
